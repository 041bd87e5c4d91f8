"""Showing connectedness, sending its matrix and setting its benchmarks."""

from __future__ import annotations

import re
from dataclasses import asdict
from datetime import date

from bot.cooperation import callbacks
from bot.cooperation.connectedness import services, views
from bot.cooperation.connectedness.chart import cluster_map
from bot.cooperation.connectedness.rules import Benchmarks
from bot.cooperation.links.forms import parse_percent, past_date_question
from bot.cooperation.links.rules import Link
from bot.cooperation.links.views import summary_text
from bot.people.non_responders.views import non_responders_button
from bot.people.spreadsheets.exports import export_file_screen
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft, Form
from bot.ui.forms.questions import text_question
from bot.ui.forms.services import open_form
from bot.ui.pending_responses import ResponseKind
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Row, Screen, Table, Text


def _parse_count(text: str) -> str:
    if not re.fullmatch("[0-9]{1,4}", text.strip()):
        raise Refusal("benchmarks-count-shape")
    return str(int(text))


BENCHMARKS_FORM = Form(
    "benchmarks",
    (
        text_question("min_share_percent", parse_percent),
        text_question("min_industrial", _parse_count),
        past_date_question("benchmarks_checked_on", optional=True),
    ),
)


def show_connectedness(request: Request, _trigger: object) -> Screen:
    figures = services.load_connectedness(request)
    chart = cluster_map(figures, request.list_acting_ids())
    survey, buttons = request.store.link_surveys.find_open(request.today), []
    if survey and request.has_permission(Permission.MANAGE):
        buttons.append(non_responders_button(ResponseKind.LINK_SURVEY, survey.id))
    if request.has_permission(Permission.MANAGE):
        label = Text("link-survey-move" if survey else "link-survey-start")
        buttons.append(Button(label, callbacks.StartLinkSurvey()))
    if request.has_permission(Permission.MANAGE):
        buttons.append(Button(Text("benchmarks-title"), callbacks.ShowBenchmarks()))
    overview = views.connectedness_screen(figures, chart, buttons)
    if not request.actor.is_organiser:
        return overview

    def to_row(link: Link) -> Row:
        return Row(link.awaited_name, [summary_text(link)], callbacks.ShowLink(link.id))

    caption = Text.of("connectedness-awaiting", count=len(figures.awaiting))
    return overview.append(Table(figures.awaiting, to_row, caption=caption))


def download_matrix(request: Request, _callback: callbacks.DownloadLinkMatrix) -> Screen:
    return export_file_screen(services.matrix_table(request, request.language))


def show_benchmarks(request: Request, _trigger: object) -> Screen:
    return views.benchmarks_screen(services.load_connectedness(request))


def edit_benchmarks(request: Request, _callback: callbacks.EditBenchmarks) -> Screen:
    values = asdict(request.store.links.get_benchmarks())
    initial = {key: "" if value is None else str(value) for key, value in values.items()}
    return open_form(request, BENCHMARKS_FORM, initial=initial)


def submit_benchmarks(request: Request, draft: Draft) -> Screen:
    answers, day = draft.answers, draft.answers["benchmarks_checked_on"]
    benchmarks = Benchmarks(
        int(answers["min_share_percent"]),
        int(answers["min_industrial"]),
        date.fromisoformat(day) if day else None,
    )
    request.store.links.save_benchmarks(benchmarks)
    request.audit("benchmarks set", **answers)
    return show_benchmarks(request, None).prepend(Text("benchmarks-saved"))


_MANAGE = Permission.MANAGE
FEATURE = Feature(
    routes=(
        Route(callbacks.ShowConnectedness, show_connectedness, Permission.READ),
        Route(callbacks.DownloadLinkMatrix, download_matrix, Permission.READ),
        Route(callbacks.ShowBenchmarks, show_benchmarks, _MANAGE),
        Route(callbacks.EditBenchmarks, edit_benchmarks, _MANAGE, refresh=show_benchmarks),
    ),
    forms=(FormRoute(BENCHMARKS_FORM, _MANAGE, submit_benchmarks, show_benchmarks),),
    exports={"links": services.export_links},
)
