"""Handlers for the delivery reports and read acknowledgements of announcements."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.announcements import callbacks
from bot.announcements.composing import views as composing
from bot.announcements.composing.services import send_copy_to_actor
from bot.announcements.corrections.views import withdrawal_notice
from bot.announcements.delivery_and_acknowledgements import rules, views
from bot.announcements.delivery_and_acknowledgements.rules import (
    MAX_RECENT_ANNOUNCEMENTS,
)
from bot.announcements.overview.handlers import show_announcement, staff_action
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.overview.services import change_options
from bot.announcements.sending.services import send_delivery_report
from bot.home.callbacks import ShowTasks
from bot.people.non_responders.views import response_with_source_text
from bot.refusal import Refusal
from bot.reports.spreadsheet_writer import Table, render_xlsx
from bot.ui.feature import Feature, PersonalData, Route, Task, always_send
from bot.ui.i18n import Language
from bot.ui.parsing.rich_text import html_to_text_with_urls
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseHooks,
    PendingResponseList,
    RecordedResponse,
    Reminders,
    ResponseKind,
)
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import LazyFile, Screen, Text, TextFile, screen

_RECIPIENT = Permission.ACKNOWLEDGE
INFORMED_ANSWER = "knows"
"""The only response to an announcement that staff can record for an organisation."""


def show_delivery_report(request: Request, callback: callbacks.ShowDeliveryReport) -> Screen:
    announcement = request.store.announcements.get(callback.announcement_id)
    rows = request.store.announcements.list_progress_by_organisation(announcement.id)
    return views.delivery_report_screen(announcement, rows)


def download_delivery_report(
    request: Request, callback: callbacks.DownloadDeliveryReport
) -> Screen:
    """Reply with an XLSX file of each recipient's delivery status, in the user's language."""
    announcement = _get_sent(request, callback.announcement_id)
    recipients = request.store.delivery_reports.list_recipient_statuses(announcement)
    translate = partial(request.app.renderer.translator.to_plain_text, language=request.language)
    title = Text.of("status-sheet", number=announcement.number)
    table = views.delivery_table(recipients, title, translate, request.local_now)
    file = LazyFile(f"announcement-{announcement.id}.xlsx", partial(render_xlsx, table))
    return screen(Text.of("status-table-caption", number=announcement.number), file)


def export_deliveries(context: Context, language: Language) -> Table:
    """Return a table of each recipient's status for the five latest sent announcements."""
    translate = partial(context.app.renderer.translator.to_plain_text, language=language)
    labels, recipients = [], []
    for announcement in context.store.announcements.list_sent(limit=MAX_RECENT_ANNOUNCEMENTS):
        statuses = context.store.delivery_reports.list_recipient_statuses(announcement)
        labels += [translate(composing.list_label(announcement))] * len(statuses)
        recipients += statuses
    table = views.delivery_table(recipients, Text("table-deliveries"), translate, context.local_now)
    rows = tuple((label, *row) for label, row in zip(labels, table.rows, strict=True))
    return replace(table, header=(translate(Text("table-announcement")), *table.header), rows=rows)


def download_email_text(request: Request, callback: callbacks.DownloadEmailText) -> Screen:
    """Reply with the announcement as plain text and a .txt file, for staff to email by hand."""
    announcement = request.store.announcements.get(callback.announcement_id)
    text, file_count = html_to_text_with_urls(announcement.html), len(announcement.file.split())
    return screen(
        Text.of("status-email-file", files=file_count) if file_count else None,
        Text.of("status-email-text", number=announcement.number, text=text),
        TextFile(f"announcement-{announcement.id}.txt", text),
    )


def _get_sent(context: Context, announcement_id: int) -> Announcement:
    announcement = context.store.announcements.get(announcement_id)
    rules.check_was_sent(announcement)
    return announcement


def acknowledge(request: Request, callback: callbacks.Acknowledge) -> Screen:
    """Record, once, that the user has read the announcement; show the time on the button."""
    announcement, alert = _record_acknowledgement(request, callback)
    acknowledged_at = _find_acknowledgement_time(request, announcement) or request.local_now
    return Screen((), composing.recipient_buttons(announcement, acknowledged_at), alert=alert)


def _record_acknowledgement(
    request: Request, callback: callbacks.AnnouncementCallback
) -> tuple[Announcement, Text]:
    announcement = request.store.announcements.get(callback.announcement_id)
    rules.check_may_acknowledge(announcement)
    repository = request.store.acknowledgements
    is_first = repository.add(announcement.id, request.actor.id, request.now)
    key = "acknowledgements-noted" if is_first else "acknowledgements-noted-before"
    return announcement, Text.of(key, subject=composing.title_text(announcement))


def acknowledge_from_card(request: Request, callback: callbacks.AcknowledgeFromCard) -> Screen:
    _, alert = _record_acknowledgement(request, callback)
    return replace(show_announcement(request, callback), alert=alert)


def acknowledge_from_tasks(request: Request, callback: callbacks.AcknowledgeFromTasks) -> Screen:
    """Record that the user has read the announcement, and show their remaining tasks."""
    _, alert = _record_acknowledgement(request, callback)
    return replace(_show_tasks(request, callback), alert=alert)


def resend_copy_from_tasks(request: Request, callback: callbacks.ResendCopyFromTasks) -> Screen:
    """Queue the announcement for the user again and stay on the task list, unless withdrawn."""
    reply = resend_copy(request, callback)
    tasks = replace(_show_tasks(request, callback), alert=Text("acknowledgements-shown"))
    return reply if reply.blocks else tasks  # only the withdrawal notice has a text


def _show_tasks(request: Request, _callback: callbacks.AnnouncementCallback) -> Screen:
    return request.app.routes[ShowTasks].read_only_handler(request, ShowTasks())


def list_acknowledgement_tasks(request: Request) -> list[Task]:
    """Return a task for each announcement that the user's organisation must acknowledge."""
    pending_ids = request.store.acknowledgements.list_pending_announcement_ids(request.actor.id)
    announcements = map(request.store.announcements.get, pending_ids)
    return [views.acknowledgement_task(announcement) for announcement in announcements]


def resend_copy(request: Request, callback: callbacks.AnnouncementCallback) -> Screen:
    """Queue the current version of the announcement for the user, who must be a recipient.

    It goes through the outbox so that a withdrawal removes this copy too. Nothing is queued for a
    withdrawn announcement, or for a repeated `Acknowledge`, which only refreshes the buttons.
    """
    announcement = request.store.announcements.get(callback.announcement_id)
    if announcement.state is AnnouncementState.WITHDRAWN:
        return withdrawal_notice(announcement)
    acknowledged_at = _find_acknowledgement_time(request, announcement)
    is_on_copy = isinstance(callback, callbacks.Acknowledge)
    if acknowledged_at and is_on_copy:
        return Screen((), composing.recipient_buttons(announcement, acknowledged_at))
    copy = composing.announcement_notice(announcement, acknowledged_at)
    send_copy_to_actor(request, announcement, copy, kind="announcement shown")
    return Screen((), (copy if is_on_copy else views.reminder_notice(announcement)).buttons)


def _find_acknowledgement_time(request: Request, announcement: Announcement) -> datetime | None:
    acknowledged_at = request.store.acknowledgements.find_time(announcement.id, request.actor.id)
    return acknowledged_at and acknowledged_at.astimezone(request.app.zone)


def set_acknowledgement_required(
    request: Request, callback: callbacks.SetAcknowledgementRequired
) -> Screen:
    """Add the "I have read it" button to a draft announcement, or remove it."""
    return change_options(request, callback, asks_acknowledgement=callback.required > 0)


def _get_pending_responses(context: Context, announcement_id: int) -> PendingResponseList:
    """Return the unreached organisations and those whose acknowledgement is missing."""
    announcement, knows = _get_sent(context, announcement_id), Text("acknowledgements-knows")
    rows = context.store.delivery_reports.list_unreached(announcement)
    if announcement.asks_acknowledgement:
        rows += context.store.acknowledgements.list_unacknowledged_organisations(announcement.id)
    pending = []
    for id_, source in {row.organisation_id: row.notified_via for row in rows}.items():
        response = response_with_source_text(knows, source) if source else None
        pending.append(PendingResponse(id_, id_, announcement.sent_at, manual_response=response))
    title = Text.of("announcement-pending", number=announcement.number)
    back = composing.card_button(announcement)
    return PendingResponseList(title, back, pending, {INFORMED_ANSWER: knows})


def _build_reminders(context: Context, announcement_id: int) -> Reminders:
    reminder = views.reminder_notice(context.store.announcements.get(announcement_id))
    people = context.store.acknowledgements.list_people_to_remind(announcement_id)
    return [(person, reminder) for person in people]


def _needs_reminder(context: Context, announcement_id: int, person_id: int) -> bool:
    repository = context.store.acknowledgements
    return bool(repository.list_people_to_remind(announcement_id, person_id=person_id))


def _record_manual_notification(
    request: Request, announcement_id: int, organisation_id: int, _answer: str, source: str
) -> RecordedResponse:
    announcement, store = request.store.announcements.get(announcement_id), request.store
    actor_id, now = request.actor.id, request.now
    if not store.delivery_reports.add_manual_notification(
        announcement.id, organisation_id, source, actor_id=actor_id, now=now
    ):
        raise Refusal("pending-entered-already")
    people = store.organisations.list_representatives(organisation_id)
    may_see = any(
        store.acknowledgements.is_recipient(announcement.id, person.person_id) for person in people
    )
    notice = views.marked_informed_notice(announcement, source, may_see=may_see)
    return RecordedResponse(organisation_id, notice)


PENDING_ACKNOWLEDGEMENTS = PendingResponseHooks(
    list_pending=_get_pending_responses,
    build_reminders=_build_reminders,
    is_pending_for=_needs_reminder,
    record_response=_record_manual_notification,
)


def acknowledgements_personal_data(request: Request) -> PersonalData:
    """Return the announcements that the user acknowledged, for their personal data export."""
    rows = request.store.personal_activities.list_acknowledgements(request.actor.id)
    return PersonalData(
        "data-acknowledgements", [Text("data-acknowledgement", row) for row in rows]
    )


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowDeliveryReport, show_delivery_report, Permission.ANNOUNCE),
        Route(callbacks.DownloadDeliveryReport, download_delivery_report, Permission.ANNOUNCE),
        Route(callbacks.DownloadEmailText, download_email_text, Permission.ANNOUNCE),
        Route(callbacks.Acknowledge, acknowledge, _RECIPIENT, resend_copy),
        Route(callbacks.AcknowledgeFromTasks, acknowledge_from_tasks, _RECIPIENT, _show_tasks),
        Route(callbacks.AcknowledgeFromCard, acknowledge_from_card, _RECIPIENT, show_announcement),
        Route(callbacks.ResendCopy, resend_copy, _RECIPIENT, has_side_effects=True),
        Route(callbacks.ResendCopyFromTasks, resend_copy_from_tasks, _RECIPIENT, _show_tasks),
        staff_action(callbacks.SetAcknowledgementRequired, set_acknowledgement_required),
    ),
    jobs={"announcement report": send_delivery_report},
    before_send={"announcement report": always_send, "announcement shown": always_send},
    exports={"deliveries": export_deliveries},
    tasks=(list_acknowledgement_tasks,),
    personal_data=(acknowledgements_personal_data,),
    pending_responses={ResponseKind.ANNOUNCEMENT: PENDING_ACKNOWLEDGEMENTS},
)
