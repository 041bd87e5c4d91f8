"""Reads where a message moves a meeting, a deadline or a milestone (product rule 6)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import filterfalse

from bot.lib.parsing.clauses import is_quoted, is_reason, list_content_words, split_clauses
from bot.lib.parsing.date_bounds import MONTH, names_time
from bot.lib.parsing.date_tokens import SHIFT, any_of
from bot.lib.parsing.datetimes import (
    add_duration,
    parse_duration,
)
from bot.lib.parsing.day_lists import join_day_spans, repeat_months
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.item_lists import split_lines
from bot.lib.parsing.patterns import says
from bot.lib.parsing.sentences import CUT, DateWords, Sentence, list_dates, to_sentences
from bot.lib.parsing.spoken_dates import (
    is_one_moment,
    join_dates,
    list_days,
    resolve,
    take_moment,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.dates import (
    AT,
    DAY_OFFSETS,
    DURATION_UNITS,
    EARLIER,
    FOR_DURATION,
    FROM,
    LATER,
    UNTIL,
    WEEK,
    WEEKDAYS,
)
from bot.lib.vocabulary.meetings import SAME_TIME

_MAX_OFFERS = 3
_MIN_REMARK_WORDS = 2
_INSTEAD_OF_CUT = rf"(?i)\b(?:{words.INSTEAD_OF}) {CUT}"
_UNIT = f"(?:{any_of(DURATION_UNITS)})"
_WHOLE_SHIFT = rf"(?:{FOR_DURATION}) (?:\w+ )?{_UNIT} (?:{LATER}|{EARLIER})\b"
_NAMED_TIME = (
    # "March", "Friday", "tomorrow", "next week"
    rf"\b(?!may\b)(?:{MONTH}|{any_of([*WEEKDAYS, *DAY_OFFSETS])}|{WEEK})\b"
    # A second shift, as in "a week later and an hour earlier"
    rf"|\b{_UNIT} (?:{LATER}|{EARLIER})\b|\b(?:{FOR_DURATION}) (?:\w+ )?{_UNIT}\b"
    # "17:3", «25-е»
    rf"|\d:\d|\d-?(?:{words.DAY_ENDING})\b"
    # «на 25», "around 11"
    rf"|\b(?:{words.TO_NEW_DATE}|{AT}|{words.TOWARDS}) \d\d?\W*$"
)


@dataclass(frozen=True)
class Move:
    """Where words move something."""

    readings: list[str]
    """As `resolve` returns them. A day without an hour stays so."""
    is_sure: bool = False
    doubt: str = ""
    """Her words, if they name a time that has no single reading."""

    def add_to(self, reading: Reading, key: str) -> None:
        reading.add(key, self.readings, is_sure=self.is_sure)
        if self.doubt:
            reading.doubts[key] = self.doubt


def split_move(text: str, old: datetime) -> list[Sentence]:
    """Return the sentences of a move from `old`. Its day goes from "from 10 to 17 March"."""
    old_day = rf"\b(?:{FROM}) 0?{old.day}(?:\.{old:%m})? (?!{words.THROUGH} )"
    new_day = rf"(?:{UNTIL}) \d\d?(?:\.[01]\d| (?:{MONTH}))\b"

    def rewrite(text: str) -> str:
        text = re.sub(f"(?i){old_day}(?={new_day})", "", text)
        # A shift is no part of the date before it.
        text = re.sub(f"(?i) (?={_WHOLE_SHIFT})", f" {CUT} ", text)
        text = join_day_spans(re.sub(f"(?i){SAME_TIME}", CUT, text))
        return repeat_months(text, also_after_commas=False)

    return to_sentences(split_lines(text), rewrite)


def read_move(sentences: Sequence[Sentence], now: datetime, old: datetime) -> Move:
    """Return where words move something that is at `old`.

    The old date, which people often repeat, is passed over, and so are the dates of her reasons. If
    any other day or hour is left over, nothing is read: it may be the one that she means.
    """
    dates = list_dates(sentences)
    new = []
    passed_over = []
    for each in dates:
        if _is_old(each, now, old):
            _take_old(each)
        elif each.is_denied or _is_in_remark(each):
            passed_over.append(each)
            if says(f"^(?:{words.INSTEAD_OF})$", each.clause):
                _take_old(each)
        else:
            new.append(each)
    has_new_day = any(each.has_day for each in new)
    moved, is_sure = _take_shift(sentences, old, is_beside_date=has_new_day)
    readings = [f"{moved:%d.%m.%Y %H:%M}"] if moved != old else []
    if new:
        readings, is_sure = _take_new(new, now, old, moved) if is_one_moment(new) else ([], False)
    if (
        moved.time() != old.time()
    ):  # a shift of the hour completes a new day, or must agree with its hour
        readings = [text if " " in text else f"{text} {moved:%H:%M}" for text in readings]
        readings = [text for text in readings if f" {moved:%H:%M}" in text]
    days = {reading.split()[0] for reading in readings}
    ruled_out = list_days(passed_over, now)
    if moved.date() != old.date():
        ruled_out |= days - {f"{moved:%d.%m.%Y}"}
    left = [each for each in sentences if _has_time_left(each, old)]
    if left or days & ruled_out or (new and not readings):
        unclear = [*left, *(each.sentence for each in dates)][0]
        _take_unclear(sentences, new)
        is_one_date = len(dates) == 1 and not (left or readings)  # its parser says what is wrong
        return Move([], doubt=dates[0].text if is_one_date else unclear.typed)
    if not is_sure and (readings or passed_over):
        return Move(readings, doubt=join_dates(new) or " ".join(each.typed for each in sentences))
    return Move(readings, is_sure)


def _take_unclear(sentences: Sequence[Sentence], new: Sequence[DateWords]) -> None:
    """Keep the words about which she is asked from being offered as the reason.

    A clause that says more, such as "the speaker is in Leeds until the 20th", is still shown.
    """
    for each in new:
        each.take()
    for sentence in sentences:
        for clause in split_clauses(sentence.prose):
            others = list(filterfalse(names_time, list_content_words(clause)))
            is_shift = says(f"{words.PUT_OFF}|{words.BROUGHT_FORWARD}", clause)
            is_remark = is_reason(clause) or (len(others) >= _MIN_REMARK_WORDS and not is_shift)
            if says(_NAMED_TIME, clause) and not is_remark:
                sentence.take(clause)


def _is_old(words_of_date: DateWords, now: datetime, old: datetime) -> bool:
    """Return whether a date is the one that is moved, or follows "from"."""
    base = now
    if words_of_date.tokens.keys() == {"weekday"}:
        base = max(now, old - timedelta(days=1))
    readings = resolve(words_of_date.text, base, old.date())[0]
    is_former = not words_of_date.has_hour and says(rf"\b(?:{FROM})$", words_of_date.before)
    return is_former or readings[:1] in ([f"{old:%d.%m.%Y}"], [f"{old:%d.%m.%Y %H:%M}"])


def _take_old(old: DateWords) -> None:
    """Take the old date, unless it is part of a reason such as "the chair is away on 18 May"."""
    if len(list_content_words(f"{old.clause} {old.rest_of_clause}")) < _MIN_REMARK_WORDS:
        old.take()
        old.sentence.rest = re.sub(_INSTEAD_OF_CUT, CUT, old.sentence.rest)


def _is_in_remark(each: DateWords) -> bool:
    """Return whether a clause says something about a date, and not that it is the new one.

    True for "on 19 May the chair is away", "the chair is away until 19 May" and "we wanted 19 May,
    but the hall is booked". False for "to 19 May at the chair's request".
    """
    if says(rf"^, (?:{words.BUT}) (?!(?:{words.INSTEAD_OF}) )", each.after):
        return True
    is_move = says(words.PUT_OFF, each.clause)
    if not each.is_limit:
        is_move |= says(rf"\b(?:{words.REQUEST_WORDS})\b", each.clause)
    preposition = rf"\b(?:{words.TO_NEW_DATE})\b"
    is_target = says(f"^{preposition}", each.text) or says(f"{preposition}$", each.clause)
    if is_reason(each.clause):
        return not (is_target and is_move)
    after = re.sub(rf"(?i)\b(?:{words.INSTEAD_OF})$", "", each.rest_of_clause)
    following = [word for word in list_content_words(after) if word in each.sentence.rest]
    if is_target or (is_move and each.is_limit):
        return False
    if each.previous and says(rf"^(?:{words.WHICH})\b", each.clause):
        return True
    if says(f"^(?:{words.UNSUITABLE})$", " ".join(following)):
        return True
    leading = [] if is_move or each.before.endswith(":") else list_content_words(each.clause)
    return max(len(leading), len(following)) >= _MIN_REMARK_WORDS


def _has_time_left(sentence: Sentence, old: datetime) -> bool:
    """Return whether a day or an hour is named that the grammar of dates has made nothing of."""
    rest = re.sub(rf"\b{old.day}-?(?:{words.DAY_ENDING})\b", "", sentence.rest)
    for each in sentence.dates:
        rest = rest.replace(each.text, CUT, 1)
    clauses = [each for each in split_clauses(rest) if not is_reason(each)]
    clauses = [each for each in clauses if not says(words.NEGATION, each)]
    return not is_quoted(rest) and any(says(_NAMED_TIME, each) for each in clauses)


def _take_new(
    new: Sequence[DateWords], now: datetime, old: datetime, moved: datetime
) -> tuple[list[str], bool]:
    """Return the new date's readings. "Friday" or "the 17th" may be counted from the old one."""
    keys = set().union(*(each.tokens for each in new))
    if "bare" in keys and says(rf"\b(?:{FROM})$", new[0].before):  # «с 18 февраля на 20»
        return [], False
    readings, is_sure = take_moment(new, now, moved.date())
    bases = []
    if "number" in keys:
        bases = [old.replace(day=1)]
    elif keys & {"weekday", "date"} == {"weekday"} and not ("qualifier" in keys and is_sure):
        bases = [old.replace(hour=23, minute=59), old - timedelta(days=old.weekday() + 1)]
    from_old = [text for base in bases for text in take_moment(new, max(base, now))[0]]
    distinct = list(dict.fromkeys([*from_old, *readings]))
    distinct = [text for text in distinct if text != f"{old:%d.%m.%Y}"] or distinct
    return distinct[:_MAX_OFFERS], is_sure and len(distinct) == 1


def _take_shift(
    sentences: Sequence[Sentence], old: datetime, *, is_beside_date: bool
) -> tuple[datetime, bool]:
    """Return the time that "an hour later" or «на неделю» gives, and whether it says which way.

    That of "we finish an hour later" is left, and so is "come 15 minutes earlier" beside a date.
    """
    for sentence in sentences:
        match = SHIFT.search(fold_case(sentence.rest))
        if not match or is_quoted(sentence.text):
            continue
        lead = split_clauses(sentence.rest[: match.start()])[-1]
        is_in_date = any(match[0] in fold_case(each.text) for each in sentence.dates)
        # Without a direction, "for a week" is a shift only where nothing else is said to last.
        is_long = len(list_content_words(lead)) > _MIN_REMARK_WORDS
        is_length = is_in_date or " " not in match[0] or (is_long and not says(words.PUT_OFF, lead))
        dated = " ".join(each.text for each in sentence.dates)
        says_more = is_beside_date and any(word not in dated for word in list_content_words(lead))
        if says(f"{words.NEGATION}|{words.FINISHING}", lead) or is_reason(lead) or says_more:
            continue
        if match["later"] or match["earlier"] or not is_length:
            sentence.rest = sentence.rest[: match.start()] + CUT + sentence.rest[match.end() :]
            unit, amount = parse_duration(match.groupdict())
            if says(words.BROUGHT_FORWARD, sentence.text):
                return add_duration(old, unit, -amount), True
            return add_duration(old, unit, amount), says(words.PUT_OFF, sentence.text)
    return old, False
