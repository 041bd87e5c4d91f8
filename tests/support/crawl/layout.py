"""Lays out every chat screen and notice of the crawl in both languages, and checks that it fits."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from unittest.mock import patch

from bot.features.assembly.callbacks import GetMinutesFile, ShowBallot, ShowHands
from bot.features.people.callbacks import GiveConsent
from bot.framework.chat_layout.paragraphs import list_paragraphs
from bot.framework.chat_layout.sizes import FOLD, MAX_LINES, count_lines
from bot.framework.forms.callbacks import SubmitForm
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.framework.rendering import Renderer
from bot.framework.screen import ButtonKind, Look, Placement, Screen, Text
from tests.support.button_checks import find_misfits, measure_height
from tests.support.crawl.visits import Visit
from tests.support.paths import locale_files
from tests.support.plugins import collect_items

_OWN_TEXTS = "".join(path.read_text("utf-8") for path in locale_files("ru") + locale_files("en"))
"""A label of ours may end in an ellipsis, as "More…" does."""
_WORDING_CARDS = (ShowBallot, ShowHands)
"""They show a motion in full even to somebody who has nothing to press."""
_ANSWERS = (GiveConsent, *collect_items("crawl", "ANSWER_BUTTONS"))
"""They stand under a text that must be read in full, such as the words of the consent."""
_RESOLUTION = re.compile(r"<b>\d+\.\d+\.\s")
_WARNINGS = (Text("invitation-cut"), Text("code-cancelled"))
"""Like a refusal, they may stand above any screen."""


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
    exempt = [block for block in rendered.blocks if _is_answered_for(screen, block)]
    for opening, block in zip(screen.blocks[:1], rendered.blocks, strict=False):
        is_warning = opening in _WARNINGS or (screen.is_refusal and not screen.alert)
        if is_warning:
            exempt.append(block)
    return _measure(exempt)


def _is_answered_for(screen: Screen, block: RenderedBlock) -> bool:
    """Return whether a block may scroll. `Unfolded` alone only says what to keep in view."""
    if block.kind == "callout" or block.look == Look.CLAUSES:
        return block.placement != Placement.FOLDED
    if block.placement != Placement.UNFOLDED:
        return False
    if _has_button(screen, GetMinutesFile):  # resolutions and dissents
        return bool(_RESOLUTION.match(block.html)) or block.is_quoted
    if _has_button(screen, SubmitForm):  # the quoted question, options and resolution
        return block.is_quoted
    return (
        isinstance(screen.source, _WORDING_CARDS)
        or _has_button(screen, *_ANSWERS)
        or any(button.kind is ButtonKind.OPTION for button in screen.actions)
    )


def _has_button(screen: Screen, *callbacks: type) -> bool:
    return any(isinstance(button.callback, callbacks) for button in screen.actions)


def _measure(blocks: Sequence[RenderedBlock]) -> int:
    return sum(1 + count_lines(paragraph.html) for paragraph in list_paragraphs(blocks))
