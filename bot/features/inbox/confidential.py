"""Recognises items in which somebody may have written a confidential answer to a request.

No email or emailed link shows the words or files of such an item.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from bot.features.inbox.models import InboxItem
from bot.framework.records import responses
from bot.framework.records.declaration import Confidentiality, type_of
from bot.framework.records.models import Record
from bot.framework.request import Context
from bot.framework.screen import Button
from bot.lib.parsing.rich_text import strip_html

LATE_ANSWER_PERIOD = timedelta(days=30)
"""For how long after a request's deadline staff are offered to enter a message as its answer."""


def find_for_subject(context: Context, item: InboxItem) -> Confidentiality[Any] | None:
    """Return the confidentiality of the type of record to which an item replies, if it has any."""
    record_types = context.app.features.record_types
    if item.subject_type is None or item.subject_type not in record_types:
        return None
    return record_types[item.subject_type].responding.confidentiality


def find_for_item(context: Context, item: InboxItem) -> Confidentiality[Any] | None:
    """Return that of the request to which an item replies, or may be meant as a reply."""
    if possible := _list_possible_requests(context, item):
        record, _due_at = possible[0]
        return type_of(context, record).responding.confidentiality
    return find_for_subject(context, item)


def is_confidential(context: Context, item: InboxItem) -> bool:
    return find_for_item(context, item) is not None


def _list_possible_requests(context: Context, item: InboxItem) -> list[tuple[Record, datetime]]:
    """Return the requests that an item may answer without replying to one, with their deadlines.

    It may if it has a digit or a file, is about nothing else, and its sender has been asked.
    """
    if item.subject_type not in {None, "organisation"}:  # an organisation's card shows its answers
        return []
    words = strip_html(item.html) + item.quoted + item.email_subject
    if not item.files and not any(character.isdigit() for character in words):
        return []
    possible: list[tuple[Record, datetime]] = []
    for record_type in context.app.features.record_types.values():
        if confidentiality := record_type.responding.confidentiality:
            sender_ids = context.store.organisations.list_ids_for_person(item.person_id)
            possible += confidentiality.list_asked_of(context, sender_ids)
    return possible


def find_request(context: Context, item: InboxItem) -> Record | None:
    """Return the confidential request to which an item replies, unless that has been deleted."""
    if item.subject is None or find_for_subject(context, item) is None:
        return None
    return type_of(context, item.subject).load(context, item.subject.id)


def find_entry_button(context: Context, item: InboxItem) -> Button | None:
    """Return the button with which staff enter what an item says as its sender's answer.

    There is none if the sender is listed for several of the asked organisations, or if the item is
    no reply and could be meant for several requests.
    """
    record = find_request(context, item)
    if record is None:
        since = item.written_at - LATE_ANSWER_PERIOD
        possible = _list_possible_requests(context, item)
        candidates = [each for each, due_at in possible if due_at > since]
        if len(candidates) == 1:
            record = candidates[0]
    if record is None:
        return None
    sender_ids = context.store.organisations.list_ids_for_person(item.person_id)
    all_responses = responses.list_for(context, record)
    owed = [response for response in all_responses if response.organisation_id in sender_ids]
    if len(owed) != 1 or owed[0].is_own_after(item.written_at):
        return None
    return type_of(context, record).responding.entry_button(record, owed[0])
