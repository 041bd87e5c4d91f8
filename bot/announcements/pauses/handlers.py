"""Stopping an announcement that is being sent."""

from __future__ import annotations

from bot.announcements.card.handlers import get_with_progress, give_card, open_card
from bot.announcements.pauses import due_work, rules, views
from bot.announcements.reports.due_work import await_report
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Route, always
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask_to_stop(request: Request, press: views.AskToStop) -> Screen:
    announcement, progress = get_with_progress(request, press)
    rules.check_may_be_stopped(announcement, progress)
    return views.sure_to_stop(announcement, progress)


def stop(request: Request, press: views.Stop) -> Screen:
    """Give up what waits; what was sent stays."""
    rules.check_may_be_stopped(*get_with_progress(request, press))
    if not request.store.pauses.stop(press.announcement_id, request.now):
        raise Refusal("pauses-stopped-before")
    link = request.enter("announcement stopped", announcement=press.announcement_id)
    await_report(request, press.announcement_id, request.now)
    return give_card(request, press.announcement_id, about=link)


FEATURE = Feature(
    routes=(
        Route(views.AskToStop, ask_to_stop, Action.ANNOUNCE, fresh=open_card),
        Route(views.Stop, stop, Action.ANNOUNCE, fresh=open_card),
    ),
    jobs={
        "campaign refused": due_work.halt,
        "paused announcement stopped": due_work.notify_stopped_by_upgrade,
    },
    before_send={"campaign halted": due_work.is_stop_notice, "paused announcement stopped": always},
)
