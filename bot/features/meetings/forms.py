"""The one form that calls, edits and copies a meeting, and its conversion to and from one."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import MAXYEAR, MINYEAR, UTC, datetime
from typing import cast
from zoneinfo import ZoneInfo

from bot.features.assembly.models import (
    Meeting,
    MeetingFormat,
)
from bot.features.bodies.force_question import ask_force
from bot.features.bodies.forms import ask_body, list_body_names, picked_body_id
from bot.features.meetings import rules
from bot.features.meetings.agenda.parser import decode_agenda, format_agenda
from bot.features.meetings.agenda_question import AGENDA, AGENDA_QUESTION
from bot.features.meetings.attendance.forms import MAX_GUEST_CHARS
from bot.features.meetings.keys import END, FORMAT, LINK, PLACE, REPLY_BY, START, TITLE
from bot.features.meetings.reading.messages import read_invitation, read_move
from bot.features.meetings.reading.places import is_same_place
from bot.features.meetings.rules import GuestLine
from bot.framework.dates import clock_time, local_day, weekday_and_time
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import (
    Choices,
    ParseContext,
    Picker,
    Question,
    Suggestions,
    Tell,
    TextRules,
    Widget,
)
from bot.framework.forms.questions import Condition, to_picked_id
from bot.framework.forms.reading import TEXTS_KEY, list_offers
from bot.framework.request import Context, Request
from bot.framework.screen import Capitalised, Linkified, ShortDate, Text, Value, lines
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.datetimes import parse_period
from bot.lib.parsing.phone_and_email import check_no_contacts, parse_email
from bot.lib.parsing.text import (
    filled_lines,
    join_filled,
    name_parser,
    normalise_filled,
    paragraph_parser,
    parse_line,
    strip_list_markers,
)
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.meetings import SAME_TIME

MAX_TITLE_CHARS = 200
MAX_PLACE_CHARS = 300
MAX_LINK_CHARS = 1000
"""Enough for an invitation that is pasted from a video service."""
MAX_GUEST_LIST_CHARS = 1500

BODY = "meeting_body"
FILES = "meeting_files"
CHAIR = "meeting_chair"
SECRETARY = "meeting_secretary"
GUESTS = "meeting_guests"
COVERING_TEXT = "meeting_covering_text"

_URL_WITHOUT_SCHEME = re.compile(r"(?<!\S)(?:[\w-]+\.)+[^\W\d_]{2,}(?=[/?:]\S|/?$)")
_ADDRESS = re.compile(r"(?<![^\s,;<>()])[^\s,;<>()]*@[^\s,;<>()]*")


def _parse_title(text: str) -> str:
    """Accept one line only: several usually mean an agenda pasted at the wrong step."""
    count = len(filled_lines(text))
    if count > 1:
        raise Refusal("meeting-title-lines", count=count)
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
    if old := _read_stored(context.answers.get(key, ""), context):
        text = re.sub(f"(?i){SAME_TIME}", f"{old:%H:%M}", text)
    return parse_period(text, context.now, zone, default_day=context.day_of(key))


def _parse_start(text: str, context: ParseContext) -> str:
    start, _end = _read_period(START, text, context)
    return _to_stored(start)


def apply_start(text: str, context: ParseContext) -> dict[str, str | None]:
    """Return the answers that a typed start changes.

    A period such as "5 July, 11:00–13:00" also sets the end. Otherwise an end that was given before
    moves with the start, unless her message has put it in doubt: then it is asked.
    """
    start, end = _read_period(START, text, context)
    old_start = _read_stored(context.answers.get(START, ""), context)
    old_end = _read_stored(context.answers.get(END, ""), context)
    answers: dict[str, str | None] = {START: _to_stored(start)}
    if end is None and END in context.control.asked:
        answers[END] = None
    elif end is None and old_start and old_end:
        end = rules.move_end(old_start, old_end, start)
    if end:
        answers[END] = _to_stored(end)
    return answers


def _parse_end(text: str, context: ParseContext) -> str:
    """Read the end of the meeting. A time alone is on the day of the old end, or of the start."""
    start = _read_stored(context.answers.get(START, ""), context)
    if "unit" in tokenise(f"in {text}"):  # a length, such as "40 minutes"
        text = f"in {text}"
    first, second = _read_period(END, text, replace(context, now=start or context.now))
    end = second or first
    if start and end <= start:
        raise Refusal("date-end-early")
    return _to_stored(end)


def _parse_reply_by(text: str, context: ParseContext) -> str:
    reply_by = questions.parse_deadline(REPLY_BY, text, context)
    start = datetime.fromisoformat(context.answers.get(START, reply_by))  # a page may lack it
    if datetime.fromisoformat(reply_by) > start:
        raise Refusal("meeting-reply-after-start", start=start)
    return reply_by


def _parse_link(text: str) -> str:
    """Accept an HTTP(S) URL with any words around it, adding "https://" if that is missing."""
    link = paragraph_parser(MAX_LINK_CHARS)(text)
    if not rules.URL.search(link):
        link = _URL_WITHOUT_SCHEME.sub(r"https://\g<0>", link, count=1)
    if not rules.URL.search(link):
        raise Refusal("meeting-link-shape")
    return link


def _parse_place(text: str, context: ParseContext) -> str:
    """Read an address. "The same place" is the present one."""
    present = context.answers.get(PLACE) or context.answers.get(_former_key(PLACE))
    if present and is_same_place(text):
        return present
    return parse_line(text, limit=MAX_PLACE_CHARS)


def _former_key(key: str) -> str:
    """Return the entry of a draft that keeps the place or the link while it is asked again."""
    return f"former_{key}"


def _apply_format(text: str, context: ParseContext) -> dict[str, str | None]:
    """Return the answers that a chosen format changes: a chat goes on to the place and the link."""
    answers: dict[str, str | None] = {FORMAT: _FORMAT_QUESTION.parse(text, context)}
    if context.is_whole_answer:
        return answers
    for key in (PLACE, LINK):
        answers[key] = None
        if key in context.answers:
            answers[_former_key(key)] = context.answers[key]
    return answers


def _offers_hall(answers: Answers) -> bool:
    offers = list_offers(answers, FORMAT).values()
    return any(offer[FORMAT] == MeetingFormat.HALL for offer in offers)


def _suggest_other_hall(answers: Answers) -> Suggestions:
    """Beside a hall that was read from her message, call the plain choice "Another place"."""
    if not _offers_hall(answers):
        return Suggestions()
    return Suggestions(((Text("meeting-other-place"), str(MeetingFormat.HALL)),))


def _has_hall(answers: Answers) -> bool:
    return answers.get(FORMAT) in {MeetingFormat.HALL, MeetingFormat.BOTH}


def _is_online(answers: Answers) -> bool:
    return answers.get(FORMAT) in {MeetingFormat.ONLINE, MeetingFormat.BOTH}


def _where_question(
    key: str, parse: Callable[[str, ParseContext], str], when: Condition
) -> Question:
    """Build the question about the place or the link, either of which can be said later."""

    def suggest_former(answers: Answers) -> Suggestions:
        former = answers.get(_former_key(key))
        if not former or key in answers:
            return Suggestions()
        now = Text.of("form-current-line", value=Linkified(former))
        return Suggestions(((Text("meeting-as-before"), former),), hint=now)

    return Question(
        key,
        parse,
        when=when,
        optional=True,
        display=Linkified,
        skip_key="meeting-say-later",
        suggest=suggest_former,
        tell=Tell.ALWAYS,
    )


def _ask_for_title(answers: Answers) -> Text:
    """Suggest sending the whole invitation, which only the chat reads, unless she has done so."""
    return Text("meeting-ask-title" if TEXTS_KEY in answers else "meeting-ask-title-or-invitation")


def _ask_where_to_move(answers: Answers) -> Text | None:
    return Text("meeting-ask-move") if START in answers else None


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
    guests = read_guests("\n".join(normalise_filled(text.splitlines())))
    for guest in guests:
        check_no_contacts(guest.name)
    return paragraph_parser(MAX_GUEST_LIST_CHARS)("\n".join(map(str, guests)))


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


def _can_pick_herself(request: Request) -> bool:
    return request.actor.is_organiser and bool(request.store.people.get(request.actor.id).name)


def _pick_officer(key: str) -> Question:
    people = Picker(
        _list_people,
        labels=lambda context: _list_people(context, with_former=True),
        is_known_to_have_options=_can_pick_herself,
    )
    return replace(questions.pick(key, optional=True), picker=people)


def _echo(request: Request, draft: Draft) -> Value:
    """Return who meets, when and how, as far as that was answered before the present step."""
    keys = [question.key for question in MEETING_FORM.questions]
    earlier_keys = keys[: keys.index(draft.step)]
    answers = {key: draft.answers[key] for key in earlier_keys if key in draft.answers}
    echoed: list[Value] = []
    if not earlier_keys:
        return Text("record-name-meeting")
    echoed.append(list_body_names(request)[picked_body_id(answers, BODY)])
    if START in draft.answers and draft.step != START:
        echoed.append(_echo_start(request, draft.answers))
    if FORMAT in answers:
        echoed.append(Text.of("meeting-echo", answer=_FORMAT_ECHOES[answers[FORMAT]]))
    if agenda := draft.answers.get(AGENDA):
        echoed.append(Text.of("meeting-echo-agenda", count=len(decode_agenda(agenda))))
    return lines(*echoed)


def _echo_start(request: Request, answers: Answers) -> Text:
    starts_at = datetime.fromisoformat(answers[START])
    if _read_end(answers) > request.now:
        return Text.of("meeting-echo", answer=Capitalised(weekday_and_time(request, starts_at)))
    day = local_day(request, starts_at)
    time = clock_time(request, starts_at)
    return Text.of("meeting-echo-past", day=ShortDate(day, "d MMMM"), year=str(day.year), time=time)


def _read_end(answers: Answers) -> datetime:
    """Return the end that was typed, or else the one that follows from the agenda so far."""
    if answers.get(END):
        return datetime.fromisoformat(answers[END])
    agenda = decode_agenda(answers.get(AGENDA, ""))
    return rules.default_end(datetime.fromisoformat(answers[START]), agenda)


_FORMAT_ECHOES: dict[str, Text] = {
    MeetingFormat.HALL: Text("meeting-mode-hall"),
    MeetingFormat.ONLINE: Text("meeting-mode-online"),
    MeetingFormat.BOTH: Text("meeting-hall-and-online"),
}


def _offers_format(choice: str, answers: Answers) -> bool:
    return choice != MeetingFormat.HALL or not _offers_hall(answers)


_FORMAT_QUESTION = replace(
    questions.choice_question(
        FORMAT,
        Choices(tuple(map(str, MeetingFormat)), label_prefix="meeting-mode"),
        tell=Tell.ALWAYS,
    ),
    display=lambda value: _FORMAT_ECHOES[value],
)

MEETING_FORM = Form(
    "meeting",
    (
        ask_body(BODY, counts_voters=False),
        replace(questions.text_question(TITLE, _parse_title), chat_prompt=_ask_for_title),
        Question(
            START,
            _parse_start,
            widget=Widget.DATETIME,
            display=datetime.fromisoformat,
            parse_many=apply_start,
            text=TextRules(hour_hint_key="meeting-hour-hint"),
            chat_prompt=_ask_where_to_move,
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
            _FORMAT_QUESTION,
            parse_many=_apply_format,
            choices=replace(_FORMAT_QUESTION.choices, offers=_offers_format),
            suggest=_suggest_other_hall,
        ),
        _where_question(PLACE, _parse_place, _has_hall),
        _where_question(LINK, lambda text, _context: _parse_link(text), _is_online),
        AGENDA_QUESTION,
        ask_force(BODY),
        questions.files(FILES),
        _pick_officer(CHAIR),
        _pick_officer(SECRETARY),
        replace(
            questions.text_question(GUESTS, _parse_guests, Widget.TEXTAREA, optional=True),
            default="",
            tell=Tell.NEVER,
        ),
        questions.covering_text(COVERING_TEXT),
        Question(
            REPLY_BY,
            _parse_reply_by,
            widget=Widget.DATETIME,
            display=datetime.fromisoformat,
            optional=True,
            skip_key="meeting-reply-as-usual",
            empty_text_key="meeting-default-reply-by",
            default="",
            tell=Tell.ALWAYS,
        ),
    ),
    echo=_echo,
    read=read_invitation,
)
EDITED_FORM = replace(MEETING_FORM, read=read_move)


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
        FORMAT: str(meeting.format or MeetingFormat.HALL),
        PLACE: meeting.place or "",
        LINK: meeting.link or "",
        FILES: meeting.files,
        CHAIR: to_picked_id(meeting.chair_id),
        SECRETARY: to_picked_id(meeting.secretary_id),
        COVERING_TEXT: meeting.covering_text,
        REPLY_BY: _to_stored(meeting.reply_by) if meeting.reply_by else "",
    }


def related_answers(context: Context, meeting: Meeting) -> Answers:
    """Return the answers that depend on the meeting's agenda and guests.

    An end that was worked out from the agenda is left empty, so that it goes on following it.
    """
    agenda = rules.to_lines(context.store.agenda.list_for(meeting.id))
    is_default = meeting.ends_at == rules.default_end(meeting.starts_at, agenda)
    end = "" if is_default else _to_stored(meeting.ends_at)
    guests = context.store.meetings.list_guests(meeting.id)
    return {
        END: end,
        AGENDA: format_agenda(agenda),
        GUESTS: "\n".join(str(GuestLine(guest.name, guest.email)) for guest in guests),
    }


def copy_answers(context: Context, meeting: Meeting) -> Mapping[str, str]:
    """Return what the next such meeting shares with this one: all but its times and files."""
    answers = {**to_answers(meeting), **related_answers(context, meeting)}
    for key in (START, END, REPLY_BY, FILES):
        del answers[key]
    possible_officers = {str(person_id) for person_id in _list_people(context)}
    for key in (CHAIR, SECRETARY):
        if answers[key] not in possible_officers:
            del answers[key]
    return answers


def from_answers(answers: Answers, base: Meeting | None = None) -> Meeting:
    """Return `base` with these answers, or else a meeting that has neither an id nor a `ref`."""
    starts_at = datetime.fromisoformat(answers[START])
    ends_at = _read_end(answers)
    place = answers[PLACE] if _has_hall(answers) else ""
    link = answers[LINK] if _is_online(answers) else ""
    reply_by = answers.get(REPLY_BY)
    return replace(
        base or Meeting(ref="", title="", starts_at=starts_at, ends_at=ends_at),
        title=answers[TITLE],
        body_id=picked_body_id(answers, BODY),
        starts_at=starts_at,
        ends_at=ends_at,
        format=MeetingFormat(answers[FORMAT]),
        place=place or None,
        link=link or None,
        files=answers[FILES],
        covering_text=answers.get(COVERING_TEXT, ""),
        reply_by=datetime.fromisoformat(reply_by) if reply_by else None,
        chair_id=questions.picked_id(answers.get(CHAIR)),
        secretary_id=questions.picked_id(answers.get(SECRETARY)),
    )
