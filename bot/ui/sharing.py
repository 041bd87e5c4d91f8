"""Buttons and screens that let users forward a text from their own email client."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from bot.ui.callbacks import Callback
from bot.ui.i18n import with_links
from bot.ui.parsing.rich_text import for_a_letter
from bot.ui.screen import Button, Screen, Text, TextFile


def letter_button(label: Text, *, subject: str, body: str, to: str = "") -> Button:
    """Return a button that opens a prefilled email. Only web pages can show it."""
    words = urlencode({"subject": subject, "body": body}, quote_via=quote)
    return Button(label, url=f"mailto:{quote(to, safe='@')}?{words}")


def take(callback: Callback) -> Button:
    """Return the "Text for an e-mail" button."""
    return Button(Text("letters-take"), callback)


def letter(name: str, html: str) -> Screen:
    """Show an HTML notice as plain text to copy, and attach it as `<file_stem>.txt`."""
    written = for_a_letter(with_links(html))
    text = Text.of("letters-text", text=written)
    return Screen((text,), file=TextFile(f"{name}.txt", written))
