"""Shared ballot operations: listing current ballots and adding organiser controls."""

from __future__ import annotations

from itertools import takewhile

from bot.ballots.callbacks import DownloadBallotText
from bot.ballots.manual_votes.rules import non_voter_ids
from bot.ballots.overview import views
from bot.ballots.overview.rules import Ballot, is_open_at
from bot.people.non_responders.services import list_unable_to_vote
from bot.people.non_responders.views import unreachable_contacts_paragraphs
from bot.ui.mailto import email_text_button
from bot.ui.request import Context, Request
from bot.ui.screen import Screen


def list_current_ballots(context: Context, *, with_polls: bool = False) -> list[Ballot]:
    """Return the published ballots that are not closed, by opening time."""
    ids = context.store.ballots.list_published_ids(with_polls=with_polls)
    ballots = map(context.store.ballots.get, ids)
    return list(takewhile(lambda ballot: ballot.closed_at is None, ballots))


def list_open_ballots(context: Context, *, with_polls: bool = False) -> list[Ballot]:
    ballots = list_current_ballots(context, with_polls=with_polls)
    return [ballot for ballot in ballots if ballot.has_opened and is_open_at(ballot, context.now)]


def with_organiser_controls(request: Request, ballot: Ballot, view: Screen) -> Screen:
    """Add the organiser's buttons and the contacts of unreachable non-voters to a card."""
    pending_ids: set[int] = set()
    if not ballot.has_opened:
        pending_ids.update(request.store.ballots.list_eligible_ids())
    elif ballot.closed_at is None and not ballot.is_on_paper:
        pending_ids.update(non_voter_ids(request.store.ballots.list_roll_entries(ballot.id)))
    unreachable = list_unable_to_vote(request, pending_ids)
    view = view.append(*unreachable_contacts_paragraphs(unreachable))
    return view.prepend_buttons(*views.organiser_buttons(ballot, request.now)).append_buttons(
        email_text_button(DownloadBallotText(ballot.id))
    )
