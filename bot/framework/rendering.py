"""Translates a `Screen` into a `RenderedScreen`, and splits its lists into pages.

Views return whole lists and all their buttons; no other module pages them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from html import escape
from typing import Any

from bot.framework import chat_layout
from bot.framework.block_rendering import BlockRenderer
from bot.framework.block_text import lay_out_hints
from bot.framework.callbacks import Callback, CallbackCodec, ShowMoreButtons, ShowPage
from bot.framework.chat_layout import MAX_ITEMS_PER_PAGE, MAX_ROWS
from bot.framework.i18n import Language, Translator, html_to_plain_text
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.screen import (
    Aside,
    Attachments,
    Block,
    Button,
    ButtonKind,
    Capitalised,
    Look,
    Meta,
    Options,
    Row,
    Screen,
    Table,
    Text,
)
from bot.lib.parsing.text import utf16_length
from bot.lib.parsing.text_folding import fold_case

_COMMENT_UNITS_PER_ROW = 400
"""In UTF-16 units. A chat page has at most five rows, and its message 4,096 units."""


@dataclass(frozen=True)
class Viewport:
    """The part of a screen that the user is looking at."""

    page: int = 0
    """The page, counted from 0 through the rows of all tables. One past the end means the last."""
    rows_per_page: int | None = None
    """The size of a page; None for as many rows as suit a chat."""
    more_count: int = 0
    """The number of buttons under "More" to show instead of the screen; 0 shows the screen."""
    query: str = ""
    """The words typed into a table's `search` field. Only rows that have them all are shown."""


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
        parts = BlockRenderer(self.translator, self.codec, language, is_available)
        return _Rendering(parts, self.page_url, viewport).render(screen)

    def render_message(
        self,
        screen: Screen,
        language: Language,
        *,
        sender_id: int = 0,
        is_available: Callable[[Callback], bool] = lambda _callback: True,
    ) -> RenderedScreen:
        """Render a screen for the outbox, which may send it to a chat or as an email.

        Only an email shows the blocks and actions of such a message. It is read days later, so they
        have complete dates, and times with their zone. For `sender_id`, see `RenderedScreen`.
        """
        for_chat = self.render(screen, language, is_available=is_available)
        parts = BlockRenderer(self.translator.with_full_dates(), self.codec, language, is_available)
        rendering = _Rendering(parts, self.page_url, FIRST_PAGE)
        for_email = rendering.render_blocks(_as_email(screen))
        subject = ""
        if screen.email_subject:
            subject = self.translator.to_html(screen.email_subject, language)
        return replace(
            for_chat,
            blocks=for_email.blocks,
            actions=for_email.actions,
            email_subject=subject,
            is_email_signed=screen.is_email_signed,
            is_resent=screen.is_resent,
            language=language.value,
            sender_id=sender_id,
        )


def _as_email(screen: Screen) -> Screen:
    """Return the screen with the heading and the blocks of its email."""
    heading = screen.email_heading or screen.heading
    if heading is None:
        return screen
    heading = replace(heading, meta=[_under_label(fact) for fact in heading.meta])
    if screen.email_body is not None:
        options = [block for block in screen.blocks if isinstance(block, Options)]
        body = [block for block in screen.email_body if not isinstance(block, Options)]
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
class _Rendering:
    """One call of `Renderer.render`, with the arguments that all its steps need."""

    parts: BlockRenderer
    page_url: Callable[[str], str] | None
    viewport: Viewport

    def render(self, screen: Screen) -> RenderedScreen:
        if self.viewport.rows_per_page is None:
            screen = replace(screen, blocks=tuple(map(_for_chat, screen.blocks)))
        rendered = self.render_blocks(screen)
        if rendered.source and self.viewport.more_count:
            more_screen = self._more_screen(rendered)
            if more_screen is not None:
                return more_screen
        return self._with_chat_layout(rendered, screen.more_label)

    def render_blocks(self, screen: Screen) -> RenderedScreen:
        """Render everything but the chat's text and keyboard."""
        if self.viewport.query:
            screen = replace(screen, blocks=tuple(map(self._narrow_to_query, screen.blocks)))
        tables = self._list_paged_tables(screen)
        actions = self._actions(screen)
        pages = self._split_into_pages(tables, actions, has_source=screen.source is not None)
        page = min(self.viewport.page, len(pages) - 1)
        files = [block.references for block in screen.flat_blocks if isinstance(block, Attachments)]
        live = screen.live
        if page > 0:  # a refresh would return to the first page
            live = None
        return RenderedScreen(
            html="",
            alert=self.parts.plain_text(screen.alert),
            document=" ".join(files),
            live=self.parts.encode(live),
            blocks=tuple(self._blocks(screen, tables, pages[page])),
            actions=actions,
            source=self.parts.encode(screen.source),
            page=page,
            page_count=len(pages),
            calendar=screen.calendar,
            row_count=sum(len(table.items) for table in tables),
        )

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

    def _list_paged_tables(self, screen: Screen) -> list[Table[Any]]:
        """Return the tables whose rows are split into pages. Each web page has the whole aside."""
        blocks: Sequence[Block] = screen.flat_blocks
        if self.viewport.rows_per_page:
            blocks = screen.blocks
        tables = [block for block in blocks if isinstance(block, Table) and block.items]
        return [table for table in tables if table.look is not Look.CLAUSES]

    def _actions(self, screen: Screen) -> tuple[RenderedButton, ...]:
        block_targets = [(button.callback, button.url) for button in screen.block_buttons]
        actions = []
        for button in screen.actions:
            is_in_block = (button.callback, button.url) in block_targets
            if button.kind is ButtonKind.TAB and button in screen.buttons:
                is_in_block = False  # a tab stays one, though a filter leads to the same list
            for action in self.parts.buttons([button]):
                actions.append(action._replace(is_in_block=is_in_block))
        return tuple(actions)

    def _split_into_pages(
        self, tables: list[Table[Any]], actions: tuple[RenderedButton, ...], *, has_source: bool
    ) -> list[range]:
        """Return the positions on each page, counted through the rows of all tables.

        A thread is split from its end, so that the first page has the newest comments.
        """
        count = sum(len(table.items) for table in tables)
        if not (count and has_source):
            return [range(count)]
        if tables[-1].look is not Look.THREAD:
            return self._fill_pages(tables, actions)
        backwards = [replace(table, items=table.items[::-1]) for table in reversed(tables)]
        pages = self._fill_pages(backwards, actions)
        return [range(max(count - page.stop, 0), count - page.start) for page in pages]

    def _fill_pages(
        self, tables: list[Table[Any]], actions: tuple[RenderedButton, ...]
    ) -> list[range]:
        page_size = self.viewport.rows_per_page
        if page_size:
            count = sum(len(table.items) for table in tables)
            return [range(start, start + page_size) for start in range(0, count, page_size)]
        heights = []
        for table in tables:
            heights += _estimate_heights(table)
        min_rows = min(table.min_chat_rows for table in tables)
        chat_actions = _list_chat_actions(actions)
        return chat_layout.split_into_pages(heights, chat_actions, min(min_rows, sum(heights)))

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

    def _with_chat_layout(
        self, rendered: RenderedScreen, more_label: Text | None
    ) -> RenderedScreen:
        """Fill in `html` and `buttons`, adding "More" and the buttons that turn pages."""
        actions = _list_chat_actions(rendered.actions)
        is_paged = rendered.page_count > 1
        blocks = _name_current_tab(rendered)
        if hints := lay_out_hints([action for action in actions if not action.is_in_block]):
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

        earlier_page = rendered.page - 1
        later_page = rendered.page + 1
        if _is_thread(rendered):
            earlier_page = rendered.page + 1
            later_page = rendered.page - 1
        action_rows = chat_layout.lay_out_buttons(
            [action for action in actions if action not in overflow],
            self._more_button(len(overflow), rendered.source, more_label),
            self._page_button(rendered, Text("page-earlier-arrow"), earlier_page),
            self._page_button(rendered, Text("page-later-arrow"), later_page),
        )
        if is_paged:
            html += f"\n\n{self._page_footer(rendered)}"
        return replace(
            rendered, html=html, buttons=chat_layout.join_rows(blocks, list_rows, action_rows)
        )

    def _more_screen(self, rendered: RenderedScreen) -> RenderedScreen | None:
        """Return the buttons under "More", with a further "More" if needed; None if none is."""
        movable = chat_layout.list_movable(_list_chat_actions(rendered.actions))
        hidden = movable[-self.viewport.more_count :]
        back = Button(Text("form-back"), ShowPage(rendered.page, rendered.source)).as_back()
        back_button = self.parts.buttons([back])
        for count in range(len(hidden), 0, -1):
            more = self._more_button(len(hidden) - count, rendered.source)
            rows = chat_layout.lay_out_buttons([*hidden[:count], *back_button], more)
            if len(rows) <= MAX_ROWS:
                return RenderedScreen("", tuple(rows))
        return None

    def _more_button(
        self, count: int, source: str, label: Text | None = None
    ) -> tuple[RenderedButton, ...]:
        """Return the button that shows `count` hidden ones; () if there are none."""
        if count == 0:
            return ()
        more = Button(label or Text("more-button"), ShowMoreButtons(count, source)).as_back()
        return self.parts.buttons([more])

    def _page_button(
        self, rendered: RenderedScreen, label: Text, page: int
    ) -> tuple[RenderedButton, ...]:
        """Return the button that turns to a page; () if there is no such page."""
        if not 0 <= page < rendered.page_count:
            return ()
        return self.parts.buttons([Button(label, ShowPage(page, rendered.source))])

    def _page_footer(self, rendered: RenderedScreen) -> str:
        """Return the HTML of "Page 1 of 5", with a link to the website if there is one."""
        number = rendered.page + 1
        if _is_thread(rendered):
            number = rendered.page_count - rendered.page
        position = Text.of("page-position", page=number, total=rendered.page_count)
        if self.page_url is None:
            return self.parts.html(position)
        url = escape(self.page_url(rendered.source))
        label = self.parts.html(Text("page-whole-list"))
        return f'{self.parts.html(position)} · <a href="{url}">{label}</a>'


def _is_thread(rendered: RenderedScreen) -> bool:
    """Return whether the pages run from the newest rows back. A chat numbers them the other way."""
    return any(block.look == Look.THREAD for block in rendered.blocks)


def _for_chat(block: Block) -> Block:
    if isinstance(block, Table) and block.in_chat is not None:
        return block.in_chat
    if isinstance(block, Aside):
        return Aside(*map(_for_chat, block.blocks))
    return block


def _walk_blocks(screen: Screen) -> Iterator[tuple[Block, bool]]:
    """Yield each of `Screen.flat_blocks`, and whether it is part of the aside."""
    for block in screen.blocks:
        if isinstance(block, Aside):
            for inner_block in block.blocks:
                yield inner_block, True
        else:
            yield block, False


def _drop_caption(blocks: list[RenderedBlock]) -> None:
    """Remove the last block if it is a caption, whose table has no rows on this page."""
    headings = [block for block in blocks if block.kind == "heading"]
    if len(headings) > 1 and blocks[-1] is headings[-1]:
        blocks.pop()


def _name_current_tab(rendered: RenderedScreen) -> list[RenderedBlock]:
    """Return the blocks with the tab added to the title, as in "Decisions · Minutes"."""
    blocks = list(rendered.blocks)
    heading = rendered.heading
    for action in rendered.actions:
        is_current_tab = action.kind == ButtonKind.TAB and action.is_chosen
        if not heading or not is_current_tab or action.is_in_block:
            continue
        if not html_to_plain_text(heading.html).startswith(action.label.removesuffix("…")):
            title = f"{heading.html} · {escape(action.label, quote=False)}"
            blocks[len(rendered.status)] = replace(heading, html=title)
    return blocks


def _list_chat_actions(actions: Sequence[RenderedButton]) -> list[RenderedButton]:
    """Leave out the current tab and filter, and add each count to its label."""
    chat_actions = []
    for action in actions:
        is_rare_filter = action.kind == ButtonKind.RARE and action.is_in_block
        if action.is_chosen and (action.kind == ButtonKind.TAB or is_rare_filter):
            continue
        if action.item_count:
            chat_actions.append(action._replace(label=f"{action.label} · {action.item_count}"))
        else:
            chat_actions.append(action)
    return chat_actions


def _estimate_heights(table: Table[Any]) -> list[int]:
    """Return the most keyboard rows that each item needs.

    Building a row may cost queries, so only the first ones are built. The rest are assumed to be as
    high as the highest of those.
    """
    if table.look is Look.THREAD:
        return [_estimate_comment_height(table.to_row(item)) for item in table.items]
    if table.to_row(table.items[0]).link:
        return [1] * len(table.items)
    heights = []
    for item in table.items[:MAX_ITEMS_PER_PAGE]:
        row = table.to_row(item)
        if row.link or row.has_short_buttons:
            heights.append(1)
        else:
            heights.append(len(row.buttons))
    unmeasured_count = len(table.items) - len(heights)
    return heights + [max(heights)] * unmeasured_count


def _estimate_comment_height(row: Row) -> int:
    """Count a long comment as several rows, so that a page of them fits one chat message."""
    height = 1
    comment = row.details[-1]
    if isinstance(comment, str):
        height += utf16_length(comment) // _COMMENT_UNITS_PER_ROW
    return max(height, len(row.buttons))
