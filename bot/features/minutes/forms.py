"""The forms that issue minutes, mend a typo in them and take their signed scan."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import cast
from zoneinfo import ZoneInfo

from bot.features.minutes import chairs, signers
from bot.features.minutes.content import collect
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Suggestions, Widget
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.datetimes import parse_period
from bot.lib.parsing.person_names import is_full_name
from bot.lib.parsing.text import line_parser, name_parser
from bot.lib.refusal import Refusal

MAX_NAME_CHARS = 100
MAX_NIGHT_MEETING = timedelta(hours=12)
"""An end such as "00:30" is on the day after the beginning, if the meeting is then no longer."""
MAX_LINE_CHARS = 300

CHAIR = "minutes_chair"
SIGNER = "minutes_signer"
SIGNER_FITS_CHAIR = "minutes_signer_fits_chair"
"""Not a question: the answer to CHAIR for which the signer was proposed."""
COUNTERS = "minutes_counters"
TELL = "minutes_tell"
"""Whether to send a new edition to everybody, although its results and attendance are the same."""

BEGAN = "minutes_began"
ENDED = "minutes_ended"
"""Corrections of the recorded times, in UTC in ISO format; "" keeps what was recorded."""
HELD_AT = "minutes_held_at"
"""Not a question: `Meeting.held_at`, which gives the day to a time that is typed without one."""

CHAIR_NAME = "minutes_chair_name"
SECRETARY_NAME = "minutes_secretary_name"
SIGNER_NAME = "minutes_signer_name"
"""The full names of officers. Each is asked only if no full name of that person is known."""
NAMED_CHAIR = "minutes_named_chair"
NAMED_SIGNER = "minutes_named_signer"
"""Not questions: the ids of the people whose names CHAIR_NAME and SIGNER_NAME ask for."""

WRONG = "minutes_wrong"
RIGHT = "minutes_right"

SCAN = "minutes_scan"
PAGES = "minutes_pages"
"""The further files of a scan that has more than one."""


def _list_signers(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    return signers.list_candidates(context, meeting, collect(context, meeting))


def _list_chairs(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    return chairs.list_candidates(context, meeting, collect(context, meeting))


def known_name_key(question_key: str) -> str:
    """Return the entry of the answers with the short name of the person whom a question means."""
    return f"{question_key}_known"


def _parse_full_name(text: str) -> str:
    name = name_parser(MAX_NAME_CHARS)(text)
    if not is_full_name(name):
        raise Refusal("minutes-name-not-full")
    return name


def _name_question(key: str, *, optional: bool) -> Question:
    def quote_known_name(answers: Answers) -> Suggestions:
        if name := answers.get(known_name_key(key)):
            return Suggestions(hint=Text.of("minutes-name-known", name=name))
        return Suggestions()

    question = questions.text_question(key, _parse_full_name, optional=optional)
    return replace(question, suggest=quote_known_name)


def _is_signer_being_named(answers: Answers) -> bool:
    """Return False once another signer is chosen, who must not get the name of the first."""
    return bool(answers.get(SIGNER)) and answers.get(NAMED_SIGNER) == answers.get(SIGNER)


def _is_chair_being_named(answers: Answers) -> bool:
    return bool(answers.get(CHAIR)) and answers.get(NAMED_CHAIR) == answers.get(CHAIR)


def _pick_person(key: str, options: Callable[[Context, int], dict[int, str]]) -> Question:
    """Build a picker whose answer the review shows with the full name that has just been typed."""

    def find_typed_name(answers: Answers) -> str | None:
        person_id = answers.get(key)
        if _is_chair_being_named(answers) and person_id == answers[CHAIR]:
            return answers.get(CHAIR_NAME)
        if _is_signer_being_named(answers) and person_id == answers[SIGNER]:
            return answers.get(SIGNER_NAME)
        return None

    question = questions.pick(key, subject_options=options, optional=True)
    return replace(question, find_new_label=find_typed_name)


def read_time(answers: Answers, key: str) -> datetime | None:
    if stored := answers.get(key):
        return datetime.fromisoformat(stored)
    return None


def _parse_times(
    text: str, context: ParseContext, on_day_of: datetime | None
) -> tuple[datetime, datetime | None]:
    """Return a stored or typed time and, if the text is a period, its end."""
    with suppress(ValueError, OverflowError):
        stored = datetime.fromisoformat(text)
        if stored.tzinfo:
            return stored.astimezone(UTC), None
    zone = cast("ZoneInfo", context.now.tzinfo)
    day = (on_day_of or context.now).astimezone(zone).date()
    return parse_period(text, context.now, zone, default_day=day, is_past=True)


def _store_time(at: datetime, context: ParseContext) -> str:
    if at > context.now:
        raise Refusal("minutes-time-in-future", at=at)
    return at.astimezone(UTC).isoformat()


def _apply_began(text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers for a typed beginning. A period such as "10:05–11:40" gives both times."""
    began_at, ended_at = _parse_times(text, context, read_time(context.answers, HELD_AT))
    answers = {BEGAN: _store_time(began_at, context)}
    if ended_at:
        answers[ENDED] = _store_time(ended_at, context)
    return answers


def _parse_ended(text: str, context: ParseContext) -> str:
    began_at = read_time(context.answers, BEGAN) or read_time(context.answers, HELD_AT)
    first, second = _parse_times(text, context, began_at)
    ended_at = second or first
    if began_at and ended_at < began_at:
        next_day = ended_at + timedelta(days=1)
        if began_at < next_day <= began_at + MAX_NIGHT_MEETING:
            ended_at = next_day
    return _store_time(ended_at, context)


_BEGAN_QUESTION = Question(
    BEGAN,
    lambda text, context: _apply_began(text, context)[BEGAN],
    parse_many=_apply_began,
    widget=Widget.DATETIME,
    display=datetime.fromisoformat,
    optional=True,
    default="",
)
_ENDED_QUESTION = replace(_BEGAN_QUESTION, key=ENDED, parse=_parse_ended, parse_many=None)

_parse_line = line_parser(MAX_LINE_CHARS)
_SIGNER_QUESTION = _pick_person(SIGNER, _list_signers)
_TELL_QUESTION = questions.switch(TELL, default=False)

ISSUE_FORM = Form(
    "minutes_issue",
    (
        _name_question(SECRETARY_NAME, optional=False),
        _pick_person(CHAIR, _list_chairs),
        replace(_name_question(CHAIR_NAME, optional=True), when=_is_chair_being_named),
        _SIGNER_QUESTION,
        replace(_name_question(SIGNER_NAME, optional=True), when=_is_signer_being_named),
        _BEGAN_QUESTION,
        _ENDED_QUESTION,
        questions.optional_text(COUNTERS, _parse_line),
        _TELL_QUESTION,
    ),
    is_irreversible=True,
)
TYPO_FORM = Form(
    "minutes_typo",
    (
        questions.text_question(WRONG, _parse_line),
        questions.text_question(RIGHT, _parse_line),
        _SIGNER_QUESTION,
        _TELL_QUESTION,
    ),
    is_irreversible=True,
)
SCAN_FORM = Form(
    "minutes_scan",
    (questions.file_question(SCAN, optional=False), questions.files(PAGES)),
    is_irreversible=True,
)
