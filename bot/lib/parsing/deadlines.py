"""Reads until when people answer a poll or vote on a ballot (product rule 6)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime

from bot.lib.parsing.clauses import (
    ENDING,
    is_courtesy,
    is_filler,
    is_only_about_answers,
    is_only_about_end,
    is_quoted,
    list_content_words,
    split_clauses,
)
from bot.lib.parsing.date_bounds import names_time
from bot.lib.parsing.date_tokens import any_of
from bot.lib.parsing.datetimes import is_minutes_from_now
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.patterns import Regex, says
from bot.lib.parsing.sentences import DateWords, Sentence, list_dates
from bot.lib.parsing.spoken_dates import (
    list_coming,
    list_days,
    resolve,
)
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.dates import DURATION_UNITS, PARTS_OF_DAY, WEEK, DurationUnit

_MAX_WORDS_OF_DEADLINE = 3
_SHORT_UNIT = any_of(
    word for word, (unit, _size) in DURATION_UNITS.items() if unit is not DurationUnit.MONTH
)
_SPAN = rf"\b(?:{_SHORT_UNIT}|{WEEK}|(?:{words.UNTIL}) (?:the )?(?:{any_of(PARTS_OF_DAY)}))\b"


def read_closing(
    reading: Reading,
    key: str,
    sentences: Sequence[Sentence],
    now: datetime,
    *,
    is_final: bool,
    answering: Regex = words.ANSWERING,
) -> None:
    """Read until when people answer or vote, from a clause that says nothing else.

    Args:
        is_final: Whether the deadline cannot be brought forward, as a ballot's. Then "by Friday"
            and "deadline: Friday" are only offered: the words must say that voting ends.
        answering: Parts of the words that name what people do by then.
    """
    deadlines = []
    is_sure = True
    for each in list_coming(sentences, now):
        clause = f"{each.clause} {each.rest_of_clause}".strip()
        is_about_answers = is_only_about_answers(clause, answering)
        is_limit = each.is_limit or says(f"{ENDING}|{words.DUE_LABEL}", each.clause)
        is_bare = is_only_about_end(clause)
        is_after_dash = says(" [—–-]$", each.before) and is_filler(each.after)
        stands_apart = is_about_answers or is_bare or is_after_dash
        if is_limit and stands_apart and not each.after.startswith("?"):
            readings, is_certain = resolve(each.text, now)
            deadlines += readings
            is_sure &= is_certain and each.has_day and (is_about_answers or not is_final)
            if not is_sure:
                reading.doubts[key] = each.sentence.typed
            if is_about_answers or is_bare:
                each.take_with_clause()
            each.take()
    reading.add(key, deadlines, is_sure=is_sure)


def ask_if_deadline_left(
    reading: Reading, key: str, sentences: Sequence[Sentence], now: datetime
) -> None:
    """Ask for the deadline if words that nothing has explained may state it (product rule 6).

    Their date is offered only if it is likely to be the deadline: people press what is offered.
    """
    if key in reading.list_keys():
        return
    for sentence in sentences:
        if _may_state_deadline(sentence, now):
            reading.doubts[key] = sentence.typed
    for each in filter(_is_likely_deadline, list_coming(sentences, now)):
        reading.add(key, resolve(each.text, now)[0], is_sure=False)


def _is_likely_deadline(each: DateWords) -> bool:
    """Return True for "tick one by Friday", but not for "extend the lease until 1 June"."""
    clause = f"{each.clause} {each.rest_of_clause}"
    if not each.has_day or says(rf"\b(?:{words.DECIDING})", clause):
        return False
    is_end = each.is_limit or says(f"{ENDING}|{words.DUE_LABEL}", clause)
    is_short = len(list_content_words(clause)) <= _MAX_WORDS_OF_DEADLINE
    return is_end and (is_short or says(words.ANSWERING, clause))


def _may_state_deadline(sentence: Sentence, now: datetime) -> bool:
    """Return True for any coming day or length of time that is left over: "you have a week"."""
    if is_quoted(sentence.text):
        return False
    # Such a date may have been taken with the question: "Who is going, please answer by Friday?"
    limits = [each for each in sentence.dates if each.is_limit and is_about_deadline(each.before)]
    left = [
        each
        for each in list_dates([sentence])
        if not each.is_denied or is_about_deadline(sentence.rest)
    ]
    if limits or list_days(left, now):
        return True
    if any("week" in each.tokens or not each.has_day for each in left):  # "this week", "by noon"
        return True
    if any(is_minutes_from_now(each.tokens) for each in left):
        return True
    return any(map(names_span, split_clauses(sentence.prose)))


def is_about_deadline(text: str) -> bool:
    """Return whether a text has a word such as "answer", "vote", "close" or "deadline"."""
    return says(f"{words.ANSWERING}|{ENDING}|{words.DUE_LABEL}", text)


def names_span(clause: str) -> bool:
    """Return True for "three days" and «до вечера», but not for "have a nice day"."""
    if is_courtesy(clause):
        return False
    has_time_word = names_time(re.sub(r"\d", "", clause))
    return says(_SPAN, clause) or (has_time_word and is_about_deadline(clause))
