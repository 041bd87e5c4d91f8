"""Handlers for the roadmap lists, the spreadsheet export and the one-page briefing."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bot.ballots.results.handlers import list_decided
from bot.ballots.results.rules import Decision
from bot.ballots.results.views import resolution_of
from bot.meetings.action_items.views import who_of
from bot.reports.models import Assignment, Decided, Phase, Say, Summary
from bot.reports.spreadsheet_writer import Table
from bot.roadmap import callbacks
from bot.roadmap.milestones import rules as milestones
from bot.roadmap.milestones.rules import Milestone, MilestoneStatus
from bot.roadmap.milestones.views import titled
from bot.roadmap.overview import rules, views
from bot.ui.callbacks import Callback
from bot.ui.feature import Command, Feature, MenuEntry, Route
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

_READ = 50
"""How many recent decisions are considered for the briefing."""


def show_roadmap(request: Request, trigger: Callback | Command) -> Screen:
    """Show the upcoming milestones (the default), the overdue ones, or the user's own."""
    milestones = request.store.roadmap.list_all(many=rules.MOST)
    if not isinstance(trigger, callbacks.OpenRoadmap) or trigger.view is callbacks.View.NEXT:
        may_plan = request.may(Permission.KEEP_ROADMAP)
        return views.coming(milestones, today=request.today, may_plan=may_plan)
    found = _part(request, milestones, view=trigger.view)
    shown = views.part_of(trigger.view, found, today=request.today, page=trigger.page)
    is_late = found and trigger.view is callbacks.View.OVERDUE
    return views.with_silent(shown) if is_late and request.may(Permission.ENTER_ANSWERS) else shown


def _part(
    request: Request, milestones: list[Milestone], *, view: callbacks.View
) -> list[Milestone]:
    if view is callbacks.View.OVERDUE:
        return rules.overdue(milestones, request.today)
    mine = {each.id for each in request.store.organisations.list_of(request.actor.id)}
    return [m for m in milestones if m.organisation_id in mine]


def open_phases(request: Request, _callback: callbacks.OpenPhases) -> Screen:
    return views.phases(request.store.roadmap.list_all(many=rules.MOST))


def open_phase(request: Request, callback: callbacks.OpenPhase) -> Screen:
    found = rules.of_phase(request.store.roadmap.list_all(many=rules.MOST), callback.phase)
    return views.phase(callback.phase, found, today=request.today, page=callback.page)


def tabulate(context: Context, language: Language) -> Table:
    """Build a table of all milestones except cancelled ones, by due date."""
    say = partial(context.app.renderer.texts.plain, language=language)
    found = context.store.roadmap.list_all(many=rules.MOST)
    owners = {each.id: each for each in context.store.organisations.list_all()}
    return views.table(found, owners, say, context.local_now)


def take_briefing(request: Request, _callback: callbacks.TakeBriefing) -> Screen:
    """Return a DOCX and text summary of participants, decisions, roadmap and action items."""
    plain, language = request.app.renderer.texts.plain, request.language

    def say(key: str, /, **values: object) -> str:
        return plain(Text(key, values), language)

    return views.briefing(_summary(request, say), say)


def _summary(request: Request, say: Say) -> Summary:
    present = [one for one in request.store.organisations.list_all() if one.is_confirmed]
    voting = sum(one.votes for one in present)
    ahead = request.store.meetings.list_ahead()
    found = request.store.roadmap.list_all(many=rules.MOST)
    late = rules.overdue(found, request.today)
    return Summary(
        cluster=request.app.cluster_name,
        made_on=request.today,
        participants=(
            (say("briefing-voting"), voting),
            (say("briefing-observing"), len(present) - voting),
        ),
        decisions=_decisions(request, say),
        meeting=f"{ahead[0].title}, {say('as-is', text=ahead[0].plan.starts)}" if ahead else "",
        phases=tuple(_phases(request, found, say)),
        overdue=tuple(_assignment(request, milestone, say) for milestone in late),
        assignments=tuple(
            Assignment(duty.text, say("as-is", text=who_of(duty)), duty.due)
            for duty in request.store.duties.list_open()
        ),
    )


def _decisions(request: Request, say: Say) -> tuple[Decided, ...]:
    """Return the latest decisions, omitting items that were merely noted."""
    noted = say("minutes-noted")
    found = [one for one in list_decided(request, many=_READ) if one.resolution != noted]
    return tuple(
        Decided(
            _source(one, say), say("briefing-decided", title=one.matter, text=resolution_of(one))
        )
        for one in found[: views.MOST]
    )


def _source(one: Decision, say: Say) -> str:
    """Cite the decision's register entry, its minutes, or both."""
    if not one.number:
        return say("briefing-minuted", minutes=one.minutes or 0, on=one.on)
    if one.minutes is None:
        return say("briefing-entry", number=one.number, on=one.on)
    return say("briefing-entry-minuted", number=one.number, on=one.on, minutes=one.minutes)


def _phases(request: Request, found: Sequence[Milestone], say: Say) -> list[Phase]:
    """Return the progress and next milestone of each phase that has milestones."""
    phases = []
    for phase in milestones.Phase:
        planned = [one for one in rules.of_phase(found, phase) if one.status != "cancelled"]
        ahead = [one for one in planned if one.status in milestones.UNFINISHED]
        done = sum(one.status is MilestoneStatus.DONE for one in planned)
        following = min(ahead, key=lambda one: one.due, default=None)
        if planned:
            task = _assignment(request, following, say) if following else None
            phases.append(Phase(say(f"phase-{phase}"), done, len(planned), task))
    return phases


def _assignment(request: Request, milestone: Milestone, say: Say) -> Assignment:
    who = request.store.organisations.get(milestone.organisation_id).particulars.short_name
    return Assignment(say("as-is", text=titled(milestone)), who, milestone.due)


FEATURE = Feature(
    routes=(
        Route("roadmap", show_roadmap, Permission.SEE_ROADMAP),
        Route(callbacks.OpenRoadmap, show_roadmap, Permission.SEE_ROADMAP),
        Route(callbacks.OpenPhases, open_phases, Permission.SEE_ROADMAP),
        Route(callbacks.OpenPhase, open_phase, Permission.SEE_ROADMAP),
        Route(callbacks.TakeBriefing, take_briefing, Permission.KEEP_ROADMAP),
    ),
    exports={"roadmap": tabulate},
    menu=(
        MenuEntry(
            "menu-roadmap", callbacks.OpenRoadmap(callbacks.View.NEXT, 0), Permission.SEE_ROADMAP, 9
        ),
        MenuEntry("menu-briefing", callbacks.TakeBriefing(), Permission.KEEP_ROADMAP, 10),
    ),
)
