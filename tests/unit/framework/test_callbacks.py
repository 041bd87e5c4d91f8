"""Encoding and decoding of callback data."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bot.framework.callbacks import (
    MAX_CALLBACK_BYTES,
    Callback,
    CallbackCodec,
    ShowMoreButtons,
    ShowPage,
    UnknownCallbackError,
    max_encoded_bytes,
)

MAX_INT = 36**12 - 1


class Answer(StrEnum):
    FOR = "for"
    AGAINST = "against"


class Menu(Callback, tag="m"):
    pass


class Cast(Callback, tag="cast"):
    ballot_id: int
    answer: Answer


class Change(Callback, tag="f"):
    version: int
    key: Annotated[str, 16]


class DuplicateTag(Callback, tag="f"):
    pass


CODEC = CallbackCodec([Menu, Cast, Change])

numbers = st.integers(0, MAX_INT)
short_strings = st.text(max_size=16).filter(lambda word: len(word.encode("utf-8", "replace")) <= 16)
valid_callbacks = st.one_of(
    st.just(Menu()),
    st.builds(Cast, numbers, st.sampled_from(Answer)),
    st.builds(Change, numbers, short_strings.filter(str.isprintable)),
)
almost_valid_data = st.from_regex(r"(m|cast|f)(:[0-9a-zA-Z_+\- ]{0,14}){0,3}", fullmatch=True)


@given(valid_callbacks)
@example(Change(0, ""))
@example(Change(MAX_INT, "a:b::"))
@example(Change(1, "доля:1/2"))
def test_callback_round_trips_within_the_telegram_limit(press: Callback):
    data = CODEC.encode(press)
    assert CODEC.decode(data) == press
    assert len(data.encode()) <= MAX_CALLBACK_BYTES


@given(st.one_of(st.text(), almost_valid_data))
@example("m:")
@example("m:anything")
@example("cast:01:for")
@example("cast:1_0:for")
@example("cast:+1:for")
@example("cast:-1:for")
@example("cast: 1:for")
@example("cast:1A:for")
@example("cast:\u0661:for")
@example("cast:1y2p0ij32e8e8:for")
@example("cast:1:maybe")
@example("f:1:\ud800")
def test_only_canonical_data_is_decoded(data: str):
    try:
        callback = CODEC.decode(data)
    except UnknownCallbackError:
        return
    assert CODEC.encode(callback) == data


@pytest.mark.parametrize(
    "data",
    ["", "m:", "m:1", "cast", "cast:1", "cast:1:for:again", "cast:x y:for", "f:1", "gone:1:2"],
)
def test_malformed_or_unknown_data_is_rejected(data: str):
    with pytest.raises(UnknownCallbackError):
        CODEC.decode(data)


def test_too_long_string_field_is_not_decoded():
    assert CODEC.decode("f:1:" + "a" * 16) == Change(1, "a" * 16)
    with pytest.raises(UnknownCallbackError):
        CODEC.decode("f:1:" + "a" * 17)


@pytest.mark.parametrize(
    "callback", [Change(-1, ""), Change(MAX_INT + 1, ""), Change(1, "a" * 17), DuplicateTag()]
)
def test_callback_that_could_not_be_decoded_is_not_encoded(callback: Callback):
    with pytest.raises(ValueError):  # noqa: PT011 - the message differs in each case
        CODEC.encode(callback)


def test_maximum_encoded_size_is_computed_from_the_class():
    assert max_encoded_bytes(Menu) == len(CODEC.encode(Menu()))
    assert max_encoded_bytes(Cast) == len(CODEC.encode(Cast(MAX_INT, Answer.AGAINST)))
    assert max_encoded_bytes(Change) == len(CODEC.encode(Change(MAX_INT, "a" * 16)))


def test_duplicate_tag_is_an_error():
    with pytest.raises(ValueError, match="DuplicateTag is empty or already taken"):
        CallbackCodec([Change, DuplicateTag])
    assert CallbackCodec([Change, Change]).decode("f:1:inn") == Change(1, "inn")


def test_missing_tag_is_an_error():
    with pytest.raises(ValueError, match="is empty or already taken"):
        CallbackCodec([Callback])


def test_callback_that_may_exceed_the_telegram_limit_is_an_error():
    class TooLong(Callback, tag="wordy"):
        key: Annotated[str, 59]

    with pytest.raises(ValueError, match="TooLong may take 65 bytes"):
        CallbackCodec([TooLong])


def test_fields_must_be_integers_enums_or_a_final_string():
    class StringFirst(Callback, tag="w"):
        key: Annotated[str, 5]
        number: int

    class WithFloat(Callback, tag="x"):
        share: float

    with pytest.raises(ValueError, match="only the last field of StringFirst"):
        CallbackCodec([StringFirst])
    with pytest.raises(ValueError, match="a callback cannot hold"):
        CallbackCodec([WithFloat])


def test_callbacks_are_equal_only_with_the_same_type_and_fields():
    presses = {ShowPage(1, "m"), ShowPage(1, "m"), ShowPage(2, "m"), ShowMoreButtons(1, "m")}

    assert sorted(map(repr, presses)) == [
        "ShowMoreButtons(count=1, source='m')",
        "ShowPage(first_item=1, source='m')",
        "ShowPage(first_item=2, source='m')",
    ]
