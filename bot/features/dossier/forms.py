"""The cluster's profile and the period of a report."""

from __future__ import annotations

from dataclasses import astuple
from datetime import date

from bot.features.dossier.models import ClusterProfile, ClusterType, Period
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Widget
from bot.framework.forms.questions import choice_question, text_question
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.text import line_parser
from bot.lib.refusal import Refusal

REGISTRATION_NUMBER = "registration_number"
FIRST_DAY, LAST_DAY = "report_first_day", "report_last_day"

PROFILE_FORM = Form(
    "cluster_profile",
    (
        choice_question("cluster_type", tuple(kind.value for kind in ClusterType)),
        text_question("cluster_specialisation", line_parser(200)),
        text_question("specialised_organisation", line_parser(200), optional=True),
        text_question(REGISTRATION_NUMBER, line_parser(40), optional=True),
    ),
)
"""Its questions are in the order of the fields of `ClusterProfile`."""


def from_profile(profile: ClusterProfile) -> Answers:
    """Return no answers for a profile that was never filled in, so that all are asked."""
    pairs = zip(PROFILE_FORM.questions, astuple(profile), strict=True)
    return {question.key: value or "" for question, value in pairs} if profile.cluster_type else {}


def to_profile(answers: Answers) -> ClusterProfile:
    kind, *texts = (answers.get(question.key, "") for question in PROFILE_FORM.questions)
    return ClusterProfile(ClusterType(kind), *(text or None for text in texts))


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
