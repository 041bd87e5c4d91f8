"""Whoever writes «за» has not voted yet: they are told so, and led to the buttons."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.card.handlers import list_ballots, list_nearest
from bot.ballots.card.rules import Ballot
from bot.ballots.card.views import OpenBallots
from bot.ballots.typed_votes import views
from bot.ballots.voting.handlers import open_ballot, seats_at
from bot.ballots.voting.rules import says_a_vote
from bot.ballots.voting.views import OfBallot, OpenBallot
from bot.ui.access import Action
from bot.ui.feature import Feature, Quoted, Unasked
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.ui.typed.written import words


def hear_vote(request: Request, said: Unasked) -> Screen | None:
    """Open the one ballot that is on for whoever writes «за»: votes are given by buttons alone."""
    text = "" if said.is_edited or said.written.file else words(said.written.html)
    if not says_a_vote(text) or not request.may(Action.VOTE):
        return None
    found = [ballot for ballot in list_nearest(request) if _voters(request, ballot)]
    if len(found) != 1:
        return list_ballots(request, OpenBallots(0)) if found else None
    shown = open_ballot(request, OpenBallot(found[0].id))
    return replace(shown, paragraphs=(Text("ballot-by-button"), *shown.paragraphs))


def say_it_is_no_vote(request: Request, text: str, quoted: Quoted) -> Screen | None:
    """Say so of a reply whose first line is a vote, about the ballot to which it replies."""
    if not says_a_vote(text.strip().partition("\n")[0]) or not request.may(Action.VOTE):
        return None
    store = request.store.ballots
    about = {press.ballot_id for press in quoted.presses if isinstance(press, OfBallot)}
    found = [store.get(each) for each in about] or list_nearest(request)
    known = [(ballot, _voters(request, ballot)) for ballot in found]
    return views.no_vote([each for each in known if about or each[1]])


def _voters(request: Request, ballot: Ballot) -> dict[int, str]:
    """Return the names of the organisations for which the person may vote now, by their ids."""
    able = [seat for seat in seats_at(request, ballot) if seat.why_not is None]
    return {seat.organisation.id: seat.name for seat in able}


FEATURE = Feature(message_handlers=(hear_vote,), reply_hints=(say_it_is_no_vote,))
