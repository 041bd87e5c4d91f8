"""The states, lines and lists of action items, and the parts of their cards."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from textwrap import shorten

from bot.features.roadmap import callbacks, rules
from bot.features.roadmap.labels import PHASE_LABELS
from bot.features.roadmap.lateness import visible_stages
from bot.features.roadmap.models import ActionItem, Report, Stage, State
from bot.framework.dates import local_day, short_day, until_day
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Meta,
    Row,
    Status,
    Table,
    Text,
    joined,
)
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.parsing.rich_text import strip_html

MAX_EXCERPT_CHARS = 300

_STATUSES = {
    Stage.PLANNED: Status(Text("action-status-planned")),
    Stage.SOON: Status(Text("action-status-active"), "active"),
    Stage.OVERDUE: Status(Text("action-status-late"), "warning"),
    Stage.REPORTED: Status(Text("action-status-reported"), "active"),
    Stage.DONE: Status(Text("action-status-done"), "good"),
    Stage.CANCELLED: Status(Text("action-status-cancelled")),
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


def progress_on_paper(stage: Stage) -> Text:
    return Text.of("action-on-paper", stage=str(stage))


def item_line(item: ActionItem) -> Text:
    """Return the assignee, the task and the due date in one line."""
    return Text.of("action-with-assignee", who=assignee_text(item), text=item.text, due=item.due)


def status(stage: Stage) -> Status:
    """Return the badge of a stage, which must come from `lateness.visible_stages`."""
    return _STATUSES[stage]


def shown_stage(
    item: ActionItem, stage: Stage, milestones: Sequence[ActionItem], today: date
) -> Stage:
    """Return `stage`, but SOON, which reads "in progress", for a planned item that is under way."""
    if stage is Stage.PLANNED and rules.is_under_way(item, milestones, today):
        return Stage.SOON
    return stage


def date_text(context: Context, item: ActionItem) -> Text:
    """Return "Done on 12 January" or "By 19 March"."""
    if item.done_on and rules.has_estimated_day(item):
        return Text.of("action-done-about", day=short_day(context, item.done_on))
    if item.done_on:
        return Text.of("action-done-on", day=short_day(context, item.done_on))
    return Text.of("action-due-by", day=short_day(context, item.due))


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

    return Table(items, to_row)


def item_heading(request: Request, item: ActionItem) -> Heading:
    milestones = []
    if item.is_milestone:
        milestones = request.store.action_items.list_milestones()
    stage = shown_stage(item, visible_stages(request)(item), milestones, request.today)
    meta = [Meta(Icon.CLOCK, Capitalised(until_day(request, item.due)))]
    if not item.is_unassigned:
        meta.append(Meta(Icon.PERSON, Text.of("action-in-charge", who=assignee_in_sentence(item))))
    return Heading(
        Capitalised(item.text),
        eyebrow=phase_text(item) or Text("action-item"),
        status=status(stage),
        meta=meta,
    )


def result_blocks(item: ActionItem) -> list[Block]:
    results = {"label-action_achieved_result": item.achieved_result, "action-expected": item.result}
    blocks: list[Block] = []
    for key, result in results.items():
        if result:
            blocks += [Heading(Text(key)), Text.of("as-is", text=result)]
    return blocks


def state_callout(request: Request, item: ActionItem, decision: Row | None) -> Callout | None:
    """Say what became of an item, with the staff's buttons; None while it is simply open.

    Args:
        decision: Cites the decision that completed it, if one did.
    """
    if not item.published_on:
        return Callout("neutral", Text("action-unpublished"), text=Text("action-told-with-minutes"))
    buttons = []
    if request.actor.is_organiser:
        buttons += state_buttons(item, callbacks.Place.CARD)
    if item.state is State.CANCELLED:
        return Callout("neutral", Text("action-needs-no-report"), buttons=buttons)
    if item.state is State.DONE:
        text = None
        quote = None
        if decision:
            [quote] = decision.details
            text = Text.of("action-done-by-decision", citation=decision.title)
            buttons.insert(0, Button(Text("action-open-decision"), decision.link))
        return Callout("good", date_text(request, item), quote=quote, text=text, buttons=buttons)
    if item.is_reported:
        return Callout(
            "neutral", Text("action-is-reported"), text=Text("action-awaits-staff"), buttons=buttons
        )
    return None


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


def report_excerpt(report: Report) -> str:
    return shorten(strip_html(report.html), MAX_EXCERPT_CHARS, placeholder="…")


def report_table(context: Context, reports: Sequence[Report]) -> Table[Report]:
    def to_row(report: Report) -> Row:
        return Row(
            report_title(report),
            [report_excerpt(report) or None],
            callbacks.ShowReport(report.id),
            lead=Avatar(report.organisation, is_organisation=True),
            status=short_day(context, local_day(context, report.at)),
        )

    return Table(reports, to_row)
