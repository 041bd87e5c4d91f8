"""Runs a form's reader, and checks the dates that it has read against the whole message.

Every reader is called from here, so the checks hold for all forms (product rule 6).
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext
from bot.framework.request import Request
from bot.lib.parsing.date_checks import MessageDates, fix_days, has_passed_since, survey_dates
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.patterns import says
from bot.lib.parsing.sentences import list_dates, to_sentences
from bot.lib.refusal import require_target
from bot.lib.vocabulary.reading import SECOND_THOUGHTS


def read_checked(
    request: Request, form: Form, text: str, context: ParseContext, now: datetime
) -> Reading:
    """Return what a text says, with dates that mean the same `now`. The others are in doubt.

    Args:
        context: Its `now` is the time at which the text was written.
    """
    read = require_target(form.read)
    date_keys = {question.key for question in form.questions if question.has_dates}
    if not date_keys:
        return read(request, text, context)
    message = survey_dates(text)
    written_at = context.now
    her_context = replace(context, now=message.to_her_clock(written_at))
    reading = read(request, text, her_context)
    reading.unused = [line for line in reading.unused if not message.is_zone_note(line)]
    correction = "".join(list(filter(_corrects_date, reading.unused))[:1])
    if her_context.now.tzinfo is written_at.tzinfo:  # it is the cluster's own zone
        message = replace(message, zone="")
    for answers in (reading.values, *reading.offers):
        for key in date_keys & answers.keys():
            answer = "\n".join(map(message.complete, answers[key].split("\n")))
            answer = fix_days(answer, written_at, now)
            answers[key] = answer
            doubt = _find_doubt(message, answer, correction, written_at, now)
            # A date may stay on offer under the words that say on which weekday it falls.
            is_explained = doubt == reading.doubts.get(key) and "weekday" in tokenise(doubt)
            if doubt and not is_explained:
                reading.doubts[key] = doubt
                del answers[key]
    reading.offers = list(filter(None, reading.offers))
    return reading


def _corrects_date(unused: str) -> bool:
    """Return True for "Update: make it 3pm"."""
    return says(SECOND_THOUGHTS, unused) and bool(list_dates(to_sentences([unused])))


def _find_doubt(
    message: MessageDates, answer: str, correction: str, written_at: datetime, now: datetime
) -> str:
    """Return the words with which the question is asked, or "" if the answer holds."""
    if has_passed_since(answer, written_at, now):
        return answer
    if correction and all(map(tokenise, answer.splitlines())):
        return correction
    return message.find_doubt(answer, written_at)
