"""A user's notification preferences: quiet hours and muted topics."""

from __future__ import annotations

from dataclasses import replace

from bot.announcements import callbacks
from bot.announcements.composing.rules import Topic
from bot.home.menu.views import menu_button
from bot.ui.feature import Answer, Feature, MenuEntry, PersonalData, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import (
    Button,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.work_calendar import QUIET_HOURS_PARAMS

PERMISSION = Permission.SET_NOTIFICATIONS
_QUIET_WORDS = (
    r"не (пиши|присыла|беспоко).*ноч|тихие часы|(don.?t|do not|stop|no) (writ|messag|send).*night"
    r"|quiet hours"
)


def show_preferences(request: Request, trigger: object) -> Screen:
    """Show quiet hours and topics with toggles, in a new message if opened from an announcement."""
    preferences = request.store.preferences.get(request.actor.id)

    def to_row(topic: Topic) -> Row:
        is_muted, name = topic in preferences.muted_topics, Text(f"topic-{topic}")
        status = Text.of("preferences-muted" if is_muted else "preferences-wanted", topic=name)
        label = Text.of("preferences-unmute" if is_muted else "preferences-mute", topic=name)
        toggle = Button(label, callbacks.SetTopicMuted(topic, int(not is_muted)))
        return Row(status, buttons=[toggle])

    is_quiet = preferences.keeps_quiet_hours
    label = "preferences-take-any-time" if is_quiet else "preferences-take-quiet"
    view = screen(
        Heading(Text("menu-notifications")),
        Text("preferences-quiet" if is_quiet else "preferences-any-time", QUIET_HOURS_PARAMS),
        Table(list(Topic), to_row, caption=Text("preferences-topics")),
        Text("preferences-anyway"),
        buttons=[Button(Text(label), callbacks.SetQuietHours(int(not is_quiet))), menu_button()],
        source=callbacks.ShowPreferences(),
    )
    return replace(view, send_as_new=isinstance(trigger, callbacks.ShowPreferencesBelow))


def set_quiet_hours(request: Request, callback: callbacks.SetQuietHours) -> Screen:
    """Save whether the user's normal announcements wait for the end of quiet hours."""
    request.store.preferences.set_quiet_hours(request.actor.id, enabled=callback.enabled > 0)
    return show_preferences(request, callback)


def set_topic_muted(request: Request, callback: callbacks.SetTopicMuted) -> Screen:
    """Mute or unmute an announcement topic for the user, and show their preferences."""
    repository = request.store.preferences
    change = repository.mute if callback.muted > 0 else repository.unmute
    change(request.actor.id, callback.topic)
    return show_preferences(request, callback)


def preferences_personal_data(request: Request) -> PersonalData:
    """Return the user's notification preferences, for their personal data export."""
    _heading, *blocks = show_preferences(request, None).blocks
    return PersonalData("menu-notifications", blocks)


FEATURE = Feature(
    routes=(
        Route(callbacks.ShowPreferences, show_preferences, PERMISSION),
        Route(callbacks.ShowPreferencesBelow, show_preferences, PERMISSION),
        Route(callbacks.SetQuietHours, set_quiet_hours, PERMISSION, refresh=show_preferences),
        Route(callbacks.SetTopicMuted, set_topic_muted, PERMISSION, refresh=show_preferences),
    ),
    menu=(
        MenuEntry(
            "menu-notifications", callbacks.ShowPreferences(), PERMISSION, 80, is_setting=True
        ),
    ),
    answers=(Answer(_QUIET_WORDS, PERMISSION, show_preferences),),
    personal_data=(preferences_personal_data,),
)
