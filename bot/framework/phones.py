"""Telephone numbers as they are shown."""

from __future__ import annotations

from bot.framework.screen import Text
from bot.lib.parsing.phone_and_email import format_phone


def phone_text(number: str) -> Text:
    """Format the result of `parse_phone` for display: +7 383 000-00-01, with any extension."""
    e164, separator, extension = number.partition(";ext=")
    return spell_out_extension(format_phone(e164) + separator + extension)


def spell_out_extension(value: str) -> Text:
    """Put a stored ";ext=12" into words that `parse_phone` accepts; keep any other text."""
    number, _, extension = value.partition(";ext=")
    if not extension:
        return Text.of("as-is", text=value)
    return Text.of("phone-with-extension", number=number, extension=extension)
