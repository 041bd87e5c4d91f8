"""Email is the reserve: it carries what Telegram cannot, once."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, assembly, meetings, minutes
from tests.support.steps.announcements import (
    ANNOUNCEMENT_SUBJECT,
    ANNOUNCEMENT_TEXT,
    correct_announcement,
    send_announcement,
)
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_links,
    link_email,
    open_email_world,
)
from tests.support.steps.people import list_by_email
from tests.support.web_client import WebSite

MEMBER = meetings.REPRESENTATIVES[meetings.MANUFACTURER]
WITHOUT_EMAIL = meetings.REPRESENTATIVES[meetings.CERAMICS]
LISTED_EMAIL = "lad@example.org"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """`MEMBER` uses Telegram and has an email on their card that they never proved."""
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await link_email(world, MEMBER, is_only_channel=False)
        await world.execute("UPDATE identities SET verified_at = NULL WHERE channel = 'email'")
        yield world


def cut_telegram(world: EmailWorld, *accounts: int) -> None:
    """Let every call for these chats fail."""
    for account in accounts:
        world.telegram.faults.add(Fault("unreachable", chat_id=account, times=10**6))


async def pass_time(world: EmailWorld, steps: int, **step: float) -> None:
    for _ in range(steps):
        world.clock.tick(**step)
        await world.settle()


@pytest.mark.essential
async def test_after_a_day_without_telegram_everybody_has_each_notice_once_and_has_voted(
    cluster: EmailWorld,
) -> None:
    await list_by_email(cluster, "Орлова Вера", LISTED_EMAIL, organisation="Лад")
    # Only the organiser's own chat works, to stand for her browser.
    cut_telegram(cluster, *meetings.REPRESENTATIVES.values(), users.SECOND_ORGANISER)
    await meetings.call_meeting(cluster, when="02.03.2026 11:00")
    await absentee.send_vote(cluster)
    await send_announcement(cluster)
    await pass_time(cluster, 6, minutes=10)
    meeting = await cluster.app.database.read(lambda store: store.meetings.get(1))
    await assembly.check_in(cluster, meeting)
    await minutes.issue_minutes(cluster, meeting)
    cut_telegram(cluster, users.ORGANISER)
    await pass_time(cluster, 24, hours=1)

    for address in (ANNA_EMAIL, LISTED_EMAIL):
        emails = cluster.mail.emails_to(address)
        subjects = [str(email["Subject"]) for email in emails]
        [notice] = [email for email in emails if "состоится" in email["Subject"]]
        assert list(email_attachments(notice)) == ["meeting.ics"]
        assert subjects.count(ANNOUNCEMENT_SUBJECT) == 1
        assert sum("протокол № 1" in subject.lower() for subject in subjects) == 1
        [ballot] = [email for email in emails if ru("ballot-go-vote") in email_links(email)]
        browser = WebSite(cluster).new_client()
        await browser.opens(email_links(ballot)[ru("ballot-go-vote")])
        await browser.presses(ru("ballot-choice-for"))
        await browser.enters_code(address)
        if "Даю согласие" in browser.text:
            await browser.presses(ru("consent-agree"))
    assert await cluster.rows("SELECT choice FROM votes") == [("for",), ("for",)]

    cluster.telegram.faults.clear()
    await pass_time(cluster, 4, minutes=5)
    for account, expected in ((MEMBER, 0), (WITHOUT_EMAIL, 1)):
        texts = [message["text"] for message in cluster.messages(account)]
        assert sum(ANNOUNCEMENT_TEXT in text for text in texts) == expected


async def test_email_goes_after_five_minutes_of_failure_and_not_before(cluster: EmailWorld) -> None:
    cut_telegram(cluster, *meetings.REPRESENTATIVES.values(), users.SECOND_ORGANISER)
    await send_announcement(cluster)
    await pass_time(cluster, 29, seconds=10)
    assert cluster.mail.emails_to(ANNA_EMAIL) == []
    await pass_time(cluster, 2, seconds=10)
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == 1


@pytest.mark.parametrize("is_blocked", [False, True])
async def test_correction_that_waits_for_telegram_holds_up_no_email(
    cluster: EmailWorld, is_blocked: bool
) -> None:
    await send_announcement(cluster)
    if is_blocked:
        cluster.telegram.faults.add(Fault("403", chat_id=MEMBER, times=10**6))
    else:
        cut_telegram(cluster, *meetings.REPRESENTATIVES.values(), users.SECOND_ORGANISER)
    await correct_announcement(cluster, "Собрание в четверг.")
    await send_announcement(cluster, "Взносы отменены.")
    await pass_time(cluster, 10, minutes=1)
    subjects = [email["Subject"] for email in cluster.mail.emails_to(ANNA_EMAIL)]
    assert sum("Взносы отменены" in subject for subject in subjects) == 1


@pytest.mark.parametrize(
    ("procedure", "email_count"),
    [(ru("ballot-procedure-open"), 1), (ru("ballot-procedure-secret"), 0)],
)
async def test_receipt_of_a_secret_vote_is_never_emailed(
    cluster: EmailWorld, procedure: str, email_count: int
) -> None:
    await absentee.send_vote(cluster, fields={ru("label-ballot_procedure"): procedure})
    if procedure == ru("ballot-procedure-secret"):
        await cluster.presses(MEMBER, ru("ballot-choice-against"))
    cluster.telegram.faults.add(Fault("403", chat_id=MEMBER, times=10**6))
    await cluster.presses(
        MEMBER,
        ru("ballot-confirm")
        if procedure == ru("ballot-procedure-secret")
        else ru("ballot-choice-against"),
    )
    await pass_time(cluster, 2, minutes=1)
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(1,)]
    assert len(cluster.mail.emails_to(ANNA_EMAIL)) == email_count
