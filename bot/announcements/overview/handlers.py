"""Handlers for the list of announcements and the card of each."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.composing.views import subject
from bot.announcements.delivery_status.views import HOLDERS
from bot.announcements.overview import views
from bot.announcements.overview.rules import Announcement, check_is_composed, check_is_unsent
from bot.announcements.sending.rules import Progress
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, MenuEntry, Route, Subject
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def list_announcements(request: Request, trigger: Callback) -> Screen:
    """Show a page of announcements, newest first; the first page for other triggers."""
    page = trigger.page if isinstance(trigger, callbacks.OpenList) else 0
    found = request.store.announcements.list_all(many=views.PAGE + 1, skipped=page * views.PAGE)
    return views.announcements(found, page=page)


def open_card(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show the announcement's card, with its audience or delivery progress."""
    return show_card(request, callback.announcement_id)


def show_card(request: Request, announcement_id: int) -> Screen:
    """Load an announcement and its statistics, and return the staff's card of it."""
    announcement = request.store.announcements.get(announcement_id)
    outlook = request.store.announcements.outlook(announcement, request.now)
    many = HOLDERS + 1
    holders = request.store.reports.list_holders(announcement.id, many=many)
    return views.card(announcement, outlook, holders, now=request.local_now)


def give_card(request: Request, announcement_id: int, *, about: str) -> Screen:
    """Return the announcement's card and queue it as the receipt for a journal entry."""
    return request.give_receipt(show_card(request, announcement_id), key=about)


def get_with_progress(
    request: Request, callback: callbacks.OfAnnouncement
) -> tuple[Announcement, Progress]:
    announcement = request.store.announcements.get(callback.announcement_id)
    return announcement, request.store.announcements.progress(announcement.id, request.now)


def get_composed(request: Request, announcement_id: int) -> Announcement:
    """Return the announcement, or raise Refusal if it is scheduled, sent or discarded."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_composed(announcement)
    return announcement


def get_unsent(request: Request, announcement_id: int) -> Announcement:
    """Return a draft or scheduled announcement; raise Refusal for any other."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_unsent(announcement)
    return announcement


def name_subject(request: Request, announcement_id: int) -> Text:
    """Return the announcement's number and first words, as the topic of an inquiry.

    Raises:
        Refusal: If the user has not received it and may not send announcements.
    """
    has_got = request.store.questions.has_got(announcement_id, request.actor.id)
    if not (has_got or request.may(Permission.ANNOUNCE)):
        raise Refusal("announcements-not-got")
    return subject(request.store.announcements.get(announcement_id))


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenList, list_announcements, Permission.ANNOUNCE),
        Route(callbacks.OpenCard, open_card, Permission.ANNOUNCE),
    ),
    menu=(MenuEntry("menu-announcements", callbacks.OpenList(0), Permission.ANNOUNCE, 4),),
    inquiry_topics={"announcement": Subject(name_subject, callbacks.OpenCard)},
)
