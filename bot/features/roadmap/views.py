"""The lines, tables and messages of action items."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from textwrap import shorten

from bot.features.roadmap import callbacks
from bot.features.roadmap.labels import PHASE_LABELS, STAGE_LABELS
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem, Report, Stage, State
from bot.features.roadmap.rules import Event
from bot.framework.chat_layout import shorten_label
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.models import Response
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Choice,
    Column,
    Facts,
    Progress,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    Value,
    screen,
)
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.parsing.rich_text import strip_html

MAX_EXCERPT_CHARS = 300
MAX_OWNERS_IN_ROW = 40
"""How many owners a row offers. The others are found by Edit, whose picker can be searched."""

COLUMNS = [
    Column(Text("action-what")),
    Column(Text("label-action_due")),
    Column(Text("action-state")),
    Column(Text("action-who"), is_main=False),
    Column(Text("label-action_phase"), is_main=False),
]
_TONES: dict[Stage, StatusTone] = {
    Stage.SOON: "active",
    Stage.REPORTED: "active",
    Stage.OVERDUE: "warning",
    Stage.DONE: "good",
}

_MILESTONE_NEWS_TEXT_KEYS = {
    Event.ASSIGNED: "news-milestone-assigned",
    Event.DONE: "news-milestone-done",
    Event.REOPENED: "news-milestone-reopened",
    Event.CANCELLED: "news-milestone-cancelled",
    Event.MOVED: "news-milestone-moved",
    Event.OVERDUE: "news-milestone-overdue",
    Event.SOON: "news-milestone-soon",
}
"""The headings of news about milestones. CLOSED is missing: everybody hears that one is DONE."""

_ACTION_NEWS_TEXT_KEYS = {
    Event.ASSIGNED: "news-action-assigned",
    Event.DONE: "news-action-done",
    Event.CLOSED: "news-action-closed",
    Event.REOPENED: "news-action-reopened",
    Event.CANCELLED: "news-action-cancelled",
    Event.MOVED: "news-action-moved",
}
"""The headings of news about other items, which are never announced as SOON or OVERDUE."""


def assignee_text(item: ActionItem) -> Text:
    """Name the assignee: «ЦКР», «Иванов И. И. (ЦКР)», the staff or all participants."""
    person = surname_with_initials(item.person) if item.person else None
    if person and item.organisation:
        return Text.of("action-person", person=person, who=item.organisation)
    if name := person or item.organisation:
        return Text.of("as-is", text=name)
    if item.is_for_everybody:
        return Text("action-everybody")
    return Text("action-staff")


def assignee_on_paper(item: ActionItem) -> Text:
    """Name the assignee in a paper for outsiders: the organisation, and never a person."""
    return assignee_text(replace(item, person=None))


def progress_on_paper(item: ActionItem, today: date) -> Text:
    return Text.of("action-on-paper", stage=str(item.stage(today)))


def item_line(item: ActionItem) -> Text:
    """Return the assignee, the task and the due date in one line."""
    return Text.of("action-with-assignee", who=assignee_text(item), text=item.text, due=item.due)


def status(stage: Stage) -> Status:
    """Return the badge of a stage, which must come from `lateness.visible_stages`."""
    return Status(STAGE_LABELS[stage], _TONES.get(stage, "neutral"))


def phase_text(item: ActionItem) -> Text | None:
    if item.project_id:
        return Text.of("phase-project", title=item.project)
    if item.phase:
        return PHASE_LABELS[item.phase]
    return None


def item_facts(item: ActionItem, decision: Row | None, stage: Stage) -> Facts:
    """Return the facts on an item's card. `decision` cites the one that completed it, if any."""
    citation = None
    if decision:
        citation = decision.title
    return Facts(
        {
            "action-state": status(stage),
            "action-who": assignee_text(item),
            "label-action_due": item.due,
            "label-action_done_on": item.done_on,
            "action-decision": citation,
            "label-action_phase": phase_text(item),
            "label-action_result": item.result,
        }
    )


def item_table(request: Request, items: Sequence[ActionItem]) -> Table[ActionItem]:
    """Return a table that opens the cards, with each state as the user may see it."""
    find_stage = visible_stages(request)

    def to_row(item: ActionItem) -> Row:
        cells = (item.due, status(find_stage(item)), assignee_text(item), phase_text(item))
        return Row(item.text, cells, callbacks.ShowActionItem(item.id))

    columns = COLUMNS if any(item.phase for item in items) else COLUMNS[:-1]
    return Table(items, to_row, columns)


def editable_table(
    request: Request, items: Sequence[ActionItem], participants: Mapping[int, str]
) -> Table[ActionItem]:
    """Return `item_table`, in whose rows a page changes the date, the state and the owner."""
    owner_ids = {item.organisation_id for item in items}
    owners_first = sorted(participants, key=lambda participant_id: participant_id not in owner_ids)
    labels = {}
    for participant_id in owners_first[:MAX_OWNERS_IN_ROW]:
        labels[participant_id] = Text.of("as-is", text=shorten_label(participants[participant_id]))

    def to_row(item: ActionItem) -> Row:
        due: Value = item.due
        if item.state is not State.CANCELLED:
            save = Button(Text("record-save"), callbacks.SetDue(item.id, ""))
            due = Choice(item.due, (), date_button=save)
        cells = (
            due,
            Choice(status(item.stage(request.today)), state_buttons(item, callbacks.Place.TABLE)),
            Choice(assignee_text(item), _owner_buttons(item, labels)),
            phase_text(item),
        )
        return Row(item.text, cells, callbacks.ShowActionItem(item.id))

    return replace(item_table(request, items), to_row=to_row)


def _owner_buttons(item: ActionItem, labels: Mapping[int, Text]) -> list[Button]:
    """Return the buttons that give an open item to the staff or to one of these participants.

    The present owner is left out, unless the item is for one of its people.
    """
    if not item.is_open:
        return []
    is_for_person_or_everybody = bool(item.person_id) or item.is_for_everybody
    buttons = []
    if is_for_person_or_everybody or item.organisation_id is not None:
        buttons.append(Button(Text("action-staff"), callbacks.SetOwner(item.id, option=0)))
    for participant_id, label in labels.items():
        if is_for_person_or_everybody or participant_id != item.organisation_id:
            buttons.append(Button(label, callbacks.SetOwner(item.id, participant_id)))
    buttons.append(Button(Text("action-other-owner"), EditRecord.of(item)))
    return buttons


def state_buttons(item: ActionItem, place: callbacks.Place) -> list[Button]:
    """Return the buttons with which staff close the item, or return it to its owner."""
    close = Button(Text("action-done"), callbacks.SetDone(item.id, 1, place))
    reopen = Button(Text("action-reopen"), callbacks.SetDone(item.id, 0, place))
    if not item.is_open:
        return [reopen]
    if item.is_reported:
        return [close.as_primary(), reopen]
    return [close]


def report_button(item: ActionItem, organisation_id: int = 0) -> Button:
    """Return the button that opens a report. With the id 0, the organisation is found later."""
    return Button(Text("report-new"), callbacks.NewReport(item.id, organisation_id))


def entry_button(item: ActionItem, response: Response) -> Button | None:
    """Return the call list's button for a report that came by telephone."""
    if response.answered_at:
        return None
    return report_button(item, response.organisation_id)


def report_title(report: Report) -> Text:
    return Text.of("report-title", name=report.organisation)


def report_excerpt(report: Report) -> str | None:
    return shorten(strip_html(report.html), MAX_EXCERPT_CHARS, placeholder="…") or None


def progress_facts(milestones: Sequence[ActionItem], today: date) -> Facts:
    total = len(milestones)
    done = sum(milestone.state is State.DONE for milestone in milestones)
    overdue = sum(milestone.stage(today) is Stage.OVERDUE for milestone in milestones)
    progress = Progress(Text.of("record-progress", done=done, total=total), done, total)
    facts: dict[str, Value] = {"roadmap-done": progress}
    if overdue:
        facts["roadmap-overdue"] = Status(overdue, "bad")
    return Facts(facts)


def news_paragraph(event: Event, items: Sequence[ActionItem]) -> Text:
    """Return a heading for the event and a line for each item, of which there is at least one.

    It names no person, so that erasing a person need not find this message.
    """
    lines = tuple(
        Text.of(
            "news-line",
            event=str(event),
            text=item.text,
            due=item.due,
            old=item.notified_due or item.due,
            who=assignee_text(replace(item, person=None)),
        )
        for item in items
    )
    keys = _MILESTONE_NEWS_TEXT_KEYS if items[0].is_milestone else _ACTION_NEWS_TEXT_KEYS
    heading = Text.of(keys[event], count=len(items))
    return Text.of("news-paragraph", heading=heading, lines=lines)


def news_message(news: Sequence[tuple[Event, ActionItem]], *reasons: Text) -> Screen:
    """Return a message with a paragraph for each kind of event, followed by `reasons`."""
    paragraphs = []
    for event in Event:
        items = [item for item_event, item in news if item_event is event]
        if items:
            paragraphs.append(news_paragraph(event, items))

    if len(news) == 1:
        _event, only_item = news[0]
        button = Button(Text("record-open"), callbacks.ShowActionItem(only_item.id))
    else:
        button = Button(Text("menu-roadmap"), callbacks.ShowRoadmap())
    return screen(*paragraphs, *reasons, buttons=[button])
