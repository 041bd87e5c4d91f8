"""The one form that sends and edits a poll."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import cast
from zoneinfo import ZoneInfo

from bot.features.bodies.forms import ask_body, list_body_names, picked_body_id
from bot.features.polls import rules
from bot.features.polls.models import Poll
from bot.features.polls.wording import option_labels
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import (
    Choices,
    ParseContext,
    Question,
    Suggestions,
    Tell,
    TextRules,
    Widget,
)
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.request import Context, Request
from bot.framework.screen import Text, by_channel, joined, lines
from bot.lib.parsing.choices import ChoiceKeys, read_choice, read_date_poll
from bot.lib.parsing.date_checks import read_lines_checked
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime, parse_period
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.spoken_dates import read_choice_of_dates, split_choice_of_dates
from bot.lib.parsing.text import (
    normalise_filled,
    parse_line,
    shorten_line,
    split_list,
    strip_list_markers,
)
from bot.lib.parsing.text_folding import fold_case
from bot.lib.parsing.unused_words import list_unused
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import NOT_LATER_THAN

MAX_QUESTION_CHARS = 200
MAX_OPTION_CHARS = 80
MIN_OPTIONS = 2
MAX_OPTIONS = 20

KIND = "poll_kind"
BODY = "poll_body"
QUESTION = "poll_question"
DATES = "poll_dates"
OPTIONS = "poll_options"
ANONYMITY = "poll_anonymity"
SEVERAL = "poll_several"
DEADLINE = "poll_until"

DATE = "date"
OPINION = "opinion"
"""The answers to `KIND`."""
NAMED = "named"
ANONYMOUS = "anonymous"
"""The answers to `ANONYMITY`."""
USUAL = "usual"
"""The answer that stands for `rules.default_deadline`."""

_KIND_LABELS = {DATE: Text("poll-kind-date"), OPINION: Text("poll-kind-opinion")}
_KIND_NAMES = {DATE: Text("poll-kind-dates"), OPINION: Text("poll-kind-opinions")}
_NOT_LATER_THAN = re.compile(rf"\b(?:{NOT_LATER_THAN})\b")


def _is_edit(answers: FormState) -> bool:
    """Return whether a poll is edited. That hides the kind, and the questions of the other kind."""
    return answers.is_hidden(KIND)


def _asks_for_dates(answers: FormState) -> bool:
    return answers.get(KIND) == DATE or _is_edit(answers)


def _asks_for_options(answers: FormState) -> bool:
    return answers.get(KIND) == OPINION or _is_edit(answers)


def _parse_date(line: str, local_now: datetime) -> str:
    """Return the stored title of the future date that a line names.

    Raises:
        Refusal: If it names none, as a time alone does not. Nor does "by 12 March", which says
            something else than "12 March".
    """
    zone = cast("ZoneInfo", local_now.tzinfo)
    tokens = tokenise(line)
    is_limit = "end" not in tokens and _NOT_LATER_THAN.search(fold_case(line))
    if not (is_limit or "period" in tokens):
        try:
            return rules.date_title(parse_future_date(line, local_now, zone))
        except Refusal as refusal:
            # "Friday" on a Friday is next week's, since today is too late to offer.
            if refusal.suggestion and tokens.keys() == {"weekday"}:
                return rules.date_title(parse_future_date(refusal.suggestion, local_now, zone))
        with suppress(Refusal):
            if tokens.keys() & {"date", "weekday"}:
                start = parse_future_datetime(line, local_now, zone, is_start=True)
                _start, end = parse_period(line, local_now, zone)
                return rules.date_title(start, end)
    raise Refusal("poll-bad-date", option=line)


def _parse_line_of_dates(line: str, local_now: datetime) -> list[str]:
    """Read one date, such as "Tuesday, 11:00", or else several, as in "2, 4 or 9 February"."""
    try:
        return [_parse_date(line, local_now)]
    except Refusal:
        sentences = split_choice_of_dates([line])
        dates, is_sure = read_choice_of_dates(sentences, local_now)
        if _NOT_LATER_THAN.search(fold_case(line)) or not is_sure or list_unused(sentences):
            raise
        return [_parse_date(each, local_now) for each in dates]


def _split_titles(key: str, text: str, context: ParseContext) -> list[str]:
    """Read one title per line. In a chat, a single line is added to those already there."""
    titles = strip_list_markers(normalise_filled(text.splitlines()))
    if len(titles) == 1 and not context.is_whole_answer:
        return [*context.answers.get(key, "").splitlines(), *titles]
    return titles


def _join_titles(titles: Sequence[str]) -> str:
    """Return the stored answer; raise Refusal unless a poll can offer these titles."""
    if len(titles) < MIN_OPTIONS:
        raise Refusal("poll-needs-options")
    if len(titles) > MAX_OPTIONS:
        raise Refusal("poll-too-many-options", most=MAX_OPTIONS)
    for title in titles:
        if len(title) > MAX_OPTION_CHARS:
            raise Refusal(
                "poll-option-too-long",
                option=shorten_line(title, MAX_OPTION_CHARS),
                longest=MAX_OPTION_CHARS,
            )
    if len({fold_case(title) for title in titles}) < len(titles):
        raise Refusal("poll-same-options")
    return "\n".join(titles)


def _parse_options(text: str, context: ParseContext) -> str:
    titles = _split_titles(OPTIONS, text, context)
    if len(titles) == 1:
        titles = split_list(titles[0])
    return _join_titles(titles)


def _parse_dates(text: str, context: ParseContext) -> str:
    """Read future dates. One that the poll already has is accepted even if it has passed."""
    current = context.answers.get(DATES, "").splitlines()
    typed = _split_titles(DATES, text, context)
    if len(typed) > 2 * MAX_OPTIONS:  # not worth reading; a few lines may only name the zone
        raise Refusal("poll-too-many-options", most=MAX_OPTIONS)
    titles = [line for line in typed if line in current]
    new_lines = [line for line in typed if line not in current]
    titles += read_lines_checked(new_lines, _parse_line_of_dates, context.now)
    return _join_titles(rules.sort_dates(titles))


def _parse_question(text: str, _context: ParseContext) -> str:
    return parse_line(text, limit=MAX_QUESTION_CHARS)


def _read(_request: Request, text: str, context: ParseContext) -> Reading:
    """Read a message for the kind of poll that has been chosen. Until then it only waits."""
    if context.answers.get(KIND) == DATE:
        return read_date_poll(text, context.now, ChoiceKeys(QUESTION, DATES, DEADLINE))
    if KIND in context.answers:
        return read_choice(text, context.now, ChoiceKeys(QUESTION, OPTIONS, DEADLINE))
    return Reading()


def _choose_question_prompt(answers: Answers) -> Text | None:
    if QUESTION in answers:
        return Text("poll-ask-question-again")
    if answers.get(KIND) == DATE:
        return Text("poll-ask-purpose")
    return None


def _display_dates(answer: str) -> Text:
    return lines(*option_labels(answer.splitlines(), is_on_dates=True))


def _explain_editing(key: str, answers: Answers) -> Suggestions:
    if not answers.get(key):
        return Suggestions()
    return Suggestions(hint=by_channel(chat=Text("poll-options-how-to-add")))


def _parse_deadline(text: str, context: ParseContext) -> str:
    if text == USUAL:
        return text
    return questions.parse_deadline(DEADLINE, text, context)


def _resolve_deadline(context: Context, answers: Answers) -> str:
    """Return the deadline as a time, also if it is the usual one."""
    if answers[DEADLINE] != USUAL:
        return answers[DEADLINE]
    dates = answers.get(DATES, "").splitlines()
    return rules.default_deadline(dates, context.local_now, context.app.calendar).isoformat()


def _display_deadline(answer: str) -> Text | datetime:
    if answer == USUAL:
        return Text("poll-until-usual")
    return datetime.fromisoformat(answer)


def _echo(request: Request, draft: Draft) -> Text | None:
    """Return "Poll: find a date · Council", as far as it has been chosen."""
    kind = Text("record-name-poll")
    if KIND in draft.answers:
        kind = _KIND_LABELS[draft.answers[KIND]]
    body_name = None
    if draft.answers.get(BODY):
        body_name = list_body_names(request).get(picked_body_id(draft.answers, BODY))
    return joined(kind, body_name)


POLL_FORM = Form(
    "poll",
    (
        replace(
            questions.choice_question(KIND, (DATE, OPINION)),
            has_own_page=True,
            display=lambda kind: _KIND_NAMES[kind],
        ),
        ask_body(BODY, counts_voters=False, tell=Tell.NEVER),
        Question(
            QUESTION,
            _parse_question,
            chat_prompt=_choose_question_prompt,
        ),
        Question(
            DATES,
            _parse_dates,
            when=_asks_for_dates,
            widget=Widget.TEXTAREA,
            text=TextRules(is_dated_list=True),
            display=_display_dates,
            suggest=partial(_explain_editing, DATES),
            tell=Tell.ALWAYS,
        ),
        Question(
            OPTIONS,
            _parse_options,
            when=_asks_for_options,
            widget=Widget.TEXTAREA,
            suggest=partial(_explain_editing, OPTIONS),
            tell=Tell.ALWAYS,
        ),
        questions.choice_question(ANONYMITY, (NAMED, ANONYMOUS), when=_asks_for_options),
        replace(questions.switch(SEVERAL, default=False), when=_asks_for_options),
        Question(
            DEADLINE,
            _parse_deadline,
            choices=Choices((USUAL,), label_prefix="poll-until"),
            widget=Widget.DATETIME,
            display=_display_deadline,
            resolve=_resolve_deadline,
            default=USUAL,
            tell=Tell.ALWAYS,
        ),
    ),
    echo=_echo,
    read=_read,
)
EDITED_FORM = replace(POLL_FORM, read=partial(questions.read_new_deadline, DEADLINE))


def to_answers(poll: Poll) -> Answers:
    """Return the answers of the poll's own kind. The kind itself never changes."""
    answers = {
        QUESTION: poll.question,
        BODY: str(poll.body_id),
        DEADLINE: poll.closes_at.isoformat(),
    }
    titles = "\n".join(poll.titles)
    if poll.is_on_dates:
        return answers | {DATES: titles}
    return answers | {
        OPTIONS: titles,
        ANONYMITY: ANONYMOUS if poll.is_anonymous else NAMED,
        SEVERAL: yes_or_no(poll.allows_several),
    }


def _has_had_answers(context: Context, poll: Poll) -> bool:
    """Return whether it has an answer, or one that undoing an edit would bring back."""
    answers = context.store.polls.list_answers(poll.id)
    return any(answer.keys or answer.dropped for answer in answers)


def list_editable(request: Request, poll: Poll) -> set[str]:
    """Return the answers that can change without falsifying a result or giving an answer away.

    A closed poll's totals belong to what was asked and of whom, so it can only be opened again, by
    a later deadline. An anonymous one cannot: the difference between the totals of two closings
    would show an answer. So would removing an option, and subtracting answers that were shown by
    name.
    """
    if not poll.is_open(request.now):
        return set() if poll.is_anonymous else {DEADLINE}
    keys = set(to_answers(poll))
    is_answered = _has_had_answers(request, poll)
    if poll.is_anonymous or is_answered:
        keys.discard(ANONYMITY)
    if poll.is_anonymous and is_answered:
        keys.discard(OPTIONS)
    return keys


def list_always_told(context: Context, poll: Poll) -> set[str]:
    """Return the question once it has answers: they would seem to be given to its new words."""
    return {QUESTION} if _has_had_answers(context, poll) else set()


def from_answers(context: Context, answers: Answers, old: Poll | None = None) -> Poll:
    """Return an unsaved poll or, given `old`, that poll as edited."""
    dates = answers.get(DATES, "").splitlines()
    poll = Poll(
        body_id=picked_body_id(answers, BODY),
        question=answers[QUESTION],
        is_on_dates=bool(dates),
        is_anonymous=answers.get(ANONYMITY) == ANONYMOUS,
        allows_several=answers.get(SEVERAL) == YES,
        closes_at=datetime.fromisoformat(_resolve_deadline(context, answers)),
    )
    if old:
        poll = replace(poll, id=old.id, options=old.options, last_key=old.last_key)
    return rules.with_options(poll, dates or answers[OPTIONS].splitlines())
