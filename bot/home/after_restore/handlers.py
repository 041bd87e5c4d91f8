"""Lets an organiser send or discard the messages held after restoring a backup."""

from __future__ import annotations

from bot.home import callbacks
from bot.home.after_restore import views
from bot.home.after_restore.services import (
    RESTORE_NOTICE_JOB,
    notify_organisers_of_restore,
    restore_status_screen,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route, Task, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_held_messages(request: Request, _callback: Callback) -> Screen:
    return restore_status_screen(request)


def send_held_messages(request: Request, callback: callbacks.SendHeldMessages) -> Screen:
    """Release all messages held since the restore, and journal it; refuse if decided."""
    _check_decision_pending(request, callback.restore_timestamp)
    count = request.store.held_messages.release_all()
    request.audit("restored messages sent", messages=count)
    return views.decision_receipt("sent", count)


def discard_held_messages(request: Request, callback: callbacks.DiscardHeldMessages) -> Screen:
    """Cancel all messages held since the restore, and journal it; refuse if decided."""
    _check_decision_pending(request, callback.restore_timestamp)
    count = request.store.held_messages.discard_all(request.now)
    request.audit("restored messages dropped", messages=count)
    return views.decision_receipt("dropped", count)


def _check_decision_pending(request: Request, restore_timestamp: int) -> None:
    """Refuse if someone has already decided or another backup was restored since."""
    restored_at = request.store.held_messages.find_pending_restore_time()
    if restored_at is None or int(restored_at.timestamp()) != restore_timestamp:
        raise Refusal("restored-decided")


def list_restore_tasks(request: Request) -> list[Task]:
    """Return an organiser's task of deciding on messages held after a restore, if any."""
    is_pending = (
        request.has_permission(Permission.REVIEW_RESTORE)
        and request.store.held_messages.find_pending_restore_time()
    )
    return [views.held_messages_task()] if is_pending else []


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowHeldMessages, show_held_messages, Permission.REVIEW_RESTORE),
        Route(
            callbacks.SendHeldMessages,
            send_held_messages,
            Permission.REVIEW_RESTORE,
            refresh=show_held_messages,
        ),
        Route(
            callbacks.DiscardHeldMessages,
            discard_held_messages,
            Permission.REVIEW_RESTORE,
            refresh=show_held_messages,
        ),
    ),
    jobs={RESTORE_NOTICE_JOB: notify_organisers_of_restore},
    tasks=(list_restore_tasks,),
    before_send={RESTORE_NOTICE_JOB: always_send},
)
