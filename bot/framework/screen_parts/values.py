"""Texts and the values in them, not yet translated or formatted."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum
from typing import TYPE_CHECKING, Literal

from bot.framework.callbacks import Callback

if TYPE_CHECKING:
    from bot.framework.screen_parts.buttons import Button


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

    That is for pages. A chat message or an email is still read days later, and names the day.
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


@dataclass(frozen=True)
class ByChannel:
    """A value that a chat words in its own way; see `by_channel`."""

    chat: Value
    elsewhere: Value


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
    """An HTML id that is unique on the page. After a change, the page returns to that place.

    In a table, a cell that has one gets its field and options only when it is opened.
    """
    hint: Value = ""
    """A line under the field or above the options, such as who will be told of a change."""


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
    | ByChannel
    | Status
    | Choice
    | str
    | int
    | Decimal
    | date
    | None
)
"""The content of a heading, fact or cell, formatted like a variable of a `Text`."""


class Marker(StrEnum):
    """What opens a chat message, to show the type of its subject. There are no other emoji."""

    ANNOUNCEMENT = "📣"
    MEETING = "🗓️"
    POLL = "📊"
    BALLOT = "🗳️"
    DOCUMENT = "📝"
    MILESTONE = "🎯"
    ORGANISATION = "🏢"
    MESSAGE = "✉️"
    ERROR = "⚠️"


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

    name: str | None
    is_organisation: bool = False


Lead = Icon | Avatar | date | None
"""What stands before a title on the web. A chat and an email show only a row's date."""


def by_channel(*, chat: Value = None, elsewhere: Value = None) -> Text:
    """Return a text with one wording for the chat, and another for pages and emails.

    Where it has none, its line, fact or block is left out.
    """
    return Text.of("as-is", text=ByChannel(chat, elsewhere))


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


def describe_rest(key: str, total: int, *, shown: int) -> Text | None:
    """Return "and 3 more" for a list that was cut short; None if all of it is shown.

    The message `key` gets the number of the items left out as `$count`.
    """
    if total <= shown:
        return None
    return Text.of(key, count=total - shown)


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
