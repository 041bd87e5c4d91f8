"""The cluster's profile and the period of a report."""

from __future__ import annotations

from datetime import date

from bot.features.dossier.models import ClusterProfile, ClusterType, Period
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Widget
from bot.framework.forms.questions import choice_question, text_question
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.text import line_parser
from bot.lib.refusal import Refusal

CLUSTER_TYPE = "cluster_type"
SPECIALISATION = "cluster_specialisation"
SPECIALISED_ORGANISATION = "specialised_organisation"
REGISTRATION_NUMBER = "registration_number"
FIRST_DAY = "report_first_day"
LAST_DAY = "report_last_day"

PROFILE_FORM = Form(
    "cluster_profile",
    (
        choice_question(CLUSTER_TYPE, tuple(kind.value for kind in ClusterType)),
        text_question(SPECIALISATION, line_parser(200)),
        text_question(SPECIALISED_ORGANISATION, line_parser(200), optional=True),
        text_question(REGISTRATION_NUMBER, line_parser(40), optional=True),
    ),
)


def from_profile(profile: ClusterProfile) -> Answers:
    """Return no answers for a profile that was never filled in, so that all are asked."""
    if profile.cluster_type is None:
        return {}
    return {
        CLUSTER_TYPE: profile.cluster_type,
        SPECIALISATION: profile.specialisation or "",
        SPECIALISED_ORGANISATION: profile.specialised_organisation or "",
        REGISTRATION_NUMBER: profile.registration_number or "",
    }


def to_profile(answers: Answers) -> ClusterProfile:
    return ClusterProfile(
        cluster_type=ClusterType(answers[CLUSTER_TYPE]),
        specialisation=answers.get(SPECIALISATION) or None,
        specialised_organisation=answers.get(SPECIALISED_ORGANISATION) or None,
        registration_number=answers.get(REGISTRATION_NUMBER) or None,
    )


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
