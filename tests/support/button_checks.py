"""Checks each rendered screen for overlong labels and mentions of missing buttons."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

from bot.ui.chat_layout import label_width, max_label_width
from bot.ui.rendered import RenderedScreen
from bot.ui.rendering import BatchRendering, Renderer, _Rendering
from bot.ui.screen import Screen, Text

problems: set[str] = set()
"""Problems found since the current test began."""

_BUTTON_MENTION = re.compile(
    r"\b(откройте[^.!?]*|open [^.!?]*)?(?:нажмите|press) [«“]([^»”]+)[»”]", re.IGNORECASE
)
"""Matches "press «X»". Groups: a preceding "open …" instruction, and the label."""


def _has_user_text(value: object) -> bool:
    if isinstance(value, Text):
        return any(map(_has_user_text, value.values.values()))
    return isinstance(value, str)


def _find_overlong_labels(rendering: _Rendering, screen: Screen) -> Iterator[str]:
    """Report labels that a phone would truncate, unless they contain user-supplied text."""
    for button in screen.buttons:
        label = rendering.translator.to_plain_text(button.label, rendering.language)
        if label_width(label) > max_label_width(1) and not _has_user_text(button.label):
            yield f"{button.label.key}: {label!r} has {label_width(label)}"


def _find_missing_buttons(rendered: RenderedScreen) -> Iterator[str]:
    labels = [label for row in rendered.buttons for label, _, _ in row]
    labels += [label for row in rendered.keys for label, _ in row]
    for other_screen, name in _BUTTON_MENTION.findall(rendered.html):
        if not other_screen and not any(label.startswith(name) for label in labels):
            yield f"no button {name!r}: {rendered.html[:300]!r} {labels}"


def install() -> None:
    """Patch the renderer to check every screen for the rest of the process."""
    render, to_json_parts = _Rendering.render, BatchRendering.to_json_parts

    def render_and_check(self: _Rendering, screen: Screen) -> RenderedScreen:
        rendered = render(self, screen)
        if not isinstance(self, BatchRendering):  # it renders the content without the buttons
            problems.update(_find_overlong_labels(self, screen), _find_missing_buttons(rendered))
        return rendered

    def render_copy_and_check(self: BatchRendering, screen: Screen) -> tuple[str, str]:
        """Also check that reusing the work done for earlier copies changes nothing."""
        parts = to_json_parts(self, screen)
        alone = Renderer(self.translator, self.codec).render(screen, self.language).to_json()
        if json.loads(parts[0]) | json.loads(parts[1] or "{}") != json.loads(alone):
            problems.add(f"a batch renders {parts!r} instead of {alone!r}")
        return parts

    _Rendering.render = render_and_check  # type: ignore[method-assign]
    BatchRendering.to_json_parts = render_copy_and_check  # type: ignore[method-assign]
