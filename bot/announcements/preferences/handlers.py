"""Handlers for a user's notification preferences: quiet hours and muted topics."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.preferences import views
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, MenuEntry, PersonalData, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show(request: Request, trigger: Callback) -> Screen:
    """Show the user's preferences, in a new message if opened from an announcement."""
    chosen = request.store.preferences.get(request.actor.id)
    return views.notifications(chosen, is_new=isinstance(trigger, callbacks.OpenBelow))


def keep_quiet(request: Request, callback: callbacks.KeepQuiet) -> Screen:
    """Save whether the user's normal announcements wait for the end of quiet hours."""
    request.store.preferences.keep_quiet_hours(request.actor.id, keeps=callback.wanted > 0)
    return show(request, callback)


def mute(request: Request, callback: callbacks.Mute) -> Screen:
    """Mute or unmute an announcement topic for the user, and show their preferences."""
    store = request.store.preferences
    change = store.mute if callback.wanted > 0 else store.unmute
    change(request.actor.id, callback.topic)
    return show(request, callback)


def list_own(request: Request) -> PersonalData:
    """Return the user's notification preferences, for their personal data export."""
    chosen = request.store.preferences.get(request.actor.id)
    return PersonalData("menu-notifications", views.notifications(chosen).paragraphs)


FEATURE = Feature(
    routes=(
        Route(callbacks.OpenNotifications, show, Permission.SET_NOTIFICATIONS),
        Route(callbacks.OpenBelow, show, Permission.SET_NOTIFICATIONS),
        Route(callbacks.KeepQuiet, keep_quiet, Permission.SET_NOTIFICATIONS, refresh=show),
        Route(callbacks.Mute, mute, Permission.SET_NOTIFICATIONS, refresh=show),
    ),
    menu=(
        MenuEntry(
            "menu-notifications", callbacks.OpenNotifications(), Permission.SET_NOTIFICATIONS, 80
        ),
    ),
    personal_data=(list_own,),
)
