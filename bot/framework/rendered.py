"""A screen after translation: what channels show and what the outbox stores as JSON."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import Any, Literal, NamedTuple

from bot.framework.callbacks import mark_permanent
from bot.framework.screen import ButtonKind
from bot.lib.chart import Chart, load_chart

dump_json = json.JSONEncoder(default=vars, ensure_ascii=False, check_circular=False).encode


class RenderedButton(NamedTuple):
    """A plain-text label with either encoded callback data or a URL."""

    label: str
    data: str
    url: str = ""
    kind: str = ButtonKind.SECONDARY
    is_chosen: bool = False
    is_ballot_option: bool = False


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
    The field names are stored as JSON keys, and their order affects `content_hash`.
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
        above = takewhile(lambda block: block.kind != "heading", self.blocks)
        return tuple(above) if self.title else ()

    @property
    def body(self) -> tuple[RenderedBlock, ...]:
        """The blocks below the title; all of them if there is none."""
        return self.blocks[len(self.status) + 1 :] if self.title else self.blocks

    @property
    def all_buttons(self) -> tuple[RenderedButton, ...]:
        """The actions and the buttons of the rendered rows."""
        rows = (row for block in self.blocks for row in block.rows)
        return (*self.actions, *(button for row in rows for button in row.buttons))

    @property
    def has_only_buttons(self) -> bool:
        """Whether there are buttons but no text, so that the pressed message keeps its text."""
        return bool(self.buttons) and not self.html

    def as_permanent(self) -> RenderedScreen:
        """Return a copy whose buttons respond with a new message instead of replacing this one."""
        rows = (
            tuple(each._replace(data=each.data and mark_permanent(each.data)) for each in row)
            for row in self.buttons
        )
        live = mark_permanent(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Serialise the screen as the body of an outbox message."""
        return dump_json(self)

    def content_hash(self) -> str:
        """Return the hex SHA-256 of everything except `alert` and `live`, to detect changes."""
        return hashlib.sha256(dump_json(replace(self, alert="", live="")).encode()).hexdigest()

    @classmethod
    def from_json(cls, body: str) -> RenderedScreen:
        """Deserialise the body of an outbox message and mark it as permanent."""
        fields = json.loads(body)
        fields["buttons"] = tuple(map(_load_buttons, fields["buttons"]))
        fields["blocks"] = tuple(map(_load_block, fields["blocks"]))
        fields["actions"] = _load_buttons(fields["actions"])
        return cls(**fields).as_permanent()


def _load_block(fields: dict[str, Any]) -> RenderedBlock:
    return replace(
        RenderedBlock(**fields),
        rows=tuple(map(_load_row, fields["rows"])),
        chart=load_chart(fields["chart"]) if fields["chart"] else None,
        columns=tuple(fields["columns"]),
        style=_load_style(fields["style"]) if fields["style"] else None,
    )


def _load_row(fields: dict[str, Any]) -> RenderedRow:
    styles = tuple(map(_load_style, fields["styles"]))
    buttons = _load_buttons(fields["buttons"])
    return RenderedRow(tuple(fields["cells"]), fields["number"], fields["link"], buttons, styles)


def _load_style(values: list[Any]) -> Style:
    kind, done, total, options, field_date = values
    return Style(kind, done, total, _load_buttons(options), field_date)


def _load_buttons(buttons: list[list[Any]]) -> tuple[RenderedButton, ...]:
    return tuple(RenderedButton(*button) for button in buttons)
