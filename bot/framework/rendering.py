"""Translates a `Screen` into a `RenderedScreen`, and splits its lists into pages.

Views return whole lists and all their buttons. For a chat, `chat_layout` does the work.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date
from typing import Any

from bot.framework.block_rendering import BlockRenderer
from bot.framework.block_text import list_lines
from bot.framework.callbacks import Callback, CallbackCodec
from bot.framework.chat_layout.message import ChatMessage
from bot.framework.i18n import Language, Translator, html_to_plain_text
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.framework.screen import (
    Aside,
    Block,
    Capitalised,
    Look,
    Meta,
    Options,
    Screen,
    Table,
    flatten_blocks,
    select_for_page,
)
from bot.lib.parsing.text import join_filled
from bot.lib.parsing.text_folding import fold_case
from bot.lib.plain_dataclasses import replace

_DEFAULT_ROWS_PER_PAGE = 25


@dataclass(frozen=True)
class Viewport:
    """The part of a screen that the user is looking at."""

    page: int = 0
    """The web page, counted from 0 through the rows of all tables. Past the end means the last."""
    start: int = 0
    """An item of the chat's page, counted from 0. Past the end means the last page."""
    rows_per_page: int = _DEFAULT_ROWS_PER_PAGE
    """The size of a web page. That of a chat is `MAX_ITEMS_PER_PAGE`."""
    more_count: int = 0
    """The number of buttons under "More" to show instead of the screen; 0 shows the screen."""
    query: str = ""
    """The words typed into a table's `search` field. Only rows that have them all are shown."""
    is_notice: bool = False
    """Whether a card is shown as a chat notice, which has no navigation unless it is live."""


FIRST_PAGE = Viewport()


@dataclass(frozen=True)
class Renderer:
    """Translates the texts of a screen and encodes its callbacks."""

    translator: Translator
    codec: CallbackCodec
    stamp: Callable[[Callback], str] = lambda _callback: ""
    """Returns the end of a button's data. `Context.renderer` sets it."""

    def render(
        self,
        screen: Screen,
        language: Language,
        viewport: Viewport = FIRST_PAGE,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
        today: date | None = None,
    ) -> RenderedScreen:
        """Render a screen for a chat, without the buttons and links that are not available.

        Dates within six months of `today` are written without their year.

        Raises:
            MissingTextError: If a locale key or variable is missing.
            ValueError: If a callback has no route or cannot be encoded.
        """
        parts = BlockRenderer(
            self.translator.for_chat(today), self.codec, language, is_available, self.stamp
        )
        message = ChatMessage(parts, screen, is_notice=viewport.is_notice)
        if viewport.more_count:
            return message.render_more(viewport.start, viewport.more_count)
        return message.render(viewport.start)

    def render_page(
        self,
        screen: Screen,
        language: Language,
        viewport: Viewport = FIRST_PAGE,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
    ) -> RenderedScreen:
        """Render a screen for the website, like `render`. Its `html` is only its words."""
        parts = BlockRenderer(self.translator, self.codec, language, is_available, self.stamp)
        rendered = _PageRendering(parts, viewport).render(screen.for_page())
        paragraphs = ["\n".join(list_lines(block)) for block in rendered.blocks]
        return replace(rendered, html=join_filled("\n\n", paragraphs))

    def render_message(
        self,
        screen: Screen,
        language: Language,
        *,
        today: date | None = None,
        sender_id: int = 0,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
    ) -> RenderedScreen:
        """Render a screen for the outbox, which may send it to a chat or as an email.

        Only an email shows the blocks and actions of such a message. It is read days later, so they
        have complete dates, and times with their zone. For `sender_id`, see `RenderedScreen`.
        """
        for_chat = self.render(screen, language, Viewport(is_notice=True), is_available, today)
        parts = BlockRenderer(
            self.translator.with_full_dates(), self.codec, language, is_available, self.stamp
        )
        for_email = _PageRendering(parts, FIRST_PAGE).render(_as_email(screen.for_page()))
        subject = self.translator.to_html(screen.email.subject, language)
        return replace(
            for_chat,
            blocks=for_email.blocks,
            actions=for_email.actions,
            email_subject=subject,
            is_email_signed=screen.email.is_signed,
            is_resent=screen.email.is_resent,
            language=language.value,
            sender_id=sender_id,
        )


def _as_email(screen: Screen) -> Screen:
    """Return the screen with the heading and the blocks of its email."""
    heading = screen.email.heading or screen.heading
    if heading is None:
        return screen
    heading = replace(heading, meta=[_under_label(fact) for fact in heading.meta])
    if screen.email.body is not None:
        options = screen.option_blocks
        body = [
            block for block in select_for_page(screen.email.body) if not isinstance(block, Options)
        ]
        return replace(screen, blocks=(heading, *body, *options))
    if screen.heading is None:
        return screen.prepend(heading)
    blocks = list(screen.blocks)
    blocks[blocks.index(screen.heading)] = heading
    return replace(screen, blocks=tuple(blocks))


def _under_label(fact: Meta) -> Meta:
    """Word a fact so that it goes on from its label, without a capital of its own."""
    if fact.email_text:
        return replace(fact, text=fact.email_text)
    if fact.label and isinstance(fact.text, Capitalised):
        return replace(fact, text=fact.text.text)
    return fact


@dataclass(frozen=True)
class _PageRendering:
    """The blocks of one page or email, with the arguments that all steps need."""

    parts: BlockRenderer
    viewport: Viewport

    def render(self, screen: Screen) -> RenderedScreen:
        if self.viewport.query:
            screen = replace(screen, blocks=tuple(map(self._narrow_to_query, screen.blocks)))
        tables = _list_paged_tables(screen)
        row_count = sum(len(table.items) for table in tables)
        pages = [range(row_count)]
        if row_count and screen.source:
            pages = self._split_into_pages(row_count, tables[-1].look)
        page = min(self.viewport.page, len(pages) - 1)
        frame = self.parts.frame(screen).on_page(page, len(pages), row_count)
        return replace(frame, blocks=tuple(self._blocks(screen, tables, pages[page])))

    def _narrow_to_query(self, block: Block) -> Block:
        """Keep those items of a table with a search field whose rows have all the typed words."""
        if not (isinstance(block, Table) and block.search):
            return block
        words = fold_case(self.viewport.query).split()
        found = []
        for item in block.items:
            row = self.parts.row(block.to_row(item))
            text = fold_case(html_to_plain_text(" ".join([*row.cells, row.status, row.group])))
            if all(word in text for word in words):
                found.append(item)
        return replace(block, items=found, totals=None)

    def _split_into_pages(self, row_count: int, look: Look) -> list[range]:
        """Return the positions on each page, counted through the rows of all tables.

        A thread is split from its end, so that the first page has the newest comments.
        """
        size = self.viewport.rows_per_page
        if look is Look.THREAD:
            return [range(max(end - size, 0), end) for end in range(row_count, 0, -size)]
        return [range(start, start + size) for start in range(0, row_count, size)]

    def _blocks(
        self, screen: Screen, paged_tables: list[Table[Any]], page: range
    ) -> list[RenderedBlock]:
        """Translate the blocks. Of the paged tables together, only the rows of `page` are kept."""
        blocks: list[RenderedBlock] = []
        earlier_row_count = 0
        for block, is_aside in _walk_blocks(screen):
            if not isinstance(block, Table):
                rendered = self.parts.block(block)
            elif any(block is table for table in paged_tables):
                first = max(page.start - earlier_row_count, 0)
                end = min(page.stop - earlier_row_count, len(block.items))
                earlier_row_count += len(block.items)
                if first >= end:
                    _drop_caption(blocks)
                    continue
                rendered = self.parts.table(block, range(first, end))
            elif block.items or block.filters or (block.search and self.viewport.query):
                rendered = self.parts.table(block, range(len(block.items)))
            else:
                continue
            if rendered is None:
                continue
            if is_aside:
                rendered = replace(rendered, is_aside=True)
            blocks.append(rendered)
        return blocks


def _list_paged_tables(screen: Screen) -> list[Table[Any]]:
    """Return the tables whose rows are split into pages. Each page has the whole aside."""
    tables = [block for block in screen.blocks if isinstance(block, Table) and block.items]
    return [table for table in tables if table.look is not Look.CLAUSES]


def _walk_blocks(screen: Screen) -> Iterator[tuple[Block, bool]]:
    """Yield each of `Screen.flat_blocks`, and whether it is part of the aside."""
    for block in screen.blocks:
        if isinstance(block, Aside):
            for inner_block in flatten_blocks(block.blocks):
                yield inner_block, True
        else:
            yield block, False


def _drop_caption(blocks: list[RenderedBlock]) -> None:
    """Remove the last block if it is a caption, whose table has no rows on this page."""
    headings = [block for block in blocks if block.kind == "heading"]
    if len(headings) > 1 and blocks[-1] is headings[-1]:
        blocks.pop()
