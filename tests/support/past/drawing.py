"""Draws everything that shows a closed record: pages, cards, delivered messages and papers."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import fields, replace
from typing import Any, NamedTuple

from bot.features.assembly import callbacks
from bot.features.decisions.handlers import export_decisions
from bot.features.decisions.wording import citation
from bot.features.minutes import services as minutes
from bot.features.minutes.files import draft_file
from bot.framework.callbacks import Callback
from bot.framework.i18n import html_to_plain_text
from bot.framework.policies import authorise_callback
from bot.framework.records.callbacks import GetGeneratedFile, ShowHistory
from bot.framework.records.models import Record, Subject
from bot.framework.request import Request, Sender
from bot.framework.rollback import rolled_back
from bot.framework.screen import Screen
from bot.lib.address import telegram_address
from bot.lib.refusal import Refusal
from bot.runtime.inbound.cards import draw_card
from tests.support.past.places import Drawing, Kind, Place, read_file
from tests.support.plugins import collect, collect_entries

IsClosed = Callable[[Request, Any], bool]


CLOSED: dict[str, IsClosed | None] = {
    "meeting": lambda request, meeting: meeting.is_finished or meeting.ends_at < request.now,
    "absentee_vote": lambda _request, vote: vote.is_finished,
    "agenda_item": lambda request, item: request.store.meetings.get(item.meeting_id).is_finished,
    "ballot": lambda _request, ballot: ballot.is_final_or_cancelled,
    "poll": lambda request, poll: not poll.is_open(request.now),
    "action_item": lambda _request, item: not item.is_open,
    "report": lambda _request, _report: True,
    "announcement": lambda _request, sent: sent.is_sent and not sent.asks_acknowledgement,
    "inbox_answer": None,
    "inbox_item": None,
    "organisation": None,
    "listing": None,
    "body": None,
    **collect_entries("past", "CLOSED"),
}
"""For every record type of the registry, which of its records are closed.

None stands for a type that has no close, or that describes the cluster as it is today.
"""

OF_THE_PRESENT: dict[str, str] = {
    # Not of today, but cut after so many letters, so that longer names leave room for fewer.
    "ShowPollAnswers": r"(?<=организаций:).*",
    # How many of today's representatives have the message, if the words say that they are today's.
    "ShowAnnouncement": r"(?<=нынешним\sучастникам)\s+.*Доставлено.*|.*Доставлено.*нынешн.*",
    # When the calendar file was made.
    "meeting.calendar": r"DTSTAMP.*|SEQUENCE.*",
    **collect_entries("past", "OF_THE_PRESENT"),
}
"""By the name of a place, a pattern of the words in it that are rightly about today."""

_LISTS = ("/meetings/past", "/closed-ballots", "/minutes", "/decisions")
_MAX_ID = 60


class Reader(NamedTuple):
    name: str
    account: int
    """The Telegram id. Delivered messages are drawn for every reader."""
    is_in_chat: bool
    """Whether pages are opened in the chat, or on the website."""


def list_closed(request: Request) -> list[Record]:
    records = []
    for name, record_type in request.app.features.record_types.items():
        is_closed = CLOSED[name]
        if is_closed is None:
            continue
        for record_id in range(1, _MAX_ID):
            with suppress(Refusal):
                record = record_type.load(request, record_id)
                if record and Subject.of(record).type == name and is_closed(request, record):
                    records.append(record)
    return records


def draw(staff: Request, subjects: list[Subject], readers: Sequence[Reader]) -> Drawing:
    """Return the words of all that shows these records, and of all minutes and decisions."""
    drawing: Drawing = {}
    pages = list(_list_pages(staff, subjects))
    for reader in readers:
        address = telegram_address(reader.account)
        person = staff.store.people.find_by_address(address)
        request = replace(staff.as_person(person.id), sender=Sender(address, ""))
        drawing |= _draw_messages(request, subjects, reader.name)
        if not reader.is_in_chat:
            request = replace(request, sender=Sender(address, "", session="browser"))
        for page in pages:
            drawing |= _draw_page(request, page, reader.name)
    for page in _list_papers(staff, subjects):
        drawing |= _draw_page(staff, page, "staff")
    drawing |= _draw_next_editions(staff)
    for decision in staff.store.decisions.list_all():
        words = staff.app.in_default_language(citation(staff, decision))
        drawing[Place(Kind.CITATION, "citation", str(decision.id))] = words
    rows = export_decisions(staff, staff.language).rows
    drawing[Place(Kind.PAPER, "export of decisions", "")] = "\n".join(map(str, rows))
    for draw_more in collect("past", "draw_papers"):
        drawing |= draw_more(staff)
    return {place: _drop_present(place, words) for place, words in drawing.items()}


def _drop_present(place: Place, words: str) -> str:
    pattern = OF_THE_PRESENT.get(place.name)
    return re.sub(pattern, "", words) if pattern else words


def _list_pages(request: Request, subjects: list[Subject]) -> Iterator[Callback]:
    """Yield every button that only shows one of these records, its minutes or its decisions."""
    ids: dict[str, list[int]] = {"minutes_id": []}
    for subject in subjects:
        ids.setdefault(f"{subject.type}_id", []).append(subject.id)
        yield ShowHistory(subject.id, subject.type)
    ids["minutes_id"] = [edition.meeting_id for edition, _ in request.store.minutes.list_valid()]
    ids["decision_id"] = [decision.id for decision in request.store.decisions.list_all()]
    for route in request.app.features.routes:
        if isinstance(route.trigger, str) or not route.is_read_only:
            continue
        names = [field.name for field in fields(route.trigger)]
        if route.path in _LISTS:
            yield route.trigger()
        elif len(names) == 1 and route.path:
            yield from map(route.trigger, ids.get(names[0], ()))


def _list_papers(request: Request, subjects: list[Subject]) -> Iterator[Callback]:
    for subject in subjects:
        for builder in request.app.features.record_types[subject.type].downloads:
            yield GetGeneratedFile.of(subject, builder)
    for edition, _content in request.store.minutes.list_valid():
        yield callbacks.GetMinutesFile(edition.meeting_id, edition.edition, request.language)
        first_item, *_ = request.store.agenda.list_for(edition.meeting_id)
        yield callbacks.GetExtract(first_item.id)


def _draw_page(request: Request, page: Callback, reader: str) -> Drawing:
    name = type(page).__name__
    try:
        authorise_callback(request, page)
        shown: Screen = request.app.routes[type(page)].handler(request, page)
    except Refusal as refusal:
        return {Place(Kind.SCREEN, name, f"{page}, {reader}"): f"refused: {refusal.key}"}
    if shown.file:
        kind = Kind.PAPER if isinstance(page, GetGeneratedFile) else Kind.MINUTES
        return {Place(kind, getattr(page, "builder", name), str(page)): read_file(shown.file)}
    kind = Kind.CITATION if "Minutes" in name or "Decision" in name else Kind.SCREEN
    words = html_to_plain_text(request.render(shown, request.language).html)
    return {Place(kind, name, f"{page}, {reader}"): words}


def _draw_next_editions(staff: Request) -> Drawing:
    """Issue each of the minutes again with no correction, read them, and take that back."""
    drawing = {}
    for edition, content in staff.store.minutes.list_valid():
        if edition.awaits_signature:
            continue
        meeting = staff.store.meetings.get(edition.meeting_id)
        with rolled_back(staff):
            reissued = minutes.issue(
                staff, meeting, asked_id=None, counters=content.counters, tells_everybody=False
            )
            file = draft_file(staff, staff.store.minutes.load_content(reissued), staff.language)
        drawing[Place(Kind.MINUTES, "next edition", str(meeting.id))] = read_file(file)
    return drawing


def _draw_messages(reader: Request, subjects: list[Subject], role: str) -> Drawing:
    """Draw the reader's delivered messages about these records again, as the worker would."""
    drawing = {}
    query = "SELECT message_id FROM cards WHERE person_id = ? AND outbox_id IS NOT NULL"
    for (message_id,) in reader.store.sql._connection.execute(query, (reader.actor.id,)).fetchall():
        card = reader.store.cards.find_queued(reader.actor.id, message_id)
        if card and (card.subject in subjects or card.subject_type == "minutes"):
            place = Place(Kind.SCREEN, f"message {card.kind}", f"{card.subject}, {role}, {card.id}")
            drawing[place] = html_to_plain_text(draw_card(reader, card).html)
    return drawing
