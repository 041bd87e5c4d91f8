"""What each browser was answered last: the same words and buttons as in a chat."""

from __future__ import annotations

import html
from collections import OrderedDict
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.channels.web.navigation import label_of
from bot.ui.parsing.rich_text import words

if TYPE_CHECKING:
    from bot.core.inbound.reply import Reply
    from bot.ui.rendering import Rendered, Row
    from bot.ui.screen import LazyFile, TextFile

_MOST = 10_000


@dataclass(frozen=True)
class Sheet:
    """One screen as it stands on a page; `paper` is the name of a file, fetched at `paper_at`.

    `wrong` says why an answer was not taken, `typed` is what was written then. `at` is the press
    that led here, perhaps by a link.
    """

    words: str
    buttons: tuple[Row, ...] = ()
    alert: str = ""
    paper: str = ""
    paper_at: str = "/paper"
    files: tuple[str, ...] = ()
    keys: tuple[str, ...] = ()
    is_member: bool = False
    wrong: str = ""
    typed: str = ""
    at: str = ""
    is_link: bool = False


class Sheets:
    """What each browser was answered last, in memory alone: a reloaded page shows it again."""

    def __init__(self) -> None:
        """Begin with empty pages."""
        self._last: OrderedDict[str, Sheet] = OrderedDict()
        self._papers: dict[str, TextFile | LazyFile] = {}

    def last(self, key: str, *, is_member: bool) -> Sheet | None:
        """Return what is shown now; a sentence above it is said once."""
        shown = self._last.get(key)
        if shown and shown.is_member is not is_member and shown.words:
            return None
        self.alert(key)
        return shown

    def alert(self, key: str) -> str:
        """Return the sentence that belongs above the next page; it is said once."""
        shown = self._last.get(key)
        if shown is None or not shown.alert:
            return ""
        self._last[key] = replace(shown, alert="")
        return shown.alert

    def show(
        self, key: str, reply: Reply, *, is_member: bool, at: str = "", typed: str = ""
    ) -> None:
        """Keep an answer; one without words changes what stood there."""
        before, rendered = self._last.get(key), reply.rendered
        is_elsewhere = bool(at) and not (before and label_of(before.buttons, at))
        at = at or (before.at if before else "")
        if is_elsewhere and rendered.is_only_buttons and rendered.alert:
            shown = Sheet(html.escape(rendered.alert, quote=False), rendered.buttons)
        elif before and not rendered.html:
            buttons = rendered.buttons or before.buttons
            shown = replace(before, alert=rendered.alert, buttons=buttons)
        else:
            shown = sheet(rendered, paper=reply.paper)
            shown = _with_fault_apart(shown, typed) if reply.refused else shown
        self._last[key] = replace(shown, is_member=is_member, at=at)
        self._last.move_to_end(key)
        while len(self._last) > _MOST:
            self._papers.pop(self._last.popitem(last=False)[0], None)
        if reply.paper:
            self._papers[key] = reply.paper

    def say(self, key: str, said: str, *, typed: str = "") -> None:
        """Put a sentence above what is shown, once; what was typed waits in its field."""
        self._last[key] = replace(self._last.get(key, Sheet("")), alert=said, typed=typed)

    def has_fault(self, key: str) -> bool:
        """Tell whether the last answer says why something was not taken."""
        shown = self._last.get(key)
        return shown is not None and bool(shown.wrong)

    def find_button(self, key: str, tag: str) -> str:
        """Return the button of a kind that the last answer offers, or nothing."""
        rows = self._last.get(key, Sheet("")).buttons
        return next((data for row in rows for _, data, _ in row if data.startswith(f"{tag}:")), "")

    def paper(self, key: str) -> TextFile | LazyFile | None:
        """Return the file that the last answer brought."""
        return self._papers.get(key)

    def forget(self, key: str) -> None:
        self._last.pop(key, None)
        self._papers.pop(key, None)


def _with_fault_apart(shown: Sheet, typed: str) -> Sheet:
    """Take out what was wrong with an answer: a page says it at the field."""
    wrong, _, rest = shown.words.partition("\n\n")
    return replace(shown, words=rest, wrong=wrong, typed=typed) if rest else shown


def sheet(
    rendered: Rendered, *, paper: TextFile | LazyFile | None = None, alert: str = "", at: str = ""
) -> Sheet:
    """Lay out a screen; the keys that a chat puts in place of its keyboard are answers."""
    return Sheet(
        rendered.html,
        rendered.buttons,
        alert or rendered.alert or words(rendered.closing),
        paper.name if paper else "",
        files=rendered.files,
        keys=tuple(label for row in rendered.keys for label, is_phone in row if not is_phone),
        at=at,
    )
