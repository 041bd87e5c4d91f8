"""The form that asks for the period of a report."""

from __future__ import annotations

from datetime import date

from bot.features.dossier.models import Period
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Widget
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.refusal import Refusal

FIRST_DAY = "report_first_day"
LAST_DAY = "report_last_day"


def _day_question(key: str) -> Question:
    def parse(text: str, context: ParseContext) -> str:
        day = parse_document_date(text, context.today)
        if key == FIRST_DAY and day > context.today:
            raise Refusal("date-day-ahead")
        if key == LAST_DAY and day.isoformat() < context.answers.get(FIRST_DAY, ""):
            raise Refusal("dossier-report-ends-early")
        return day.isoformat()

    return Question(key, parse, widget=Widget.DATE, display=date.fromisoformat, default="")


REPORT_FORM = Form("report_period", (_day_question(FIRST_DAY), _day_question(LAST_DAY)))


def from_period(period: Period) -> Answers:
    return {FIRST_DAY: period.first.isoformat(), LAST_DAY: period.last.isoformat()}


def to_period(answers: Answers) -> Period:
    return Period(date.fromisoformat(answers[FIRST_DAY]), date.fromisoformat(answers[LAST_DAY]))
