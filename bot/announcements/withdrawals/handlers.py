"""Withdrawing an announcement."""

from __future__ import annotations

from bot.announcements.card.handlers import get_with_progress, give_card, open_card
from bot.announcements.withdrawals import due_work, rules, views
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Route, always
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask(request: Request, press: views.AskToWithdraw) -> Screen:
    """Ask before it is taken back."""
    announcement, progress = get_with_progress(request, press)
    rules.check_may_be_withdrawn(announcement)
    return views.sure(announcement, progress, now=request.now)


def withdraw(request: Request, press: views.Withdraw) -> Screen:
    """Take it back: what waits is not sent, copies go, and those who saw one are told."""
    store = request.store.announcements
    rules.check_may_be_withdrawn(store.get(press.announcement_id))
    if not store.withdraw(press.announcement_id, request.now):
        raise Refusal("withdrawals-already-withdrawn")
    due_work.take_back(request, store.get(press.announcement_id))
    link = request.enter("announcement withdrawn", announcement=press.announcement_id)
    return give_card(request, press.announcement_id, about=link)


FEATURE = Feature(
    routes=(
        Route(views.AskToWithdraw, ask, Action.ANNOUNCE, fresh=open_card),
        Route(views.Withdraw, withdraw, Action.ANNOUNCE, fresh=open_card),
    ),
    jobs={"announcement notes": due_work.follow_up},
    before_send={
        "announcement taken back": always,
        "announcement file taken back": always,
        "announcement withdrawn": always,
    },
)
