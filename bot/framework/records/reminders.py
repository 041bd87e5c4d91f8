"""Reminds the organisations that have not answered a request.

The bot does so at most twice. After that the request becomes a task for staff.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from itertools import repeat

from bot.framework.messages import MessageKind
from bot.framework.records import access, callbacks, copies
from bot.framework.records.awaited import list_awaited, select_missing
from bot.framework.records.declaration import type_of
from bot.framework.records.models import (
    Audience,
    Record,
    Response,
    Subject,
)
from bot.framework.records.reminder_text import build_reminder
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import (
    Button,
    Screen,
    Text,
)
from bot.framework.stamps import HarmlessEntry, list_wordings

FIRST_REMINDER_WORKING_DAYS = 3
REMIND_JOB = "remind of request"


def _current_reminder(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    """Drop the reminder of somebody who has answered; after half an answer, name the rest."""
    awaited = list_awaited(context, person_id, subject)
    if not awaited:
        return False
    describe_remainder = type_of(context, subject).responding.describe_remainder
    remainder = describe_remainder(context, awaited)
    if remainder is None:
        return True
    record = access.load(context, subject)
    reminder = build_reminder(context, record, awaited[0].due_at, remainder)
    return copies.fit_to_readers(context, record, reminder)(person_id)


def _redraw_reminder(request: Request, record: Record) -> Screen | None:
    """Return the reminder in the record's present words or, once it is answered, the notice."""
    awaited = list_awaited(request, request.actor.id, record)
    if not awaited:
        return copies.redraw_notice(request, record)
    remainder = type_of(request, record).responding.describe_remainder(request, awaited[:1])
    reminder = build_reminder(request, record, awaited[0].due_at, remainder)
    return copies.fit_to_readers(request, record, reminder)(request.actor.id)


REMINDER = MessageKind(
    "reminder",
    before_send=_current_reminder,
    is_bulk=True,
    is_reminder=True,
    keeps_old_values=True,
    redraw=_redraw_reminder,
    is_whole_card=True,
)


def reminder_times(context: Context, due_at: datetime) -> dict[str, datetime]:
    """Return the mornings of the third working day before the deadline, and of the last one.

    The keys, "first" and "last", become the keys of the reminders in the outbox.
    """
    calendar = context.app.calendar
    due_day = due_at.astimezone(context.app.zone).date()
    first_day = calendar.add_working_days(due_day, -FIRST_REMINDER_WORKING_DAYS)
    if calendar.is_working_day(due_day) and calendar.start_of_day(due_day) < due_at:
        last_day = due_day
    else:
        last_day = calendar.add_working_days(due_day, -1)
    return {"first": calendar.start_of_day(first_day), "last": calendar.start_of_day(last_day)}


def find_next_reminder_time(context: Context, due_at: datetime) -> datetime | None:
    """Return the earliest of `reminder_times` that falls on a later day than today, if any.

    If only days off are left, it is the deadline's own morning: waiting would be too late.
    """
    last_morning = context.app.calendar.start_of_day(due_at.astimezone(context.app.zone).date())
    times = [at for at in (*reminder_times(context, due_at).values(), last_morning) if at < due_at]
    later = [at for at in times if at.astimezone(context.app.zone).date() > context.today]
    return min(later, default=None)


def schedule_next_reminder(context: Context, subject: Subject, due_at: datetime) -> None:
    if remind_at := find_next_reminder_time(context, due_at):
        context.store.jobs.schedule(REMIND_JOB, subject.key, remind_at, is_automatic=True)


def remind(job: JobContext) -> None:
    """Send the reminder that is due. Its key keeps a moved deadline from repeating it."""
    subject = Subject.from_key(job.key)
    missing = select_missing(job.store.responses.list_for(subject))
    if not missing or missing[0].due_at <= job.now:
        return
    if type_of(job, subject).responding.has_own_reminders(access.load(job, subject)):
        return
    due_at = missing[0].due_at
    passed = [name for name, at in reminder_times(job, due_at).items() if at <= job.now]
    if passed:
        send_reminders(job, missing, key=passed[-1], expires_at=due_at)
    schedule_next_reminder(job, subject, due_at)


def send_reminders(
    context: Context, missing: Sequence[Response], *, key: str, expires_at: datetime | None = None
) -> None:
    """Remind the people of the organisations whose responses to one record are missing."""
    subject = missing[0].subject
    record = access.load(context, subject)
    reminder = build_reminder(context, record, missing[0].due_at)
    reminder_for = copies.fit_to_readers(context, record, reminder)
    audience = Audience([response.organisation_id for response in missing])

    notifications = []
    for addressee in context.store.copies.list_addressees(audience):
        if addressee.person_id == context.actor_id:
            continue
        message = reminder_for(addressee.person_id)
        notifications.append(
            Notification(
                addressee,
                message,
                REMINDER,
                key,
                expires_at=expires_at,
                about=subject,
            )
        )
    context.notify_each(notifications)


def count_to_remind(request: Request, subject: Subject) -> int:
    """Count the missing responses; 0 if a reminder by hand is dated today or later."""
    today = request.app.calendar.start_of_day(request.today)
    return request.store.responses.count_to_remind(subject, since=today)


def list_remind_button(request: Request, record: Record) -> list[Button]:
    """Return the staff's "Remind the 9 yet to answer", unless it would be refused."""
    if count := count_to_remind(request, Subject.of(record)):
        label = Text.of("record-remind", count=count)
        return [Button(label, callbacks.RemindByHand.of(record)).as_common()]
    return []


def list_reminder_grounds(request: Request, subject: Subject) -> list[object]:
    """Return what "Remind" rests on, so that it writes to no more than its label has counted.

    An answer that has come since only spares somebody the reminder, and outdates nothing.
    """
    asked_count, answered_count = request.store.responses.count_asked_and_answered(subject)
    wordings = list_wordings(request, {subject.type: subject.id})
    return [*wordings, asked_count, *repeat(HarmlessEntry(), answered_count)]
