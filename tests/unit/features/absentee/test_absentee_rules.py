"""Deadlines of absentee votes, lists of questions, typed options and the guide to legal forms."""

from __future__ import annotations

from dataclasses import fields
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.features.absentee import rules
from bot.features.absentee.legal_forms import load_guide
from bot.features.assembly.models import LEGAL_FORM_KEYS, AbsenteeVote, MeetingStage
from bot.features.ballots.forms import parse_options
from bot.framework.forms.question_types import ParseContext
from bot.lib.refusal import Refusal
from bot.lib.work_calendar import WorkCalendar

CALENDAR = WorkCalendar("RU", ZoneInfo("Asia/Novosibirsk"))


def march(day: int, hour: int, minute: int = 0) -> datetime:
    """2 March 2026 is a Monday, and the 9th is a day off."""
    return datetime(2026, 3, day, hour, minute, tzinfo=CALENDAR.zone)


@pytest.mark.parametrize(
    ("text", "questions"),
    [
        ("1. Утвердить смету\n2. Принять устав", ["Утвердить смету", "Принять устав"]),
        ("1) Смета;\n2) Устав", ["Смета", "Устав"]),
        ("Вопросы на голосование:\n1.Смета\n2.Устав", ["Смета", "Устав"]),
        ("Вопрос 1. Смета\nВопрос 2. Устав", ["Смета", "Устав"]),
        ("1. Взнос:\n1) малым\n2) крупным\n2. Устав", ["Взнос:\n1) малым\n2) крупным", "Устав"]),
        ("1. Смета\n2.5 млн рублей\n2. Устав", ["Смета\n2.5 млн рублей", "Устав"]),
    ],
)
def test_numbered_list_becomes_several_questions(text: str, questions: list[str]):
    assert rules.split_questions(text)[0] == questions


def test_lines_around_a_list_are_set_apart():
    text = "Коллеги!\n1. Смета\n2. Устав:\n- статья 1\nСпасибо"
    assert rules.split_questions(text) == (["Смета", "Устав:\n- статья 1"], ["Коллеги!", "Спасибо"])


@pytest.mark.parametrize(
    "text",
    [
        "Утвердить смету",
        "1. Утвердить смету",
        "1.5 млн на выставку\n2.5 млн на сайт",
        "1.\n2. Устав",
        "1. Исключить из устава пункт\n7. Взносы",
    ],
)
def test_any_other_text_is_one_question(text: str):
    assert rules.split_questions(text) == ([text], [])


@pytest.mark.parametrize(
    ("sent_at", "earliest"),
    [
        (march(2, 10, 30), march(4, 10, 30)),
        (march(3, 3), march(5, 9)),
        (march(5, 12), march(10, 12)),
        (march(6, 21), march(12, 9)),
        (march(7, 12), march(12, 9)),
    ],
)
def test_two_working_days_begin_when_people_are_at_work(sent_at: datetime, earliest: datetime):
    assert rules.earliest_deadline(CALENDAR, sent_at, 2) == earliest


@pytest.mark.parametrize(
    ("sent_at", "min_days", "deadline"),
    [
        (march(2, 10), 2, march(10, 18)),
        (march(2, 19), 2, march(10, 18)),
        (march(2, 18), 5, march(10, 18)),
        (march(2, 19), 5, march(11, 18)),
        (march(2, 10), 10, march(17, 18)),
    ],
)
def test_usual_deadline_respects_the_minimum(sent_at: datetime, min_days: int, deadline: datetime):
    assert rules.usual_deadline(CALENDAR, sent_at, min_days) == deadline


def test_extension_gives_a_whole_working_day():
    deadline = march(6, 18)

    assert rules.extended_deadline(CALENDAR, deadline, deadline + timedelta(seconds=1)) == march(
        10, 18
    )
    assert rules.extended_deadline(CALENDAR, deadline, march(11, 14, 20)) == march(12, 15)


@pytest.mark.parametrize(
    ("due_at", "up_since", "is_channel_down", "minutes"),
    [
        (march(4, 12), march(2, 10), False, 0),
        (march(4, 12), None, False, 0),
        (march(4, 12), march(4, 13, 30), False, 90),
        (march(4, 17, 30), march(6, 10), False, 30),
        (march(3, 12), march(3, 19), False, 60),
        (march(4, 12), march(2, 10), True, 5),
        (march(3, 18), march(2, 10), True, 0),
    ],
)
def test_only_the_last_day_counts_as_downtime(
    due_at: datetime, up_since: datetime | None, is_channel_down: bool, minutes: int
):
    found = rules.count_down_minutes(
        march(4, 18), due_at, up_since, is_channel_down=is_channel_down
    )

    assert found == minutes


def read_options(text: str) -> list[str]:
    return parse_options(text, ParseContext({}, march(2, 10))).splitlines()


@pytest.mark.parametrize(
    "title",
    [
        *("Против всех", "ПРОТИВ ВСЕХ!", "«Против всех кандидатов»", "Против", "против обоих"),
        *("Воздержаться", "Воздержался", "воздерживаюсь", "Ни один из кандидатов", "Ни за кого"),
        *("Никто", "Against all", "None of the above", "Abstain", "I abstain", "Neither"),
    ],
)
def test_look_alike_of_a_built_in_choice_is_no_option(title: str):
    with pytest.raises(Refusal, match="ballot-only-built-in-options"):
        read_options(title)


def test_options_lose_their_markers_and_keep_similar_words():
    text = "1. Противовирусный центр\n2) Воздержаться от покупки здания\n- Никитин"

    assert read_options(text) == [
        "Противовирусный центр",
        "Воздержаться от покупки здания",
        "Никитин",
    ]


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("Фонд\nфонд", "ballot-same-options"),
        ("я" * 81, "ballot-option-too-long"),
        ("\n".join(f"Вариант {n}" for n in range(21)), "ballot-too-many-options"),
        ("\n".join(f"Вариант {n}" for n in range(300)), "ballot-too-many-options"),
        ("•", "answers-empty"),
    ],
)
def test_bad_options_are_refused(text: str, key: str):
    with pytest.raises(Refusal, match=key):
        read_options(text)


def test_ready_made_ballot_offers_the_first_forms_of_the_guide_and_another():
    ids = tuple(form.id for form in load_guide().forms)

    assert (*ids[: len(LEGAL_FORM_KEYS) - 1], "other") == LEGAL_FORM_KEYS


def test_every_legal_form_is_described_in_both_languages():
    for form in load_guide().forms:
        for field in fields(form):
            translations = getattr(form, field.name)
            if field.name not in {"id", "fit", "laws"}:
                assert translations["ru"], (form.id, field.name)
                assert translations["en"], (form.id, field.name)
        assert all(law["ru"] and law["en"] for law in form.laws)


def test_a_vote_runs_through_the_second_that_its_deadline_names():
    sent_at = march(2, 10)
    deadline = march(4, 18)
    vote = AbsenteeVote(
        ref="r", title="Смета", starts_at=sent_at, called_at=sent_at, ends_at=deadline
    )
    assert vote.stage(deadline) is MeetingStage.RUNNING
    assert vote.stage(deadline + timedelta(seconds=1)) is MeetingStage.AFTER
