"""The road map's page: its figures, and one list that is also the timeline."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot.features.roadmap import callbacks, rules, views
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem, ActionItemStage, Milestone, State, select_open
from bot.framework.forms.questions import list_participants
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Capitalised,
    Choice,
    Column,
    Figure,
    Figures,
    Look,
    Row,
    ShortDate,
    Table,
    Text,
    Value,
)

MAX_OWNERS_IN_ROW = 40
"""How many owners a row offers. The others are found by Edit, whose picker can be searched."""

_COLUMNS = (
    Column(Text("action-what")),
    Column(Text("label-action_due")),
    Column(Text("action-who")),
)


def progress_figure(milestones: Sequence[Milestone]) -> Figure:
    """Return how many milestones are reached. None of them may be cancelled.

    It counts the cluster's own. Those of projects count only if there are none.
    """
    counted = [milestone for milestone in milestones if milestone.phase] or milestones
    total = len(counted)
    done = sum(milestone.state is State.DONE for milestone in counted)
    unit = Text.of("roadmap-of-total", total=total)
    return Figure(Text("roadmap-done"), done, unit, done=done, total=total)


def progress_bar(milestones: Sequence[Milestone]) -> Figures:
    """Return the progress as one phrase, which a chat writes after the bar."""
    figure = progress_figure(milestones)
    phrase = Text.of("roadmap-progress", done=figure.done, total=figure.total)
    return Figures([replace(figure, label=phrase, number="", unit=None)])


def figures(request: Request, milestones: Sequence[Milestone]) -> Figures:
    """Return the progress, the next due date, the work in hand and the last due date.

    Args:
        milestones: By due date, and without cancelled ones.
    """
    today = request.today
    open_milestones = select_open(milestones)
    ahead = [milestone for milestone in open_milestones if milestone.due >= today]
    under_way = [item for item in open_milestones if rules.is_under_way(item, milestones, today)]

    items = [progress_figure(milestones)]
    if ahead:
        items.append(_date_figure(request, Text("roadmap-next-due"), ahead[0]))
    if under_way:
        items.append(_under_way_figure(request, under_way))
    # The road map ends with the cluster's own last milestone: projects may run for years.
    later = [milestone for milestone in ahead[1:] if milestone.phase]
    if later:
        items.append(_date_figure(request, Text("roadmap-last-due"), later[-1]))
    return Figures(items)


def _date_figure(request: Request, label: Text, milestone: Milestone) -> Figure:
    figure = Figure(label, ShortDate(milestone.due, "d MMMM"), note=milestone.text)
    if milestone.due.year != request.today.year:
        return replace(figure, unit=str(milestone.due.year))
    return figure


def _under_way_figure(request: Request, milestones: Sequence[Milestone]) -> Figure:
    count = len(milestones)
    figure = Figure(Text("action-status-active"), count, Text.of("roadmap-unit", count=count))
    find_stage = visible_stages(request)
    late_count = sum(find_stage(milestone) is ActionItemStage.OVERDUE for milestone in milestones)
    if late_count:
        return replace(figure, note=Text.of("roadmap-late-count", count=late_count))
    return figure


def timeline(request: Request, items: Sequence[ActionItem]) -> Table[ActionItem]:
    """Return the items phase by phase. On a page, staff change each one in its row."""
    today = request.today
    milestones = [item for item in items if item.is_milestone and item.state is not State.CANCELLED]
    find_stage = visible_stages(request)
    owner_labels = {}
    if request.actor.is_organiser:
        owner_labels = _list_owner_labels(request, items)

    def find_shown_stage(item: ActionItem) -> ActionItemStage:
        return views.shown_stage(item, find_stage(item), milestones, today)

    def to_row(item: ActionItem) -> Row:
        stage = find_shown_stage(item)
        status = views.status(stage)
        row = Row(
            Capitalised(item.text),
            [views.date_text(request, item), views.assignee_text(item)],
            callbacks.ShowActionItem(item.id),
            tone=status.tone,
            group=views.group_label(item, today),
            span=_find_span(item, milestones, today),
        )
        if stage not in {
            ActionItemStage.PLANNED,
            ActionItemStage.DONE,
        }:  # the row's mark and date say these
            row = replace(row, status=status)
        if request.actor.is_organiser:
            request.keep_loaded(item)  # its buttons are stamped
            return _with_choices(row, item, owner_labels)
        return row

    ordered = rules.in_timeline_order(items, today)
    table = Table(ordered, to_row, _COLUMNS, look=Look.TIMELINE, today=today)
    if milestones:
        table = replace(table, links=[Button(Text("gantt-title"), callbacks.ShowGantt(1))])
    # A chat's pages are short, so the most urgent come first. That order breaks up the phases.
    by_urgency = sorted(rules.by_urgency(items), key=lambda item: not item.is_milestone)
    in_chat = Table(by_urgency, lambda item: views.short_row(request, item, find_shown_stage(item)))
    return replace(table, in_chat=in_chat)


def _find_span(
    item: ActionItem, milestones: Sequence[Milestone], today: date
) -> tuple[date, date] | None:
    """Return the days of an item's bar. An old one has none, which keeps the axis short."""
    if item.state is State.CANCELLED or rules.is_long_closed(item, today):
        return None
    last_day = item.day
    if item.is_milestone:
        first_day = rules.start_date(item, milestones)
    else:
        first_day = item.published_on or last_day
    return min(first_day, last_day), last_day


def _list_owner_labels(request: Request, items: Sequence[ActionItem]) -> dict[int, Text]:
    """Return the participants that a row offers, by id. Those that own an item come first."""
    participants = list_participants(request)
    owner_ids = {item.organisation_id for item in items}
    owners_first = sorted(participants, key=lambda participant_id: participant_id not in owner_ids)
    labels = {}
    for participant_id in owners_first[:MAX_OWNERS_IN_ROW]:
        labels[participant_id] = Text.of("as-is", text=participants[participant_id])
    return labels


def _with_choices(row: Row, item: ActionItem, owner_labels: Mapping[int, Text]) -> Row:
    day: Value = row.details[0]
    if item.state is not State.CANCELLED:
        is_told = item.awaits_report and not (item.is_for_staff or item.is_for_observer)
        label = Text("record-save")
        if is_told:
            label = Text("action-tell-all" if item.is_for_everybody else "record-move-and-tell")
        save = Button(label, callbacks.SetDue(item.id, ""))
        day = Choice(day, (), date_button=save, day=item.day)
    told = Text("action-all-told" if item.is_for_everybody else "action-owners-told")
    owner = Choice(row.details[1], _owner_buttons(item, owner_labels), hint=told)
    status = Choice(row.status, views.state_buttons(item, callbacks.Place.TABLE))
    return replace(row, details=[day, owner], status=status)


def _owner_buttons(item: ActionItem, labels: Mapping[int, Text]) -> list[Button]:
    """Return the buttons that give an open item to the staff or to one of these participants.

    The present owner is left out, unless the item is for one of its people.
    """
    if not item.is_open:
        return []
    is_for_person_or_everybody = bool(item.person_id) or item.is_for_everybody
    buttons = []
    if is_for_person_or_everybody or item.is_unassigned or item.organisation_id is not None:
        buttons.append(Button(Text("action-staff"), callbacks.SetOwner(item.id, option=0)))
    for participant_id, label in labels.items():
        if is_for_person_or_everybody or participant_id != item.organisation_id:
            buttons.append(Button(label, callbacks.SetOwner(item.id, participant_id)))
    buttons.append(Button(Text("action-other-owner"), EditRecord.of(item)))
    return buttons
