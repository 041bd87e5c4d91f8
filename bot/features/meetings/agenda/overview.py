"""The whole agenda of a meeting: its items with their times or outcomes, and its files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bot.features.assembly import callbacks
from bot.features.assembly.models import AgendaItem, Ballot, Meeting, MeetingStage, filter_standing
from bot.features.assembly.operations.agenda import find_current, list_considered_ids
from bot.features.assembly.policies import runs_meeting
from bot.features.assembly.views import name_meeting
from bot.features.ballots import status_and_terms
from bot.framework.dates import clock_time
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.records.files import file_table
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Button,
    Capitalised,
    Heading,
    NotInChat,
    Row,
    Screen,
    Section,
    Status,
    Table,
    Text,
    Value,
    by_channel,
    joined,
    screen,
)
from bot.lib.reports.ical import CALENDAR_DOWNLOAD


def agenda_section(meeting: Meeting) -> Section:
    label = Text("meeting-agenda-and-files") if meeting.files else Text("label-meeting_agenda")
    return Section(label, callbacks.ShowAgenda(meeting.id))


def agenda_screen(request: Request, meeting: Meeting, downloads: Table[Row] | None) -> Screen:
    items = request.store.agenda.list_for(meeting.id)
    link = None
    if runs_meeting(request, meeting) and not meeting.cancel_reason:
        link = Button(Text("item-new"), callbacks.NewAgendaItem(meeting.id))
    elif meeting.stage(request.now) is MeetingStage.BEFORE:
        link = Button(Text("meeting-calendar-add"), GetGeneratedFile.of(meeting, CALENDAR_DOWNLOAD))
    back = Button(
        by_channel(chat=Text("form-back"), elsewhere=Text("meeting-open")),
        callbacks.ShowMeeting(meeting.id),
    ).as_back()
    return screen(
        Heading(Text("label-meeting_agenda"), meta=[name_meeting(meeting)], link=link),
        _agenda_table(request, meeting, items),
        Aside(_materials_table(request, meeting, items), NotInChat(downloads)),
        buttons=[back],
        source=callbacks.ShowAgenda(meeting.id),
    )


def _agenda_table(
    request: Request, meeting: Meeting, items: Sequence[AgendaItem]
) -> Table[AgendaItem]:
    times = plan_times(request, meeting, items)
    stage = meeting.stage(request.now)
    current = find_current(items, meeting)
    done_ids = _list_done_ids(request, meeting, items)
    last_ballots = _find_last_ballots(request, meeting)

    def to_row(item: AgendaItem) -> Row:
        ballot = last_ballots.get(item.id)
        notes: list[Value] = []
        if item.speaker:
            notes.append(Capitalised(item.speaker))
        if ballot and not ballot.verdict:
            notes.append(Text("item-has-ballot"))
        if item.is_late:
            notes.append(Text("item-late"))
        row = Row(item.title, [joined(*notes)], link=callbacks.ShowAgendaItem(item.id))
        if meeting.cancel_reason:
            return row
        if stage is MeetingStage.RUNNING and item is current:
            return replace(row, status=Status(Text("item-is-current"), "active"), tone="active")
        if ballot and ballot.verdict:
            return replace(row, status=status_and_terms.status(ballot), tone="good")
        if item.id in done_ids:
            return replace(row, status=Text("label-item_reached"), tone="good")
        if stage is MeetingStage.AFTER:
            return replace(row, status=Text("item-not-considered"))
        return replace(row, status=times.get(item.id))

    return Table(items, to_row, is_numbered=True)


def _list_done_ids(request: Request, meeting: Meeting, items: Sequence[AgendaItem]) -> set[int]:
    """Return the items to mark as considered. Until the end, notes may be only preparation."""
    if meeting.stage(request.now) is MeetingStage.AFTER:
        return list_considered_ids(request, meeting, items)
    return {item.id for item in items if item.is_reached}


def _find_last_ballots(request: Request, meeting: Meeting) -> dict[int, Ballot]:
    """Return each item's last main ballot, by item id. An emailed link reaches none."""
    if request.actor.link_subject:
        return {}
    last_ballots = {}
    for ballot in filter_standing(request.store.ballots.list_for_meeting(meeting.id)):
        if not ballot.is_procedural:
            last_ballots[ballot.agenda_item_id] = ballot
    return last_ballots


def short_agenda(
    request: Request, meeting: Meeting, items: Sequence[AgendaItem]
) -> Table[AgendaItem]:
    """Return the agenda for the narrow column beside one of its items."""
    times = plan_times(request, meeting, items)
    stage = meeting.stage(request.now)
    current = find_current(items, meeting)
    done_ids = _list_done_ids(request, meeting, items)

    def to_row(item: AgendaItem) -> Row:
        row = Row(item.title, link=callbacks.ShowAgendaItem(item.id))
        if stage is MeetingStage.RUNNING and item is current:
            return replace(row, details=[Text("item-is-current")], tone="active")
        if item.id in done_ids:
            return replace(row, details=[Text("label-item_reached")], tone="good")
        if stage is not MeetingStage.AFTER and item.id in times:
            return replace(row, details=[Text.of("item-planned-at", time=times[item.id])])
        return row

    return Table(items, to_row, caption=Text("label-meeting_agenda"), is_numbered=True)


def plan_times(
    request: Request, meeting: Meeting, items: Sequence[AgendaItem]
) -> Mapping[int, str]:
    """Return when each item should begin, by id, as far as the durations before it are known."""
    if not items or not items[0].duration_minutes:
        return {}
    times = {}
    begins_at = meeting.starts_at
    for item in items:
        times[item.id] = clock_time(request, begins_at)
        if not item.duration_minutes:
            break
        begins_at += timedelta(minutes=item.duration_minutes)
    return times


def _materials_table(request: Request, meeting: Meeting, items: Sequence[AgendaItem]) -> Table[Row]:
    """Return the meeting's own files and then, unless by an emailed link, those of its items."""
    own_files = file_table(request, meeting)
    rows = [own_files.to_row(file) for file in own_files.items]
    for item in items:
        if not item.files or request.actor.link_subject:
            continue
        item_files = file_table(request, item)
        for file in item_files.items:
            row = item_files.to_row(file)
            note = joined(Text.of("item-file", number=item.number), *row.details)
            rows.append(replace(row, details=[note]))
    return Table(rows, lambda row: row, caption=Text("meeting-materials"))
