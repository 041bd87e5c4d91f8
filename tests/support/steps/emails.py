"""People who get letters from a real mail server, and how their letters read."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from email.message import EmailMessage
from itertools import count
from pathlib import Path

from bot.address import EMAIL, Address, telegram_address
from bot.people.privacy.rules import CONSENT_VERSIONS, Consent, hash_consent_text
from storage.store import Store
from tests.support import users
from tests.support.smtp_server import MailServer, mail_server, post_office
from tests.support.web_client import ADDRESS
from tests.support.world import Clock, World, settings_for

ANNA_AT = "anna@example.org"
_NUMBERS = count(1)


class Posted(World):
    """A world whose letters go to a mail server."""

    mail: MailServer


@asynccontextmanager
async def cluster_with_mail(folder: Path, **settings: object) -> AsyncIterator[Posted]:
    clock = Clock()
    async with mail_server() as mail, post_office(mail, clock.now) as office:
        known = settings_for(folder, public_url=ADDRESS, **settings)
        world = await Posted.open(known, clock=clock, mail=office)
        world.mail = mail
        for account, (first, last, language) in users.NAMES.items():
            told = {"last_name": last, "language_code": language, "person_id": account}
            world.telegram.add_person(first, **told)
        yield world
        await world.app.close()
        assert world.undeclared() == set()


async def write_to(
    world: World, account: int, email: str = ANNA_AT, *, is_preferred: bool = True
) -> None:
    """Let a person get letters from now on."""
    now = world.clock.now()

    def unit(store: Store) -> None:
        person = store.people.find_by_address(telegram_address(account))
        assert person
        assert store.people.add_verified_identity(person.id, Address(EMAIL, email), now)
        agreed = Consent(CONSENT_VERSIONS[EMAIL], "ru", hash_consent_text(""), now, EMAIL)
        store.people.record_consent(person.id, agreed)
        if is_preferred:
            store.people.set_preferred_channel(person.id, EMAIL)

    await world.app.database.transaction(unit)


def text_of(letter: EmailMessage) -> str:
    body = letter.get_body(("plain",))
    assert body
    return str(body.get_content())


def files_of(letter: EmailMessage) -> dict[str, bytes]:
    return {str(each.get_filename()): each.get_payload(decode=True) for each in _files(letter)}


def _files(letter: EmailMessage) -> list[EmailMessage]:
    return [each for each in letter.iter_attachments() if isinstance(each, EmailMessage)]


def letter_of(text: str, *, subject: str = "Вопрос", sender: str = ANNA_AT) -> EmailMessage:
    """Write a letter to the cluster."""
    made = EmailMessage()
    made["From"], made["To"], made["Subject"] = f"Анна <{sender}>", "cluster@example.org", subject
    made["Message-ID"] = f"<{next(_NUMBERS)}@example.org>"
    made.set_content(text)
    return made


def reply_to(letter: EmailMessage, text: str) -> EmailMessage:
    """Write an answer as a mail program does, with the letter quoted below."""
    quoted = text_of(letter).replace("\r\n", "\n> ")
    said = f"{text}\n\n2 марта 2026 г., в 10:00, Кластер написал(а):\n> {quoted}"
    made = letter_of(said, subject=f"Re: {letter['Subject']}")
    made["In-Reply-To"] = made["References"] = letter["Message-ID"]
    return made
