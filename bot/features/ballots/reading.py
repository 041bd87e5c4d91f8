"""Reads a message into the form of a new ballot, once its kind is chosen."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import datetime

from bot.features.assembly.models import BallotKind
from bot.features.ballots import forms, legal_form
from bot.framework.forms.question_types import ParseContext
from bot.framework.request import Request
from bot.lib.parsing.choices import ChoiceKeys, read_choice
from bot.lib.parsing.clauses import capitalise, is_filler, split_clauses, trim
from bot.lib.parsing.date_bounds import names_time
from bot.lib.parsing.deadlines import ask_if_deadline_left, names_span, read_closing
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.item_lists import CutText, cut_marked_list, number_lines, split_lines
from bot.lib.parsing.patterns import says
from bot.lib.parsing.sentences import CUT, Sentence, to_sentences
from bot.lib.parsing.text import strip_list_markers
from bot.lib.parsing.unused_words import list_unused
from bot.lib.vocabulary import reading as words

DEADLINE = "absentee_open_until"
"""The key of a remote ballot's deadline. In a form without it, such a date is left out."""
_LEAD = rf"(?m:^(?!{words.DECIDING})[^:\n]*(?:{words.PUT_TO_VOTE})[^:\n]*:(?=\s))"
"""Matches the words that introduce motions, such as "Please put to the vote:"."""


def read_ballot(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read a motion, or a question with its options. The kind is never read (product rule 10)."""
    answers = context.answers
    if not forms.is_new(context.state):
        return Reading(is_plain=True)
    if answers.get(forms.KIND) == BallotKind.MOTION:
        return _read_motions(text, context.now)
    if forms.has_options(answers):
        keys = ChoiceKeys(forms.QUESTION, forms.OPTIONS, DEADLINE)
        return read_choice(text, context.now, keys, is_final=True)
    # A ready-made ballot, such as that on the legal form, has its own words and options.
    reading = Reading(is_plain=forms.KIND in answers)
    sentences = to_sentences(split_lines(text))
    read_closing(reading, DEADLINE, sentences, context.now, is_final=True)
    ask_if_deadline_left(reading, DEADLINE, sentences, context.now)
    if answers.get(forms.KIND) == forms.LEGAL_FORM:
        legal_form.read_named_forms(reading, sentences, answers)
    reading.unused += list_unused(sentences)
    return reading


def _read_motions(text: str, now: datetime) -> Reading:
    """Take the deadline out of a text. The form itself asks what a numbered list means."""
    reading = Reading()
    lines = split_lines(text)
    cut = cut_marked_list(lines) or CutText(lines, [], [])
    before = to_sentences(cut.before)
    after = to_sentences(cut.after)
    read_closing(reading, DEADLINE, before + after, now, is_final=True)
    about_vote = before if cut.items else _list_about_vote(before)
    ask_if_deadline_left(reading, DEADLINE, about_vote + after, now)
    # "Vote yes or no by Friday" after a motion is probably no part of it.
    closing = [
        each for each in about_vote if each is not before[0] and says(words.ANSWERING, each.rest)
    ]
    if cut.items:
        _read_list(reading, cut, before, after)
    elif closing or says(_LEAD, text) or any(CUT in each.rest for each in before):
        # So is "Voting is secret" beside a deadline.
        closing += [each for each in before[1:] if says(f"^(?:{words.ANSWERING})", each.rest)]
        left_out = list(dict.fromkeys(list_unused(closing)))
        for sentence in closing:
            sentence.take_all()
        _read_motions_in_line(reading, before)
        reading.unused += left_out
    else:
        reading.add(forms.QUESTION, [text])
        reading.is_plain = len(lines) == 1
    return reading


def _list_about_vote(sentences: Sequence[Sentence]) -> list[Sentence]:
    """Return the sentences in which a date may be the vote's.

    That of "Finish the audit by 1 March" is the motion's own. It may be the vote's beside a word
    such as "vote", before the colon that introduces the motion, or in a later sentence.
    """
    about_vote = []
    for index, sentence in enumerate(sentences):
        clauses = filter(names_time, split_clauses(sentence.rest))
        is_beside = any(
            says(words.ANSWERING, each) or f"{each}:" in sentence.rest for each in clauses
        )
        if is_beside or (index > 0 and (sentence.dates or names_span(sentence.text))):
            about_vote.append(sentence)
    return about_vote


def _read_list(
    reading: Reading, cut: CutText, before: Sequence[Sentence], after: Sequence[Sentence]
) -> None:
    items = cut.items
    if not items[0][0].isdigit():
        items = number_lines(strip_list_markers(items))
    if any(CUT in each.rest for each in [*before, *after]):
        cut = CutText(list_unused(before), items, list_unused(after))
    reading.add(forms.QUESTION, ["\n".join([*cut.before, *items, *cut.after])])


def _read_motions_in_line(reading: Reading, sentences: Sequence[Sentence]) -> None:
    """Read "put to the vote: this; that". Only one plain sentence is certain."""
    text = "\n".join(sentence.rest for sentence in sentences)
    *opening, motion = re.split(f"(?i){_LEAD}", text, maxsplit=1)
    reading.unused = list_unused(to_sentences("".join(opening).splitlines()))
    pieces = [trim(piece) for piece in re.split(rf"{CUT}|\n", motion)]
    pieces = [capitalise(re.sub("^that ", "", piece)) for piece in pieces if not is_filler(piece)]
    motions = ". ".join(pieces).replace(".. ", ". ").split("; ")  # a piece may end in «руб.»
    if len(motions) > 1:
        motions = number_lines(motions)
    readings = ["\n".join(motions)]
    # A deadline that was taken out, but is not certain, may be the motion's own.
    if DEADLINE in reading.doubts and CUT in text:
        typed = " ".join(sentence.typed for sentence in sentences)
        readings.append(capitalise(trim(re.split(f"(?i){_LEAD}", typed, maxsplit=1)[-1])))
    reading.add(forms.QUESTION, readings, is_sure=len(motions) == len(pieces) == 1)
