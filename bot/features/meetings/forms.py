"""The one form that calls, edits and copies a meeting, and its conversion to and from one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import MAXYEAR, MINYEAR, UTC, datetime
from typing import cast
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

from bot.features.assembly.models import MEETING_START_KEY, Meeting
from bot.features.bodies.forms import pick_body, picked_body_id
from bot.features.meetings import rules
from bot.features.meetings.agenda.parser import decode_agenda, format_agenda
from bot.features.meetings.agenda_question import AGENDA, AGENDA_QUESTION
from bot.features.meetings.rules import GuestLine
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, ParseContext, Question, Tell, Widget
from bot.framework.forms.questions import to_picked_id
from bot.framework.request import Context, Request
from bot.framework.screen import Linkified, Text
from bot.lib.parsing.datetimes import parse_period
from bot.lib.parsing.phone_and_email import parse_email
from bot.lib.parsing.text import (
    filled_lines,
    join_filled,
    line_parser,
    name_parser,
    paragraph_parser,
    strip_list_markers,
)
from bot.lib.refusal import Refusal

MAX_TITLE_CHARS = 200
MAX_PLACE_CHARS = 300
MAX_GUEST_CHARS = 150
MAX_GUEST_LIST_CHARS = 1500

TITLE = "meeting_title"
BODY = "body"
START = MEETING_START_KEY
END = "meeting_until"
PLACE = "meeting_place"
LINK = "meeting_link"
FILES = "meeting_files"
CHAIR = "meeting_chair"
SECRETARY = "meeting_secretary"
GUESTS = "meeting_guests"
COVERING_TEXT = "meeting_covering_text"

_URL_WITHOUT_SCHEME = re.compile(r"(?:[\w-]+\.)+[^\W\d_]{2,}(?:[/?:]|$)")
_URL_IN_TEXT = re.compile(r"(?i:https?://)\S+[^\s.,;)]|\b(?:[a-z\d-]+\.)+[a-z]{2,}/\S*[^\s.,;)]")
_ADDRESS = re.compile(r"[^\s,;<>()]*@[^\s,;<>()]*")


def _parse_title(text: str) -> str:
    """Accept one line only: several usually mean an agenda pasted at the wrong step."""
    lines = filled_lines(text)
    if len(lines) > 1:
        raise Refusal("meeting-title-lines", count=len(lines))
    return name_parser(MAX_TITLE_CHARS)(text)


# Times are stored in UTC in ISO format.


def _to_stored(at: datetime) -> str:
    return at.astimezone(UTC).isoformat()


def _read_stored(text: str, context: ParseContext) -> datetime | None:
    """Return a stored time in the cluster's zone; None for any other text."""
    with suppress(ValueError):
        at = datetime.fromisoformat(text)
        if at.tzinfo and MINYEAR < at.year < MAXYEAR:
            return at.astimezone(context.now.tzinfo)
    return None


def _read_period(key: str, text: str, context: ParseContext) -> tuple[datetime, datetime | None]:
    """Return the start and, if the text has one, the end, from a stored or a typed time."""
    if stored := _read_stored(text, context):
        return stored, None
    zone = cast("ZoneInfo", context.now.tzinfo)
    return parse_period(text, context.now, zone, default_day=context.day_of(key))


def _parse_start(text: str, context: ParseContext) -> str:
    start, _end = _read_period(START, text, context)
    return _to_stored(start)


def apply_start(text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers that a typed start changes.

    A period such as "5 July, 11:00–13:00" also sets the end. Otherwise an end that was given before
    moves with the start.
    """
    start, end = _read_period(START, text, context)
    old_start = _read_stored(context.answers.get(START, ""), context)
    old_end = _read_stored(context.answers.get(END, ""), context)
    if end is None and old_start and old_end:
        end = rules.move_end(old_start, old_end, start)
    answers = {START: _to_stored(start)}
    if end:
        answers[END] = _to_stored(end)
    return answers


def _parse_end(text: str, context: ParseContext) -> str:
    """Read the end of the meeting. A time alone is on the day of the old end, or of the start."""
    start = _read_stored(context.answers.get(START, ""), context)
    first, second = _read_period(END, text, replace(context, now=start or context.now))
    end = second or first
    if start and end <= start:
        raise Refusal("date-end-early")
    return _to_stored(end)


def _parse_link(text: str) -> str:
    """Validate an HTTP(S) URL, adding "https://" if the scheme is missing."""
    url = line_parser(MAX_PLACE_CHARS)(text)
    if _URL_WITHOUT_SCHEME.match(url):
        url = f"https://{url}"
    with suppress(ValueError):
        parts = urlsplit(url)
        if parts.scheme.lower() in {"http", "https"} and parts.netloc and " " not in url:
            return url
    raise Refusal("meeting-link-shape")


def _apply_place(text: str, context: ParseContext) -> dict[str, str]:
    """Return the answers for a typed place, moving a link in it to the question LINK.

    A chat asks for both in one message. A page has a field for each, so its place stays whole.
    """
    url = None if context.is_whole_answer else _URL_IN_TEXT.search(text)
    if url is None:
        return {PLACE: line_parser(MAX_PLACE_CHARS)(text)}
    place = text.replace(url[0], "").replace("()", "").strip(" \n,;:—–-")
    if place:
        place = line_parser(MAX_PLACE_CHARS)(place)
    return {PLACE: place, LINK: _parse_link(url[0])}


def read_guests(text: str) -> list[GuestLine]:
    """Read lines such as "Anna Orlova <a@example.org>"; raise Refusal if one is unclear."""
    guests: dict[str, GuestLine] = {}
    for line in strip_list_markers(text.splitlines()):
        addresses = _ADDRESS.findall(line)
        if len(addresses) > 1:
            raise Refusal("meeting-guest-one-per-line")
        email = parse_email(addresses[0]) if addresses else None
        name = re.sub(r"<>|\(\)", "", _ADDRESS.sub("", line)).strip(" ,;:—–-")
        if email and not name:
            raise Refusal("meeting-guest-needs-name", email=email)
        guests.setdefault(email or name, GuestLine(name_parser(MAX_GUEST_CHARS)(name), email))
    return list(guests.values())


def _parse_guests(text: str) -> str:
    guests = read_guests(paragraph_parser(MAX_GUEST_LIST_CHARS)(text))
    return "\n".join(map(str, guests))


def _list_people(context: Context, *, with_former: bool = False) -> dict[int, str]:
    """Return the labels of those who can chair or minute a meeting, by person id.

    Args:
        with_former: Include those who no longer can, whom an old answer may still name.
    """
    labels = {}
    for person in context.store.meetings.list_possible_officers():
        if person.is_insider or person.is_guest or with_former:
            labels[person.id] = join_filled(", ", (person.name, person.organisation))
    return labels


def _pick_officer(key: str) -> Question:
    return questions.pick(
        key,
        options=_list_people,
        labels=lambda context: _list_people(context, with_former=True),
        optional=True,
    )


MEETING_FORM = Form(
    "meeting",
    (
        questions.text_question(TITLE, _parse_title),
        pick_body(BODY),
        Question(
            START,
            _parse_start,
            widget=Widget.DATETIME,
            display=datetime.fromisoformat,
            parse_many=apply_start,
            tell=Tell.ALWAYS,
        ),
        Question(
            END,
            _parse_end,
            widget=Widget.DATETIME,
            display=datetime.fromisoformat,
            optional=True,
            empty_text_key="meeting-default-end",
            default="",
            tell=Tell.ALWAYS,
        ),
        replace(
            questions.text_question(PLACE, line_parser(MAX_PLACE_CHARS), optional=True),
            parse_many=_apply_place,
            tell=Tell.ALWAYS,
        ),
        replace(
            questions.text_question(LINK, _parse_link, optional=True),
            widget=Widget.URL,
            display=Linkified,
            default="",
            tell=Tell.ALWAYS,
        ),
        AGENDA_QUESTION,
        questions.files(FILES),
        _pick_officer(CHAIR),
        _pick_officer(SECRETARY),
        replace(
            questions.text_question(GUESTS, _parse_guests, Widget.TEXTAREA, optional=True),
            default="",
            tell=Tell.NEVER,
        ),
        questions.covering_text(COVERING_TEXT),
    ),
    short_title=Text("record-name-meeting"),
)


def default_secretary(request: Request) -> Answers:
    """Propose the user as the secretary, if they have a name that the minutes can print."""
    if not request.actor.name:
        return {}
    return {SECRETARY: str(request.actor.id)}


def to_answers(meeting: Meeting) -> Answers:
    return {
        TITLE: meeting.title,
        BODY: str(meeting.body_id),
        START: _to_stored(meeting.starts_at),
        PLACE: meeting.place or "",
        LINK: meeting.link or "",
        FILES: meeting.files,
        CHAIR: to_picked_id(meeting.chair_id),
        SECRETARY: to_picked_id(meeting.secretary_id),
        COVERING_TEXT: meeting.covering_text,
    }


def related_answers(context: Context, meeting: Meeting) -> Answers:
    """Return the answers that depend on the meeting's agenda and guests.

    An end that was worked out from the agenda is left empty, so that it goes on following it.
    """
    lines = rules.to_lines(context.store.agenda.list_for(meeting.id))
    is_default = meeting.ends_at == rules.default_end(meeting.starts_at, lines)
    end = "" if is_default else _to_stored(meeting.ends_at)
    guests = context.store.meetings.list_guests(meeting.id)
    return {
        END: end,
        AGENDA: format_agenda(lines),
        GUESTS: "\n".join(str(GuestLine(guest.name, guest.email)) for guest in guests),
    }


def copy_answers(context: Context, meeting: Meeting) -> Mapping[str, str]:
    """Return what the next such meeting shares with this one: all but its times and files."""
    answers = {**to_answers(meeting), **related_answers(context, meeting)}
    for key in (START, END, FILES):
        del answers[key]
    possible_officers = {str(person_id) for person_id in _list_people(context)}
    for key in (CHAIR, SECRETARY):
        if answers[key] not in possible_officers:
            del answers[key]
    return answers


def from_answers(answers: Answers, base: Meeting | None = None) -> Meeting:
    """Return `base` with these answers, or else a meeting that has neither an id nor a `ref`."""
    starts_at = datetime.fromisoformat(answers[START])
    if answers[END]:
        ends_at = datetime.fromisoformat(answers[END])
    else:
        ends_at = rules.default_end(starts_at, decode_agenda(answers[AGENDA]))
    return replace(
        base or Meeting(ref="", title="", starts_at=starts_at, ends_at=ends_at),
        title=answers[TITLE],
        body_id=picked_body_id(answers, BODY),
        starts_at=starts_at,
        ends_at=ends_at,
        place=answers[PLACE] or None,
        link=answers[LINK] or None,
        files=answers[FILES],
        covering_text=answers.get(COVERING_TEXT, ""),
        chair_id=questions.picked_id(answers.get(CHAIR)),
        secretary_id=questions.picked_id(answers.get(SECRETARY)),
    )
