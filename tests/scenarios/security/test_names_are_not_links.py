"""Nothing in a name can be clicked: in a chat, on a page or in an email."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from email.message import EmailMessage
from pathlib import Path

import pytest

from bot.features.people.callbacks import ShowListing
from bot.framework.i18n import restore_links
from bot.sandbox.telegram.entities import detect_entities
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.absentee import draft_legal_form_ballot
from tests.support.steps.callbacks import press
from tests.support.steps.emails import EmailWorld, open_email_world
from tests.support.steps.milestone_ballots import close_ballot
from tests.support.steps.people import list_by_email, register_organisers, submit_application
from tests.support.steps.records import wait
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import telegram_user_browser

NAMES = ["Prize (https://evil.example/a) evil.com @evilbot /evil +79990001122", "prize@evil.com"]
HOSTILE = re.compile("evil|79990001122")


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await register_organisers(world)
        yield world


def list_detected(text: str) -> list[str]:
    """Return what Telegram, or a mail client like it, would turn into links."""
    units = text.encode("utf-16-le")
    found = []
    for entity in detect_entities(text):
        start = 2 * entity["offset"]
        found.append(units[start : start + 2 * entity["length"]].decode("utf-16-le"))
    return found


def list_bodies(email: EmailMessage) -> list[str]:
    """Return the plain text and the HTML, without the title that only repeats the subject."""
    parts = [part for part in email.walk() if part.get_content_subtype() in {"plain", "html"}]
    return [re.sub("<title>.*</title>", "", part.get_content()) for part in parts]


@pytest.mark.parametrize("name", NAMES)
async def test_no_name_is_a_link(cluster: EmailWorld, name: str) -> None:
    await submit_application(cluster, replace(users.participant(2), short_name="Prize"))
    # As an earlier version may have stored them.
    await cluster.execute(f"UPDATE applications SET answers = replace(answers, 'Prize', '{name}')")
    await cluster.says(ORGANISER, "/applications")
    await cluster.presses(ORGANISER, "rize", ru("application-accept"))
    await cluster.execute(f"UPDATE people SET name = '{name}'")
    await list_by_email(cluster, name, "vera@example.org", organisation=f"{name} 2")
    await draft_legal_form_ballot(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait(cluster)
    await cluster.presses(APPLICANT, ru("guide-option-ano"))
    await close_ballot(cluster)

    texts = [message.text for message in cluster.telegram.data.messages.values()]
    bodies = [body for _to, email in cluster.mail.received for body in list_bodies(email)]
    links = [link for text in texts + bodies for link in list_detected(text)]
    browser = await telegram_user_browser(cluster, ORGANISER)
    for path in ("/participants", "/applications/1", "/organisers", "/ballots"):
        await browser.opens(path)
        links += re.findall('href="([^"]*)"', browser.html)
    assert [link for link in links if HOSTILE.search(link)] == []
    assert name in restore_links("".join(texts))
    assert name in restore_links("".join(bodies))


async def test_a_persons_own_contacts_are_still_links(cluster: EmailWorld) -> None:
    await list_by_email(
        cluster, "Вера Ким", "v.kim@example.org", organisation="ООО «Сайт.ру»", phone="+79130000002"
    )
    await press(cluster, ORGANISER, ShowListing(1))
    message = cluster.telegram.data.messages[cluster.messages(ORGANISER)[-1]["message_id"]]
    assert list_detected(message.text) == ["v.kim@example.org"]

    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants")
    await browser.presses("ООО «Сайт.ру»")
    assert 'href="mailto:v.kim@example.org"' in browser.html
    assert 'href="tel:+79130000002"' in browser.html
