"""Rules for creating and opening a ballot: preset terms, options, agenda slots and the roll."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from itertools import count

from bot.ballots.overview.rules import (
    Ballot,
    DecisionClass,
    Kind,
    Option,
    QuorumRule,
    Terms,
    Threshold,
    Whole,
)
from bot.meetings.overview.rules import Item, Meeting, MeetingStatus
from bot.refusal import Refusal

FEWEST_OPTIONS, MOST_OPTIONS = 2, 10
LONGEST_OPTION = 60
MOST_MINUTES = 60
AT_MEETING = "at_meeting"

_MINUTE = timedelta(minutes=1)
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)

LONGEST_TITLE = 80
_ITEMS = 1000
_SLOT = re.compile(rf"{AT_MEETING}:([0-9]{{1,9}}):([0-9]{{1,3}}):([0-9]{{1,9}})")
_MEETING = re.compile(rf"{AT_MEETING}:([0-9]{{1,9}})")


@dataclass(frozen=True)
class Slot:
    """The meeting and agenda item chosen in the ballot form."""

    meeting_id: int
    item: int
    starts: datetime
    """When the meeting was to start; used to detect that it has been rescheduled."""

    @property
    def answer(self) -> str:
        """The form answer "at_meeting:<meeting id>:<item>:<start in Unix minutes>"."""
        return f"{AT_MEETING}:{self.meeting_id}:{self.item}:{(self.starts - _EPOCH) // _MINUTE}"


def slot_of(answer: str) -> Slot | None:
    """Parse an `AgendaSlot.answer`; return None for any other text."""
    found = _SLOT.fullmatch(answer)
    if found is None:
        return None
    meeting, item, minutes = map(int, found.groups())
    return Slot(meeting, item, _EPOCH + minutes * _MINUTE)


def meeting_of(answer: str) -> int | None:
    """Return the id in the form answer "at_meeting:<id>", or None for any other text."""
    found = _MEETING.fullmatch(answer)
    return int(found[1]) if found else None


def check_slot(slot: Slot, meeting: Meeting | None, items: Iterable[Item]) -> None:
    """Raise Refusal if the meeting is over, was rescheduled or no longer has the item."""
    if meeting is None or meeting.status not in {
        MeetingStatus.ANNOUNCED,
        MeetingStatus.REGISTRATION,
    }:
        raise Refusal("ballot-meeting-over")
    is_as_said = Slot(meeting.id, slot.item, meeting.plan.starts).answer == slot.answer
    if not is_as_said or slot.item not in {item.number for item in items}:
        raise Refusal("ballot-meeting-changed")


def _terms(threshold: Threshold, whole: Whole = Whole.PARTICIPATING) -> Terms:
    return Terms(QuorumRule.GTE_HALF, threshold, whole, DecisionClass.ADVISORY)


TERMS = {
    "ordinary": _terms(Threshold.MAJORITY),
    "two_thirds": _terms(Threshold.TWO_THIRDS),
    "three_quarters": _terms(Threshold.THREE_QUARTERS),
    "unanimous": _terms(Threshold.UNANIMOUS),
    "of_all": _terms(Threshold.MAJORITY, Whole.ELIGIBLE),
    "two_thirds_of_all": _terms(Threshold.TWO_THIRDS, Whole.ELIGIBLE),
}
"""The terms that an organiser can choose from, by form answer.

All decisions are advisory until the cluster is a legal entity. The quorum is that of the Civil Code
of the Russian Federation, art. 181.2.
"""


def options(titles: Iterable[str]) -> tuple[Option, ...]:
    """Return options with the keys "1", "2", …; raise Refusal if too many or too long."""
    found = tuple(Option(str(number), title) for number, title in enumerate(titles, 1))
    if len(found) > MOST_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MOST_OPTIONS)
    if any(len(option.title) > LONGEST_OPTION for option in found):
        raise Refusal("ballot-option-too-long", longest=LONGEST_OPTION)
    return found


def check_is_prepared(ballot: Ballot | None) -> Ballot:
    """Return the ballot; raise Refusal if it is published or was discarded (None)."""
    if ballot is None:
        raise Refusal("ballot-discarded")
    if ballot.called_at is not None:
        raise Refusal("ballot-called-already")
    return ballot


def check_opens_at(ballot: Ballot, *, meeting_id: int | None) -> None:
    """Raise Refusal if the ballot's meeting is not `meeting_id` (None for no meeting)."""
    if ballot.meeting_id != meeting_id:
        raise Refusal("ballot-waits-elsewhere")


def check_may_put(meeting: Meeting | None) -> None:
    """Raise Refusal unless the meeting's check-in has opened and it has not ended."""
    if meeting is not None and meeting.status is MeetingStatus.ANNOUNCED:
        raise Refusal("ballot-meeting-not-begun", at=meeting.plan.starts)
    if meeting is None or meeting.status is not MeetingStatus.REGISTRATION:
        raise Refusal("ballot-meeting-over")


def may_close_by_hand(ballot: Ballot) -> bool:
    """Return whether the ballot has no deadline or is held at a meeting.

    At a meeting organisers can see that everyone has voted. Elsewhere voters rely on the deadline.
    """
    return ballot.closes_at is None or ballot.meeting_id is not None


def closing_of(ballot: Ballot, opens_at: datetime) -> datetime | None:
    """Return the deadline if the ballot opens at `opens_at`; None if it closes manually."""
    return opens_at + ballot.minutes * _MINUTE if ballot.minutes else ballot.closes_at


@dataclass(frozen=True)
class Roll:
    """The organisations entitled to vote, fixed when the ballot opens."""

    organisations: frozenset[int]
    hash: str
    """The ballot's `definition_hash` at the opening."""


def check_may_open(ballot: Ballot, *, eligible: int, now: datetime) -> None:
    """Raise Refusal if nobody may vote, no voting time is left or the options are invalid."""
    if eligible == 0:
        raise Refusal("ballot-roll-empty")
    if ballot.closes_at is not None and ballot.closes_at <= max(now, ballot.opens_at or now):
        raise Refusal("ballot-closes-too-early", at=ballot.closes_at)
    if ballot.kind is Kind.SINGLE_CHOICE:
        check_options(ballot.options)


def check_options(options: Collection[Option]) -> None:
    """Raise Refusal for fewer than two options, or duplicates ignoring case and spacing."""
    if len(options) < FEWEST_OPTIONS:
        raise Refusal("ballot-too-few-options", fewest=FEWEST_OPTIONS)
    if len({" ".join(option.title.casefold().split()) for option in options}) < len(options):
        raise Refusal("ballot-same-options")


def frozen_roll(ballot: Ballot, organisations: Iterable[int]) -> Roll:
    """Return a roll of these organisations with the ballot's definition hash."""
    roll = frozenset(organisations)
    return Roll(roll, definition_hash(ballot, roll))


def definition_hash(ballot: Ballot, organisations: Collection[int]) -> str:
    """Return the hex SHA-256 of the question, terms, schedule and roll, to detect changes.

    The input is compact UTF-8 JSON with sorted keys and UTC times. It uses the original deadline,
    so an extension does not change the hash.
    """
    terms = ballot.terms
    definition = {
        "number": ballot.number,
        "title": ballot.title,
        "question": ballot.question,
        "kind": ballot.kind,
        "options": [[option.key, option.title] for option in ballot.options],
        "terms": [terms.quorum, terms.threshold, terms.whole, terms.decision_class],
        "opens_at": _utc(ballot.opens_at),
        "closes_at": _utc(ballot.first_closes_at or ballot.closes_at),
        "meeting": ballot.meeting_id and [ballot.meeting_id, ballot.item],
        "run_off_of": ballot.run_off_of,
        "may_change": ballot.may_change,
        "roll": sorted(organisations),
    }
    canonical = json.dumps(definition, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return sha256(canonical.encode()).hexdigest()


def _utc(at: datetime | None) -> str | None:
    return None if at is None else at.astimezone(UTC).isoformat()


def item_without_reason(number: int, agenda: Iterable[Item]) -> Item | None:
    """Return agenda item `number` if it was added late and no reason to decide it is recorded."""
    return next((i for i in agenda if i.number == number and i.is_added and not i.reason), None)


@dataclass(frozen=True)
class Place:
    """A meeting and the number of one of its agenda items."""

    meeting_id: int
    item: int

    @property
    def number(self) -> int:
        """Both fields packed into one integer, for use as `Draft.subject`."""
        return self.meeting_id * _ITEMS + self.item

    @classmethod
    def of_number(cls, number: int) -> Place:
        return cls(*divmod(number, _ITEMS))


def title_of(item: str, taken: Collection[str]) -> str:
    """Return the item's title, shortened to fit, with " (2)", " (3)", … if already used."""
    names = (_cut(item, f" ({number})" if number > 1 else "") for number in count(1))
    return next(name for name in names if name not in taken)


def _cut(item: str, end: str) -> str:
    """Append the suffix, cutting the title between words to fit MAX_TITLE_CHARS."""
    room = LONGEST_TITLE - len(end)
    if len(item) <= room:
        return f"{item}{end}"
    return f"{item[: room - 1].rsplit(' ', 1)[0].rstrip(' ,;:—–-')}…{end}"
