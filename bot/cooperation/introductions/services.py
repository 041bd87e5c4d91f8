"""The job that reports undeliverable contact requests."""

from __future__ import annotations

from bot.cooperation.introductions import views
from bot.cooperation.introductions.rules import REACHABILITY_CHECK_DELAY, ContactRequest
from bot.ui.request import Context, JobContext

REACHABILITY_CHECK_JOB = "acquaintance: unheard"
"""Stored job kind; the key is the id of the contact request."""


def schedule_reachability_check(context: Context, contact_request: ContactRequest) -> None:
    """Schedule `notify_if_unreachable` to run after REACHABILITY_CHECK_DELAY."""
    due_at = context.now + REACHABILITY_CHECK_DELAY
    context.store.jobs.schedule(REACHABILITY_CHECK_JOB, str(contact_request.id), due_at)


def notify_if_unreachable(job: JobContext) -> None:
    """Notify the sender of a pending contact request if no recipient can be reached."""
    contact_request = job.store.contact_requests.get(int(job.key))
    if not contact_request.is_pending:
        return
    if not job.store.contact_requests.is_reachable(contact_request.organisation_id):
        notice = views.request_undelivered_notice(contact_request)
        job.notify(contact_request, notice, kind="contact unheard", key=job.key)
