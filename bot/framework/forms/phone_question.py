"""The question about a telephone number, which follows the cluster's country."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.framework.forms.engine import Answers, ParseContext, Question, Widget
from bot.framework.phones import phone_text
from bot.lib.parsing.phone_and_email import parse_phone

if TYPE_CHECKING:
    from bot.framework.request import Context

COUNTRY = "phone_country"
"""An entry of the draft, not a question: the country of a number that is typed without "+"."""


def _look_up_country(context: Context) -> Answers:
    return {COUNTRY: context.store.cluster_settings.get().country}


def parse_local_phone(text: str, context: ParseContext) -> str:
    """Parse a number as it is dialled in the cluster's country, in a form with `phone_question`."""
    return parse_phone(text, region=context.answers.get(COUNTRY))


def phone_question(key: str) -> Question:
    return Question(
        key, parse_local_phone, widget=Widget.PHONE, display=phone_text, look_up=_look_up_country
    )
