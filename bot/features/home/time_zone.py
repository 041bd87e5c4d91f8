"""What a new time zone does to scheduled times: they keep their time on the clock.

Whoever changes the zone has usually typed local times under a wrong one. Each record is moved by an
ordinary edit, which reschedules its jobs, and its recipients are told.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.home import places
from bot.framework.confirmation import Confirmation
from bot.framework.forms.engine import QuestionNeededError, Widget
from bot.framework.forms.text_keys import label_key
from bot.framework.i18n import Language, Translator
from bot.framework.records import copies, editing, history
from bot.framework.records.declaration import RecordType, type_of
from bot.framework.records.models import Change, Record, Subject
from bot.framework.request import Notification, Request
from bot.framework.screen import Block, Button, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal

MAX_SHOWN = 5


@dataclass(frozen=True)
class _Move:
    record: Record
    old_times: dict[str, datetime]
    """The record's future times, by question key."""
    new_times: dict[str, datetime]
    """The same as `old_times` if the record may not be moved."""

    @property
    def first_key(self) -> str:
        return min(self.old_times, key=self.old_times.__getitem__)


def describe_change(request: Request, zone: ZoneInfo) -> Confirmation | None:
    """Show how the nearest scheduled times will read; None if nothing is scheduled."""
    moves = _list_moves(request, zone)
    if not moves:
        return None

    def to_row(move: _Move) -> Row:
        old, new = move.old_times[move.first_key], move.new_times[move.first_key]
        in_new_zone = Translator(zone).format_datetime(new, request.language)
        title = type_of(request, move.record).title(move.record)
        return Row(title, [Text.of("cluster-zone-was-now", old=old, new=in_new_zone)])

    hidden_count = len(moves) - MAX_SHOWN
    has_unmoved = any(move.new_times is move.old_times for move in moves)
    name = places.list_zones(request)[places.option_id(zone.key)]
    blocks: list[Block | None] = [
        Heading(Text.of("cluster-zone-sure", zone=name)),
        Text("cluster-zone-effect"),
        Table(moves[:MAX_SHOWN], to_row),
        Text.of("cluster-zone-more", count=hidden_count) if hidden_count > 0 else None,
        Text("cluster-zone-unmoved") if has_unmoved else None,
        Text("cluster-zone-past"),
    ]
    return Confirmation(blocks, Text("cluster-zone-yes"))


def change(request: Request, zone: ZoneInfo) -> None:
    """Store the zone, move what is scheduled, and tell the recipients of each such record."""
    moves, old_zone = _list_moves(request, zone), request.app.zone
    settings = replace(request.store.cluster_settings.get(), time_zone=zone.key)
    request.app.cluster.save(request.store, settings)
    request.audit("time zone changed", old=old_zone.key, new=zone.key)
    for move in moves:
        if not _try_to_move(request, move):
            copies.update_copies(request, move.record)
            _tell(request, move, move.old_times, old_zone, ())
        elif changes := request.store.changes.take_to_tell(Subject.of(move.record)):
            _tell(request, move, move.new_times, old_zone, changes)


def _list_moves(request: Request, zone: ZoneInfo) -> list[_Move]:
    """Return the records with a future time that would read differently, the nearest first."""
    moves = []
    for record_type in request.app.features.record_types.values():
        for record_id in record_type.rescheduling.list_scheduled_ids(request):
            record = record_type.get(request, record_id)
            old = _read_future_times(request, record_type, record)
            new = {
                key: at.astimezone(request.app.zone).replace(tzinfo=zone).astimezone(UTC)
                for key, at in old.items()
            }
            if new == old:
                continue
            is_forbidden = record_type.rescheduling.only_moves_later(record) and any(
                new[key] < old[key] for key in old
            )
            is_past = min(new.values()) <= request.now
            moves.append(_Move(record, old, old if is_forbidden or is_past else new))
    return sorted(moves, key=lambda move: move.old_times[move.first_key])


def _read_future_times(
    request: Request, record_type: RecordType[Any], record: Record
) -> dict[str, datetime]:
    answers = record_type.read_answers(request, record)
    times = {
        question.key: datetime.fromisoformat(answers[question.key])
        for question in record_type.editing.form.questions
        if question.widget is Widget.DATETIME and answers.get(question.key)
    }
    return {key: at for key, at in times.items() if at > request.now}


def _try_to_move(request: Request, move: _Move) -> bool:
    if move.new_times == move.old_times:
        return False
    answers = {key: at.isoformat() for key, at in move.new_times.items()}
    with suppress(Refusal, QuestionNeededError), request.store.savepoint():
        editing.edit_record(request, move.record, answers)
        return True
    return False


def _tell(
    request: Request,
    move: _Move,
    times: Mapping[str, datetime],
    old_zone: ZoneInfo,
    changes: Sequence[Change],
) -> None:
    """Replace the usual correction of `changes`, which would show old times in the new zone."""
    record_type = type_of(request, move.record)
    record, at = record_type.get(request, move.record.id), times[move.first_key]
    other_changes = [change for change in changes if change.field not in times]
    other_lines = history.describe_net_changes(request, record, other_changes)
    guest_ids = copies.list_guest_ids(request, record)

    @cache
    def build(language: Language, *, is_guest: bool) -> Screen:
        lines = tuple(
            Text.of(
                "history-was-now",
                label=Text(label_key(key)),
                old=Translator(old_zone).format_datetime(old, language),
                new=times[key],
            )
            for key, old in move.old_times.items()
        )
        message = screen(
            Heading(Text.of("record-changed", title=record_type.title(record))),
            Text("cluster-zone-changed"),
            Text.of("lines", lines=lines + other_lines),
            buttons=[Button(Text("record-open"), record_type.show(record.id))],
        )
        if changes:  # its times keep their days on the calendar, so nobody is asked again
            message = record_type.messages.amend_correction(request, record, other_changes, message)
        return copies.for_guest(request, message) if is_guest else message

    message_key = request.app.new_ref()
    send_at = request.app.calendar.next_sending_time(request.now)
    request.notify_each(
        Notification(
            each,
            build(Language(each.language), is_guest=each.person_id in guest_ids),
            copies.CHANGED,
            message_key,
            not_before=send_at if send_at < at else None,
            about=record,
        )
        for each in copies.list_addressees(request, record).values()
        if each.person_id != request.actor_id
    )
