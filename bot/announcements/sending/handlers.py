"""Handlers that send, schedule and stop announcements."""

from __future__ import annotations

from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.forms import SEND_TIME_FORM
from bot.announcements.composing.rules import Importance
from bot.announcements.composing.views import confirm_urgent_screen
from bot.announcements.overview.handlers import staff_action
from bot.announcements.overview.services import confirm_with_card, get_with_progress, load_card
from bot.announcements.sending import rules, services, views
from bot.announcements.sending.services import refresh_audience, schedule_delivery_report
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Task, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Button, Screen, Text


def send_now(request: Request, callback: callbacks.SendNow | callbacks.ConfirmUrgentSend) -> Screen:
    """Start the broadcast, cancel any scheduled sending, and return the card as a receipt.

    An urgent announcement asks for confirmation first.

    Raises:
        Refusal: If it was already sent, changed after the button was shown, or reaches nobody.
    """
    announcement = request.store.announcements.get(callback.announcement_id)
    refresh_audience(request, announcement.id)
    reach = request.store.announcements.count_reach(announcement.id, request.app.channels)
    rules.check_may_be_sent(announcement, reach, version=callback.version)
    if announcement.importance is Importance.URGENT and isinstance(callback, callbacks.SendNow):
        return confirm_urgent_screen(announcement, reach)
    entry_hash = services.start_broadcast(request, announcement, sender_id=request.actor.id)
    request.store.jobs.cancel("announcement", str(announcement.id), request.now)
    return confirm_with_card(request, announcement.id, entry_hash=entry_hash)


def start_scheduling(request: Request, callback: callbacks.StartScheduling) -> Screen:
    """Open the form that asks when to send the announcement."""
    rules.check_may_be_scheduled(request.store.announcements.get(callback.announcement_id))
    return open_form(request, SEND_TIME_FORM, subject_id=callback.announcement_id)


def submit_send_time(request: Request, draft: Draft) -> Screen:
    """Schedule or reschedule the announcement, and show its card."""
    rules.check_may_be_scheduled(request.store.announcements.get(draft.subject))
    send_at = datetime.fromisoformat(draft.answers["announcement_at"])
    request.store.announcements.mark_scheduled(draft.subject, send_at, actor_id=request.actor.id)
    request.store.jobs.schedule("announcement", str(draft.subject), send_at)
    return load_card(request, draft.subject)


def unschedule_announcement(request: Request, callback: callbacks.UnscheduleAnnouncement) -> Screen:
    """Turn a scheduled announcement back into a draft; raise Refusal if not scheduled."""
    announcement = request.store.announcements.get(callback.announcement_id)
    if not request.store.announcements.unschedule(announcement.id):
        raise Refusal("sending-not-planned")
    request.store.jobs.cancel("announcement", str(announcement.id), request.now)
    confirmation = Text.of("sending-unplanned", at=announcement.due_at)
    return load_card(request, announcement.id).prepend(confirmation)


def list_draft_announcement_tasks(request: Request) -> list[Task]:
    """Return a task for each announcement that the user wrote but has not sent or scheduled."""
    if not request.has_permission(Permission.ANNOUNCE):
        return []
    tasks = []
    for draft in request.store.announcements.list_drafts(request.actor.id):
        label = Text.of("announcements-pending-open", number=draft.number)
        button = Button(label, callbacks.ShowAnnouncement(draft.id))
        tasks.append(Task(None, Text.of("sending-pending", number=draft.number), button))
    return tasks


def ask_to_stop_sending(request: Request, callback: callbacks.AskToStopSending) -> Screen:
    announcement, progress = get_with_progress(request, callback)
    rules.check_may_be_stopped(announcement, progress)
    return views.confirm_stop_screen(announcement, progress)


def stop_sending(request: Request, callback: callbacks.StopSending) -> Screen:
    """Cancel the announcement's queued messages and record it in the journal.

    Delivered messages stay. Raises Refusal if nothing is queued or it was already stopped.
    """
    rules.check_may_be_stopped(*get_with_progress(request, callback))
    if not request.store.announcements.stop(callback.announcement_id, request.now):
        raise Refusal("stop-stopped-before")
    entry_hash = request.audit("announcement stopped", announcement=callback.announcement_id)
    schedule_delivery_report(request, callback.announcement_id, request.now)
    return confirm_with_card(request, callback.announcement_id, entry_hash=entry_hash)


FEATURE = Feature(
    routes=(
        staff_action(callbacks.SendNow, send_now),
        staff_action(callbacks.ConfirmUrgentSend, send_now),
        staff_action(callbacks.StartScheduling, start_scheduling),
        staff_action(callbacks.UnscheduleAnnouncement, unschedule_announcement),
        staff_action(callbacks.AskToStopSending, ask_to_stop_sending),
        staff_action(callbacks.StopSending, stop_sending),
    ),
    forms=(
        FormRoute(
            SEND_TIME_FORM, Permission.ANNOUNCE, submit_send_time, load_card, subject="announcement"
        ),
    ),
    tasks=(list_draft_announcement_tasks,),
    jobs={
        "announcement": services.send_scheduled_announcement,
        "broadcast rejected": services.stop_rejected_announcement,
        "paused announcement stopped": services.notify_stopped_by_upgrade,
    },
    before_send={
        "announcement": always_send,
        "announcement late": always_send,
        "announcement not sent": services.is_still_draft,
        "campaign halted": services.is_current_stop_notice,
        "paused announcement stopped": always_send,
    },
)
