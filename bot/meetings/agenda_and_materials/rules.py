"""Rules for editing an agenda and for meeting materials (attached files)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from difflib import SequenceMatcher

from bot.meetings.overview.rules import (
    AgendaItem,
    Meeting,
    MeetingPlan,
    MeetingStatus,
    Seat,
    check_not_cancelled,
    is_before_start,
)
from bot.refusal import Refusal
from bot.text_folding import fold_case
from bot.work_calendar import MIN_LEAD_TIME, WorkCalendar

AGENDA_CHANGES_JOB = "meeting: agenda"
"""Notifies invitees of changes to the agenda and materials."""

CHANGE_BATCH_DELAY = timedelta(minutes=5)
"""Changes made within this time of each other are announced in one message."""

_NO_SPEAKER = re.compile(r"без докладчика|no speaker", re.IGNORECASE)
_MAX_TYPO_CHARS = 3

MAX_FILES_PER_MESSAGE = 10
"""Telegram's limit for one album."""

MAX_MATERIALS_PER_MEETING = 50
MAX_AGENDA_CHARS = 2500

MAX_AGENDA_ITEMS = 30


@dataclass(frozen=True)
class AgendaDiff:
    """The changes between two versions of an agenda; falsy if there are none."""

    added: tuple[AgendaItem, ...] = ()
    changed: tuple[tuple[AgendaItem, AgendaItem], ...] = ()
    """(old, new) pairs of items whose title, speaker or duration differs."""
    removed: tuple[AgendaItem, ...] = ()
    new_order: tuple[AgendaItem, ...] = ()
    """The whole new agenda if items were reordered; otherwise empty."""

    def __bool__(self) -> bool:
        """Return whether anything changed."""
        return bool(self.added or self.changed or self.removed or self.new_order)


def diff_agendas(old: Sequence[AgendaItem], new: Sequence[AgendaItem]) -> AgendaDiff:
    """Compare two versions of an agenda, matching items by id."""
    before, after = {item.id: item for item in old}, {item.id: item for item in new}
    old_order = [item.id for item in old if item.id in after]
    new_order = [item.id for item in new if item.id in before]
    return AgendaDiff(
        added=tuple(item for item in new if item.id not in before),
        changed=tuple(
            (before[item_id], after[item_id])
            for item_id in new_order
            if _item_content(before[item_id]) != _item_content(after[item_id])
        ),
        removed=tuple(item for item in old if item.id not in after),
        new_order=tuple(new) if old_order != new_order else (),
    )


def _item_content(item: AgendaItem) -> tuple[str, str | None, int | None]:
    return item.title, item.speaker, item.minutes


def can_edit_agenda(meeting: Meeting, now: datetime, *, has_voting_started: bool) -> bool:
    """Return whether the meeting is still to start and has had no vote.

    Open check-in does not prevent editing, because it opens while people are still arriving.
    """
    return is_before_start(meeting, now) and not has_voting_started


def can_add_items(meeting: Meeting, now: datetime, *, has_voting_started: bool) -> bool:
    """Return whether the agenda is still editable or the meeting is in progress."""
    is_in_progress = meeting.status is MeetingStatus.REGISTRATION
    return is_in_progress or can_edit_agenda(meeting, now, has_voting_started=has_voting_started)


def check_can_edit_agenda(meeting: Meeting, now: datetime, *, has_voting_started: bool) -> None:
    """Raise Refusal if the meeting is over, has started or has had a vote."""
    check_not_cancelled(meeting)
    if not can_edit_agenda(meeting, now, has_voting_started=has_voting_started):
        raise Refusal("agenda-began")


def check_can_add_items(meeting: Meeting, now: datetime, *, has_voting_started: bool) -> None:
    """Raise Refusal unless the agenda is still editable or check-in is open."""
    check_not_cancelled(meeting)
    if not can_add_items(meeting, now, has_voting_started=has_voting_started):
        needs_check_in = meeting.status is MeetingStatus.ANNOUNCED
        raise Refusal("agenda-open-first" if needs_check_in else "agenda-began")


def add_items(
    agenda: Sequence[AgendaItem], new_items: Sequence[AgendaItem], *, has_started: bool = False
) -> list[AgendaItem]:
    """Return the renumbered agenda with new items, marked as added after the notice.

    They go before a final "any other business" item. Once the meeting has started they go last, so
    that existing items keep their numbers.

    Raises:
        Refusal: If there would be more than MAX_AGENDA_ITEMS.
    """
    if len(agenda) + len(new_items) > MAX_AGENDA_ITEMS:
        raise Refusal("agenda-too-many", count=len(agenda) + len(new_items), limit=MAX_AGENDA_ITEMS)
    keeps_last_item = agenda and not has_started and agenda[-1].is_other_business
    index = len(agenda) - 1 if keeps_last_item else len(agenda)
    added = [replace(item, is_added=True) for item in new_items]
    return renumber_items([*agenda[:index], *added, *agenda[index:]])


def edit_item(agenda: Sequence[AgendaItem], item_id: int, new: AgendaItem) -> list[AgendaItem]:
    """Return the agenda with one item's content replaced by that of `new`.

    A title alone keeps the old speaker and duration; the speaker «без докладчика» or "no speaker"
    clears the speaker. A title that differs from the meeting notice sets `is_added`.
    """
    return [_apply_edit(item, new) if item.id == item_id else item for item in agenda]


def _apply_edit(item: AgendaItem, new: AgendaItem) -> AgendaItem:
    details = new if new.speaker or new.minutes else item
    is_new = item.is_added and not item.noticed
    is_retitled = _normalise_title(item.noticed or item.title) != _normalise_title(new.title)
    return replace(
        item,
        title=new.title,
        speaker=None if _NO_SPEAKER.fullmatch(details.speaker or "") else details.speaker,
        minutes=details.minutes,
        is_added=is_new or is_retitled,
    )


def _normalise_title(title: str) -> str:
    return " ".join(re.findall(r"\w+", fold_case(title)))


def is_typo_fix(item: AgendaItem) -> bool:
    """Return whether a retitled item is within a few characters of its original title.

    Case and punctuation are ignored. A changed number is never a typo.
    """
    old, new = _normalise_title(item.noticed), _normalise_title(item.title)
    if not old or re.findall(r"\d+", old) != re.findall(r"\d+", new):
        return False
    opcodes = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
    changed_chars = sum(max(a2 - a1, b2 - b1) for tag, a1, a2, b1, b2 in opcodes if tag != "equal")
    return changed_chars <= _MAX_TYPO_CHARS


def accept_typo_fix(agenda: Sequence[AgendaItem], item_id: int) -> list[AgendaItem]:
    """Return the agenda with the item's `is_added` cleared, if only a typo was fixed."""
    return [
        replace(item, is_added=False) if item.id == item_id and is_typo_fix(item) else item
        for item in agenda
    ]


def move_item(agenda: Sequence[AgendaItem], item_id: int, *, offset: int) -> list[AgendaItem]:
    """Return the renumbered agenda with an item moved (negative: up), at most to an end."""
    items = list(agenda)
    index = next(number for number, item in enumerate(items) if item.id == item_id)
    item = items.pop(index)
    items.insert(max(0, index + offset), item)
    return renumber_items(items)


def remove_item(agenda: Sequence[AgendaItem], item_id: int) -> list[AgendaItem]:
    """Return the renumbered agenda without an item; raise Refusal if none would remain."""
    remaining = [item for item in agenda if item.id != item_id]
    if not remaining:
        raise Refusal("agenda-last-item")
    return renumber_items(remaining)


def renumber_items(agenda: Sequence[AgendaItem]) -> list[AgendaItem]:
    return [replace(item, number=number) for number, item in enumerate(agenda, start=1)]


def change_notice_time(plan: MeetingPlan, now: datetime, calendar: WorkCalendar) -> datetime:
    """Return when to announce a change: after CHANGE_BATCH_DELAY, or sooner near the start.

    The notice waits for the end of quiet hours if that leaves at least an hour before the meeting.
    """
    latest = max(now, plan.starts - CHANGE_BATCH_DELAY)
    soon = min(now + CHANGE_BATCH_DELAY, latest)
    send_at = calendar.next_sending_time(soon)
    return send_at if send_at <= plan.starts - MIN_LEAD_TIME else soon


@dataclass(frozen=True)
class FileVersion:
    """One version of a meeting's material or of a document in the library."""

    edition: int
    """Version number, from 1."""
    reference: str
    name: str
    """File name; empty for a photo."""
    note: str
    """The uploader's comment on this version."""
    sent_at: datetime


@dataclass(frozen=True)
class Material(FileVersion):
    """The latest version of a file attached to a meeting."""

    id: int
    meeting_id: int
    item: int
    """Current number of the agenda item; 0 for the meeting as a whole."""


@dataclass(frozen=True)
class DraftAttachment:
    """A file uploaded in the form for a new meeting."""

    reference: str
    item: int | None = None
    """Number of the agenda item; 0 for the whole meeting; None until chosen."""

    @property
    def encoded(self) -> str:
        """The stored form: "<reference>" or "<reference>@<item>"."""
        return self.reference if self.item is None else f"{self.reference}@{self.item}"


def decode_attachments(answer: str) -> list[DraftAttachment]:
    """Parse a form answer of space-separated "<reference>[@<item>]" entries."""
    parts = (file.partition("@") for file in answer.split())
    return [
        DraftAttachment(reference, int(item) if item.isdecimal() else None)
        for reference, _, item in parts
    ]


def encode_attachments(files: Sequence[DraftAttachment]) -> str:
    """Return the form answer that `decode_attachments` reads."""
    return " ".join(file.encoded for file in files)


def assign_attachments(
    files: Sequence[DraftAttachment], item_number: int, *, all_remaining: bool = False
) -> list[DraftAttachment]:
    """Return the files with the first unassigned one (or all) assigned to an item."""
    unassigned = [file for file in files if file.item is None][: None if all_remaining else 1]
    return [replace(file, item=item_number) if file in unassigned else file for file in files]


def remap_attachments(
    files: Sequence[DraftAttachment],
    old_agenda: Sequence[AgendaItem],
    new_agenda: Sequence[AgendaItem],
) -> list[DraftAttachment]:
    """Update the files' item numbers for a new agenda, matching items by title.

    Files whose item no longer exists become unassigned.
    """
    titles = {item.number: item.title for item in old_agenda}
    numbers = {item.title: item.number for item in new_agenda}
    return [
        replace(file, item=numbers.get(titles.get(file.item, ""))) if file.item else file
        for file in files
    ]


def check_can_add_materials(meeting: Meeting, *, existing_count: int, new_count: int) -> None:
    """Raise Refusal if the meeting is cancelled or would have too many files."""
    check_not_cancelled(meeting)
    if existing_count + new_count > MAX_MATERIALS_PER_MEETING:
        raise Refusal("materials-too-many", limit=MAX_MATERIALS_PER_MEETING)


def find_material_by_name(
    materials: Sequence[Material], name: str, item: AgendaItem | None
) -> Material | None:
    """Find a file by name, ignoring case, under an item (None: the whole meeting)."""
    number = item.number if item else 0
    for material in materials:
        if name and material.item == number and material.name.casefold() == name.casefold():
            return material
    return None


def group_by_download_status(
    seats: Sequence[Seat], download_times: Mapping[int, datetime], materials: Sequence[Material]
) -> dict[str, list[Seat]]:
    """Group seats by the files that they have downloaded: "newest", "earlier" or "none".

    `download_times` is keyed by organisation id.
    """
    groups: dict[str, list[Seat]] = {"newest": [], "earlier": [], "none": []}
    last_upload = max((material.sent_at for material in materials), default=None)
    for seat in seats:
        at = download_times.get(seat.organisation_id)
        group = "none" if at is None else "earlier" if at < (last_upload or at) else "newest"
        groups[group].append(seat)
    return groups
