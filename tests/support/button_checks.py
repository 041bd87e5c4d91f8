"""What is wrong with the buttons of a screen: a phone cuts a label, or a named one is not there."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.ui.i18n import Language
from bot.ui.rendering import RenderedScreen, Renderer, label_width, max_label_width
from bot.ui.screen import Screen

wrong: set[str] = set()
"""What was wrong on the screens shown so far."""

_NAMED = re.compile(
    r"\b(откройте[^.!?]*|open [^.!?]*)?(?:нажмите|press) [«“]([^»”]+)[»”]", re.IGNORECASE
)
"""A button that a sentence names, and what is to be opened before."""


def _cut(screen: Screen, rendered: RenderedScreen) -> Iterator[str]:
    """Yield the labels that a phone cuts; of a name that people gave, it shows the beginning."""
    asked = [button for row in screen.buttons for button in row]
    shown = [(label, len(row)) for row in rendered.buttons for label, _, _ in row]
    for button, (label, many) in zip(asked, shown, strict=True):
        is_named = any(isinstance(value, str) for value in button.label.values.values())
        if label_width(label) > max_label_width(many) and not is_named:
            yield f"{button.label.key}: {label!r} has {label_width(label)}, {many} in a row"


def _missing(rendered: RenderedScreen) -> Iterator[str]:
    """Yield the buttons that the words tell to press though they are not below them."""
    labels = [label for row in rendered.buttons for label, _, _ in row]
    labels += [label for row in rendered.keys for label, _ in row]
    for elsewhere, name in _NAMED.findall(rendered.html):
        if not elsewhere and not any(label.startswith(name) for label in labels):
            yield f"no button {name!r}: {rendered.html[:300]!r} {labels}"


def watch() -> None:
    """Look at every screen that is rendered from now on."""
    render = Renderer.render

    def watched(self: Renderer, screen: Screen, language: Language) -> RenderedScreen:
        rendered = render(self, screen, language)
        wrong.update(_cut(screen, rendered), _missing(rendered))
        return rendered

    Renderer.render = watched  # type: ignore[method-assign]
