"""Screens about a restored backup and the messages held since."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.home import callbacks
from bot.home.menu.views import menu_button
from bot.ui.feature import Task
from bot.ui.screen import Button, Screen, Text, screen


def restored(copied_at: datetime, restored_at: datetime, held: Mapping[str, int]) -> Screen:
    """Give the backup's date and offer to send or discard the held messages, if any."""
    said = Text.of("restored", copied=copied_at)
    if not held:
        return screen(said, Text("restored-nothing"), buttons=[[menu_button()]])
    at = int(restored_at.timestamp())
    choice = [
        Button(Text("restored-send"), callbacks.SendHeld(at)),
        Button(Text("restored-drop"), callbacks.DropHeld(at)),
    ]
    lines = tuple(
        Text.of("restored-line", subject=subject, messages=messages)
        for subject, messages in held.items()
    )
    waits = Text.of("restored-waits", messages=sum(held.values()), lines=lines)
    return screen(said, waits, Text("restored-choice"), buttons=[choice, [menu_button()]])


def decided(answer: str, messages: int) -> Screen:
    """Confirm that `count` held messages were "sent" or "dropped"."""
    return screen(Text.of(f"restored-{answer}", messages=messages), buttons=[[menu_button()]])


def settled() -> Screen:
    return screen(Text("restored-decided"), buttons=[[menu_button()]])


def awaited() -> Task:
    button = Button(Text("desk-restored-open"), callbacks.OpenRestoration())
    return Task(None, Text("desk-restored"), button)
