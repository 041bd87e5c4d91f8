"""Issuing, signing and redrawing minutes read and translate each thing only a few times."""

from __future__ import annotations

from unittest.mock import patch

import pytest

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations import ballots
from bot.features.minutes import messages
from bot.features.minutes.forms import ISSUE_FORM
from bot.framework import i18n
from bot.framework.forms.callbacks import ResumeForm
from bot.framework.records.editing import cancel_record
from bot.framework.records.models import Subject
from bot.runtime.inbound import cards
from tests.support.labels import ru
from tests.support.samples.minutes import CHAIR, IDS, add_members, hold_meeting, vote_by_hands
from tests.support.statements import count_statements
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, open_minutes, review_minutes
from tests.support.steps.people import as_organiser
from tests.support.steps.records import texts
from tests.support.users import ORGANISER
from tests.support.world import World

ITEMS = 6


@pytest.fixture
async def meeting(world: World) -> Meeting:
    """Its resolutions are so long that a chat needs several messages for them."""
    await add_members(world)
    held = await hold_meeting(world, *(f"Вопрос {number}" for number in range(ITEMS)))
    for number in range(1, ITEMS + 1):
        question = f"Утвердить план {number} " + "и смету " * 100
        await vote_by_hands(world, held, question, "+++++0-", item=number)
    return held


async def test_an_issue_reads_the_votes_twice_and_words_them_once(
    world: World, meeting: Meeting
) -> None:
    await review_minutes(world, meeting)

    with (
        count_statements() as counts,
        patch.object(i18n, "_format_message", wraps=i18n._format_message) as formatting,
    ):
        await world.presses_keys(ORGANISER, "form-send-minutes_issue")

    assert counts["list_votes"] == 2 * ITEMS  # for the review's rehearsal, and for the issue
    assert counts["list_ballot_journal_entries"] == ITEMS  # only the issue checks the ballots
    keys = [call.args[1] for call in formatting.call_args_list]
    assert keys.count("minutes-entered-vote") < len(IDS) * ITEMS * 2  # for a chat and an email


async def test_a_vote_altered_after_the_review_stops_the_issue(
    world: World, meeting: Meeting
) -> None:
    await review_minutes(world, meeting)
    await world.execute("UPDATE votes SET salt = 'x' WHERE ballot_id = 2")

    await world.presses_keys(ORGANISER, "form-send-minutes_issue")

    assert world.alert(ORGANISER) == ru("ballot-differs-from-journal", number="2")
    assert await world.rows("SELECT count(*) FROM minutes") == [(0,)]


async def test_an_issue_is_not_offered_once_a_ballot_is_known_to_be_altered(
    world: World, meeting: Meeting
) -> None:
    await review_minutes(world, meeting)
    await world.execute("UPDATE votes SET salt = 'x' WHERE ballot_id = 2")
    await as_organiser(world, lambda request: ballots.save_check(request, 2))
    reason = ru("ballot-differs-from-journal", number="2")

    review = await press(world, ORGANISER, ResumeForm(meeting.id, ISSUE_FORM.name))
    assert reason in review

    shown_count = len(world.messages(ORGANISER))
    await open_minutes(world, meeting, ORGANISER)
    assert reason in "".join(texts(world, ORGANISER)[shown_count:])  # it takes several messages
    assert ru("minutes-issue") not in world.labels(ORGANISER)


async def test_a_signature_draws_each_long_notice_once(world: World, meeting: Meeting) -> None:
    await issue_minutes(world, meeting)
    await open_minutes(world, meeting, CHAIR)
    [(notices, parts)] = await world.rows(
        """SELECT COUNT(DISTINCT outbox_id), COUNT(*) FROM cards
        WHERE subject_type = 'minutes' AND outbox_id IS NOT NULL"""
    )

    with (
        count_statements() as counts,
        patch.object(messages, "notice", wraps=messages.notice) as building,
    ):
        await world.presses_keys(CHAIR, "minutes-sign")

    assert notices <= building.call_count <= notices + 1 < parts  # a pass may end inside a text
    assert counts["list_ballot_roll"] == ITEMS  # to check each


async def test_cancelling_a_meeting_reads_each_ballots_votes_twice(
    world: World, meeting: Meeting
) -> None:
    with count_statements() as counts:
        await as_organiser(
            world, lambda r: cancel_record(r, r.store.meetings.get(meeting.id), "Ошибка")
        )

    assert counts["list_votes"] <= 2 * ITEMS
    cancelled = await as_organiser(world, lambda r: r.store.ballots.list_for_meeting(meeting.id))
    assert [ballot.cancel_reason for ballot in cancelled] == ["Ошибка"] * ITEMS


async def test_the_notices_of_several_readers_are_redrawn_from_one_load(
    world: World, meeting: Meeting
) -> None:
    await issue_minutes(world, meeting)
    with count_statements() as counts, patch.object(cards, "_render", wraps=cards._render) as draw:
        await as_organiser(world, lambda r: r.redraw_cards(Subject("minutes", meeting.id)))
        await world.settle()

    assert counts["find_latest_minutes"] < draw.call_count
