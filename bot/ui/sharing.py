"""Words that somebody passes on themselves, by a letter of their own."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from bot.ui.callbacks import Callback
from bot.ui.i18n import with_links
from bot.ui.parsing.rich_text import for_a_letter
from bot.ui.screen import Button, Screen, Text, TextFile


def letter_button(label: Text, *, subject: str, body: str, to: str = "") -> Button:
    """Open a letter that is written already; only a page can have this button."""
    words = urlencode({"subject": subject, "body": body}, quote_via=quote)
    return Button(label, url=f"mailto:{quote(to, safe='@')}?{words}")


def take(callback: Callback) -> Button:
    return Button(Text("letters-take"), callback)


def letter(name: str, html: str) -> Screen:
    """Give a notice as plain text, to be copied or taken as a file."""
    written = for_a_letter(with_links(html))
    text = Text.of("letters-text", text=written)
    return Screen((text,), file=TextFile(f"{name}.txt", written))
