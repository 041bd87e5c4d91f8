"""Seeded texts in both languages: each date agrees with all that her message says about it."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from random import Random
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from babel.dates import format_date

from bot.features.absentee.forms import ABSENTEE_FORM, DEADLINE
from bot.features.meetings.forms import EDITED_FORM, MEETING_FORM
from bot.features.meetings.keys import START
from bot.features.polls.forms import DATES, POLL_FORM
from bot.features.polls.rules import date_title
from bot.features.roadmap.rows import read_rows
from bot.framework.forms.checked_reading import read_checked
from bot.framework.forms.engine import parse_answers
from bot.framework.forms.question_types import ParseContext
from bot.lib.parsing.date_checks import fix_days
from bot.lib.parsing.datetimes import HourNeededError, parse_period
from bot.lib.refusal import Refusal

ZONE = ZoneInfo("Asia/Novosibirsk")
MOSCOW = ZoneInfo("Europe/Moscow")
NOW = datetime(2027, 2, 1, 9, tzinfo=ZONE)
NO_REQUEST: Any = None
ASKED = "asked"
MOVED = {START: "2028-03-16T14:00+07:00", "meeting_format": "hall"}
JOBS = {
    "meeting": (MEETING_FORM, {}, START),
    "move": (EDITED_FORM, MOVED, START),
    "poll": (POLL_FORM, {"poll_kind": "date"}, DATES),
    "vote": (ABSENTEE_FORM, {"ballot_kind": "motion"}, DEADLINE),
}
ONE_TIME = {
    "ru": {"meeting": "Совет {}", "move": "Переносим на {}", "vote": "Голосуем до {}"},
    "en": {"meeting": "Board on {}", "move": "Moved to {}", "vote": "Please vote by {}"},
}

in_both_languages = pytest.mark.parametrize("language", ["ru", "en"])


def read(job: str, text: str, now: datetime = NOW, written_at: datetime | None = None) -> object:
    """Return the time or the poll's titles that would be saved, or else ASKED."""
    form, answers, key = JOBS[job]
    reading = read_checked(NO_REQUEST, form, text, ParseContext(answers, written_at or now), now)
    if key not in reading.values:
        assert key in reading.doubts or key in reading.list_keys(), text
        return ASKED
    context = ParseContext(answers, now, is_whole_answer=True)
    answer = parse_answers(form.questions_by_key[key], reading.values[key], context)[key] or ""
    return answer.splitlines() if job == "poll" else datetime.fromisoformat(answer)


def list_cases() -> list[tuple[Random, datetime, date]]:
    """Return a source of choices, the present, and an early day of a later month."""
    cases = []
    for seed in range(25):
        random = Random(seed)
        now = NOW + timedelta(days=random.randrange(300), hours=random.randrange(-8, 12))
        later = now.date().replace(day=1) + timedelta(days=random.choice([32, 63]))
        cases.append((random, now, later.replace(day=random.randint(4, 20))))
    return cases


def at(day: date, hour: int, minute: int = 0, zone: ZoneInfo = ZONE) -> datetime:
    return datetime(day.year, day.month, day.day, hour, minute, tzinfo=zone).astimezone(ZONE)


@in_both_languages
def test_a_day_without_a_month_is_in_the_month_that_she_names(language: str):
    shapes = {
        "ru": [
            "{a}-го или {b} {m}",
            "{wa} {a} или {wb} {b} {m}",
            "{wa} {a}-го или {wb} {b} {m}",
            "{a} {m} или {b}-го",
            "Когда совет?\n{a}-го\n{b} {m}",
            "Когда?\n1. {a} {m}\n2. {b}-го",
        ],
        "en": [
            "The {a}th or the {b}th of {m}",
            "{wa} {a} or {wb} {b} {m}",
            "When in {m}? The {a}th or the {b}th",
            "When in {m}?\n{wa} {a}th\n{wb} {b}th",
        ],
    }
    for random, now, first in list_cases():
        second = first + timedelta(days=random.randint(1, 7))
        text = random.choice(shapes[language]).format(
            a=first.day,
            b=second.day,
            m=format_date(first, "MMMM", language),
            wa=format_date(first, "E", language),
            wb=format_date(second, "E", language),
        )
        assert read("poll", text, now) == [date_title(first), date_title(second)], text


@in_both_languages
def test_a_date_that_is_not_on_her_weekday_is_asked_about(language: str):
    for random, now, day in list_cases():
        weekday = format_date(day + timedelta(days=random.randint(1, 6)), "E", language)
        job, shape = random.choice(list(ONE_TIME[language].items()))
        text = shape.format(f"{weekday} {format_date(day, 'd MMMM', language)} 11:00")
        assert read(job, text, now) == ASKED, text
        first, second = (format_date(day + timedelta(n), "d MMMM", language) for n in (0, 1))
        form, answers, key = JOBS["poll"]
        text = f"{weekday} {first} / {second}"
        reading = read_checked(NO_REQUEST, form, text, ParseContext(answers, now), now)
        assert key in reading.doubts.keys() - reading.list_keys(), text


@in_both_languages
def test_a_number_after_the_hour_is_read_or_asked_about(language: str):
    minutes = {
        "ru": {"в 10 30": 30, "в 10,15": 15, "в десять тридцать": 30, "в десять сорок пять": 45}
        | {"в 10 часов 20": 20, "в 10 7": None, "в десять ноль пять": None, "в 10 47": None},
        "en": {"at 10 30": 30, "at ten fifteen": 15, "at ten forty-five": 45, "at 10 05 am": 5}
        | {"at 10 7": None, "at ten oh five": None, "at ten past ten": None},
    }
    for random, now, day in list_cases():
        job, shape = random.choice(list(ONE_TIME[language].items()))
        for hour, minute in random.sample(list(minutes[language].items()), 3):
            text = shape.format(f"{format_date(day, 'd MMMM', language)} {hour}")
            assert read(job, text, now) == (at(day, 10, minute) if minute else ASKED), text


@in_both_languages
def test_a_zone_applies_to_all_her_hours_or_is_asked_about(language: str):
    known = {
        "ru": [" мск", " по Москве", ". Время московское.", "\nВремя указано московское"],
        "en": [" MSK", " UTC+3", ". All times are Moscow time.", "\nMoscow time"],
    }
    unknown = {"ru": [" по омскому времени", ". Время омское"], "en": [". Times are in PST."]}
    for random, now, first in list_cases():
        second = first + timedelta(days=1)
        hour = random.randint(9, 17)
        one, other = (f"{format_date(d, 'd MMMM', language)} {hour}:00" for d in (first, second))
        job, shape = random.choice(list(ONE_TIME[language].items()))
        choice = random.choice([f"{one} / {other}", f"{first.day}, {other}"])
        note = random.choice(known[language])
        moments = [at(day, hour, zone=MOSCOW) for day in (first, second)]
        assert read(job, shape.format(one) + note, now) == moments[0], (shape, note)
        assert read("poll", choice + note, now) == list(map(date_title, moments)), choice + note
        note = random.choice(unknown[language])
        assert read("meeting", f"{one}. {note}", now) == ASKED, note
        assert read("poll", choice + note, now) == ASKED, choice + note


@in_both_languages
def test_a_forward_counts_from_its_own_day(language: str):
    words = {"ru": ("завтра", "через {} дней"), "en": ("tomorrow", "in {} days")}
    tomorrow, later = words[language]
    for random, now, _day in list_cases():
        then = now - timedelta(days=random.randint(2, 4))
        count = random.randint(5, 20)
        days = [then.date() + timedelta(days=count + more) for more in (0, 1)]
        first, second = later.format(count), later.format(count + 1)
        assert read("meeting", f"{first} 11:00", now, then) == at(days[0], 11)
        assert read("poll", f"{first}\n{second}", now, then) == list(map(date_title, days))
        plan = fix_days(f"Alpha\t{first}\nBeta — {second}", then, now)
        assert [(row.title, row.due) for row in read_rows(plan, now)] == [
            ("Alpha", days[0]),
            ("Beta", days[1]),
        ]
        for job, shape in ONE_TIME[language].items():
            assert read(job, shape.format(f"{tomorrow} 11:00"), now, then) == ASKED, shape


@pytest.mark.parametrize(
    ("job", "text"),
    [
        ("poll", "30 марта или 2-го"),
        ("poll", "во вторник или в четверг 11 марта"),
        ("meeting", "Совет в среду, в зале, 9 марта в 10:00"),
        ("meeting", "Совет за день до форума 12 марта в 10:00"),
        ("meeting", "Совет через неделю после форума 12 марта в 10:00"),
        ("meeting", "Board the day after the forum on 12 March at 10:00"),
        ("meeting", "Совет 12 марта в 10:00 в зале.\nUPD: всё-таки в 15:00"),
        ("meeting", "Board on 12 March at 10:00.\nUpdate: make it 3pm"),
    ],
)
def test_a_date_that_her_other_words_put_in_doubt_is_asked_about(job: str, text: str):
    assert read(job, text) == ASKED


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("Board on the 11th at 10:00.\nAgenda:\n• fees\n• fair in June", at(date(2027, 2, 11), 10)),
        ("Совет в 10 30 марта", at(date(2027, 3, 30), 10)),
        ("Совет 4 марта в 10, 30 человек", at(date(2027, 3, 4), 10)),
        ("Совет 4 марта в шестнадцать сорок", at(date(2027, 3, 4), 16, 40)),
        ("Board on 4 March at 10, 12 Mill Lane", at(date(2027, 3, 4), 10)),
        ("Совет 4 марта в 11:00 (7:00 мск)", at(date(2027, 3, 4), 11)),
        ("Совет 4 марта в 11:00. Потом экскурсия по Москве", at(date(2027, 3, 4), 11)),
    ],
)
def test_other_numbers_months_and_cities_change_no_start(text: str, start: datetime):
    assert read("meeting", text) == start


def test_the_month_of_a_topic_is_not_that_of_the_days():
    titles = [date_title(date(2027, 2, day)) for day in (9, 11)]
    assert read("poll", "Когда обсудим план на июнь? 9-го или 11-го") == titles


def test_a_move_from_one_hour_to_another_is_no_length():
    assert read("move", "с 14 на 16 часов") == at(date(2028, 3, 16), 16)


def test_the_day_on_which_something_was_done_is_no_deadline():
    rows = read_rows("Отчёт сдан 15 декабря\nСмета будет сдана 15 марта", NOW)
    assert [row.due for row in rows] == [None, date(2027, 3, 15)]


def test_a_list_that_is_typed_into_the_field_shares_its_zone_and_month():
    question = POLL_FORM.questions_by_key[DATES]
    context = ParseContext({}, NOW, is_whole_answer=True)
    titles = question.parse("9-го в 11:00\n11 марта в 11:00\nВремя московское", context)
    assert titles.splitlines() == [date_title(at(date(2027, 3, day), 15)) for day in (9, 11)]
    with pytest.raises(Refusal):
        question.parse("9 марта 11:00 мск\n10 марта 11:00 екб\n11 марта 11:00", context)


@in_both_languages
def test_days_that_would_run_backwards_in_one_month_are_asked_about(language: str):
    shapes = {
        "ru": ["{a}-го или {b} {m}", "{a} или {b} {m} в 11:00"],
        "en": ["The {a}th or the {b}th of {m}", "{a} or {b} {m}", "{m} {a} or {b}"],
    }
    for random, now, day in list_cases():
        month = format_date(day, "MMMM", language)
        text = random.choice(shapes[language]).format(a=random.randint(24, 28), b=day.day, m=month)
        assert read("poll", text, now) == ASKED, text


@pytest.mark.parametrize("text", ["11-го\n9 марта", "30 марта\n2-го"])
def test_a_typed_list_puts_no_other_month_beside_hers(text: str):
    with pytest.raises(Refusal):
        POLL_FORM.questions_by_key[DATES].parse(text, ParseContext({}, NOW, is_whole_answer=True))


def test_a_room_s_number_before_the_day_is_no_day():
    assert read("meeting", "Board in room 25, 12 March at 10:00") == at(date(2027, 3, 12), 10)


@pytest.mark.parametrize("hour", ["at ten to eleven", "at Ten to 11", "at five to nine"])
def test_minutes_before_the_hour_are_no_range(hour: str):
    for job, shape in ONE_TIME["en"].items():
        assert read(job, shape.format(f"9 March {hour}")) == ASKED, job
    with pytest.raises(Refusal):
        parse_period(f"9 March {hour}", NOW, ZONE)


def test_a_range_in_words_begins_with_from():
    day = date(2027, 3, 9)
    with pytest.raises(HourNeededError):
        read("meeting", "Board on 9 March. Ten to eleven")
    assert parse_period("9 March from ten to eleven", NOW, ZONE) == (at(day, 10), at(day, 11))
    assert read("meeting", "Board on 9 March from ten to eleven") == at(day, 10)


@in_both_languages
def test_a_list_of_milestones_takes_no_date_that_is_not_on_her_weekday(language: str):
    for random, now, day in list_cases():
        other = day + timedelta(days=random.randint(1, 6))
        wrong, right = (format_date(each, "E", language) for each in (other, day))
        due = format_date(day, "d MMMM", language)
        plan = f"Alpha — {wrong} {due}\nBeta — {right} {due}\nGamma\t{due} ({wrong})"
        assert [row.due for row in read_rows(plan, now)] == [None, day, None], plan


@pytest.mark.parametrize("text", ["через 2 часа", "in 2 hours"])
def test_the_hours_of_a_forward_count_from_when_it_was_written(text: str):
    assert fix_days(text, NOW - timedelta(minutes=45), NOW) == "01.02.2027 10:15"
    assert fix_days(text, NOW - timedelta(hours=10), NOW) == "01.02.2027 01:00"


@pytest.mark.parametrize("deadline", ["Ответьте через 2 часа", "Please reply in 90 minutes"])
def test_a_deadline_in_hours_is_not_hidden_by_the_default(deadline: str):
    form, answers, _key = JOBS["poll"]
    text = f"Когда удобно: 9 или 10 марта? {deadline}"
    reading = read_checked(NO_REQUEST, form, text, ParseContext(answers, NOW), NOW)
    assert list(reading.doubts.values()) == [deadline]


@pytest.mark.parametrize("job", ["poll", "meeting", "vote"])
@pytest.mark.parametrize(
    "text",
    [
        "26-го или 2 марта",
        "26 или 2 марта в 10",
        "March 26 or 2",
        "среда 9 марта или 11 марта",
        "9 или 10 марта в 10 7",
        "9 or 10 March 10am. Times are in PST",
    ],
)
def test_what_is_doubted_in_a_message_is_not_taken_as_an_answer(job: str, text: str):
    form, answers, key = JOBS[job]
    with pytest.raises(Refusal):
        parse_answers(form.questions_by_key[key], text, ParseContext(answers, NOW))


@in_both_languages
def test_a_day_is_in_no_other_month_than_one_that_stands_by_itself(language: str):
    notes = {
        "ru": ["{m}", "Месяц: {m}", "на {m}", "в начале {of}", "в {in_}", "Обе даты в {in_}"],
        "en": ["{m}", "Month: {m}", "of {m}", "early {m}", "in {m}", "Both days are in {m}"],
    }
    choices = {
        "ru": ["Когда соберёмся? {a}-го или {b}-го", "Когда?\n1. {a}-го\n2. {b}-го\n"],
        "en": ["the {a}th or the {b}th", "When?\n1. the {a}th\n2. the {b}th\n"],
    }
    for random, now, day in list_cases():
        now = now.replace(day=1)  # noqa: PLW2901 - the day is still ahead in this month too
        name = format_date(day, "LLLL", language)
        of = format_date(day, "MMMM", language)
        number = {"ru": f"{day.day}-го", "en": f"the {day.day}th"}[language]
        weekday = format_date(now + timedelta(days=2), "E", language)
        texts = [("poll", each.format(a=day.day, b=day.day + 1)) for each in choices[language]]
        for job, shape in ONE_TIME[language].items():
            texts.append((job, shape.format(f"{random.choice([number, weekday])} 11:00")))
        for job, days in texts:
            note = random.choice(notes[language]).format(m=name, of=of, in_=f"{of[:-1]}е")
            text = random.choice([f"{days}\n{note}", f"{note}\n{days}"])
            second = day + timedelta(days=1)
            right = [date_title(day), date_title(second)] if job == "poll" else at(day, 11)
            assert read(job, text, now) in (ASKED, right), text


@pytest.mark.parametrize(
    ("job", "text"),
    [
        ("poll", "Когда соберёмся? 9-го или 10-го\nв марте"),
        ("poll", "the 9th or the 10th\nin March"),
        ("poll", "the 9th or the 10th\nMay"),
        ("poll", "Ответьте до 5 февраля\nКогда? 9-го или 10-го\nв марте"),
        ("poll", "В марте или в апреле\nКогда? 9-го или 10-го"),
        ("poll", "В марте 2028\nКогда? 9-го или 10-го"),
        ("meeting", "Board on the 9th at 10:00. It is in March."),
        ("meeting", "Совет в марте\nво вторник в 10:00"),
        ("vote", "1. Утвердить смету\n2. Принять отчёт\nГолосуем до 9-го\nв марте"),
    ],
)
def test_a_month_that_stands_apart_from_the_days_is_not_passed_over(job: str, text: str):
    assert read(job, text) == ASKED


def test_a_month_by_itself_leaves_the_days_in_it_and_the_deadline_for_answers():
    titles = [date_title(date(2027, 2, day)) for day in (9, 10)]
    assert read("poll", "Когда? 9-го или 10-го\nв феврале") == titles
    form, answers, _key = JOBS["poll"]
    text = "В марте\nКогда? 9-го или 10-го\nОтветьте до пятницы"
    reading = read_checked(NO_REQUEST, form, text, ParseContext(answers, NOW), NOW)
    assert not reading.doubts


@pytest.mark.parametrize(
    "plan", ["В марте:\nАльфа — 9-го\nБета — 10-го", "Alpha — the 9th\nBeta — the 10th\nin March"]
)
def test_a_milestone_is_in_no_other_month_than_one_on_a_line_of_its_own(plan: str):
    assert all(not row.due or row.due.month == 3 for row in read_rows(plan, NOW))


def test_each_month_of_a_plan_holds_for_the_rows_below_it():
    plan = "Февраль:\nАльфа — 9-го\nМарт:\nБета — 10-го\nГамма — 2 апреля"
    dues = {row.title: row.due for row in read_rows(plan, NOW) if row.title}
    assert dues == {"Альфа": date(2027, 2, 9), "Бета": None, "Гамма": date(2027, 4, 2)}
