"""The form in which organisers set the benchmarks of connectedness."""

from __future__ import annotations

import re

from bot.cooperation.links.forms import parse_percent, past_date_question
from bot.refusal import Refusal
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import text_question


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
