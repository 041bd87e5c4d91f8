"""Telephone numbers and email addresses as they are shown: ready to be pressed or copied."""

from __future__ import annotations

import html
import re

from bot.framework.i18n import escape_user_text
from bot.framework.screen import Linkified, Markup, Text
from bot.lib.parsing.phone_and_email import format_phone

_CONTACT = re.compile(r"((?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+|\+\d[\d ()-]{9,})")


def contact_text(text: str | None) -> Markup | None:
    """Keep the addresses and telephones of a contact field clickable. Never use it for a name."""
    if not text:
        return None
    markup = ""
    for piece in _CONTACT.split(text):
        if _CONTACT.fullmatch(piece):
            markup += html.escape(piece, quote=False)
        else:
            markup += escape_user_text(piece)
    return Markup(markup)


def phone_text(number: str) -> Text:
    """Format the result of `parse_phone` for display: +7 383 000-00-01, with any extension."""
    e164, separator, extension = number.partition(";ext=")
    return spell_out_extension(format_phone(e164) + separator + extension)


def spell_out_extension(value: str) -> Text:
    """Put a stored ";ext=12" into words that `parse_phone` accepts; keep any other text."""
    number, _, extension = value.partition(";ext=")
    if not extension:
        return Text.of("as-is", text=Linkified(value))
    return Text.of("phone-with-extension", number=Linkified(number), extension=extension)
