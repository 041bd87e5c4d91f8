"""The form of the annual report: the year, and that year's two texts.

Every year has its own two questions, which apply only while that year is chosen. So choosing
another year shows its texts, and can never carry a text over. What was typed before that is saved
under the year for which it was typed.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Draft, Form, Question, Widget
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text
from bot.lib.parsing.text import paragraph_parser
from bot.plugins.dossier import conflicts
from bot.plugins.dossier.annual_report.models import YearTexts
from bot.plugins.dossier.annual_report.repository import AnnualReportRepository

YEAR = "report_year"
LAST_MONTH_OF_REPORTING = 6
MAX_RESULTS_CHARS = 2000
MAX_PLANS_CHARS = 1500
"""With the results, as much as the review can show in one chat message."""


def list_years(context: Context) -> range:
    """Return the years from that of the cluster's first participant or minutes to the present."""
    start = context.store.use(AnnualReportRepository).get_start_of_records()
    first_year = context.today.year
    if start.first_entered_at:
        first_year = min(first_year, start.first_entered_at.astimezone(context.app.zone).year)
    if start.first_minutes_year:
        first_year = min(first_year, start.first_minutes_year)
    return range(first_year, context.today.year + 1)


def default_year(today: date, years: range) -> int:
    """Return last year until the end of June, if the cluster existed then; else this year."""
    if today.month <= LAST_MONTH_OF_REPORTING and today.year - 1 in years:
        return today.year - 1
    return today.year


def _results_key(year: int) -> str:
    return f"report_results_{year}"


def _plans_key(year: int) -> str:
    return f"report_plans_{year}"


def with_answers(texts: YearTexts, answers: Answers) -> YearTexts:
    """Return a year's texts, replaced by whichever of them are among the answers."""
    return replace(
        texts,
        results=answers.get(_results_key(texts.year), texts.results),
        plans=answers.get(_plans_key(texts.year), texts.plans),
    )


def _year_question(today: date, years: range) -> Question:
    choices = tuple(str(year) for year in reversed(years))
    question = questions.choice_question(YEAR, choices, default=str(default_year(today, years)))
    return replace(
        question,
        display=str,
        label=Text("annual-form-year"),
        prompt=Text("annual-form-year-prompt"),
        choice_labels={choice: Text.of("as-is", text=choice) for choice in choices},
    )


def _text_questions(texts: YearTexts) -> list[Question]:
    year = str(texts.year)
    next_year = str(texts.year + 1)

    def is_chosen(answers: Answers) -> bool:
        return answers.get(YEAR) == year

    results = questions.optional_text(
        _results_key(texts.year), paragraph_parser(MAX_RESULTS_CHARS), Widget.TEXTAREA
    )
    plans = questions.optional_text(
        _plans_key(texts.year), paragraph_parser(MAX_PLANS_CHARS), Widget.TEXTAREA
    )
    return [
        replace(
            results,
            when=is_chosen,
            is_always_submitted=True,
            default=texts.results,
            label=Text("annual-form-results"),
            prompt=Text.of("annual-form-results-prompt", year=year),
        ),
        replace(
            plans,
            when=is_chosen,
            is_always_submitted=True,
            default=texts.plans,
            label=Text("annual-form-plans"),
            prompt=Text.of("annual-form-plans-prompt", year=next_year),
        ),
    ]


def _build_form(request: Request, _subject: int) -> Form:
    years = list_years(request)
    stored = request.store.use(AnnualReportRepository).load_texts()
    form_questions = [_year_question(request.today, years)]
    for year in reversed(years):
        form_questions += _text_questions(stored.get(year, YearTexts(year)))
    return replace(REPORT_FORM, questions=tuple(form_questions))


REPORT_FORM = Form("report_period", (), build_for=_build_form)


def _check_texts(request: Request, draft: Draft, _year: str) -> Screen | None:
    """Ask again for a text that a colleague has changed since the form was opened."""
    form = _build_form(request, draft.subject)
    for question in form.questions:
        if question.key == YEAR:
            continue
        stored_text = question.default or ""
        if repeated_question := conflicts.ask_again(request, form, draft, question, stored_text):
            return repeated_question
    return None


CHECKS = {YEAR: _check_texts}
"""The keys of the texts vary with the years, so their check goes by the one key that does not."""
