"""Sending an announcement now or at a time."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.announcements.audiences.due_work import ask_again
from bot.announcements.card.handlers import give_card, open_card, show_card
from bot.announcements.importance.rules import Importance
from bot.announcements.importance.views import SendUrgent, sure
from bot.announcements.sending import due_work, rules, views
from bot.announcements.sending.forms import SEND_AT
from bot.announcements.writing.views import desk_row
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import DeskRow, Feature, FormRoute, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def send_now(request: Request, press: views.SendNow | SendUrgent) -> Screen:
    """Begin to send what was looked at, once; warn before an urgent announcement goes."""
    announcement = request.store.announcements.get(press.announcement_id)
    ask_again(request, announcement.id)
    reach = request.store.announcements.reach(announcement.id)
    rules.check_may_be_sent(announcement, reach, version=press.version)
    if announcement.importance is Importance.URGENT and isinstance(press, views.SendNow):
        return sure(announcement, reach)
    link = due_work.begin(request, announcement, by=request.actor.id, ref=request.actor.ref)
    request.store.due_work.drop("announcement", str(announcement.id), request.now)
    return give_card(request, announcement.id, about=link)


def ask_time(request: Request, press: views.AskTime) -> Screen:
    rules.check_may_be_planned(request.store.announcements.get(press.announcement_id))
    return open_form(request, SEND_AT, subject=press.announcement_id)


def submit_time(request: Request, draft: Draft) -> Screen:
    """Plan it; planning it again moves it."""
    rules.check_may_be_planned(request.store.announcements.get(draft.subject))
    at = datetime.fromisoformat(draft.answers["announcement_at"])
    request.store.announcements.plan(draft.subject, at, by=request.actor.id)
    request.store.due_work.schedule("announcement", str(draft.subject), at)
    return show_card(request, draft.subject)


def unplan(request: Request, press: views.Unplan) -> Screen:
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


FEATURE = Feature(
    routes=(
        Route(views.SendNow, send_now, Action.ANNOUNCE, fresh=open_card),
        Route(SendUrgent, send_now, Action.ANNOUNCE, fresh=open_card),
        Route(views.AskTime, ask_time, Action.ANNOUNCE, fresh=open_card),
        Route(views.Unplan, unplan, Action.ANNOUNCE, fresh=open_card),
    ),
    forms=(FormRoute(SEND_AT, Action.ANNOUNCE, submit_time, show_card),),
    tasks=(list_unsent,),
    jobs={"announcement": due_work.send_planned},
    before_send={
        "announcement": always,
        "announcement late": always,
        "announcement not sent": due_work.is_unsent,
    },
)
