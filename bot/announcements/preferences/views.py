"""The notification preferences screen."""

from __future__ import annotations

from dataclasses import replace

from bot.announcements import callbacks
from bot.announcements.composing.rules import Topic
from bot.announcements.preferences.rules import Preferences
from bot.home.menu.views import menu_button
from bot.quiet_hours import HOURS
from bot.ui.screen import Button, Screen, Text, screen


def below_button() -> Button:
    """Return the button under an announcement that opens preferences in a new message."""
    return Button(Text("menu-notifications"), callbacks.OpenBelow())


def notifications(preferences: Preferences, *, is_new: bool = False) -> Screen:
    """Return the quiet hours setting and each topic's status, with buttons to toggle them."""
    keeps = preferences.keeps_quiet_hours
    quiet = Text("preferences-quiet" if keeps else "preferences-any-time", HOURS)
    topics = tuple(_line(topic, preferences) for topic in Topic)
    label = "preferences-take-any-time" if keeps else "preferences-take-quiet"
    rows = [
        [Button(Text(label), callbacks.KeepQuiet(0 if keeps else 1))],
        *[[_toggle(topic, preferences)] for topic in Topic],
        [menu_button()],
    ]
    listed = Text.of("lines", lines=(Text("preferences-topics"), *topics))
    said = screen(quiet, listed, Text("preferences-anyway"), buttons=rows)
    return replace(said, send_as_new=is_new)


def _line(topic: Topic, preferences: Preferences) -> Text:
    key = "preferences-muted" if topic in preferences.muted else "preferences-wanted"
    return Text.of(key, topic=Text(f"topic-{topic}"))


def _toggle(topic: Topic, preferences: Preferences) -> Button:
    is_muted = topic in preferences.muted
    key = "preferences-unmute" if is_muted else "preferences-mute"
    return Button(
        Text.of(key, topic=Text(f"topic-{topic}")), callbacks.Mute(topic, 0 if is_muted else 1)
    )
