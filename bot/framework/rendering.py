"""Translates a `Screen` into a `RenderedScreen`, and splits its lists into pages.

Views return whole lists and all their buttons; no other module pages them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime
from html import escape
from typing import Any

from bot.framework import chat_layout
from bot.framework.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.chat_layout import MAX_ITEMS_PER_PAGE, MAX_ROWS
from bot.framework.i18n import Language, Translator, html_to_plain_text
from bot.framework.rendered import (
    RenderedBlock,
    RenderedButton,
    RenderedRow,
    RenderedScreen,
    Style,
)
from bot.framework.screen import (
    Attachments,
    Bars,
    Block,
    Button,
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
from bot.lib.chart import Chart


@dataclass(frozen=True)
class Viewport:
    """The part of a screen that the user is looking at."""

    page: int = 0
    """The page, counted from 0 through the rows of all tables. One past the end means the last."""
    rows_per_page: int | None = None
    """The size of a page; None for as many rows as suit a chat."""
    more_count: int = 0
    """The number of buttons under "More" to show instead of the screen; 0 shows the screen."""


FIRST_PAGE = Viewport()


@dataclass(frozen=True)
class Renderer:
    """Translates the texts of a screen and encodes its callbacks."""

    translator: Translator
    codec: CallbackCodec
    page_url: Callable[[str], str] | None = None
    """Returns the website's address for encoded callback data; None if there is no website."""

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
        rendering = _Rendering(
            self.translator, self.codec, self.page_url, language, viewport, is_available
        )
        return rendering.render(screen)


@dataclass(frozen=True)
class _Rendering:
    """One call of `Renderer.render`, with the arguments that all its steps need."""

    translator: Translator
    codec: CallbackCodec
    page_url: Callable[[str], str] | None
    language: Language
    viewport: Viewport
    is_available: Callable[[Callback], bool]

    def render(self, screen: Screen) -> RenderedScreen:
        blocks = list(screen.blocks)
        tables = [block for block in blocks if isinstance(block, Table) and block.items]
        actions = self._buttons(screen.buttons)
        pages = self._split_into_pages(tables, actions, has_source=screen.source is not None)
        page = min(self.viewport.page, len(pages) - 1)
        files = [block.references for block in blocks if isinstance(block, Attachments)]
        live = screen.live
        if page > 0:  # a refresh would return to the first page
            live = None
        rendered = RenderedScreen(
            html="",
            alert=self._plain_text(screen.alert),
            document=" ".join(files),
            live=self._encode(live),
            blocks=tuple(self._blocks(blocks, pages[page].start, pages[page].stop)),
            actions=actions,
            source=self._encode(screen.source),
            page=page,
            page_count=len(pages),
            calendar=screen.calendar,
        )
        if rendered.source and self.viewport.more_count:
            more_screen = self._more_screen(rendered)
            if more_screen is not None:
                return more_screen
        return self._with_chat_layout(rendered)

    def _split_into_pages(
        self, tables: list[Table[Any]], actions: tuple[RenderedButton, ...], *, has_source: bool
    ) -> list[range]:
        """Return the positions on each page, counted through the rows of all tables."""
        count = sum(len(table.items) for table in tables)
        if not (count and has_source):
            return [range(count)]
        page_size = self.viewport.rows_per_page
        if page_size:
            return [range(start, start + page_size) for start in range(0, count, page_size)]
        heights = []
        for table in tables:
            heights += _estimate_heights(table)
        min_rows = min(table.min_chat_rows for table in tables)
        return chat_layout.split_into_pages(heights, actions, min(min_rows, sum(heights)))

    def _blocks(self, blocks: list[Block], start: int, end: int) -> Iterator[RenderedBlock]:
        """Translate the blocks, keeping the rows from `start` to `end` of all tables together."""
        for block in blocks:
            match block:
                case Heading():
                    yield RenderedBlock("heading", self._html(block.text))
                case Text() | Progress():
                    yield RenderedBlock("text", self._html(block), style=_style(block))
                case Facts():
                    yield self._facts(block)
                case Bars():
                    yield RenderedBlock("bars", rows=tuple(map(self._row, block.items)))
                case Chart():
                    yield RenderedBlock("chart", chart=block.translate(self._plain_text))
                case Table():
                    positions = range(max(start, 0), min(end, len(block.items)))
                    if positions:
                        yield self._table(block, positions)
                    # Count from the first row of the next table.
                    start -= len(block.items)
                    end -= len(block.items)

    def _facts(self, facts: Facts) -> RenderedBlock:
        rows = []
        for label_key, value in facts.values.items():
            if value is not None:
                rows.append(self._row(Text(label_key), value))
        return RenderedBlock("facts", rows=tuple(rows))

    def _table(self, table: Table[Any], positions: range) -> RenderedBlock:
        rows = []
        for position in positions:
            row = table.to_row(table.items[position])
            cells = self._row(row.title, *row.details)
            buttons = self._buttons(row.buttons)
            link = ""
            if row.link and self.is_available(row.link):
                link = self._encode(row.link)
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
        cells = tuple(self._html(value) for value in values)
        styles = tuple(self._cell_style(value) for value in values)
        return RenderedRow(cells, styles=styles)

    def _cell_style(self, value: Value) -> Style:
        if not isinstance(value, Choice):
            return _style(value)
        style = _style(value.text)
        if value.date_button:
            options = self._buttons([value.date_button])
            return style._replace(options=options, field_date=str(value.text))
        return style._replace(options=self._buttons(value.options))

    def _with_chat_layout(self, rendered: RenderedScreen) -> RenderedScreen:
        """Fill in `html` and `buttons`, adding "More" and the buttons that turn pages."""
        actions = rendered.actions
        is_paged = rendered.page_count > 1
        blocks = list(rendered.blocks)
        if hints := chat_layout.lay_out_hints(actions):
            # The last block stays next to the buttons: a ballot with many puts its question there.
            blocks.insert(-1, RenderedBlock("text", hints))
        if rendered.source:
            html, list_rows = chat_layout.lay_out_blocks(blocks, MAX_ROWS)
            overflow = chat_layout.find_overflow(actions, len(list_rows), is_paged=is_paged)
        else:
            # "More" needs a source. So all buttons stay, and the list gets the remaining rows.
            counted_actions = [action for action in actions if not action.is_ballot_option]
            free_rows = MAX_ROWS - chat_layout.count_rows(counted_actions)
            html, list_rows = chat_layout.lay_out_blocks(blocks, free_rows)
            overflow = []

        action_rows = chat_layout.lay_out_buttons(
            [action for action in actions if action not in overflow],
            self._more_button(len(overflow), rendered.source),
            self._page_button(rendered, Text("page-earlier-arrow"), rendered.page - 1),
            self._page_button(rendered, Text("page-later-arrow"), rendered.page + 1),
        )
        if is_paged:
            html += f"\n\n{self._page_footer(rendered)}"
        return replace(rendered, html=html, buttons=(*list_rows, *action_rows))

    def _more_screen(self, rendered: RenderedScreen) -> RenderedScreen | None:
        """Return the buttons under "More", with a further "More" if needed; None if none is."""
        hidden = chat_layout.list_movable(rendered.actions)[-self.viewport.more_count :]
        back = Button(Text("form-back"), ShowPage(rendered.page, rendered.source)).as_back()
        back_button = self._buttons([back])
        for count in range(len(hidden), 0, -1):
            more = self._more_button(len(hidden) - count, rendered.source)
            rows = chat_layout.lay_out_buttons([*hidden[:count], *back_button], more)
            if len(rows) <= MAX_ROWS:
                return RenderedScreen("", tuple(rows))
        return None

    def _more_button(self, count: int, source: str) -> tuple[RenderedButton, ...]:
        """Return the button that shows `count` hidden ones; () if there are none."""
        if count == 0:
            return ()
        more = Button(Text("more-button"), ShowMoreButtons(count, source)).as_back()
        return self._buttons([more])

    def _page_button(
        self, rendered: RenderedScreen, label: Text, page: int
    ) -> tuple[RenderedButton, ...]:
        """Return the button that turns to a page; () if there is no such page."""
        if not 0 <= page < rendered.page_count:
            return ()
        return self._buttons([Button(label, ShowPage(page, rendered.source))])

    def _page_footer(self, rendered: RenderedScreen) -> str:
        """Return the HTML of "Page 1 of 5", with a link to the website if there is one."""
        position = Text.of("page-position", page=rendered.page + 1, total=rendered.page_count)
        if self.page_url is None:
            return self._html(position)
        url = escape(self.page_url(rendered.source))
        label = self._html(Text("page-whole-list"))
        return f'{self._html(position)} · <a href="{url}">{label}</a>'

    def _buttons(self, buttons: Iterable[Button]) -> tuple[RenderedButton, ...]:
        """Translate and encode those of the buttons that are available."""
        rendered = []
        for button in buttons:
            if button.callback is None or self.is_available(button.callback):
                rendered.append(self._button(button))
        return tuple(rendered)

    def _button(self, button: Button) -> RenderedButton:
        return RenderedButton(
            self._plain_text(button.label),
            self._encode(button.callback),
            button.url,
            button.kind,
            button.is_chosen,
            button.is_ballot_option,
            self._plain_text(button.hint),
        )

    def _html(self, value: Value) -> str:
        if value is None:
            return ""
        return self.translator.to_html(value, self.language)

    def _plain_text(self, value: Value) -> str:
        return html_to_plain_text(self._html(value))

    def _encode(self, callback: Callback | None) -> str:
        if callback is None:
            return ""
        return self.codec.encode(callback)


def _estimate_heights(table: Table[Any]) -> list[int]:
    """Return the most keyboard rows that each item needs.

    Building a row may cost queries, so only the first ones are built. The rest are assumed to be as
    high as the highest of those.
    """
    if table.to_row(table.items[0]).link:
        return [1] * len(table.items)
    heights = []
    for item in table.items[:MAX_ITEMS_PER_PAGE]:
        row = table.to_row(item)
        if row.link:
            heights.append(1)
        else:
            heights.append(len(row.buttons))
    unmeasured_count = len(table.items) - len(heights)
    return heights + [max(heights)] * unmeasured_count


def _style(value: Value) -> Style:
    if isinstance(value, Status):
        return Style(value.tone)
    if isinstance(value, Progress):
        return Style("progress", value.done, value.total)
    if isinstance(value, date | ShortTime) and not isinstance(value, datetime):
        return Style("date")
    return Style("")
