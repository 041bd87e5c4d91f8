"""Screens for taking and editing the notes that go into the minutes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.ballots.callbacks import ChooseObjector, Word
from bot.meetings import callbacks
from bot.meetings.minutes.rules import Ending, Part, Place
from bot.meetings.overview.rules import Item, Meeting
from bot.ui.pagination import numbered
from bot.ui.screen import Button, Screen, Text, screen

LONGEST_TITLE = 120


def items(meeting: Meeting, found: Sequence[Item]) -> Screen:
    """Build the list of agenda items from which to choose one to edit in the minutes."""
    lines = [Text.of("as-is", text=shorter(item.title)) for item in found]
    said, rows = numbered(
        lines, [callbacks.OpenItemCourse(meeting.id, i.number) for i in found], first=1
    )
    return screen(Text("course-which"), said, buttons=[*rows, [_back(meeting.id)]])


def shorter(title: str) -> str:
    return title if len(title) <= LONGEST_TITLE else f"{title[:LONGEST_TITLE].rstrip()}…"


def item(
    meeting_id: int,
    number: int,
    words: Text,
    decisions: Sequence[int],
    *,
    parts: Sequence[Part],
    endings: Sequence[Ending] = (),
    opposed: Sequence[int] = (),
) -> Screen:
    """Build the screen of one item of the minutes, with its editing buttons.

    Args:
        decided_ballot_ids: Ballots whose resolution can be reworded.
        sections: Sections that can be edited.
        outcomes: Standard outcomes to offer.
        opposed_ballot_ids: Ballots adopted with votes against, for which a dissent can be added.
    """
    write = [
        Button(Text(f"course-{part}"), callbacks.WritePart(meeting_id, number, part))
        for part in parts
    ]
    word = [[Button(_wording(n, decisions), Word(id_))] for n, id_ in enumerate(decisions, 1)]
    end = [
        Button(Text(f"course-end-{how}"), callbacks.EndItem(meeting_id, number, how))
        for how in endings
    ]
    give = Button(Text("duties-give"), callbacks.EntrustItem(meeting_id, number))
    opinions = [[Button(Text("dissent-button"), ChooseObjector(id_, 0))] for id_ in opposed]
    others = Button(Text("course-items"), callbacks.OpenItems(meeting_id))
    return screen(
        words, buttons=[write, *word, end, *opinions, [give], [others], [_back(meeting_id)]]
    )


def next_to_end(ended: int, shown: Screen) -> Screen:
    """Put the confirmation of an item's outcome above the screen of the next item."""
    said = Text.of("course-ended", number=ended)
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def _wording(number: int, decisions: Sequence[int]) -> Text:
    if len(decisions) == 1:
        return Text("course-wording")
    return Text.of("course-wording-several", number=number)


def which_item(unaddressed_id: int, meeting: Meeting, found: Sequence[Item]) -> Screen:
    """Ask which agenda item a free message is a note for."""
    lines = [Text.of("as-is", text=shorter(each.title)) for each in found]
    callbacks_ = [callbacks.NoteAt(unaddressed_id, meeting.id, each.number) for each in found]
    said, rows = numbered(lines, callbacks_, first=1)
    return screen(Text("course-note-which"), said, buttons=rows)


def offered(unaddressed_id: int, meetings: Sequence[int]) -> Screen:
    """Build a screen of buttons only, one per meeting, to save a message as a note."""
    return screen(
        buttons=[
            [Button(Text("course-note"), callbacks.ChooseItem(unaddressed_id, id_))]
            for id_ in meetings
        ]
    )


def noted(
    meeting_id: int,
    number: int,
    words: Text,
    *,
    written: int,
    after: int,
    opposed: Sequence[int] = (),
) -> Screen:
    """Confirm a note, with buttons to turn it into a resolution or a dissent.

    There is one dissent button per id in `opposed_ballot_ids`. For `revision_id` and
    `prefix_length`, see `ConvertNoteToResolution`.
    """
    opinions = [
        [Button(Text("course-note-opinion"), callbacks.MakeOpinion(ballot, written, 0))]
        for ballot in opposed
    ]
    resolve = callbacks.MakeResolution(meeting_id, number, written, after)
    decision = Button(Text("course-note-resolved"), resolve)
    look = Button(Text("course-item"), callbacks.OpenItemCourse(meeting_id, number))
    return screen(
        Text.of("course-noted", number=number), words, buttons=[*opinions, [decision], [look]]
    )


def whose_opinion(
    callback: callbacks.MakeOpinion, place: Place, names: Mapping[int, str]
) -> Screen:
    """Ask which organisation a dissent belongs to; `names` is keyed by their ids."""
    rows = [
        [Button(Text.of("as-is", text=name), replace(callback, organisation_id=id_))]
        for id_, name in names.items()
    ]
    back = Button(Text("course-item"), callbacks.OpenItemCourse(place.meeting_id, place.item))
    return screen(Text("course-whose-opinion"), buttons=[*rows, [back]])


def _back(meeting_id: int) -> Button:
    return Button(Text("minutes-draft"), callbacks.OpenMinutes(meeting_id))
