"""Renders a `Screen` to HTML and button data in one language, for sending or for the outbox."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from unicodedata import east_asian_width

from bot.ui.callbacks import CallbackCodec, mark_permanent
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Button, Screen

ButtonRow = tuple[tuple[str, str, str], ...]
"""(label, callback data, URL) of each button; the unused one of the last two is ""."""


@dataclass(frozen=True)
class RenderedScreen:
    """A translated screen, ready for a channel.

    The field names are stored as JSON keys, and their order affects `content_hash`.
    """

    html: str
    buttons: tuple[ButtonRow, ...] = ()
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
    def has_only_buttons(self) -> bool:
        """Whether there are buttons but no text, so that the pressed message keeps its text."""
        return bool(self.buttons) and not self.html

    def as_permanent(self) -> RenderedScreen:
        """Return a copy whose buttons respond with a new message instead of replacing this one."""
        rows = (
            tuple((label, mark_permanent(data) if data else "", url) for label, data, url in row)
            for row in self.buttons
        )
        live = mark_permanent(self.live) if self.live else ""
        return replace(self, buttons=tuple(rows), live=live)

    def to_json(self) -> str:
        """Serialise the screen as the body of an outbox message."""
        return json.dumps(vars(self), ensure_ascii=False)

    def content_hash(self) -> str:
        """Return the hex SHA-256 of everything except `alert` and `live`, to detect changes."""
        return hashlib.sha256(replace(self, alert="", live="").to_json().encode()).hexdigest()

    @classmethod
    def from_json(cls, body: str) -> RenderedScreen:
        """Deserialise the body of an outbox message and mark it as permanent."""
        fields = json.loads(body)
        fields["buttons"] = tuple(
            tuple(tuple(button) for button in row) for row in fields["buttons"]
        )
        fields["keys"] = tuple(tuple(tuple(key) for key in row) for row in fields["keys"])
        return cls(**fields).as_permanent()


def max_label_width(buttons_in_row: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    return min(30, 36 // buttons_in_row - 3)


def label_width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)


def _wrap_row(row: ButtonRow) -> Iterator[ButtonRow]:
    """Split a row of buttons so that a phone does not truncate the translated labels."""
    count = len(row)
    while count > 1 and any(
        label_width(label) > max_label_width(count) for label, _, _ in row[:count]
    ):
        count -= 1
    yield row[:count]
    if row[count:]:
        yield from _wrap_row(row[count:])


@dataclass(frozen=True)
class Renderer:
    """Translates the texts of a screen and encodes its callbacks."""

    translator: Translator
    codec: CallbackCodec

    def render(self, screen: Screen, language: Language) -> RenderedScreen:
        """Render a screen in a language, wrapping button rows that are too wide for a phone.

        Raises:
            MissingTextError: If a locale key or variable is missing.
            ValueError: If a callback has no route or cannot be encoded.
        """
        to_html, to_plain_text = self.translator.to_html, self.translator.to_plain_text
        rows = (
            tuple(self._render_button(button, language) for button in row) for row in screen.buttons
        )
        removal_text = screen.keyboard_removal_text
        return RenderedScreen(
            html="\n\n".join(to_html(paragraph, language) for paragraph in screen.paragraphs),
            buttons=tuple(wrapped_row for row in rows for wrapped_row in _wrap_row(row)),
            keys=tuple(
                tuple((to_plain_text(key.label, language), key.request_contact) for key in row)
                for row in screen.reply_keyboard
            ),
            closing=to_html(removal_text, language) if removal_text else "",
            alert=to_plain_text(screen.alert, language) if screen.alert else "",
            document=screen.attachments,
            live=self.codec.encode(screen.live) if screen.live else "",
        )

    def _render_button(self, button: Button, language: Language) -> tuple[str, str, str]:
        data = self.codec.encode(button.callback) if button.callback else ""
        return self.translator.to_plain_text(button.label, language), data, button.url
