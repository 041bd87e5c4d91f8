"""How another feature lets ballots decide on its objects, through `Feature.extensions`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from bot.features.assembly.models import Ballot, Bilingual, Outcome
from bot.framework.feature import Extension
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text


@dataclass(frozen=True)
class BallotSubject(Extension):
    """The hooks of a kind of object that ballots decide on, such as a body."""

    label: Text
    """That of the button which leads from a ballot to the object."""
    show: Callable[[Request, Ballot], Screen]
    """Shows voters the object, without changing anything."""
    on_final: Callable[[Context, Ballot, Outcome], None]
    """Called once, in the transaction that makes a result final."""
    check_may_open: Callable[[Context, Ballot], None] = lambda _context, _ballot: None
    """Raises Refusal to stop a ballot from being prepared or opened."""
    on_opened: Callable[[Context, Ballot], None] = lambda _context, _ballot: None
    """Called in the transaction that opens a ballot, which shows it to the voters."""
    word_resolution: Callable[[Context, Ballot], Bilingual | None] = lambda _context, _ballot: None
    """Returns the `Ballot.subject_resolution` with which a ballot opens."""
    list_preview_notes: Callable[[Request, Ballot], list[Text]] = lambda _request, _ballot: []
    """Returns what the organiser should know before publishing."""
    list_files: Callable[[Request, Ballot], list[str]] = lambda _request, _ballot: []
    """Returns the references of the object's files, if the user may open them."""
