"""Removes tracking codes, sign-in codes and secret links from input, which may be stored."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from functools import cache, partial
from html import escape, unescape
from typing import TypeVar

from bot.features.assembly.counting.tracking_codes import mask_tracking_codes
from bot.features.inbox.forms import ANSWER_TEXT
from bot.features.people.accounts.codes import is_secret_token, revoke_codes
from bot.features.people.accounts.rules import (
    WEBSITE_LINK_PATH,
    extract_link_code,
    is_bare_code,
    mask_codes,
)
from bot.framework.feature import Command
from bot.framework.forms.draft import Draft
from bot.framework.invitation_links import find_invitation, is_invitation
from bot.framework.permissions import Permission
from bot.framework.request import Context, Request
from bot.lib.credentials import list_possible_codes, mask_tokens
from bot.lib.parsing.rich_text import strip_html
from bot.runtime.inbound.events import (
    FileMessage,
    FormPost,
    InboundEvent,
    MessageEdit,
    OtherContent,
    Paste,
    RepliedTo,
    TextMessage,
)
from bot.runtime.link_tokens import remove_link_tokens

Event = TypeVar("Event", bound=InboundEvent | None)


class CodeMask:
    """Masks the codes in one update. It loads the existing secret codes at most once."""

    def __init__(
        self,
        context: Context,
        revoke_codes: Callable[[list[str]], list[str]] | None = None,
        *,
        keeps_invitations: bool = False,
    ) -> None:
        """`revoke_codes` cancels and returns the sign-in codes among some numbers.

        Without it, only codes that are quoted from our email are masked: hiding a valid code would
        tell somebody who sends many numbers which of them is right.
        """
        self.has_cut_invitation = False
        self._context = context
        self._keeps_invitations = keeps_invitations
        self._load_codes = cache(context.store.votes.list_secret_codes)
        self._is_secret = cache(partial(is_secret_token, context))
        self._revoke_codes = revoke_codes
        self._revoked: list[str] = []
        self.text = cache(self._mask_text)  # a message's text and its HTML are mostly the same

    @property
    def has_revoked_code(self) -> bool:
        return bool(self._revoked)

    def _mask_text(self, text: str) -> str:
        text = remove_link_tokens(text)
        text = mask_tokens(text, self._should_hide)
        # A link to our own website is hidden even if it is cut short, as the rest may be guessed.
        own_link = re.escape(self._context.app.public_url + WEBSITE_LINK_PATH)
        text = re.sub(rf"(?<![\w/])({own_link})[\w-]+", r"\1…", text)
        text = mask_codes(text)
        if self._revoke_codes:
            self._revoked += self._revoke_codes(list_possible_codes(text))
        for code in self._revoked:
            text = text.replace(code, "…")
        return mask_tracking_codes(text, self._load_codes)

    def _should_hide(self, token: str) -> bool:
        if not self._is_secret(token):
            return False
        if not is_invitation(self._context.store, token):
            return True
        if self._keeps_invitations:
            return False
        self.has_cut_invitation = True
        return True

    def _html(self, html: str) -> str:
        """Mask a formatted text. One with a code loses its formatting: tags may split the code."""
        plain = strip_html(html)
        masked = self.text(plain)
        if masked != plain:
            return escape(masked, quote=False)
        # The address of a link may still hold a token. Escapes make a text up to five times longer.
        with_tags = unescape(html)
        if self.text(with_tags) == with_tags:
            return html
        return self.text(html)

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
            case Command(name=name, payload=payload, html=html) if name != "start":
                changes = {"payload": self.text(payload), "html": self._html(html)}
            case MessageEdit(message=message):
                changes = {"message": self.event(message)}
            case _:
                return event
        return replace(event, **changes)  # type: ignore[type-var]


def find_start_command(
    request: Request, event: InboundEvent, draft: Draft | None
) -> Command | None:
    """Return the /start command for a message that is only an invitation or an organiser's link.

    A form takes such a message as its answer, and an organiser's reply passes the link on.
    A newcomer may also forward an invitation, or paste it with the words around it. That only shows
    the invitation: taking it is a press.
    """
    if not isinstance(event, TextMessage) or draft or event.target:
        return None
    start_code = "" if event.forwarded_from else extract_link_code(event.text)
    if not (start_code or event.replied_to or request.has_permission(Permission.READ)):
        start_code = find_invitation(request.store, event.html)
    if not start_code or _is_staff_answer(request, event, draft):
        return None
    return Command("start", start_code)


def create_mask(
    request: Request, event: InboundEvent, draft: Draft | None, *, is_new: bool
) -> CodeMask:
    """Return the mask for an event from the chat or the website.

    It cancels the sign-in codes that the event gives away. A code that is sent alone stays valid:
    its sender is told where to enter it, and nothing is stored.
    """
    keeps_invitations = _is_staff_answer(request, event, draft)
    is_code = isinstance(event, TextMessage) and is_bare_code(event.text)
    if not is_new or (is_code and draft is None):
        return CodeMask(request, keeps_invitations=keeps_invitations)
    return CodeMask(request, partial(revoke_codes, request), keeps_invitations=keeps_invitations)


def _is_staff_answer(request: Request, event: InboundEvent, draft: Draft | None) -> bool:
    """Return whether an organiser is writing an answer in the inbox, by its form or by a reply."""
    if not request.actor.is_organiser:
        return False
    if isinstance(event, FormPost):
        return ANSWER_TEXT in event.texts
    if not isinstance(event, TextMessage | FileMessage):
        return False
    if draft is None:
        return event.replied_to is not None
    route = request.app.forms.get(draft.form)
    if route is None:
        return False
    return ANSWER_TEXT in route.form.questions_by_key
