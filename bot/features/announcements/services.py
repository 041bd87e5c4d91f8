"""Saving, sending and removing announcements.

Delivering the notice, recalling its copies and reminding are done by `bot.framework.records`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, time

from bot.features.announcements import forms, rules, views
from bot.features.announcements.models import Announcement
from bot.framework.acting import ActingFor
from bot.framework.forms.draft import Answers
from bot.framework.records import responses
from bot.framework.records.declaration import GivenAnswer
from bot.framework.records.filing import Reply
from bot.framework.records.models import Audience, Change
from bot.framework.request import Context, Request
from bot.framework.screen import ChatOnly, Markup, NotInChat, Screen, Text
from bot.lib.refusal import refuse_if_cancelled

SEND_JOB = "send announcement"
"""The job that sends a scheduled announcement. Its key is the announcement's id."""

ACKNOWLEDGEMENT_WORKING_DAYS = 3
"""How long the recipients have to confirm reading an announcement."""
ACKNOWLEDGEMENT_TIME = time(18)
"""The time of that deadline on its last day, in the cluster's zone."""


def find(context: Context, announcement_id: int) -> Announcement | None:
    return context.store.announcements.find(announcement_id)


def add(request: Request, answers: Answers) -> int:
    """Store a new announcement from the form's answers, and return its id."""
    announcement = forms.from_answers(answers, request.now)
    announcement_id = request.store.announcements.add(announcement)
    save(request, replace(announcement, id=announcement_id))
    return announcement_id


def save_edit(request: Request, announcement: Announcement, answers: Answers) -> None:
    """Store an edit. A body's recipients stay the same, even if its members have changed since."""
    edited = forms.apply_answers(announcement, answers, request.now)
    if edited.body_id != announcement.body_id:
        request.store.announcements.replace_recipients(announcement.id, ())
    save(request, edited)


def save(context: Context, announcement: Announcement) -> Announcement:
    """Store an announcement, as sent if its time has come, and return it as stored.

    A later time schedules SEND_JOB, and one that is held stays so until it gets a new time. Once
    it is sent, the announcement has an `audience`, to which the framework delivers the notice, and
    its recipients are asked to confirm reading it if the author wanted that.
    """
    if not announcement.is_sent:
        if announcement.send_at > context.now:
            context.store.jobs.schedule(SEND_JOB, str(announcement.id), announcement.send_at)
        elif not announcement.is_held(context.now):
            announcement = _mark_sent(context, announcement)

    repository = context.store.announcements
    recipient_ids = announcement.ticked_ids or repository.list_recipient_ids(announcement.id)
    if announcement.is_sent and not recipient_ids:
        recipient_ids = list_recipient_ids(context, announcement)
    repository.replace_recipients(announcement.id, recipient_ids)

    if announcement.is_sent and announcement.asks_acknowledgement:
        due_at = announcement.acknowledge_by or _acknowledgement_deadline(context)
        announcement = replace(announcement, acknowledge_by=due_at)
        responses.ask(context, announcement, recipient_ids, due_at)
    else:
        responses.stop_asking(context, announcement)

    repository.update(announcement)
    return announcement


def _mark_sent(context: Context, announcement: Announcement) -> Announcement:
    """Journal the sending, and drop the groups that were disconnected while it waited."""
    context.audit("announcement sent", announcement=announcement.id)
    connected_ids = forms.list_groups(context)
    group_ids = tuple(group_id for group_id in connected_ids if group_id in announcement.group_ids)
    return replace(announcement, is_sent=True, send_at=context.now, group_ids=group_ids)


def list_recipient_ids(context: Context, announcement: Announcement) -> tuple[int, ...]:
    """Return the organisations that it would go to now."""
    if announcement.body_id is None:
        return announcement.ticked_ids
    members = context.store.bodies.list_members(announcement.body_id)
    return tuple(member.organisation_id for member in members)


def _acknowledgement_deadline(context: Context) -> datetime:
    day = context.app.calendar.add_working_days(context.today, ACKNOWLEDGEMENT_WORKING_DAYS)
    return datetime.combine(day, ACKNOWLEDGEMENT_TIME, context.app.zone)


def list_unsent_ids(context: Context) -> list[int]:
    """Return the ids of the announcements that are waiting for their time."""
    return [headline.id for headline in context.store.announcements.list_unsent()]


def audience(context: Context, announcement: Announcement) -> Audience:
    """Return who should have the notice: nobody until the announcement is sent."""
    if not announcement.is_sent:
        return Audience()
    return Audience(context.store.announcements.list_recipient_ids(announcement.id))


def correction_news(
    _context: Context, _announcement: Announcement, changes: Sequence[Change]
) -> Text | None:
    """Say only that a new text is corrected, since it follows in full."""
    if any(change.field == forms.TEXT for change in changes):
        return Text("announcement-corrected-news")
    return None


def list_answers(
    context: Context, announcement: Announcement
) -> list[tuple[Audience, GivenAnswer]]:
    readers = Audience(list(responses.load_answered(context, announcement)))
    return [(readers, views.CONFIRMED)]


def amend_correction(
    _context: Context, announcement: Announcement, changes: Sequence[Change], message: Screen
) -> Screen:
    """Give the email the announcement's number, its deadline and any text not yet quoted.

    A chat gets the first changed line of a text that has several, right under the news.
    """
    message = message.amend_heading(eyebrow=views.number(announcement))
    old_texts = [change.old_value or "" for change in changes if change.field == forms.TEXT]
    if not old_texts:
        message = message.append(NotInChat(Text.of("as-is", text=Markup(announcement.html))))
    elif "\n" in announcement.html:
        line = rules.find_changed_line(announcement.html, other_html=old_texts[0])
        news = Text.of("announcement-corrected-line", line=line)
        message = replace(message, blocks=(ChatOnly(news), *message.blocks[1:]))
    if announcement.acknowledge_by:
        deadline = Text.of("announcement-confirm-by", at=announcement.acknowledge_by)
        message = message.append(NotInChat(deadline))
    return message


def list_asked_ids(context: Context, announcement: Announcement) -> tuple[int, ...]:
    """Return the organisations that are asked to confirm reading the announcement.

    Raises:
        Refusal: If it is cancelled.
    """
    refuse_if_cancelled(announcement)
    if announcement.acknowledge_by is None:
        return ()
    return context.store.announcements.list_recipient_ids(announcement.id)


def is_acknowledged(context: Context, announcement: Announcement) -> bool:
    """Return whether any organisation has confirmed reading it. Then it cannot be deleted."""
    return bool(responses.load_answered(context, announcement))


def list_filing_options(_context: Context, announcement: Announcement) -> dict[int, Text]:
    """Return the answers as which staff can file a reply from the inbox, by option number."""
    if announcement.acknowledge_by is None or announcement.cancel_reason:
        return {}
    return {1: Text("announcement-enter")}


def file_acknowledgement(
    request: Request, announcement: Announcement, acting_for: ActingFor, _reply: Reply, _option: int
) -> None:
    """Enter a reply from the inbox as its organisation's acknowledgement.

    If the organisation has already confirmed by itself, that confirmation stays as it is.
    """
    responses.mark_answered(request, announcement, acting_for)


def delete(request: Request, announcement: Announcement) -> None:
    request.store.announcements.delete(announcement.id)


def cancel(request: Request, announcement: Announcement, reason: str) -> None:
    """Cancel the announcement and remove its files. Staff can still read its text.

    A cancelled record cannot be edited, so nobody could delete the files later.
    """
    cancelled = replace(announcement, cancel_reason=reason, files="")
    request.store.announcements.update(cancelled)
