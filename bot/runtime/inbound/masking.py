"""Removes tracking codes, sign-in codes and secret links from input, which may be stored."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from functools import cache, partial
from html import escape
from typing import TypeVar

from bot.features.assembly.counting.tracking_codes import mask_tracking_codes
from bot.features.people.accounts.codes import revoke_codes
from bot.features.people.accounts.rules import (
    extract_link_code,
    hash_text,
    is_bare_code,
    mask_codes,
)
from bot.features.people.accounts.services import requester_of
from bot.framework.feature import Command
from bot.framework.forms.engine import Draft
from bot.framework.request import Request
from bot.lib.credentials import list_possible_codes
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
from storage.sql import EPOCH
from storage.store import Store

_BARE_TOKEN = re.compile(r"(?<![\w-])(?:[\w-]{32}|[\w-]{22})(?![\w-])", re.ASCII)

Event = TypeVar("Event", bound=InboundEvent | None)


class CodeMask:
    """Masks the codes in one update. It loads the existing secret codes at most once."""

    def __init__(
        self, store: Store, revoke_codes: Callable[[list[str]], list[str]] | None = None
    ) -> None:
        """`revoke_codes` cancels and returns the sign-in codes among some numbers.

        Without it, only codes that are quoted from our email are masked: hiding a valid code would
        tell somebody who sends many numbers which of them is right.
        """
        self._store = store
        self._load_codes = cache(store.votes.list_secret_codes)
        self._revoke_codes = revoke_codes
        self._revoked: list[str] = []

    def text(self, text: str) -> str:
        """Mask a plain text."""
        text = remove_link_tokens(text)
        text = _BARE_TOKEN.sub(self._mask_if_token, text)
        text = mask_codes(text)
        if self._revoke_codes:
            self._revoked += self._revoke_codes(list_possible_codes(text))
        for code in self._revoked:
            text = text.replace(code, "…")
        return mask_tracking_codes(text, self._load_codes)

    def _mask_if_token(self, word: re.Match[str]) -> str:
        """Mask the token of an invitation or a sign-in link that came without its address."""
        token_hash = hash_text(word[0])
        is_invitation = self._store.invitations.find(token_hash) is not None
        if is_invitation or self._store.sessions.find_link(token_hash, EPOCH):
            return "…"
        return word[0]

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
            case FileMessage(name=name, caption=caption, replied_to=quote):
                changes = {
                    "name": self.text(name),
                    "caption": self._html(caption),
                    "replied_to": self._quote(quote),
                }
            case OtherContent(text=text, replied_to=quote):
                changes = {"text": self.text(text), "replied_to": self._quote(quote)}
            case FormPost(texts=texts):
                changes = {"texts": {key: self.text(text) for key, text in texts.items()}}
            case Command(name=name, payload=payload) if name != "start":
                changes = {"payload": self.text(payload)}
            case _:
                return event
        return replace(event, **changes)  # type: ignore[type-var]


def mask_input(
    request: Request, event: InboundEvent, draft: Draft | None, *, is_new: bool
) -> InboundEvent:
    """Mask an event from the chat or the website, and cancel the sign-in codes that it gives away.

    A message that is only an invitation or an organiser's link becomes its /start command, unless
    a form would store it. A code stays valid if the message is taken as an attempt to enter it.
    """
    is_code_attempt = False
    if isinstance(event, TextMessage):
        start_code = extract_link_code(event.text)
        is_typed_in_chat = event.forwarded_from is None and not event.target
        if start_code and is_typed_in_chat and draft is None:
            return Command("start", start_code)
        is_code_attempt = is_bare_code(event.text) and draft is None
    if not is_new or is_code_attempt:
        return CodeMask(request.store).event(event)
    has_asked_here = request.store.accounts.list_codes(requester_of(request), request.now)
    if has_asked_here and isinstance(event, TextMessage | FileMessage):
        return CodeMask(request.store).event(event)
    return CodeMask(request.store, partial(revoke_codes, request)).event(event)
