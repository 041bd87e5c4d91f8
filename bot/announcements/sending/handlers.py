"""Sending an announcement now or at a time."""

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
from bot.ui.feature import DeskRow, Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Action
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def send_now(request: Request, press: callbacks.SendNow | callbacks.SendUrgent) -> Screen:
    """Begin to send what was looked at, once; warn before an urgent announcement goes."""
    announcement = request.store.announcements.get(press.announcement_id)
    ask_again(request, announcement.id)
    reach = request.store.announcements.reach(announcement.id)
    rules.check_may_be_sent(announcement, reach, version=press.version)
    if announcement.importance is Importance.URGENT and isinstance(press, callbacks.SendNow):
        return sure(announcement, reach)
    link = services.begin(request, announcement, by=request.actor.id, ref=request.actor.ref)
    request.store.due_work.drop("announcement", str(announcement.id), request.now)
    return give_card(request, announcement.id, about=link)


def ask_time(request: Request, press: callbacks.AskTime) -> Screen:
    rules.check_may_be_planned(request.store.announcements.get(press.announcement_id))
    return open_form(request, SEND_AT, subject=press.announcement_id)


def submit_time(request: Request, draft: Draft) -> Screen:
    """Plan it; planning it again moves it."""
    rules.check_may_be_planned(request.store.announcements.get(draft.subject))
    at = datetime.fromisoformat(draft.answers["announcement_at"])
    request.store.announcements.plan(draft.subject, at, by=request.actor.id)
    request.store.due_work.schedule("announcement", str(draft.subject), at)
    return show_card(request, draft.subject)


def unplan(request: Request, press: callbacks.Unplan) -> Screen:
    """Do not send it at that time; the text stays."""
    announcement = request.store.announcements.get(press.announcement_id)
    if not request.store.announcements.unplan(announcement.id):
        raise Refusal("sending-not-planned")
    request.store.due_work.drop("announcement", str(announcement.id), request.now)
    shown = open_card(request, press)
    said = Text.of("sending-unplanned", at=announcement.due_at)
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def list_unsent(request: Request) -> list[DeskRow]:
    """Return what an organiser has written and not sent."""
    if not request.may(Action.ANNOUNCE):
        return []
    unsent = request.store.announcements.list_unsent(request.actor.id)
    return [desk_row(a, Text.of("sending-waits", number=a.number)) for a in unsent]


def ask_to_stop(request: Request, press: callbacks.AskToStop) -> Screen:
    announcement, progress = get_with_progress(request, press)
    rules.check_may_be_stopped(announcement, progress)
    return views.sure_to_stop(announcement, progress)


def stop(request: Request, press: callbacks.Stop) -> Screen:
    """Give up what waits; what was sent stays."""
    rules.check_may_be_stopped(*get_with_progress(request, press))
    if not request.store.pauses.stop(press.announcement_id, request.now):
        raise Refusal("pauses-stopped-before")
    link = request.enter("announcement stopped", announcement=press.announcement_id)
    await_report(request, press.announcement_id, request.now)
    return give_card(request, press.announcement_id, about=link)


FEATURE = Feature(
    routes=(
        Route(callbacks.SendNow, send_now, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.SendUrgent, send_now, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.AskTime, ask_time, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.Unplan, unplan, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.AskToStop, ask_to_stop, Action.ANNOUNCE, fresh=open_card),
        Route(callbacks.Stop, stop, Action.ANNOUNCE, fresh=open_card),
    ),
    forms=(FormRoute(SEND_AT, Action.ANNOUNCE, submit_time, show_card),),
    tasks=(list_unsent,),
    jobs={
        "announcement": services.send_planned,
        "campaign refused": services.halt,
        "paused announcement stopped": services.notify_stopped_by_upgrade,
    },
    before_send={
        "announcement": always,
        "announcement late": always,
        "announcement not sent": services.is_unsent,
        "campaign halted": services.is_stop_notice,
        "paused announcement stopped": always,
    },
)
