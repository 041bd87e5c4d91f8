"""An answer of several messages."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from bot.refusal import Refusal
from bot.ui.forms.engine import Draft, InputKind, Question
from bot.ui.forms.multi_message import add_part, clear_parts, collected_parts, join_collected_parts
from bot.ui.parsing.rich_text import RichText

MANY = 3


def all_of(parts: Sequence[RichText]) -> RichText:
    if len(parts) > MANY:
        raise Refusal("too-many")
    return RichText("".join(p.html for p in parts), " ".join(p.file for p in parts))


ONE = Question("text", lambda text, _asked: text, input_kind=InputKind.MESSAGE)
SEVERAL = Question(
    "text", lambda text, _asked: text, input_kind=InputKind.MESSAGE, join_parts=all_of
)
EMPTY = Draft("form", step="text", version=5)


def holding(*numbers: int) -> Draft:
    draft = EMPTY
    for number in numbers:
        draft = add_part(SEVERAL, draft, RichText(f"{number};"), message_id=number)
    return draft


def test_parts_stand_in_the_order_in_which_they_were_sent_and_each_once() -> None:
    assert join_collected_parts(SEVERAL, holding(10, 9, 11, 9)).html == "9;10;11;"
    assert holding(10).version > EMPTY.version


def test_one_part_too_many_leaves_the_others() -> None:
    full = holding(1, 2, 3)
    with pytest.raises(Refusal, match="too-many"):
        add_part(SEVERAL, full, RichText("4;"), message_id=4)
    assert len(collected_parts(full)) == MANY


def test_what_was_forgotten_is_no_answer() -> None:
    empty = clear_parts(holding(1, 2))
    assert collected_parts(empty) == []
    with pytest.raises(Refusal, match="out-of-date"):
        join_collected_parts(SEVERAL, empty)


def test_a_question_for_one_message_takes_no_album() -> None:
    with pytest.raises(Refusal, match="form-album"):
        add_part(ONE, EMPTY, RichText("", "photo:a"), message_id=1)
