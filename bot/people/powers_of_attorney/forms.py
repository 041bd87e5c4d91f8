"""Forms for claiming authority (as head or by power of attorney) and rejecting a claim."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.people.applications.forms import REPRESENTATIVE_QUESTIONS
from bot.people.organisations.rules import Basis
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import choice_question, single_question_form
from bot.ui.parsing.text import paragraph_parser

_APPLICATION_QUESTIONS = {question.key: question for question in REPRESENTATIVE_QUESTIONS}


def _is_power_of_attorney(answers: Mapping[str, str]) -> bool:
    return answers.get("basis") == Basis.POWER_OF_ATTORNEY


AUTHORITY_CLAIM_FORM = Form(
    "power",
    (
        choice_question("basis", (Basis.HEAD, Basis.POWER_OF_ATTORNEY)),
        *(
            replace(_APPLICATION_QUESTIONS[key], when=_is_power_of_attorney)
            for key in ("proxy_number", "proxy_date", "proxy_until", "scan")
        ),
    ),
)
CLAIM_REJECTION_FORM = single_question_form("power_refusal", paragraph_parser(500))
