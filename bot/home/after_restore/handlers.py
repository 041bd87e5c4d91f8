"""Lets an organiser send or discard the messages held after restoring a backup."""

from __future__ import annotations

from bot.home import callbacks
from bot.home.after_restore import views
from bot.home.after_restore.services import ASK, ask, held
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route, Task, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_held(request: Request, _callback: Callback) -> Screen:
    return held(request)


def send_held(request: Request, callback: callbacks.SendHeld) -> Screen:
    """Release all messages held since the restore, and journal it; refuse if decided."""
    _check_is_awaited(request, callback.at)
    messages = request.store.restoration.let_go()
    request.audit("restored messages sent", messages=messages)
    return views.decided("sent", messages)


def drop_held(request: Request, callback: callbacks.DropHeld) -> Screen:
    """Cancel all messages held since the restore, and journal it; refuse if decided."""
    _check_is_awaited(request, callback.at)
    messages = request.store.restoration.drop(request.now)
    request.audit("restored messages dropped", messages=messages)
    return views.decided("dropped", messages)


def _check_is_awaited(request: Request, at: int) -> None:
    """Refuse if someone has already decided or another backup was restored since."""
    restored_at = request.store.restoration.find_moment()
    if restored_at is None or int(restored_at.timestamp()) != at:
        raise Refusal("restored-decided")


def list_waiting(request: Request) -> list[Task]:
    """Return an organiser's task of deciding on messages held after a restore, if any."""
    is_asked = (
        request.may(Permission.SETTLE_RESTORATION) and request.store.restoration.find_moment()
    )
    return [views.awaited()] if is_asked else []


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenRestoration, show_held, Permission.SETTLE_RESTORATION),
        Route(callbacks.SendHeld, send_held, Permission.SETTLE_RESTORATION, refresh=show_held),
        Route(callbacks.DropHeld, drop_held, Permission.SETTLE_RESTORATION, refresh=show_held),
    ),
    jobs={ASK: ask},
    tasks=(list_waiting,),
    before_send={ASK: always_send},
)
