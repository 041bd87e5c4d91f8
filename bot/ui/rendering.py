"""Translates a `Screen`. The only place where lists are split into pages."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime
from math import ceil
from typing import Any

from bot.base.chart import Chart
from bot.ui import chat_layout
from bot.ui.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.ui.i18n import Language, Translator, html_to_plain_text
from bot.ui.rendered import (
    RenderedBlock,
    RenderedButton,
    RenderedRow,
    RenderedScreen,
    Style,
)
from bot.ui.screen import (
    Attachments,
    Bars,
    Block,
    Button,
    ButtonKind,
    Choice,
    Facts,
    Heading,
    Progress,
    Screen,
    ShortTime,
    Status,
    Table,
    Text,
    Value,
)

BUTTON_ROWS_PER_PAGE = 8
TEXT_ROWS_PER_PAGE = 30


@dataclass(frozen=True)
class Viewport:
    """The part of a screen that the user is looking at."""

    page: int = 0
    """Counted from 0 through the rows of all tables. A page past the end means the last one."""
    rows_per_page: int | None = None
    """None for as many as suit a chat."""
    more_count: int = 0
    """If not 0, render only this many buttons from under "More"."""


FIRST_PAGE = Viewport()


@dataclass(frozen=True)
class Renderer:
    """Translates the texts of a screen and encodes its callbacks."""

    translator: Translator
    codec: CallbackCodec

    def render(
        self,
        screen: Screen,
        language: Language,
        viewport: Viewport = FIRST_PAGE,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
    ) -> RenderedScreen:
        """Render a screen in a language, without the buttons and links that are not available.

        Raises:
            MissingTextError: If a locale key or variable is missing.
            ValueError: If a callback has no route or cannot be encoded.
        """
        rendering = _Rendering(self.translator, self.codec, language, viewport, is_available)
        return rendering.render(screen)


@dataclass(frozen=True)
class _Rendering:
    translator: Translator
    codec: CallbackCodec
    language: Language
    viewport: Viewport
    is_available: Callable[[Callback], bool]

    def render(self, screen: Screen) -> RenderedScreen:
        blocks = list(screen.blocks)
        tables = [block for block in blocks if isinstance(block, Table) and block.items]
        row_count = sum(len(table.items) for table in tables) or 1
        page_size = self._page_size(tables) if screen.source else row_count
        is_compact = any(table.chat_page_rows for table in tables)
        page_count = ceil(row_count / page_size)
        page = min(self.viewport.page, page_count - 1)
        files = [block.references for block in blocks if isinstance(block, Attachments)]
        rendered = RenderedScreen(
            html="",
            alert=self._plain_text(screen.alert),
            document=" ".join(files),
            live=self._encode(screen.live),
            blocks=tuple(self._blocks(blocks, page * page_size, (page + 1) * page_size)),
            actions=self._buttons(screen.buttons),
            source=self._encode(screen.source),
            page=page,
            page_count=page_count,
            calendar=screen.calendar,
        )
        return self._with_chat_layout(rendered, is_compact=is_compact)

    def _page_size(self, tables: list[Table[Any]]) -> int:
        if self.viewport.rows_per_page:
            return self.viewport.rows_per_page
        rows = (table.to_row(item) for table in tables for item in table.items[:TEXT_ROWS_PER_PAGE])
        if not any(row.link or row.buttons for row in rows):
            return TEXT_ROWS_PER_PAGE
        return min(table.chat_page_rows or BUTTON_ROWS_PER_PAGE for table in tables)

    def _blocks(self, blocks: list[Block], start: int, end: int) -> Iterator[RenderedBlock]:
        """Translate the blocks, keeping the rows from `start` to `end` of all tables together."""
        for block in blocks:
            match block:
                case Heading():
                    yield RenderedBlock("heading", self._html(block.text))
                case Text() | Progress():
                    yield RenderedBlock("text", self._html(block), style=_style(block))
                case Facts():
                    facts = tuple(
                        self._row(Text(key), value)
                        for key, value in block.values.items()
                        if value is not None
                    )
                    yield RenderedBlock("facts", rows=facts)
                case Bars():
                    yield RenderedBlock("bars", rows=tuple(map(self._row, block.items)))
                case Chart():
                    yield RenderedBlock("chart", chart=block.translate(self._plain_text))
                case Table():
                    if positions := range(max(start, 0), min(end, len(block.items))):
                        yield self._table(block, positions)
                    start, end = start - len(block.items), end - len(block.items)

    def _table(self, table: Table[Any], positions: range) -> RenderedBlock:
        rows = []
        for position in positions:
            row = table.to_row(table.items[position])
            cells, buttons = self._row(row.title, *row.details), self._buttons(row.buttons)
            link = self._encode(row.link) if row.link and self.is_available(row.link) else ""
            rows.append(replace(cells, number=position + 1, link=link, buttons=buttons))
        return RenderedBlock(
            "table",
            self._html(table.caption),
            tuple(rows),
            tuple(self._plain_text(Text(key)) for key in table.columns),
            table.main_columns,
            table.is_numbered,
        )

    def _row(self, *values: Value) -> RenderedRow:
        return RenderedRow(
            tuple(map(self._html, values)), styles=tuple(map(self._cell_style, values))
        )

    def _cell_style(self, value: Value) -> Style:
        if isinstance(value, Choice):
            style = _style(value.text)._replace(options=self._buttons(value.options))
            if value.date_button:
                options = self._buttons([value.date_button])
                return style._replace(options=options, field_date=str(value.text))
            return style
        return _style(value)

    def _with_chat_layout(self, rendered: RenderedScreen, *, is_compact: bool) -> RenderedScreen:
        """Fill in `html` and `buttons`, adding "More" and the buttons that turn pages.

        Args:
            is_compact: The rows of the list count among the six; see `Table.chat_page_rows`.
        """
        source, page, more_count = rendered.source, rendered.page, self.viewport.more_count
        html, keyboard = chat_layout.lay_out_blocks(rendered.blocks)
        actions, taken_rows = rendered.actions, len(keyboard) if is_compact else 0
        overflow = chat_layout.find_overflow(actions, more_count, taken_rows) if source else []
        if overflow and more_count:
            overflow += self._buttons([Button(Text("form-back"), ShowPage(page, source)).as_back()])
            return RenderedScreen("", tuple(chat_layout.lay_out_buttons(overflow)))

        visible = [button for button in actions if button not in overflow]
        if overflow:
            more = Button(Text("more-button"), ShowMoreButtons(len(overflow), source))
            visible += self._buttons([more])
        if rendered.page_count > 1:
            position = Text.of("page-position", page=page + 1, total=rendered.page_count)
            html += f"\n\n{self._html(position)}"
        rows = chat_layout.lay_out_buttons(visible)
        if is_compact and sum(button.kind == ButtonKind.BACK for button in visible) == 1:
            arrows = self._page_buttons(rendered, "page-earlier-arrow", "page-later-arrow")
            rows[-1] = chat_layout.surround_back(rows[-1], arrows, page)
        else:
            turns = self._page_buttons(rendered, "page-earlier", "page-later")
            keyboard += chat_layout.wrap_buttons(turns)
        return replace(rendered, html=html, buttons=(*keyboard, *rows))

    def _page_buttons(
        self, rendered: RenderedScreen, earlier_key: str, later_key: str
    ) -> tuple[RenderedButton, ...]:
        return self._buttons(
            Button(Text(key), ShowPage(number, rendered.source))
            for key, number in ((earlier_key, rendered.page - 1), (later_key, rendered.page + 1))
            if 0 <= number < rendered.page_count
        )

    def _buttons(self, buttons: Iterable[Button]) -> tuple[RenderedButton, ...]:
        return tuple(
            RenderedButton(
                self._plain_text(button.label),
                self._encode(button.callback),
                button.url,
                button.kind,
                button.is_chosen,
            )
            for button in buttons
            if button.callback is None or self.is_available(button.callback)
        )

    def _html(self, value: Value) -> str:
        return "" if value is None else self.translator.to_html(value, self.language)

    def _plain_text(self, value: Value) -> str:
        return "" if value is None else html_to_plain_text(self._html(value))

    def _encode(self, callback: Callback | None) -> str:
        return self.codec.encode(callback) if callback else ""


def _style(value: Value) -> Style:
    if isinstance(value, Status):
        return Style(value.tone)
    if isinstance(value, Progress):
        return Style("progress", value.done, value.total)
    is_short_date = isinstance(value, date | ShortTime) and not isinstance(value, datetime)
    return Style("date" if is_short_date else "")
