"""The channel-independent response of a handler: typed blocks and buttons.

A view returns whole lists and all its buttons, marked by purpose. `rendering.py` translates and
pages them, and each channel lays out the result in its own way.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from typing import Any, Generic, Literal, TypeVar

from bot.framework.callbacks import Callback
from bot.lib.chart import Chart
from bot.lib.refusal import Refusal

T = TypeVar("T")


@dataclass(frozen=True)
class Text:
    """A message from `locales/` with its variables, not yet translated."""

    key: str
    values: Mapping[str, object] = field(default_factory=dict)
    """The Fluent variables.

    A str is treated as user input: it is escaped, and its links, mentions and commands are
    disabled. Other types: any `Value`, an aware datetime, or a tuple of `Text`, which is rendered
    one per line.

    None is a missing value. After a comma it is left out, with the comma. Elsewhere it reads "not
    provided", in the wording that the message `missing-value` has for the variable's name.
    """

    @classmethod
    def of(cls, key: str, **values: object) -> Text:
        """Build a text from a locale key and Fluent variables given as keywords."""
        return cls(key, values)


@dataclass(frozen=True)
class Linkified:
    """User input that is escaped but keeps clickable links: a requested URL, organisers' text."""

    text: str


@dataclass(frozen=True)
class Markup:
    """Sanitised Telegram HTML, inserted without escaping."""

    html: str


@dataclass(frozen=True)
class ShortTime:
    """A time that is short near today: "tomorrow, 11:00" or "5 July, 11:00".

    Do not use it in notices, which are still read days later.
    """

    at: datetime
    now: datetime


@dataclass(frozen=True)
class Deadline:
    """A time in the cluster's zone, which Telegram also shows in the reader's own at a tap."""

    time: datetime | ShortTime


@dataclass(frozen=True)
class ShortDate:
    """A date with an abbreviated month, such as «4 дек.» or "4 Dec", for charts."""

    day: date
    pattern: str
    """A CLDR date pattern, such as "d MMM"."""


StatusTone = Literal["neutral", "active", "good", "warning", "bad"]


@dataclass(frozen=True)
class Status:
    """A state: a coloured badge on the web. In a chat, an email or another text it is plain."""

    text: Value
    tone: StatusTone = "neutral"


@dataclass(frozen=True)
class Progress:
    """A share of a whole. The web adds a bar to `text`, which must give the numbers too."""

    text: Text
    done: int
    total: int


@dataclass(frozen=True)
class Choice:
    """A cell that the web lets the user change in its row. Elsewhere it is only its text."""

    text: Value
    options: Sequence[Button]
    date_button: Button | None = None
    """The button that replaces the options if `text` is a date.

    A page adds the chosen date to the button's data, in ISO format.
    """


Value = (
    Text
    | Linkified
    | Markup
    | ShortTime
    | Deadline
    | ShortDate
    | Status
    | Progress
    | Choice
    | str
    | int
    | date
    | None
)
"""The content of a heading, fact or cell, formatted like a variable of a `Text`."""


class ButtonKind(StrEnum):
    """The purpose of a button, from which each channel derives its place and look."""

    LEADING = "leading"
    """A primary button that a chat puts even above the options, which belong to something else."""
    OPTION = "option"
    """One of several equal answers, such as an RSVP. Under "More" only if there are many."""
    PRIMARY = "primary"
    """The most likely next step; at most one per screen."""
    SECONDARY = "secondary"
    SECTION = "section"
    """Opens a read-only screen that is part of this one. A web page includes that screen."""
    DESTRUCTIVE = "destructive"
    FALLBACK = "fallback"
    """Helps whoever finds no answer on this screen. Last, but never under "More"."""
    BACK = "back"
    """Leaves the screen: to its parent, or to the menu."""


@dataclass(frozen=True)
class Button:
    """An action that either sends `callback` or opens `url`."""

    label: Text
    callback: Callback | None = None
    url: str = ""
    kind: ButtonKind = ButtonKind.SECONDARY
    is_chosen: bool = False
    """Whether this option is the answer in force, such as the vote already cast."""
    is_ballot_option: bool = False
    """Whether it is an option of a ballot or poll, which a chat never moves under "More"."""
    hint: Text | None = None
    """A line that explains an option: inside its button on a page, above the buttons elsewhere."""

    def as_option(self, *, is_chosen: bool = False) -> Button:
        return Button(self.label, self.callback, self.url, ButtonKind.OPTION, is_chosen)

    def as_ballot_option(self, *, is_chosen: bool = False) -> Button:
        return replace(self, kind=ButtonKind.OPTION, is_chosen=is_chosen, is_ballot_option=True)

    def as_primary(self) -> Button:
        return replace(self, kind=ButtonKind.PRIMARY)

    def as_leading(self) -> Button:
        return replace(self, kind=ButtonKind.LEADING)

    def as_section(self) -> Button:
        return replace(self, kind=ButtonKind.SECTION)

    def as_destructive(self) -> Button:
        return replace(self, kind=ButtonKind.DESTRUCTIVE)

    def as_fallback(self) -> Button:
        return replace(self, kind=ButtonKind.FALLBACK)

    def as_back(self) -> Button:
        return replace(self, kind=ButtonKind.BACK)


@dataclass(frozen=True)
class Heading:
    """A title. The first one names the page or email, and text above it reports what was done."""

    text: Value


@dataclass(frozen=True)
class Facts:
    """Labelled values, as {locale key of the label: value}. A value of None is left out."""

    values: Mapping[str, Value]


@dataclass(frozen=True)
class Row:
    """An item of a list or table."""

    title: Value
    details: Sequence[Value] = ()
    """The other cells of a table, or further lines of a list item; None is an empty one."""
    link: Callback | None = None
    """Opens or chooses the item."""
    buttons: Sequence[Button] = ()
    """Actions on the item. A chat shows them only if there is no `link`."""


@dataclass(frozen=True)
class Table(Generic[T]):
    """A whole list or, with `columns`, a table. The renderer splits it into pages."""

    items: Sequence[T]
    to_row: Callable[[T], Row]
    """Builds an item's row.

    It is called within the transaction, and only for the rows that are needed, so items may be ids.
    """
    columns: Sequence[str] = ()
    """Locale keys of the column headings, starting with that of `Row.title`."""
    main_columns: int = 3
    """How many of the columns a chat shows."""
    caption: Text | None = None
    """A title that is shown above the rows, unless there are none."""
    is_numbered: bool = False
    """Whether the positions mean something, as in an agenda."""
    min_chat_rows: int = 3
    """The keyboard rows that a chat keeps for the list, moving other buttons under "More"."""


@dataclass(frozen=True)
class Bars:
    """Shares to compare, one per line. A chat draws the bars with characters; an email has none."""

    items: Sequence[Progress]


@dataclass(frozen=True)
class Attachments:
    """Uploaded files. In a chat a single one gets the text as its caption."""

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


Block = (
    Heading
    | Text
    | Progress
    | Bars
    | Facts
    | Table[Any]
    | Chart[Value]
    | Attachments
    | TextFile
    | LazyFile
)


@dataclass(frozen=True)
class TextInput:
    """Where text typed on a screen goes. In a chat that holds until the next screen is shown."""

    target: Callback
    """Selects a handler in `Feature.text_handlers`, and is authorised like a button."""
    label: Text | None = None
    """Names the field on a web page, which every action then submits. None for no field."""


@dataclass(frozen=True)
class Screen:
    """One message to a user: its content and how to display it.

    By default, the response to a button replaces the message with that button. A permanent message
    is not replaced: the response appears below it. Outbox messages and receipts are permanent.
    """

    blocks: tuple[Block, ...]
    """The content. If empty, only the buttons of the pressed message change."""
    buttons: tuple[Button, ...] = ()
    """The actions, most useful first: a chat moves those that do not fit under "More"."""
    source: Callback | None = None
    """The read-only callback that shows this screen, and so its address on the web.

    Without it, as in a notice, there is no paging and no "More": everything is shown at once, and
    a chat has to squeeze the buttons of a list; see `chat_layout.lay_out_blocks`.
    """
    text_input: TextInput | None = None
    alert: Text | None = None
    """A pop-up shown in response to the button press."""
    send_as_new: bool = False
    """Whether to send a new message and leave the previous one unchanged, with its buttons."""
    is_refusal: bool = False
    """Whether the screen explains why the user's input was rejected."""
    field_errors: Mapping[str, Refusal] = field(default_factory=dict)
    """Why fields of a posted form were rejected, by question key."""
    language: str = ""
    """The language that the user has just switched to; "" keeps that of the request."""
    live: Callback | None = None
    """The callback that rebuilds this screen, which makes it a live card.

    A card sent as a direct reply is refreshed periodically; one sent through the outbox is
    refreshed on `Context.refresh_live_cards`. Only the first page of a list is live.
    """
    permanent: bool = False
    """Whether to send it as a new message that later screens do not replace."""
    is_protected: bool = False
    """Whether this permanent message stays as it is, whichever of its buttons is pressed.

    That is for a screen that borrows buttons. Those of a poll would turn it into the poll.
    """
    has_secret: bool = False
    """Whether this is the receipt of a secret vote.

    The database's write-ahead log is emptied before it is sent, and a page shows it only once.
    """
    edit_in_place: bool = False
    """Whether this is the pressed card, updated, and so replaces even a permanent message."""
    calendar: str = ""
    """An .ics file for an email to attach, where no button can lead to it any more."""

    def prepend(self, *blocks: Block) -> Screen:
        return replace(self, blocks=(*blocks, *self.blocks))

    def append(self, *blocks: Block) -> Screen:
        return replace(self, blocks=(*self.blocks, *blocks))

    def prepend_buttons(self, *buttons: Button) -> Screen:
        return replace(self, buttons=(*buttons, *self.buttons))

    def append_buttons(self, *buttons: Button) -> Screen:
        return replace(self, buttons=(*self.buttons, *buttons))

    @property
    def primary_button(self) -> Button | None:
        for button in self.buttons:
            if button.kind is ButtonKind.PRIMARY:
                return button
        return None

    @property
    def file(self) -> TextFile | LazyFile | None:
        for block in self.blocks:
            if isinstance(block, TextFile | LazyFile):
                return block
        return None


def screen(
    *blocks: Block | None,
    buttons: Sequence[Button | None] = (),
    source: Callback | None = None,
    live: Callback | None = None,
    text_input: TextInput | None = None,
) -> Screen:
    """Build a screen, leaving out the blocks and buttons that are None."""
    return Screen(
        blocks=tuple(block for block in blocks if block),
        buttons=tuple(button for button in buttons if button),
        source=source,
        live=live,
        text_input=text_input,
    )


_WEEKDAY_LABELS = {
    1: Text("weekday-1"),
    2: Text("weekday-2"),
    3: Text("weekday-3"),
    4: Text("weekday-4"),
    5: Text("weekday-5"),
    6: Text("weekday-6"),
    7: Text("weekday-7"),
}
"""The days of the week by their ISO numbers, from Monday."""


def date_with_weekday(day: date) -> Text:
    """Return «5 июля 2016 г., вторник» or "5 July 2016, Tuesday"."""
    return Text.of("day-and-weekday", day=day, weekday=_WEEKDAY_LABELS[day.isoweekday()])
