"""Prepares messages for the features: what a reply is about, and pastes that came in parts."""

from __future__ import annotations

import html
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from cachetools import FIFOCache

from bot.framework.callbacks import Callback
from bot.framework.email_links import subject_of
from bot.framework.feature import FreeMessage, Quote
from bot.framework.forms.draft import Draft
from bot.framework.policies import form_object_ids
from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.lib.address import Address
from bot.lib.parsing.rich_text import RichText
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, utf16_length
from bot.lib.refusal import Refusal
from bot.runtime.inbound.events import (
    EmailReceived,
    FileMessage,
    InboundEvent,
    IncomingUpdate,
    Paste,
    RepliedTo,
    TextMessage,
)

PASTE_WINDOW = timedelta(seconds=2)
MIN_PART_UTF16_UNITS = MAX_MESSAGE_UTF16_UNITS // 2
"""The shortest message that may be the first part of a longer text.

Telegram's clients cut a long text at a paragraph anywhere past this length.
"""
MAX_PASTE_CHARS = 60_000
"""No question takes more. A longer paste stops growing: all of it is read again at each part."""


def to_free_message(event: TextMessage | FileMessage | EmailReceived) -> FreeMessage:
    """Convert a text, file or email for the features' hooks."""
    match event:
        case EmailReceived():
            content = RichText(html.escape(event.text, quote=False), event.files)
            return FreeMessage(content, quote=event.quote, email=event.source)
        case FileMessage():
            content = RichText(event.caption, event.reference)
            return FreeMessage(
                content,
                event.name,
                forwarded_from=event.forwarded_from,
                written_at=event.written_at,
            )
        case TextMessage():
            return FreeMessage(
                RichText(event.html),
                forwarded_from=event.forwarded_from,
                written_at=event.written_at,
                is_from_field=bool(event.target),
            )


def find_quote(
    request: Request, replied_to: RepliedTo, buttons: Iterable[Callback], draft: Draft | None
) -> Quote | None:
    """Return the notice or card that a chat message replies to; None if it is an ordinary message.

    A card's subject is the one record that its `buttons` name. Staff reply only to those of the
    inbox. A reply about the subject of the open form answers the form.
    """
    subject = request.store.copies.find_subject(request.actor.id, replied_to.message_id)
    text = replied_to.text
    if subject is None:
        subject = _find_card_subject(request, buttons)
        if subject and not (replied_to.is_excerpt or subject.type.startswith("inbox_")):
            text = text.partition("\n")[0]  # a card may show what no email to staff may contain
    if subject is None:
        return None
    if draft and _is_about(request, draft, subject):
        return None
    if not subject.type:  # a notice that is about no record
        return Quote(text, None, replied_to.is_excerpt)
    return Quote(text, subject, replied_to.is_excerpt)


def _find_card_subject(request: Request, buttons: Iterable[Callback]) -> Subject | None:
    """Return the record that a card's buttons name; None if they name none or several."""
    if request.actor.is_organiser:
        type_names = {"inbox_item"}
    else:
        type_names = set(request.app.features.record_types)
    subjects = {subject_of(button) for button in buttons}
    records = [subject for subject in subjects if subject.type in type_names]
    if len(records) != 1:
        return None
    return records[0]


def _is_about(request: Request, draft: Draft, subject: Subject) -> bool:
    try:
        ids = form_object_ids(request.app.forms[draft.form], draft.subject)
    except (KeyError, Refusal):
        return False
    return ids.get(subject.type) == subject.id


class PasteTracker:
    """Recognises the later parts of a long text that a client has cut into several messages."""

    def __init__(self) -> None:
        self._last_parts: FIFOCache[Address, tuple[TextMessage, Paste]] = FIFOCache(maxsize=1_000)

    def follow(self, incoming: IncomingUpdate, draft: Draft | None) -> IncomingUpdate:
        """Return the update, with the whole text so far if it is a later part of a paste.

        Such a part also replies to whatever the first part replied to. Call this once for each new
        update from a chat, with the form that is open before it.
        """
        address = incoming.sender.address
        event = incoming.event
        last_part = self._last_parts.pop(address, None)
        if not isinstance(event, TextMessage):
            return incoming
        if last_part is not None:
            previous, paste = last_part
            if event.sent_at - previous.sent_at <= PASTE_WINDOW:
                event = _join_to_paste(event, previous, paste)
        if utf16_length(event.text) >= MIN_PART_UTF16_UNITS:  # another part may follow
            paste = event.paste or Paste(event.text, event.html, draft)
            self._last_parts[address] = (event, paste)
        return replace(incoming, event=event)


def _join_to_paste(event: TextMessage, previous: TextMessage, paste: Paste) -> TextMessage:
    # A part of full length was cut in mid-line, and a shorter one at a line break.
    separator = "" if utf16_length(previous.text) >= MAX_MESSAGE_UTF16_UNITS else "\n"
    joined = Paste(
        text=paste.text + separator + event.text,
        html=paste.html + separator + event.html,
        draft=paste.draft,
    )
    if len(paste.text) > MAX_PASTE_CHARS:
        joined = replace(paste, is_cut=True)
    return replace(event, paste=joined, replied_to=event.replied_to or previous.replied_to)


class FirstPartTracker:
    """Remembers when each user's latest album or long paste began."""

    def __init__(self) -> None:
        self._first_parts: FIFOCache[Address, tuple[str, datetime]] = FIFOCache(maxsize=1_000)

    def follow(self, incoming: IncomingUpdate, now: datetime) -> datetime | None:
        """Return the time of the first part if this is a later one. Call after `PasteTracker`."""
        address = incoming.sender.address
        album, first_part_at = self._first_parts.get(address, ("", now))
        if incoming.album and incoming.album == album:
            return first_part_at
        if isinstance(incoming.event, TextMessage) and incoming.event.paste:
            return first_part_at
        self._first_parts[address] = (incoming.album, now)
        return None


def check_is_whole(event: InboundEvent) -> None:
    """Raise Refusal for the text that `rewind` has given, if it lacks the end of its paste."""
    if not (isinstance(event, TextMessage) and event.paste):
        return
    if event.paste.is_cut and event.text == event.paste.text:
        raise Refusal("text-too-long", limit=MAX_PASTE_CHARS)


def rewind(
    request: Request, event: TextMessage, draft: Draft | None
) -> tuple[TextMessage, Draft | None]:
    """Undo what the earlier parts of a paste did to a form, and return the whole text for it.

    Nothing changes if they went to no form, or have already submitted it.
    """
    paste = event.paste
    if not (paste and paste.draft and draft):
        return event, draft
    if (paste.draft.form, paste.draft.subject) != (draft.form, draft.subject):
        return event, draft
    draft = replace(paste.draft, version=draft.version + 1)
    request.store.drafts.save(request.actor.id, draft, request.now, is_open=True)
    return replace(event, text=paste.text, html=paste.html), draft
