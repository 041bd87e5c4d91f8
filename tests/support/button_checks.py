"""Checks that each rendered screen fits a phone and mentions no missing button."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.framework.chat_layout import MAX_ROWS, label_width, max_label_width
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import _Rendering
from bot.framework.screen import Capitalised, LocalTime, Screen, Text

problems: set[str] = set()
"""Problems found since the current test began."""

_MAX_OWN_LABEL_WIDTH = 30
"""Our own wording fits even a narrower phone, or a larger font."""
_BUTTON_MENTION = re.compile(
    r"\b(откройте[^.!?]*|open [^.!?]*)?(?:нажмите|press) [«“]([^»”]+)[»”]", re.IGNORECASE
)
"""Matches "press «X»". Groups: a preceding "open …" instruction, and the label."""


def _has_user_text(value: object) -> bool:
    if isinstance(value, Text):
        return any(map(_has_user_text, value.values.values()))
    if isinstance(value, Capitalised):
        return _has_user_text(value.text)
    return isinstance(value, str | LocalTime)  # the hours that staff typed for a poll


def _find_overlong_labels(rendering: _Rendering, screen: Screen) -> Iterator[str]:
    """Report labels that a phone would truncate, unless they contain user-supplied text."""
    for button in screen.actions:
        label = rendering.parts.plain_text(button.label)
        if label_width(label) > _MAX_OWN_LABEL_WIDTH and not _has_user_text(button.label):
            yield f"{button.label.key}: {label!r} has {label_width(label)}"


def find_misfits(rendered: RenderedScreen) -> Iterator[str]:
    """Report a keyboard that is too high for a phone, and labels that are too wide for it."""
    labels = [[button.label for button in row] for row in rendered.buttons]
    if sum(not all(each.is_ballot_option for each in row) for row in rendered.buttons) > MAX_ROWS:
        yield f"too many rows: {rendered.html[:80]!r} {labels}"
    for row in labels:
        if max(map(label_width, row)) > max_label_width(len(row)):
            yield f"too wide: {row}"


def _find_missing_buttons(rendered: RenderedScreen) -> Iterator[str]:
    labels = [button.label for row in rendered.buttons for button in row]
    for other_screen, name in _BUTTON_MENTION.findall(rendered.html):
        if not other_screen and not any(label.startswith(name) for label in labels):
            yield f"no button {name!r}: {rendered.html[:300]!r} {labels}"


def install() -> None:
    """Patch the renderer to check every screen for the rest of the process."""
    render = _Rendering.render

    def render_and_check(self: _Rendering, screen: Screen) -> RenderedScreen:
        rendered = render(self, screen)
        problems.update(_find_overlong_labels(self, screen), _find_missing_buttons(rendered))
        if not self.viewport.rows_per_page:  # a web page has its own layout
            problems.update(find_misfits(rendered))
        return rendered

    _Rendering.render = render_and_check  # type: ignore[method-assign]
