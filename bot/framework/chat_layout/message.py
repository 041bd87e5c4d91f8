"""Puts the text, the page of a list and the keyboard together as one chat message."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from bot.framework.block_rendering import BlockRenderer
from bot.framework.callbacks import Callback, ShowMoreButtons, ShowPage
from bot.framework.chat_layout.keyboard import compose_keyboard, fill_rows
from bot.framework.chat_layout.lists import has_buttons, list_keyboard
from bot.framework.chat_layout.pages import PagedLists
from bot.framework.chat_layout.paragraphs import Paragraph, describe_options, list_paragraphs
from bot.framework.chat_layout.text import add_no_break_spaces, write_text
from bot.framework.i18n import escape_user_text, html_to_plain_text
from bot.framework.rendered import ButtonRow, RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ButtonKind,
    Group,
    Look,
    Marker,
    Placement,
    Quoted,
    Screen,
    Table,
    Text,
)
from bot.lib.plain_dataclasses import replace

_MAX_ROWS_UNDER_MORE = 8
_FIRST_SENTENCE = re.compile(r"^[^<\n]*?[^\s<]{3}[.?!](?=\s|$)")
_TOP_LEVEL = RenderedBlock("text")


class ChatMessage:
    """The layout of one screen in one language."""

    def __init__(self, parts: BlockRenderer, screen: Screen, *, is_notice: bool) -> None:
        """Translate all but the rows of its lists. For `is_notice`, see `Viewport`."""
        self._parts = parts
        self._screen = screen.for_chat()
        if screen.file:  # it arrives below the card that asked for it, which needs no way back
            self._screen = self._screen.keep_buttons(lambda each: each.kind is not ButtonKind.BACK)
        self._frame = parts.frame(self._screen)
        self._keyboard = compose_keyboard(
            self._frame.actions,
            can_hide=screen.source is not None,
            is_notice=is_notice and screen.live is None,
        )
        self._lists = self._translate_blocks()

    def _translate_blocks(self) -> PagedLists:
        blocks: list[RenderedBlock] = []
        tables: dict[int, Table[Any]] = {}
        for block, place in _walk(self._screen.blocks, _TOP_LEVEL):
            if not isinstance(block, Table):
                rendered = self._parts.block(block)
            elif self._is_paged(block, place):
                tables[len(blocks)] = block
                rendered = self._parts.table(block, ())
            else:
                rendered = self._parts.table(block, range(len(block.items)))
            if rendered is not None:
                blocks.append(
                    replace(
                        rendered,
                        placement=place.placement,
                        is_aside=place.is_aside,
                        is_quoted=place.is_quoted,
                    )
                )
        blocks = self._name_current_tab(blocks)
        return PagedLists(self._parts, blocks, tables, can_turn=bool(self._frame.source))

    def _is_paged(self, table: Table[Any], place: RenderedBlock) -> bool:
        if not table.items or table.look is Look.CLAUSES:
            return False
        return place == _TOP_LEVEL or has_buttons(self._parts.row(table.to_row(table.items[0])))

    def _name_current_tab(self, blocks: list[RenderedBlock]) -> list[RenderedBlock]:
        """Add the tab to the title, as in "Decisions · Minutes". The first tab needs no name."""
        heading = replace(self._frame, blocks=tuple(blocks)).heading
        tabs = [button for button in self._screen.buttons if button.kind is ButtonKind.TAB]
        for tab in self._parts.buttons(tabs[1:]):
            if heading and tab.is_chosen and tab.label not in html_to_plain_text(heading.html):
                title = f"{heading.html} · {escape_user_text(tab.label)}"
                blocks[blocks.index(heading)] = replace(heading, html=title)
        return blocks

    def render(self, start: int) -> RenderedScreen:
        """Lay out the page that has this item; see `Viewport.start`."""
        page = min(start // self._lists.page_size, self._lists.page_count - 1)
        blocks = tuple(self._lists.list_blocks(page))
        rows = self._list_rows(blocks, page)
        html = self._write(blocks, self._describe_page(page))
        return replace(
            self._frame.on_page(page, self._lists.page_count, len(self._lists.items)),
            html=add_no_break_spaces(html),
            buttons=tuple(rows),
            blocks=blocks,
        )

    def render_more(self, start: int, count: int) -> RenderedScreen:
        """Return the last `count` buttons under "More"; the page itself if there are none now."""
        hidden = self._keyboard.hidden[-count:]
        if not hidden:
            return self.render(start)
        rows = fill_rows(hidden)[:_MAX_ROWS_UNDER_MORE]
        back = self._button(Text("form-back"), ShowPage(start, self._frame.source))
        more = self._more_button(len(hidden) - sum(map(len, rows)))
        return RenderedScreen("", (*rows, (*back, *more)))

    def _describe_page(self, page: int) -> str:
        """Return "Page 2 of 3"; "" for the only page."""
        total = self._lists.page_count
        if total == 1:
            return ""
        number = total - page if self._lists.is_thread else page + 1
        return self._parts.html(Text.of("page-position", page=number, total=total))

    def _write(self, blocks: Sequence[RenderedBlock], position: str) -> str:
        paragraphs = list_paragraphs(blocks)
        if not paragraphs:  # only the pressed message's buttons change
            return ""
        marker = self._screen.marker
        if self._screen.is_refusal and not self._screen.alert:
            marker = Marker.ERROR
            reason = _FIRST_SENTENCE.sub(r"<b>\g<0></b>", paragraphs[0].html)
            paragraphs[0] = replace(paragraphs[0], html=reason)
        if marker:
            paragraphs[0] = replace(paragraphs[0], html=f"{marker} {paragraphs[0].html}")
        if position and paragraphs[-1].placement == Placement.CLOSING:
            prompt = paragraphs.pop().html
            position = f"{prompt} {position}." if "<b>" in prompt else f"{position}. {prompt}"
        paragraphs.append(Paragraph(position, Placement.CLOSING))
        paragraphs += describe_options(self._frame.actions, self._keyboard.numbered_options)
        return write_text(paragraphs, self._parts.html(Text("fold-caption")))

    def _list_rows(self, blocks: Sequence[RenderedBlock], page: int) -> list[ButtonRow]:
        """Return the keyboard. A list's numbers come first, unless it is only background."""
        step = -1 if self._lists.is_thread else 1
        earlier = self._page_button(Text("page-earlier-arrow"), page - step)
        later = self._page_button(Text("page-later-arrow"), page + step)
        exits = (*self._keyboard.exits, *self._more_button(len(self._keyboard.hidden)))
        if self._screen.version:  # in a form, a finger that missed an arrow would press "Cancel"
            last_rows = fill_rows((*earlier, *later)) + self._keyboard.list_last_rows(exits)
        else:
            last_rows = self._keyboard.list_last_rows((*earlier, *exits, *later))
        tables = [block for block in blocks if any(map(has_buttons, block.rows))]
        if all(table.is_aside for table in tables):
            return [*self._keyboard.main_rows, *list_keyboard(tables), *last_rows]
        return [*list_keyboard(tables), *self._keyboard.main_rows, *last_rows]

    def _more_button(self, count: int) -> ButtonRow:
        if count == 0:
            return ()
        return self._button(Text("more-button"), ShowMoreButtons(count, self._frame.source))

    def _page_button(self, label: Text, page: int) -> ButtonRow:
        if not 0 <= page < self._lists.page_count:
            return ()
        return self._button(label, ShowPage(page * self._lists.page_size, self._frame.source))

    def _button(self, label: Text, callback: Callback) -> tuple[RenderedButton, ...]:
        return self._parts.buttons([Button(label, callback).as_back()])


def _walk(blocks: Sequence[Block], place: RenderedBlock) -> Iterator[tuple[Block, RenderedBlock]]:
    """Yield each block, and an empty one with the flags that its groups give it."""
    for block in blocks:
        if not isinstance(block, Group):
            yield block, place
            continue
        inner_place = replace(
            place,
            placement=block.PLACEMENT or place.placement,
            is_aside=place.is_aside or isinstance(block, Aside),
            is_quoted=place.is_quoted or isinstance(block, Quoted),
        )
        yield from _walk(block.blocks, inner_place)
