"""The one form that sends and edits a poll."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from typing import cast
from zoneinfo import ZoneInfo

from bot.features.bodies.forms import pick_body, picked_body_id
from bot.features.polls import rules
from bot.features.polls.models import Poll
from bot.features.polls.wording import option_labels
from bot.framework.forms import questions
from bot.framework.forms.engine import (
    Answers,
    Form,
    ParseContext,
    Question,
    Suggestions,
    Tell,
    Widget,
)
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.request import Context
from bot.framework.screen import Text, by_channel, lines
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime, parse_period
from bot.lib.parsing.text import paragraph_parser, parse_line, strip_list_markers
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.ballots import NONE_SUITS_PATTERN, NONE_SUITS_WORDS
from bot.lib.vocabulary.dates import NOT_LATER_THAN

MAX_QUESTION_CHARS = 200
MAX_OPTION_CHARS = 80
MIN_OPTIONS = 2
MAX_OPTIONS = 20

QUESTION = "poll_question"
OPTIONS = "poll_options"
BODY = "body"
SEVERAL = "poll_several"
DEADLINE = "poll_until"
USUAL = "usual"
"""The answer that stands for `rules.default_deadline`."""

_parse_lines = paragraph_parser(2000)
_NONE_SUITS = re.compile(NONE_SUITS_PATTERN)
"""Matches the start of a typed option that a poll on dates has anyway."""
_NONE_SUITS_WORD = re.compile(NONE_SUITS_WORDS)
_NOT_LATER_THAN = re.compile(rf"\b(?:{NOT_LATER_THAN})\b")
_NOT_A_DATE = re.compile(r"""\d+[.,/-]\d|[«"“„'].*""")
"""A number such as 1.5, 1/2 or 2-3, whose month would have one digit, or anything in quotes."""


def read_date(title: str, local_now: datetime) -> str | None:
    """Return the stored title of the future date that an option names.

    A time alone names none. Nor does "by 12 March", which says something else than "12 March".
    Quotation marks are how the author says that "1.05" is not a date.
    """
    if _NOT_A_DATE.fullmatch(title):
        return None
    zone = cast("ZoneInfo", local_now.tzinfo)
    tokens = tokenise(title)
    if "end" not in tokens and _NOT_LATER_THAN.search(fold_case(title)):
        return None
    with suppress(Refusal):
        return rules.date_title(parse_future_date(title, local_now, zone))
    with suppress(Refusal):
        if tokens.keys() & {"date", "weekday"}:
            start = parse_future_datetime(title, local_now, zone, is_start=True)
            _start, end = parse_period(title, local_now, zone)
            return rules.date_title(start, end)
    return None


def _parse_options(text: str, context: ParseContext) -> str:
    """Read one option per line. In a chat, a single line is added to those already there."""
    current = context.answers.get(OPTIONS, "").splitlines()
    titles = strip_list_markers(_parse_lines(text).splitlines())
    if len(titles) == 1 and not context.is_whole_answer:
        titles = [*current, *titles]
    titles = _convert_dates(titles, current, context.now)
    if len(titles) < MIN_OPTIONS:
        raise Refusal("poll-needs-options")
    if len(titles) > MAX_OPTIONS:
        raise Refusal("poll-too-many-options", most=MAX_OPTIONS)
    for title in titles:
        if len(title) > MAX_OPTION_CHARS:
            raise Refusal("poll-option-too-long", option=title, longest=MAX_OPTION_CHARS)
    if len({fold_case(title) for title in titles}) < len(titles):
        raise Refusal("poll-same-options")
    return "\n".join(titles)


def _only_says_none_suits(title: str) -> bool:
    """Return whether an option is "none of these" and no more, unlike "none, let us try April"."""
    has_other_words = not all(map(_NONE_SUITS_WORD.fullmatch, fold_words(title)))
    return bool(_NONE_SUITS.match(fold_case(title))) and not has_other_words


def _convert_dates(titles: list[str], current: Sequence[str], local_now: datetime) -> list[str]:
    """Return the stored titles of dates if all options are dates, or else the titles as typed.

    A date that the poll already has is accepted even if it has passed. A typed "none suits" is
    dropped from a poll on dates, which has that answer built in.

    Raises:
        Refusal: If a date is mistyped. Accepting it would silently turn a poll on dates into an
            ordinary one.
    """
    current_dates = current if rules.read_dates(current) else ()
    dates = []
    other_titles = []
    for title in titles:
        if _only_says_none_suits(title):
            continue
        date_title = title if title in current_dates else read_date(title, local_now)
        if date_title is None:
            other_titles.append(title)
        else:
            dates.append(date_title)

    if dates and not other_titles:
        return dates
    is_meant_as_dates = rules.read_dates(titles) or (current_dates and dates)
    if other_titles and is_meant_as_dates:
        raise Refusal("poll-bad-date", option=other_titles[0])
    return titles


def _parse_question(text: str, _context: ParseContext) -> str:
    return parse_line(text, limit=MAX_QUESTION_CHARS)


def _parse_question_with_options(text: str, context: ParseContext) -> Mapping[str, str]:
    """Take the first line as the question, and any further lines as the options."""
    question, *option_lines = _parse_lines(text).splitlines()
    answers = {QUESTION: _parse_question(question, context)}
    if option_lines:
        options_context = replace(context, is_whole_answer=True)
        answers[OPTIONS] = _parse_options("\n".join(option_lines), options_context)
    return answers


def _display_options(answer: str) -> object:
    """Show dates with their weekdays. Other options stay a string, which a chat offers to copy."""
    titles = answer.splitlines()
    if not rules.read_dates(titles):
        return answer
    return Text.of("lines", lines=tuple(option_labels(titles)))


def _explain_editing(answers: Answers) -> Suggestions:
    if not answers.get(OPTIONS):
        return Suggestions()
    adding = by_channel(chat=Text("poll-options-how-to-add"))
    return Suggestions(hint=lines(adding, Text("poll-options-how-to-correct")))


def _parse_deadline(text: str, context: ParseContext) -> str:
    if text == USUAL:
        return text
    return questions.parse_deadline(DEADLINE, text, context)


def _display_deadline(answer: str) -> Text | datetime:
    if answer == USUAL:
        return Text("poll-until-usual")
    return datetime.fromisoformat(answer)


def _is_not_on_dates(answers: Answers) -> bool:
    return not rules.read_dates(answers.get(OPTIONS, "").splitlines())


POLL_FORM = Form(
    "poll",
    (
        Question(QUESTION, _parse_question, parse_many=_parse_question_with_options),
        Question(
            OPTIONS,
            _parse_options,
            widget=Widget.TEXTAREA,
            display=_display_options,
            suggest=_explain_editing,
            tell=Tell.ALWAYS,
        ),
        pick_body(BODY, tell=Tell.NEVER),
        replace(questions.switch(SEVERAL, default=False), when=_is_not_on_dates),
        Question(
            DEADLINE,
            _parse_deadline,
            choices=(USUAL,),
            label_prefix="poll-until",
            widget=Widget.DATETIME,
            display=_display_deadline,
            default=USUAL,
            tell=Tell.ALWAYS,
        ),
    ),
    short_title=Text("record-name-poll"),
)


def to_answers(poll: Poll) -> Answers:
    return {
        QUESTION: poll.question,
        OPTIONS: "\n".join(poll.titles),
        BODY: str(poll.body_id),
        SEVERAL: yes_or_no(poll.allows_several),
        DEADLINE: poll.closes_at.isoformat(),
    }


def from_answers(context: Context, answers: Answers, old: Poll | None = None) -> Poll:
    """Return an unsaved poll or, given `old`, that poll as edited."""
    titles = answers[OPTIONS].splitlines()
    if answers[DEADLINE] == USUAL:
        closes_at = rules.default_deadline(titles, context.local_now, context.app.calendar)
    else:
        closes_at = datetime.fromisoformat(answers[DEADLINE])
    poll = Poll(
        body_id=picked_body_id(answers, BODY),
        question=answers[QUESTION],
        allows_several=answers.get(SEVERAL) == YES,
        closes_at=closes_at,
    )
    if old:
        poll = replace(poll, id=old.id, options=old.options, last_key=old.last_key)
    return rules.with_options(poll, titles)
