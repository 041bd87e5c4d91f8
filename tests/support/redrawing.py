"""Delivers a message of every kind in the demo cluster, and redraws it before anything has changed.

The steps of `email_samples` cause every kind, also those of plug-ins. The steps here add fresh
messages of the kinds that it takes from the demo's past, and the messages that any record has.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from zoneinfo import ZoneInfo

from bot.features.assembly.models import Ballot
from bot.features.assembly.operations.ballots import open_ballot
from bot.features.ballots import sending_to_phones
from bot.features.home import time_zone
from bot.features.inbox import services as inbox
from bot.features.minutes import notices as minutes
from bot.features.people.applications import services as applications
from bot.framework.forms.question_types import InputKind, Widget
from bot.framework.forms.questions import MOVE_REASON
from bot.framework.records import copies, editing, reminders, responses
from bot.framework.records.awaited import select_missing
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import JobContext, Request, Sender
from bot.lib.address import telegram_address
from bot.lib.parsing.rich_text import strip_html
from bot.lib.refusal import Refusal
from bot.runtime.delivery.outbox import _save_card
from bot.runtime.inbound.cards import draw_card
from bot.sandbox.demo.cluster import ORGANISERS
from storage.store import Store
from tests.support import email_samples
from tests.support.plugins import collect_items
from tests.support.world import World

Step = Callable[[Request], None]

_MESSAGE_ID = 10**6
_MESSAGES = """
SELECT min(o.id), o.kind, o.person_id, o.subject_type, o.subject_id, o.body FROM outbox o
JOIN identities i ON i.person_id = o.person_id AND i.channel = 'telegram'
WHERE i.address NOT LIKE '-%' AND o.id > ? AND o.body <> ''
"""
"""The first of each group. With `min`, SQLite takes the other columns from that row."""


@dataclass(frozen=True)
class Redrawing:
    """The text of a message as it was sent, and as it was drawn again."""

    kind: str
    about: str
    sent: str
    drawn: str | None
    """None if the product does not remember the message, and so can never redraw it."""

    def list_lost_words(self) -> list[str]:
        """Return the words that are gone, except those of a receipt's line.

        That begins with a tick. If the reader had already answered, it replaces the last line.
        """
        if self.drawn is None:
            return []
        lines = [line for line in self.sent.splitlines() if not line.startswith("✓")]
        if "✓" in self.drawn and "✓" not in self.sent:
            lines.pop()
        kept = set(re.findall(r"\w+", self.drawn))
        words = re.findall(r"\w+", " ".join(lines))
        return [word for word in words if word not in kept]


class _UndoError(Exception):
    """Rolls a step back."""


async def redraw_fresh_messages(world: World) -> list[Redrawing]:
    """Take each step by itself, and redraw what it has queued. The demo stays as it is."""

    def collect(store: Store) -> list[Redrawing]:
        request = world.request_of(store, ORGANISERS[0])
        [(last_id,)] = _execute(request, "SELECT max(id) FROM outbox")
        steps = [*email_samples.STEPS, *collect_items("emails", "STEPS"), *_STEPS]
        steps.remove(email_samples._remind_of_poll)  # unlike `_remind`, it asks those who answered
        for record in _list_sent_records(request):
            steps += [partial(step, record=record) for step in _STEPS_OF_A_RECORD]
        redrawings = list(_list_never_redrawn(request))
        for step in steps:
            with _undone(store):
                step(request)
                for row in _execute(request, f"{_MESSAGES} GROUP BY o.kind, o.body", last_id):
                    redrawings.append(_deliver_and_redraw(request, *row))
        return redrawings

    return await world.app.database.transaction(collect)


def _list_never_redrawn(request: Request) -> Iterator[Redrawing]:
    """Yield the demo's messages of which no card is kept. Any other kind needs a fresh one."""
    for row in _execute(request, f"{_MESSAGES} GROUP BY o.kind", 0):
        redrawing = _deliver_and_redraw(request, *row)
        if redrawing.drawn is None:
            yield redrawing


@contextmanager
def _undone(store: Store) -> Iterator[None]:
    with suppress(_UndoError), store.savepoint():
        yield
        raise _UndoError


def _execute(request: Request, query: str, *params: object) -> list:
    return request.store.sql._connection.execute(query, params).fetchall()


def _deliver_and_redraw(request: Request, *row: object) -> Redrawing:
    names = ("id", "kind", "person_id", "subject_type", "subject_id", "body")
    delivery = SimpleNamespace(**dict(zip(names, row, strict=True)))
    drawn = None
    with _undone(request.store):
        _save_card(request, delivery, (_MESSAGE_ID,))
        if card := request.store.cards.find_queued(delivery.person_id, _MESSAGE_ID):
            sender = Sender(telegram_address(card.telegram_id), name="")
            reader = replace(request.as_person(card.person_id), sender=sender)
            drawn = strip_html(draw_card(reader, card).html)
    sent = strip_html(RenderedScreen.from_json(delivery.body).html)
    return Redrawing(delivery.kind, delivery.subject_type, sent, drawn)


def _job(request: Request, key: object = "") -> JobContext:
    return JobContext(request.now, request.store, request.app, str(key), request.now)


def _list_sent_records(request: Request) -> Iterator[Record]:
    """Yield the newest record of each type that has an audience and is not over.

    A type whose notice also tells its outcome needs a step for each outcome, in its plug-in.
    """
    with_own_steps = collect_items("emails", "TYPES_WITH_OWN_STEPS")
    for name, record_type in request.app.features.record_types.items():
        if name in with_own_steps:
            continue
        query = "SELECT DISTINCT subject_id FROM changes WHERE subject_type = ? ORDER BY 1 DESC"
        for (record_id,) in _execute(request, query, name):
            record = None
            with suppress(Refusal):
                record = record_type.load(request, record_id)
            if record and copies.list_addressees(request, record) and _is_current(request, record):
                yield record
                break


def _is_current(request: Request, record: Record) -> bool:
    reader = request.as_person(min(copies.list_addressees(request, record)))
    return not type_of(request, record).messages.becomes_card(reader, record)


def _remind(request: Request, record: Record) -> None:
    if missing := select_missing(responses.list_for(request, record)):
        reminders.send_reminders(_job(request), missing, key="again")


def _correct(request: Request, record: Record) -> None:
    """Tell that every short answer was another, with a reason."""
    record_type = type_of(request, record)
    answers = record_type.read_answers(request, record)
    add = partial(request.store.changes.add, Subject.of(record), Action.EDITED, request.actor.id)
    for question in record_type.editing.form.questions:
        if (
            question.input_kind is InputKind.TEXT
            and question.widget is Widget.LINE
            and answers.get(question.key)
        ):
            new = answers[question.key]
            add(request.now, field=question.key, old_value="Old", new_value=new, needs_notice=True)
    add(request.now, field=MOVE_REASON, new_value="Repairs", needs_notice=True)
    editing.tell_changes(_job(request, Subject.of(record).key))


def _undo_mistaken_edit(request: Request) -> None:
    """Change a meeting's place, remind of it, and change the place back."""
    meeting = email_samples._coming_meeting(request)
    subject = Subject.of(meeting)
    add = partial(request.store.changes.add, subject, Action.EDITED, request.actor.id)
    edit = partial(add, field="meeting_place", needs_notice=True)
    edit(request.now - timedelta(minutes=1), old_value=meeting.place, new_value="Room 1")
    _remind(request, meeting)
    edit(request.now, old_value="Room 1", new_value=meeting.place)
    editing.tell_changes(_job(request, subject.key))


def _change_time_zone(request: Request) -> None:
    meeting = email_samples._coming_meeting(request)
    times = {"meeting_start": meeting.starts_at}
    move = SimpleNamespace(record=meeting, old_times=times)
    time_zone._notify_recipients(request, move, times, ZoneInfo("Europe/Lisbon"), ())


def _open_ballot_in_hall(request: Request) -> None:
    meeting = email_samples._coming_meeting(request)
    item, *_ = request.store.agenda.list_for(meeting.id)
    ballot = Ballot(meeting_id=meeting.id, agenda_item_id=item.id, question="Adopt the plan")
    request.store.meetings.update(replace(meeting, starts_at=request.now))
    ballot = open_ballot(request, request.store.ballots.add(ballot))
    notice = sending_to_phones.voting_notice(request, ballot)
    email_samples.queue_message(request, notice, sending_to_phones.HALL_BALLOT, ballot)


def _tell_staff_of_message(request: Request) -> None:
    _execute(request, "DELETE FROM outbox WHERE kind = ?", inbox.NEW_ITEM.name)
    inbox.notify_staff(_job(request, request.store.inbox.find_oldest_open().id))


def _tell_staff_of_application(request: Request) -> None:
    application, *_ = request.store.applications.list_pending()
    notice = applications._staff_notice(request, application)
    staff = request.store.organisers.list_all()
    request.notify_all(staff, notice, kind=applications.SENT, key="again", about=application)


def _send_minutes(request: Request) -> None:
    edition, content = request.store.minutes.list_valid()[0]
    _execute(request, "DELETE FROM outbox WHERE kind = ?", minutes.ISSUED.name)
    minutes.send_issue(request, edition, content, {}, is_for_everybody=True)


_STEPS_OF_A_RECORD = (copies.send_notice, _remind, _correct)
_STEPS: tuple[Step, ...] = (
    _undo_mistaken_edit,
    _change_time_zone,
    _open_ballot_in_hall,
    _tell_staff_of_message,
    _tell_staff_of_application,
    _send_minutes,
)
