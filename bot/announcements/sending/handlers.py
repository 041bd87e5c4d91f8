"""Handlers that send, schedule and stop announcements."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.announcements import callbacks
from bot.announcements.composing.rules import Importance
from bot.announcements.composing.services import ask_again
from bot.announcements.composing.views import desk_row, sure
from bot.announcements.delivery_status.services import await_report
from bot.announcements.overview.handlers import get_with_progress, give_card, open_card, show_card
from bot.announcements.sending import rules, services, views
from bot.announcements.sending.forms import SEND_AT
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, Task, always_send
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def send_now(request: Request, callback: callbacks.SendNow | callbacks.SendUrgent) -> Screen:
    """Start the broadcast, cancel any scheduled sending, and return the card as a receipt.

    An urgent announcement asks for confirmation first.

    Raises:
        Refusal: If it was already sent, changed after the button was shown, or reaches nobody.
    """
    announcement = request.store.announcements.get(callback.announcement_id)
    ask_again(request, announcement.id)
    reach = request.store.announcements.reach(announcement.id)
    rules.check_may_be_sent(announcement, reach, version=callback.version)
    if announcement.importance is Importance.URGENT and isinstance(callback, callbacks.SendNow):
        return sure(announcement, reach)
    link = services.begin(request, announcement, by=request.actor.id, ref=request.actor.ref)
    request.store.jobs.drop("announcement", str(announcement.id), request.now)
    return give_card(request, announcement.id, about=link)


def ask_time(request: Request, callback: callbacks.AskTime) -> Screen:
    """Open the form that asks when to send the announcement."""
    rules.check_may_be_planned(request.store.announcements.get(callback.announcement_id))
    return open_form(request, SEND_AT, subject=callback.announcement_id)


def submit_time(request: Request, draft: Draft) -> Screen:
    """Schedule or reschedule the announcement, and show its card."""
    rules.check_may_be_planned(request.store.announcements.get(draft.subject))
    at = datetime.fromisoformat(draft.answers["announcement_at"])
    request.store.announcements.plan(draft.subject, at, by=request.actor.id)
    request.store.jobs.schedule("announcement", str(draft.subject), at)
    return show_card(request, draft.subject)


def unplan(request: Request, callback: callbacks.Unplan) -> Screen:
    """Turn a scheduled announcement back into a draft; raise Refusal if not scheduled."""
    announcement = request.store.announcements.get(callback.announcement_id)
    if not request.store.announcements.unplan(announcement.id):
        raise Refusal("sending-not-planned")
    request.store.jobs.drop("announcement", str(announcement.id), request.now)
    shown = open_card(request, callback)
    said = Text.of("sending-unplanned", at=announcement.due_at)
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def list_unsent(request: Request) -> list[Task]:
    """Return a task for each announcement that the user wrote but has not sent or scheduled."""
    if not request.may(Permission.ANNOUNCE):
        return []
    unsent = request.store.announcements.list_unsent(request.actor.id)
    return [desk_row(a, Text.of("sending-waits", number=a.number)) for a in unsent]


def ask_to_stop(request: Request, callback: callbacks.AskToStop) -> Screen:
    announcement, progress = get_with_progress(request, callback)
    rules.check_may_be_stopped(announcement, progress)
    return views.sure_to_stop(announcement, progress)


def stop(request: Request, callback: callbacks.Stop) -> Screen:
    """Cancel the announcement's queued messages and record it in the journal.

    Delivered messages stay. Raises Refusal if nothing is queued or it was already stopped.
    """
    rules.check_may_be_stopped(*get_with_progress(request, callback))
    if not request.store.pauses.stop(callback.announcement_id, request.now):
        raise Refusal("pauses-stopped-before")
    link = request.audit("announcement stopped", announcement=callback.announcement_id)
    await_report(request, callback.announcement_id, request.now)
    return give_card(request, callback.announcement_id, about=link)


FEATURE = Feature(
    routes=(
        Route(callbacks.SendNow, send_now, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.SendUrgent, send_now, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskTime, ask_time, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Unplan, unplan, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.AskToStop, ask_to_stop, Permission.ANNOUNCE, refresh=open_card),
        Route(callbacks.Stop, stop, Permission.ANNOUNCE, refresh=open_card),
    ),
    forms=(FormRoute(SEND_AT, Permission.ANNOUNCE, submit_time, show_card),),
    tasks=(list_unsent,),
    jobs={
        "announcement": services.send_planned,
        "campaign refused": services.halt,
        "paused announcement stopped": services.notify_stopped_by_upgrade,
    },
    before_send={
        "announcement": always_send,
        "announcement late": always_send,
        "announcement not sent": services.is_unsent,
        "campaign halted": services.is_stop_notice,
        "paused announcement stopped": always_send,
    },
)
