"""What somebody who reads only email hears of corrections, and who signs what is sent later."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.labels import ru
from tests.support.steps import assembly, meetings
from tests.support.steps.absentee import send_vote
from tests.support.steps.announcements import schedule_announcement
from tests.support.steps.emails import EmailWorld, email_text, link_email, open_email_world
from tests.support.steps.people import as_organiser
from tests.support.steps.records import attach, texts, wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import open_card
from tests.support.users import ORGANISER

READER = VOTER_BASE + 2
READER_EMAIL = "reader@example.org"
CHAT_USER = VOTER_BASE + 3
QUESTIONS = "1. Утвердить смету\n2. Принять устав\n3. Открыть счёт"


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2, 3, 4)
        await link_email(world, READER, READER_EMAIL)
        yield world


def read_newest(world: EmailWorld) -> str:
    """Return the subject and the text of the reader's newest email."""
    email = world.mail.emails_to(READER_EMAIL)[-1]
    return f"{email['Subject']}\n{email_text(email)}"


async def find_secretary_name(world: EmailWorld) -> str:
    return await as_organiser(
        world, lambda request: request.store.people.get(request.actor.id).name
    )


async def test_an_invitation_with_other_files_says_that_it_replaces_the_first(
    cluster: EmailWorld,
) -> None:
    await meetings.call_meeting(cluster)
    assert ru("email-resent") not in read_newest(cluster)

    await meetings.open_meeting(cluster, ORGANISER, ru("record-edit"), ru("label-meeting_files"))
    await attach(cluster, "Смета.pdf")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, minutes=10)

    email = read_newest(cluster)
    assert email.startswith("Уточнение: Общее собрание участников состоится 16 марта")
    assert ru("email-resent") in email
    assert "Смета.pdf" in email


async def test_a_correction_has_the_news_as_its_subject_and_its_authors_signature(
    cluster: EmailWorld,
) -> None:
    await meetings.call_meeting(cluster)
    await meetings.edit_meeting(cluster, ru("label-meeting_start"), "17 марта 10:00")
    await wait(cluster, minutes=10)

    email = read_newest(cluster)
    assert email.startswith(f"{meetings.TITLE} переносится на 17 марта, 10:00")
    assert f"{await find_secretary_name(cluster)}," in email


async def test_a_scheduled_announcement_is_signed_by_its_author(
    cluster: EmailWorld,
) -> None:
    cluster.clock.tick(hours=13)
    await schedule_announcement(cluster, "03.03.2026 09:00")
    await wait(cluster, hours=10)
    assert f"{await find_secretary_name(cluster)}," in read_newest(cluster)


async def test_voters_hear_that_one_question_was_deleted(cluster: EmailWorld) -> None:
    vote = await send_vote(cluster, QUESTIONS)
    await open_card(cluster, ORGANISER, vote.ballots[1])
    warning = await cluster.presses(ORGANISER, ru("record-delete"))
    assert ru("absentee-withdrawal-is-told") in warning
    await cluster.presses(ORGANISER, ru("record-delete-yes"))
    await wait(cluster)

    for message in (read_newest(cluster), cluster.screen(CHAT_USER)):
        assert ru("absentee-question-deleted") in message
        assert "2. Открыть счёт" in message
        assert "Принять устав" not in message


async def test_voters_hear_which_question_was_cancelled_and_why(cluster: EmailWorld) -> None:
    vote = await send_vote(cluster, QUESTIONS)
    await assembly.cast_vote(cluster, vote.ballots[1], CHAT_USER, "for")
    await open_card(cluster, ORGANISER, vote.ballots[1])
    await cluster.presses(ORGANISER, ru("ballot-cancel"))
    await cluster.says(ORGANISER, "Устав не готов")
    await cluster.presses(ORGANISER, ru("ballot-cancel-yes"))
    await wait(cluster)

    [in_chat] = texts(cluster, CHAT_USER, "Снят вопрос")
    for message in (read_newest(cluster), in_chat):
        for words in ("«Принять устав»", "Устав не готов", "3. Открыть счёт"):
            assert words in message
