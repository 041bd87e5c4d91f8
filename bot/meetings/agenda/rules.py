"""Changes of an agenda before the meeting begins: what is different, and when people hear of it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from difflib import SequenceMatcher
from zoneinfo import ZoneInfo

from bot.meetings.overview.rules import (
    Item,
    Meeting,
    MeetingStatus,
    Plan,
    Seat,
    check_not_cancelled,
    is_to_begin,
)
from bot.meetings.scheduling.rules import MOST_ITEMS
from bot.quiet_hours import LATEST, is_open, next_opening
from bot.refusal import Refusal

TELL = "meeting: agenda"
"""The due work that tells people what has changed; the database keeps this name."""

GATHERS = timedelta(minutes=5)
"""Changes that come within this time of one another are one message."""

_NOBODY = re.compile(r"без докладчика|no speaker", re.IGNORECASE)
_LETTERS_OF_A_SLIP = 3
_LAST_WORDS = re.compile(r"(?:разное|any other business|a\.?o\.?b\.?)\b.*", re.IGNORECASE)

MOST_AT_ONCE = 10
"""How many files one album of Telegram holds."""

MOST = 50
"""How many files a meeting has."""


@dataclass(frozen=True)
class Difference:
    """What has become of an agenda; `changed` are pairs of what was and what is."""

    added: tuple[Item, ...] = ()
    changed: tuple[tuple[Item, Item], ...] = ()
    taken_out: tuple[Item, ...] = ()
    order: tuple[Item, ...] = ()

    def __bool__(self) -> bool:
        """Whether there is any."""
        return bool(self.added or self.changed or self.taken_out or self.order)


def difference(was: Sequence[Item], now: Sequence[Item]) -> Difference:
    """Compare two states of one agenda; `order` is the whole of it where items have moved."""
    before, after = {item.id: item for item in was}, {item.id: item for item in now}
    kept_before = [item.id for item in was if item.id in after]
    kept_after = [item.id for item in now if item.id in before]
    return Difference(
        added=tuple(item for item in now if item.id not in before),
        changed=tuple(
            (before[id_], after[id_])
            for id_ in kept_after
            if _words(before[id_]) != _words(after[id_])
        ),
        taken_out=tuple(item for item in was if item.id not in after),
        order=tuple(now) if kept_before != kept_after else (),
    )


def _words(item: Item) -> tuple[str, str, int]:
    return item.title, item.speaker, item.minutes


def takes_changes(meeting: Meeting, now: datetime, *, is_voted: bool) -> bool:
    """Tell whether the meeting has not begun: neither its hour has come nor the first vote.

    An open registration changes nothing: it opens while people arrive.
    """
    return is_to_begin(meeting, now) and not is_voted


def takes_items(meeting: Meeting, now: datetime, *, is_voted: bool) -> bool:
    """Tell whether items may be added: a meeting that goes on adds its own."""
    is_on = meeting.status is MeetingStatus.REGISTRATION
    return is_on or takes_changes(meeting, now, is_voted=is_voted)


def check_may_change_agenda(meeting: Meeting, now: datetime, *, is_voted: bool) -> None:
    check_not_cancelled(meeting)
    if not takes_changes(meeting, now, is_voted=is_voted):
        raise Refusal("agenda-began")


def check_may_add_items(meeting: Meeting, now: datetime, *, is_voted: bool) -> None:
    check_not_cancelled(meeting)
    if not takes_items(meeting, now, is_voted=is_voted):
        is_to_open = meeting.status is MeetingStatus.ANNOUNCED
        raise Refusal("agenda-open-first" if is_to_open else "agenda-began")


def with_new(agenda: Sequence[Item], new: Sequence[Item], *, has_begun: bool = False) -> list[Item]:
    """Add items at the end, but before «Разное», and number them all.

    Once the meeting `has_begun` they stand last: what was decided and noted keeps its number.
    """
    if len(agenda) + len(new) > MOST_ITEMS:
        raise Refusal("agenda-too-many", count=len(agenda) + len(new), limit=MOST_ITEMS)
    is_last_open = bool(agenda) and not has_begun and _LAST_WORDS.fullmatch(agenda[-1].title)
    place = len(agenda) - 1 if is_last_open else len(agenda)
    added = [replace(item, is_added=True) for item in new]
    return numbered([*agenda[:place], *added, *agenda[place:]])


def rewritten(agenda: Sequence[Item], item_id: int, new: Item) -> list[Item]:
    """Put other words in the place of an item; another topic than that of the notice is marked.

    A topic alone keeps its speaker and minutes; «без докладчика» behind it takes them away.
    """
    return [_reworded(item, new) if item.id == item_id else item for item in agenda]


def _reworded(item: Item, new: Item) -> Item:
    told = new if new.speaker or new.minutes else item
    is_new = item.is_added and not item.noticed
    return replace(
        item,
        title=new.title,
        speaker="" if _NOBODY.fullmatch(told.speaker) else told.speaker,
        minutes=told.minutes,
        is_added=is_new or _plain(item.noticed or item.title) != _plain(new.title),
    )


def _plain(title: str) -> str:
    """Return the words of a title alone: their case and the marks between them say nothing new."""
    return " ".join(re.findall(r"\w+", title.casefold().replace("ё", "е")))


def is_small_correction(item: Item) -> bool:
    """Tell whether a title differs from that of the notice by no more than a typing error."""
    was, now = _plain(item.noticed), _plain(item.title)
    if not was or re.findall(r"\d+", was) != re.findall(r"\d+", now):
        return False
    steps = SequenceMatcher(None, was, now, autojunk=False).get_opcodes()
    changed = sum(max(a2 - a1, b2 - b1) for tag, a1, a2, b1, b2 in steps if tag != "equal")
    return changed <= _LETTERS_OF_A_SLIP


def corrected(agenda: Sequence[Item], item_id: int) -> list[Item]:
    """Take the mark from an item whose title has only lost a typing error."""
    return [
        replace(item, is_added=False) if item.id == item_id and is_small_correction(item) else item
        for item in agenda
    ]


def moved(agenda: Sequence[Item], item_id: int, *, by: int) -> list[Item]:
    """Move an item by some places; at the end of the agenda it stays where it is."""
    items = list(agenda)
    place = next(number for number, item in enumerate(items) if item.id == item_id)
    item = items.pop(place)
    items.insert(max(0, place + by), item)
    return numbered(items)


def without(agenda: Sequence[Item], item_id: int) -> list[Item]:
    """Take an item out; an agenda keeps at least one."""
    left = [item for item in agenda if item.id != item_id]
    if not left:
        raise Refusal("agenda-last-item")
    return numbered(left)


def numbered(agenda: Sequence[Item]) -> list[Item]:
    return [replace(item, number=number) for number, item in enumerate(agenda, start=1)]


def told_at(plan: Plan, now: datetime, zone: ZoneInfo) -> datetime:
    """Return when people hear of what was changed now: not in quiet hours, if there is time."""
    soon = min(now + GATHERS, plan.starts)
    if is_open(soon, zone):
        return soon
    opening = next_opening(soon, zone)
    return opening if opening <= plan.starts - LATEST else soon


@dataclass(frozen=True)
class Material:
    """A file in its newest edition; `note` says what is new in it.

    `item` is the number of its item now, 0 for the whole meeting.
    """

    id: int
    meeting_id: int
    item: int
    edition: int
    reference: str
    name: str
    note: str
    sent_at: datetime


@dataclass(frozen=True)
class Attached:
    """A file that goes with the call of a meeting.

    `item` is the number of its item, 0 for the whole meeting, None until somebody says.
    """

    reference: str
    item: int | None = None

    @property
    def answer(self) -> str:
        """The file as an answer of the form keeps it."""
        return self.reference if self.item is None else f"{self.reference}@{self.item}"


def attached(answer: str) -> list[Attached]:
    """Read the files of an answer."""
    parts = (file.partition("@") for file in answer.split())
    return [Attached(name, int(item) if item.isdecimal() else None) for name, _, item in parts]


def answer_of(files: Sequence[Attached]) -> str:
    return " ".join(file.answer for file in files)


def placed(files: Sequence[Attached], item: int, *, rest: bool = False) -> list[Attached]:
    """Put the next file that has no place to an item, or all the `rest` of them."""
    waiting = [file for file in files if file.item is None][: None if rest else 1]
    return [replace(file, item=item) if file in waiting else file for file in files]


def moved_along(
    files: Sequence[Attached], before: Sequence[Item], now: Sequence[Item]
) -> list[Attached]:
    """Let files follow their items to another agenda; those of an item that is gone wait."""
    titles, numbers = {i.number: i.title for i in before}, {i.title: i.number for i in now}
    return [
        replace(file, item=numbers.get(titles.get(file.item, ""))) if file.item else file
        for file in files
    ]


def check_may_add(meeting: Meeting, *, has: int, more: int) -> None:
    """Refuse files for a cancelled meeting, and more of them than anybody reads."""
    check_not_cancelled(meeting)
    if has + more > MOST:
        raise Refusal("materials-too-many", most=MOST)


def of_same_name(files: Sequence[Material], name: str, item: Item | None) -> Material | None:
    """Return the file of an item, or of the whole meeting, that a file of this name renews."""
    number = item.number if item else 0
    same = (f for f in files if f.item == number and f.name.casefold() == name.casefold())
    return next(same, None) if name else None


@dataclass(frozen=True)
class Readers:
    """Which organisations took the files: as they are now, only earlier ones, or none."""

    newest: tuple[Seat, ...]
    earlier: tuple[Seat, ...]
    none: tuple[Seat, ...]


def readers(
    seats: Sequence[Seat], taken: Mapping[int, datetime], files: Sequence[Material]
) -> Readers:
    """Say who has which files; whoever took them before the last one came has earlier ones."""
    last = max((file.sent_at for file in files), default=None)
    known = [(seat, taken.get(seat.organisation_id)) for seat in seats]
    return Readers(
        newest=tuple(seat for seat, at in known if at and (last is None or at >= last)),
        earlier=tuple(seat for seat, at in known if at and last is not None and at < last),
        none=tuple(seat for seat, at in known if at is None),
    )
