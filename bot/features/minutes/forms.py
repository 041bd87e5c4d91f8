"""The forms that issue minutes, replace words in them and take or change their signed scan."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import cast
from zoneinfo import ZoneInfo

from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.callbacks import GetMinutesFile
from bot.features.assembly.models import Meeting
from bot.features.minutes import chairs, signers
from bot.features.minutes.content import collect_outline, minutes_date
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Picker, Question, Suggestions, Widget
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Text, lines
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
"""The ids of two people, or `signers.NOBODY`: a blank for the name, and a signature on paper."""
SIGNER_FITS_CHAIR = "minutes_signer_fits_chair"
"""Not a question: the answer to CHAIR for which the signer was proposed."""
SECRETARY = "minutes_secretary"
COUNTERS = "minutes_counters"
IS_NEWS = "minutes_is_news"
"""Not a question: whether the edition must go to everybody; "" while that is not known."""
TELL = "minutes_tell"
"""Whether to send a new edition to everybody, although its results and attendance are the same."""

CARDS = "minutes_cards"
ACTION_ITEMS = "minutes_action_items"
"""Whether to KEEP what settled minutes print, or TAKE the present state. See `choices`."""
CHOICE_KEYS = (CARDS, ACTION_ITEMS)
KEEP = "keep"
TAKE = "take"

BEGAN = "minutes_began"
ENDED = "minutes_ended"
"""Corrections of the recorded times, in UTC in ISO format; "" keeps what was recorded."""
HELD_AT = "minutes_held_at"
"""Not a question: `Meeting.held_at`, which gives the day to a time that is typed without one."""

CHAIR_NAME = "minutes_chair_name"
SECRETARY_NAME = "minutes_secretary_name"
SIGNER_NAME = "minutes_signer_name"
"""The full names of officers. Each is asked only if no full name of that person is known."""
NAME_KEYS = (CHAIR_NAME, SIGNER_NAME, SECRETARY_NAME)

WRONG = "minutes_wrong"
RIGHT = "minutes_right"

SCAN = "minutes_scan"
PAGES = "minutes_pages"
"""The further files of a scan that has more than one."""
SCAN_REASON = "minutes_scan_reason"
"""Why a scan is replaced or withdrawn."""


def read_person_id(answers: Answers, key: str) -> int | None:
    """Return who was chosen; None for nobody, or if the question has no answer."""
    return questions.picked_id(answers.get(key)) or None


def with_officers(meeting: Meeting, answers: Answers) -> Meeting:
    """Return the meeting with the chair and the secretary whom the answers name."""
    if CHAIR in answers:
        meeting = replace(meeting, chair_id=read_person_id(answers, CHAIR))
    return replace(meeting, secretary_id=read_person_id(answers, SECRETARY) or meeting.secretary_id)


def find_issue_answers(context: Context, meeting_id: int) -> Answers:
    """Return what the user has answered so far in the issue form of these minutes."""
    draft = context.store.drafts.find(context.actor_id, ISSUE_FORM.name, meeting_id)
    return draft.answers if draft else {}


def _list_signers(context: Context, meeting_id: int) -> dict[int, str]:
    """Offer those who could sign under the chair whom the issuer has just chosen, and paper."""
    meeting = context.store.meetings.get(meeting_id)
    return _list_signers_of(
        context, with_officers(meeting, find_issue_answers(context, meeting_id))
    )


def _list_signers_of(context: Context, meeting: Meeting) -> dict[int, str]:
    labels = signers.list_candidates(context, meeting, collect_outline(context, meeting))
    labels[signers.NOBODY] = questions.in_user_language(context, Text("minutes-on-paper"))
    return labels


def _list_present_signers(context: Context, meeting_id: int) -> dict[int, str]:
    return _list_signers_of(context, context.store.meetings.get(meeting_id))


def _list_officers(context: Context, meeting_id: int) -> dict[int, str]:
    meeting = context.store.meetings.get(meeting_id)
    return chairs.list_candidates(context, meeting, collect_outline(context, meeting))


def _list_chairs(context: Context, meeting_id: int) -> dict[int, str]:
    blank = questions.in_user_language(context, Text("minutes-blank-chair"))
    meeting = context.store.meetings.get(meeting_id)
    labels = chairs.list_chairs(context, meeting, collect_outline(context, meeting))
    return {**labels, signers.NOBODY: blank}


def _choose_chair_prompt(state: FormState) -> str:
    is_remote = state.is_hidden(BEGAN)
    return "minutes_remote_chair" if is_remote else CHAIR


def named_person_key(question_key: str) -> str:
    """Return the entry of the answers with the id of the person whose name a question asks."""
    return f"{question_key}_person"


def list_typed_names(answers: Answers) -> dict[str, str]:
    """Return the full names by the id of their person; "" if the question was skipped."""
    return {
        answers.get(named_person_key(key), ""): answers[key] for key in NAME_KEYS if key in answers
    }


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
    return replace(
        question, suggest=quote_known_name, when=lambda answers: named_person_key(key) in answers
    )


def differences_key(question_key: str) -> str:
    """Return the entry of the answers with the lines that one of CHOICE_KEYS is asked about."""
    return f"{question_key}_differences"


def _choice_question(key: str) -> Question:
    def quote_differences(answers: Answers) -> Suggestions:
        differences = answers.get(differences_key(key), "").splitlines()
        return Suggestions(hint=lines(*differences))

    question = questions.choice_question(
        key, (KEEP, TAKE), when=lambda answers: bool(answers.get(differences_key(key)))
    )
    return replace(question, suggest=quote_differences)


def _pick_person(key: str, options: Callable[[Context, int], dict[int, str]]) -> Question:
    """Build a picker whose answer the review shows with the full name that has just been typed."""

    def find_typed_name(answers: Answers) -> str | None:
        return list_typed_names(answers).get(answers.get(key, ""))

    people = Picker(subject_options=options, find_new_label=find_typed_name)
    return replace(questions.pick(key), picker=people)


def _name_meeting(request: Request, draft: Draft) -> Text:
    meeting = request.store.meetings.get(draft.subject)
    day = minutes_date(meeting, request.app.zone)
    return Text.of("minutes-comma", first=show_question(meeting.title), second=day)


def _offer_draft(request: Request, draft: Draft) -> list[Button]:
    if request.store.minutes.find_latest(draft.subject):
        return []
    return [Button(Text("minutes-get-draft"), GetMinutesFile(draft.subject, 0, request.language))]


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
    day = context.control.typed_day or (on_day_of or context.now).astimezone(zone).date()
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


def _apply_ended(text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers for a typed end. A period gives both times here too."""
    began_at = read_time(context.answers, BEGAN) or read_time(context.answers, HELD_AT)
    ended_at, end_of_period = _parse_times(text, context, began_at)
    if end_of_period:
        return _apply_began(text, context)
    if began_at and ended_at < began_at:
        next_day = ended_at + timedelta(days=1)
        if began_at < next_day <= began_at + MAX_NIGHT_MEETING:
            ended_at = next_day
    return {ENDED: _store_time(ended_at, context)}


_BEGAN_QUESTION = Question(
    BEGAN,
    lambda text, context: _apply_began(text, context)[BEGAN],
    parse_many=_apply_began,
    widget=Widget.DATETIME,
    display=datetime.fromisoformat,
    optional=True,
)
_ENDED_QUESTION = replace(
    _BEGAN_QUESTION,
    key=ENDED,
    parse=lambda text, context: _apply_ended(text, context)[ENDED],
    parse_many=_apply_ended,
)

_parse_line = line_parser(MAX_LINE_CHARS)
_TELL_QUESTION = questions.choice_question(
    TELL, (questions.YES, questions.NO), when=lambda answers: answers.get(IS_NEWS) == questions.NO
)

ISSUE_FORM = Form(
    "minutes_issue",
    (
        replace(
            _pick_person(CHAIR, _list_chairs), prompt_key=_choose_chair_prompt, buttons=_offer_draft
        ),
        replace(
            _pick_person(SIGNER, _list_signers),
            when=lambda answers: bool(answers.get(SIGNER_FITS_CHAIR)),
        ),
        _name_question(CHAIR_NAME, optional=True),
        _name_question(SIGNER_NAME, optional=True),
        _name_question(SECRETARY_NAME, optional=False),
        *map(_choice_question, CHOICE_KEYS),
        _TELL_QUESTION,
        _BEGAN_QUESTION,
        _ENDED_QUESTION,
        replace(
            questions.pick(SECRETARY, subject_options=_list_officers, optional=True),
            empty_text_key="minutes-same-secretary",
        ),
        questions.optional_text(COUNTERS, _parse_line),
    ),
    is_irreversible=True,
    echo=_name_meeting,
)
TYPO_FORM = Form(
    "minutes_typo",
    (
        questions.text_question(WRONG, _parse_line),
        questions.text_question(RIGHT, _parse_line),
        questions.pick(
            SIGNER,
            subject_options=_list_present_signers,
            when=lambda answers: bool(answers.get(IS_NEWS)),
        ),
        _TELL_QUESTION,
    ),
    is_irreversible=True,
    echo=_name_meeting,
)


def list_scan_references(answers: Answers) -> list[str]:
    """Return the files of a scan in their order, each once."""
    return list(dict.fromkeys([answers[SCAN], *answers.get(PAGES, "").split()]))


def _apply_scan(reference: str, context: ParseContext) -> dict[str, str]:
    """Return the answers for a scan's first file. In a chat, a new one replaces all its files."""
    answers = {SCAN: _SCAN_QUESTION.parse(reference, context)}
    if SCAN in context.answers and not context.is_whole_answer:
        answers[PAGES] = ""
    return answers


_SCAN_QUESTION = questions.file_question(SCAN, optional=False)
SCAN_FORM = Form(
    "minutes_scan",
    (replace(_SCAN_QUESTION, parse_many=_apply_scan), questions.files(PAGES)),
    is_irreversible=True,
)
_SCAN_REASON_QUESTION = questions.text_question(SCAN_REASON, _parse_line)
NEW_SCAN_FORM = Form(
    "minutes_new_scan", (*SCAN_FORM.questions, _SCAN_REASON_QUESTION), is_irreversible=True
)
WITHDRAW_SCAN_FORM = Form(
    "minutes_no_scan", (_SCAN_REASON_QUESTION,), is_irreversible=True, is_destructive=True
)
