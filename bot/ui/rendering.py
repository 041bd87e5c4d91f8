"""A screen in one person's language: text and button data, to send now or keep in the outbox."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from unicodedata import east_asian_width

from bot.ui.callbacks import CallbackCodec, lasting
from bot.ui.i18n import Language, Texts
from bot.ui.screen import Button, Screen

Row = tuple[tuple[str, str, str], ...]


@dataclass(frozen=True)
class Rendered:
    """What goes to the channel.

    `buttons` are rows of (label, data, url), `keys` rows of (label, contact). `live` is the data of
    the button that shows a live card again.
    """

    html: str
    buttons: tuple[Row, ...] = ()
    keys: tuple[tuple[tuple[str, bool], ...], ...] = ()
    closing: str = ""
    alert: str = ""
    document: str = ""
    live: str = ""

    @property
    def files(self) -> tuple[str, ...]:
        """The files that go along, each by its reference in Telegram."""
        return tuple(self.document.split())

    @property
    def is_only_buttons(self) -> bool:
        """Whether it changes the buttons of the pressed message and leaves its words."""
        return bool(self.buttons) and not self.html

    def lasting(self) -> Rendered:
        """Return it as a document: what is pressed under it comes below, and its words stay."""
        rows = (
            tuple((label, lasting(data) if data else "", url) for label, data, url in row)
            for row in self.buttons
        )
        live = lasting(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Return it as JSON for a row of the outbox."""
        return json.dumps(vars(self), ensure_ascii=False)

    def digest(self) -> str:
        """Return a hash by which two messages with the same words and buttons are known."""
        return hashlib.sha256(replace(self, alert="", live="").to_json().encode()).hexdigest()

    @classmethod
    def from_kept(cls, body: str) -> Rendered:
        """Read what `kept` wrote; what comes out of the outbox is a document for its reader."""
        fields = json.loads(body)
        fields["buttons"] = tuple(tuple(tuple(b) for b in row) for row in fields["buttons"])
        fields["keys"] = tuple(tuple(tuple(k) for k in row) for row in fields["keys"])
        return cls(**fields).lasting()


def room(many: int) -> int:
    """Return how many characters of a label a telephone shows in a row of so many buttons."""
    return min(30, 36 // many - 3)


def width(label: str) -> int:
    """Count the characters of a label; an emoji is as wide as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)


def _fitting(row: Row) -> Iterator[Row]:
    """Cut a row where a telephone would cut its labels: the language decides how long they are."""
    many = len(row)
    while many > 1 and any(width(label) > room(many) for label, _, _ in row[:many]):
        many -= 1
    yield row[:many]
    if row[many:]:
        yield from _fitting(row[many:])


@dataclass(frozen=True)
class Renderer:
    """Turns screens into words, with the sentences and buttons of this house."""

    texts: Texts
    codec: CallbackCodec

    def render(self, screen: Screen, language: Language) -> Rendered:
        """Return the screen in a language; raises MissingText or ValueError for a bug in a view."""
        say, plain = self.texts.say, self.texts.plain
        return Rendered(
            html="\n\n".join(say(paragraph, language) for paragraph in screen.paragraphs),
            buttons=tuple(
                fitting
                for row in screen.buttons
                for fitting in _fitting(tuple(self._button(b, language) for b in row))
            ),
            keys=tuple(
                tuple((plain(k.label, language), k.contact) for k in row) for row in screen.keys
            ),
            closing=say(screen.closing, language) if screen.closing else "",
            alert=plain(screen.alert, language) if screen.alert else "",
            document=screen.document,
            live=self.codec.encode(screen.live) if screen.live else "",
        )

    def _button(self, button: Button, language: Language) -> tuple[str, str, str]:
        data = self.codec.encode(button.callback) if button.callback else ""
        return self.texts.plain(button.label, language), data, button.url
