"""Finding an announcement again, and seeing where it stands."""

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
    """List them, the newest first."""
    page = trigger.page if isinstance(trigger, callbacks.OpenList) else 0
    found = request.store.announcements.list_all(many=views.PAGE + 1, skipped=page * views.PAGE)
    return views.announcements(found, page=page)


def open_card(request: Request, callback: callbacks.OfAnnouncement) -> Screen:
    """Show where an announcement stands: also what any refused press about it leads to."""
    return show_card(request, callback.announcement_id)


def show_card(request: Request, announcement_id: int) -> Screen:
    announcement = request.store.announcements.get(announcement_id)
    outlook = request.store.announcements.outlook(announcement, request.now)
    many = HOLDERS + 1
    holders = request.store.reports.list_holders(announcement.id, many=many)
    return views.card(announcement, outlook, holders, now=request.local_now)


def give_card(request: Request, announcement_id: int, *, about: str) -> Screen:
    """Answer a formal act with the card, which is its receipt; `about` is the journal's hash."""
    return request.give_receipt(show_card(request, announcement_id), key=about)


def get_with_progress(
    request: Request, callback: callbacks.OfAnnouncement
) -> tuple[Announcement, Progress]:
    announcement = request.store.announcements.get(callback.announcement_id)
    return announcement, request.store.announcements.progress(announcement.id, request.now)


def get_composed(request: Request, announcement_id: int) -> Announcement:
    """Return an announcement that may be changed; refuse one that is planned or sent."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_composed(announcement)
    return announcement


def get_unsent(request: Request, announcement_id: int) -> Announcement:
    """Return an announcement whose text may be changed: nobody has got it yet."""
    announcement = request.store.announcements.get(announcement_id)
    check_is_unsent(announcement)
    return announcement


def name_subject(request: Request, announcement_id: int) -> Text:
    """Name an announcement to organisers and to those who have got it."""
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
