"""A screen after translation: what channels show and what the outbox stores as JSON.

The outbox outlives an upgrade. A new field therefore needs a default and, in a named tuple, the
last place: see "Data of released versions" in CONTRIBUTING.md.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import Any, Literal, NamedTuple

from bot.framework.callbacks import mark_permanent, mark_protected
from bot.framework.screen import ButtonKind
from bot.lib.chart import Chart, load_chart

_dump_json = json.JSONEncoder(default=vars, ensure_ascii=False, check_circular=False).encode
"""Writes a dataclass as an object, and a named tuple as an array."""


class RenderedButton(NamedTuple):
    """A plain-text label with either encoded callback data or a URL."""

    label: str
    data: str
    url: str = ""
    kind: str = ButtonKind.SECONDARY
    is_chosen: bool = False
    is_ballot_option: bool = False
    hint: str = ""
    """Plain text; see `Button.hint`."""


ButtonRow = tuple[RenderedButton, ...]


class Style(NamedTuple):
    """What the web adds to the text of a value."""

    kind: str = ""
    """One of "progress", "date", the tone of a `Status`, or "" for nothing."""
    done: int = 0
    total: int = 0
    options: tuple[RenderedButton, ...] = ()
    """Those of a `Choice`."""
    field_date: str = ""
    """The value of a `Choice`'s date field, which its only option submits."""


@dataclass(frozen=True)
class RenderedRow:
    cells: tuple[str, ...]
    """HTML: the title and its details, or the label and the value of a fact."""
    number: int = 0
    """The position in the whole table, counted from 1."""
    link: str = ""
    """Encoded callback data, or ""."""
    buttons: tuple[RenderedButton, ...] = ()
    styles: tuple[Style, ...] = ()
    """One for each cell, or none."""


@dataclass(frozen=True)
class RenderedBlock:
    """A translated block. For the fields of a table, see `Table`."""

    kind: Literal["heading", "text", "facts", "table", "bars", "chart"]
    html: str = ""
    """The heading, the text or the table's caption."""
    rows: tuple[RenderedRow, ...] = ()
    columns: tuple[str, ...] = ()
    main_columns: int = 0
    is_numbered: bool = False
    chart: Chart[str] | None = None
    style: Style | None = None
    """That of a text."""


@dataclass(frozen=True)
class RenderedScreen:
    """A translated screen, ready for a channel.

    `html` and `buttons` are laid out for a chat; web and email lay out `blocks` and `actions`.
    """

    html: str
    buttons: tuple[ButtonRow, ...] = ()
    alert: str = ""
    document: str = ""
    """See `Attachments`."""
    live: str = ""
    """The encoded `Screen.live` callback, or ""."""
    blocks: tuple[RenderedBlock, ...] = ()
    actions: tuple[RenderedButton, ...] = ()
    """All of `Screen.buttons`, including those under "More"."""
    source: str = ""
    """The encoded `Screen.source` callback, or ""."""
    page: int = 0
    """The page of rows that is shown, counted from 0."""
    page_count: int = 1
    calendar: str = ""
    """See `Screen.calendar`."""
    topic_id: int | None = None
    """The forum topic to send it to. It is set just before sending."""

    @property
    def files(self) -> tuple[str, ...]:
        """The attachment references, each "document:<file id>" or "photo:<file id>"."""
        return tuple(self.document.split())

    @property
    def chart(self) -> Chart[str] | None:
        """The first chart, which is the only one that a message carries."""
        return next((block.chart for block in self.blocks if block.chart), None)

    @property
    def title(self) -> str:
        """The HTML of the first heading; "" if there is none."""
        return next((block.html for block in self.blocks if block.kind == "heading"), "")

    @property
    def status(self) -> tuple[RenderedBlock, ...]:
        """The blocks above the title, which report what was done."""
        if not self.title:
            return ()
        return tuple(takewhile(lambda block: block.kind != "heading", self.blocks))

    @property
    def body(self) -> tuple[RenderedBlock, ...]:
        """The blocks below the title; all of them if there is none."""
        if not self.title:
            return self.blocks
        title_position = len(self.status)
        return self.blocks[title_position + 1 :]

    @property
    def all_buttons(self) -> tuple[RenderedButton, ...]:
        """The actions and the buttons of the rendered rows."""
        buttons = list(self.actions)
        for block in self.blocks:
            for row in block.rows:
                buttons.extend(row.buttons)
        return tuple(buttons)

    @property
    def has_only_buttons(self) -> bool:
        """Whether there are buttons but no text, so that the pressed message keeps its text."""
        return bool(self.buttons) and not self.html

    def as_permanent(self) -> RenderedScreen:
        """Return a copy whose buttons respond with a new message instead of replacing this one."""
        return self._with_mark(mark_permanent)

    def as_protected(self) -> RenderedScreen:
        """Return a permanent copy that its buttons do not update either."""
        return self._with_mark(mark_protected)

    def _with_mark(self, mark: Callable[[str], str]) -> RenderedScreen:
        rows = [tuple(_mark_button(button, mark) for button in row) for row in self.buttons]
        live = mark(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Serialise the screen as the body of an outbox message."""
        return _dump_json(self)

    def content_hash(self) -> str:
        """Return the hex SHA-256 of everything except `alert` and `live`, to detect changes.

        It may differ in another version, which then refreshes each live card once.
        """
        content = replace(self, alert="", live="")
        return hashlib.sha256(content.to_json().encode()).hexdigest()

    @classmethod
    def from_json(cls, body: str) -> RenderedScreen:
        """Deserialise the body of an outbox message and mark it as permanent."""
        fields = json.loads(body)
        fields["buttons"] = tuple(_load_buttons(row) for row in fields["buttons"])
        fields["blocks"] = tuple(_load_block(block) for block in fields["blocks"])
        fields["actions"] = _load_buttons(fields["actions"])
        return cls(**fields).as_permanent()


def _mark_button(button: RenderedButton, mark: Callable[[str], str]) -> RenderedButton:
    if not button.data:  # it opens a URL
        return button
    return button._replace(data=mark(button.data))


def _load_block(fields: dict[str, Any]) -> RenderedBlock:
    fields["rows"] = tuple(_load_row(row) for row in fields["rows"])
    fields["columns"] = tuple(fields["columns"])
    if fields["chart"] is not None:
        fields["chart"] = load_chart(fields["chart"])
    if fields["style"] is not None:
        fields["style"] = _load_style(fields["style"])
    return RenderedBlock(**fields)


def _load_row(fields: dict[str, Any]) -> RenderedRow:
    fields["cells"] = tuple(fields["cells"])
    fields["buttons"] = _load_buttons(fields["buttons"])
    fields["styles"] = tuple(_load_style(style) for style in fields["styles"])
    return RenderedRow(**fields)


def _load_style(values: list[Any]) -> Style:
    style = Style(*values)
    return style._replace(options=_load_buttons(style.options))


def _load_buttons(buttons: Iterable[Iterable[Any]]) -> tuple[RenderedButton, ...]:
    return tuple(RenderedButton(*values) for values in buttons)
