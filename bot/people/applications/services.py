"""Saving applications, and reminding applicants of unfinished drafts and open questions."""

from __future__ import annotations

from datetime import datetime

from bot.people.application_review.services import schedule_review_reminder
from bot.people.applications import rules, views
from bot.people.applications.forms import FORMS_BY_KIND
from bot.people.applications.rules import Application, ApplicationKind
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Screen

DRAFT_REMINDER = "draft waits"
"""Both a job kind and a message kind. Keys start with "person id:subject:form name"."""


def build_application_screen(application: Application) -> Screen:
    """Build the applicant's view of an application, with the answers labelled by its form."""
    return views.own_application_screen(application, FORMS_BY_KIND[application.kind])


def count_recent_applications(request: Request) -> int:
    """Count the user's applications in the last 24 hours, including any before an erasure."""
    sender_hash = request.app.hash_address(request.actor.address.value)
    return request.store.applications.count_recent(request.actor.id, sender_hash, request.now)


def create_application(
    request: Request,
    kind: ApplicationKind,
    inn: str | None,
    answers: dict[str, str],
    organisation_id: int | None,
) -> Application:
    """Save and journal the user's application, and schedule the review reminder.

    Sets the user's name from the answers, unless it is fixed. The caller notifies the reviewers.

    Raises:
        Refusal: If the daily limit is reached or the user already has a pending application.
    """
    applications, actor = request.store.applications, request.actor
    rules.check_daily_limit(count_recent_applications(request))
    answers = {**answers, "name": request.store.people.find_fixed_name(actor.id) or answers["name"]}
    application_id = applications.add(
        kind, actor.id, inn=inn, answers=answers, now=request.now, organisation_id=organisation_id
    )
    if application_id is None:
        raise Refusal("application-already-pending")
    request.store.people.rename(actor.id, answers["name"])
    request.audit("application sent", application=application_id, kind=kind, inn=inn)
    application = applications.get(application_id)
    schedule_review_reminder(request, application)
    return application


def schedule_draft_reminder(context: Context, form_name: str, subject: int) -> None:
    """Schedule a reminder of the user's unfinished form for the next working morning."""
    _schedule_reminder(context, f"{context.actor_id}:{subject}:{form_name}")


def send_draft_reminder(job: JobContext) -> None:
    """Remind a person of an unfinished form; postpone by a working day if edited today."""
    draft = _find_draft(job, job.key)
    if draft is None or not draft.has_changes or draft.changed_at is None:
        return
    if draft.changed_at.astimezone(job.app.zone).date() == job.today:
        _schedule_reminder(job, job.key)
        return
    person = job.store.people.get(id_from_key(job.key))
    key = f"{job.key}:{draft.version}"
    job.notify(person, views.draft_reminder_notice(draft), kind=DRAFT_REMINDER, key=key)


def is_draft_unchanged(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the draft still exists in the version that the reminder was queued for."""
    draft = _find_draft(context, key)
    return draft is not None and key.endswith(f":{draft.version}")


def _schedule_reminder(context: Context, key: str) -> None:
    day = context.app.calendar.add_working_days(context.today, rules.DRAFT_REMINDER_WORKING_DAYS)
    at = datetime.combine(day, rules.DRAFT_REMINDER_TIME, tzinfo=context.app.zone)
    context.store.jobs.schedule(DRAFT_REMINDER, key, at)


def _find_draft(context: Context, key: str) -> Draft | None:
    person_id, subject, form_name = key.split(":")[:3]
    return context.store.drafts.find(int(person_id), form_name, int(subject))
