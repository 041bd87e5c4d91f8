"""Recognising a vote in typed text."""

from __future__ import annotations

import pytest

from bot.features.assembly.ballots.typed import is_typed_vote, names_a_choice
from tests.support.samples.ballots import make_choice

ELECTION = make_choice(["Анна Орлова", "ООО «Лад»"])


@pytest.mark.parametrize("text", ["за", "Мы ПРОТИВ!", "1. за", "против всех", "We vote against"])
def test_a_bare_choice_is_a_vote(text: str):
    assert is_typed_vote(text)


@pytest.mark.parametrize("text", ["за что голосуем?", "завтра", "форма", "против чего"])
def test_a_question_is_not_a_vote(text: str):
    assert not is_typed_vote(text)
    assert not names_a_choice(ELECTION, text)


@pytest.mark.parametrize("text", ["анна орлова!", "ООО «Лад»", "Голосую за Анну", "мы за Орлову"])
def test_an_option_is_recognised_however_it_is_inflected(text: str):
    assert names_a_choice(ELECTION, text)
