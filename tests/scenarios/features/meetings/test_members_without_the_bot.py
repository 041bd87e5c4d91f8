"""What members with only a telephone or a mailbox learn of a change, and what staff are shown."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps import absentee, meetings, polls
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_attachments,
    email_text,
    open_email_world,
)
from tests.support.steps.people import list_by_email
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import enter_vote, open_card
from tests.support.users import ORGANISER

WHOM_TO_CALL = (
    "Позвоните: сообщения не доходят до 1 организации\nДельта: +7 913 000-00-00 · Ким Олег"
)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        await list_by_email(world, "Ким Олег", None, organisation="Дельта", phone="+79130000000")
        yield world


async def test_staff_see_whom_to_call_about_a_moved_or_removed_meeting(cluster):
    await meetings.call_meeting(cluster)
    assert WHOM_TO_CALL not in await meetings.edit_meeting(
        cluster, ru("label-meeting_title"), f"{meetings.TITLE}!"
    )
    await meetings.edit_meeting(cluster, ru("label-meeting_start"), "18 марта 10:00")
    await wait(cluster)
    assert WHOM_TO_CALL in cluster.screen(ORGANISER)
    assert WHOM_TO_CALL in await meetings.open_meeting(cluster, ORGANISER, ru("record-delete"))

    await cluster.presses(VOTER_BASE + 2, ru("rsvp-coming"))
    await meetings.cancel_meeting(cluster)
    await wait(cluster)
    assert WHOM_TO_CALL in cluster.screen(ORGANISER)


async def test_staff_see_whom_to_call_about_a_new_date_in_a_poll(cluster):
    await polls.send_date_poll(cluster)
    assert WHOM_TO_CALL in await polls.edit_poll(
        cluster, ru("label-poll_dates"), "10 марта 15:00\n12.03"
    )


@pytest.mark.parametrize("is_from_question", [False, True])
async def test_staff_see_whom_to_call_about_a_withdrawn_ballot(cluster, is_from_question):
    vote = await absentee.send_vote(cluster)
    await enter_vote(cluster, vote.ballots[0], "Дельта", ru("ballot-choice-for"))
    if is_from_question:
        await open_card(cluster, ORGANISER, vote.ballots[0])
    else:
        await absentee.open_vote_card(cluster, vote)
    await cluster.presses(ORGANISER, ru("ballot-cancel"))
    await cluster.says(ORGANISER, "Не та смета")
    assert WHOM_TO_CALL in await cluster.presses(ORGANISER, ru("ballot-cancel-yes"))


async def test_a_deleted_meeting_is_named_by_its_date_and_leaves_the_calendar(cluster):
    await meetings.call_meeting(cluster)
    await meetings.open_meeting(cluster, ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    await wait(cluster)
    invitation, recall = cluster.mail.emails_to(ANNA_EMAIL)
    assert "16 марта" in recall["Subject"].replace("\xa0", " ")
    assert "10:00" in email_text(recall)
    before, after = (email_attachments(e)["meeting.ics"].decode() for e in (invitation, recall))
    [uid] = [line for line in before.splitlines() if line.startswith("UID:")]
    assert {uid, "SEQUENCE:1", "METHOD:CANCEL"} <= set(after.splitlines())
    assert f"mailto:{ANNA_EMAIL}" in after
    assert meetings.TITLE in recall["Subject"]
    assert meetings.TITLE not in after
    assert "Медицинский технопарк" not in recall["Subject"] + email_text(recall) + after


@pytest.mark.parametrize("answer_count", [2, 3])
async def test_each_phoned_answer_is_told_at_once_with_the_earlier_ones(cluster, answer_count):
    vote = await absentee.send_vote(
        cluster, "1. Утвердить смету\n2. Принять устав\n3. Открыть счёт"
    )
    for ballot in vote.ballots[:answer_count]:
        await enter_vote(cluster, ballot, "Лад", ru("ballot-choice-against"))
    _notice, *emails = cluster.mail.emails_to(ANNA_EMAIL)
    assert len(emails) == answer_count
    email = emails[-1]
    assert "Утвердить смету" in email["Subject"]
    assert email_text(email).count(": Против") == answer_count


async def test_the_card_of_a_moved_meeting_says_whom_to_call(cluster):
    await meetings.call_meeting(cluster)
    await meetings.edit_meeting(cluster, ru("label-meeting_start"), "18 марта 10:00")
    assert WHOM_TO_CALL in cluster.unfolded(ORGANISER)
