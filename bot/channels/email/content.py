"""Arranges the blocks and buttons of a screen as the content of an email.

The order is: the covering text, a box of facts, one main button with the other actions as links,
and then the lists and notes. Without facts or answers, the lists come before the button.
docs/contributing/building-a-screen.md says what becomes what.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from html import escape
from itertools import groupby
from typing import Literal

from bot.features.home.callbacks import ShowMenu
from bot.framework.block_text import bold, list_lines, row_text
from bot.framework.i18n import escape_user_text
from bot.framework.rendered import (
    RenderedBlock,
    RenderedButton,
    RenderedFigure,
    RenderedRow,
    RenderedScreen,
)
from bot.framework.screen import ButtonKind, Icon, Look, Text
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import join_filled

_BOLD_OPENING = re.compile(r"<b>(?P<title>[^<\n]{1,200}?)(?:\.</b>\s|\.?</b>(?:\n|\Z))\s*")
"""A bold first line or sentence, which serves as the title of a message that has no heading."""
_NUMBERED_LINE = re.compile(r"(?P<number>\d{1,3}\.) (?P<text>.+)")
_NUMBERED_CLAUSE = re.compile(r"<b>(?P<number>[\d.]{2,8})</b> (?P<text>.+)", re.DOTALL)
_KIND_ORDER: list[str] = [*ButtonKind]


@dataclass(frozen=True)
class Link:
    """An action of an email."""

    label: str
    """Plain text."""
    url: str


@dataclass(frozen=True)
class Item:
    """A fact in a box, or an entry of a list. Its texts are Telegram HTML."""

    html: str
    label: str = ""
    """What stands above a fact, or the number, day or count before an entry."""
    note: str = ""
    """Small type below."""


@dataclass(frozen=True)
class Part:
    """A piece of an email between its greeting and its signature."""

    kind: Literal["paragraph", "caption", "note", "box", "list", "button", "links"]
    html: str = ""
    """The Telegram HTML of a paragraph, caption or note."""
    items: tuple[Item, ...] = ()
    """Those of a box or list."""
    links: tuple[Link, ...] = ()
    """The button's only one, or the other actions."""


@dataclass(frozen=True)
class Content:
    """What an email says, whoever reads it."""

    kind: str
    """The Telegram HTML of the line above the title, such as "Invitation"; may be empty."""
    title: str
    """Telegram HTML."""
    parts: tuple[Part, ...]
    has_greeting: bool = False
    """Whether the covering text begins with one of its own."""
    signature: str = ""
    """The Telegram HTML of the one that the author has typed, which replaces the usual one."""


@dataclass(frozen=True)
class ContentBuilder:
    """Builds the content of one email."""

    translate: Callable[[Text], str]
    """Gives plain text in the reader's language."""
    to_url: Callable[[str], str]
    """Turns callback data into a link. Where it gives "", the action is left out."""

    def build(self, rendered: RenderedScreen, subject_type: str) -> Content:
        """Arrange a message. Without an eyebrow, its kind is that of the record it is about."""
        general_kind = escape(self.translate(Text.of("email-kind", type=subject_type)))
        parts = tuple(self._list_parts(rendered))
        heading = rendered.heading
        if heading is None:
            return Content("", general_kind, parts)
        return Content(heading.eyebrow or general_kind, heading.html, parts)

    def _list_parts(self, rendered: RenderedScreen) -> list[Part]:
        heading = rendered.heading or RenderedBlock("heading")
        body = [block for block in rendered.body if block.kind != "options"]
        parts = self._convert(rendered.status)
        parts.append(Part("paragraph", heading.text))
        while body and body[0].kind == "text" and not body[0].is_aside:
            parts += self._convert([body.pop(0)])
        parts.append(Part("box", items=_list_heading_facts(heading)))
        is_read_first = _must_be_read_first(rendered)
        while body and (is_read_first or not _starts_details(body[0]) or not _tidy(parts)):
            parts += self._convert([body.pop(0)])
        if _has_only_text(rendered, parts):  # the lists are what the text and the button refer to
            while body and not body[0].is_aside:
                parts += self._convert([body.pop(0)])
        parts += self._list_action_parts(rendered)
        parts += self._convert(body)
        return _tidy(parts)

    def _convert(self, blocks: Sequence[RenderedBlock]) -> list[Part]:
        parts = []
        for block in blocks:
            if block.kind == "heading":
                parts.append(Part("caption", block.html))
            elif block.kind == "figures" and block.look == "bars":
                parts.append(Part("list", items=tuple(map(_share_item, block.figures))))
            elif block.kind in {"facts", "figures", "callout"}:
                parts.append(Part("box", items=_list_facts(block)))
            elif block.kind == "table":
                parts += self._list_table_parts(block)
            elif block.is_aside:
                parts.append(Part("note", block.html))
            else:
                parts.append(_text_part("\n".join(list_lines(block))))
        return parts

    def _list_table_parts(self, table: RenderedBlock) -> list[Part]:
        """Return a table as a list for each group of rows, with all columns, links and buttons."""
        parts = [Part("caption", table.html)]
        for group, rows in groupby(table.rows, key=lambda row: row.group):
            parts.append(Part("caption", group))
            parts.append(Part("list", items=tuple(self._row_item(table, row) for row in rows)))
        if table.totals:
            parts.append(Part("paragraph", bold(row_text(table, table.totals))))
        return parts

    def _row_item(self, table: RenderedBlock, row: RenderedRow) -> Item:
        label = row.email_label
        if label:  # it has taken the place of the day before the title
            row = replace(row, lead=None)
        if table.is_numbered:
            label = f"{row.number}."
        if table.look in {Look.CLAUSES, Look.THREAD}:  # every line matters, so none is small
            text = row_text(table, row)
            if numbered := _NUMBERED_CLAUSE.fullmatch(text):
                return Item(numbered["text"], numbered["number"])
            return Item(text, label)

        title, *details = row.cells
        title, _, subtitle = title.partition("\n")
        if row.link:
            title = self._anchor(RenderedButton(strip_html(title), row.link))
        if table.columns:
            other_cells = replace(row, cells=("", *details), lead=None, status="")
            details = [row_text(table, other_cells, has_all_columns=True)]
        first_line = row_text(RenderedBlock("table"), replace(row, cells=(title,)))
        buttons = [self._anchor(button) for button in row.buttons if self._link(button).url]
        notes = [subtitle, *details, " · ".join(buttons)]
        return Item(first_line, label, join_filled("\n", notes))

    def _list_action_parts(self, rendered: RenderedScreen) -> list[Part]:
        """Return the question, the main button, the other answers and the remaining actions."""
        actions = _list_actions(rendered)
        answers = [action for action in actions if action.kind == ButtonKind.OPTION]
        others = [action for action in actions if action.kind != ButtonKind.OPTION]
        is_listed = any(answer.is_ballot_option or answer.hint for answer in answers)
        has_links = all(self._link(answer).url for answer in answers)
        others = [action for action in others if self._link(action).url]

        question = []
        for block in rendered.blocks:
            if block.kind == "options":
                question.append(Part("caption", block.html))
                question.append(Part("note", block.text))
                question.append(Part("paragraph", block.status))

        if is_listed or not has_links:  # no option of a ballot may stand out as the main button
            if not _tidy(question):
                question.append(Part("caption", escape(self.translate(Text("email-options")))))
            options = Part("list", items=self._list_options(answers))
            return [*self._button_and_links(others), *question, options]
        has_main = bool(others) and others[0].kind == ButtonKind.PRIMARY
        if has_main and others[0].is_in_block:
            return [*question, *self._button_and_links([others[0], *answers, *others[1:]])]
        if has_main:  # the question is about something else
            answer_links = Part("links", links=tuple(map(self._link, answers)))
            return [*self._button_and_links(others), *question, answer_links]
        if not answers:
            return [*question, *self._button_and_links(others)]
        other_links = Part("links", links=tuple(map(self._link, others)))
        return [*question, *self._button_and_links(answers), other_links]

    def _button_and_links(self, actions: Sequence[RenderedButton]) -> list[Part]:
        """Make the first action the button, unless it destroys something, and the others links."""
        links = tuple(map(self._link, actions))
        if not actions or actions[0].kind == ButtonKind.DESTRUCTIVE:
            return [Part("links", links=links)]
        return [Part("button", links=links[:1]), Part("links", links=links[1:])]

    def _list_options(self, options: Sequence[RenderedButton]) -> tuple[Item, ...]:
        """Return the options as links or, if they are only to be read, with numbers."""
        items = []
        for number, option in enumerate(options, 1):
            item = Item(self._anchor(option), note=escape_user_text(option.hint))
            if not option.target:
                item = replace(item, label=f"{number}.")
            items.append(item)
        return tuple(items)

    def _link(self, button: RenderedButton) -> Link:
        if not button.target:
            return Link(button.label, "")
        return Link(button.label, button.url or self.to_url(button.data))

    def _anchor(self, button: RenderedButton) -> str:
        """Return the HTML of a link, or only its label if there is nowhere to lead to."""
        link = self._link(button)
        label = escape_user_text(link.label)
        if not link.url:
            return label
        return f'<a href="{escape(link.url)}">{label}</a>'


def with_heading(rendered: RenderedScreen) -> RenderedScreen:
    """Turn the bold opening of a message that has no heading into one."""
    if rendered.heading or not rendered.blocks or rendered.blocks[0].kind != "text":
        return rendered
    first, *others = rendered.blocks
    opening = _BOLD_OPENING.match(first.html)
    if opening is None:
        return rendered
    heading = RenderedBlock("heading", opening["title"])
    rest = replace(first, html=first.html[opening.end() :])
    return replace(rendered, blocks=(heading, rest, *others))


def _text_part(html: str) -> Part:
    """Return a paragraph, or a list if it is one numbered clause or every line is numbered."""
    clause = _NUMBERED_CLAUSE.fullmatch(html)
    if clause and not _NUMBERED_CLAUSE.search(clause["text"]) and "\n\n" not in html:
        return Part("list", items=(Item(clause["text"], clause["number"]),))
    items = []
    for line in html.split("\n"):
        numbered = _NUMBERED_LINE.fullmatch(line)
        if numbered is None:
            return Part("paragraph", html)
        items.append(Item(numbered["text"], numbered["number"]))
    return Part("list", items=tuple(items))


def _must_be_read_first(rendered: RenderedScreen) -> bool:
    """Return whether the buttons go under all the text: they sign it, or cannot be undone."""
    if any(block.look == Look.CLAUSES for block in rendered.blocks):
        return True
    loose_actions = [action for action in rendered.actions if not action.is_in_block]
    return any(action.kind == ButtonKind.DESTRUCTIVE for action in loose_actions)


def _has_only_text(rendered: RenderedScreen, parts: Sequence[Part]) -> bool:
    """Return whether an email has no answers, and these first parts of it have no facts."""
    if any(action.kind == ButtonKind.OPTION for action in rendered.actions):
        return False
    return all(part.kind == "paragraph" for part in _tidy(parts))


def _starts_details(block: RenderedBlock) -> bool:
    return block.is_aside or block.kind in {"heading", "table"}


def _list_heading_facts(heading: RenderedBlock) -> tuple[Item, ...]:
    facts = []
    for row in heading.rows:
        text, *label_and_note = row.cells
        if row is heading.rows[0] and row.lead and row.lead.text == Icon.CLOCK:
            text = bold(text)
        facts.append(Item(text, *label_and_note))
    if heading.status:
        facts.append(Item(heading.status))
    return tuple(facts)


def _list_facts(block: RenderedBlock) -> tuple[Item, ...]:
    """Return what a block of facts, figures or a callout puts in a box."""
    if block.kind == "callout":
        words = join_filled("\n", [bold(block.html), block.quote])
        if not words:
            return (Item(block.text),)
        return (Item(words, note=block.text),)
    facts = []
    for row in block.rows:
        label, value = row.cells
        facts.append(Item(value, label))
    for figure in block.figures:
        number = f"{bold(figure.number)} {figure.unit}".rstrip()
        facts.append(Item(number, figure.label, figure.note))
    return tuple(facts)


def _share_item(figure: RenderedFigure) -> Item:
    """Return what a page draws as a bar, with its number in the left column.

    A percentage follows the label, since "12 · 92%" would read as a decimal.
    """
    if figure.unit.endswith("%"):
        share = figure.unit.removeprefix("· ")
        return Item(f"{figure.label} — {share}", figure.number, figure.note)
    return Item(figure.label, f"{figure.number} {figure.unit}".rstrip(), figure.note)


def _list_actions(rendered: RenderedScreen) -> list[RenderedButton]:
    """Return the actions, the most important first, without the chat's navigation."""
    actions = []
    for action in sorted(rendered.actions, key=lambda action: _KIND_ORDER.index(action.kind)):
        if action.data != ShowMenu.TAG and action.kind != ButtonKind.TAB:
            actions.append(action)
    return actions


def _tidy(parts: Sequence[Part]) -> list[Part]:
    """Leave out the empty parts, and join neighbouring boxes or lists."""
    kept: list[Part] = []
    for part in parts:
        if not (part.html or part.items or part.links):
            continue
        if kept and part.items and part.kind == kept[-1].kind:
            kept[-1] = replace(part, items=kept[-1].items + part.items)
        else:
            kept.append(part)
    return kept
