"""The states, lines and lists of action items, and the parts of their cards."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from textwrap import shorten

from bot.features.inbox.callbacks import Topic, WriteToOrganisers
from bot.features.roadmap import callbacks, rules
from bot.features.roadmap.labels import PHASE_LABELS
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem, ActionItemStage, Milestone, Report
from bot.framework.dates import local_day, short_day
from bot.framework.parts import notice_parts
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Capitalised,
    Heading,
    Row,
    Status,
    Table,
    Text,
    Value,
    joined,
)
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.parsing.rich_text import strip_html

MAX_EXCERPT_CHARS = 300

_STATUSES = {
    ActionItemStage.PLANNED: Status(Text("action-status-planned")),
    ActionItemStage.SOON: Status(Text("action-status-active"), "active"),
    ActionItemStage.OVERDUE: Status(Text("action-status-late"), "warning"),
    ActionItemStage.REPORTED: Status(Text("action-status-reported"), "active"),
    ActionItemStage.DONE: Status(Text("action-status-done"), "good"),
    ActionItemStage.CANCELLED: Status(Text("action-status-cancelled")),
}
_NOTES_AFTER_DATE = {
    ActionItemStage.SOON: Text("gantt-under-way"),
    ActionItemStage.REPORTED: Text("action-stage-reported"),
    ActionItemStage.CANCELLED: Text("action-stage-cancelled"),
}


def assignee_text(item: ActionItem) -> Text:
    """Name the assignee: «ЦКР», «Иванов И. И. (ЦКР)», the staff or all participants."""
    person = surname_with_initials(item.person) if item.person else None
    if person and item.organisation:
        return Text.of("action-person", person=person, who=item.organisation)
    if name := person or item.organisation:
        return Text.of("as-is", text=name)
    if item.is_for_everybody:
        return Text("action-everybody")
    if item.is_unassigned:
        return Text("action-nobody")
    return Text("action-staff")


def assignee_in_sentence(item: ActionItem) -> Text:
    """Name the assignee in mid-sentence, where only a proper name has a capital."""
    if item.person or item.organisation:
        return assignee_text(item)
    if item.is_for_everybody:
        return Text("action-everybody-in-sentence")
    return Text("action-staff-in-sentence")


def assignee_on_paper(item: ActionItem) -> Text:
    """Name the assignee in a paper for outsiders: the organisation, and never a person."""
    return assignee_text(replace(item, person=None))


def item_line(item: ActionItem) -> Text:
    """Return the assignee, the task and the due date in one line."""
    return Text.of("action-with-assignee", who=assignee_text(item), text=item.text, due=item.due)


def status(stage: ActionItemStage) -> Status:
    """Return the badge of a stage, which must come from `lateness.visible_stages`."""
    return _STATUSES[stage]


def shown_stage(
    item: ActionItem, stage: ActionItemStage, milestones: Sequence[Milestone], today: date
) -> ActionItemStage:
    """Return `stage`, but SOON, which reads "in progress", for a planned item that is under way."""
    if stage is ActionItemStage.PLANNED and rules.is_under_way(item, milestones, today):
        return ActionItemStage.SOON
    return stage


def date_text(context: Context, item: ActionItem) -> Text:
    """Return "Done on 12 January" or "By 19 March"."""
    if item.done_on and rules.has_estimated_day(item):
        return Text.of("action-done-about", day=short_day(context, item.done_on))
    if item.done_on:
        return Text.of("action-done-on", day=short_day(context, item.done_on))
    return Text.of("action-due-by", day=short_day(context, item.due))


def state_text(context: Context, item: ActionItem, stage: ActionItemStage) -> Text | None:
    """Return the date and the stage in one line. For the stage, see `status`."""
    if stage is ActionItemStage.OVERDUE:
        return Text.of("action-was-due", day=short_day(context, item.due))
    return joined(date_text(context, item), _NOTES_AFTER_DATE.get(stage))


def short_row(context: Context, item: ActionItem, stage: ActionItemStage) -> Row:
    state = state_text(context, item, stage)
    return Row(Capitalised(item.text), [state], callbacks.ShowActionItem(item.id))


def owner_line(item: ActionItem) -> Text | None:
    if item.is_unassigned:
        return None
    return Text.of("action-owner", who=assignee_in_sentence(item))


def project_text(item: ActionItem) -> Text | None:
    return phase_text(item) if item.project_id else None


def captioned(caption: Text, value: Value) -> list[Block]:
    """Return a value under its caption; nothing if it is empty."""
    if not value:
        return []
    return [Heading(caption), Text.of("as-is", text=value)]


def phase_text(item: ActionItem) -> Text | None:
    if item.project_id:
        return Text.of("phase-project", title=item.project)
    if item.phase:
        return PHASE_LABELS[item.phase]
    return None


def group_label(item: ActionItem, today: date) -> Text:
    """Return the subheading under which `rules.in_timeline_order` puts an item."""
    if rules.is_long_closed(item, today):
        return Text("roadmap-earlier")
    return phase_text(item) or Text("roadmap-action-items")


def item_table(request: Request, items: Sequence[ActionItem]) -> Table[ActionItem]:
    """Return a list that opens the cards, with each state as the user may see it."""
    find_stage = visible_stages(request)

    def to_row(item: ActionItem) -> Row:
        stage = shown_stage(item, find_stage(item), items, request.today)
        year = None
        if item.due.year != request.today.year:  # the day before the title has none
            year = Text.of("action-due-in-year", year=str(item.due.year))
        return Row(
            Capitalised(item.text),
            [joined(assignee_text(item), year)],
            callbacks.ShowActionItem(item.id),
            lead=item.due,
            status=status(stage),
        )

    def to_chat_row(item: ActionItem) -> Row:
        row = short_row(request, item, find_stage(item))
        return replace(row, details=[*row.details, assignee_text(item)])

    return Table(items, to_row, in_chat=Table(items, to_chat_row))


def state_buttons(item: ActionItem, place: callbacks.Place) -> list[Button]:
    """Return the buttons with which staff close the item, or return it to its owner.

    Closing a milestone asks for its result and its day. A label says if many will be told.
    """
    close = Button(Text("action-done"), callbacks.SetDone(item.id, 1, place))
    if item.is_milestone:
        close = replace(close, callback=callbacks.MarkReached(item.id))
    elif item.is_for_everybody and item.awaits_report:
        close = replace(close, label=Text("action-done-and-tell"))
    reopen = Button(Text("action-reopen"), callbacks.SetDone(item.id, 0, place))
    if rules.is_reopening_told_to_all(item):
        reopen = replace(reopen, label=Text("action-reopen-and-tell"))
    if not item.is_open:
        return [reopen]
    if item.is_reported:
        return [close.as_primary(), reopen]
    return [close]


def report_button(item: ActionItem, organisation_id: int = 0) -> Button:
    """Return the button that opens a report. With the id 0, the organisation is found later."""
    return Button(Text("report-new"), callbacks.NewReport(item.id, organisation_id))


def owner_buttons(context: Context, item: ActionItem) -> list[Button]:
    """Return what an owner can press while the report is awaited, on the card and in notices."""
    report = report_button(item)
    write = Button(Text("inbox-write"), WriteToOrganisers(item.id, Topic.ACTION_ITEM)).chat_only()
    # Another feature may have a button that does the very thing which the item asks for.
    if actions := notice_parts(context, item).buttons:
        return [*actions, report, write]
    return [report.as_primary(), write]


def entry_button(item: ActionItem, response: Response) -> Button | None:
    """Return the call list's button for a report that came by telephone."""
    if response.answered_at:
        return None
    return report_button(item, response.organisation_id)


def report_title(report: Report) -> Text:
    return Text.of("report-title", name=report.organisation)


def report_excerpt(report: Report) -> str:
    return shorten(strip_html(report.html), MAX_EXCERPT_CHARS, placeholder="…")


def report_table(context: Context, reports: Sequence[Report]) -> Table[Report]:
    def to_row(report: Report) -> Row:
        details: list[Value] = [report_excerpt(report)]
        if report.is_entered:
            details.append(Text("report-is-entered"))
        return Row(
            report_title(report),
            details,
            callbacks.ShowReport(report.id),
            lead=Avatar(report.organisation, is_organisation=True),
            status=short_day(context, local_day(context, report.at)),
        )

    return Table(reports, to_row)
