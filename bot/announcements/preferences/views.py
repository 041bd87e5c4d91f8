"""The notification preferences screen."""

from __future__ import annotations

from bot.announcements import callbacks
from bot.announcements.composing.rules import Topic
from bot.announcements.preferences.rules import Preferences
from bot.home.menu.views import menu_button
from bot.quiet_hours import QUIET_HOURS_PARAMS
from bot.ui.screen import Button, Screen, Text, screen


def preferences_button() -> Button:
    """Return the button under an announcement that opens preferences in a new message."""
    return Button(Text("menu-notifications"), callbacks.ShowPreferencesBelow())


def preferences_screen(preferences: Preferences) -> Screen:
    """Return the quiet hours setting and each topic's status, with buttons to toggle them."""
    has_quiet_hours = preferences.keeps_quiet_hours
    key = "preferences-quiet" if has_quiet_hours else "preferences-any-time"
    quiet_hours_text = Text(key, QUIET_HOURS_PARAMS)
    topic_lines = tuple(_topic_line(topic, preferences) for topic in Topic)
    label = "preferences-take-any-time" if has_quiet_hours else "preferences-take-quiet"
    rows = [
        [Button(Text(label), callbacks.SetQuietHours(0 if has_quiet_hours else 1))],
        *[[_topic_button(topic, preferences)] for topic in Topic],
        [menu_button()],
    ]
    topics_text = Text.of("lines", lines=(Text("preferences-topics"), *topic_lines))
    return screen(quiet_hours_text, topics_text, Text("preferences-anyway"), buttons=rows)


def _topic_line(topic: Topic, preferences: Preferences) -> Text:
    key = "preferences-muted" if topic in preferences.muted_topics else "preferences-wanted"
    return Text.of(key, topic=Text(f"topic-{topic}"))


def _topic_button(topic: Topic, preferences: Preferences) -> Button:
    is_muted = topic in preferences.muted_topics
    key = "preferences-unmute" if is_muted else "preferences-mute"
    toggle = callbacks.SetTopicMuted(topic, 0 if is_muted else 1)
    return Button(Text.of(key, topic=Text(f"topic-{topic}")), toggle)
