"""Removes tracking codes, sign-in codes and link tokens from input, which may be stored."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from html import escape
from typing import TypeVar

from bot.features.assembly.counting.tracking_codes import mask_tracking_codes
from bot.features.people.accounts.rules import mask_codes
from bot.framework.feature import Command
from bot.lib.parsing.rich_text import strip_html
from bot.runtime.inbound.events import FileMessage, FormPost, InboundEvent, TextMessage
from bot.runtime.link_tokens import remove_link_tokens
from storage.store import Store

Event = TypeVar("Event", bound=InboundEvent | None)


class CodeMask:
    """Masks the existing secret codes, which it loads at most once."""

    def __init__(self, store: Store) -> None:
        self._load_codes = cache(store.votes.list_secret_codes)

    def text(self, text: str) -> str:
        return mask_tracking_codes(mask_codes(remove_link_tokens(text)), self._load_codes)

    def _html(self, html: str) -> str:
        """A text with a code loses its formatting, since tags may split the code."""
        masked = self.text(plain := strip_html(html))
        return self.text(html) if masked == plain else escape(masked, quote=False)

    def event(self, event: Event) -> Event:
        """Mask what was typed or quoted. An email is masked earlier, before its files are made."""
        changes: dict[str, object]
        match event:
            case TextMessage(text=text, html=html, replied_to=quote, paste=paste):
                changes = {
                    "text": self.text(text),
                    "html": self._html(html),
                    "replied_to": quote and replace(quote, text=self.text(quote.text)),
                    "paste": paste
                    and replace(paste, text=self.text(paste.text), html=self._html(paste.html)),
                }
            case FileMessage(caption=caption, replied_to=quote):
                quote = quote and replace(quote, text=self.text(quote.text))
                changes = {"caption": self._html(caption), "replied_to": quote}
            case FormPost(texts=texts):
                changes = {"texts": {key: self.text(text) for key, text in texts.items()}}
            case Command(payload=payload):
                changes = {"payload": self.text(payload)}
            case _:
                return event
        return replace(event, **changes)  # type: ignore[type-var]
