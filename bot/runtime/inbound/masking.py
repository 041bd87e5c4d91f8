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
from bot.runtime.inbound.events import (
    FileMessage,
    FormPost,
    InboundEvent,
    OtherContent,
    Paste,
    RepliedTo,
    TextMessage,
)
from bot.runtime.link_tokens import remove_link_tokens
from storage.store import Store

Event = TypeVar("Event", bound=InboundEvent | None)


class CodeMask:
    """Masks the codes in one update. It loads the existing secret codes at most once."""

    def __init__(self, store: Store) -> None:
        self._load_codes = cache(store.votes.list_secret_codes)

    def text(self, text: str) -> str:
        """Mask a plain text."""
        text = remove_link_tokens(text)
        text = mask_codes(text)
        return mask_tracking_codes(text, self._load_codes)

    def _html(self, html: str) -> str:
        """Mask a formatted text. One with a code loses its formatting: tags may split the code."""
        plain = strip_html(html)
        masked = self.text(plain)
        if masked != plain:
            return escape(masked, quote=False)
        return self.text(html)  # the address of a link may still hold a token

    def _quote(self, quote: RepliedTo | None) -> RepliedTo | None:
        if quote is None:
            return None
        return replace(quote, text=self.text(quote.text))

    def _paste(self, paste: Paste | None) -> Paste | None:
        if paste is None:
            return None
        return replace(paste, text=self.text(paste.text), html=self._html(paste.html))

    def event(self, event: Event) -> Event:
        """Mask what was typed or quoted. An email is masked earlier, before its files are made."""
        changes: dict[str, object]
        match event:
            case TextMessage(text=text, html=html, replied_to=quote, paste=paste):
                changes = {
                    "text": self.text(text),
                    "html": self._html(html),
                    "replied_to": self._quote(quote),
                    "paste": self._paste(paste),
                }
            case FileMessage(caption=caption, replied_to=quote):
                changes = {"caption": self._html(caption), "replied_to": self._quote(quote)}
            case OtherContent(text=text, replied_to=quote):
                changes = {"text": self.text(text), "replied_to": self._quote(quote)}
            case FormPost(texts=texts):
                changes = {"texts": {key: self.text(text) for key, text in texts.items()}}
            case Command(payload=payload):
                changes = {"payload": self.text(payload)}
            case _:
                return event
        return replace(event, **changes)  # type: ignore[type-var]
