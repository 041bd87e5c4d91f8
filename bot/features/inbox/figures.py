"""Recognises items in which somebody may have written the figures that staff have asked for.

Those are confidential, so no email or emailed link shows the words or files of such an item.
"""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.features.inbox.models import InboxItem
from bot.framework.records import responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record
from bot.framework.request import Context
from bot.framework.screen import Button
from bot.lib.parsing.rich_text import strip_html
from bot.plugins.figures.requests.repository import FigureRequestRepository

FIGURE_REQUEST = "figure_request"
"""The record type of a request for figures."""
LATE_ANSWER_PERIOD = timedelta(days=30)
"""For how long after a request's deadline staff are offered to enter a message as its answer."""


def may_have_figures(context: Context, item: InboxItem) -> bool:
    """Return whether an item replies to a request for figures, or may be meant as such a reply."""
    return item.subject_type == FIGURE_REQUEST or bool(_list_possible_requests(context, item))


def _list_possible_requests(context: Context, item: InboxItem) -> list[tuple[Record, datetime]]:
    """Return the requests that an item may answer without replying to one, with their deadlines.

    It may if it has a digit or a file, is about nothing else, and its sender has been asked.
    """
    if item.subject_type not in {None, "organisation"}:  # an organisation's card shows its figures
        return []
    words = strip_html(item.html) + item.quoted + item.email_subject
    if not item.files and not any(character.isdigit() for character in words):
        return []
    figure_requests = context.store.use(FigureRequestRepository).list_asked_of(
        _list_sender_ids(context, item)
    )
    return [(each, each.due_at) for each in figure_requests]


def find_request(context: Context, item: InboxItem) -> Record | None:
    """Return the request for figures to which an item replies, unless that has been deleted."""
    if item.subject is None or item.subject.type != FIGURE_REQUEST:
        return None
    return type_of(context, item.subject).load(context, item.subject.id)


def find_entry_button(context: Context, item: InboxItem) -> Button | None:
    """Return the button with which staff enter the figures in an item as its sender's answer.

    There is none if the sender is listed for several of the asked organisations, or if the item is
    no reply and could be meant for several requests.
    """
    figure_request = find_request(context, item)
    if item.subject_type != FIGURE_REQUEST:
        since = item.written_at - LATE_ANSWER_PERIOD
        possible = _list_possible_requests(context, item)
        candidates = [each for each, due_at in possible if due_at > since]
        if len(candidates) == 1:
            figure_request = candidates[0]
    if figure_request is None:
        return None
    sender_ids = _list_sender_ids(context, item)
    all_responses = responses.list_for(context, figure_request)
    owed = [response for response in all_responses if response.organisation_id in sender_ids]
    if len(owed) != 1 or owed[0].is_own_after(item.written_at):
        return None
    return type_of(context, figure_request).responding.entry_button(figure_request, owed[0])


def _list_sender_ids(context: Context, item: InboxItem) -> list[int]:
    """Return the ids of the organisations for which an item's sender is listed."""
    return [each.id for each in context.store.organisations.list_for_person(item.person_id)]
