"""Forms for scheduling, changing and cancelling a meeting, and assigning a role."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import MAXYEAR, MINYEAR, datetime, timedelta
from typing import cast
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo

from bot.meetings.agenda_and_materials.forms import agenda_question, apply_agenda_text
from bot.meetings.agenda_and_materials.parser import decode_agenda, format_agenda
from bot.meetings.agenda_and_materials.rules import (
    MAX_MATERIALS_PER_MEETING,
    DraftAttachment,
    Material,
    assign_attachments,
    decode_attachments,
    encode_attachments,
    remap_attachments,
)
from bot.meetings.overview.rules import AgendaItem, Meeting, MeetingPlan
from bot.refusal import Refusal
from bot.ui.forms.engine import (
    Answers,
    Form,
    InputKind,
    ParseContext,
    Question,
    Suggestions,
    Widget,
    merge,
)
from bot.ui.forms.questions import (
    DOCUMENT_EXTENSIONS,
    FILE_REFERENCE,
    choice_question,
    single_question_form,
    text_question,
)
from bot.ui.parsing.date_words import tokenise
from bot.ui.parsing.datetimes import parse_future_datetime
from bot.ui.parsing.text import line_parser, name_parser, normalise_text, paragraph_parser
from bot.ui.screen import Text

MEETING_FORMATS = ("in_person", "online", "mixed")

IS_PAST_KEY = "is_past"
"""Set in the change form of a past meeting, whose start may then be in the past too."""

_MAX_CORRECTION_AGE = timedelta(days=60)
_WHOLE_MEETING = "0"
_REST_TO_WHOLE_MEETING = "00"
_URL_WITHOUT_SCHEME = re.compile(r"(?:[\w-]+\.)+[^\W\d_]{2,}(?:[/?:]|$)")
_SPACE = re.compile(r"\s")
CANCEL_MEETING_FORM = single_question_form(
    "meeting_cancel", paragraph_parser(500), is_irreversible=True
)

MEETING_ROLE_FORM = single_question_form("officer", line_parser(200), Widget.LINE)


def _parse_title(text: str, _context: ParseContext) -> str:
    """Accept one line only: several usually mean an agenda pasted at the wrong step."""
    lines = [raw_line for raw_line in text.splitlines() if raw_line.strip()]
    if len(lines) > 1:
        raise Refusal("meeting-title-lines", count=len(lines))
    return name_parser(200)(text)


def _parse_datetime_answer(text: str, context: ParseContext, *, is_start: bool = False) -> datetime:
    """Parse a typed date and time, or a previously saved ISO 8601 answer."""
    zone = cast("ZoneInfo", context.now.tzinfo)  # form contexts carry the cluster's time zone
    allow_past = is_start and IS_PAST_KEY in context.answers
    return _parse_saved_datetime(text) or parse_future_datetime(
        text, context.now, zone, is_start=is_start, allow_past=allow_past
    )


def _parse_saved_datetime(text: str) -> datetime | None:
    try:
        parsed = datetime.fromisoformat(text)
    except ValueError:
        return None
    return parsed if parsed.tzinfo and MINYEAR < parsed.year < MAXYEAR else None


def _parse_start(text: str, context: ParseContext) -> str:
    is_past = IS_PAST_KEY in context.answers
    if is_past and not _parse_saved_datetime(text) and "day" in tokenise(normalise_text(text)):
        # The parser looks ahead for a day and month. "Yesterday" must still count from today.
        context = replace(context, now=context.now - _MAX_CORRECTION_AGE)
    starts = _parse_datetime_answer(text, context, is_start=True)
    if starts <= context.now and not is_past:
        raise Refusal("meeting-starts-past", at=starts)
    return starts.isoformat()


def _apply_start_answer(text: str, context: ParseContext) -> Mapping[str, str | None]:
    """Keep a typed range in the draft, so that the review can say that its end is not used."""
    starts, typed = _parse_start(text, context), normalise_text(text)
    is_range = not _parse_saved_datetime(text) and "end" in tokenise(typed)
    return {"meeting_starts": starts, "typed_range": typed if is_range else None}


def _start_notes(answers: Answers) -> list[Text]:
    typed = answers.get("typed_range")
    return [Text.of("meeting-start-only", typed=typed)] if typed else []


def _parse_rsvp_deadline(text: str, context: ParseContext) -> str:
    """Parse the deadline. That it is in the future is checked on submission."""
    deadline = _parse_datetime_answer(text, context)
    starts = _parse_saved_datetime(context.answers.get("meeting_starts", ""))
    if starts is not None and deadline >= starts:
        raise Refusal("meeting-reply-by-late", at=starts)
    return deadline.isoformat()


def _parse_link(text: str, _context: ParseContext) -> str:
    """Validate an HTTP(S) URL, adding "https://" if the scheme is missing."""
    url = line_parser(300)(text)
    url = f"https://{url}" if _URL_WITHOUT_SCHEME.match(url) else url
    try:
        parts = urlsplit(url)
    except ValueError:
        raise Refusal("meeting-link-shape") from None
    if parts.scheme.lower() not in {"http", "https"} or not parts.netloc or _SPACE.search(url):
        raise Refusal("meeting-link-shape")
    return url


def _apply_agenda_answer(text: str, context: ParseContext) -> Mapping[str, str]:
    """Return the updated answers, keeping files attached to their renumbered items."""
    updates = apply_agenda_text("meeting_agenda", text, context)
    if old := decode_agenda(context.answers.get("meeting_agenda", "")):
        new = decode_agenda(updates["meeting_agenda"])
        files = remap_attachments(attachments_from_answers(context.answers), old, new)
        updates["meeting_files"] = encode_attachments(files)
    return updates


def attachments_from_answers(answers: Answers) -> list[DraftAttachment]:
    return decode_attachments(answers.get("meeting_files", ""))


def _append_attachments(text: str, context: ParseContext) -> str:
    existing = attachments_from_answers(context.answers)
    references = {file.reference for file in existing}
    added = [file for file in decode_attachments(text) if file.reference not in references]
    attachments = existing + added
    if not all(FILE_REFERENCE.fullmatch(file.reference) for file in attachments):
        raise Refusal("form-expects-file")
    if len(attachments) > MAX_MATERIALS_PER_MEETING:
        raise Refusal("materials-too-many", limit=MAX_MATERIALS_PER_MEETING)
    return encode_attachments(attachments)


def unassigned_attachments(answers: Answers) -> list[DraftAttachment]:
    """Return the files not yet assigned to an agenda item; none for a one-item agenda."""
    if len(answers.get("meeting_agenda", "").splitlines()) <= 1:
        return []
    return [file for file in attachments_from_answers(answers) if file.item is None]


def _apply_file_item_answer(text: str, context: ParseContext) -> Mapping[str, str | None]:
    """Assign the next file to an item, and clear the answer so the question repeats."""
    item_numbers = [str(item.number) for item in decode_agenda(context.answers["meeting_agenda"])]
    if text not in {*item_numbers, _WHOLE_MEETING, _REST_TO_WHOLE_MEETING}:
        raise Refusal("form-choose-button")
    item = int(text) if text in item_numbers else 0
    files = attachments_from_answers(context.answers)
    files = assign_attachments(files, item, all_remaining=text == _REST_TO_WHOLE_MEETING)
    return {"meeting_files": encode_attachments(files), "meeting_file_item": None}


def _file_item_choices(answers: Answers) -> Suggestions:
    items = decode_agenda(answers["meeting_agenda"])
    meeting_choices = [(Text("materials-whole"), _WHOLE_MEETING)]
    if (remaining := len(unassigned_attachments(answers))) > 1:
        label = Text.of("materials-whole-rest", count=remaining)
        meeting_choices.append((label, _REST_TO_WHOLE_MEETING))
    item_choices = [
        (Text.of("materials-to", number=item.number, title=item.title), str(item.number))
        for item in items
    ]
    return Suggestions((*item_choices, *meeting_choices))


def _has_place(answers: Answers) -> bool:
    return answers.get("meeting_form") != "online"


def _has_link(answers: Answers) -> bool:
    return answers.get("meeting_form") in {"online", "mixed"}


_TITLE_QUESTION = Question("meeting_title", _parse_title)
_PLAN_QUESTIONS = (
    Question(
        "meeting_starts",
        _parse_start,
        widget=Widget.DATETIME,
        display=datetime.fromisoformat,
        parse_many=_apply_start_answer,
        notes=_start_notes,
    ),
    choice_question("meeting_form", MEETING_FORMATS),
    text_question("meeting_place", line_parser(300), when=_has_place),
    Question("meeting_link", _parse_link, widget=Widget.URL, when=_has_link),
)
_AGENDA_QUESTION = replace(agenda_question("meeting_agenda"), parse_many=_apply_agenda_answer)
_FILES_QUESTION = Question(
    "meeting_files",
    _append_attachments,
    widget=Widget.FILES,
    display=lambda value: Text.of("materials-count", count=len(value.split())),
    optional=True,
    input_kind=InputKind.FILE,
    file_extensions=DOCUMENT_EXTENSIONS,
    on_demand=True,
    correction_hint=Text("meeting-how-to-attach"),
)
_FILE_ITEM_QUESTION = Question(
    "meeting_file_item",
    lambda text, _context: text,
    widget=Widget.FOLLOW_UP,
    when=lambda answers: bool(unassigned_attachments(answers)),
    parse_many=_apply_file_item_answer,
    suggest=_file_item_choices,
    filled_by=(_FILES_QUESTION.key,),
)
_RSVP_DEADLINE_QUESTION = Question(
    "meeting_reply_by",
    _parse_rsvp_deadline,
    widget=Widget.DATETIME,
    display=datetime.fromisoformat,
    optional=True,
    on_demand=True,
)

MEETING_FORM = Form(
    "meeting",
    (
        _TITLE_QUESTION,
        *_PLAN_QUESTIONS,
        _AGENDA_QUESTION,
        _RSVP_DEADLINE_QUESTION,
        _FILES_QUESTION,
        _FILE_ITEM_QUESTION,
    ),
)
"""The subject is the id of the meeting being repeated, or 0."""
CHANGE_MEETING_FORM = Form("meeting_change", (*_PLAN_QUESTIONS, _RSVP_DEADLINE_QUESTION))
FILES_KEY = _FILES_QUESTION.key


def with_start(answers: Answers, starts: str, local_now: datetime) -> dict[str, str]:
    """Return the answers with another start; raise Refusal unless it is a future time."""
    return merge(answers, _apply_start_answer(starts, ParseContext(answers, local_now)))


def plan_from_answers(answers: Answers) -> MeetingPlan:
    reply_by = answers.get("meeting_reply_by")
    return MeetingPlan(
        starts=datetime.fromisoformat(answers["meeting_starts"]),
        place=answers.get("meeting_place") or None,
        link=answers.get("meeting_link") or None,
        reply_by=datetime.fromisoformat(reply_by) if reply_by else None,
    )


def plan_to_answers(plan: MeetingPlan) -> dict[str, str]:
    """Return the form answers that describe a plan, omitting empty values."""
    answers = {
        "meeting_starts": plan.starts.isoformat(),
        "meeting_form": plan.format,
        "meeting_place": plan.place or "",
        "meeting_link": plan.link or "",
        "meeting_reply_by": plan.reply_by.isoformat() if plan.reply_by else "",
    }
    return {key: value for key, value in answers.items() if value}


def repeat_meeting_answers(
    meeting: Meeting, agenda: Sequence[AgendaItem], materials: Sequence[Material]
) -> dict[str, str]:
    """Return form answers that copy a meeting, except its start and RSVP deadline."""
    answers = {"meeting_title": meeting.title} | plan_to_answers(
        replace(meeting.plan, reply_by=None)
    )
    del answers["meeting_starts"]
    files = [DraftAttachment(material.reference, material.item) for material in materials]
    answers["meeting_agenda"] = format_agenda(agenda)
    answers["meeting_files"] = encode_attachments(files)
    return answers
