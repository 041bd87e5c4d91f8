"""Turns the dates of a message into input for a form's question: a start, a deadline, a move.

Each function fills a `Reading` only if the words have one meaning, and otherwise makes offers.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import cast
from zoneinfo import ZoneInfo

from bot.lib.parsing.date_tokens import SHIFT, tokenise
from bot.lib.parsing.datetimes import (
    add_duration,
    parse_duration,
    parse_future_date,
    parse_period,
)
from bot.lib.parsing.sentences import (
    CUT,
    DAY_SPAN,
    DateWords,
    Reading,
    Sentence,
    is_filler,
    list_dates,
    repeat_months,
    says,
    to_sentences,
)
from bot.lib.parsing.text import strip_list_markers
from bot.lib.parsing.text_folding import fold_case
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.dates import FROM

_MAX_OFFERS = 3
_MAX_SPANS = 3
_INSTEAD_OF_CUT = rf"(?i)\b(?:{words.INSTEAD_OF}) {CUT}"


def resolve(text: str, now: datetime, day: date | None = None) -> tuple[list[str], bool]:
    """Return what a date's words can mean, as "05.07.2016" or "05.07.2016 10:00-12:00".

    Args:
        now: The present, in the cluster's zone.
        day: The day of an hour that comes without one.

    Returns:
        The future readings, and whether they are certain.
    """
    zone = cast("ZoneInfo", now.tzinfo)
    try:
        if "time" not in tokenise(text):
            return [f"{parse_future_date(text, now, zone):%d.%m.%Y}"], True
        start, end = parse_period(text, now, zone, default_day=day)
    except Refusal as refusal:
        return _list_suggested(refusal), False
    if start <= now:
        return [], False
    until = f"-{end:%H:%M}" if end else ""
    return [f"{start:%d.%m.%Y %H:%M}{until}"], True


def _list_suggested(refusal: Refusal) -> list[str]:
    """Return the readings of an ambiguous date. A past one is not taken for next year's."""
    if refusal.suggestion is None or refusal.key == "date-date-passed":
        return []
    readings = [refusal.suggestion]
    if other := refusal.details.get("other"):
        readings.append(f"{other:%d.%m.%Y}{refusal.suggestion[len('05.07.2016') :]}")
    return readings


def list_coming(sentences: Sequence[Sentence], now: datetime) -> list[DateWords]:
    """Return the dates that have not been taken, without past days and impossible ones."""
    return [
        each for each in list_dates(sentences) if not each.has_day or resolve(each.text, now)[0]
    ]


def take_moment(
    dates: Sequence[DateWords], now: datetime, day: date | None = None
) -> tuple[list[str], bool]:
    """Read dates as the parts of one moment, like "3 March" and "10:00". Arguments as `resolve`.

    The grammar takes one day and one hour. If two compete, each pair is a doubtful reading. So is
    "11:00 London", where the city may be the place. An hour in an unknown zone is not read.
    """
    joined = " ".join(dict.fromkeys(each.text for each in dates))
    tokens = tokenise(joined)
    readings, is_sure = resolve(joined, now, day)
    if not tokens:
        hours = [
            each.tokens["time"] + f" {each.tokens.get('part', '')}"
            for each in dates
            if each.has_hour
        ]
        for each in dates[:_MAX_OFFERS]:
            pairs = [each.text] if each.has_hour else [f"{each.text} {hour}" for hour in hours]
            for text in pairs[:_MAX_OFFERS] or [each.text]:
                readings += resolve(text, now, day)[0]
    if any(says(rf"^\W*(?:{words.OTHER_ZONE})", each.after) for each in dates):
        return [reading.split()[0] for reading in readings], is_sure
    for each in dates if readings else ():
        each.take()
    is_city = says(r"^\w{5,}$", tokens.get("zone", ""))
    return readings[:_MAX_OFFERS], is_sure and not is_city


def read_deadline(
    reading: Reading, key: str, last: DateWords, now: datetime, *, is_sure: bool
) -> None:
    """Read a deadline, and take its clause if that only asks for an answer."""
    readings, is_certain = resolve(last.text, now)
    reading.add(key, readings, is_sure=is_sure and is_certain)
    if says(f"{words.CLOSING}|{words.REPLY}", last.clause):
        last.sentence.take(f"{last.clause} {last.text}")
    last.take()


def read_closing(reading: Reading, key: str, sentences: Sequence[Sentence], now: datetime) -> None:
    """Read until when people answer or vote. A date within the question itself is left there."""
    for each in reversed(list_coming(sentences, now)):
        lead = each.before.rpartition(": ")[2]
        is_limit = each.is_limit or says(f"{words.ENDING}|{words.DUE_LABEL}", lead)
        is_about_answers = says(words.CLOSING, f"{lead} {each.after}")
        stands_apart = each.sentence is not sentences[0] or is_filler(each.clause + each.after)
        if is_limit and "?" not in each.after and (is_about_answers or stands_apart):
            read_deadline(reading, key, each, now, is_sure=each.has_day)
            return


def read_choice_of_dates(sentences: Sequence[Sentence], now: datetime) -> tuple[list[str], bool]:
    """Take the coming dates that a poll offers, and say whether they are certain.

    An hour or a week that is said once is common to all: "2, 3 or 4 February, 11 am each". Further
    hours are on the day before them: "12 May at 10, at 13 or at 16".
    """
    dates = list_coming(sentences, now)
    hours = [each.tokens for each in dates if each.has_hour]
    common = {}
    for each in dates:
        if "week" in each.tokens:
            common["week"] = f"{each.tokens['week']} week"
    if len(hours) == 1:
        common["time"] = f"{hours[0]['time']} {hours[0].get('part', '')}"
    options: list[str] = []
    is_sure = True
    for each in dates:
        text = each.text
        for kind, shared in common.items():
            if kind not in each.tokens:
                text += f" {shared}"
        if not each.has_day:
            text = f"{options[-1].split()[0]} {text}" if options and len(hours) > 1 else ""
        if text:
            readings, is_certain = resolve(text, now)
            options += readings[:1]
            is_sure &= is_certain
        each.take()
    is_sure &= not any(says(r"\b\d\d?\b", each.sentence.rest) for each in dates)  # a number is left
    return options, is_sure and len({" " in option for option in options}) == 1


def _list_days(span: re.Match[str]) -> str:
    """Turn "6–8" into "6, 7, 8"."""
    days = range(int(span["first"]), int(span["last"]))
    return ", ".join(map(str, [*days, span["last"]]))


def split_choice_of_dates(lines: Sequence[str]) -> list[Sentence]:
    """Return the sentences of a text in which several days may share a month or a week."""
    text = DAY_SPAN.sub(_list_days, "\n".join(strip_list_markers(lines)), count=_MAX_SPANS)
    texts = [repeat_months(line, also_after_commas=True) for line in text.splitlines()]
    return to_sentences(texts)


def read_move(
    sentences: Sequence[Sentence], now: datetime, old: datetime
) -> tuple[list[str], bool]:
    """Return where words move something that is at `old`, as `resolve` does.

    A day without an hour stays so. The old date, which people often repeat, is passed over.
    """
    moved, has_direction = _take_shift(sentences, old)
    new = []
    for each in list_coming(sentences, now):
        base = max(now, old - timedelta(days=1)) if each.tokens.keys() == {"weekday"} else now
        readings = resolve(each.text, base, old.date())[0]
        is_former = each.has_day and says(rf"\b(?:{FROM})$", each.before)
        is_former |= says(rf"\b(?:{words.INSTEAD_OF})$", each.before)
        if is_former or readings[:1] in ([f"{old:%d.%m.%Y}"], [f"{old:%d.%m.%Y %H:%M}"]):
            each.take()
            each.sentence.rest = re.sub(_INSTEAD_OF_CUT, CUT, each.sentence.rest)
        elif not says(words.REPLY, each.clause):
            new.append(each)
    if moved != old and not new:
        return [f"{moved:%d.%m.%Y %H:%M}"], has_direction
    readings, is_sure = take_moment(new, now, moved.date())
    # "Friday" or "the 17th" may be counted from the old date as well as from today.
    keys = set().union(*(each.tokens for each in new))
    bases = []
    if "number" in keys:
        bases = [old.replace(day=1)]
    elif keys & {"weekday", "date", "qualifier"} == {"weekday"}:
        bases = [old.replace(hour=23, minute=59), old - timedelta(days=old.weekday() + 1)]
    from_old = [text for base in bases for text in take_moment(new, max(base, now))[0]]
    distinct = list(dict.fromkeys([*from_old, *readings]))
    return distinct[:_MAX_OFFERS], is_sure and len(distinct) == 1


def _take_shift(sentences: Sequence[Sentence], old: datetime) -> tuple[datetime, bool]:
    """Return the time that "an hour later" or «на неделю» gives, and whether it says which way."""
    for sentence in sentences:
        match = SHIFT.search(fold_case(sentence.rest))
        if match and (
            match["later"] or match["earlier"] or (" " in match[0] and not sentence.dates)
        ):
            sentence.rest = sentence.rest[: match.start()] + CUT + sentence.rest[match.end() :]
            unit, amount = parse_duration(match.groupdict())
            if says(words.BROUGHT_FORWARD, sentence.text):
                return add_duration(old, unit, -amount), True
            return add_duration(old, unit, amount), says(words.PUT_OFF, sentence.text)
    return old, False
