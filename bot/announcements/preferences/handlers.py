"""When a person gets announcements, and about what."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.preferences import views
from bot.ui.callbacks import Press
from bot.ui.feature import Feature, Kept, MenuEntry, Route
from bot.ui.permissions import Action
from bot.ui.request import Request
from bot.ui.screen import Screen


def show(request: Request, trigger: Press) -> Screen:
    """Show what the person has chosen; from under an announcement as a message of its own."""
    chosen = request.store.preferences.get(request.actor.id)
    return views.notifications(chosen, is_new=isinstance(trigger, callbacks.OpenBelow))


def keep_quiet(request: Request, press: callbacks.KeepQuiet) -> Screen:
    """Let normal announcements wait for the end of quiet hours, or come at any time."""
    request.store.preferences.keep_quiet_hours(request.actor.id, keeps=press.wanted > 0)
    return show(request, press)


def mute(request: Request, press: callbacks.Mute) -> Screen:
    """Mute a topic, or let its announcements come again."""
    store = request.store.preferences
    change = store.mute if press.wanted > 0 else store.unmute
    change(request.actor.id, press.topic)
    return show(request, press)


def list_own(request: Request) -> Kept:
    chosen = request.store.preferences.get(request.actor.id)
    return Kept("menu-notifications", views.notifications(chosen).paragraphs)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenNotifications, show, Action.SET_NOTIFICATIONS),
        Route(callbacks.OpenBelow, show, Action.SET_NOTIFICATIONS),
        Route(callbacks.KeepQuiet, keep_quiet, Action.SET_NOTIFICATIONS, fresh=show),
        Route(callbacks.Mute, mute, Action.SET_NOTIFICATIONS, fresh=show),
    ),
    menu=(
        MenuEntry(
            "menu-notifications", callbacks.OpenNotifications(), Action.SET_NOTIFICATIONS, 80
        ),
    ),
    personal_data=(list_own,),
)
