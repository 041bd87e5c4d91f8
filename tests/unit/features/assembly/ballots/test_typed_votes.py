"""Recognising a vote in typed text."""

from __future__ import annotations

import pytest

from bot.features.assembly.ballots.typed import gives_vote_away, is_typed_vote, names_a_choice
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


@pytest.mark.parametrize(
    "text",
    [
        "Добрый день!\nГолосуем за Орлову.\nС уважением, Иван",
        "Здравствуйте, мы против",
        "Наш выбор — Анна Орлова",
        "Hello. Our vote is against",
    ],
)
def test_a_vote_is_given_away_wherever_it_stands(text: str):
    assert gives_vote_away(ELECTION, text)


@pytest.mark.parametrize(
    "text",
    ["Не открывается бюллетень.\nООО «Лад»", "Спасибо за анкету", "За что голосуем, коллеги?"],
)
def test_other_messages_give_no_vote_away(text: str):
    assert not gives_vote_away(ELECTION, text)
