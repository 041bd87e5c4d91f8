"""The Russian and English words of dates and times, such as «в пятницу в 10 утра», "Friday 10am".

All words are in lower case and spell ё as е. A Russian word is listed in each grammatical case in
which people type it, and its English counterparts follow it.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from typing import TypeVar

_Meaning = TypeVar("_Meaning")


class Week(StrEnum):
    """The week that a word before a weekday points to."""

    LAST = "last"
    THIS = "this"
    NEXT = "next"
    NEAREST = "nearest"


class DurationUnit(StrEnum):
    """The units to which all durations are reduced: a week is 7 days, and a year 12 months."""

    MINUTE = "minute"
    DAY = "day"
    MONTH = "month"


def _expand_synonyms(meanings: Mapping[str, _Meaning]) -> dict[str, _Meaning]:
    """Turn {"may|мая": 5} into {"may": 5, "мая": 5}."""
    by_word = {}
    for synonyms, meaning in meanings.items():
        by_word.update(dict.fromkeys(synonyms.split("|"), meaning))
    return by_word


# Words and their meanings

MONTHS = _expand_synonyms(
    {
        "января|январь|янв|january|jan": 1,
        "февраля|февраль|фев|февр|february|feb": 2,
        "марта|март|мар|march|mar": 3,
        "апреля|апрель|апр|april|apr": 4,
        "мая|май|may": 5,
        "июня|июнь|июн|june|jun": 6,
        "июля|июль|июл|july|jul": 7,
        "августа|август|авг|august|aug": 8,
        "сентября|сентябрь|сен|сент|september|sep|sept": 9,
        "октября|октябрь|окт|october|oct": 10,
        "ноября|ноябрь|ноя|нояб|november|nov": 11,
        "декабря|декабрь|дек|december|dec": 12,
    }
)
"""The number of each month, by its name or abbreviation."""

MONTHS_IN_ANY_CASE = MONTHS | _expand_synonyms(
    {
        "январе|январю": 1,
        "феврале|февралю": 2,
        "марте|марту": 3,
        "апреле|апрелю": 4,
        "мае|маю": 5,
        "июне|июню": 6,
        "июле|июлю": 7,
        "августе|августу": 8,
        "сентябре|сентябрю": 9,
        "октябре|октябрю": 10,
        "ноябре|ноябрю": 11,
        "декабре|декабрю": 12,
    }
)
"""The same with the cases that a month has without a day: «в мае» (in May), «к маю» (by May)."""

WEEKDAYS = _expand_synonyms(
    {
        "понедельник|понедельника|понедельнику|пн|monday|mon": 0,
        "вторник|вторника|вторнику|вт|tuesday|tues|tue": 1,
        "среда|среду|среды|среде|ср|wednesday|wed|weds": 2,
        "четверг|четверга|четвергу|чт|thursday|thurs|thur|thu": 3,
        "пятница|пятницу|пятницы|пятнице|пт|friday|fri": 4,
        "суббота|субботу|субботы|субботе|сб|saturday|sat": 5,
        "воскресенье|воскресенья|воскресенью|вс|sunday|sun": 6,
    }
)
"""The number of each day of the week. Monday is 0, as in `date.weekday`."""

WEEK_QUALIFIERS = _expand_synonyms(
    {
        "эту|этот|это|этой|this": Week.THIS,
        "следующую|следующий|следующее|следующей|следующего|следующему|след": Week.NEXT,
        "будущей|next": Week.NEXT,
        "прошлую|прошлый|прошлое|last": Week.LAST,
        "ближайшую|ближайший|ближайшее|ближайшей|ближайшего|ближайшему|coming": Week.NEAREST,
    }
)
"""The words that say which week is meant, as in "next Friday"."""

DAY_OFFSETS = _expand_synonyms(
    {
        "позавчера": -2,
        "вчера|yesterday": -1,
        "сегодня|today": 0,
        "завтра|tomorrow|tmrw": 1,
        "послезавтра|day after tomorrow": 2,
    }
)
"""The days from today. «Позавчера» is the day before yesterday."""

DURATION_UNITS = _expand_synonyms(
    {
        "минуту|минуты|минут|мин|minute|minutes|mins|min": (DurationUnit.MINUTE, 1),
        "полчаса|half an hour": (DurationUnit.MINUTE, 30),
        "час|часа|часов|hour|hours": (DurationUnit.MINUTE, 60),
        "полтора часа|1.5 часа|hour and a half|1.5 hours": (DurationUnit.MINUTE, 90),
        "сутки|суток": (DurationUnit.DAY, 1),
        "fortnight": (DurationUnit.DAY, 14),
        "день|дня|дней|day|days": (DurationUnit.DAY, 1),
        "неделя|неделю|недели|недель|week|weeks": (DurationUnit.DAY, 7),
        "месяц|месяца|месяцев|month|months": (DurationUnit.MONTH, 1),
        "полгода|half a year": (DurationUnit.MONTH, 6),
        "год|года|лет|year|years": (DurationUnit.MONTH, 12),
    }
)
"""The length of each unit of time, as (smaller unit, how many of them)."""

NUMBER_WORDS = _expand_synonyms(
    {
        "один|одну|одна|a|an|one": 1,
        "два|две|two": 2,
        "три|three": 3,
        "четыре|four": 4,
        "пять|five": 5,
        "шесть|six": 6,
        "семь|seven": 7,
        "восемь|eight": 8,
        "девять|nine": 9,
        "десять|ten": 10,
        "одиннадцать|eleven": 11,
        "двенадцать|twelve": 12,
    }
)
"""The numbers that people spell out, as in "in two weeks"."""

ORDINAL_STEMS = _expand_synonyms(
    {
        "перв|first|i": 1,
        "втор|second|ii": 2,
        "трет|third|iii": 3,
        "четверт|fourth|iv": 4,
        "пят": 5,
        "шест": 6,
        "седьм": 7,
        "восьм": 8,
        "девят": 9,
        "десят": 10,
        "одиннадцат": 11,
        "двенадцат": 12,
    }
)
"""The ordinals of quarters, and of hours in «половина второго», which is half past one."""

DAY_ORDINAL_STEMS = _expand_synonyms(
    {
        "перв|first": 1,
        "втор|second": 2,
        "трет|third": 3,
        "четверт|fourth": 4,
        "пят|fifth": 5,
        "шест|sixth": 6,
        "седьм|seventh": 7,
        "восьм|eighth": 8,
        "девят|ninth": 9,
        "десят|tenth": 10,
        "одиннадцат|eleventh": 11,
        "двенадцат|twelfth": 12,
        "тринадцат|thirteenth": 13,
        "четырнадцат|fourteenth": 14,
        "пятнадцат|fifteenth": 15,
        "шестнадцат|sixteenth": 16,
        "семнадцат|seventeenth": 17,
        "восемнадцат|eighteenth": 18,
        "девятнадцат|nineteenth": 19,
        "двадцат|twentieth": 20,
        "тридцат|thirtieth": 30,
    }
)
"""The days of a month in words. One of TENS may stand before them."""

TENS = _expand_synonyms({"двадцать|twenty": 20, "тридцать|thirty": 30})
CLOCK_WORDS = (
    {f"{stem}ь": number for stem, number in DAY_ORDINAL_STEMS.items() if stem.endswith("надцат")}
    | TENS
    | _expand_synonyms({"fifteen": 15, "сорок|forty": 40, "пятьдесят|fifty": 50})
)
"""The larger numbers of «в шестнадцать сорок» and "at ten thirty"."""

PARTS_OF_DAY = _expand_synonyms(
    {
        "утра|утром": frozenset(range(3, 12)),
        "дня|днем|afternoon": frozenset(range(12, 18)),
        "вечера|вечером|evening": frozenset(range(16, 24)),
        "ночи|ночью|night": frozenset({22, 23, *range(6)}),
        "morning": frozenset(range(1, 12)),
        "am": frozenset(range(12)),
        "pm": frozenset(range(12, 24)),
    }
)
"""The hours (0 to 23) that each word can refer to. «Утра» and «утром» mean "in the morning"."""

ZONES = _expand_synonyms(
    {
        "нск|nsk|новосибирск|новосибирску|новосибирскому|novosibirsk": "Asia/Novosibirsk",
        "мск|msk|москва|москве|московское|московскому|moscow": "Europe/Moscow",
        "екб|екатеринбург|екатеринбургу|екатеринбургскому|yekaterinburg": "Asia/Yekaterinburg",
        "лондон|лондону|лондонскому|london|uk|bst": "Europe/London",
        "берлин|берлину|берлинскому|berlin|paris|brussels|cet|cest": "Europe/Berlin",
        "new york|eastern|et|est|edt": "America/New_York",
    }
)
"""The time zones that people name, by a city, its adjective or an abbreviation."""
MOSCOW = "мск|msk"
MOSCOW_UTC_HOURS = 3

ONE_O_CLOCK = "час"
"""The word "hour". Without a number, «в час» means "at one o'clock"."""
EVERY_OTHER_DAY = "через день"
"""Literally "in a day", which some people mean as tomorrow and others as the day after."""

# Alternatives for regular expressions. Each must be put into a group before use.

BEFORE_DATE = "во?|на|ко?|до|on|by|at|for"
"""The prepositions before a date: «в» (on), «на» (for), «к» (by), «до» (until)."""
BEFORE_TIME = "во?|ко?|до|на|at|by|for|@"
"""The same before a time of day."""
ONLY_BEFORE_TIME = "во?|с|at|from|@"
"""The prepositions after which a number is certainly a time: «в» (at), «с» (from)."""
AT = "во?|at"
FROM = "с|from"
UNTIL = "до|по|to|till|until"
NOT_LATER_THAN = "до|ко?|by"
"""The prepositions of BEFORE_DATE and BEFORE_TIME that make it a limit: "until", "by"."""
IN_DURATION = "через|in"
"""The preposition of "in two weeks"."""
BEFORE_WEEK = "на|of"
"""The preposition of «в среду на этой неделе», "Wednesday of this week"."""
BEFORE_ZONE = "по"
"""The preposition of «по мск», "by Moscow time"."""
AT_AFTER_YEAR = "в"
"""The "at" that is often typed without a space before it: «5 июля 2016г.в 10:00»."""

THIS_OR_NEXT = "этой|следующей|след|будущей|this|next"
"""The entries of WEEK_QUALIFIERS that can stand before WEEK."""
WEEK = "неделе|week"
LOCAL_TIME = "время местное|по местному(?: времени)?|местного времени|local time"
PADDING = (
    r"начало|starting|(?:дата|время|когда|date|time|when) ?(?=:)|давай(?:те)?|let'?s say|how about"
    r"|ровно|sharp|примерно|ориентировочно|включительно|each|as well|also|тоже|также"
    rf"|{LOCAL_TIME}"
)
"""Labels and words that change no date: "start", "let us", "sharp", "inclusive", "local time"."""
ZONE_TIME = "время|времени|time"
"""The word "time" beside the name of a zone."""
HALF_TO_HOUR = "половин[аеуы] |пол[ -]?"
"""The start of «в половине второго» and «полвторого», literally "half of the second"."""
ORDINAL_ENDING = "ь?(?:ого|его|ому|ему|ый|ой|ий|ом|ем|ое|е)"
"""What follows one of the Russian ORDINAL_STEMS."""
FOR_DURATION = "на|for"
"""The preposition of "for two hours"."""
FOR_DAYS = "на (?:[2-4]|два|три|четыре) дня"
"""The words "for two days", which can also mean "to 2 pm"."""
BEFORE_PERIOD = "во?|ко?|до|на|in|by|for|during"
"""The prepositions before a month or a quarter."""
END_OF = "кон(?:ец|ца|цу|це)|(?:the )?end(?: of)?(?: the)?"
"""The words "the end of"."""
QUARTER = "кв(?:артал[аеу]?)?|quarter"
HALF_YEAR = "полугоди[еияю]|half"
THIS_MONTH = "месяца|month"
"""What follows END_OF in "by the end of the month"."""
THIS_YEAR = "года|year"
LATER = "по[зж]же|позднее|попозже|вперед|later"
EARLIER = "раньше|пораньше|earlier|sooner"
NOON = "полдень|noon|midday"
MIDNIGHT = "полночь|midnight"
AM_OR_PM = r"[ap]\.?m|утра|дня|вечера"
"""The words that follow an hour: in the morning, in the afternoon, in the evening."""

RUSSIAN_ORDINAL_ENDING = "го|е|ое|му"
"""The endings of «5-го» and «5-е», which both mean "5th"."""
GENITIVE_ORDINAL_ENDING = "го"
"""The only one of them that is used in the date of a document."""
ENGLISH_ORDINAL_ENDING = "st|nd|rd|th"
DAY_OF_MONTH = "числ(?:а|о|у)"
"""The word for a day of the month: «5 числа» is "on the 5th"."""

YEAR = "года|год|г"
"""The word "year", which follows the number, and its abbreviation."""
YEAR_IN_A_DATE = "года|г"
"""Only the forms of YEAR that are correct after a day and a month."""
YEAR_WITH_FULL_STOP = r"года|год|г\.?"
YEAR_LETTER = "г"
"""The first letter of every form of YEAR."""

O_CLOCK = "часов|часа|час|ч|o.?clock"
RUSSIAN_HOURS = "ч(?:ас(?:а|ов)?)?"
"""The word "hours" and its abbreviation, as in «10:00 часов»."""
HOUR_LETTER = "ч"
"""The "h" of «10ч30», which is 10:30."""
MINUTES_TO_HOUR = "(?:five|ten) to"
"""What may be minutes before an hour, or else the start of a range: "ten to eleven"."""
MINUTES = "мин(?:уты|ут)?"
"""The word "minutes" and its abbreviation."""

LONG_DATE_PATTERNS = {"ru": "d MMMM y 'г'.", "en": "d MMMM y"}
"""The CLDR pattern of a full date, by language. In Russian «г.», short for "year", ends it."""
TABLE_DATE_PATTERNS = {"ru": "dd.MM.y", "en": "d MMM y"}
"""The same for a narrow column."""
