"""Buttons and screens that let users forward a text from their own email client."""

from __future__ import annotations

from bot.ui.callbacks import Callback
from bot.ui.i18n import restore_links
from bot.ui.parsing.rich_text import html_to_text_with_urls
from bot.ui.screen import Button, Screen, Text, TextFile


def email_text_button(callback: Callback) -> Button:
    """Return the "Email text" button."""
    return Button(Text("share-button"), callback)


def email_text_screen(file_stem: str, html: str) -> Screen:
    """Show an HTML notice as plain text to copy, and attach it as `<file_stem>.txt`."""
    plain_text = html_to_text_with_urls(restore_links(html))
    text = Text.of("share-text", text=plain_text)
    return Screen((text, TextFile(f"{file_stem}.txt", plain_text)))
