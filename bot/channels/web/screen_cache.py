"""In-memory cache of each session's last reply, shown after a redirect or reload."""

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
    """A rendered screen prepared for the page template."""

    words: str
    buttons: tuple[Row, ...] = ()
    alert: str = ""
    paper: str = ""
    """Name of a generated file served at `download_path`; empty for none."""
    paper_at: str = "/paper"
    files: tuple[str, ...] = ()
    """References of stored files."""
    keys: tuple[str, ...] = ()
    """Labels of the chat's reply keyboard."""
    is_member: bool = False
    """Whether the user was registered when the screen was cached."""
    wrong: str = ""
    """HTML that explains why the last answer was refused."""
    typed: str = ""
    """Refused input to put back into the field."""
    at: str = ""
    """The callback that led to this screen."""
    is_link: bool = False
    """The screen was opened by GET, so nothing has been changed."""


class Sheets:
    """Holds the last screen and generated file of each session, evicting the oldest."""

    def __init__(self) -> None:
        self._last: OrderedDict[str, Sheet] = OrderedDict()
        self._papers: dict[str, TextFile | LazyFile] = {}

    def last(self, key: str, *, is_member: bool) -> Sheet | None:
        """Return the cached screen. Its alert is included only the first time.

        Returns None if there is none, or if `is_registered` has changed since it was cached.
        """
        shown = self._last.get(key)
        if shown and shown.is_member is not is_member and shown.words:
            return None
        self.alert(key)
        return shown

    def alert(self, key: str) -> str:
        """Return and clear the pending alert; "" if there is none."""
        shown = self._last.get(key)
        if shown is None or not shown.alert:
            return ""
        self._last[key] = replace(shown, alert="")
        return shown.alert

    def show(
        self, key: str, reply: Reply, *, is_member: bool, at: str = "", typed: str = ""
    ) -> None:
        """Cache a reply as the current screen; one without text updates buttons and alert.

        `callback_data` is the button that was pressed. `entered_text` refills the input if the
        reply is a refusal.
        """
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
        """Set an alert to show once on the next page, and text to put back into the input."""
        self._last[key] = replace(self._last.get(key, Sheet("")), alert=said, typed=typed)

    def has_fault(self, key: str) -> bool:
        """Return whether the cached screen reports a refused answer."""
        shown = self._last.get(key)
        return shown is not None and bool(shown.wrong)

    def find_button(self, key: str, tag: str) -> str:
        """Return the data of the cached screen's first button with this tag; "" if absent."""
        rows = self._last.get(key, Sheet("")).buttons
        return next((data for row in rows for _, data, _ in row if data.startswith(f"{tag}:")), "")

    def paper(self, key: str) -> TextFile | LazyFile | None:
        """Return the generated file of the session's latest reply that had one, or None."""
        return self._papers.get(key)

    def forget(self, key: str) -> None:
        self._last.pop(key, None)
        self._papers.pop(key, None)


def _with_fault_apart(shown: Sheet, typed: str) -> Sheet:
    """Move the first paragraph of a refusal into `error`, to be shown next to the input."""
    wrong, _, rest = shown.words.partition("\n\n")
    return replace(shown, words=rest, wrong=wrong, typed=typed) if rest else shown


def sheet(
    rendered: Rendered, *, paper: TextFile | LazyFile | None = None, alert: str = "", at: str = ""
) -> Sheet:
    """Convert a rendered screen for the web, dropping the "share phone number" key."""
    return Sheet(
        rendered.html,
        rendered.buttons,
        alert or rendered.alert or words(rendered.closing),
        paper.name if paper else "",
        files=rendered.files,
        keys=tuple(label for row in rendered.keys for label, is_phone in row if not is_phone),
        at=at,
    )
