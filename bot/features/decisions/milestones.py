"""The offer to mark the milestone that a final decision completes. Nothing is marked unasked."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.callbacks import ShowMinutes
from bot.features.assembly.models import Decision, Meeting
from bot.features.decisions.callbacks import ChooseCompletingDecision, CompleteMilestone
from bot.features.decisions.wording import decision_text
from bot.features.roadmap import forms, services
from bot.features.roadmap.callbacks import ShowActionItem
from bot.features.roadmap.cards import reached_card
from bot.features.roadmap.models import Milestone
from bot.framework.forms.draft import Answers
from bot.framework.forms.form import Form
from bot.framework.forms.questions import pick
from bot.framework.forms.reviews import Review
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Callout, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal

MILESTONE = "completed_milestone"


def _list_open(context: Context) -> dict[int, str]:
    """Return {id: title} of the milestones that can be marked, by due date."""
    milestones = context.store.action_items.list_milestones()
    return {item.id: item.text for item in milestones if item.is_open and item.published_on}


def _list_offered(context: Context, meeting_id: int) -> list[Decision]:
    """Return a meeting's decisions that stand and have completed nothing, if anything is open."""
    if not _list_open(context):
        return []
    store = context.store
    used_ids = {item.decision_id for item in store.action_items.list_milestones()}
    entries = [entry for entry in store.decisions.list_entries() if entry.meeting_id == meeting_id]
    decisions = store.decisions.get_many([each.id for each in entries if each.id not in used_ids])
    standing = [decision for decision in decisions.values() if not decision.repealed_by_id]
    return sorted(standing, key=lambda decision: decision.position)


def offer_buttons(context: Context, meeting_id: int) -> list[Button]:
    """Return the offer for a message to staff about a meeting's decisions; [] if there is none."""
    decisions = _list_offered(context, meeting_id)
    if not decisions:
        return []
    label = Text("decision-mark-milestone")
    if len(decisions) == 1:
        return [Button(label, CompleteMilestone(decisions[0].id))]
    return [Button(label, ChooseCompletingDecision(meeting_id))]


def milestone_callouts(request: Request, decision: Decision) -> list[Callout]:
    """Name the milestones that a decision has completed, or else offer staff to mark one."""
    if not request.has_permission(Permission.READ):
        return []
    callouts = []
    for item in request.store.action_items.list_milestones():
        if item.decision_id == decision.id:
            show = Button(Text("decision-open-milestone"), ShowActionItem(item.id))
            callouts.append(
                Callout("neutral", Text("decision-completed"), quote=item.text, buttons=[show])
            )
    if request.actor.is_organiser and decision in _list_offered(request, decision.meeting_id):
        offer = Button(Text("decision-mark-milestone"), CompleteMilestone(decision.id))
        callouts.append(Callout("neutral", Text("decision-completes-any"), buttons=[offer]))
    return callouts


def choice_screen(request: Request, minutes: Meeting) -> Screen:
    def to_row(decision: Decision) -> Row:
        return Row(decision_text(decision), link=CompleteMilestone(decision.id))

    table = Table(_list_offered(request, minutes.id), to_row)
    return screen(
        Heading(Text("decision-which-completes")),
        table.or_if_empty(Text("decision-nothing-to-mark")),
        buttons=[Button(Text("form-back"), ShowMinutes(minutes.id)).as_back()],
        source=ChooseCompletingDecision(minutes.id),
    )


FORM = Form("decided_milestone", (pick(MILESTONE, options=_list_open), forms.DONE_ON_QUESTION))


def _check_stands(decision: Decision) -> None:
    if decision.repealed_by_id:
        raise Refusal("decision-is-repealed")


def propose_day(request: Request, decision: Decision) -> Answers:
    _check_stands(decision)
    if not _list_open(request):
        raise Refusal("decision-nothing-to-mark")
    return {forms.DONE_ON: min(decision.decided_on, request.today).isoformat()}


def _get_picked(request: Request, answers: Answers) -> Milestone:
    return request.store.action_items.get(int(answers[MILESTONE]))


def review(request: Request, decision: Decision, answers: Answers) -> Review:
    milestone = replace(_get_picked(request, answers), decision_id=decision.id)
    return replace(services.review_result(request, milestone, answers), quoted_keys=[MILESTONE])


def mark(request: Request, decision: Decision, answers: Answers) -> Screen:
    """Close the picked milestone by this decision, and return its card."""
    _check_stands(decision)
    milestone = _get_picked(request, answers)
    services.mark_reached(request, milestone, answers, decision.id)
    return reached_card(request, milestone.id)
