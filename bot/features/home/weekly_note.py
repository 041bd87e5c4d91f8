"""When each organiser gets the weekly note. `weekly_note_view` says what is in it.

One job queues a placeholder for every organiser on the week's first working morning, and schedules
itself for the next week. The note is written only when its turn comes in the outbox. So it never
lists what was dealt with while it waited, and an error in it cannot stop the notes of later weeks.
"""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

from bot.features.home import weekly_note_view
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.permissions import Actor, Permission, Role
from bot.framework.records.models import Subject
from bot.framework.request import Context, JobContext, Request, Sender
from bot.framework.routing import Routes
from bot.framework.screen import Screen, Text
from bot.lib.address import Address

JOB = "queue weekly notes"
JOB_KEY = ""
"""There is only one such job, so after a long stop it runs once, not once for each missed week."""
SUBJECT = Subject("week", 0)
"""What a note is about. It is no record, so that deleting one never recalls the note."""
_WEEK = timedelta(weeks=1)


def _write_note(context: Context, person_id: int, _subject: Subject) -> Screen | bool:
    """Return the person's note; False if nothing waits."""
    if _may_have_been_sent(context):
        return False
    return weekly_note_view.build_note(_request_of_organiser(context, person_id)) or False


WEEKLY_NOTE = MessageKind(
    "weekly note", permission=Permission.MANAGE, before_send=_write_note, is_bulk=True
)


def ensure_scheduled(context: Context) -> None:
    """Schedule the next notes, unless they are due sooner already.

    Call it at every start, and when the time zone has changed.
    """
    monday = _this_monday(context)
    due_at = _first_working_morning(context, monday)
    if due_at <= context.now:
        due_at = _first_working_morning(context, monday + _WEEK)
    context.store.jobs.schedule_no_later(JOB, JOB_KEY, due_at, is_automatic=True)


def queue_notes(job: JobContext) -> None:
    """Queue this week's notes."""
    ensure_scheduled(job)
    if _may_have_been_sent(job):
        return
    monday = _this_monday(job)
    job.notify_all(
        job.store.organisers.list_all(),
        weekly_note_view.placeholder(),
        kind=WEEKLY_NOTE,
        key=monday.isoformat(),  # the outbox takes one message for each key and person
        about=SUBJECT,
        expires_at=datetime.combine(monday + _WEEK, time.min, job.app.zone),
    )


def _this_monday(context: Context) -> date:
    return context.today - timedelta(days=context.today.weekday())


def _first_working_morning(context: Context, monday: date) -> datetime:
    calendar = context.app.calendar
    return calendar.start_of_day(calendar.working_day_on_or_after(monday))


def _may_have_been_sent(context: Context) -> bool:
    """Return whether a backup was restored since this week's notes were due.

    The database then cannot tell whether they went out.
    """
    restored_at = context.store.held_messages.find_last_restore_time()
    if restored_at is None:
        return False
    return restored_at >= _first_working_morning(context, _this_monday(context))


def _request_of_organiser(context: Context, person_id: int) -> Request:
    """Return a request as if the organiser had opened the start page."""
    person = context.store.people.get(person_id)
    identity = context.store.people.list_identities(person_id)[0]  # or nothing would be sent
    address = Address(identity.channel, identity.address)
    roles = frozenset({Role.PERSON, Role.ORGANISER})
    actor = Actor(address, person.id, person.ref, person.name, roles)
    language = Language(person.language)
    return Request(context.now, context.store, context.app, actor, language, Sender(address, ""))


routes = Routes(Permission.MANAGE)
routes.job(JOB, queue_notes, Text("failed-job-weekly-note"), is_digest=True)

FEATURE = routes.feature()
