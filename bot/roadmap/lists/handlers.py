"""The road map as everybody of the cluster sees it."""

from __future__ import annotations

from functools import partial

from bot.papers.table import Table
from bot.roadmap.lists import rules, views
from bot.roadmap.milestones.rules import Milestone
from bot.roadmap.milestones.views import OpenRoadmap, View
from bot.ui.access import Action
from bot.ui.feature import Command, Feature, MenuEntry, Route
from bot.ui.presses import Press
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen
from bot.ui.texts import Language


def show_roadmap(request: Request, trigger: Press | Command) -> Screen:
    """Show what is next, what is overdue, or what my organisations are responsible for."""
    milestones = request.store.roadmap.list_all(many=rules.MOST)
    if not isinstance(trigger, OpenRoadmap) or trigger.view is View.NEXT:
        may_plan = request.may(Action.KEEP_ROADMAP)
        return views.coming(milestones, today=request.today, may_plan=may_plan)
    found = _part(request, milestones, view=trigger.view)
    shown = views.part_of(trigger.view, found, today=request.today, page=trigger.page)
    is_late = found and trigger.view is View.OVERDUE
    return views.with_silent(shown) if is_late and request.may(Action.ENTER_ANSWERS) else shown


def _part(request: Request, milestones: list[Milestone], *, view: View) -> list[Milestone]:
    if view is View.OVERDUE:
        return rules.overdue(milestones, request.today)
    mine = {each.id for each in request.store.organisations.list_of(request.actor.id)}
    return [m for m in milestones if m.organisation_id in mine]


def open_phases(request: Request, _press: views.OpenPhases) -> Screen:
    return views.phases(request.store.roadmap.list_all(many=rules.MOST))


def open_phase(request: Request, press: views.OpenPhase) -> Screen:
    found = rules.of_phase(request.store.roadmap.list_all(many=rules.MOST), press.phase)
    return views.phase(press.phase, found, today=request.today, page=press.page)


def tabulate(occasion: Occasion, language: Language) -> Table:
    """Return the whole road map, the earliest milestone first."""
    say = partial(occasion.house.voice.texts.plain, language=language)
    found = occasion.store.roadmap.list_all(many=rules.MOST)
    owners = {each.id: each for each in occasion.store.organisations.list_all()}
    return views.table(found, owners, say, occasion.local_now)


FEATURE = Feature(
    routes=(
        Route("roadmap", show_roadmap, Action.SEE_ROADMAP),
        Route(OpenRoadmap, show_roadmap, Action.SEE_ROADMAP),
        Route(views.OpenPhases, open_phases, Action.SEE_ROADMAP),
        Route(views.OpenPhase, open_phase, Action.SEE_ROADMAP),
    ),
    exports={"roadmap": tabulate},
    menu=(MenuEntry("menu-roadmap", OpenRoadmap(View.NEXT, 0), Action.SEE_ROADMAP, 9),),
)
