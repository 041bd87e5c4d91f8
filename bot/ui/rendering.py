"""Renders a `Screen` to HTML and button data in one language, for sending or for the outbox."""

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
"""(label, callback data, URL) of each button; the unused one of the last two is ""."""


@dataclass(frozen=True)
class Rendered:
    """A translated screen, ready for a channel.

    The field names are stored as JSON keys, and their order affects `content_hash`.
    """

    html: str
    buttons: tuple[Row, ...] = ()
    keys: tuple[tuple[tuple[str, bool], ...], ...] = ()
    """Rows of the reply keyboard, as (label, whether it requests the user's contact)."""
    closing: str = ""
    """See `Screen.keyboard_removal_text`."""
    alert: str = ""
    document: str = ""
    """See `Screen.attachments`."""
    live: str = ""
    """The encoded `Screen.live` callback, or ""."""

    @property
    def files(self) -> tuple[str, ...]:
        """The attachment references, each "document:<file id>" or "photo:<file id>"."""
        return tuple(self.document.split())

    @property
    def is_only_buttons(self) -> bool:
        """Whether there are buttons but no text, so that the pressed message keeps its text."""
        return bool(self.buttons) and not self.html

    def lasting(self) -> Rendered:
        """Return a copy whose buttons respond with a new message instead of replacing this one."""
        rows = (
            tuple((label, lasting(data) if data else "", url) for label, data, url in row)
            for row in self.buttons
        )
        live = lasting(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Serialise the screen as the body of an outbox message."""
        return json.dumps(vars(self), ensure_ascii=False)

    def digest(self) -> str:
        """Return the hex SHA-256 of everything except `alert` and `live`, to detect changes."""
        return hashlib.sha256(replace(self, alert="", live="").to_json().encode()).hexdigest()

    @classmethod
    def from_kept(cls, body: str) -> Rendered:
        """Deserialise the body of an outbox message and mark it as permanent."""
        fields = json.loads(body)
        fields["buttons"] = tuple(tuple(tuple(b) for b in row) for row in fields["buttons"])
        fields["keys"] = tuple(tuple(tuple(k) for k in row) for row in fields["keys"])
        return cls(**fields).lasting()


def room(many: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    return min(30, 36 // many - 3)


def width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)


def _fitting(row: Row) -> Iterator[Row]:
    """Split a row of buttons so that a phone does not truncate the translated labels."""
    many = len(row)
    while many > 1 and any(width(label) > room(many) for label, _, _ in row[:many]):
        many -= 1
    yield row[:many]
    if row[many:]:
        yield from _fitting(row[many:])


@dataclass(frozen=True)
class Renderer:
    """Translates the texts of a screen and encodes its callbacks."""

    texts: Texts
    codec: CallbackCodec

    def render(self, screen: Screen, language: Language) -> Rendered:
        """Render a screen in a language, wrapping button rows that are too wide for a phone.

        Raises:
            MissingTextError: If a locale key or variable is missing.
            ValueError: If a callback has no route or cannot be encoded.
        """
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
