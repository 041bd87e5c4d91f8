"""Saving, sending and removing announcements. Copies, recall and reminders are the platform's."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, time

from bot.features.announcements import forms
from bot.features.announcements.models import Announcement
from bot.framework.acting import ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.records import responses
from bot.framework.records.filing import Reply
from bot.framework.records.models import Audience
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

SEND_JOB = "send announcement"
ACKNOWLEDGEMENT_WORKING_DAYS = 3
ACKNOWLEDGEMENT_TIME = time(18)


def find(context: Context, announcement_id: int) -> Announcement | None:
    return context.store.announcements.find(announcement_id)


def add(request: Request, answers: Answers) -> int:
    announcement = forms.from_answers(answers, request.now)
    announcement_id = request.store.announcements.add(announcement)
    save(request, replace(announcement, id=announcement_id))
    return announcement_id


def save_edit(request: Request, announcement: Announcement, answers: Answers) -> None:
    save(request, forms.apply_answers(announcement, answers, request.now))


def save(context: Context, announcement: Announcement) -> Announcement:
    """Store an announcement, as sent if its time has come, and return it as stored.

    From then on it has an audience, to which the platform sends the notice.
    """
    if not announcement.is_sent and announcement.send_at > context.now:
        context.store.jobs.schedule(SEND_JOB, str(announcement.id), announcement.send_at)
    elif not announcement.is_sent:
        context.audit("announcement sent", announcement=announcement.id)
        linked_ids = tuple(
            id_ for id_ in forms.list_groups(context) if id_ in announcement.group_ids
        )
        announcement = replace(
            announcement, is_sent=True, send_at=context.now, group_ids=linked_ids
        )
    if announcement.is_sent and not announcement.organisation_ids:
        announcement = replace(
            announcement, organisation_ids=list_recipient_ids(context, announcement)
        )
    if announcement.is_sent and announcement.asks_acknowledgement:
        due_at = announcement.acknowledge_by or _acknowledgement_deadline(context)
        announcement = replace(announcement, acknowledge_by=due_at)
        responses.ask(context, announcement, announcement.organisation_ids, due_at)
    else:
        responses.stop_asking(context, announcement)
    context.store.announcements.update(announcement)
    return announcement


def list_recipient_ids(context: Context, announcement: Announcement) -> tuple[int, ...]:
    """Return the organisations that it would go to now."""
    if announcement.body_id is None:
        return announcement.organisation_ids
    members = context.store.bodies.list_members(announcement.body_id)
    return tuple(member.organisation_id for member in members)


def _acknowledgement_deadline(context: Context) -> datetime:
    day = context.app.calendar.add_working_days(context.today, ACKNOWLEDGEMENT_WORKING_DAYS)
    return datetime.combine(day, ACKNOWLEDGEMENT_TIME, context.app.zone)


def list_unsent_ids(context: Context) -> list[int]:
    headlines = context.store.announcements.list_all()
    return [each.id for each in headlines if not (each.is_sent or each.cancel_reason)]


def audience(_context: Context, announcement: Announcement) -> Audience:
    if not announcement.is_sent:
        return Audience()
    return Audience(announcement.organisation_ids)


def list_asked_ids(_context: Context, announcement: Announcement) -> tuple[int, ...]:
    """Return the organisations that are asked to confirm reading it; refuse if it is withdrawn."""
    if announcement.cancel_reason:
        raise Refusal("record-is-cancelled")
    return announcement.organisation_ids if announcement.acknowledge_by else ()


def is_acknowledged(context: Context, announcement: Announcement) -> bool:
    return any(response.answered_at for response in responses.list_for(context, announcement))


def list_filing_options(_context: Context, announcement: Announcement) -> dict[int, Text]:
    is_asking = announcement.acknowledge_by and not announcement.cancel_reason
    return {1: Text("announcement-acknowledge")} if is_asking else {}


def file_acknowledgement(
    request: Request, announcement: Announcement, acting_for: ActingFor, _reply: Reply, _option: int
) -> None:
    """An organisation's own acknowledgement stays as it is."""
    responses.mark_answered(request, announcement, acting_for)


def delete(request: Request, announcement: Announcement) -> None:
    request.store.announcements.delete(announcement.id)


def cancel(request: Request, announcement: Announcement, reason: str) -> None:
    """Keep the text on record for staff. The files go: nobody could delete them later."""
    cancelled = replace(announcement, cancel_reason=reason, files="")
    request.store.announcements.update(cancelled)
