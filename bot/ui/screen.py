"""What a handler answers with: sentences by key and buttons, whatever the channel."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date

from bot.ui.callbacks import Callback

PAGE_SIZE = 8
"""How many buttons a list has on one page, one below the other."""


@dataclass(frozen=True)
class Text:
    """A sentence of `locales/` and what fills it.

    A value may be str (typed by people: it is escaped, and nothing in it can be tapped), Tappable,
    int, date, aware datetime, another Text, a tuple of Texts, which are set one under another, or
    Markup, which stands as it is.
    """

    key: str
    values: Mapping[str, object] = field(default_factory=dict)

    @classmethod
    def of(cls, key: str, **values: object) -> Text:
        return cls(key, values)


@dataclass(frozen=True)
class Tappable:
    """What people typed, its links alive: an address that we asked for, or organisers' words."""

    text: str


@dataclass(frozen=True)
class Markup:
    """Telegram HTML that is known to be safe: the formatting of a message, cleaned."""

    html: str


@dataclass(frozen=True)
class Button:
    """One inline button: a typed press, or an address to open."""

    label: Text
    callback: Callback | None = None
    url: str = ""


@dataclass(frozen=True)
class Key:
    """One key of the reply keyboard; `contact` asks Telegram to share the person's own phone."""

    label: Text
    contact: bool = False


@dataclass(frozen=True)
class Screen:
    """One answer: paragraphs, rows of buttons, and how it is to be shown.

    `keys` is a reply keyboard and excludes `buttons`, as in Telegram. `closing` is a short message
    that takes a reply keyboard away before this screen is sent. `alert` is shown on the pressed
    button. Without paragraphs only the buttons under the pressed message change. `kept` leaves the
    message before it as it is, with its buttons, and sends this screen as a new one. `document` is
    "document:<file id>" or "photo:<file id>", sent with the text as its caption; several, separated
    by spaces, are sent before the text. `paper` is a file made for the person. `refused` marks a
    screen that only explains why an answer was not taken. `language` is set when the person has
    just chosen another one. `live` shows this screen again, so that an organiser's card can be kept
    up to date: all the time where it answers them, when it is renewed by `Occasion.renew` where it
    came by itself.

    A message that is a document for its reader is never edited away: what is pressed under it comes
    below. All that arrives through the outbox is one, every receipt, and a screen that `lasts`,
    which comes as a message of its own. Only a screen that `renews` the pressed card, in its state
    of now, takes its place. One that `moves_on` takes the buttons away from the pressed message.
    """

    paragraphs: tuple[Text, ...]
    buttons: tuple[tuple[Button, ...], ...] = ()
    keys: tuple[tuple[Key, ...], ...] = ()
    closing: Text | None = None
    alert: Text | None = None
    send_as_new: bool = False
    document: str = ""
    file: TextFile | LazyFile | None = None
    refused: bool = False
    language: str = ""
    live: Callback | None = None
    permanent: bool = False
    edit_in_place: bool = False
    remove_buttons: bool = False


@dataclass(frozen=True)
class TextFile:
    """A small text file made for the person."""

    name: str
    content: str


@dataclass(frozen=True)
class LazyFile:
    """A file that takes a moment to make.

    `draw` runs in a thread, after the transaction: it must know everything that it draws. `first`
    is another file that comes before this one, without words of its own.
    """

    name: str
    render: Callable[[], bytes]
    first: LazyFile | None = None


def screen(
    *paragraphs: Text,
    buttons: Sequence[Sequence[Button]] = (),
    live: Callback | None = None,
) -> Screen:
    """Build the usual screen: paragraphs over rows of buttons."""
    rows = tuple(tuple(row) for row in buttons if row)
    return Screen(paragraphs, rows, live=live)


def in_rows(buttons: Sequence[Button], *, width: int = 2) -> list[Sequence[Button]]:
    """Lay buttons out in rows of `width`."""
    return [buttons[start : start + width] for start in range(0, len(buttons), width)]


def pages(page: int, *, is_more: bool, to: Callable[[int], Callback]) -> list[Button]:
    """Return the buttons to the page before and the page after, where there is one."""
    earlier = [Button(Text("page-earlier"), to(page - 1))] if page else []
    later = [Button(Text("page-later"), to(page + 1))] if is_more else []
    return [*earlier, *later]


def dated(day: date) -> Text:
    """Return «5 июля 2016 г., вторник» or "5 July 2016, Tuesday"."""
    return Text.of("day-and-weekday", day=day, weekday=Text(f"weekday-{day.isoweekday()}"))
