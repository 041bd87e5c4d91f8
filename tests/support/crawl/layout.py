"""Lays out every chat screen and notice of the crawl in both languages, and checks its buttons."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from unittest.mock import patch

from bot.framework.i18n import Language
from bot.framework.rendered import RenderedScreen
from bot.framework.rendering import Renderer
from bot.framework.screen import ButtonKind, Screen
from tests.support.button_checks import find_misfits
from tests.support.crawl.visits import Visit
from tests.support.paths import locale_files

_OWN_TEXTS = "".join(path.read_text("utf-8") for path in locale_files("ru") + locale_files("en"))
"""A label of ours may end in an ellipsis, as "More…" does."""


class LayoutCheck:
    """Collects labels that are too wide or cut, and options that an answer has moved."""

    def __init__(self) -> None:
        self.findings: dict[str, str] = {}
        self.seen_texts: set[str] = set()
        self.answer_routes: set[str] = set()
        self._renderers: dict[str, Callable[[Language], RenderedScreen]] = {}

    @contextmanager
    def recording(self) -> Iterator[None]:
        """Note how each message of the block was rendered, for `check` to render it again."""
        render = Renderer.render
        self._renderers = {}

        def record(
            renderer: Renderer, screen: Screen, language: Language, *rest: object
        ) -> RenderedScreen:
            rendered = render(renderer, screen, language, *rest)
            self._renderers[rendered.html] = lambda other: render(renderer, screen, other, *rest)
            return rendered

        with patch.object(Renderer, "render", record):
            yield

    def check(self, visit: Visit) -> None:
        """Check the reply and the notices of a visit that has not been rolled back yet."""
        names = {visit.reply.rendered.html: visit.route}
        for change in visit.changes:
            if change.table == "outbox" and change.is_added and change.row["body"]:
                names[json.loads(change.row["body"])["html"]] = f"notice {change.row['kind']}"
        for html in (names.keys() & self._renderers.keys()) - self.seen_texts:
            self.seen_texts.add(html)
            for rendered in map(self._renderers[html], Language):
                for fault in _find_faults(rendered):
                    self.findings[names[html]] = f"{fault}: {rendered.html}"

    def check_answer(self, after: Visit, show_before: Callable[[], Visit]) -> None:
        """Compare a card's options before and after a press on one of them."""
        if after.route == "ReplaceVote":  # it stands under a question, not among the options
            return
        new = after.reply.rendered
        if not (after.changes and new.source and _place_options(new)):
            return
        old = show_before().reply.rendered
        if old.source == new.source and _place_options(old):
            self.answer_routes.add(after.route)
            if _place_options(old) != _place_options(new):
                self.findings[after.route] = f"{_place_options(old)} became {_place_options(new)}"


def _place_options(rendered: RenderedScreen) -> dict[int, list[str]]:
    """Return the labels of each row of options, by its position."""
    places = {}
    for position, row in enumerate(rendered.buttons):
        if row[0].kind == ButtonKind.OPTION:
            places[position] = [button.label for button in row]
    return places


def _find_faults(rendered: RenderedScreen) -> Iterator[str]:
    yield from find_misfits(rendered)
    if rendered.html.count("<blockquote expandable>") > 1:
        yield "several folds"
    for row in rendered.buttons:
        for button in row:
            if "…" in button.label and f"= {button.label}\n" not in _OWN_TEXTS:
                yield f"the cut label {button.label!r}"
