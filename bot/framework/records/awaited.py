"""Tells which responses to a request are still awaited."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework.records.models import (
    Record,
    Response,
    Subject,
)
from bot.framework.request import Context


def is_awaited_from(context: Context, person_id: int, record: Record) -> bool:
    """Return whether an organisation for which a person is listed has yet to answer."""
    return bool(list_awaited(context, person_id, record))


def list_awaited(context: Context, person_id: int, record: Record) -> list[Response]:
    awaited = context.store.responses.list_awaited_from(person_id)
    return [response for response in awaited if response.subject == Subject.of(record)]


def select_missing(responses: Sequence[Response]) -> list[Response]:
    return [response for response in responses if response.answered_at is None]
