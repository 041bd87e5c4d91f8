"""What a new time zone does to scheduled times: they keep their time on the clock.

Whoever changes the zone has usually typed local times under a wrong one. Each record is moved by an
ordinary edit, which reschedules its jobs, and its recipients are told. Deadlines and reminders
whose hour the bot chose, such as the end of a review's last day, move whatever their record is.
Past moments stay in the zone of their time: see `bot.lib.zone_history`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any
from zoneinfo import ZoneInfo

from bot.features.home import places, weekly_note
from bot.framework.confirmation import Confirmation
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.question_types import Widget
from bot.framework.forms.text_keys import label_key
from bot.framework.i18n import Language, Translator
from bot.framework.records import copies, editing, history
from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.corrections import build_correction
from bot.framework.records.declaration import RecordType, type_of
from bot.framework.records.models import Change, Record, Subject
from bot.framework.request import Notification, Request
from bot.framework.screen import (
    Block,
    Folded,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    describe_rest,
)
from bot.lib.refusal import Refusal

MAX_SHOWN_MOVES = 5


@dataclass(frozen=True)
class _Move:
    """What a new zone does to the times of one record."""

    record: Record
    old_times: dict[str, datetime]
    """The record's future times, by question key."""
    new_times: dict[str, datetime]
    """The times after the move. It is `old_times` itself if the record may not be moved."""

    @property
    def first_key(self) -> str:
        """The question key of the record's nearest time."""
        return min(self.old_times, key=lambda key: self.old_times[key])


def describe_change(request: Request, zone: ZoneInfo) -> Confirmation | None:
    """Show how the nearest scheduled times will read; None if nothing is scheduled."""
    moves = _list_moves(request, zone)
    if not moves:
        return None

    def to_row(move: _Move) -> Row:
        old = move.old_times[move.first_key]
        new = move.new_times[move.first_key]
        in_old_zone = Translator(request.app.zone).format_datetime(old, request.language)
        in_new_zone = Translator(zone).format_datetime(new, request.language)
        title = type_of(request, move.record).title(move.record)
        return Row(title, [Text.of("cluster-zone-was-now", old=in_old_zone, new=in_new_zone)])

    name = places.list_zones(request)[places.option_id(zone.key)]
    blocks: list[Block | None] = [
        Heading(Text.of("cluster-zone-sure", zone=name)),
        Text("cluster-zone-effect"),
        Folded(
            Table(moves[:MAX_SHOWN_MOVES], to_row),
            describe_rest("cluster-zone-more", len(moves), shown=MAX_SHOWN_MOVES),
        ),
    ]
    if any(move.new_times is move.old_times for move in moves):
        blocks.append(Text("cluster-zone-unmoved"))
    return Confirmation(blocks, Text("cluster-zone-yes"), is_destructive=False)


def change(request: Request, zone: ZoneInfo) -> None:
    """Store the zone, move what is scheduled, and tell the recipients of each such record."""
    moves = _list_moves(request, zone)
    old_zone = request.app.zone
    settings = replace(request.store.cluster_settings.get(), time_zone=zone.key)
    first_meeting_at = request.store.cluster_settings.find_first_meeting_time() or request.now
    request.audit(
        "time zone changed",
        old=old_zone.key,
        new=zone.key,
        first_meeting_at=first_meeting_at.isoformat(),
    )
    request.app.cluster.save(request.store, settings)  # reads the earlier zones from the journal
    _move_automatic_jobs(request, old_zone)
    _move_other_deadlines(request, old_zone, {Subject.of(move.record) for move in moves})
    _shift_cancelled(request, old_zone)
    weekly_note.ensure_scheduled(request)
    for move in moves:
        if not _try_to_move(request, move):
            copies.schedule_update(request, move.record)
            _notify_recipients(request, move, move.old_times, old_zone, ())
        elif changes := request.store.changes.take_to_tell(Subject.of(move.record)):
            key = Subject.of(move.record).key
            request.store.jobs.cancel(editing.TELL_CHANGES_JOB, key, request.now)
            _notify_recipients(request, move, move.new_times, old_zone, changes)


def _move_automatic_jobs(request: Request, old_zone: ZoneInfo) -> None:
    """Keep the hour of what the bot starts by itself. A job that closes follows its own record."""
    jobs = request.store.jobs
    for kind, job_type in request.app.features.jobs.items():
        for job in jobs.list_waiting(kind):
            due_at = _keep_clock_time(job.due_at, old_zone, request.app.zone)
            is_ahead = min(job.due_at, due_at) > request.now
            if is_ahead and job.is_automatic and not job_type.is_closing:
                jobs.schedule(kind, job.key, due_at, is_automatic=True)


def _move_other_deadlines(
    request: Request, old_zone: ZoneInfo, edited: Collection[Subject]
) -> None:
    """Keep the hour of every request's deadline, except those that an edit moves."""
    for subject, old in request.store.responses.list_deadlines(after=request.now).items():
        new = _keep_clock_time(old, old_zone, request.app.zone)
        if subject not in edited and new > request.now:
            request.store.responses.move_deadline(subject, new)
            request.redraw_cards(subject)


def _shift_cancelled(request: Request, old_zone: ZoneInfo) -> None:
    """Keep the hour of what is cancelled, which no edit can move."""
    shift = partial(_keep_clock_time, old_zone=old_zone, new_zone=request.app.zone)
    for record_type in request.app.features.record_types.values():
        if shift_cancelled := record_type.rescheduling.shift_cancelled:
            shift_cancelled(request, shift)


def _list_moves(request: Request, zone: ZoneInfo) -> list[_Move]:
    """Return the records with a future time that would read differently, the nearest first."""
    moves = []
    for record_type in request.app.features.record_types.values():
        for record_id in record_type.rescheduling.list_scheduled_ids(request):
            record = record_type.get(request, record_id)
            old_times = _read_future_times(request, record_type, record)
            new_times = _shift_times(request, record_type, old_times, zone)
            if new_times == old_times:
                continue
            moves_earlier = any(new_times[key] < old_times[key] for key in old_times)
            is_forbidden = moves_earlier and record_type.rescheduling.only_moves_later(record)
            moves_into_past = min(new_times.values()) <= request.now
            if is_forbidden or moves_into_past:
                new_times = old_times
            moves.append(_Move(record, old_times, new_times))
    return sorted(moves, key=lambda move: move.old_times[move.first_key])


def _shift_times(
    request: Request, record_type: RecordType[Any], times: Mapping[str, datetime], zone: ZoneInfo
) -> dict[str, datetime]:
    """Return the times in the new zone. An optional one stays if it would move into the past.

    A reply date that is an hour away thus does not keep next week's meeting from moving.
    """
    questions = record_type.editing.form.questions_by_key
    new_times = {}
    for key, at in times.items():
        new_times[key] = _keep_clock_time(at, request.app.zone, zone)
        if questions[key].optional and new_times[key] <= request.now:
            new_times[key] = at
    return new_times


def _keep_clock_time(at: datetime, old_zone: ZoneInfo, new_zone: ZoneInfo) -> datetime:
    """Return the moment at which the clocks of the new zone show what those of the old one did."""
    return at.astimezone(old_zone).replace(tzinfo=ZoneInfo(new_zone.key)).astimezone(UTC)


def _read_future_times(
    request: Request, record_type: RecordType[Any], record: Record
) -> dict[str, datetime]:
    answers = record_type.read_answers(request, record)
    times = {}
    for question in record_type.editing.form.questions:
        if question.widget is Widget.DATETIME and answers.get(question.key):
            at = datetime.fromisoformat(answers[question.key])
            if at > request.now:
                times[question.key] = at
    return times


def _try_to_move(request: Request, move: _Move) -> bool:
    """Edit the record's times and return True; change nothing if the edit is refused."""
    if move.new_times == move.old_times:
        return False
    answers = {key: at.isoformat() for key, at in move.new_times.items()}
    with suppress(Refusal, QuestionNeededError), request.store.savepoint():
        editing.edit_record(request, move.record, answers, copies.schedule_update)
        return True
    return False


def _notify_recipients(
    request: Request,
    move: _Move,
    times: Mapping[str, datetime],
    old_zone: ZoneInfo,
    changes: Sequence[Change],
) -> None:
    """Tell a record's recipients how its times read now, and of any other pending `changes`.

    This replaces the usual notice of a correction, which would show the old times in the new zone.
    """
    record_type = type_of(request, move.record)
    record = record_type.get(request, move.record.id)
    other_changes = [change for change in changes if change.field not in times]
    other_lines = history.describe_net_changes(request, record, other_changes)

    @cache
    def build(language: Language) -> Callable[[int], Screen]:
        lines = tuple(
            Text.of(
                "history-was-now",
                label=Text(label_key(key)),
                old=Translator(old_zone).format_datetime(old, language),
                new=Translator(request.app.zone).format_datetime(times[key], language),
            )
            for key, old in move.old_times.items()
        )
        # Its times keep their days on the calendar, so they are not among the changes.
        lines = (Text("cluster-zone-changed"), *lines, *other_lines)
        message = build_correction(
            request,
            record,
            other_changes,
            lines=lines,
            kind=Text("cluster-zone-news"),
        )
        return copies.fit_to_readers(request, record, message)

    answers = ReadersAnswers(request, record)
    message_key = request.app.new_ref()
    notifications = []
    for addressee in copies.list_addressees(request, record).values():
        if addressee.person_id == request.actor_id:
            continue
        message = build(Language(addressee.language))(addressee.person_id)
        message = answers.show(addressee.person_id, message)
        notifications.append(
            Notification(addressee, message, copies.CHANGED, message_key, about=record)
        )
    request.notify_each(notifications)
