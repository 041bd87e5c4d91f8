"""What the whole of a message says about each of its dates (product rule 6).

A reader looks at one date at a time. These checks look at all of them: the zone of her hours, the
months that she names, the words that put an hour in doubt, and the day on which she wrote.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import cached_property, lru_cache
from typing import cast
from zoneinfo import ZoneInfo

from bot.lib.parsing.clauses import (
    is_filler,
    is_only_about_answers,
    is_quoted,
    list_content_words,
    split_clauses,
)
from bot.lib.parsing.date_tokens import any_of, tokenise
from bot.lib.parsing.datetimes import (
    is_minutes_from_now,
    list_possible_days,
    parse_future_datetime,
    refusal_with_suggestion,
)
from bot.lib.parsing.day_lists import list_backward_days
from bot.lib.parsing.item_lists import split_lines
from bot.lib.parsing.patterns import says, search
from bot.lib.parsing.sentences import DateWords, Sentence, list_dates, split_sentences, to_sentences
from bot.lib.parsing.spoken_dates import (
    is_in_unknown_zone,
    lend_month,
    list_later_months,
    resolve,
    split_choice_of_dates,
)
from bot.lib.parsing.text import has_list_marker
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import dates as date_words
from bot.lib.vocabulary import reading as words

_NUMBER = any_of([*date_words.NUMBER_WORDS.keys() - {"a", "an"}, *date_words.CLOCK_WORDS])
_MORE_OF_HOUR = rf"^(?:\d\d?|{_NUMBER}|{words.PART_OF_HOUR})\b(?! (?:{words.COUNTED_THINGS}))"
_TO_HOUR = rf"^{date_words.MINUTES_TO_HOUR} (?:\d\d?|{_NUMBER})\b"
_ZONE = rf"\b(?:(?:utc|gmt|{date_words.MOSCOW}) ?[+-]\d\d?|utc|gmt|{any_of(date_words.ZONES)})\b"
_WHOLE_HOURS_FROM_UTC = r"^(?:[+-](?:\d(?::00)?|(?:0\d|1[0-2])(?::?00)?)|z)$"
_MONTH_NAME = rf"\b(?:{any_of(date_words.MONTHS_IN_ANY_CASE)})"
_LOCAL = "local"
_UNKNOWN = "unknown"


@dataclass(frozen=True)
class LoneMonth:
    """A month that she names without a day, such as "in March" on a line of its own."""

    tokens: Mapping[str, str]
    """The result of `tokenise`."""
    is_alternative: bool = False
    """True for the April of "in March or in April"."""

    def includes(self, day: date) -> bool:
        month = date_words.MONTHS_IN_ANY_CASE[self.tokens["period_month"]]
        return (month, int(self.tokens.get("year", day.year))) == (day.month, day.year)

    def contradicts(self, each: DateWords, day: date) -> bool:
        """Return whether "the 9th" or "Tuesday" was read as a day of another month."""
        return _leaves_month_open(each) and not self.includes(day)


@dataclass(frozen=True)
class MessageDates:
    """The dates of a message, and the zone of their hours."""

    dates: Sequence[DateWords]
    zone: str
    """The one zone that she names, as `tokenise` reads it: "msk" or "utc+7". Otherwise ""."""
    hour_doubt: str
    """A sentence after which no hour is certain, such as "at 10 7" or "Times are in PST"."""
    backward_days: Mapping[int, str]
    """The 26 of "26 or 2 March", which may be in another month, with its sentence."""
    lone_months: Sequence[LoneMonth]
    """The months that may be those of her days, wherever they stand in the message."""

    def find_doubt(self, answer: str, now: datetime) -> str:
        """Return her words that disagree with what was read, which has a date on each line."""
        for line in answer.splitlines():
            tokens = tokenise(line)
            if self.hour_doubt and "time" in tokens:
                return self.hour_doubt
            for each in list_dates(split_choice_of_dates([line])) if self.lone_months else ():
                for day in list_possible_days(each.tokens, now) if each.has_day else ():
                    if typed := self._find_day_out_of_lone_months(day, now):
                        return typed.sentence.typed
            if not {"day", "month", "year"} <= tokens.keys():
                continue  # it is still in her words, which the question's parser checks
            if int(tokens["day"]) in self.backward_days:
                return self.backward_days[int(tokens["day"])]
            if lone_day := self._find_day_out_of_month(tokens):
                return lone_day.sentence.typed
            if other_weekday := self._find_other_weekday(tokens, now):
                return other_weekday.text
        return ""

    def _find_day_out_of_lone_months(self, day: date, now: datetime) -> DateWords | None:
        """Return "the 9th" or "Tuesday" if it was read as a day of February, despite "in March".

        Two things keep the day: a date of its month in the same sentence, as in "the 9th or
        10 February", and being the deadline beside other days, as "reply by Friday" is.
        """
        is_choice = any(month.is_alternative for month in self.lone_months)
        is_included = any(month.includes(day) for month in self.lone_months)
        if not self.lone_months or (is_included and not is_choice):
            return None
        days = [each for each in self.dates if each.has_day and not each.is_denied]
        for each in [each for each in days if not each.is_limit] or days:
            has_month = any(other.month == day.month for other in days if _are_near(each, other))
            if _leaves_month_open(each) and not has_month and _may_mean(each, day, now):
                return each
        return None

    def _find_other_weekday(self, tokens: Mapping[str, str], now: datetime) -> DateWords | None:
        """Return "Wednesday 9 March" if that day was read, although it is a Tuesday."""
        days = list_possible_days(tokens, now)
        for each in self.dates:
            if is_on_other_weekday(each, now) and not each.is_denied:
                is_read = days == list_possible_days(tokenise(each.tokens["date"]), now)
                if days and is_read:
                    return each
        return None

    def _find_day_out_of_month(self, tokens: Mapping[str, str]) -> DateWords | None:
        """Return "the 9th" if it was read as 9 February, although she speaks only of March."""
        for index, each in enumerate(self.dates):
            if int(each.tokens.get("number", 0)) == int(tokens["day"]):
                others = [*self.dates[:index], *list_later_months(each, self.dates)]
                months = {other.month for other in others if other.month and not other.is_denied}
                if months and int(tokens["month"]) not in months:
                    return each
        return None

    def to_her_clock(self, now: datetime) -> datetime:
        """Return `now` in her zone, but within the same day: "tomorrow" stays the cluster's."""
        if not self.zone:
            return now
        zone = _to_zone_info(self.zone)
        first = datetime.combine(now.date(), time.min, zone)
        last = datetime.combine(now.date(), time.max, zone)
        return min(max(first, now.astimezone(zone)), last)

    def complete(self, line: str) -> str:
        """Give a line's dates the month and the zone that she names elsewhere.

        The zone is added only to a line that has nothing but dates.
        """
        if not (self.zone or self._lenders):
            return line
        sentences = split_choice_of_dates([line])
        dates = list_dates(sentences)
        if dates and not any(each.month for each in dates):
            own_texts = {each.text for each in dates}
            for each in [each for each in self._lenders if each.text in own_texts]:
                line = line.replace(each.text, lend_month(each, self._lenders), 1)
        kinds = {kind for each in dates for kind in each.tokens}
        is_only_dates = all(is_filler(each.prose) for each in sentences)
        if self.zone and is_only_dates and "time" in kinds and "zone" not in kinds:
            return f"{line} {self.zone}"
        return line

    @cached_property
    def _lenders(self) -> list[DateWords]:
        return list(filter(_may_lend_month, self.dates))

    def is_zone_note(self, line: str) -> bool:
        """Return whether a line only names the zone that has been applied."""
        return bool(self.zone) and all(map(_name_zone_in_clause, filter(None, split_clauses(line))))


def is_on_other_weekday(each: DateWords, now: datetime) -> bool:
    """Return True for "Wednesday 9 March" if that day is a Tuesday."""
    return {"weekday", "date"} <= each.tokens.keys() and not list_possible_days(each.tokens, now)


def _are_near(one: DateWords, other: DateWords) -> bool:
    return one.sentence is other.sentence and one.is_limit == other.is_limit


def _leaves_month_open(each: DateWords) -> bool:
    """Return True for "the 9th" and "Tuesday", but not for "9 March" and "tomorrow"."""
    return "number" in each.tokens or (each.has_day and "date" not in each.tokens)


def _may_mean(each: DateWords, day: date, now: datetime) -> bool:
    if "number" in each.tokens:
        return int(each.tokens["number"]) == day.day
    return day in list_possible_days(each.tokens, now)


def _list_lone_months(sentence: Sentence) -> list[LoneMonth]:
    """Return the month of "both are in March", "Month: March" and "early March".

    That of "the plan for March" is a topic.
    """
    months = [
        LoneMonth(each.tokens, each.is_alternative)
        for each in sentence.dates
        if each.month and not (each.has_day or each.is_denied)
    ]
    if not any(each.has_day for each in sentence.dates):
        months += filter(None, map(read_lone_month, split_clauses(sentence.text)))
    return months


def read_lone_month(text: str) -> LoneMonth | None:
    """Return the month of a text that says nothing else, such as "May" or "in early March"."""
    if not says(_MONTH_NAME, text):
        return None
    content = list_content_words(re.sub(rf"(?i)\b(?:{words.AFTER_DATE})\b", "", text))
    tokens = tokenise(" ".join(content))
    return LoneMonth(tokens) if "period_month" in tokens else None


def _may_lend_month(each: DateWords) -> bool:
    return not (each.is_denied or is_only_about_answers(each.clause))


@lru_cache(maxsize=2)  # a draft's texts are read again after each choice
def survey_dates(text: str) -> MessageDates:
    """Find the dates of a message and the zone that it names, beside an hour or by itself."""
    lines = [line for line in split_lines(text) if not is_quoted(line)]
    sentences = to_sentences(lines)
    dates = list_dates(sentences)
    hours = [each for each in dates if each.has_hour and not _restates_hour(each)]
    zones = {_find_zone_of_hour(each): each.sentence for each in hours}
    has_hour_without_zone = zones.pop("", None) is not None
    for sentence in sentences if hours else ():
        notes = filter(None, map(_name_zone_in_clause, split_clauses(sentence.prose)))
        zones |= dict.fromkeys(notes, sentence)
    doubts = [each.sentence for each in hours if _is_cut_short(each)]
    if _UNKNOWN in zones or (len(zones) > 1 and has_hour_without_zone):
        doubts += zones.values()
    zone = ""
    if len(zones) == 1:
        zone = "".join(zones.keys() - {_LOCAL, _UNKNOWN})
    backward_days = {day: each.typed for each in sentences for day in list_backward_days(each.text)}
    # The month of an agenda's item, "• fair in June", is not that of the meeting.
    topics = {part for line in lines if has_list_marker(line) for part in split_sentences(line)}
    lone_months = [
        month for each in sentences if each.typed not in topics for month in _list_lone_months(each)
    ]
    hour_doubt = "".join(each.typed for each in doubts[:1])
    return MessageDates(dates, zone, hour_doubt, backward_days, lone_months)


def _restates_hour(each: DateWords) -> bool:
    """Return True for the second hour of "11:00 (7:00 MSK)" and "11:00 MSK / 8:00 UTC"."""
    follows_hour = each.previous is not None and each.previous.has_hour and not each.has_day
    return follows_hour and (each.text.startswith("(") or each.before == "/")


def _is_cut_short(hour: DateWords) -> bool:
    """Return whether a number that was not read follows a whole hour: «в десять ноль пять»."""
    is_whole = not hour.tokens.keys() & {"minute", "end_minute"}
    is_last = says(rf"(?:\d|{_NUMBER}|{date_words.O_CLOCK})$", hour.text)
    is_before_hour = says(_TO_HOUR, f"{hour.text.split()[-1]} {hour.after}")
    return is_whole and is_last and (is_before_hour or says(_MORE_OF_HOUR, hour.after))


def _find_zone_of_hour(hour: DateWords) -> str:
    """Return its zone, or "". The city of "11:00 London" may be the place, and is none."""
    if "zone" in hour.tokens:
        return "" if says(r"^\w{5,}$", hour.tokens["zone"]) else _name_zone(hour.tokens["zone"])
    if says(date_words.LOCAL_TIME, hour.text):
        return _LOCAL
    return _UNKNOWN if is_in_unknown_zone(hour) else ""


def _name_zone_in_clause(clause: str) -> str:
    """Return the zone of a clause such as "All times are Moscow time" or «мск», or ""."""
    if zone := search(_ZONE, clause):
        is_alone = says(rf"^(?:{date_words.MOSCOW}|utc|gmt)\S*$", clause)
        if is_alone or says(words.ZONE_NOTE, clause.replace(zone[0], "@")):
            return _name_zone(zone[0])
    return _UNKNOWN if says(words.OTHER_ZONE_NOTE, clause) else ""


def _name_zone(typed: str) -> str:
    """Return one name for all the words of a zone, so that «мск» and «по Москве» are the same."""
    tokens = tokenise(typed)
    if "place" in tokens:
        zone = date_words.ZONES[tokens["place"]]
        return next(name for name, each in date_words.ZONES.items() if each == zone)
    offset = tokens.get("offset", "z")
    if not says(_WHOLE_HOURS_FROM_UTC, offset):
        return _UNKNOWN
    hours = int(offset.replace("z", "0").partition(":")[0][:3])
    return f"utc{hours:+}"


def _to_zone_info(name: str) -> ZoneInfo:
    if name in date_words.ZONES:
        return ZoneInfo(date_words.ZONES[name])
    return ZoneInfo(f"Etc/GMT{-int(name.removeprefix('utc')):+}")  # these have the opposite sign


def read_lines_checked(
    lines: Sequence[str], read_line: Callable[[str, datetime], list[str]], now: datetime
) -> list[str]:
    """Read an answer that lists dates, with the same checks as a whole message gets.

    Each line gets the zone and the month that another line names. A line that only names the zone
    is left out.

    Args:
        read_line: Returns the dates of one line, written out as "09.03.2027 10:00".

    Raises:
        Refusal: If an hour, its zone or the month of a day is unclear.
    """
    message = survey_dates("\n".join(lines))
    if message.hour_doubt:
        raise Refusal("date-shape", typed=message.hour_doubt)
    completed = [message.complete(line) for line in lines if not message.is_zone_note(line)]
    dates = []
    for line in completed:
        if "number" in tokenise(line) and any(each.month for each in message.dates):
            raise Refusal("date-shape", typed=line)
        dates += read_line(line, now)
    if doubt := message.find_doubt("\n".join(dates), now):
        raise Refusal("date-shape", typed=doubt)
    return dates


# A text that was written earlier


def fix_days(text: str, written_at: datetime, now: datetime) -> str:
    """Write out each day that means another one now: "by tomorrow" becomes "by 31.01.2027".

    "In 2 hours" is written out with its time.
    """
    if written_at.date() == now.date() and now - written_at < timedelta(minutes=1):
        return text

    def fix(cell: re.Match[str]) -> str:
        fixed = ""
        rest = " ".join(cell[0].split())
        for each in list_dates(to_sentences([rest])):
            before, _date, rest = rest.partition(each.text)
            fixed += before + _fix_day(each, written_at, now)
        return fixed + rest

    return re.sub(r"\S+(?:[^\S\t\n]\S+)*", fix, text)


def _fix_day(each: DateWords, written_at: datetime, now: datetime) -> str:
    """Words with two meanings, such as "next Friday", give both days, and so are asked about."""
    if is_minutes_from_now(each.tokens):
        return _fix_moment(each, written_at)
    days = list_possible_days(each.tokens, written_at)
    if not days or days == list_possible_days(each.tokens, now):
        return each.text
    lead = cast("re.Match[str]", search(rf"^\W*(?:(?:{date_words.BEFORE_DATE}) )?", each.text))[0]
    end = cast("re.Match[str]", search(r"(?<!\W)\W*$", each.text))[0]
    hour = each.tokens.get("time", "")
    others = [each.tokens.get(kind, "") for kind in ("part", "length", "zone")]
    parts = [" / ".join(f"{day:%d.%m.%Y}" for day in days), hour]
    parts += [other for other in others if other not in hour]
    return lead + " ".join(filter(None, parts)) + end


def _fix_moment(each: DateWords, written_at: datetime) -> str:
    try:
        moment = parse_future_datetime(each.text, written_at, cast("ZoneInfo", written_at.tzinfo))
    except Refusal:
        return each.text
    return f"{moment:%d.%m.%Y %H:%M}"


def has_passed_since(text: str, written_at: datetime, now: datetime) -> bool:
    """Return whether `check_not_passed` refuses the text."""
    try:
        check_not_passed(text, written_at, now)
    except Refusal:
        return True
    return False


def check_not_passed(text: str, written_at: datetime, now: datetime) -> None:
    """Raise Refusal if a date was still ahead when she wrote it, but has passed since."""
    for reading in resolve(fix_days(text, written_at, now), written_at)[0][:1]:
        if not resolve(reading, now)[0]:
            day = datetime.strptime(reading[:10], "%d.%m.%Y").date()  # noqa: DTZ007 - only a day
            if day < now.date():
                raise refusal_with_suggestion("date-day-passed", None, date=day)
            at = datetime.combine(day, time.fromisoformat(reading[11:16]), now.tzinfo)
            raise refusal_with_suggestion("date-passed", None, at=at)
