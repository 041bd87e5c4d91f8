"""Shared operations on an announcement's audience, source messages and extra copies."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from bot.announcements.composing import views
from bot.announcements.composing.forms import sanitise_source_messages
from bot.announcements.overview.rules import Announcement
from bot.refusal import Refusal
from bot.ui.feature import FreeMessage
from bot.ui.i18n import refusal_text
from bot.ui.request import Request
from bot.ui.screen import Screen, Text, screen


def find_edited_announcement(
    request: Request, message: FreeMessage
) -> tuple[Announcement, dict[str, str]] | None:
    """Find the announcement whose source message the user has edited. Saves nothing.

    Returns:
        The announcement and its source messages (id to `RichText` JSON) including the edit. None if
        the message is part of no announcement or its content is the same: Telegram also reports
        invisible edits.
    """
    sources = request.store.source_messages
    announcement_id = sources.find_announcement_id(request.actor.id, message.message_id)
    announcement = request.store.announcements.find(announcement_id) if announcement_id else None
    if announcement is None:
        return None
    before = sources.get_all(announcement.id)
    after = before | sanitise_source_messages({str(message.message_id): message.content.to_json()})
    return None if after == before else (announcement, after)


def save_source_messages(
    request: Request, announcement_id: int, messages: Mapping[str, str]
) -> None:
    """Sanitise the messages and save them as the user's, replacing the earlier ones."""
    sanitised = sanitise_source_messages(messages)
    request.store.source_messages.replace_all(
        announcement_id, sanitised, actor_id=request.actor.id, now=request.now
    )


def try_change(
    request: Request, announcement: Announcement, change: Callable[[], Screen]
) -> Screen:
    """Return the screen from `change`; on Refusal, roll it back and show the reason."""
    try:
        with request.store.savepoint():
            return change()
    except Refusal as refusal:
        text = Text.of("compose-as-it-was", number=announcement.number)
        return screen(refusal_text(refusal), text, buttons=[views.card_button(announcement)])


def send_copy_to_actor(
    request: Request, announcement: Announcement, copy: Screen, *, kind: str
) -> None:
    """Queue `copy` for the current user, once per kind, announcement version and minute."""
    key = f"{announcement.id}:{announcement.version}:{request.now:%Y-%m-%dT%H:%M}"
    request.notify(request.store.people.get(request.actor.id), copy, kind=kind, key=key)
