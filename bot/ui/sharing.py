"""Words that somebody passes on themselves, by a letter of their own."""

from __future__ import annotations

from urllib.parse import quote, urlencode

from bot.ui.callbacks import Press
from bot.ui.i18n import with_links
from bot.ui.parsing.rich_text import for_a_letter
from bot.ui.screen import Button, Paper, Screen, Text


def letter_button(label: Text, *, subject: str, body: str, to: str = "") -> Button:
    """Open a letter that is written already; only a page can have this button."""
    words = urlencode({"subject": subject, "body": body}, quote_via=quote)
    return Button(label, url=f"mailto:{quote(to, safe='@')}?{words}")


def take(press: Press) -> Button:
    return Button(Text("letters-take"), press)


def letter(name: str, html: str) -> Screen:
    """Give a notice as plain text, to be copied or taken as a file."""
    written = for_a_letter(with_links(html))
    text = Text.of("letters-text", text=written)
    return Screen((text,), paper=Paper(f"{name}.txt", written))
