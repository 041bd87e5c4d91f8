"""Who may change words that stand under an organisation's name (product rule 3).

Only the person who wrote a comment or a report may change it. What staff entered is marked, and
they may correct it; once a representative rewrites it, it is that person's own.
"""

from __future__ import annotations

from typing import Protocol

from bot.framework.messages import MessageKind
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Audience, Record, Subject
from bot.framework.records.reminder_text import open_button
from bot.framework.request import Request
from bot.framework.screen import Heading, Text, screen

AUTHOR_TOLD = MessageKind("author told")


class Statement(Record, Protocol):
    """A record with an organisation's words."""

    @property
    def organisation_id(self) -> int:
        """The organisation under whose name it stands."""

    @property
    def is_entered(self) -> bool:
        """Whether staff entered it for that organisation."""


def is_own(request: Request, statement: Statement) -> bool:
    """Return whether the user acts for its organisation, and no colleague wrote it."""
    if not request.may_act_for(statement.organisation_id):
        return False
    if statement.is_entered:
        return True
    return request.store.changes.find_last_author_id(Subject.of(statement)) == request.actor.id


def may_rewrite(request: Request, statement: Statement) -> bool:
    """Return whether it is the user's own, or the user is staff and staff entered it."""
    return (request.actor.is_organiser and statement.is_entered) or is_own(request, statement)


def tell_author(request: Request, author: Audience, news: Text, about: Record) -> None:
    """Tell a person or an organisation that the user has deleted or changed its words.

    Args:
        about: The record under which the words stood. The message names it and leads to it.
    """
    record_type = type_of(request, about)
    heading = Heading(record_type.title(about))
    notice = screen(news, heading, buttons=[open_button(request, about)])
    request.notify_all(
        request.store.copies.list_addressees(author),
        notice.marked(marker_of(request, record_type)).reworded_for_email(heading, news),
        kind=AUTHOR_TOLD,
        key=request.app.new_ref(),
        about=about,
        exclude_id=request.actor.id,
    )
