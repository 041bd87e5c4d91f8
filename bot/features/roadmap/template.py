"""Making the road map from the template, and keeping its steps with the meetings and ballots.

A cluster may start the road map months after its first assembly. That assembly, as the form
says, and the decision on the legal form that staff pick there are then recorded as done, and
nobody is told. No other step is taken as done.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING

from bot.features.roadmap import forms, lifecycle, past_events, rules, services
from bot.features.roadmap.models import SOON, ActionItem, ActionItemStage, State
from bot.features.roadmap.rules import StepDate
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import picked_id, picked_ids
from bot.framework.records import editing
from bot.framework.request import Context, Request
from bot.framework.screen import Text, joined

if TYPE_CHECKING:
    from bot.features.assembly.models import Ballot, Meeting

_TEXT_KEYS = {
    "founding_decision": ("template-founding_decision", "template-result-founding_decision"),
    "initiative_group": ("template-initiative_group", "template-result-initiative_group"),
    "register": ("template-register", "template-result-register"),
    "assembly": ("template-assembly", "template-result-assembly"),
    "legal_form": ("template-legal_form", "template-result-legal_form"),
    "cluster_map": ("template-cluster_map", "template-result-cluster_map"),
    "project_selection": ("template-project_selection", "template-result-project_selection"),
    "draft_programme": ("template-draft_programme", "template-result-draft_programme"),
    "charter": ("template-charter", "template-result-charter"),
    "agreement": ("template-agreement", "template-result-agreement"),
    "founding_meeting": ("template-founding_meeting", "template-result-founding_meeting"),
    "registration": ("template-registration", "template-result-registration"),
    "programme": ("template-programme", "template-result-programme"),
    "official_status": ("template-official_status", "template-result-official_status"),
}
"""The text and the expected result of each entry of `rules.TEMPLATE`, by its code."""


def build_milestone(
    context: Context, entry: rules.TemplateEntry, due: date, answers: Answers
) -> ActionItem:
    """Return an unsaved step in the cluster's language, with the owner that staff chose, if any."""
    text_key, result_key = _TEXT_KEYS[entry.code]
    owner_id = picked_id(answers.get(forms.TEMPLATE_OWNERS[entry.role]))
    return ActionItem(
        text=context.app.in_default_language(Text(text_key)),
        result=context.app.in_default_language(Text(result_key)),
        due=due,
        organisation_id=owner_id,
        is_unassigned=owner_id is None,
        phase=entry.phase,
        code=entry.code,
    )


def create_milestones(request: Request, answers: Answers) -> None:
    """Add the template's milestones, except the preparations that it is too late to propose."""
    steps = _plan(request, answers)
    for entry in rules.TEMPLATE:
        if step := steps.get(entry.code):
            services.create(request, build_milestone(request, entry, step.day, answers))
    _record_what_is_done(request, steps)
    _tie_ballot(request, answers)


def redate(request: Request, items: Sequence[ActionItem], answers: Answers) -> None:
    """Count the due dates of the template's milestones anew, as ordinary edits.

    Those that were taken as done are looked at again too, since that followed from the old day.
    For those that stay as they are, see `_find_new_due`.
    """
    steps = _plan(request, answers)
    repository = request.store.action_items
    for item in items:
        due = _find_new_due(item, steps)
        if due is None:
            continue
        if not item.is_open:
            reopened = replace(item, state=State.OPEN, done_on=None)
            lifecycle.save(request, replace(reopened, notified_stage=reopened.stage(request.today)))
        editing.edit_record(request, item, {forms.DUE: due.isoformat()})
        moved = replace(repository.get(item.id), is_due_chosen=False)
        if not item.is_assignee_notified:  # nobody has heard of the old date
            stage = rules.stage_to_remember(moved, request.today)
            moved = replace(moved, notified_due=due, notified_stage=stage)
        repository.update(moved)
    _record_what_is_done(request, steps)
    _tie_ballot(request, answers)


def _find_new_due(item: ActionItem, steps: dict[str, StepDate]) -> date | None:
    """Return a step's recalculated date; None if it keeps its own.

    It does if it was moved by hand or decided, or is a preparation whose new day would be past.
    The assembly always gets the day that staff have just given for it.
    """
    is_kept = item.is_due_chosen and item.code != rules.ASSEMBLY_CODE
    if is_kept or item.decision_id or item.code not in steps:
        return None
    return steps[str(item.code)].day


def describe_creation(context: Context, answers: Answers) -> list[Text]:
    """Return a line for each milestone that `create_milestones` would add."""
    steps = _plan(context, answers)
    described = []
    for entry in rules.TEMPLATE:
        if step := steps.get(entry.code):
            item = build_milestone(context, entry, step.day, answers)
            state = Text("action-stage-done") if step.is_done else None
            described.append(_describe_step(item, Text.of("as-is", text=step.day), state))
    return described


def describe_redating(
    context: Context, items: Sequence[ActionItem], answers: Answers
) -> list[Text]:
    """Return a line for each of these milestones, with all that `redate` would do to it."""
    steps = _plan(context, answers)
    described = []
    for item in items:
        due = _find_new_due(item, steps)
        if due is None and item.is_due_chosen:
            day = Text.of("roadmap-redate-by-hand", due=item.due)
        elif due in {None, item.due}:
            day = Text.of("roadmap-redate-same", due=item.due)
        else:
            day = Text.of("roadmap-redate-moved", old=item.due, due=due)
        step = steps.get(item.code or "")
        state = None
        if step and step.is_done:
            state = Text.of("action-done-on", day=step.day)
        elif due and not item.is_open:
            state = Text("roadmap-redate-reopened")
        described.append(_describe_step(item, day, state))
    return described


def _describe_step(item: ActionItem, day: Text, state: Text | None) -> Text:
    return Text.of("news-line", text=item.text, details=joined(day, state))


def _plan(context: Context, answers: Answers) -> dict[str, StepDate]:
    """Return the date of each step by its code. Real events replace the template's estimates."""
    assembly = _date_assembly(context, date.fromisoformat(answers[forms.ASSEMBLY_DATE]))
    known = {}
    for ballot_id in picked_ids(answers.get(forms.LEGAL_FORM_BALLOT, "")):
        known[rules.LEGAL_FORM_CODE] = past_events.list_legal_form_ballots(context)[ballot_id]
    known[rules.ASSEMBLY_CODE] = assembly
    return rules.plan_template(assembly.day, known, context.today, context.app.calendar)


def _date_assembly(context: Context, day: date) -> StepDate:
    """Take a past day as the staff's word that the assembly was held."""
    meeting = past_events.find_general_meeting(context, day)
    is_closed = bool(meeting and meeting.closed_at)
    return StepDate(day, is_done=is_closed or day < context.today)


def _record_what_is_done(context: Context, steps: dict[str, StepDate]) -> None:
    """Close the milestones that have happened, as if everybody had heard of that long ago."""
    repository = context.store.action_items
    for item in repository.list_open():
        step = steps.get(item.code or "")
        if step and step.is_done:
            told = replace(item, notified_stage=ActionItemStage.DONE)
            lifecycle.close(context, told, step.decision_id, day=step.day)
            repository.update(replace(repository.get(item.id), changed_by=None))


def _tie_ballot(context: Context, answers: Answers) -> None:
    """Let the ballot that staff picked complete the legal form's step, if it is under way."""
    for ballot_id in picked_ids(answers.get(forms.LEGAL_FORM_BALLOT, "")):
        ballot = context.store.ballots.get(ballot_id)
        if not ballot.final_at:
            milestone_id = context.store.action_items.find_id_by_code(rules.LEGAL_FORM_CODE)
            context.store.ballots.update(replace(ballot, milestone_id=milestone_id))


def _find_open_step(context: Context, meeting: Meeting) -> ActionItem | None:
    """Return the milestone of the general assembly, if it is open and this meeting is of it."""
    if not past_events.is_general_meeting(context, meeting):
        return None
    item_id = context.store.action_items.find_id_by_code(rules.ASSEMBLY_CODE)
    if item_id is None:
        return None
    return context.store.action_items.get(item_id)


def _list_steps_decided_at(context: Context, meeting: Meeting) -> list[tuple[ActionItem, Ballot]]:
    """Return the template's open steps on which a meeting or vote has yet to bring a decision."""
    steps = []
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        if ballot.milestone_id is None or ballot.is_final_or_cancelled:
            continue
        item = context.store.action_items.find(ballot.milestone_id)
        if item and item.is_open and rules.is_from_template(item):
            steps.append((item, ballot))
    return steps


def _list_following_steps(context: Context, old: Meeting, meeting: Meeting) -> list[ActionItem]:
    """Return the steps that are due on the day from which their meeting or vote is moved."""
    old_day = past_events.meeting_day(context, old)
    if past_events.meeting_day(context, meeting) == old_day:
        return []
    items = [item for item, _ballot in _list_steps_decided_at(context, meeting)]
    if assembly := _find_open_step(context, meeting):
        items.append(assembly)
    return [item for item in items if item.due == old_day]


def follow_moved_meeting(context: Context, old: Meeting, meeting: Meeting) -> None:
    """Move the steps that are due on the day of their meeting or vote together with it."""
    for item in _list_following_steps(context, old, meeting):
        lifecycle.save(context, replace(item, due=past_events.meeting_day(context, meeting)))


def describe_following_steps(context: Context, old: Meeting, meeting: Meeting) -> list[Text]:
    """Name the steps that `follow_moved_meeting` would move, for the review of that edit."""
    steps = _list_following_steps(context, old, meeting)
    return [Text.of("roadmap-follows-meeting", text=item.text) for item in steps]


def allow_time_to_sign(context: Context, meeting: Meeting) -> None:
    """Give a week to the steps that were voted on in time, and now await the signed minutes."""
    day = past_events.meeting_day(context, meeting)
    for item, ballot in _list_steps_decided_at(context, meeting):
        if ballot.verdict and day <= item.due < day + SOON:
            lifecycle.save(context, replace(item, due=day + SOON))


def follow_held_meeting(context: Context, meeting: Meeting) -> None:
    """Complete the assembly's milestone if this general meeting was held on its day."""
    item = _find_open_step(context, meeting)
    if item and item.due == past_events.meeting_day(context, meeting):
        lifecycle.close(context, item, day=min(item.due, context.today))
