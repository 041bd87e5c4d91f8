"""Handlers for the roadmap, the spreadsheet export and the briefing."""

from __future__ import annotations

from functools import partial

from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table
from bot.roadmap import callbacks
from bot.roadmap.milestones.views import milestone_title, phase_text, status_text
from bot.roadmap.overview import views
from bot.roadmap.overview.briefing import download_briefing
from bot.ui.feature import Answer, DashboardSection, Feature, MenuEntry, Route
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

_ROADMAP_WORDS = r"дорожн\w+ карт|вех|этап|план работ|road ?map|milestone|timeline"


def show_progress(request: Request, _callback: callbacks.ShowRoadmapProgress) -> Screen:
    milestones = request.store.roadmap.list_all()
    if not milestones:
        raise Refusal("roadmap-empty")
    return views.progress_screen(milestones, today=request.today)


def export_roadmap(context: Context, language: Language) -> Table:
    """Build a table of all milestones except cancelled ones, by due date."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    owners = {owner.id: owner.details for owner in context.store.organisations.list_all()}
    columns = ("number", "milestone", "due", "status", "owner", "phase", "done")
    rows = tuple(
        (
            str(milestone.id),
            translate(milestone_title(milestone)),
            milestone.due,
            translate(status_text(milestone, context.today)),
            owners[milestone.organisation_id].short_name,
            translate(phase_text(milestone)),
            milestone.done_on,
        )
        for milestone in context.store.roadmap.list_all()
    )
    headers = tuple(translate(Text(f"table-{column}")) for column in columns)
    return Table(translate(Text("table-roadmap")), headers, rows, context.local_now)


def show_roadmap(request: Request, _trigger: object) -> Screen:
    return views.roadmap_screen(
        request.store.roadmap.list_all(),
        request.store.organisations.get,
        today=request.today,
        may_plan=request.has_permission(Permission.MANAGE),
        may_follow_up=request.has_permission(Permission.MANAGE),
    )


FEATURE = Feature(
    routes=(
        Route("roadmap", show_roadmap, Permission.READ),
        Route(callbacks.ShowRoadmap, show_roadmap, Permission.READ),
        Route(callbacks.ShowRoadmapProgress, show_progress, Permission.READ),
        Route(callbacks.DownloadBriefing, download_briefing, Permission.MANAGE),
    ),
    dashboard=(DashboardSection("menu-roadmap", callbacks.ShowRoadmapProgress(), 40),),
    answers=(Answer(_ROADMAP_WORDS, Permission.READ, show_roadmap),),
    exports={"roadmap": export_roadmap},
    menu=(MenuEntry("menu-roadmap", callbacks.ShowRoadmap(), Permission.READ, 4),),
)
