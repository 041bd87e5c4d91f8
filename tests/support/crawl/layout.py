"""Lays out every chat screen and notice of the crawl in both languages, and checks that it fits."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from bot.features.assembly.callbacks import (
    GetMinutesFile,
    ShowBallot,
    ShowHands,
    ShowMinutes,
    SignMinutes,
)
from bot.features.people.callbacks import ConfirmImport, GiveConsent
from bot.framework.chat_layout.paragraphs import list_paragraphs
from bot.framework.chat_layout.sizes import FOLD, MAX_LINES, count_lines
from bot.framework.confirmation import Confirm
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.framework.rendering import Renderer
from bot.framework.screen import ButtonKind, Look, Placement, Screen
from tests.support.button_checks import find_misfits, measure_height
from tests.support.crawl.visits import Visit

_LOCALES = Path(__file__).parents[3] / "locales"
_OWN_TEXTS = "".join(path.read_text("utf-8") for path in _LOCALES.rglob("*.ftl"))
"""A label of ours may end in an ellipsis, as "More…" does."""
_WORDING_CARDS = (ShowBallot, ShowHands, ShowMinutes)
"""They show a motion or resolutions in full even to somebody who has nothing to press."""
_ANSWERS = (Confirm, ConfirmImport, GiveConsent, SignMinutes, SubmitForm, GetMinutesFile)
"""The last marks the notice of minutes, with the results and what was entered for the reader."""
_NEWS_LINES = 3
"""The ordinary news above a title, with an empty line."""


class LayoutCheck:
    """Collects screens that are too tall or too wide, and options that an answer has moved."""

    def __init__(self) -> None:
        self.findings: dict[str, str] = {}
        self.seen_texts: set[str] = set()
        self.answer_routes: set[str] = set()
        self._renderers: dict[str, tuple[Screen, Callable[[Language], RenderedScreen]]] = {}

    @contextmanager
    def recording(self, renderer: Renderer) -> Iterator[None]:
        """Note how each message of the block was rendered, for `check` to render it again."""
        render = renderer.render
        self._renderers = {}

        def record(screen: Screen, language: Language, *rest: object) -> RenderedScreen:
            rendered = render(screen, language, *rest)
            self._renderers[rendered.html] = screen, lambda other: render(screen, other, *rest)
            return rendered

        with patch.dict(vars(renderer), render=record):
            yield

    def check(self, visit: Visit) -> None:
        """Check the reply and the notices of a visit that has not been rolled back yet."""
        names = {visit.reply.rendered.html: visit.route}
        for change in visit.changes:
            if change.table == "outbox" and change.is_added and change.row["body"]:
                names[json.loads(change.row["body"])["html"]] = f"notice {change.row['kind']}"
        for html in (names.keys() & self._renderers.keys()) - self.seen_texts:
            self.seen_texts.add(html)
            screen, render = self._renderers[html]
            for rendered in map(render, Language):
                for fault in _find_faults(screen, rendered):
                    self.findings[names[html]] = f"{fault}: {FOLD.sub('…', rendered.html)}"

    def check_answer(self, after: Visit, show_before: Callable[[], Visit]) -> None:
        """Compare a card's options before and after a press on one of them."""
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


def _find_faults(screen: Screen, rendered: RenderedScreen) -> Iterator[str]:
    yield from find_misfits(rendered)
    if len(FOLD.findall(rendered.html)) > 1:
        yield "several folds"
    height = measure_height(rendered)
    if height - _count_exempt_lines(screen, rendered) > MAX_LINES:
        yield f"{height} lines with {len(rendered.buttons)} rows of buttons"
    for row in rendered.buttons:
        for button in row:
            if "…" in button.label and f"= {button.label}\n" not in _OWN_TEXTS:
                yield f"the cut label {button.label!r}"


def _count_exempt_lines(screen: Screen, rendered: RenderedScreen) -> int:
    """Return the height of what people answer for, to which the limit gives way."""
    blocks = rendered.blocks
    title_index = blocks.index(rendered.heading) if rendered.heading else 0
    is_answered_for = _is_answered_for(screen)
    exempt = []
    for block in blocks[title_index:]:
        is_kept_whole = block.kind == "callout" or block.look == Look.CLAUSES
        is_wording = is_answered_for and block.placement == Placement.UNFOLDED
        if is_wording or (is_kept_whole and block.placement != Placement.FOLDED):
            exempt.append(block)
    if _measure(blocks[:title_index]) > _NEWS_LINES:  # a warning or a count, above a whole card
        exempt += blocks[:title_index]
    return _measure(exempt)


def _is_answered_for(screen: Screen) -> bool:
    """Return whether its `Unfolded` may scroll. Elsewhere that only says what to keep in view."""
    return isinstance(screen.source, _WORDING_CARDS) or any(
        button.kind is ButtonKind.OPTION or isinstance(button.callback, _ANSWERS)
        for button in screen.actions
    )


def _measure(blocks: Sequence[RenderedBlock]) -> int:
    return sum(1 + count_lines(paragraph.html) for paragraph in list_paragraphs(blocks))
