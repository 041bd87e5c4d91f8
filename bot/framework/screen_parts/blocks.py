"""The parts of a screen, and the groups that say where a channel puts them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cached_property
from typing import Any, ClassVar

from bot.framework.callbacks import Callback
from bot.framework.screen_parts.buttons import Button, ButtonKind
from bot.framework.screen_parts.tables import Table
from bot.framework.screen_parts.values import (
    Icon,
    Lead,
    Status,
    StatusTone,
    Text,
    Value,
)
from bot.lib.charts.chart import Chart


@dataclass(frozen=True)
class Meta:
    """A short fact under a title, such as the deadline. It must make sense without its icon."""

    icon: Icon
    text: Value
    """None leaves the fact out."""
    label: Value = None
    """What an email, which has no icons, writes above it, such as "When"."""
    note: Value = None
    """What an email adds below it in small type. It needs a `label`."""
    email_text: Value = None
    """Replaces `text` in an email, if that does not read well after the label."""


@dataclass(frozen=True)
class Heading:
    """A title. The first one names the page or email, and text above it reports what was done.

    A later one is the caption of the blocks after it, and has only `text` and `link`.
    """

    text: Value
    """The subject itself, such as a ballot's question."""
    eyebrow: Value = None
    """What kind of thing the subject is. A page puts it above the title; a chat leaves it out."""
    summary: Value = None
    """One or two sentences under the title."""
    status: Status | None = None
    meta: Sequence[Meta] = ()
    lead: Lead = None
    link: Button | None = None
    """A small action beside a caption, such as "Add", or beside the `status` that it changes."""
    is_excerpt: bool = False
    """Whether the title only repeats the first words of the text, so a chat leaves it out."""


@dataclass(frozen=True)
class Options:
    """What the reader must answer. One press saves, and a page has at most one such panel."""

    prompt: Value
    buttons: Sequence[Button]
    """The answers. Those in force have `is_chosen`."""
    note: Value = None
    """A line under the prompt, such as the deadline."""
    receipt: Value = None
    """Confirms the answer in force. In a chat it replaces the prompt, its first line in bold."""
    is_multiple: bool = False
    """Whether several answers can be in force together."""
    is_ballot: bool = False
    """Whether they are those of a ballot or poll, which an email lists."""

    @cached_property
    def actions(self) -> Sequence[Button]:
        return [
            replace(button, kind=ButtonKind.OPTION, is_ballot_option=self.is_ballot)
            for button in self.buttons
        ]


@dataclass(frozen=True)
class Callout:
    """Something to notice: a verdict, a motion, a warning, or what to do about an empty list."""

    tone: StatusTone
    title: Value
    quote: Value = None
    """The words of a resolution or motion."""
    text: Value = None
    buttons: Sequence[Button] = ()


@dataclass(frozen=True)
class Mark:
    """A threshold on a figure's meter, such as the quorum."""

    position: int
    """In the units of `Figure.total`."""
    label: Value


@dataclass(frozen=True)
class Figure:
    """A number to see at a glance. A chat writes it as "Label: 17 of 27"."""

    label: Value
    number: Value
    unit: Value = None
    """The words after the number, such as "of 27 organisations"."""
    note: Value = None
    """A sentence below, such as what is still missing."""
    done: int = 0
    total: int = 0
    """With a total, a page and a chat draw a meter that is filled up to `done`."""
    mark: Mark | None = None
    """Only a page draws it, so the unit or the note must say what matters about it."""
    tone: StatusTone = "good"
    link: Callback | None = None
    """The page that the label leads to. A chat has no button for it."""
    without_total: Value = None
    """The number in words that name no total, for the weekly email, which has its own beside it."""


@dataclass(frozen=True)
class Figures:
    """Numbers side by side or, with `as_bars`, shares to compare. An email draws no bars."""

    items: Sequence[Figure]
    as_bars: bool = False


@dataclass(frozen=True)
class Facts:
    """Labelled values. A value of None is left out, and a page lists one of several lines."""

    values: Mapping[str, Value] | Sequence[tuple[Value, Value]]
    """{locale key of the label: value}, or (label, value) pairs if the labels are data."""

    @property
    def pairs(self) -> Sequence[tuple[Value, Value]]:
        if isinstance(self.values, Mapping):
            return [(Text(key), value) for key, value in self.values.items()]
        return self.values


@dataclass(frozen=True)
class Section:
    """Another read-only screen as a part of this one: in place on a page, a button in a chat.

    A page takes its title as the caption, and leaves it out if it is refused or has no blocks. It
    has its own paging, buttons and `TextInput`. Its `Aside` goes to the top of the page's.
    """

    label: Text
    """That of the chat's button."""
    callback: Callback
    max_rows: int | None = None
    """How many rows a page shows before it links to the whole list; None pages them in place."""
    replaces: Sequence[Callback] = ()
    """The screens that it stands in for: a step that would end on one of them returns here."""

    @property
    def button(self) -> Button:
        return Button(self.label, self.callback, kind=ButtonKind.SECTION)


class Placement(StrEnum):
    """Where a chat message has a block."""

    ORDINARY = ""
    FOLDED = "folded"
    CLOSING = "closing"


@dataclass(frozen=True, init=False)
class Group:
    """Blocks that a channel places together. Pages and emails show most groups in place."""

    PLACEMENT: ClassVar[Placement] = Placement.ORDINARY

    blocks: tuple[Block, ...]

    def __init__(self, *blocks: Block | None) -> None:
        """Take the blocks that are not None."""
        object.__setattr__(self, "blocks", tuple(block for block in blocks if block))


class Aside(Group):
    """Background: the right column of a wide page, small type in an email, folded in a chat.

    A callout in it, or a list with buttons, stays in a chat's view.
    If a screen is put together from parts that each have one, a page joins them at the first.
    """


class Sidebar(Aside):
    """An `Aside` that is no mere background, such as a warning. A chat shows it in place."""


class Folded(Group):
    """Background, for a chat message's one expandable quotation. Open it with a caption."""

    PLACEMENT = Placement.FOLDED


class Closing(Group):
    """A prompt or a receipt, which a chat puts last, next to the buttons."""

    PLACEMENT = Placement.CLOSING


class Quoted(Group):
    """Somebody's words, or a message under review, which a chat shows as one quotation."""


class ChatOnly(Group):
    """Blocks that pages and emails leave out, with their buttons."""


class NotInChat(Group):
    """Blocks that a chat leaves out, with their buttons."""


@dataclass(frozen=True)
class Attachments:
    """Uploaded files. A chat gets them first, silently."""

    references: str
    """The files, separated by spaces, each "document:<file id>" or "photo:<file id>"."""


@dataclass(frozen=True)
class TextFile:
    """A small generated text file."""

    name: str
    content: str


@dataclass(frozen=True)
class LazyFile:
    """A file that is slow to generate and is therefore rendered after the transaction."""

    name: str
    render: Callable[[], bytes]
    """Returns the content. Runs in a thread and must not use the store."""
    if_too_large: Text | None = None
    """What to do if the file is more than Telegram takes, in place of the general advice."""


Block = (
    Heading
    | Text
    | Options
    | Callout
    | Figures
    | Facts
    | Table[Any]
    | Section
    | Group
    | Chart[Value]
    | Attachments
    | TextFile
    | LazyFile
)


def flatten_blocks(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks, with those of each group in its place."""
    for block in blocks:
        if isinstance(block, Group):
            yield from flatten_blocks(block.blocks)
        else:
            yield block


def select_for_chat(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks that a chat shows."""
    for block in blocks:
        match block:
            case NotInChat():
                continue
            case ChatOnly() | Sidebar():
                yield from select_for_chat(block.blocks)
            case Group():
                yield type(block)(*select_for_chat(block.blocks))
            case Table(in_chat=Table() as table):
                yield table
            case _:
                yield block


def select_for_page(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks that a page or an email shows. No group but `Aside` is left."""
    for block in blocks:
        match block:
            case ChatOnly():
                continue
            case Aside():
                yield Aside(*select_for_page(block.blocks))
            case Group():
                yield from select_for_page(block.blocks)
            case _:
                yield block


def list_block_buttons(block: Block) -> Sequence[Button]:
    """Return a block's own buttons, each with the kind that the block gives it."""
    match block:
        case Heading(link=Button() as link):
            return [link]
        case Options():
            return block.actions
        case Callout():
            return block.buttons
        case Section():
            return [block.button]
        case Table():
            return [*map(_as_filter, block.filters), *block.links]
    return []


def _as_filter(button: Button) -> Button:
    if button.kind is ButtonKind.RARE:
        return button
    return button.as_tab(is_chosen=button.is_chosen)
