"""Handlers for the roadmap lists, the spreadsheet export and the one-page briefing."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.ballots.results.rules import Decision
from bot.ballots.results.services import list_recent_decisions
from bot.ballots.results.views import decision_text
from bot.meetings.action_items.views import assignee_text
from bot.reports.models import Briefing, BriefingDecision, PhaseProgress, ReportTask, Translate
from bot.reports.spreadsheet_writer import Table
from bot.roadmap import callbacks
from bot.roadmap.milestones import rules as milestones
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus
from bot.roadmap.milestones.views import milestone_title
from bot.roadmap.overview import rules, views
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, MenuEntry, Route
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

_MAX_DECISIONS_SCANNED = 50
"""How many recent decisions are considered for the briefing."""


def show_roadmap(request: Request, trigger: Callback | Command) -> Screen:
    """Show the upcoming milestones (the default), the overdue ones, or the user's own."""
    milestones = request.store.roadmap.list_all(limit=rules.MAX_MILESTONES)
    if not isinstance(trigger, callbacks.ShowRoadmap) or trigger.view is callbacks.RoadmapView.NEXT:
        may_plan = request.has_permission(Permission.MANAGE_ROADMAP)
        return views.roadmap_screen(milestones, today=request.today, may_plan=may_plan)
    selected = _filter_milestones(request, milestones, view=trigger.view)
    view = views.filtered_roadmap_screen(
        trigger.view, selected, today=request.today, page=trigger.page
    )
    shows_overdue = selected and trigger.view is callbacks.RoadmapView.OVERDUE
    return (
        views.with_follow_up_button(view)
        if shows_overdue and request.has_permission(Permission.RECORD_RESPONSES)
        else view
    )


def _filter_milestones(
    request: Request, milestones: list[Milestone], *, view: callbacks.RoadmapView
) -> list[Milestone]:
    if view is callbacks.RoadmapView.OVERDUE:
        return rules.overdue_milestones(milestones, request.today)
    own_organisation_ids = {
        organisation.id
        for organisation in request.store.organisations.list_for_person(request.actor.id)
    }
    return [
        milestone for milestone in milestones if milestone.organisation_id in own_organisation_ids
    ]


def show_phases(request: Request, _callback: callbacks.ShowPhases) -> Screen:
    return views.phases_screen(request.store.roadmap.list_all(limit=rules.MAX_MILESTONES))


def show_phase(request: Request, callback: callbacks.ShowPhase) -> Screen:
    phase_milestones = rules.milestones_in_phase(
        request.store.roadmap.list_all(limit=rules.MAX_MILESTONES), callback.phase
    )
    return views.phase_screen(
        callback.phase, phase_milestones, today=request.today, page=callback.page
    )


def export_roadmap(context: Context, language: Language) -> Table:
    """Build a table of all milestones except cancelled ones, by due date."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    all_milestones = context.store.roadmap.list_all(limit=rules.MAX_MILESTONES)
    owners = {
        organisation.id: organisation for organisation in context.store.organisations.list_all()
    }
    return views.roadmap_table(all_milestones, owners, translate, context.local_now)


def download_briefing(request: Request, _callback: callbacks.DownloadBriefing) -> Screen:
    """Return a DOCX and text summary of participants, decisions, roadmap and action items."""
    plain, language = request.app.renderer.translator.to_plain_text, request.language

    def translate(key: str, /, **values: object) -> str:
        return plain(Text(key, values), language)

    return views.briefing_screen(_collect_briefing(request, translate), translate)


def _collect_briefing(request: Request, translate: Translate) -> Briefing:
    confirmed = [
        organisation
        for organisation in request.store.organisations.list_all()
        if organisation.is_confirmed
    ]
    voting_count = sum(organisation.votes for organisation in confirmed)
    upcoming = request.store.meetings.list_active()
    all_milestones = request.store.roadmap.list_all(limit=rules.MAX_MILESTONES)
    overdue = rules.overdue_milestones(all_milestones, request.today)
    return Briefing(
        cluster=request.app.cluster_name,
        created_on=request.today,
        participant_counts=(
            (translate("briefing-voting"), voting_count),
            (translate("briefing-observing"), len(confirmed) - voting_count),
        ),
        decisions=_briefing_decisions(request, translate),
        next_meeting=f"{upcoming[0].title}, {translate('as-is', text=upcoming[0].plan.starts)}"
        if upcoming
        else "",
        phases=tuple(_briefing_phases(request, all_milestones, translate)),
        overdue_milestones=tuple(
            _briefing_item(request, milestone, translate) for milestone in overdue
        ),
        open_action_items=tuple(
            ReportTask(
                action_item.text,
                translate("as-is", text=assignee_text(action_item)),
                action_item.due,
            )
            for action_item in request.store.action_items.list_open()
        ),
    )


def _briefing_decisions(request: Request, translate: Translate) -> tuple[BriefingDecision, ...]:
    """Return the latest decisions, omitting items that were merely noted."""
    noted = translate("minutes-noted")
    decisions = [
        decision
        for decision in list_recent_decisions(request, limit=_MAX_DECISIONS_SCANNED)
        if decision.resolution != noted
    ]
    return tuple(
        BriefingDecision(
            _decision_reference(decision, translate),
            translate("briefing-decided", title=decision.topic, text=decision_text(decision)),
        )
        for decision in decisions[: views.MAX_BRIEFING_SECTION_ITEMS]
    )


def _decision_reference(decision: Decision, translate: Translate) -> str:
    """Cite the decision's register entry, its minutes, or both."""
    if not decision.number:
        return translate("briefing-minuted", minutes=decision.minutes or 0, on=decision.on)
    if decision.minutes is None:
        return translate("briefing-entry", number=decision.number, on=decision.on)
    return translate(
        "briefing-entry-minuted", number=decision.number, on=decision.on, minutes=decision.minutes
    )


def _briefing_phases(
    request: Request, all_milestones: Sequence[Milestone], translate: Translate
) -> list[PhaseProgress]:
    """Return the progress and next milestone of each phase that has milestones."""
    phases = []
    for phase in milestones.Phase:
        planned = [
            milestone
            for milestone in rules.milestones_in_phase(all_milestones, phase)
            if milestone.status != "cancelled"
        ]
        unfinished = [
            milestone for milestone in planned if milestone.status in milestones.UNFINISHED_STATUSES
        ]
        done = sum(milestone.status is MilestoneStatus.DONE for milestone in planned)
        next_milestone = min(unfinished, key=lambda milestone: milestone.due, default=None)
        if planned:
            task = _briefing_item(request, next_milestone, translate) if next_milestone else None
            phases.append(PhaseProgress(translate(f"phase-{phase}"), done, len(planned), task))
    return phases


def _briefing_item(request: Request, milestone: Milestone, translate: Translate) -> ReportTask:
    owner_name = request.store.organisations.get(milestone.organisation_id).details.short_name
    return ReportTask(
        translate("as-is", text=milestone_title(milestone)), owner_name, milestone.due
    )


FEATURE = Feature(
    routes=(
        Route("roadmap", show_roadmap, Permission.SEE_ROADMAP),
        Route(callbacks.ShowRoadmap, show_roadmap, Permission.SEE_ROADMAP),
        Route(callbacks.ShowPhases, show_phases, Permission.SEE_ROADMAP),
        Route(callbacks.ShowPhase, show_phase, Permission.SEE_ROADMAP),
        Route(callbacks.DownloadBriefing, download_briefing, Permission.MANAGE_ROADMAP),
    ),
    exports={"roadmap": export_roadmap},
    menu=(
        MenuEntry(
            "menu-roadmap",
            callbacks.ShowRoadmap(callbacks.RoadmapView.NEXT, 0),
            Permission.SEE_ROADMAP,
            9,
        ),
        MenuEntry("menu-briefing", callbacks.DownloadBriefing(), Permission.MANAGE_ROADMAP, 10),
    ),
)
