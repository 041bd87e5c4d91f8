"""Calling a ballot: how it may be prepared, when it may open, and what is frozen from then on."""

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
    """At which item of which meeting a ballot opens, as an answer of the form keeps it.

    When the meeting begins is kept with it, in whole minutes, to notice that it was moved.
    """

    meeting_id: int
    item: int
    starts: datetime

    @property
    def answer(self) -> str:
        return f"{AT_MEETING}:{self.meeting_id}:{self.item}:{(self.starts - _EPOCH) // _MINUTE}"


def slot_of(answer: str) -> Slot | None:
    found = _SLOT.fullmatch(answer)
    if found is None:
        return None
    meeting, item, minutes = map(int, found.groups())
    return Slot(meeting, item, _EPOCH + minutes * _MINUTE)


def meeting_of(answer: str) -> int | None:
    """Return the meeting of an answer that names no item yet."""
    found = _MEETING.fullmatch(answer)
    return int(found[1]) if found else None


def check_slot(slot: Slot, meeting: Meeting | None, items: Iterable[Item]) -> None:
    """Refuse a meeting that is over or was moved since, and an item that it does not have."""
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
"""The rules an organiser chooses from (the quorum is that of Civil Code Art. 181.2).

Before the cluster is a legal person every decision of its assembly is advisory.
"""


def options(titles: Iterable[str]) -> tuple[Option, ...]:
    """Return numbered options; refuse too many, and those that are too long."""
    found = tuple(Option(str(number), title) for number, title in enumerate(titles, 1))
    if len(found) > MOST_OPTIONS:
        raise Refusal("ballot-too-many-options", most=MOST_OPTIONS)
    if any(len(option.title) > LONGEST_OPTION for option in found):
        raise Refusal("ballot-option-too-long", longest=LONGEST_OPTION)
    return found


def check_is_prepared(ballot: Ballot | None) -> Ballot:
    """Return a ballot that is still being prepared; refuse one that is called or gone."""
    if ballot is None:
        raise Refusal("ballot-discarded")
    if ballot.called_at is not None:
        raise Refusal("ballot-called-already")
    return ballot


def check_opens_at(ballot: Ballot, *, meeting_id: int | None) -> None:
    """Refuse an old button: the ballot opens at another meeting by now, or at none."""
    if ballot.meeting_id != meeting_id:
        raise Refusal("ballot-waits-elsewhere")


def check_may_put(meeting: Meeting | None) -> None:
    """Refuse to open a ballot of a meeting before registration opens and after the meeting."""
    if meeting is not None and meeting.status is MeetingStatus.ANNOUNCED:
        raise Refusal("ballot-meeting-not-begun", at=meeting.plan.starts)
    if meeting is None or meeting.status is not MeetingStatus.REGISTRATION:
        raise Refusal("ballot-meeting-over")


def may_close_by_hand(ballot: Ballot) -> bool:
    """Tell whether organisers may close it: one without a closing time, and any at a meeting.

    At a meeting they see that everybody has voted. Elsewhere an announced time is a promise.
    """
    return ballot.closes_at is None or ballot.meeting_id is not None


def closing_of(ballot: Ballot, opens_at: datetime) -> datetime | None:
    """Return when a ballot that opens now closes by itself; None when organisers close it."""
    return opens_at + ballot.minutes * _MINUTE if ballot.minutes else ballot.closes_at


@dataclass(frozen=True)
class Roll:
    """The organisations that may vote, and the hash of them together with the definition."""

    organisations: frozenset[int]
    hash: str


def check_may_open(ballot: Ballot, *, eligible: int, now: datetime) -> None:
    """Refuse to open a ballot that could have no result, whatever its voters do."""
    if eligible == 0:
        raise Refusal("ballot-roll-empty")
    if ballot.closes_at is not None and ballot.closes_at <= max(now, ballot.opens_at or now):
        raise Refusal("ballot-closes-too-early", at=ballot.closes_at)
    if ballot.kind is Kind.SINGLE_CHOICE:
        check_options(ballot.options)


def check_options(options: Collection[Option]) -> None:
    """Refuse fewer than two options, and two that say the same."""
    if len(options) < FEWEST_OPTIONS:
        raise Refusal("ballot-too-few-options", fewest=FEWEST_OPTIONS)
    if len({" ".join(option.title.casefold().split()) for option in options}) < len(options):
        raise Refusal("ballot-same-options")


def frozen_roll(ballot: Ballot, organisations: Iterable[int]) -> Roll:
    """Return the roll of these organisations, by their ids; it is taken once, at the opening."""
    roll = frozenset(organisations)
    return Roll(roll, definition_hash(ballot, roll))


def definition_hash(ballot: Ballot, organisations: Collection[int]) -> str:
    """Return the SHA-256, in hex, of everything that must not change between opening and result.

    It is taken of JSON with sorted keys and no spaces, in UTF-8, with moments in UTC.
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
    """Return the item of that number where the chair has still to say why it is decided."""
    return next((i for i in agenda if i.number == number and i.is_added and not i.reason), None)


@dataclass(frozen=True)
class Place:
    """An item of a meeting; `number` is both in one, which a draft can keep."""

    meeting_id: int
    item: int

    @property
    def number(self) -> int:
        return self.meeting_id * _ITEMS + self.item

    @classmethod
    def of_number(cls, number: int) -> Place:
        return cls(*divmod(number, _ITEMS))


def title_of(item: str, taken: Collection[str]) -> str:
    """Return a name for the ballot: that of the item, numbered where another ballot has it."""
    names = (_cut(item, f" ({number})" if number > 1 else "") for number in count(1))
    return next(name for name in names if name not in taken)


def _cut(item: str, end: str) -> str:
    """Cut a long name between words, so that it fits with its end."""
    room = LONGEST_TITLE - len(end)
    if len(item) <= room:
        return f"{item}{end}"
    return f"{item[: room - 1].rsplit(' ', 1)[0].rstrip(' ,;:—–-')}…{end}"
