"""Finds the start, the end and the reply date among the dates of an invitation or a move."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from bot.features.meetings.keys import END, REPLY_BY, START
from bot.features.meetings.reading.places import EVENT, NAME, REQUEST
from bot.lib.parsing import spoken_dates
from bot.lib.parsing.clauses import (
    ENDING,
    is_filler,
    is_only_about_answers,
    is_quoted,
    list_content_words,
    split_clauses,
)
from bot.lib.parsing.date_bounds import names_time
from bot.lib.parsing.date_tokens import any_of, tokenise
from bot.lib.parsing.datetimes import parse_duration
from bot.lib.parsing.day_lists import keep_first_days
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.moves import Move, read_move
from bot.lib.parsing.patterns import says, search
from bot.lib.parsing.sentences import DateWords, Sentence, list_dates
from bot.lib.parsing.spoken_dates import join_dates, list_coming, list_days, resolve
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.dates import (
    DURATION_UNITS,
    FOR_DURATION,
    NUMBER_WORDS,
    PARTS_OF_DAY,
    UNTIL,
    DurationUnit,
)

_SHORT_UNIT = any_of(
    word for word, (unit, _size) in DURATION_UNITS.items() if unit is DurationUnit.MINUTE
)
_SPELLED_NUMBER = any_of(NUMBER_WORDS.keys() - {"a", "an"})
_LENGTH = rf"\b(?:(?:\d+|{any_of(NUMBER_WORDS)}) )?(?:{_SHORT_UNIT})\b"
"""Matches "half an hour", "45 minutes" and «два часа»."""
_DAY_UNIT = any_of(word for word, unit in DURATION_UNITS.items() if unit == (DurationUnit.DAY, 1))
_LOOSE_LENGTH = rf"{words.LOOSE_LENGTH}|\b(?:\d|{_SPELLED_NUMBER})[ -](?:{_DAY_UNIT})\b"
"""Matches "all morning", «часок» and "two days"."""
_LOOSE_HOUR = (
    rf"\b(?:{words.UNTIL}|{words.TOWARDS}) "
    rf"(?:1?\d|{_SPELLED_NUMBER}|(?:\w+ )?(?:{any_of(PARTS_OF_DAY)}|{words.LOOSE_HOUR}))\b"
    rf"(?! (?:{words.COUNTED_THINGS}))"
)
"""Matches "by 11", "around one" and «к обеду», which the grammar of dates does not read."""
_FIRST_MORNING_HOUR = 8
_MIN_OFFERED_MINUTES = 30
"""A shorter time is more likely that of a speech or a break."""


def read_times(reading: Reading, sentences: Sequence[Sentence], now: datetime) -> list[DateWords]:
    """Read the start, the end and the reply date of a new meeting. Return the start's words."""
    start = _choose_start(sentences, now)
    rivals = _list_rivals(start, sentences, now)
    readings, is_sure = ([], False) if rivals else spoken_dates.take_moment(start, now)
    end_doubt = _find_last_day(start)
    if not end_doubt:
        readings = _add_end(readings, sentences, now)
        end_doubt = _find_unread_end(readings, sentences)
    if end_doubt:  # an end that came with the start is only that of the first day or item
        reading.doubts[END] = end_doubt
        _offer_length(reading, end_doubt)
        readings = [text.partition("-")[0] for text in readings]
    if len(start) > 1 and any(map(_is_side_event, start)):
        is_sure = False
    reading.add(START, readings, is_sure=is_sure)
    if START not in reading.values or set(start).intersection(list_dates(sentences)):
        _explain_start(reading, start + rivals, sentences)
    _read_reply_date(reading, sentences, now, readings)
    return start


def read_new_times(
    reading: Reading, sentences: Sequence[Sentence], now: datetime, old: datetime
) -> Move:
    """Return where words move a meeting. Each reading has an hour, and the end if she gives it.

    An end that goes with no start is asked.
    """
    ends = [
        each
        for each in list_dates(sentences)
        if _is_end(each) and says(words.FINISHING, each.clause)
    ]
    for each in ends:
        each.take_with_clause()
    move = _read_new_start(sentences, now, old)
    for sentence in sentences:
        if _names_end(sentence) or (_is_prolonged(sentence) and not move.readings):
            reading.doubts[END] = sentence.typed
    if ends and not (move.readings or move.doubt):
        move = Move([f"{old:%d.%m.%Y %H:%M}"], is_sure=True)
    periods = [_until(start, [each.text for each in ends], now) for start in move.readings]
    if periods and all(periods):
        return replace(move, readings=periods)
    if ends:
        reading.doubts[END] = ends[0].sentence.typed
    return move


def _read_new_start(sentences: Sequence[Sentence], now: datetime, old: datetime) -> Move:
    """Return the new start. A day keeps the old hour, unless her words speak of another."""
    for sentence in filter(_is_prolonged, sentences):
        return Move([], doubt=sentence.typed)
    dates = list_dates(sentences)
    move = read_move(sentences, now, old)
    left = list_dates(sentences)
    for each in dates:
        if each in left:
            continue
        if "period" in each.tokens:  # a month's last day suits a deadline, but not a meeting
            return Move([], doubt=each.sentence.typed)
        if readings := _list_start_or_end(each, move, old):
            return Move(readings, doubt=each.sentence.typed)
    days = [text for text in move.readings if " " not in text]
    for each in dates:
        # The hour of "after 4", "in the morning" or an unknown zone is asked, on the one day.
        is_unread = "part" in each.tokens or (each.has_hour and each in left)
        if days and is_unread and not is_quoted(each.sentence.text):
            return Move([] if days[1:] else days, is_sure=True, doubt=each.sentence.typed)
    starts = [start if " " in start else f"{start} {old:%H:%M}" for start in move.readings]
    return replace(move, readings=starts)


def _is_prolonged(sentence: Sentence) -> bool:
    """Return True for "extend it by an hour", which moves no start."""
    return says(words.EXTENDING, sentence.text) and says(_LENGTH, sentence.prose)


def _list_start_or_end(each: DateWords, move: Move, old: datetime) -> list[str]:
    """Return both readings of an hour that may be the new start or the new end; [] for any other.

    If the meeting was at 3, such hours are in "until 4" and "from 3 to 4".
    """
    day, _space, hours = "".join(move.readings[:1]).partition(" ")
    start, _dash, end = hours.partition("-")
    old_hour = f"{old:%H:%M}"
    is_from_to = says(rf"\d[^\W\d]* (?:{words.TO_NEW_DATE}) \d|\d \d\d?:", each.text)
    is_until = says(rf"^(?:{words.UNTIL})\b", each.tokens.get("time", ""))
    if is_until or (each.is_limit and not each.has_day):
        end = start
    elif not (is_from_to and start == old_hour):
        return []
    return [f"{day} {old_hour}-{end}", f"{day} {end}"] if end else []


# The start


def _is_side_event(each: DateWords) -> bool:
    """Return True for "registration from 9:30" and "9:30 registration"."""
    follows = "" if each.has_day else each.rest_of_clause
    return says(words.SIDE_EVENT, each.clause) or says(f"^(?:{words.SIDE_EVENT})", follows)


def _choose_start(sentences: Sequence[Sentence], now: datetime) -> list[DateWords]:
    """Return the words for the day and the hour. An hour alone is not taken for today's.

    "Lunch on 5 March at 12" is a start only if the text has no other, and denies none.
    """
    dates = [
        each
        for each in list_coming(sentences, now)
        if not (each.is_limit or _ends_span(each) or says(ENDING, each.clause))
    ]
    dates = [each for each in dates if not says(rf"(?:{words.MOVED})$", each.rest_of_clause)]
    days = _choose_days([each for each in dates if not _is_side_event(each)])
    is_any_denied = any(each.is_denied and each.has_day for each in list_dates(sentences))
    if not (days or is_any_denied) and any(each.has_hour for each in dates):
        days = _choose_days(dates)
    if not days or _is_changed_by_period(days[0]):
        return []
    if days[-1].has_hour:
        return days
    hours = [each for each in dates if each.has_hour and not each.has_day]
    hours = [each for each in hours if not _is_side_event(each)] or hours
    hours = [each for each in hours if each.sentence is days[0].sentence] or hours
    is_choice = any(each.is_alternative for each in hours)
    return days + (hours if is_choice else _choose_hours(hours))


def _choose_hours(hours: Sequence[DateWords]) -> list[DateWords]:
    """Return only the first hour of a programme, whose lines each begin with one."""
    is_programme = all(each.sentence.text.startswith(each.text) for each in hours[1:])
    return list(hours[:1] if is_programme else hours)


def _choose_days(dates: Sequence[DateWords]) -> list[DateWords]:
    """Prefer days after "Date:", then those with their own hour, then those beside an hour."""
    days = [each for each in dates if each.has_day]
    labelled = [each for each in days if each.sentence.find_labelled(words.WHEN_LABEL)]
    whole = [each for each in days if each.has_hour and not each.is_alternative]
    return labelled or whole or list(filter(_is_beside_hour, days)) or days


def _is_beside_hour(day: DateWords) -> bool:
    return any(each.has_hour for each in day.sentence.dates)


def _is_changed_by_period(day: DateWords) -> bool:
    """Return whether a month or a week makes a weekday another one: «в первый вторник марта»."""
    periods = [each for each in day.sentence.dates if each.tokens.keys() & {"period", "week"}]
    return not (day.tokens.keys() & {"day", "first"} or all(each.has_day for each in periods))


def _list_rivals(
    start: Sequence[DateWords], sentences: Sequence[Sentence], now: datetime
) -> list[DateWords]:
    """Return the other days and hours that she may mean in place of the start."""
    days = [each for each in start if each.has_hour and each.has_day]
    if len({each.sentence for each in days}) > 1 and len(list_days(days, now)) > 1:
        return days  # as in a copied chat, where a later line may overrule any of them
    rivals = []
    start_days = list_days(start, now)
    for each in list_coming(sentences, now) if start else ():
        is_explained = (
            each.is_limit or _ends_span(each) or says(f"{ENDING}|{words.REPLY}", each.clause)
        )
        if each in start or is_explained or _is_side_event(each):
            continue
        if _is_other_day(each, start_days, now):
            if not (_is_announced(start) and _is_in_remark(each, start)):
                rivals.append(each)
        elif _corrects_hour(each):
            rivals.append(each)
    return rivals


def _is_other_day(each: DateWords, starts: Iterable[str], now: datetime) -> bool:
    """Return whether it is not the start's day. "Friday" is the same as any Friday's date."""
    days = list_days([each], now)
    start_days = {start.split()[0] for start in starts}
    if "date" in each.tokens:
        return bool(days - start_days)
    return bool(set(map(_to_weekday, days)) - set(map(_to_weekday, start_days)))


def _to_weekday(day: str) -> int:
    return datetime.strptime(day, "%d.%m.%Y").weekday()  # noqa: DTZ007 - only a day


def _is_announced(start: Sequence[DateWords]) -> bool:
    """Return whether the start's sentence plainly says that a meeting is then.

    True for "The board meets on 2 May in room 5" and "Date: 2 May". False for "Forget 2 May",
    "Board on 2 May?" and "Board on 2 May fell through".
    """
    sentence = start[0].sentence
    following = start[-1].rest_of_clause
    goes_on = says(rf"^(?:$|(?:{words.AT_PLACE}|{words.AT_ADDRESS})\b|{EVENT}|{NAME})", following)
    if start[-1].after.startswith("?") or not (goes_on or is_filler(following)):
        return False
    is_labelled = bool(sentence.find_labelled(words.WHEN_LABEL))
    return is_labelled or is_filler(start[0].before) or says(f"{EVENT}|{REQUEST}", sentence.text)


def _is_in_remark(each: DateWords, start: Sequence[DateWords]) -> bool:
    """Return whether a day is about something else, as in "The lease ends on 9 May".

    In the start's own sentence, that is believed only of words like "as agreed on Friday, …".
    """
    clause = f"{each.clause} {each.rest_of_clause}"
    dates = start[0].sentence.dates
    if each in dates:
        is_lead = dates.index(each) < dates.index(start[0]) and not is_filler(clause)
        is_lead &= bool(each.rest_of_clause) or not says(EVENT, each.clause)
        return is_lead and "day" in start[0].tokens and "day" not in each.tokens
    return len(list_content_words(clause)) > 1 or says(EVENT, each.clause)


def _corrects_hour(each: DateWords) -> bool:
    """Return True for the second hour of "at 11, no, at 12"."""
    is_second_hour = each.has_hour and each.previous is not None and each.previous.has_hour
    says_nothing = is_filler(f"{each.clause} {each.rest_of_clause}")
    return is_second_hour and says_nothing and not _repeats_start(each)


def _repeats_start(hour: DateWords) -> bool:
    """Return True for the second hour of "11:00 (15:00 in Omsk)" and "11:00 MSK / 8:00 UTC"."""
    has_zone = "zone" in hour.tokens or spoken_dates.is_in_unknown_zone(hour)
    return is_filler(hour.before) and (has_zone or hour.text.startswith("("))


def _explain_start(
    reading: Reading, dates: Sequence[DateWords], sentences: Sequence[Sentence]
) -> None:
    """Quote the words that leave the start or its hour in doubt, if there are any.

    Of a single date, such as one that has passed, the question's parser says what is wrong.
    """
    days = [each for each in list_dates(sentences) if each.has_day and not each.is_limit]
    unclear = list(dates or days)
    if spoken_dates.is_one_moment(unclear) and not any(each.is_denied for each in unclear):
        reading.doubts[START] = join_dates(unclear)
    elif unclear:
        dated = {each.sentence for each in unclear}
        reading.doubts[START] = " … ".join(each.typed for each in sentences if each in dated)


# The end


def _is_end(each: DateWords) -> bool:
    """Return True for "until 6" and "we finish at 6", but not for "parking closes at 6"."""
    if each.has_day or not each.has_hour or each.is_denied or _is_side_event(each):
        return False
    is_bare_limit = each.is_limit and is_filler(each.clause)
    return is_bare_limit or (
        says(words.FINISHING, each.clause) and not says(words.REPLY, each.clause)
    )


def _until(start: str, ends: Sequence[str], now: datetime) -> str:
    """Return "05.07.2016 10:00-12:00" for a start and its one end; "" if they do not fit."""
    day, _space, hour = start.partition(" ")
    readings = resolve(" ".join([day, *ends]), now)[0]
    end = "".join(readings).partition(" ")[2]
    return f"{start}-{end}" if len(ends) == 1 and len(hour) == len(end) and hour < end else ""


def _add_end(starts: list[str], sentences: Sequence[Sentence], now: datetime) -> list[str]:
    """Add "it should finish by noon", or else a length, to each start that has only an hour."""
    if not starts or not all(says(r" \d\d:\d\d$", start) for start in starts):
        return starts
    ends = list(filter(_is_end, list_dates(sentences)))
    periods = [_until(start, [each.text for each in ends], now) for start in starts]
    if all(periods):
        ends[0].take_with_clause()
        return periods
    for sentence in sentences:
        # Elsewhere, the lone number of "we finish by 12" is no hour.
        match = search(
            rf"(?<!\w)(?>\w*(?:{words.FINISHING}))\w* \w\w? (\d\d?|{_SPELLED_NUMBER})\W*$",
            sentence.rest,
        )
        periods = [_until(start, [f"at {match[1]}"], now) for start in starts] if match else [""]
        if match and all(periods):
            sentence.take(match[0])
            return periods
        match = search(rf"(?:{words.LASTING}) ({_LENGTH})\W*(?:$|,)", sentence.rest)
        if match and not ends and not says(words.SIDE_EVENT, sentence.rest):
            sentence.take(match[0].removeprefix(","))  # or the words before it would seem its lead
            return [f"{start} for {match[1]}" for start in starts]
    return starts


def _ends_span(each: DateWords) -> bool:
    """Return True for the second day of "16 March – 17 March" and «с 16 марта по 17 марта»."""
    if not (each.previous and each.previous.has_day and each.has_day):
        return False
    between = each.previous.after
    is_dash = says(r"[—–-]$", f"{each.previous.text}{between}") and len(between) <= 1
    return is_dash or says(f"^(?:{UNTIL})$", between) or (each.is_limit and not between)


def _find_last_day(start: Sequence[DateWords]) -> str:
    """Return the start's sentence if it names several days, as "16–17 March" does."""
    for first in start[:1]:
        typed = first.sentence.typed
        is_shortened = keep_first_days(typed) != typed and first.text not in typed
        following = [each for each in first.sentence.dates if each.previous is first]
        if is_shortened or any(map(_ends_span, following)):
            return typed
    return ""


def _find_unread_end(starts: Sequence[str], sentences: Sequence[Sentence]) -> str:
    """Return a sentence that may say when the meeting ends, and that has not been read.

    If the start came with an end, only a line of a programme that goes beyond it counts.
    """
    has_end = any(says(r"-| for ", start) for start in starts)
    last_hour = "".join(re.findall(r"\d\d:\d\d", "".join(starts[:1]))[-1:])
    for sentence in reversed(sentences):
        later_hours = _list_later_hours(sentence, last_hour) if starts else []
        if has_end:
            if any(map(_opens_item, later_hours)):
                return sentence.typed
        elif later_hours or _names_end(sentence):
            return sentence.typed
    return ""


def _list_later_hours(sentence: Sentence, hour: str) -> list[DateWords]:
    """Return the unread hours after `hour`, such as "10:00", whatever is said of them."""
    later = []
    for each in list_dates([sentence]):
        if each.has_day or not each.has_hour or each.is_denied or _repeats_start(each):
            continue
        if _to_latest_hour(each) > hour and not says(words.REPLY, each.clause):
            later.append(each)
    return later


def _to_latest_hour(each: DateWords) -> str:
    """Return the hour, or the end of a range, as "14:30". No meeting ends at 2 in the night."""
    tokens = each.tokens
    digits = tokens.get("end", tokens.get("hour", ""))
    minutes = tokens.get("end_minute" if "end" in tokens else "minute", "00")
    if not digits.isdigit():  # "noon"
        return "12:00"
    hour = int(digits)
    is_afternoon = hour < _FIRST_MORNING_HOUR or says(r"p\.?m", each.text)
    return f"{hour % 12 + 12 if is_afternoon else hour:02}:{minutes}"


def _opens_item(hour: DateWords) -> bool:
    """Return True for "12:00–13:00 Lunch", but not for "9:30 coffee"."""
    return not (hour.clause or (_is_side_event(hour) and "end" not in hour.tokens))


def _names_end(sentence: Sentence) -> bool:
    """Return True for "out by five", "allow two hours", "all morning" and "we finish on Friday"."""
    if is_quoted(sentence.text):
        return False
    hours = [each for each in list_dates([sentence]) if not each.has_day]
    if any(each.is_limit and not says(words.REPLY, each.clause) for each in hours):
        return True
    for clause in split_clauses(sentence.rest):
        has_time = names_time(clause) or says(rf"\b(?:{_SPELLED_NUMBER}|{words.UNTIL})\b", clause)
        if has_time and says(words.FINISHING, clause) and not says(words.REPLY, clause):
            return True
    for clause in split_clauses(sentence.prose):
        is_loose = says(f"{_LOOSE_LENGTH}|{_LOOSE_HOUR}", clause) and not says(words.REPLY, clause)
        is_aside = says(rf"^\W*(?:{words.SIDE_EVENT})", clause)
        if (is_loose or says(_LENGTH, clause)) and not is_aside:
            return True
    return False


def _offer_length(reading: Reading, text: str) -> None:
    """Offer the end that "we need about an hour" or «минут на 40» gives."""
    if says(words.FINISHING, text):
        return
    text = re.sub(rf"(?i)\b({_SHORT_UNIT}) (?:{FOR_DURATION}) (\w+)", r"\2 \1", text)
    for clause in split_clauses(text):
        length = search(_LENGTH, clause)
        if length and len(list_content_words(clause.replace(length[0], ""))) <= 1:
            tokens = tokenise(f"in {length[0]}")
            if parse_duration(tokens)[1] >= _MIN_OFFERED_MINUTES:
                reading.add(END, [f"in {length[0]}"], is_sure=False)


# The reply date


def _read_reply_date(
    reading: Reading, sentences: Sequence[Sentence], now: datetime, starts: Sequence[str]
) -> None:
    """Fill in "please confirm by Friday". Offer another deadline, or ask if it is unclear."""
    days = [each for each in list_coming(sentences, now) if each.has_day]
    limits = [each for each in days if each.is_limit]
    about_replies = {each for each in sentences if each.dates and says(words.REPLY, each.text)}
    replies = [each for each in limits if each.sentence in about_replies]
    replies = [each for each in replies if is_only_about_answers(each.clause)] or replies
    others = [each for each in limits if not _is_after(each, starts, now)]
    others += [each for each in days if is_only_about_answers(each.clause)]
    for last in (replies or others)[-1:]:
        _add_reply_date(reading, last, now, is_sure=len(replies) == 1)
        return
    earlier = [each.sentence for each in days if _may_be_reply_day(each, starts, now)]
    for sentence in sentences:
        if sentence in earlier or _may_state_reply_date(sentence):
            reading.doubts[REPLY_BY] = sentence.typed


def _may_state_reply_date(sentence: Sentence) -> bool:
    """Return True for "reply this week" and "if I don't hear from you by 3 May"."""
    if is_quoted(sentence.text):
        return False
    has_week = any("week" in each.tokens for each in sentence.dates)
    text = sentence.rest if has_week else sentence.prose
    clauses = split_clauses(re.sub(rf"(?i){_LENGTH}|\d", "", text))
    if any(says(words.REPLY, each) and names_time(each) for each in clauses):
        return True
    is_about_replies = says(f"{words.REPLY}|{words.NEGATION}", sentence.text)
    limits = [search(rf"\b(?:{words.UNTIL}) (.+)", each) for each in split_clauses(sentence.rest)]
    return is_about_replies and any(names_time(limit[1]) for limit in limits if limit)


def read_new_reply_date(reading: Reading, sentences: Sequence[Sentence], now: datetime) -> None:
    """Read "please confirm by Friday" in a move, where "until Friday" alone may be the new day."""
    for each in list_coming(sentences, now):
        if each.has_day and each.is_limit and says(words.REPLY, each.clause):
            _add_reply_date(reading, each, now, is_sure=True)
            each.take_with_clause()


def _is_after(limit: DateWords, starts: Sequence[str], now: datetime) -> bool:
    """Return whether a deadline falls after the meeting, and so is for something else."""
    days = [text[:10].split(".")[::-1] for text in [*starts[:1], *resolve(limit.text, now)[0][:1]]]
    return days[0] < days[-1]


def _may_be_reply_day(day: DateWords, starts: Sequence[str], now: datetime) -> bool:
    """Return True for "I need names on 9 May", if that is before the meeting's day.

    Words that lead up to another date, such as "as agreed on Friday", ask for no reply.
    """
    if not starts or day is not day.sentence.dates[-1] or _is_side_event(day):
        return False
    return _is_other_day(day, starts, now) and not _is_after(day, starts, now)


def _add_reply_date(reading: Reading, limit: DateWords, now: datetime, *, is_sure: bool) -> None:
    """One that is only offered stays among the unused words: it may be for something else."""
    readings, is_certain = resolve(limit.text, now)
    is_span = limit.text not in limit.sentence.typed
    reading.add(REPLY_BY, [] if is_span else readings, is_sure=is_sure and is_certain)
    if REPLY_BY in reading.values:
        limit.take()
    else:
        reading.doubts[REPLY_BY] = limit.sentence.typed
