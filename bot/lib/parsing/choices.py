"""Reads a question with its options and its deadline, for a poll or a ballot."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime
from itertools import pairwise
from typing import NamedTuple

from bot.lib.parsing.sentences import (
    CUT,
    EDGES,
    CutText,
    Reading,
    Sentence,
    capitalise,
    cut_marked_list,
    cut_plain_list,
    list_unused,
    says,
    search,
    split_lines,
    to_sentences,
)
from bot.lib.parsing.spoken_dates import (
    list_coming,
    read_choice_of_dates,
    read_closing,
    split_choice_of_dates,
)
from bot.lib.parsing.text import split_list, strip_list_markers
from bot.lib.vocabulary import reading as words
from bot.lib.vocabulary.ballots import AND_PATTERN, OR_PATTERN

_MAX_OFFERS = 2
_LABEL = rf"(?:{words.OPTIONS_LABEL})"
_FINAL_STOP = re.compile(r"(?<=[\w»)]{3})\.$")


class ChoiceKeys(NamedTuple):
    """The keys of the questions that get the parts of the text."""

    question: str
    options: str
    deadline: str


def read_choice(text: str, now: datetime, keys: ChoiceKeys) -> Reading:
    """Read a question and its options. Those that only commas or "or" divide are offered."""
    reading = Reading()
    cut = _cut_list(split_lines(text))
    before = to_sentences(cut.before)
    after = to_sentences(cut.after)
    read_closing(reading, keys.deadline, before + after, now)
    options = strip_list_markers(cut.items)
    is_sure = bool(cut_marked_list(cut.items)) or not says(r"\w{3}[.!]$", "".join(options[-1:]))
    if not options:
        options, is_sure = _take_options_in_line(before)
    options = [_FINAL_STOP.sub("", option) for option in options]
    reading.add(keys.options, ["\n".join(options)], is_sure=is_sure)
    reading.is_plain = not reading.list_keys()
    _read_question(reading, keys.question, before)
    reading.unused = list_unused(before + after)
    return reading


def read_date_poll(text: str, now: datetime, keys: ChoiceKeys) -> Reading:
    """Read what a date is sought for, and the dates to choose from."""
    reading = Reading()
    lines = split_lines(text)
    cut = _cut_list(lines)
    sentences = to_sentences(cut.before + cut.after)
    is_list = says(r"^\S+(?: \S+){,7}$", "".join(cut.items[:1]))
    if is_list and not list_coming(to_sentences(cut.before), now):  # a line for each date
        read_closing(reading, keys.deadline, sentences, now)
        dates, is_sure = cut.items, True
    else:
        sentences = split_choice_of_dates(lines)
        read_closing(reading, keys.deadline, sentences, now)
        dates, is_sure = read_choice_of_dates(sentences, now)
    if len(dates) > 1 or is_list:
        reading.add(keys.options, ["\n".join(dates)], is_sure=is_sure)
    else:
        reading.unused = dates
    reading.is_plain = keys.options not in reading.list_keys() and "\n" not in text
    _read_question(reading, keys.question, sentences)
    reading.unused += list_unused(sentences)
    return reading


def _cut_list(lines: Sequence[str]) -> CutText:
    """Find options that have a line each: marked ones, or else those under the question."""
    if marked := cut_marked_list(lines):
        return marked
    labels = [index for index, line in enumerate(lines) if says(f"^{_LABEL}:?$", line)]
    questions = [index for index, line in enumerate(lines) if line.endswith(("?", ":"))]
    cut = cut_plain_list(lines, [*labels, *questions, 0][0] + 1)
    if len(cut.items) == 1 and _split(cut.items[0])[0][1:]:  # "a, b or c" under the question
        return CutText(
            [
                *cut.before[:-1],
                f"{cut.before[-1].rstrip(':')}:".replace("?:", "?"),
                *cut.items,
                *cut.after,
            ],
            [],
            [],
        )
    return cut


def _split(line: str) -> tuple[list[str], bool]:
    """Return the options of one line, and whether what divides them can mean nothing else."""
    options = strip_list_markers(re.split(r"; ?| \| | vs\.? |(?<![\d:/]) ?/ ?(?!/)| / ", line))
    if len(options) > 1:
        return options, True
    return split_list(line, OR_PATTERN if says(f" (?:{OR_PATTERN}) ", line) else AND_PATTERN), False


def _take_options_in_line(sentences: Sequence[Sentence]) -> tuple[list[str], bool]:
    """Return the options that follow a label, a colon or a dash, or the question's sentence."""
    for previous, sentence in reversed(list(pairwise([Sentence(""), *sentences]))):
        line = sentence.rest.partition(CUT)[0].rstrip(" ,;—–-")
        leads = [rf".*\b{_LABEL}:? ", ".*: ", ".*? [—–-] "]
        if says(r"[?:]$", previous.text):
            leads.append("")
        for lead in leads:
            match = search(f"^{lead}([^?!]+)[?]?$", line)
            options, is_sure = _split(match[1]) if match else ([], False)
            if match and len(options) > 1:
                sentence.take(match[1])
                return options, is_sure
    return [], False


def _read_question(reading: Reading, key: str, sentences: Sequence[Sentence]) -> None:
    """Fill in the one sentence that asks, or the only one. Otherwise offer the last ones."""
    found = []
    for sentence in reversed(sentences):
        typed = re.sub(rf"(?i)\W*\b{_LABEL}\W*$", "", sentence.rest.partition(CUT)[0]).strip(EDGES)
        if typed and not says(f"^(?:{words.GREETING})", typed):
            found.append((sentence, typed))
    asking = [pair for pair in found if "?" in pair[0].text]
    questions = []
    for sentence, typed in (asking or found)[:_MAX_OFFERS]:
        question = re.sub(f"(?i){words.ASKING}", "", typed).rstrip("?")
        questions.append(capitalise(question) + "?" * ("?" in sentence.text))
    for sentence, typed in (asking or found)[:1]:
        sentence.take(typed)
        reading.add(key, questions, is_sure=bool(asking) or not says(words.ASKING, typed))
