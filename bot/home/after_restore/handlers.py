"""An organiser says what becomes of the messages that wait since a copy was brought back."""

from __future__ import annotations

from bot.home import callbacks
from bot.home.after_restore import views
from bot.home.after_restore.services import ASK, ask, held
from bot.refusal import Refusal
from bot.ui.callbacks import Press
from bot.ui.feature import DeskRow, Feature, Route, always
from bot.ui.permissions import Action
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_held(request: Request, _press: Press) -> Screen:
    return held(request)


def send_held(request: Request, press: callbacks.SendHeld) -> Screen:
    """Let everything go out that waits."""
    _check_is_awaited(request, press.at)
    messages = request.store.restoration.let_go()
    request.enter("restored messages sent", messages=messages)
    return views.decided("sent", messages)


def drop_held(request: Request, press: callbacks.DropHeld) -> Screen:
    """Let nobody get what waits."""
    _check_is_awaited(request, press.at)
    messages = request.store.restoration.drop(request.now)
    request.enter("restored messages dropped", messages=messages)
    return views.decided("dropped", messages)


def _check_is_awaited(request: Request, at: int) -> None:
    """Refuse when somebody has decided, or another copy was brought back since."""
    restored_at = request.store.restoration.find_moment()
    if restored_at is None or int(restored_at.timestamp()) != at:
        raise Refusal("restored-decided")


def list_waiting(request: Request) -> list[DeskRow]:
    """Return the row that asks an organiser for a word."""
    is_asked = request.may(Action.SETTLE_RESTORATION) and request.store.restoration.find_moment()
    return [views.awaited()] if is_asked else []


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenRestoration, show_held, Action.SETTLE_RESTORATION),
        Route(callbacks.SendHeld, send_held, Action.SETTLE_RESTORATION, fresh=show_held),
        Route(callbacks.DropHeld, drop_held, Action.SETTLE_RESTORATION, fresh=show_held),
    ),
    jobs={ASK: ask},
    tasks=(list_waiting,),
    before_send={ASK: always},
)
