"""A deadline that is typed as a card shows it, or as one would say it."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.questions import parse_deadline, parse_future_date_answer
from bot.lib.refusal import Refusal

CONTEXT = ParseContext({}, datetime(2026, 3, 2, 10, tzinfo=ZoneInfo("Asia/Novosibirsk")))


@pytest.mark.parametrize(
    "typed",
    [
        "Until 20 March",
        "to 20 March",
        "no later than 20 March",
        "deadline: by 20 March",
        "до 20 марта",
        "по 20 марта включительно",
        "Не позднее 20 марта",
    ],
)
def test_words_before_the_day_change_nothing(typed: str) -> None:
    assert parse_deadline("due", typed, CONTEXT) == "2026-03-20T11:00:00+00:00"
    assert parse_future_date_answer(typed, CONTEXT) == "2026-03-20"


def test_hour_may_come_first() -> None:
    assert parse_deadline("due", "till 3 pm on 20 March", CONTEXT) == "2026-03-20T08:00:00+00:00"


@pytest.mark.parametrize("typed", ["not before 20 March", "after 20 March", "с 10 по 20 марта"])
def test_other_words_are_not_dropped(typed: str) -> None:
    with pytest.raises(Refusal):
        parse_deadline("due", typed, CONTEXT)
