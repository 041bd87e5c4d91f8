"""Screens for taking and editing the notes that go into the minutes."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.ballots.callbacks import ChooseDissenter, RewordDecision
from bot.ballots.overview.rules import Choice
from bot.ballots.quorum_and_counting.rules import Verdict
from bot.meetings import callbacks
from bot.meetings.minutes.rules import ItemOutcome, NotesSection, Proceedings
from bot.meetings.minutes.views import item_record_lines
from bot.meetings.overview.rules import AgendaItem, Meeting
from bot.meetings.overview.views import back_to_record_button
from bot.reports.models import MinutesItem
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen


def minutes_items_screen(meeting: Meeting, agenda: Sequence[AgendaItem]) -> Screen:
    """Build the list of agenda items from which to choose one to edit in the minutes."""
    show = partial(callbacks.ShowItemNotes, meeting.id)
    return screen(
        Heading(Text("notes-which")),
        Table(agenda, lambda item: Row(item.title, link=show(item.number)), is_numbered=True),
        buttons=[back_to_record_button(meeting)],
        source=callbacks.ShowMinutesItems(meeting.id),
    )


def item_notes_screen(meeting: Meeting, item: MinutesItem, proceedings: Proceedings) -> Screen:
    """Build the screen of one item of the minutes, with editing buttons until they are approved."""
    ids, lines = (meeting.id, item.number), item_record_lines(item)
    buttons = [] if proceedings.minutes.is_approved else _edit_buttons(item.number, proceedings)
    add_action_items = Button(Text("action-give"), callbacks.StartAddActionItems(*ids))
    all_items = Button(Text("notes-items"), callbacks.ShowMinutesItems(meeting.id))
    return screen(
        Heading(Text.of("approval-item", number=item.number, title=item.title)),
        Text.of("lines", lines=tuple(lines)) if lines else None,
        buttons=[*buttons, add_action_items, all_items, back_to_record_button(meeting)],
        source=callbacks.ShowItemNotes(*ids),
    )


def _edit_buttons(number: int, proceedings: Proceedings) -> list[Button]:
    """Resolutions that were voted on are reworded in the decision register, not in the notes."""
    ids = (proceedings.minutes.meeting_id, number)
    records = [record for record in proceedings.ballot_records if record.ballot.item == number]
    decided_ids = [record.ballot.id for record in records if record.decision]
    resolution = proceedings.notes.get((number, NotesSection.RESOLVED))
    buttons = [
        Button(Text(f"notes-{section}"), callbacks.StartEditNotes(*ids, section))
        for section in NotesSection
        if section is not NotesSection.RESOLVED or resolution or not decided_ids
    ]
    key = "notes-wording" if len(decided_ids) == 1 else "notes-wording-several"
    for position, ballot_id in enumerate(decided_ids, 1):
        buttons.append(Button(Text.of(key, number=position), RewordDecision(ballot_id)))
    if not records and (resolution is not None or number in proceedings.unresolved_item_numbers()):
        offered = {ItemOutcome.NOTED: not resolution, ItemOutcome.NONE: resolution != ""}
        buttons += [
            Button(Text(f"notes-end-{each}"), callbacks.SetItemOutcome(*ids, each)).as_option()
            for each in ItemOutcome
            if offered[each]
        ]
    return buttons + [
        Button(Text("dissent-button"), ChooseDissenter(record.ballot.id))
        for record in records
        if record.outcome.verdict is Verdict.ADOPTED
        and record.outcome.tallies.get(Choice.AGAINST)
        and not record.ballot.is_provisional
    ]
