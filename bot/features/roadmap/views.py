"""The lines, tables and messages of action items."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from textwrap import shorten

from bot.features.roadmap import callbacks
from bot.features.roadmap.models import ActionItem, Report, Stage, State
from bot.features.roadmap.rules import Event
from bot.framework.chat_layout import shorten_label
from bot.framework.records.callbacks import EditRecord
from bot.framework.records.models import Response
from bot.framework.screen import (
    Button,
    Choice,
    Facts,
    Progress,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.parsing.rich_text import strip_html

MAX_EXCERPT_CHARS = 300
MAX_OWNERS_IN_ROW = 40
"""In a larger cluster the others are found by Edit, whose picker can be searched."""

COLUMNS = ("action-what", "label-action_due", "action-state", "action-who", "label-action_phase")
_TONES: dict[Stage, StatusTone] = {
    Stage.SOON: "active",
    Stage.REPORTED: "warning",
    Stage.OVERDUE: "bad",
    Stage.DONE: "good",
}


def assignee_text(item: ActionItem) -> Text:
    """Name the assignee: «ЦКР», «Иванов И. И. (ЦКР)», the staff or all participants."""
    person = surname_with_initials(item.person) if item.person else None
    if person and item.organisation:
        return Text.of("action-person", person=person, who=item.organisation)
    if name := person or item.organisation:
        return Text.of("as-is", text=name)
    return Text("action-everybody" if item.is_for_everybody else "action-staff")


def assignee_on_paper(item: ActionItem) -> Text:
    """A paper for outsiders names the organisation, and no person."""
    return assignee_text(replace(item, person=None))


def progress_on_paper(item: ActionItem, today: date) -> Text:
    return Text.of("action-on-paper", stage=str(item.stage(today)))


def item_line(item: ActionItem) -> Text:
    """Return the assignee, the task and the due date in one line."""
    return Text.of("action-with-assignee", who=assignee_text(item), text=item.text, due=item.due)


def status(item: ActionItem, today: date) -> Status:
    stage = item.stage(today)
    return Status(Text(f"action-stage-{stage}"), _TONES.get(stage, "neutral"))


def phase_text(item: ActionItem) -> Text | None:
    if item.project_id:
        return Text.of("phase-project", title=item.project)
    return Text(f"phase-{item.phase}") if item.phase else None


def item_table(items: Sequence[ActionItem], today: date) -> Table[ActionItem]:
    """Return a table that opens the cards. It shows phases if any of the items has one."""

    def to_row(item: ActionItem) -> Row:
        cells = (item.due, status(item, today), assignee_text(item), phase_text(item))
        return Row(item.text, cells, callbacks.ShowActionItem(item.id))

    columns = COLUMNS if any(item.phase for item in items) else COLUMNS[:-1]
    return Table(items, to_row, columns)


def editable_table(
    items: Sequence[ActionItem], today: date, participants: Mapping[int, str]
) -> Table[ActionItem]:
    """Return `item_table`, in whose rows a page changes the date, the state and the owner."""
    owner_ids = {item.organisation_id for item in items}
    offered_ids = sorted(participants, key=lambda id_: id_ not in owner_ids)[:MAX_OWNERS_IN_ROW]
    labels = {id_: Text.of("as-is", text=shorten_label(participants[id_])) for id_ in offered_ids}

    def to_row(item: ActionItem) -> Row:
        save = Button(Text("record-save"), callbacks.SetDue(item.id, ""))
        owners = [
            Button(label, callbacks.SetOwner(item.id, id_))
            for id_, label in {0: Text("action-staff"), **labels}.items()
            if item.person_id or item.is_for_everybody or id_ != (item.organisation_id or 0)
        ]
        other = Button(Text("action-other-owner"), EditRecord.of(item))
        cells = (
            item.due if item.state is State.CANCELLED else Choice(item.due, (), date_button=save),
            Choice(status(item, today), state_buttons(item, callbacks.Place.TABLE)),
            Choice(assignee_text(item), [*owners, other] if item.is_open else ()),
            phase_text(item),
        )
        return Row(item.text, cells, callbacks.ShowActionItem(item.id))

    return replace(item_table(items, today), to_row=to_row)


def state_buttons(item: ActionItem, place: callbacks.Place) -> list[Button]:
    """Return those with which staff close the item, or return it to its owner."""
    close = Button(Text("action-done"), callbacks.SetDone(item.id, 1, place))
    reopen = Button(Text("action-reopen"), callbacks.SetDone(item.id, 0, place))
    if not item.is_open:
        return [reopen]
    return [close.as_primary(), reopen] if item.is_reported else [close]


def report_button(item: ActionItem, organisation_id: int = 0) -> Button:
    return Button(Text("report-new"), callbacks.NewReport(item.id, organisation_id))


def entry_button(item: ActionItem, response: Response) -> Button | None:
    """Return the call list's button for a report that came by telephone."""
    return None if response.answered_at else report_button(item, response.organisation_id)


def report_title(report: Report) -> Text:
    return Text.of("report-title", name=report.organisation)


def report_excerpt(report: Report) -> str | None:
    return shorten(strip_html(report.html), MAX_EXCERPT_CHARS, placeholder="…") or None


def progress_facts(milestones: Sequence[ActionItem], today: date) -> Facts:
    done, total = sum(each.state is State.DONE for each in milestones), len(milestones)
    progress = Progress(Text.of("record-progress", done=done, total=total), done, total)
    overdue = sum(each.stage(today) is Stage.OVERDUE for each in milestones)
    return Facts(
        {"roadmap-done": progress, "roadmap-overdue": Status(overdue, "bad") if overdue else None}
    )


def news_paragraph(event: Event, items: Sequence[ActionItem]) -> Text:
    """It names no person, so that an erasure need not find the message."""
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
    kind = "milestone" if items[0].is_milestone else "action"
    heading = Text.of(f"news-{kind}-{event}", count=len(items))
    return Text.of("news-paragraph", heading=heading, lines=lines)


def news_message(news: Sequence[tuple[Event, ActionItem]], *reasons: Text) -> Screen:
    by_event = {event: [item for each, item in news if each is event] for event in Event}
    button = Button(Text("menu-roadmap"), callbacks.ShowRoadmap())
    if len(news) == 1:
        button = Button(Text("record-open"), callbacks.ShowActionItem(news[0][1].id))
    paragraphs = (news_paragraph(event, items) for event, items in by_event.items() if items)
    return screen(*paragraphs, *reasons, buttons=[button])
