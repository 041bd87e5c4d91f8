"""Forms for a link, its contract, the declared share and the date of a survey."""

from __future__ import annotations

import re
from datetime import date

from bot.cooperation.links.rules import LinkKind, Relation
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext, Question, Widget
from bot.ui.forms.questions import (
    choice_question,
    future_date_question,
    single_question_form,
    text_question,
)
from bot.ui.parsing.document_dates import parse_and_check_date
from bot.ui.parsing.text import line_parser, name_parser

MAX_PERCENT = 100


def parse_percent(text: str) -> str:
    """Parse "35" or "35 %"; raise Refusal unless it is a whole number from 0 to 100."""
    match = re.fullmatch(r"([0-9]{1,3})\s*%?", text.strip())
    if not match or int(match[1]) > MAX_PERCENT:
        raise Refusal("links-percent-shape")
    return str(int(match[1]))


def past_date_question(key: str, *, optional: bool = False) -> Question:
    """Build a question that accepts today or an earlier date and stores it in ISO format."""

    def parse(text: str, context: ParseContext) -> str:
        def check(day: date) -> None:
            if day > context.today:
                raise Refusal("links-date-ahead")

        return parse_and_check_date(text, context.today, check=check)

    return Question(key, parse, widget=Widget.DATE, display=date.fromisoformat, optional=optional)


LINK_FORM = Form(
    "link",
    (
        choice_question("link_relation", tuple(Relation)),
        text_question("link_subject", name_parser(150)),
        choice_question("link_kind", tuple(LinkKind)),
    ),
    has_own_preview=True,  # the receipt is the link's card, on which it can be withdrawn
)
CONTRACT_FORM = Form(
    "link_contract",
    (
        text_question("contract_number", line_parser(60), optional=True),
        past_date_question("contract_date", optional=True),
    ),
)
SHARE_FORM = single_question_form("declared_share", parse_percent, Widget.LINE)
SURVEY_FORM = Form("link_survey", (future_date_question("link_survey_due"),), is_irreversible=True)
