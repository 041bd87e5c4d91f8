"""Members who have only email: what they are asked, and where the emailed buttons lead."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from pydantic import SecretStr

from tests.support.imap_server import ImapInbox
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.announcements import send_announcement
from tests.support.steps.email_buttons import button_paths, check_buttons_of_latest_email, latest
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_text,
    link_email,
    make_reply,
    open_email_world,
)
from tests.support.steps.inbox import answer_item, let_staff_hear
from tests.support.steps.incoming_email import deliver
from tests.support.steps.roadmap import EVERYBODY, add_item
from tests.support.web_client import telegram_user_browser

MAKER = meetings.REPRESENTATIVES[meetings.MANUFACTURER]


@pytest.fixture
async def cluster(tmp_path: Path, inbox: ImapInbox) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path, mailbox_url=SecretStr(inbox.url)) as world:
        await meetings.set_up_members(world)
        yield world


async def test_attendee_gets_one_reminder_whose_buttons_work(cluster: EmailWorld) -> None:
    await meetings.call_meeting(cluster)
    await cluster.presses(MAKER, ru("rsvp-coming"))
    await link_email(cluster, MAKER)
    cluster.clock.tick(days=11, hours=6)  # the last working day before the meeting, 16:00
    await cluster.settle()
    [reminder] = cluster.mail.emails_to(ANNA_EMAIL)
    assert meetings.TITLE in email_text(reminder)
    await check_buttons_of_latest_email(cluster)


async def test_ranking_has_one_button_that_leads_to_all_options(cluster: EmailWorld) -> None:
    await link_email(cluster, MAKER)
    ranking = {
        ru("label-ballot_kind"): ru("ballot-kind-ranking"),
        ru("label-ballot_options"): "Анна\nБорис\nВера\nГлеб",
    }
    await absentee.send_vote(cluster, "Кого избрать?", ranking)
    paths = button_paths(latest(cluster))
    assert list(paths) == [ru("ballot-go-vote"), ru("ballot-details")]
    browser = await telegram_user_browser(cluster, MAKER)
    await browser.opens(paths[ru("ballot-go-vote")])
    await browser.presses("Вера", "Анна", ru("ballot-confirm"))
    assert await cluster.rows("SELECT choice FROM votes") == [("CA",)]


async def test_every_emailed_button_opens_a_page_that_offers_it(
    cluster: EmailWorld, inbox: ImapInbox
) -> None:
    await link_email(cluster, MAKER)
    await send_announcement(cluster)
    await check_buttons_of_latest_email(cluster)
    await deliver(cluster, inbox, make_reply(latest(cluster), "Можно ли прийти вдвоём?"))
    await let_staff_hear(cluster)
    await answer_item(cluster, "Можно, места есть.")
    await check_buttons_of_latest_email(cluster)
    await meetings.call_meeting(cluster)
    await check_buttons_of_latest_email(cluster)
    await absentee.send_vote(cluster)
    await check_buttons_of_latest_email(cluster)
    await deliver(cluster, inbox, make_reply(latest(cluster), ru("ballot-choice-for")))
    await check_buttons_of_latest_email(cluster)
    await add_item(cluster, "Прислать данные", EVERYBODY, "19.03.2026")
    await check_buttons_of_latest_email(cluster)
