"""What minutes say of a vote, and what makes their results differ."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime

from bot.features.assembly.counting.rules import count_choices
from bot.features.assembly.models import AgendaItem
from bot.features.minutes.models import Attendance, Content, EarlierRound, MinutedItem, Result
from tests.support.samples.ballots import MOTION

START = datetime(2026, 3, 16, 10, tzinfo=UTC)
UNMINUTED_ROUND = EarlierRound(date(2026, 3, 2), minutes_number=None)
RESULT = Result(
    MOTION,
    count_choices(MOTION, {"for": 2}, eligible=3, took_part=2),
    present_ids=(1, 2),
    earlier_round=UNMINUTED_ROUND,
)
CONTENT = Content(
    cluster="Кластер",
    time_zone="UTC",
    body=None,
    title="Собрание",
    is_remote=False,
    starts_at=START,
    ends_at=START,
    day=START.date(),
    quorum=2,
    sections=(MinutedItem(AgendaItem(meeting_id=1, number=1, title="План"), (RESULT,)),),
)


def test_a_result_stays_the_same_when_its_earlier_round_gets_minutes():
    minuted_round = replace(UNMINUTED_ROUND, minutes_number=1)
    assert CONTENT.has_same_results([replace(RESULT, earlier_round=minuted_round)])
    assert not CONTENT.has_same_results([replace(RESULT, left_out=("Лад",))])


def test_only_a_voter_that_came_and_missed_the_vote_was_away():
    missed = Attendance(3, "Лад", votes=True, took_part=True)
    assert CONTENT.was_away(missed, RESULT)
    assert not CONTENT.was_away(replace(missed, organisation_id=1), RESULT)
    assert not CONTENT.was_away(replace(missed, took_part=False), RESULT)
    assert not CONTENT.was_away(replace(missed, votes=False), RESULT)
    assert not CONTENT.was_away(missed, replace(RESULT, left_out=("Лад",)))
    assert not replace(CONTENT, is_remote=True).was_away(missed, RESULT)
