"""Saving the texts of a year, and downloading its report. Only for staff."""

from __future__ import annotations

from bot.framework.forms.engine import Answers
from bot.framework.request import Request
from bot.framework.screen import Button, Heading, LazyFile, ReplyKind, Screen, Text, screen
from bot.lib.archives import file_name
from bot.plugins.dossier import callbacks
from bot.plugins.dossier.annual_report import document, forms
from bot.plugins.dossier.annual_report.models import YearTexts
from bot.plugins.dossier.annual_report.report import load_report
from bot.plugins.dossier.annual_report.repository import AnnualReportRepository


def make_report(request: Request, answers: Answers, initial_answers: Answers) -> Screen:
    _save_texts(request, answers, initial_answers)
    report = load_report(request, int(answers[forms.YEAR]))
    name = document.name_of(report)
    summary = Text("annual-ready")
    if not report.is_finished:
        summary = Text.of("annual-ready-unfinished", day=report.last_day)
    back = Button(Text("form-back"), callbacks.ShowDossier()).as_back()
    file = LazyFile(file_name(name, ".docx"), lambda: document.render(report))
    gap = None
    if report.uncompared_names:
        gap = Text.of("annual-not-compared", names="; ".join(report.uncompared_names))
    return screen(Heading(name), summary, gap, file, buttons=[back]).shown_as(ReplyKind.HANDOUT)


def _save_texts(request: Request, answers: Answers, initial_answers: Answers) -> None:
    """Store the texts that the user has changed, each under its own year.

    A text that was not touched is not written, because a colleague may have changed it since the
    form was opened.
    """
    changed = {key: text for key, text in answers.items() if text != initial_answers.get(key)}

    stored = request.store.use(AnnualReportRepository).load_texts()
    for year in forms.list_years(request):
        old = stored.get(year, YearTexts(year))
        new = forms.with_answers(old, changed)
        if new != old:
            request.store.use(AnnualReportRepository).save_texts(new)
            request.audit("annual report texts changed", year=year)
