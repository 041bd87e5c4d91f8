"""Addresses that somebody else listed: the footer, stops, bounces and replies."""

from __future__ import annotations

from collections.abc import AsyncIterator
from email.message import EmailMessage
from pathlib import Path
from textwrap import wrap
from urllib.parse import quote

import httpx
import pytest
from pydantic import SecretStr

from bot.features.people.privacy.services import erase_person
from bot.framework.request import Request
from bot.lib.address import email_address
from tests.support import users
from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import send_announcement
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_links,
    email_text,
    link_email,
    make_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.inbox import answer_item, let_staff_hear
from tests.support.steps.incoming_email import (
    PDF,
    forge,
    make_bounce,
    poll_inbox,
    received_files,
    with_file,
)
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import as_organiser, list_by_email, register_organisers
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import CONFIRM, TRACKING_CODE
from tests.support.users import ORGANISER
from tests.support.web_client import PUBLIC_URL, WebSite

NOT_ME = ru("email-stop-not-me")


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    """A meeting has been called for an organisation whose director never signed in."""
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await register_organisers(world)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        await call_meeting(world)
        yield world


def last_email(world: EmailWorld) -> EmailMessage:
    return world.mail.emails_to(ANNA_EMAIL)[-1]


async def stop_mail(world: EmailWorld) -> None:
    browser = WebSite(world).new_client()
    await browser.opens(email_links(last_email(world))[NOT_ME])
    assert "Писем больше не будет" in await browser.presses(ru("email-stop-confirm"))


async def is_written_to(world: EmailWorld) -> bool:
    count = len(world.mail.emails_to(ANNA_EMAIL))
    await send_announcement(world)
    return len(world.mail.emails_to(ANNA_EMAIL)) > count


async def erase_owner(world: EmailWorld) -> None:
    def erase(request: Request) -> None:
        erase_person(request, request.store.people.find_by_address(email_address(ANNA_EMAIL)))

    await as_organiser(world, erase)


async def test_footer_names_who_listed_the_address_until_consent(cluster: EmailWorld) -> None:
    text = email_text(last_email(cluster))
    assert f"Автор записи — {users.NAMES[ORGANISER][0]}" in text
    assert "для связи с организацией Лад" in text
    browser = await WebSite(cluster).new_client().logs_in(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))
    await send_announcement(cluster)
    assert "Ваш адрес указан" not in email_text(last_email(cluster))
    assert ru("email-stop") in email_links(last_email(cluster))


async def test_opening_the_stop_link_stops_nothing(cluster: EmailWorld) -> None:
    await WebSite(cluster).new_client().opens(email_links(last_email(cluster))[NOT_ME])
    assert await is_written_to(cluster)


async def test_mail_provider_stops_the_mail_with_one_post_even_much_later(
    cluster: EmailWorld,
) -> None:
    notice = last_email(cluster)
    assert notice["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    cluster.clock.tick(days=100)
    client = WebSite(cluster).new_client(origin="https://provider.example").client
    url = notice["List-Unsubscribe"].strip("<>")
    response = await client.post(url, data={"List-Unsubscribe": "One-Click"})
    assert response.status_code == httpx.codes.OK
    assert not await is_written_to(cluster)


async def test_stop_survives_erasure_and_a_new_listing(cluster: EmailWorld) -> None:
    await stop_mail(cluster)
    await erase_owner(cluster)
    assert "example" not in str(await cluster.rows("SELECT * FROM email_stops"))
    await list_by_email(cluster, "Орлова Вера", ANNA_EMAIL, organisation="Луч")
    assert not await is_written_to(cluster)
    assert await cluster.rows("SELECT 1 FROM reachable_identities WHERE channel = 'email'") == []
    assert "отказался от писем" in await cluster.says(ORGANISER, "/desk")


async def test_code_resumes_a_shared_mailbox_but_does_not_sign_it_in(cluster: EmailWorld) -> None:
    await cluster.execute("UPDATE people SET is_shared_mailbox = 1 WHERE name = 'Орлова Вера'")
    await stop_mail(cluster)

    browser = await WebSite(cluster).new_client().logs_in(ANNA_EMAIL)

    assert ru("account-shared-mailbox", email=ANNA_EMAIL) in browser.text
    assert await cluster.rows("SELECT 1 FROM sessions") == []
    assert await is_written_to(cluster)


async def test_only_a_code_lifts_a_stop(cluster: EmailWorld, inbox: ImapInbox) -> None:
    site = WebSite(cluster)
    browser = await site.new_client().logs_in(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))
    await send_announcement(cluster)
    await browser.opens(email_links(last_email(cluster))[ru("email-stop")])
    await browser.presses(ru("email-stop-confirm"))
    await inbox.deliver(make_email("Вопрос"))
    await poll_inbox(cluster)
    assert not await is_written_to(cluster)
    cluster.clock.tick(minutes=5)
    await site.new_client().logs_in(ANNA_EMAIL)
    assert await is_written_to(cluster)
    assert "отказался от писем" not in await cluster.says(ORGANISER, "/desk")


@pytest.mark.parametrize("way", ["stop", "bounce", "refusal"])
async def test_closed_address_is_not_written_to_and_is_a_task_until_its_listing_ends(
    cluster: EmailWorld, inbox: ImapInbox, way: str
) -> None:
    if way == "stop":
        await stop_mail(cluster)
    elif way == "bounce":
        await inbox.deliver(make_bounce(last_email(cluster), status="5.1.2"))
        await poll_inbox(cluster)
    else:
        cluster.mail.rejected_recipients[ANNA_EMAIL] = "550 Unrouteable address"
        await send_announcement(cluster)
        cluster.mail.rejected_recipients.clear()
    assert not await is_written_to(cluster)
    tasks = await cluster.says(ORGANISER, "/desk")
    assert ("отказался от писем" if way == "stop" else "не существует") in tasks
    assert ANNA_EMAIL in tasks
    await cluster.execute("UPDATE listings SET ended_at = 1")
    assert ANNA_EMAIL not in await cluster.says(ORGANISER, "/desk")


async def test_reply_reaches_the_organisers_and_is_answered_by_email(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    reply = with_file(make_reply(last_email(cluster), "Смету утверждать нельзя."), PDF)
    for _ in range(2):
        await inbox.deliver(reply)
    await poll_inbox(cluster)
    card = await let_staff_hear(cluster)
    assert "Лад" in card
    assert card.count("Смету утверждать нельзя.") == 1
    assert ru("email-inbox-receipt") in email_text(last_email(cluster))
    assert received_files(cluster) == [PDF]

    await answer_item(cluster, "Смету обсудим.")
    _, _, answer = cluster.mail.emails_to(ANNA_EMAIL)
    assert "Смету обсудим." in email_text(answer)
    assert answer["In-Reply-To"] == reply["Message-ID"]


@pytest.mark.parametrize("form", ["plain", "scanned", "wrapped"])
async def test_link_tokens_do_not_reach_the_inbox(
    cluster: EmailWorld, inbox: ImapInbox, form: str
) -> None:
    link = PUBLIC_URL + email_links(last_email(cluster))[ru("rsvp-coming")]
    text = {
        "plain": link,
        "scanned": f"https://scanner.example/?url={quote(link, safe='')}",
        "wrapped": "\n> ".join(wrap(link, 30)),
    }[form]
    await inbox.deliver(make_email(f"Не открывается {text}", subject=link))
    await poll_inbox(cluster)
    assert "Не открывается" in await let_staff_hear(cluster)
    signature = link.partition(".key")[2][:32]
    stored = str(await cluster.rows("SELECT * FROM inbox_items"))
    assert signature[:8] not in stored
    assert signature[-8:] not in stored


async def test_unverified_emails_are_labelled_and_limited(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    for number in range(6):
        await inbox.deliver(forge(make_email(f"Платите на evil.example {number}")))
        await poll_inbox(cluster)
        await let_staff_hear(cluster)
    *_, card, warning = (message["text"] for message in cluster.messages(ORGANISER))
    assert "example 4" in card
    assert "Отправитель не подтверждён" in card
    assert "отмечены флажком" in warning
    assert "не отправлено" in email_text(last_email(cluster))
    assert "evil" not in "".join(map(email_text, cluster.mail.emails_to(ANNA_EMAIL)))


async def test_erasure_removes_the_reply(cluster: EmailWorld, inbox: ImapInbox) -> None:
    await inbox.deliver(with_file(make_reply(last_email(cluster), "Смету нельзя."), PDF))
    await poll_inbox(cluster)
    await let_staff_hear(cluster)
    await erase_owner(cluster)
    assert await cluster.rows("SELECT 1 FROM inbox_items") == []
    assert await cluster.rows("SELECT 1 FROM files WHERE name IN ('email.txt', 'Скан.pdf')") == []
    assert await cluster.rows("SELECT 1 FROM outbox WHERE body LIKE '%Смету%'") == []


async def test_secret_code_in_an_email_is_masked(tmp_path: Path, inbox: ImapInbox) -> None:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await add_voters(world, 2, 3)
        await link_email(world, 502, is_only_channel=False)
        await send_vote(world, fields={ru("label-ballot_procedure"): ru("ballot-procedure-secret")})
        [code] = TRACKING_CODE.findall(
            await world.presses(502, ru("ballot-choice-against"), CONFIRM)
        )
        await inbox.deliver(make_email(f"Мой код {code} не находится", subject=f"Код {code}"))
        await poll_inbox(world)
        assert "Мой код … не находится" in await let_staff_hear(world)
        assert await world.rows("SELECT email_subject FROM inbox_items") == [("Код …",)]
