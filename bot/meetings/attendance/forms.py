"""Forms with which staff record who came to a meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.people.models import Authority, Basis
from bot.refusal import Refusal
from bot.ui.forms.engine import Answers, Form, Suggestions
from bot.ui.forms.questions import text_question
from bot.ui.parsing.document_dates import parse_document_date
from bot.ui.parsing.power_of_attorney import split_power_of_attorney
from bot.ui.parsing.text import line_parser, name_parser
from bot.ui.screen import Text

_NO_NUMBER_ANSWERS = frozenset({"", "б/н", "бн", "без номера", "нет", "none", "no number"})


def parse_authority(text: str, held_on: date) -> Authority:
    """Parse "head", or a power of attorney such as «№ 3 от 05.07.2016 до 31.12.2016».

    Raises:
        Refusal: If it has no date (Civil Code, art. 186), or its dates exclude `held_on`.
    """
    if text == Basis.HEAD:
        return Authority(Basis.HEAD)
    parts = split_power_of_attorney(text)
    if not parts.issued_on:
        raise Refusal("attendance-authority-undated")
    issued = parse_document_date(parts.issued_on, held_on)
    until = parse_document_date(parts.valid_until, held_on) if parts.valid_until else None
    if not issued <= held_on <= (until or held_on):
        raise Refusal("attendance-authority-invalid", day=held_on)
    has_number = parts.number.casefold().rstrip(".") not in _NO_NUMBER_ANSWERS
    return Authority(Basis.POWER_OF_ATTORNEY, parts.number if has_number else None, issued, until)


def _parse_attendee(text: str) -> str:
    if len(text.strip().splitlines()) > 1:
        raise Refusal("attendance-one-person")
    return name_parser(200)(text)


def _typed_attendee_hint(answers: Answers) -> Suggestions:
    who = " — ".join(filter(None, map(answers.get, ("organisation", "attendee"))))
    return Suggestions(hint=Text.of("as-is", text=who) if who else None)


_NAME = text_question(
    "attendee", _parse_attendee, when=lambda answers: not answers.get("person_id")
)
_AUTHORITY = replace(
    text_question("attendee_authority", line_parser(120)),
    choices=(Basis.HEAD,),
    label_prefix="attendance-basis",
    suggest=_typed_attendee_hint,
)

VOTING_ATTENDEE_FORM = Form("attendee", (_NAME, _AUTHORITY), has_own_preview=True)
"""If the initial answer "person_id" names a listed person, only their authority is asked."""

NON_VOTING_ATTENDEE_FORM = Form("attendee_name", (_NAME,))
