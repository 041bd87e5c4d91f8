"""When a ballot can be closed manually, extended or repeated."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta

from bot.ballots.overview.rules import Ballot, BallotKind, Option, check_is_open, is_open_at
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict, quorum_needed
from bot.meetings.overview.rules import Meeting, MeetingStatus
from bot.refusal import Refusal
from bot.work_calendar import QUIET_HOURS_END, WorkCalendar

EXTENSION_WORKING_DAYS = (1, 3, 5)
"""The extensions that an organiser can choose from."""


def quorum_shortfall(ballot: Ballot) -> int:
    """Return how many more organisations must vote to reach the quorum; 0 if it is met."""
    return max(0, quorum_needed(ballot.terms.quorum, ballot.eligible) - ballot.took_part)


def is_extendable(ballot: Ballot) -> bool:
    """Return whether the ballot has a deadline, lacks a quorum and was never extended.

    Ballots at a meeting cannot be extended: organisers close them when everyone has voted.
    """
    is_timed = ballot.closes_at is not None and ballot.meeting_id is None
    return is_timed and ballot.first_closes_at is None and quorum_shortfall(ballot) > 0


def check_may_extend(ballot: Ballot, now: datetime) -> None:
    """Raise Refusal unless the ballot is open and `is_extendable`."""
    check_is_open(ballot, now)
    if ballot.first_closes_at is not None:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    if not is_extendable(ballot):
        raise Refusal("ballot-has-quorum")


def extended_closing_time(
    ballot: Ballot, days: int, local_now: datetime, calendar: WorkCalendar
) -> datetime:
    """Return the deadline moved by `days` working days, at the same local time."""
    closes_at = (ballot.closes_at or local_now).astimezone(local_now.tzinfo)
    return _same_time_on(closes_at, calendar.add_working_days(closes_at.date(), days))


def _same_time_on(reference: datetime, day: date) -> datetime:
    return datetime.combine(day, reference.time(), reference.tzinfo)


def is_repeatable(verdict: str) -> bool:
    """Return whether the verdict left something undecided, with no automatic run-off."""
    return verdict in {Verdict.NO_QUORUM, Verdict.NOT_ADOPTED, Verdict.TIE, Verdict.VOID}


def check_may_repeat(ballot: Ballot) -> None:
    """Raise Refusal unless the ballot ended with no quorum, a rejection or a tie, or is void."""
    if ballot.is_provisional:
        raise Refusal("provisional-not-final")
    if not is_repeatable(ballot.verdict):
        raise Refusal("ballot-not-to-repeat")


def narrow_to_tied(ballot: Ballot, outcome: Outcome) -> Ballot:
    """After a tie, keep only the options still in the running and the seats still to fill."""
    if not outcome.tied:
        return ballot
    options = run_off_options(ballot, {*outcome.leaders, *outcome.tied})
    seats = ballot.seats - len(outcome.winners)
    max_marks = (
        ballot.max_marks if ballot.kind is BallotKind.RANKED else min(ballot.max_marks, seats)
    )
    return replace(ballot, options=options, seats=seats, max_marks=max_marks)


def combine_winners(ballot: Ballot, keys: Sequence[str]) -> Option | None:
    """Return the register's entry: the first key with all the titles; None for a motion."""
    titles = {option.key: option.title for option in ballot.options}
    return Option(keys[0], "; ".join(titles[key] for key in keys)) if titles else None


def reschedule_for_repeat(
    ballot: Ballot, meeting: Meeting | None, local_now: datetime, calendar: WorkCalendar
) -> Ballot:
    """Return a copy of the ballot with the meeting and closing time for its repeat.

    It stays at its meeting while that is in progress. A ballot held without a meeting gets its
    original duration, ending on a working day.
    """
    if meeting is not None and meeting.status is MeetingStatus.REGISTRATION:
        return replace(ballot, closes_at=None)
    standalone = replace(
        ballot, meeting_id=None, item=0, minutes=0, procedure=ballot.remote_procedure
    )
    original_closes_at = ballot.first_closes_at or ballot.closes_at
    if ballot.meeting_id is not None or original_closes_at is None or ballot.opens_at is None:
        return replace(standalone, closes_at=None)
    closes_at = original_closes_at.astimezone(local_now.tzinfo)
    duration = max(timedelta(days=1), original_closes_at - ballot.opens_at)
    day_before_closing = (local_now + duration).date() - timedelta(days=1)
    closing_day = calendar.add_working_days(day_before_closing, 1)
    return replace(standalone, closes_at=_same_time_on(closes_at, closing_day))


def can_close_manually(ballot: Ballot) -> bool:
    """Return whether the ballot has no deadline or is held at a meeting.

    At a meeting organisers can see that everyone has voted. Elsewhere voters rely on the deadline.
    """
    return not ballot.is_on_paper and (ballot.closes_at is None or ballot.meeting_id is not None)


def may_have_ended(ballot: Ballot, now: datetime) -> bool:
    """Return whether a ballot that is not final in a backup could have become so by `now`.

    Once its opening time has come, only a deadline that nothing can bring forward rules that out.
    A closed ballot that only awaits its count does not matter here: the backup has all its votes.
    """
    if ballot.closed_at is not None:
        return ballot.is_provisional
    if ballot.called_at is None or ballot.opens_at is None or now < ballot.opens_at:
        return False
    is_timed = ballot.closes_at is not None and ballot.meeting_id is None
    return not (is_timed and not ballot.may_close_early and is_open_at(ballot, now))


def check_is_not_on_paper(ballot: Ballot) -> None:
    """Raise Refusal for a ballot that is closed only by entering its totals."""
    if ballot.is_on_paper:
        raise Refusal("ballot-until-counted")


def run_off_options(ballot: Ballot, leaders: Collection[str]) -> tuple[Option, ...]:
    """Return the options whose keys are in `leaders`, in their original order."""
    return tuple(option for option in ballot.options if option.key in leaders)


def run_off_times(closed_at: datetime, calendar: WorkCalendar) -> tuple[datetime, datetime]:
    """Return (opening, closing) of a run-off: next Monday 09:00 to that Friday 18:00.

    Weeks with an official day off are skipped. `closed_at` must be in the cluster's time zone; the
    results are wall-clock times in that zone.
    """
    monday = closed_at.date() + timedelta(days=7 - closed_at.weekday())
    while calendar.list_holidays(monday, monday + timedelta(days=4)):
        monday += timedelta(days=7)
    opens_at = datetime.combine(monday, QUIET_HOURS_END, closed_at.tzinfo)
    return opens_at, datetime.combine(monday + timedelta(days=4), time(18), closed_at.tzinfo)


def is_run_off_delayed(closed_at: datetime, opens_at: datetime) -> bool:
    """Return whether a run-off opens later than the Monday after the first round."""
    return opens_at - closed_at > timedelta(days=7, hours=QUIET_HOURS_END.hour)
