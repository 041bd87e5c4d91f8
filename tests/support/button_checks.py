"""Checks that the labels of each rendered screen fit a phone, and that no button is missing."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from bot.framework.chat_layout.message import ChatMessage
from bot.framework.chat_layout.sizes import label_width, max_label_width
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import (
    ButtonKind,
    ByChannel,
    Capitalised,
    LocalTime,
    Text,
)
from bot.sandbox.telegram.text import plain_spaces

problems: set[str] = set()
"""Problems found since the current test began."""

_MAX_OWN_LABEL_WIDTH = 30
"""Our own wording fits even a narrower phone, or a larger font."""
_BUTTON_MENTION = re.compile(
    r"\b(откройте[^.!?]*|open [^.!?]*)?(?:нажмите|press) [«“]([^»”]+)[»”]", re.IGNORECASE
)
"""Matches "press «X»". Groups: a preceding "open …" instruction, and the label."""
_QUOTATION = re.compile(r"<blockquote>.*?</blockquote>", re.DOTALL)
"""A review quotes a card, which may mention its own buttons."""


def _has_user_text(value: object) -> bool:
    if isinstance(value, Text):
        return any(map(_has_user_text, value.values.values()))
    if isinstance(value, ByChannel):
        return _has_user_text(value.chat)
    if isinstance(value, Capitalised):
        return _has_user_text(value.text)
    return isinstance(value, str | LocalTime)  # the hours that staff typed for a poll


def _find_overlong_labels(message: ChatMessage) -> Iterator[str]:
    """Report labels that a phone would truncate, unless they contain user-supplied text."""
    for button in message._screen.actions:
        label = message._parts.plain_text(button.label)
        if label_width(label) > _MAX_OWN_LABEL_WIDTH and not _has_user_text(button.label):
            yield f"{button.label.key}: {label!r} has {label_width(label)}"


def find_misfits(rendered: RenderedScreen) -> Iterator[str]:
    """Report a second blue button, and labels that are too wide for a phone."""
    labels = [[button.label for button in row] for row in rendered.buttons]
    if sum(each.kind == ButtonKind.PRIMARY for row in rendered.buttons for each in row) > 1:
        yield f"several blue buttons: {labels}"
    for row in labels:
        if max(map(label_width, row)) > max_label_width(len(row)):
            yield f"too wide: {row}"


def _find_missing_buttons(rendered: RenderedScreen) -> Iterator[str]:
    labels = [plain_spaces(button.label) for row in rendered.buttons for button in row]
    own_text = _QUOTATION.sub("", plain_spaces(rendered.html))
    for other_screen, name in _BUTTON_MENTION.findall(own_text):
        if not other_screen and not any(name in label for label in labels):
            yield f"no button {name!r}: {rendered.html[:300]!r} {labels}"


def install() -> None:
    """Patch the renderer to check every screen for the rest of the process."""
    render = ChatMessage.render

    def render_and_check(self: ChatMessage, start: int) -> RenderedScreen:
        rendered = render(self, start)
        under_more = replace(rendered, buttons=tuple((each,) for each in self._keyboard.hidden))
        problems.update(_find_overlong_labels(self), _find_missing_buttons(rendered))
        problems.update(find_misfits(rendered), find_misfits(under_more))
        return rendered

    ChatMessage.render = render_and_check  # type: ignore[method-assign]
