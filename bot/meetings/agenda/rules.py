"""Rules for editing an agenda and for meeting materials (attached files)."""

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
"""Notifies invitees of changes to the agenda and materials."""

GATHERS = timedelta(minutes=5)
"""Changes made within this time of each other are announced in one message."""

_NOBODY = re.compile(r"без докладчика|no speaker", re.IGNORECASE)
_LETTERS_OF_A_SLIP = 3
_LAST_WORDS = re.compile(r"(?:разное|any other business|a\.?o\.?b\.?)\b.*", re.IGNORECASE)

MOST_AT_ONCE = 10
"""Telegram's limit for one album."""

MOST = 50


@dataclass(frozen=True)
class Difference:
    """The changes between two versions of an agenda; falsy if there are none."""

    added: tuple[Item, ...] = ()
    changed: tuple[tuple[Item, Item], ...] = ()
    """(old, new) pairs of items whose title, speaker or duration differs."""
    taken_out: tuple[Item, ...] = ()
    order: tuple[Item, ...] = ()
    """The whole new agenda if items were reordered; otherwise empty."""

    def __bool__(self) -> bool:
        """Return whether anything changed."""
        return bool(self.added or self.changed or self.taken_out or self.order)


def difference(was: Sequence[Item], now: Sequence[Item]) -> Difference:
    """Compare two versions of an agenda, matching items by id."""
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
    """Return whether the meeting is still to start and has had no vote.

    Open check-in does not prevent editing, because it opens while people are still arriving.
    """
    return is_to_begin(meeting, now) and not is_voted


def takes_items(meeting: Meeting, now: datetime, *, is_voted: bool) -> bool:
    """Return whether the agenda is still editable or the meeting is in progress."""
    is_on = meeting.status is MeetingStatus.REGISTRATION
    return is_on or takes_changes(meeting, now, is_voted=is_voted)


def check_may_change_agenda(meeting: Meeting, now: datetime, *, is_voted: bool) -> None:
    """Raise Refusal if the meeting is over, has started or has had a vote."""
    check_not_cancelled(meeting)
    if not takes_changes(meeting, now, is_voted=is_voted):
        raise Refusal("agenda-began")


def check_may_add_items(meeting: Meeting, now: datetime, *, is_voted: bool) -> None:
    """Raise Refusal unless the agenda is still editable or check-in is open."""
    check_not_cancelled(meeting)
    if not takes_items(meeting, now, is_voted=is_voted):
        is_to_open = meeting.status is MeetingStatus.ANNOUNCED
        raise Refusal("agenda-open-first" if is_to_open else "agenda-began")


def with_new(agenda: Sequence[Item], new: Sequence[Item], *, has_begun: bool = False) -> list[Item]:
    """Return the renumbered agenda with new items, marked as added after the notice.

    They go before a final "any other business" item. Once the meeting has started they go last, so
    that existing items keep their numbers.

    Raises:
        Refusal: If there would be more than MAX_AGENDA_ITEMS.
    """
    if len(agenda) + len(new) > MOST_ITEMS:
        raise Refusal("agenda-too-many", count=len(agenda) + len(new), limit=MOST_ITEMS)
    is_last_open = bool(agenda) and not has_begun and _LAST_WORDS.fullmatch(agenda[-1].title)
    place = len(agenda) - 1 if is_last_open else len(agenda)
    added = [replace(item, is_added=True) for item in new]
    return numbered([*agenda[:place], *added, *agenda[place:]])


def rewritten(agenda: Sequence[Item], item_id: int, new: Item) -> list[Item]:
    """Return the agenda with one item's content replaced by that of `new`.

    A title alone keeps the old speaker and duration; the speaker «без докладчика» or "no speaker"
    clears the speaker. A title that differs from the meeting notice sets `is_added`.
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
    return " ".join(re.findall(r"\w+", title.casefold().replace("ё", "е")))


def is_small_correction(item: Item) -> bool:
    """Return whether a retitled item is within a few characters of its original title.

    Case and punctuation are ignored. A changed number is never a typo.
    """
    was, now = _plain(item.noticed), _plain(item.title)
    if not was or re.findall(r"\d+", was) != re.findall(r"\d+", now):
        return False
    steps = SequenceMatcher(None, was, now, autojunk=False).get_opcodes()
    changed = sum(max(a2 - a1, b2 - b1) for tag, a1, a2, b1, b2 in steps if tag != "equal")
    return changed <= _LETTERS_OF_A_SLIP


def corrected(agenda: Sequence[Item], item_id: int) -> list[Item]:
    """Return the agenda with the item's `is_added` cleared, if only a typo was fixed."""
    return [
        replace(item, is_added=False) if item.id == item_id and is_small_correction(item) else item
        for item in agenda
    ]


def moved(agenda: Sequence[Item], item_id: int, *, by: int) -> list[Item]:
    """Return the renumbered agenda with an item moved (negative: up), at most to an end."""
    items = list(agenda)
    place = next(number for number, item in enumerate(items) if item.id == item_id)
    item = items.pop(place)
    items.insert(max(0, place + by), item)
    return numbered(items)


def without(agenda: Sequence[Item], item_id: int) -> list[Item]:
    """Return the renumbered agenda without an item; raise Refusal if none would remain."""
    left = [item for item in agenda if item.id != item_id]
    if not left:
        raise Refusal("agenda-last-item")
    return numbered(left)


def numbered(agenda: Sequence[Item]) -> list[Item]:
    return [replace(item, number=number) for number, item in enumerate(agenda, start=1)]


def told_at(plan: Plan, now: datetime, zone: ZoneInfo) -> datetime:
    """Return when to announce a change: after CHANGE_BATCH_DELAY, or at the start.

    The notice waits for the end of quiet hours if that leaves at least an hour before the meeting.
    """
    soon = min(now + GATHERS, plan.starts)
    if is_open(soon, zone):
        return soon
    opening = next_opening(soon, zone)
    return opening if opening <= plan.starts - LATEST else soon


@dataclass(frozen=True)
class Material:
    """The latest version of a file attached to a meeting."""

    id: int
    meeting_id: int
    item: int
    """Current number of the agenda item; 0 for the meeting as a whole."""
    edition: int
    """Version number, from 1."""
    reference: str
    name: str
    """File name; empty for a photo."""
    note: str
    """The uploader's comment on this version."""
    sent_at: datetime


@dataclass(frozen=True)
class Attached:
    """A file uploaded in the form for a new meeting."""

    reference: str
    item: int | None = None
    """Number of the agenda item; 0 for the whole meeting; None until chosen."""

    @property
    def answer(self) -> str:
        """The stored form: "<reference>" or "<reference>@<item>"."""
        return self.reference if self.item is None else f"{self.reference}@{self.item}"


def attached(answer: str) -> list[Attached]:
    """Parse a form answer of space-separated "<reference>[@<item>]" entries."""
    parts = (file.partition("@") for file in answer.split())
    return [Attached(name, int(item) if item.isdecimal() else None) for name, _, item in parts]


def answer_of(files: Sequence[Attached]) -> str:
    """Return the form answer that `decode_attachments` reads."""
    return " ".join(file.answer for file in files)


def placed(files: Sequence[Attached], item: int, *, rest: bool = False) -> list[Attached]:
    """Return the files with the first unassigned one (or all) assigned to an item."""
    waiting = [file for file in files if file.item is None][: None if rest else 1]
    return [replace(file, item=item) if file in waiting else file for file in files]


def moved_along(
    files: Sequence[Attached], before: Sequence[Item], now: Sequence[Item]
) -> list[Attached]:
    """Update the files' item numbers for a new agenda, matching items by title.

    Files whose item no longer exists become unassigned.
    """
    titles, numbers = {i.number: i.title for i in before}, {i.title: i.number for i in now}
    return [
        replace(file, item=numbers.get(titles.get(file.item, ""))) if file.item else file
        for file in files
    ]


def check_may_add(meeting: Meeting, *, has: int, more: int) -> None:
    """Raise Refusal if the meeting is cancelled or would have too many files."""
    check_not_cancelled(meeting)
    if has + more > MOST:
        raise Refusal("materials-too-many", most=MOST)


def of_same_name(files: Sequence[Material], name: str, item: Item | None) -> Material | None:
    """Find a file by name, ignoring case, under an item (None: the whole meeting)."""
    number = item.number if item else 0
    same = (f for f in files if f.item == number and f.name.casefold() == name.casefold())
    return next(same, None) if name else None


@dataclass(frozen=True)
class Readers:
    """Organisations grouped by whether they have downloaded the current materials."""

    newest: tuple[Seat, ...]
    earlier: tuple[Seat, ...]
    none: tuple[Seat, ...]


def readers(
    seats: Sequence[Seat], taken: Mapping[int, datetime], files: Sequence[Material]
) -> Readers:
    """Group seats by comparing their last download with the latest upload.

    `download_times` is keyed by organisation id.
    """
    last = max((file.sent_at for file in files), default=None)
    known = [(seat, taken.get(seat.organisation_id)) for seat in seats]
    return Readers(
        newest=tuple(seat for seat, at in known if at and (last is None or at >= last)),
        earlier=tuple(seat for seat, at in known if at and last is not None and at < last),
        none=tuple(seat for seat, at in known if at is None),
    )
