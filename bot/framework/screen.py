"""The channel-independent response of a handler: typed blocks and buttons.

A view returns whole lists and all its buttons, marked by purpose. `rendering.py` translates and
pages them, and each channel lays out the result in its own way. "Building a screen" in
CONTRIBUTING.md shows what each part looks like on the website, in the chat and in an email.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum
from typing import Any, Generic, Literal, TypeVar

from bot.framework.callbacks import Callback
from bot.lib.charts.chart import Chart
from bot.lib.refusal import Refusal

T = TypeVar("T")

_MAX_FACT_BUTTONS = 10
"""Two rows of numbers. The buttons of further facts go under "More", with their names."""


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

    Do not use it in notices, which are still read days later. An email writes it in full.
    """

    at: datetime
    now: datetime


@dataclass(frozen=True)
class Deadline:
    """A time in the cluster's zone, which Telegram also shows in the reader's own at a tap."""

    time: datetime | ShortTime
    words: Text | None = None
    """How to write the time, if not in the usual way; see `bot.framework.dates`."""


@dataclass(frozen=True)
class Hours:
    """A part of one day, written in full: "Tuesday 5 July 2016, 10:00–11:30 (UTC+6)"."""

    starts_at: datetime
    ends_at: datetime


@dataclass(frozen=True)
class LocalTime:
    """A time of day in the cluster's zone, which only an email names: "11:00 (UTC+6)"."""

    text: str
    """Such as "15:00" or "15:00–17:30"."""
    starts_at: datetime
    """Without a zone. It tells whether summer time applies."""


@dataclass(frozen=True)
class ShortDate:
    """A date with an abbreviated month, such as «4 дек.» or "4 Dec", for charts."""

    day: date
    pattern: str
    """A CLDR date pattern, such as "d MMM"."""


@dataclass(frozen=True)
class TableDate:
    """A date for a narrow column: «11.01.2027» or "11 Jan 2027"."""

    day: date


@dataclass(frozen=True)
class Capitalised:
    """A value that starts a line, and so gets a capital: «До пятницы» from «до пятницы»."""

    text: Value


StatusTone = Literal["neutral", "active", "good", "warning", "bad"]
"""The colour of a state. Late is "warning"; "bad" is only "against", "rejected" or an error."""


@dataclass(frozen=True)
class Status:
    """A state: a coloured badge on the web. In a chat, an email or another text it is plain."""

    text: Value
    tone: StatusTone = "neutral"


@dataclass(frozen=True)
class ChoiceField:
    """The field of a `Choice` for a number or a line of text. Submitted empty, it clears it."""

    target: Callback
    """Selects a handler in `Feature.text_handlers`, and is authorised like a button."""
    label: Value
    text: str = ""
    """What the field opens with."""
    hint: Value = ""
    """A line under the field."""


@dataclass(frozen=True)
class Choice:
    """A cell that the web lets the user change in its row. Elsewhere it is only its text."""

    text: Value
    options: Sequence[Button]
    date_button: Button | None = None
    """The button that replaces the options if `text` names a date.

    A page adds the chosen date to the button's data, in ISO format.
    """
    day: date | None = None
    """The date with which the field of `date_button` opens."""
    field: ChoiceField | None = None
    """Stands above the options, and needs `anchor`. A refused text stays in it, with the reason."""
    anchor: str = ""
    """An HTML id that is unique on the page. After a change, the page returns to that place."""


Value = (
    Text
    | Linkified
    | Markup
    | ShortTime
    | Deadline
    | Hours
    | LocalTime
    | ShortDate
    | TableDate
    | Capitalised
    | Status
    | Choice
    | str
    | int
    | Decimal
    | date
    | None
)
"""The content of a heading, fact or cell, formatted like a variable of a `Text`."""


class Icon(StrEnum):
    """The symbols of the website's `icons.svg` that a screen can ask for."""

    ALERT = "circle-alert"
    BODY = "landmark"
    CALENDAR = "calendar-days"
    CHECK = "check"
    CLOCK = "clock"
    COOPERATION = "handshake"
    DECISION = "stamp"
    EYE = "eye"
    FILE = "file-text"
    HOME = "house"
    INFO = "info"
    LOCK = "lock"
    MAIL = "mail"
    MILESTONE = "milestone"
    PEOPLE = "users"
    PERSON = "user"
    PHONE = "phone"
    PLACE = "map-pin"
    VIDEO = "video"
    VOTE = "vote"


@dataclass(frozen=True)
class Avatar:
    """The initials of a person, in a circle, or of an organisation, in a square."""

    name: str
    is_organisation: bool = False


Lead = Icon | Avatar | date | None
"""What stands before a title on the web. A chat and an email show only a row's date."""


class ButtonKind(StrEnum):
    """The purpose of a button, from which each channel derives its place and look."""

    LEADING = "leading"
    """A primary button that a chat puts even above the options, which belong to something else."""
    OPTION = "option"
    """One of several equal answers. A chat moves it under "More" only if there are many.

    `Options` gives its buttons this kind. Outside that block it is for what only a chat shows: a
    step of a form, or a new keyboard under an old text.
    """
    FACT = "fact"
    """Changes one of `Facts`, which gives its buttons this kind. It never goes under "More"."""
    PRIMARY = "primary"
    """The most likely next step; at most one per screen."""
    SECONDARY = "secondary"
    """A page shows the first one beside the primary button, and the others under "…"."""
    SECTION = "section"
    """The button that a chat shows for a `Section`."""
    TAB = "tab"
    """Opens a sibling list. A chat leaves out the current one, and an email all of them."""
    RARE = "rare"
    """Seldom needed, such as "Merge" or "History": always under "More" or "…"."""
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
    """Views leave it alone: `Options.actions` copies it from `Options.is_ballot`."""
    hint: Text | None = None
    """A line that explains an option: inside its button on a page, above the buttons elsewhere."""
    count: int = 0
    """How many items are behind a tab or a filter. It follows the label unless it is 0."""

    def as_option(self, *, is_chosen: bool = False) -> Button:
        return replace(self, kind=ButtonKind.OPTION, is_chosen=is_chosen)

    def as_primary(self) -> Button:
        return replace(self, kind=ButtonKind.PRIMARY)

    def as_leading(self) -> Button:
        return replace(self, kind=ButtonKind.LEADING)

    def as_tab(self, *, is_chosen: bool = False) -> Button:
        return replace(self, kind=ButtonKind.TAB, is_chosen=is_chosen)

    def as_rare(self) -> Button:
        return replace(self, kind=ButtonKind.RARE)

    def as_destructive(self) -> Button:
        return replace(self, kind=ButtonKind.DESTRUCTIVE)

    def as_fallback(self) -> Button:
        return replace(self, kind=ButtonKind.FALLBACK)

    def as_back(self) -> Button:
        return replace(self, kind=ButtonKind.BACK)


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
    """What kind of thing the subject is. A page puts it above the title, after the way back."""
    summary: Value = None
    """One or two sentences under the title."""
    status: Status | None = None
    meta: Sequence[Meta] = ()
    lead: Lead = None
    link: Button | None = None
    """A small action beside a caption, such as "Add", or beside the `status` that it changes."""
    is_excerpt: bool = False
    """Whether the title only repeats the first words of the text.

    A chat then begins with the text, and has only the eyebrow, at the end.
    """


@dataclass(frozen=True)
class Options:
    """What the reader must answer. One press saves, and a page has at most one such panel."""

    prompt: Value
    buttons: Sequence[Button]
    """The answers. Those in force have `is_chosen`."""
    note: Value = None
    """A line under the prompt, such as the deadline."""
    receipt: Value = None
    """Confirms the answer in force."""
    is_multiple: bool = False
    """Whether several answers can be in force together."""
    is_ballot: bool = False
    """Whether they are those of a ballot or poll, which a chat shows beyond its six rows."""

    @property
    def actions(self) -> list[Button]:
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
    """With a total, a page draws a meter that is filled up to `done`."""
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
    edit_buttons: Sequence[Button] = ()
    """One for each value, with which a chat changes it. A page uses a `Choice` instead."""
    is_numbered: bool = False
    """Whether a chat numbers the facts, and labels their buttons with the numbers."""

    @property
    def actions(self) -> list[Button]:
        actions = []
        for number, button in enumerate(self.edit_buttons, 1):
            if number > _MAX_FACT_BUTTONS:
                actions.append(button.as_rare())
            elif self.is_numbered:
                label = Text.of("fact-edit-number", number=number)
                actions.append(replace(button, label=label, kind=ButtonKind.FACT))
            else:
                actions.append(replace(button, kind=ButtonKind.FACT))
        return actions

    @property
    def pairs(self) -> Sequence[tuple[Value, Value]]:
        if isinstance(self.values, Mapping):
            return [(Text(key), value) for key, value in self.values.items()]
        return self.values


@dataclass(frozen=True)
class Row:
    """An item of a list or table."""

    title: Value
    details: Sequence[Value] = ()
    """The other cells of a table, or further lines of a list item; None is an empty one.

    In a cell, the title's too, a page prints every line after the first in small type.
    """
    link: Callback | None = None
    """Opens or chooses the item."""
    buttons: Sequence[Button] = ()
    """Actions on the item. A chat and a phone show them only if there is no `link`."""
    lead: Lead = None
    status: Value = None
    """A `Status`, a `Choice` or a word such as a time: after the title, in a table below it."""
    tone: StatusTone = "neutral"
    """The colour of the item's icon, number or timeline bar."""
    group: Value = None
    """The subheading that neighbouring list items share."""
    span: tuple[date, date] | None = None
    """The first and the last day of its bar on a timeline."""
    chat_link: Callback | None = None
    """Replaces `link` in a chat, where it does what a `Choice` of the row does on a page."""
    detail_links: Sequence[Callback] = ()
    """One for each detail of a list item that stands for several records. Only a page has them."""
    email_label: Value = None
    """A short count for the left column of an email's list, where a date or number would be."""
    has_short_buttons: bool = False
    """Whether its buttons fit one row of a chat in every language, so that it needs no more."""


SortOrder = Literal["", "ascending", "descending"]


@dataclass(frozen=True)
class Column:
    """The head of a table's column."""

    label: Value
    lead: Lead = None
    is_main: bool = True
    """Whether a chat and a phone show the column."""
    is_numeric: bool = False
    is_highlighted: bool = False
    """Whether it stands out, as the best date of a poll does in a grid."""
    is_locked: bool = False
    """Whether members do not see it. A page marks it with a lock.

    There may be many such columns, so a chat shows only those that are highlighted, by name.
    """
    order: SortOrder = ""
    """How the rows are sorted by it; "" if they are not."""
    options: Sequence[Button] = ()
    """A menu in its head on a wide page, such as ways to sort. Offer them elsewhere too."""


class Look(StrEnum):
    """How a page draws a `Table`. A chat and an email always make a list of it."""

    PLAIN = "plain"
    """A list or, with columns, a table."""
    GRID = "grid"
    """A table of answers: a "good" `Status` is a tick, and a `Choice` shows all its options."""
    TIMELINE = "timeline"
    """A list with each row's `span` on an axis of months."""
    THREAD = "thread"
    """A discussion: the title is the author, and the last detail is the comment.

    The items come oldest first, and the first page has the last of them.
    """
    CLAUSES = "clauses"
    """Paragraphs that must be read whole, such as resolutions. They are never split into pages."""


@dataclass(frozen=True)
class Table(Generic[T]):
    """A whole list or, with `columns`, a table. The renderer splits it into pages."""

    items: Sequence[T]
    to_row: Callable[[T], Row]
    """Builds an item's row.

    It is called within the transaction, and only for the rows that are needed, so items may be ids.
    """
    columns: Sequence[Column] = ()
    """They start with that of `Row.title`."""
    caption: Text | None = None
    """A title that is shown above the rows, unless there are none."""
    is_numbered: bool = False
    """Whether the positions mean something, as in an agenda."""
    min_chat_rows: int = 3
    """The keyboard rows that a chat keeps for the list, moving other buttons under "More"."""
    look: Look = Look.PLAIN
    totals: Row | None = None
    filters: Sequence[Button] = ()
    """They show other selections of the items. The current one has `is_chosen`.

    A chat keeps those that are marked as rare under "More".
    """
    links: Sequence[Button] = ()
    """Small actions on the table itself, which a page puts beside the search and the filters.

    Those that are options, such as years, make one group that includes the chosen one.
    """
    note: Value = None
    """Explains the table on a page, in small type below it."""
    search: Text | None = None
    """Names a field on the page that narrows the list to the rows with the typed words."""
    today: date | None = None
    """The day that a timeline marks."""
    in_chat: Table[T] | None = None
    """What a chat shows instead, since it has little room: the most urgent first, or fewer rows."""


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

    @property
    def button(self) -> Button:
        return Button(self.label, self.callback, kind=ButtonKind.SECTION)


@dataclass(frozen=True, init=False)
class Aside:
    """Background to the main blocks: the right column of a wide page, and in place elsewhere.

    An email prints its texts in small type.
    If a screen is put together from parts that each have one, a page joins them at the first.
    """

    blocks: tuple[Block, ...]

    def __init__(self, *blocks: Block | None) -> None:
        """Take the blocks that are not None."""
        object.__setattr__(self, "blocks", tuple(block for block in blocks if block))


@dataclass(frozen=True)
class Attachments:
    """Uploaded files. In a chat a single one gets the text as its caption."""

    references: str
    """The files, separated by spaces, each "document:<file id>" or "photo:<file id>"."""


@dataclass(frozen=True)
class EmailBody:
    """An email to look at: in a frame on a page, and as its words in a chat."""

    html: str
    """The whole HTML document."""
    text: str
    """Its plain-text part."""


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
    | Aside
    | Chart[Value]
    | Attachments
    | EmailBody
    | TextFile
    | LazyFile
)


@dataclass(frozen=True)
class TextInput:
    """Where text typed on a screen goes. In a chat that holds until the next screen is shown."""

    target: Callback
    """Selects a handler in `Feature.text_handlers`, and is authorised like a button."""
    label: Text | None = None
    """Names the field on a web page; None for no field.

    Every action of the page submits the field first, unless that belongs to a `Section`.
    """
    submit_label: Text | None = None
    """That of the field's button, unless the screen has a button for `target` itself."""
    is_in_aside: bool = False
    """Whether a page puts the field at the end of the `Aside`, not of the main blocks."""


@dataclass(frozen=True)
class Screen:
    """One message to a user: its content and how to display it.

    By default, the response to a button replaces the message with that button. A permanent message
    is not replaced: the response appears below it. Outbox messages and receipts are permanent.
    """

    blocks: tuple[Block, ...]
    """The content. If empty, only the buttons of the pressed message change."""
    buttons: tuple[Button, ...] = ()
    """The actions besides those of the blocks, most useful first.

    A chat moves those that do not fit under "More". A page puts them beside the title or, if there
    is no `source`, below the blocks.
    """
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
    has_secret: bool = False
    """Whether this is the receipt of a secret vote.

    The database's write-ahead log is emptied before it is sent, and a page shows it only once.
    """
    edit_in_place: bool = False
    """Whether this is the pressed card, updated, and so replaces even a permanent message."""
    more_label: Text | None = None
    """Replaces "More" in a chat, where the buttons under it have one purpose."""
    calendar: str = ""
    """An .ics file for an email to attach, where no button can lead to it any more."""
    email_subject: Value = None
    """The subject of its email, if the eyebrow and the title do not make a good one."""
    email_heading: Heading | None = None
    """Replaces the first heading in an email, or heads the email of a message that has none."""
    email_body: tuple[Block, ...] | None = None
    """Replaces all the other blocks in an email, except `Options`. It needs `email_heading`."""
    is_email_signed: bool = True
    """False if its email must have no signature, because the reader is the secretariat."""
    is_resent: bool = False
    """Whether it replaces a message that went out. Its email says so: the old one stays."""
    is_checklist: bool = False
    """Whether it lists things to mend, so that the site returns to it after each edit begun here.

    A chat needs no such return: it sends an edit's form as a new message, and the list stays.
    """
    task_count: int | None = None
    """How many tasks the user has, if the screen lists them: the site's menu takes this count."""

    def prepend(self, *blocks: Block) -> Screen:
        """Return a copy with these blocks first. A reworded email gets them too."""
        extended = replace(self, blocks=(*blocks, *self.blocks))
        if self.email_body is None:
            return extended
        return replace(extended, email_body=(*blocks, *self.email_body))

    def append(self, *blocks: Block) -> Screen:
        """Return a copy with these blocks last. A reworded email gets them too."""
        extended = replace(self, blocks=(*self.blocks, *blocks))
        if self.email_body is None:
            return extended
        return replace(extended, email_body=(*self.email_body, *blocks))

    def amend_heading(self, **changes: Any) -> Screen:  # noqa: ANN401 - fields of `Heading`
        """Return a copy in which these fields of the first heading are replaced."""
        blocks: list[Block] = []
        for block in self.blocks:
            if isinstance(block, Heading) and block is self.heading:
                blocks.append(replace(block, **changes))
            else:
                blocks.append(block)
        return replace(self, blocks=tuple(blocks))

    def amend_options(self, **changes: Any) -> Screen:  # noqa: ANN401 - fields of `Options`
        """Return a copy in which these fields of its options, if it has any, are replaced."""
        blocks: list[Block] = []
        for block in self.blocks:
            if isinstance(block, Options):
                blocks.append(replace(block, **changes))
            else:
                blocks.append(block)
        return replace(self, blocks=tuple(blocks))

    def titled_for_email(self, title: Value, *, kind: Value = None) -> Screen:
        """Return a copy with a title that only its email has. A chat's short message needs none."""
        return replace(self, email_heading=Heading(title, eyebrow=kind))

    def introduced_for_email(self, opening: Text | None = None, *, kind: Value = None) -> Screen:
        """Return a copy whose email keeps the title, but has a first sentence or a kind of its own.

        Such a kind stays out of the subject.
        """
        heading = self.heading or Heading(None)
        heading = replace(heading, summary=lines(opening, heading.summary))
        if kind is None:
            return replace(self, email_heading=heading)
        heading = replace(heading, eyebrow=kind)
        return replace(self, email_heading=heading, email_subject=heading.text)

    def reworded_for_email(
        self, heading: Heading, *body: Block | None, subject: Value = None
    ) -> Screen:
        """Return a copy whose email has other blocks. The options and buttons stay."""
        blocks = tuple(block for block in body if block)
        return replace(self, email_heading=heading, email_body=blocks, email_subject=subject)

    def prepend_buttons(self, *buttons: Button) -> Screen:
        return replace(self, buttons=(*buttons, *self.buttons))

    def append_buttons(self, *buttons: Button) -> Screen:
        return replace(self, buttons=(*self.buttons, *buttons))

    def keep_buttons(self, is_kept: Callable[[Button], bool]) -> Screen:
        """Return a copy with only those of the `actions` for which `is_kept` is true."""
        blocks = tuple(_keep_buttons(self.blocks, is_kept))
        return replace(self, blocks=blocks, buttons=tuple(filter(is_kept, self.buttons)))

    @property
    def flat_blocks(self) -> list[Block]:
        """The blocks, with those of an `Aside` in its place."""
        blocks: list[Block] = []
        for block in self.blocks:
            if isinstance(block, Aside):
                blocks += block.blocks
            else:
                blocks.append(block)
        return blocks

    @property
    def heading(self) -> Heading | None:
        """The first heading, which names the screen."""
        for block in self.blocks:
            if isinstance(block, Heading):
                return block
        return None

    @property
    def block_buttons(self) -> list[Button]:
        """The buttons of the blocks, without those of a table's rows."""
        buttons: list[Button] = []
        for block in self.flat_blocks:
            buttons += list_block_buttons(block)
        return buttons

    @property
    def actions(self) -> list[Button]:
        """All buttons but those of rows, in the order in which a chat offers them.

        Those of options and callouts come first, then `buttons`, then links, sections and filters.
        To move a block's button in the chat, repeat it in `buttons`; a page still shows it once.
        """
        first: list[Button] = []
        last: list[Button] = []
        own_targets = []
        for button in self.buttons:
            if button.kind is not ButtonKind.TAB:  # the filter "All" leads where its tab does
                own_targets.append((button.callback, button.url))
        for block in self.flat_blocks:
            for button in list_block_buttons(block):
                if (button.callback, button.url) in own_targets:
                    continue
                if isinstance(block, Options | Callout):
                    first.append(button)
                else:
                    last.append(button)
        return [*first, *self.buttons, *last]

    @property
    def section_callbacks(self) -> list[Callback | None]:
        """Those of the sections, even if `buttons` repeats one as another kind for the chat."""
        buttons = [*self.block_buttons, *self.buttons]
        callbacks = []
        for button in buttons:
            if button.kind is ButtonKind.SECTION and button.callback not in callbacks:
                callbacks.append(button.callback)
        return callbacks

    @property
    def primary_button(self) -> Button | None:
        for button in self.actions:
            if button.kind is ButtonKind.PRIMARY:
                return button
        return None

    @property
    def file(self) -> TextFile | LazyFile | None:
        for block in self.blocks:
            if isinstance(block, TextFile | LazyFile):
                return block
        return None


def list_block_buttons(block: Block) -> Sequence[Button]:  # noqa: PLR0911 - one case per block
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
        case Facts():
            return block.actions
        case Table():
            return [*map(_as_filter, block.filters), *block.links]
    return []


def _as_filter(button: Button) -> Button:
    if button.kind is ButtonKind.RARE:
        return button
    return button.as_tab(is_chosen=button.is_chosen)


def _keep_buttons(blocks: Sequence[Block], is_kept: Callable[[Button], bool]) -> Iterator[Block]:
    """Yield the blocks with only the kept buttons. Options or a section without any are dropped."""
    for block in blocks:
        buttons = list_block_buttons(block)
        kept = [button for button in buttons if is_kept(button)]
        if isinstance(block, Aside):
            yield Aside(*_keep_buttons(block.blocks, is_kept))
        elif len(kept) == len(buttons):
            yield block
        elif isinstance(block, Heading):
            yield replace(block, link=None)
        elif isinstance(block, Table):
            links = [button for button in kept if button in block.links]
            filters = [button for button in kept if button not in block.links]
            yield replace(block, filters=filters, links=links)
        elif isinstance(block, Facts):
            yield replace(block, edit_buttons=(), is_numbered=False)
        elif isinstance(block, Callout) or (isinstance(block, Options) and kept):
            yield replace(block, buttons=kept)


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


def lines(*values: Value) -> Text:
    """Return the values that are not None or "", one per line."""
    return Text.of("lines", lines=tuple(_list_as_texts(values)))


def joined(*values: Value) -> Text | None:
    """Return the values that are not None or "" in one line, "a · b"; None if there are none."""
    line = None
    for text in _list_as_texts(values):
        if line is None:
            line = text
        else:
            line = Text.of("joined", first=line, second=text)
    return line


def _list_as_texts(values: Sequence[Value]) -> list[Text]:
    return [Text.of("as-is", text=value) for value in values if value not in (None, "")]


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
