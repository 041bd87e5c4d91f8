"""How staff file an item of the inbox as its sender's answer to a record."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from bot.framework.records.models import Record, Response, Subject
from bot.framework.screen import Options, Text

if TYPE_CHECKING:
    from bot.framework.acting import ActingFor
    from bot.framework.request import Context, Request

R = TypeVar("R")


@dataclass(frozen=True)
class Reply:
    """What somebody sent instead of pressing a button."""

    html: str
    """The text as Telegram HTML; "" if there are only files."""
    files: tuple[str, ...]
    """The references of its stored files."""
    sent_at: datetime


@dataclass(frozen=True)
class Filing(Generic[R]):
    """The answers that a reply to a record can be filed as."""

    options: Callable[[Context, R], Mapping[int, Text]]
    """Returns {number: button label}; nothing once the record takes no more answers."""
    file: Callable[[Request, R, ActingFor, Reply, int], Subject | None]
    """Stores the reply as the option with this number, marked as entered by staff.

    Returns the record that the reply was copied into, if any.
    Raises Refusal rather than replace an answer that the organisation itself gave later.
    """
    list_chosen: Callable[[Context, R, int], Collection[int]] = lambda *_: ()
    """Returns the options that make up the present answer of the organisation with this id."""
    restore: Callable[[Request, R, Response, Collection[int]], None] | None = None
    """Puts back the options of an earlier response. Set if a new answer replaces the old one."""
    find_request: Callable[[Context, Any], Record | None] = lambda _context, record: record
    """Returns the record that holds the responses, such as the review of a document."""
    guest_options: Callable[[Context, R, int, datetime], Options | None] = lambda *_: None
    """Returns the buttons that enter the answer of the person with this id, if they are a guest.

    It also gets the time of their reply. A guest answers for no organisation, so that reply cannot
    be filed like the others.
    """
