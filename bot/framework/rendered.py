"""A screen after translation: what channels show and what the outbox stores as JSON.

The outbox outlives an upgrade. A new field therefore needs a default and, in a named tuple, the
last place: see docs/contributing/released-data.md.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from itertools import takewhile
from typing import Any, Literal, NamedTuple

from bot.framework.callbacks import mark_permanent
from bot.framework.screen import ButtonKind, Look, Placement
from bot.lib.charts.chart import Chart
from bot.lib.charts.stored import load_chart
from bot.lib.plain_dataclasses import replace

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
    item_count: int = 0
    """See `Button.count`."""
    is_in_block: bool = False
    """Whether one of the blocks has it, where a page shows it."""
    row: int = 0
    is_confirmation: bool = False

    @property
    def target(self) -> str:
        """Its callback data or its URL."""
        return self.data or self.url


ButtonRow = tuple[RenderedButton, ...]


class Style(NamedTuple):
    """What the web adds to the text of a value."""

    kind: str = ""
    """Either "date", the tone of a `Status`, or "" for nothing."""
    done: int = 0
    total: int = 0
    """Nothing reads these two. They keep the places of the later fields in stored messages."""
    options: tuple[RenderedButton, ...] = ()
    """Those of a `Choice`."""
    field_date: str = ""
    """The value of a `Choice`'s date field, which its only option submits."""
    field_target: str = ""
    """The encoded `ChoiceField.target`; "" if there is no such field."""
    field_label: str = ""
    field_text: str = ""
    anchor: str = ""
    """See `Choice.anchor`."""
    field_hint: str = ""
    """See `Choice.hint`."""


_PLAIN_STYLE = Style()
"""That of most cells."""


class RenderedLead(NamedTuple):
    """What stands before a title; see `Lead`."""

    kind: Literal["icon", "person", "organisation", "day"]
    text: str
    """The icon's name, the initials, or the day of the month."""
    month: str = ""
    """Of a day, as it follows the number: «марта» or "March"."""
    short_month: str = ""
    hue: int = 0
    """Which of four colours an avatar has. A name always gets the same one."""


class ColumnStyle(NamedTuple):
    """The fields of a `Column` besides its label."""

    lead: RenderedLead | None = None
    is_main: bool = True
    is_numeric: bool = False
    is_highlighted: bool = False
    is_locked: bool = False
    order: str = ""
    options: tuple[RenderedButton, ...] = ()


class RenderedFigure(NamedTuple):
    """A `Figure` whose texts are HTML."""

    label: str
    number: str
    unit: str = ""
    note: str = ""
    done: int = 0
    total: int = 0
    mark: int = 0
    mark_label: str = ""
    """Plain text; "" if there is no mark."""
    tone: str = "good"
    link: str = ""
    """Encoded callback data, or ""."""


@dataclass(frozen=True)
class RenderedRow:
    cells: tuple[str, ...]
    """HTML: the title and its details, a fact's label and value, or the texts of a `Meta`."""
    number: int = 0
    """`Row.number`, or else the position in the whole table, counted from 1."""
    link: str = ""
    """Encoded callback data, or ""."""
    buttons: tuple[RenderedButton, ...] = ()
    styles: tuple[Style, ...] = ()
    """One for each cell, or none."""
    lead: RenderedLead | None = None
    status: str = ""
    """HTML."""
    status_style: Style | None = None
    tone: str = "neutral"
    group: str = ""
    """HTML."""
    span: tuple[str, ...] = ()
    """The first and the last day in ISO format, or none."""
    chat_link: str = ""
    """Encoded callback data, or ""."""
    detail_links: tuple[str, ...] = ()
    """Encoded callback data for each cell after the title, or none."""
    email_label: str = ""
    """The HTML of `Row.email_label`, or the complete date that leads a row of an email."""
    is_chosen: bool | None = None


BlockKind = Literal[
    "heading",
    "text",
    "options",
    "callout",
    "figures",
    "facts",
    "table",
    "section",
    "chart",
]


@dataclass(frozen=True)
class RenderedBlock:
    """A translated block. Its texts are HTML; for their meaning, see the class of its kind."""

    kind: BlockKind
    html: str = ""
    """The heading, the text, the prompt, the callout's title or the table's caption."""
    rows: tuple[RenderedRow, ...] = ()
    """Those of a table, the facts, or the `Heading.meta`."""
    columns: tuple[str, ...] = ()
    """Their labels, in plain text."""
    is_numbered: bool = False
    chart: Chart[str] | None = None
    style: Style | None = None
    """That of a heading's status, or of a callout."""
    text: str = ""
    """The heading's summary, the note of options or of a table, or the callout's text."""
    eyebrow: str = ""
    status: str = ""
    """The heading's status, or the receipt of options."""
    quote: str = ""
    """The callout's quotation."""
    lead: RenderedLead | None = None
    buttons: tuple[RenderedButton, ...] = ()
    """The block's own; see `list_block_buttons`."""
    figures: tuple[RenderedFigure, ...] = ()
    look: str = Look.PLAIN
    """A table's `Look`, "bars" for figures as bars, or "multiple" for options of that kind."""
    column_styles: tuple[ColumnStyle, ...] = ()
    totals: RenderedRow | None = None
    search: str = ""
    """Plain text."""
    today: str = ""
    """In ISO format."""
    is_aside: bool = False
    """Whether it is part of the `Aside`."""
    is_excerpt: bool = False
    """See `Heading.is_excerpt`."""
    placement: str = Placement.ORDINARY
    is_quoted: bool = False
    """These two are for the layout of a chat; see `Group`."""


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
    """All of `Screen.actions`, including those under "More"."""
    source: str = ""
    """The encoded `Screen.source` callback, or ""."""
    page: int = 0
    """The page of rows that is shown, counted from 0."""
    page_count: int = 1
    calendar: str = ""
    """See `EmailVersion.calendar`."""
    topic_id: int | None = None
    """The forum topic to send it to. It is set just before sending."""
    is_silent: bool = False
    """Whether it arrives in a chat without a sound. It is set just before sending."""
    row_count: int = 0
    """The rows on all pages together."""
    email_subject: str = ""
    """The HTML of `EmailVersion.subject`."""
    is_email_signed: bool = True
    is_resent: bool = False
    """See `EmailVersion.is_resent`."""
    language: str = ""
    """That of a queued message; "" in a direct reply."""
    sender_id: int = 0
    """The organiser whose action queued the message, and who signs its email; 0 if none did."""

    @property
    def files(self) -> tuple[str, ...]:
        """The attachment references, each "document:<file id>" or "photo:<file id>"."""
        return tuple(self.document.split())

    @property
    def chart(self) -> Chart[str] | None:
        """The first chart, which is the only one that a message carries."""
        return next((block.chart for block in self.blocks if block.chart), None)

    @property
    def heading(self) -> RenderedBlock | None:
        """The first heading outside the aside, which names the screen."""
        for block in self.blocks:
            if block.kind == "heading" and not block.is_aside:
                return block
        return None

    @property
    def title(self) -> str:
        """The HTML of `heading`; "" if there is none."""
        heading = self.heading
        if heading is None:
            return ""
        return heading.html

    @property
    def status(self) -> tuple[RenderedBlock, ...]:
        """The blocks above the title, which report what was done."""
        if not self.title:
            return ()
        heading = self.heading
        return tuple(takewhile(lambda block: block is not heading, self.blocks))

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

    def on_page(self, page: int, page_count: int, row_count: int) -> RenderedScreen:
        """Return a copy at this page. Only the first is live, since a refresh returns to it."""
        live = "" if page else self.live
        return replace(self, page=page, page_count=page_count, row_count=row_count, live=live)

    def without_actions(self, targets: Collection[str]) -> RenderedScreen:
        """Return a copy without the actions whose callback data or URL is among `targets`.

        The blocks lose them too. The chat's `buttons` stay as they are.
        """
        if not targets:
            return self

        def keep(buttons: Iterable[RenderedButton]) -> tuple[RenderedButton, ...]:
            return tuple(button for button in buttons if button.target not in targets)

        blocks = tuple(replace(block, buttons=keep(block.buttons)) for block in self.blocks)
        return replace(self, actions=keep(self.actions), blocks=blocks)

    def as_permanent(self) -> RenderedScreen:
        """Return a copy whose buttons respond with a new message instead of replacing this one."""
        rows = [tuple(_mark_button(button) for button in row) for row in self.buttons]
        live = mark_permanent(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Serialise the screen as the body of an outbox message."""
        return _dump_json(self)

    def content_hash(self) -> str:
        """Return the hex SHA-256 of what a chat shows: the text and the buttons."""
        return hashlib.sha256(json.dumps([self.html, self.buttons]).encode()).hexdigest()

    @classmethod
    def from_json(cls, body: str) -> RenderedScreen:
        """Deserialise the body of an outbox message and mark it as permanent."""
        fields = json.loads(body)
        fields["buttons"] = tuple(_load_buttons(row) for row in fields["buttons"])
        fields["blocks"] = tuple(_load_block(block) for block in fields["blocks"])
        fields["actions"] = _load_buttons(fields["actions"])
        return cls(**fields).as_permanent()


def _mark_button(button: RenderedButton) -> RenderedButton:
    if not button.data:  # it opens a URL
        return button
    return button._replace(data=mark_permanent(button.data))


def _load_block(fields: dict[str, Any]) -> RenderedBlock:
    """Load a block. A stored one may lack the fields that have a default."""
    fields["rows"] = tuple(_load_row(row) for row in fields["rows"])
    fields["columns"] = tuple(fields["columns"])
    if fields["chart"] is not None:
        fields["chart"] = load_chart(fields["chart"])
    if fields["style"] is not None:
        fields["style"] = _load_style(fields["style"])
    if fields.get("totals") is not None:
        fields["totals"] = _load_row(fields["totals"])
    fields["lead"] = _load_lead(fields.get("lead"))
    fields["buttons"] = _load_buttons(fields.get("buttons", ()))
    fields["figures"] = tuple(RenderedFigure(*values) for values in fields.get("figures", ()))
    fields["column_styles"] = tuple(map(_load_column_style, fields.get("column_styles", ())))
    return RenderedBlock(**fields)


def _load_row(fields: dict[str, Any]) -> RenderedRow:
    fields["cells"] = tuple(fields["cells"])
    fields["buttons"] = _load_buttons(fields["buttons"])
    fields["styles"] = tuple(_load_style(style) for style in fields["styles"])
    if fields.get("status_style") is not None:
        fields["status_style"] = _load_style(fields["status_style"])
    fields["lead"] = _load_lead(fields.get("lead"))
    fields["span"] = tuple(fields.get("span", ()))
    fields["detail_links"] = tuple(fields.get("detail_links", ()))
    return RenderedRow(**fields)


def _load_lead(values: list[Any] | None) -> RenderedLead | None:
    if values is None:
        return None
    return RenderedLead(*values)


def _load_column_style(values: list[Any]) -> ColumnStyle:
    lead, *flags = values
    style = ColumnStyle(_load_lead(lead), *flags)
    return style._replace(options=_load_buttons(style.options))


def _load_style(values: list[Any]) -> Style:
    if not any(values):
        return _PLAIN_STYLE
    style = Style(*values)
    return style._replace(options=_load_buttons(style.options))


def _load_buttons(buttons: Iterable[Iterable[Any]]) -> tuple[RenderedButton, ...]:
    return tuple(RenderedButton(*values) for values in buttons)
