"""Quick polls: their options, dates, default end and answers."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta, tzinfo

from bot.ballots.opening.rules import build_options, check_options, unique_motion_title
from bot.ballots.overview.rules import Ballot, BallotKind, Option, Procedure
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.voting.rules import choice_from_keys, selected_keys
from bot.refusal import Refusal

DURATION = timedelta(days=7)
DEFAULT_MEETING_TIME = time(10)
_END_OF_DAY = time(18)
_TERMS = VotingTerms(
    QuorumRule.NONE, Threshold.PLURALITY, ThresholdBase.PARTICIPATING, DecisionClass.ADVISORY
)


@dataclass(frozen=True)
class PollAnswer:
    """An organisation that was asked, and what it has answered."""

    organisation_id: int
    name: str
    choice: str | None
    """None if it has not answered; "" if it has removed all its marks."""


@dataclass(frozen=True)
class ChoiceCount:
    """The organisations that gave the same answer, which may mark several options."""

    choice: str
    total: int
    voters: int
    """How many of them would count towards a meeting's quorum now."""


@dataclass(frozen=True)
class Tally:
    """The organisations that chose one option."""

    option: Option
    total: int
    voters: int
    """How many of them count towards a quorum."""
    names: Sequence[str] = ()
    """The first few, alphabetically."""


def build_poll(question: str, titles: Sequence[str]) -> Ballot:
    """Return an unsent poll; raise Refusal if the options are invalid.

    Dates are given as titles in ISO 8601. A poll on dates allows several answers.
    """
    options = build_options(titles)
    check_options(options)
    title = unique_motion_title(question, ())
    poll = Ballot(
        title=title, question=question, options=options, terms=_TERMS, procedure=Procedure.POLL
    )
    return with_several_answers(poll, enabled=bool(option_dates(poll)))


def with_several_answers(poll: Ballot, *, enabled: bool) -> Ballot:
    kind = BallotKind.MULTIPLE_CHOICE if enabled else BallotKind.SINGLE_CHOICE
    return replace(poll, kind=kind, max_marks=len(poll.options) if enabled else 1)


def option_dates(poll: Ballot) -> dict[Option, date]:
    """Return the date or aware datetime of each option; {} unless all options have one."""
    dates = {option: day for option in poll.options if (day := _from_iso(option.title))}
    return dates if len(dates) == len(poll.options) else {}


def _from_iso(title: str) -> date | None:
    for parse in (date.fromisoformat, datetime.fromisoformat):
        with suppress(ValueError):
            parsed = parse(title)
            if parsed.isoformat() == title and getattr(parsed, "tzinfo", True):
                return parsed
    return None


def as_datetime(day: date, default: time, zone: tzinfo | None) -> datetime:
    return day if isinstance(day, datetime) else datetime.combine(day, default, zone)


def default_end(poll: Ballot, local_now: datetime) -> datetime:
    """Return when a poll sent now closes: in a week, or once its last date has passed."""
    ends = [as_datetime(day, _END_OF_DAY, local_now.tzinfo) for day in option_dates(poll).values()]
    latest = as_datetime(local_now.date() + DURATION, _END_OF_DAY, local_now.tzinfo)
    return min(latest, max((end for end in ends if end > local_now), default=latest))


def chosen_options(poll: Ballot, choice: str | None) -> list[Option]:
    keys = selected_keys(poll, choice) if choice else ()
    return [option for option in poll.options if option.key in keys]


def updated_choice(poll: Ballot, choice: str | None, key: str, *, is_marked: bool) -> str:
    """Return the answer after an option is marked or unmarked; raise Refusal if there is none."""
    if key not in {option.key for option in poll.options}:
        raise Refusal("ballot-no-such-choice")
    if not poll.has_selection:
        return key
    keys = {option.key for option in chosen_options(poll, choice)}
    return choice_from_keys(poll, keys | {key} if is_marked else keys - {key})


def best_meeting_starts(
    poll: Ballot, tallies: Sequence[Tally], *, quorum: int, local_now: datetime
) -> dict[Option, datetime]:
    """Return the future dates that would reach the quorum or else come closest, best first."""
    starts = {
        option: as_datetime(day, DEFAULT_MEETING_TIME, local_now.tzinfo)
        for option, day in option_dates(poll).items()
    }
    ahead = [t for t in tallies if t.total and starts.get(t.option, local_now) > local_now]
    ahead.sort(key=lambda tally: (-tally.voters, -tally.total))
    return {t.option: starts[t.option] for t in ahead if t.voters >= min(quorum, ahead[0].voters)}
