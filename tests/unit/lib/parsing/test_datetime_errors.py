"""Error messages and suggestions for invalid dates and times."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from functools import partial
from zoneinfo import ZoneInfo

import pytest

from bot.framework.i18n import Language, Translator, refusal_text
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime
from bot.lib.refusal import Refusal

NSK = ZoneInfo("Asia/Novosibirsk")
MOSCOW = ZoneInfo("Europe/Moscow")
FRIDAY = datetime(2016, 7, 1, 12, 0, tzinfo=NSK)
to_datetime = partial(parse_future_datetime, now=FRIDAY, zone=NSK)
to_date = partial(parse_future_date, now=FRIDAY, zone=NSK)
TEXTS = Translator(NSK)

MessageAndSuggestion = tuple[str, str | None]


def message_and_suggestion(
    parse: Callable[[str], object], text: str, language: Language = Language.RU
) -> MessageAndSuggestion:
    with pytest.raises(Refusal) as caught:
        parse(text)
    return TEXTS.to_plain_text(refusal_text(caught.value), language), caught.value.suggestion


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        ("в 10", "Это время уже прошло: 1 июля 2016 г., пятница, 10:00", "02.07.2016 10:00"),
        ("11:30", "Это время уже прошло", "02.07.2016 11:30"),
        ("сегодня в 10", "Это время уже прошло", "02.07.2016 10:00"),
        ("в пятницу в 10", "Это время уже прошло", "08.07.2016 10:00"),
        ("в эту среду в 15", "прошло: 29 июня 2016 г., среда, 15:00", "06.07.2016 15:00"),
        ("1 числа в 10", "Это время уже прошло", "01.08.2016 10:00"),
        ("1 июля 10:00", "Это время уже прошло", "01.07.2017 10:00"),
        ("12:00", "Это время уже прошло", "02.07.2016 12:00"),
        ("01.07.2016 10:00", "которые ещё впереди", None),
        ("вчера в 10", "прошло: 30 июня 2016 г., четверг, 10:00 (НСК). Напишите день", None),
        ("05.07.2015 10:00", "прошло: 5 июля 2015 г., воскресенье, 10:00 (НСК)", None),
        ("через 0 минут", "Это время уже прошло", None),
    ],
)
def test_a_time_that_has_passed_is_refused(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert fragment in message
    assert actual_suggestion == suggestion


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("31 июня 10:00", "Такой даты нет: в июне 2017 года 30 дней, а вы ввели 31."),
        ("29 февраля 10:00", "Такой даты нет: в феврале 2017 года 28 дней, а вы ввели 29."),
        ("29.02.2018 10:00", "Такой даты нет: в феврале 2018 года 28 дней, а вы ввели 29."),
        ("0 июля 10:00", "Такой даты нет: в июле 2017 года 31 день, а вы ввели 0."),
        ("32 числа в 10", "Такой даты нет: в июле 2016 года 31 день, а вы ввели 32."),
        ("05.13.2016 10:00", "Месяца с номером 13 нет."),
        ("13/13 10:00", "Месяца с номером 13 нет."),
        ("05.07.2116 10:00", "Проверьте год: 2116."),
        ("05.07.0216 10:00", "Проверьте год: 216."),
        ("через 20 лет в 10", "Проверьте год: 2036."),
        ("завтра в 25:00", "Такого времени не бывает: в 25:00."),
        ("завтра в 10:61", "Такого времени не бывает: в 10:61."),
        ("завтра в 20 утра", "Такого времени не бывает: в 20 утра."),
        ("завтра в 24:30", "Такого времени не бывает: в 24:30."),
        ("завтра 10:00 UTC+25", "Такого времени не бывает: UTC+25."),
    ],
)
def test_nonexistent_date_or_time_is_refused(text, fragment):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert message.startswith(fragment)
    assert actual_suggestion is None


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        ("05/07 10:00", "двояко: 5 июля 2016 г. или 7 мая 2017 г.", "05.07.2016 10:00"),
        ("05/07", "двояко: 5 июля 2016 г. или 7 мая 2017 г. Напишите дату", None),
        ("в следующую субботу в 10", "9 июля 2016 г. или 2 июля 2016 г.", "09.07.2016 10:00"),
        ("через день в 10", "3 июля 2016 г. или 2 июля 2016 г.", "03.07.2016 10:00"),
        ("в пятницу", "«пятницу» можно понять двояко", None),
        ("7", "Непонятно, что значит «7»: день, час или год.", "01.07.2016 19:00"),
        ("5 июля 16", "Непонятно, что значит «16»", "05.07.2016 16:00"),
        ("5 июля 7", "Непонятно, что значит «7»", "05.07.2016 19:00"),
        ("пт 15", "Непонятно, что значит «15»", "01.07.2016 15:00"),
        ("завтра в 7", "«в 7» — это 07:00 или 19:00?", "02.07.2016 19:00"),
        ("завтра в час", "«в час» — это 01:00 или 13:00?", "02.07.2016 13:00"),
        ("завтра в полночь", "Полночь бывает в начале дня и в его конце", "03.07.2016 00:00"),
        ("завтра в 24:00", "Полночь бывает в начале дня и в его конце", "03.07.2016 00:00"),
        ("в 12 ночи", "Полночь бывает в начале дня и в его конце", "02.07.2016 00:00"),
        ("вчера в полночь", "Напишите дату и 00:00 (начало дня) или 23:59", None),
    ],
)
def test_ambiguous_input_is_refused(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert fragment in message
    assert actual_suggestion == suggestion


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        ("завтра", "день без времени: 2 июля 2016 г.", None),
        ("через 2 недели", "день без времени: 15 июля 2016 г.", None),
        ("05.07", "день без времени: 5 июля 2016 г.", None),
        ("5 июня", "день без времени: 5 июня 2017 г.", None),
        ("завтра вечером", "день без времени: 2 июля 2016 г.", None),
        ("сегодня", "день без времени: 1 июля 2016 г.", None),
        ("сегодня утром", "Напишите день и время вместе", None),
    ],
)
def test_a_day_without_a_time_asks_for_the_time(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert fragment in message
    assert actual_suggestion == suggestion


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        ("30 июня 10:00", "уже прошла. Это 30 июня 2017 г.?", "30.06.2017 10:00"),
        ("5 января 10:00", "уже прошла", "05.01.2017 10:00"),
    ],
)
def test_a_date_without_a_year_that_is_far_off_is_refused(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert fragment in message
    assert actual_suggestion == suggestion


def test_a_date_without_a_year_late_in_this_year_is_refused_in_spring():
    march = datetime(2016, 3, 1, 12, tzinfo=NSK)
    message, actual_suggestion = message_and_suggestion(
        partial(parse_future_date, now=march, zone=NSK), "20 декабря"
    )
    assert message == "20 декабря 2016 г., верно?"
    assert actual_suggestion == "20.12.2016"


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        (
            "5 июля, пятница, 10:00",
            "Не сходится: «пятница» и 5 июля 2016 г. (вторник).",
            "05.07.2016 10:00",
        ),
        ("через неделю в среду в 10", "«среду» и 8 июля 2016 г. (пятница)", "08.07.2016 10:00"),
        ("в эту пятницу 15 июля 15:00", "«эту пятницу» и 15 июля 2016 г.", "15.07.2016 15:00"),
        ("вчера, понедельник, 10:00", "Проверьте дату и напишите ещё раз", None),
    ],
)
def test_weekday_that_contradicts_the_date_is_refused(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert fragment in message
    assert actual_suggestion == suggestion


@pytest.mark.parametrize("text", ["24.07.2016 02:30", "24 июля 2:30 ночи", "24.07 в 02.30"])
def test_time_skipped_by_a_clock_change_is_refused(text):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert message.startswith(
        "02:30 в этот день не наступит: часы переводят вперёд (24 июля 2016 г.)."
    )
    assert actual_suggestion == "24.07.2016 03:30"


def test_times_next_to_a_clock_change_are_accepted():
    assert to_datetime("24.07.2016 01:59").isoformat() == "2016-07-24T01:59:00+06:00"
    assert to_datetime("24.07.2016 03:00").isoformat() == "2016-07-24T03:00:00+07:00"


def test_repeated_hour_is_refused_and_suggested_with_an_offset():
    now = datetime(2014, 10, 20, 12, tzinfo=MOSCOW)
    parse = partial(parse_future_datetime, now=now, zone=MOSCOW)
    message, actual_suggestion = message_and_suggestion(parse, "26.10.2014 01:30")
    assert message.startswith("01:30 в этот день наступит дважды: часы переводят назад")
    assert actual_suggestion == "26.10.2014 01:30 UTC+0400"
    assert parse(actual_suggestion).isoformat() == "2014-10-26T01:30:00+04:00"


@pytest.mark.parametrize(
    "text",
    [
        "скоро",
        "завтра <b>в</b> 10",
        "завтра в 10-15",
        "с 10 до 12 августа",
        "в сентябре в 10",
        "завтра послезавтра в 10",
        "5 июля 16 10:00",
        "на следующей неделе в 10",
        "5 июля на следующей неделе в 10",
        "через час завтра",
        "через час в 10",
        "утром",
        "мск",
        "-",
        "٥ июля 10:00",
    ],
)
def test_input_that_is_not_fully_parsed_is_refused(text):
    message, actual_suggestion = message_and_suggestion(to_datetime, text)
    assert message.startswith(f"Не получилось понять день и время: {text}. Напишите число,")
    assert actual_suggestion is None


def test_an_empty_answer_and_a_long_one_are_refused():
    assert message_and_suggestion(to_datetime, " \u200b")[0].startswith("Ответ пуст.")
    assert message_and_suggestion(to_date, "завтра " * 20)[0].startswith("Ответ слишком длинный")


@pytest.mark.parametrize(
    ("text", "fragment", "suggestion"),
    [
        ("5 июля 14:00", "Здесь нужен только день, без времени.", "05.07.2016"),
        ("завтра утром", "Здесь нужен только день, без времени.", "02.07.2016"),
        ("вчера в 10", "Здесь нужен только день, без времени. Напишите его ещё раз.", None),
        ("вчера", "Этот день уже прошёл: 30 июня 2016 г. Напишите сегодняшний", None),
        ("01.06.2016", "Этот день уже прошёл: 1 июня 2016 г.", None),
        ("в эту среду", "Этот день уже прошёл: 29 июня 2016 г.", "06.07.2016"),
        ("в пятницу", "двояко: 8 июля 2016 г. или 1 июля 2016 г.", "08.07.2016"),
        ("05/07/2016", "двояко: 5 июля 2016 г. или 7 мая 2016 г.", "05.07.2016"),
        ("10:00", "Не получилось понять день: 10:00.", None),
        ("через час", "Не получилось понять день: через час.", None),
        ("на следующей неделе", "Не получилось понять день", None),
    ],
)
def test_invalid_date_only_input_is_refused_with_a_reason(text, fragment, suggestion):
    message, actual_suggestion = message_and_suggestion(to_date, text)
    assert fragment in message
    assert actual_suggestion == suggestion


@pytest.mark.parametrize(
    ("text", "fragment"),
    [
        ("10:00", "That time has already passed: "),
        (
            "05/07 10am",
            "“05/07” could mean 5 July 2016 or 7 May 2017. If you meant the first (05.07",
        ),
        ("next Saturday 10am", "“next saturday” could mean 9 July 2016 or 2 July 2016."),
        (
            "tomorrow at 7",
            "Does “at 7” mean 07:00 or 19:00? If you meant 02.07.2016 19:00, confirm;",
        ),
        ("midnight", "Midnight could be the beginning or the end of the day."),
        ("tomorrow", "The time is missing: 2 July 2016."),
        (
            "5 July, Friday, 10am",
            "The day of the week does not match: “friday”, but 5 July 2016 is a Tuesday.",
        ),
        ("soon", "This day and time could not be read: soon. Enter the day,"),
    ],
)
def test_errors_are_translated_into_english(text, fragment):
    assert message_and_suggestion(to_datetime, text, Language.EN)[0].startswith(fragment)
