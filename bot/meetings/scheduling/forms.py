"""Forms for scheduling, changing and cancelling a meeting, and assigning a role."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import cast
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

from bot.meetings.agenda.rules import (
    MOST,
    Attached,
    Material,
    answer_of,
    attached,
    moved_along,
    placed,
)
from bot.meetings.overview.rules import Item, Meeting, Plan
from bot.meetings.overview.views import agenda_lines
from bot.meetings.scheduling.rules import agenda_of, written
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Offer, Question, Takes
from bot.ui.forms.questions import FILE, PAPERS, one_question
from bot.ui.parsing.datetimes import moment
from bot.ui.parsing.text import line, name, paragraph
from bot.ui.screen import Text

Answers = Mapping[str, str]

FORMS_OF_MEETING = ("in_person", "online", "mixed")
LONGEST_AGENDA = 2500
SEVERAL = 2
_WHOLE, _ALL_WHOLE = "0", "00"
_BARE_ADDRESS = re.compile(r"(?:[\w-]+\.)+[^\W\d_]{2,}(?:[/?:]|$)")
_SPACE = re.compile(r"\s")
CANCELLATION = one_question("meeting_cancel", paragraph(500), is_final=True)

OFFICER = one_question("officer", line(60))


def _title(text: str, _asked: Asked) -> str:
    """Accept one line only: several usually mean an agenda pasted at the wrong step."""
    lines = [each for each in text.splitlines() if each.strip()]
    if len(lines) > 1:
        raise Refusal("meeting-title-lines", count=len(lines))
    return name(200)(text)


def _form(text: str, _asked: Asked) -> str:
    if text not in FORMS_OF_MEETING:
        raise Refusal("form-choose-button")
    return text


def _moment(text: str, asked: Asked) -> datetime:
    """Parse a typed date and time, or a previously saved ISO 8601 answer."""
    zone = cast("ZoneInfo", asked.now.tzinfo)  # form contexts carry the cluster's time zone
    return _kept(text) or moment(text, asked.now, zone)


def _kept(text: str) -> datetime | None:
    try:
        known = datetime.fromisoformat(text)
    except ValueError:
        return None
    return known if known.tzinfo else None


def _starts(text: str, asked: Asked) -> str:
    at = _moment(text, asked)
    if at <= asked.now:
        raise Refusal("meeting-starts-past", at=at)
    return at.isoformat()


def _reply_by(text: str, asked: Asked) -> str:
    """Parse the deadline. That it is in the future is checked on submission."""
    at = _moment(text, asked)
    starts = _kept(asked.answers.get("meeting_starts", ""))
    if starts is not None and at >= starts:
        raise Refusal("meeting-reply-by-late", at=starts)
    return at.isoformat()


def _link(text: str, _asked: Asked) -> str:
    """Validate an HTTP(S) URL, adding "https://" if the scheme is missing."""
    typed = line(300)(text)
    typed = f"https://{typed}" if _BARE_ADDRESS.match(typed) else typed
    parts = urlsplit(typed)
    if parts.scheme.lower() not in {"http", "https"} or not parts.netloc or _SPACE.search(typed):
        raise Refusal("meeting-link-shape")
    return typed


def _agenda(text: str, _asked: Asked) -> str:
    return written(agenda_of(paragraph(LONGEST_AGENDA)(text)))


def _new_agenda(text: str, asked: Asked) -> Mapping[str, str]:
    """Return the updated answers, keeping files attached to their renumbered items."""
    before, now = asked.answers.get("meeting_agenda"), _agenda(text, asked)
    if not before:
        return {"meeting_agenda": now}
    files = moved_along(files_of(asked.answers), agenda_of(before), agenda_of(now))
    return {"meeting_agenda": now, "meeting_files": answer_of(files)}


def files_of(answers: Answers) -> list[Attached]:
    return attached(answers.get("meeting_files", ""))


def _files(text: str, asked: Asked) -> str:
    known = files_of(asked.answers)
    there = {file.reference for file in known}
    found = [*known, *(file for file in attached(text) if file.reference not in there)]
    if not all(FILE.fullmatch(file.reference) for file in found):
        raise Refusal("form-expects-file")
    if len(found) > MOST:
        raise Refusal("materials-too-many", most=MOST)
    return answer_of(found)


def without_place(answers: Answers) -> list[Attached]:
    """Return the files not yet assigned to an agenda item; none for a one-item agenda."""
    is_one = len(answers.get("meeting_agenda", "").splitlines()) < SEVERAL
    return [] if is_one else [file for file in files_of(answers) if file.item is None]


def _place(text: str, asked: Asked) -> Mapping[str, str | None]:
    """Assign the next file to an item, and clear the answer so the question repeats."""
    items = [str(item.number) for item in agenda_of(asked.answers["meeting_agenda"])]
    if text not in {*items, _WHOLE, _ALL_WHOLE}:
        raise Refusal("form-choose-button")
    item = int(text) if text in items else 0
    files = placed(files_of(asked.answers), item, rest=text == _ALL_WHOLE)
    return {"meeting_files": answer_of(files), "meeting_file_item": None}


def _places(answers: Answers) -> Offer:
    items = agenda_of(answers["meeting_agenda"])
    whole = [(Text("materials-whole"), _WHOLE)]
    if (left := len(without_place(answers))) > 1:
        whole.append((Text.of("materials-whole-rest", count=left), _ALL_WHOLE))
    named = [
        (Text.of("materials-to", number=i.number, title=i.title), str(i.number)) for i in items
    ]
    return Offer((*named, *whole))


def _alone(parse: Callable[[str], str]) -> Callable[[str, Asked], str]:
    return lambda text, _asked: parse(text)


def _has_place(answers: Answers) -> bool:
    return answers.get("meeting_form") != "online"


def _has_link(answers: Answers) -> bool:
    return answers.get("meeting_form") in {"online", "mixed"}


_TITLE = Question("meeting_title", _title)
_PLAN = (
    Question("meeting_starts", _starts, shown=datetime.fromisoformat),
    Question(
        "meeting_form",
        _form,
        choices=FORMS_OF_MEETING,
        labels="meeting-form",
        shown=lambda value: Text(f"meeting-form-{value}"),
    ),
    Question("meeting_place", _alone(line(300)), when=_has_place),
    Question("meeting_link", _link, when=_has_link),
)
_AGENDA = Question(
    "meeting_agenda",
    _agenda,
    reads=_new_agenda,
    shown=lambda value: Text.of("agenda-in-review", lines=(agenda_lines(agenda_of(value)),)),
)
_FILES = Question(
    "meeting_files",
    _files,
    shown=lambda value: Text.of("materials-count", count=len(value.split())),
    optional=True,
    takes=Takes.FILE,
    kinds=PAPERS,
    waits=True,
)
_FILE_ITEM = Question(
    "meeting_file_item",
    _alone(str),
    when=lambda answers: bool(without_place(answers)),
    reads=_place,
    offers=_places,
    said_by=(_FILES.key,),
)
_REPLY_BY = Question("meeting_reply_by", _reply_by, shown=datetime.fromisoformat)

MEETING = Form("meeting", (_TITLE, *_PLAN, _AGENDA, _REPLY_BY, _FILES, _FILE_ITEM))
"""The subject is the id of the meeting being repeated, or 0."""
CHANGE = Form("meeting_change", (*_PLAN, _REPLY_BY))
REPLY_BY, FILES = _REPLY_BY.key, _FILES.key
OF_PLAN = tuple(question.key for question in _PLAN)


def plan_of(answers: Answers) -> Plan:
    return Plan(
        starts=datetime.fromisoformat(answers["meeting_starts"]),
        place=answers.get("meeting_place", ""),
        link=answers.get("meeting_link", ""),
        reply_by=datetime.fromisoformat(answers["meeting_reply_by"]),
    )


def answers_of(plan: Plan) -> dict[str, str]:
    """Return the form answers that describe a plan, omitting empty values."""
    given = {
        "meeting_starts": plan.starts.isoformat(),
        "meeting_form": plan.form,
        "meeting_place": plan.place,
        "meeting_link": plan.link,
        "meeting_reply_by": plan.reply_by.isoformat(),
    }
    return {key: value for key, value in given.items() if value}


def answers_to_repeat(
    meeting: Meeting, agenda: Sequence[Item], files: Sequence[Material]
) -> dict[str, str]:
    """Return form answers that copy a meeting, except its start and RSVP deadline."""
    dated = {"meeting_starts", "meeting_reply_by"}
    plan = {key: value for key, value in answers_of(meeting.plan).items() if key not in dated}
    return {
        "meeting_title": meeting.title,
        **plan,
        "meeting_agenda": written(agenda),
        "meeting_files": answer_of([Attached(file.reference, file.item) for file in files]),
    }
