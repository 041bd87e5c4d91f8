"""Saving applications, and reminding applicants of unfinished drafts and open questions."""

from __future__ import annotations

from datetime import datetime

from bot.people import callbacks
from bot.people.application_review.views import asked, returned
from bot.people.applications.rules import REMINDED_AT, Application, ApplicationStatus, Unanswered
from bot.people.applications.views import draft_waits, subject
from bot.people.non_responders.rules import Contact
from bot.ui.feature import id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.pending_responses import Awaited, Awaits, Owed, Reminders
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext
from bot.ui.screen import Button, Screen, Text
from bot.working_days import working_days_after

DRAFT_WAITS = "draft waits"
"""Both a job kind and a message kind. Keys start with "person id:subject:form name"."""


def recall_next_working_day(context: Context, form: str, subject: int) -> None:
    """Schedule a reminder of the user's unfinished form for the next working morning."""
    _recall(context, f"{context.actor_id}:{subject}:{form}")


def recall_draft(job: JobContext) -> None:
    """Remind a person of an unfinished form; postpone by a working day if edited today."""
    draft = _find(job, job.key)
    if draft is None or not draft.is_begun or draft.changed_at is None:
        return
    if draft.changed_at.astimezone(job.app.zone).date() == job.today:
        _recall(job, job.key)
        return
    person = job.store.people.get(id_from_key(job.key))
    about = f"{job.key}:{draft.version}"
    job.notify(person, draft_waits(draft), kind=DRAFT_WAITS, key=about)


def draft_waits_still(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the draft still exists in the version that the reminder was queued for."""
    draft = _find(context, key)
    return draft is not None and key.endswith(f":{draft.version}")


def _recall(context: Context, about: str) -> None:
    day = working_days_after(context.today, 1)
    at = datetime.combine(day, REMINDED_AT, tzinfo=context.app.zone)
    context.store.jobs.schedule(DRAFT_WAITS, about, at)


def _find(context: Context, about: str) -> Draft | None:
    person, subject, form = about.split(":")[:3]
    return context.store.drafts.find(int(person), form, int(subject))


def _look(context: Context, _subject: int) -> Awaited:
    waiting = context.store.applications.list_awaiting()
    back = Button(Text("menu-applications"), callbacks.OpenQueue(0))
    return Awaited(Text("applications-silent"), back, [_owed(context, one) for one in waiting])


def _owed(context: Context, one: Unanswered) -> Owed:
    application = one.application
    about = Text.of("applications-silent-about", number=application.id, state=application.status)
    contact = Contact(
        organisation_id=0,
        name=context.app.plain(Text.of("as-is", text=subject(application))),
        person=context.store.people.get(application.person_id).name,
        phone=application.answers.get("phone", ""),
        is_lost=one.is_lost,
    )
    return Owed(application.id, 0, one.since, about=about, contact=contact)


def _remind(context: Context, _subject: int) -> Reminders:
    people = context.store.people
    return [
        (people.get(one.application.person_id), _said(one.application))
        for one in context.store.applications.list_awaiting()
        if not one.is_lost
    ]


def _said(application: Application) -> Screen:
    is_asked = application.status is ApplicationStatus.ASKED
    return asked(application) if is_asked else returned(application)


def _is_silent(context: Context, _subject: int, person_id: int) -> bool:
    waiting = context.store.applications.list_awaiting()
    return any(one.application.person_id == person_id for one in waiting)


AWAITS = Awaits(
    may_see=lambda request, _subject: request.may(Permission.DECIDE_APPLICATIONS),
    look=_look,
    remind=_remind,
    holds=_is_silent,
)
