"""Confirming or dropping another organiser's proposal, and proposing a voting right."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.people import callbacks
from bot.people.directory.handlers import open_participant
from bot.people.organisations.rules import check_may_get_vote
from bot.people.second_approval import rules, views
from bot.people.second_approval.rules import Act, Proposal
from bot.people.second_approval.services import (
    KIND,
    carry_out,
    effective_at,
    is_proposed,
    is_vote_awaited,
    list_votes_for,
    look_at_proposals,
    propose_vote,
    seconds_for,
    subjects,
)
from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, Route, Task, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def confirm(request: Request, callback: callbacks.Confirm) -> Screen:
    """Give the second approval and apply the proposal at once.

    Raises:
        Refusal: If it is already decided or the user is not an eligible approver.
    """
    proposal = _proposal(request, callback)
    seconds = seconds_for(request, proposal)
    rules.check_may_confirm(proposal, request.actor.id, seconds=seconds)
    about = subjects(request, [proposal])
    said = carry_out(request, proposal)
    if proposal.act is Act.VOTE:
        _tell_proposers(request, about)
    return said


def drop(request: Request, callback: callbacks.Drop) -> Screen:
    """Reject or retract a proposal; notify the organisation's people and the organisers."""
    proposal, store = _proposal(request, callback), request.store
    seconds = seconds_for(request, proposal)
    rules.check_may_drop(proposal, request.actor.id, seconds=seconds)
    store.proposals.settle(proposal.id, is_confirmed=False, by=request.actor.id, now=request.now)
    request.refresh_live_cards(callbacks.OpenVotes())
    where = proposal.organisation_id
    about = request.audit(f"{proposal.act} dropped", proposal=proposal.id, organisation=where)
    said = views.dropped(store.organisations.get(where), proposal)
    request.notify_representatives_and_organisers(where, said, kind="proposal dropped", key=about)
    return said


def open_votes(request: Request, _callback: Callback) -> Screen:
    """List the voting rights that await the user's second approval."""
    return views.votes_to_confirm(list_votes_for(request, request.actor.id))


def confirm_votes(request: Request, callback: callbacks.ConfirmVotes) -> Screen:
    """Apply all proposals that were listed, notify their proposers and show any that remain."""
    waiting = list_votes_for(request, request.actor.id)
    given = [one for one in waiting if one.proposal.id <= callback.last]
    for one in given:
        carry_out(request, one.proposal)
    _tell_proposers(request, given)
    left = open_votes(request, callback)
    said = (views.given_votes(given),) if given else ()
    return replace(left, paragraphs=(*said, *left.paragraphs))


def _tell_proposers(request: Request, given: Sequence[views.Subject]) -> None:
    for person_id in {one.proposal.proposed_by for one in given}:
        own = [one for one in given if one.proposal.proposed_by == person_id]
        proposer, about = request.store.people.get(person_id), str(own[-1].proposal.id)
        request.notify(proposer, views.votes_confirmed(own), kind="votes confirmed", key=about)


def give_observer_vote(request: Request, callback: callbacks.ProposeVote) -> Screen:
    """Propose a voting right for an observer organisation, subject to a second approval."""
    organisation = request.store.organisations.get(callback.organisation_id)
    check_may_get_vote(organisation)
    proposal = propose_vote(request, organisation)
    return views.proposed(organisation, proposal, at=effective_at(request, proposal))


def _proposal(request: Request, callback: callbacks.Confirm | callbacks.Drop) -> Proposal:
    proposal = request.store.proposals.get(callback.proposal_id)
    if proposal.organisation_id != callback.organisation_id:
        raise Refusal("proposal-settled")
    return proposal


def list_to_confirm(request: Request) -> list[Task]:
    """Return one task covering all voting rights that await the user's approval, or []."""
    found = list_votes_for(request, request.actor.id) if request.may(Permission.EXCLUDE) else []
    return [views.votes_waiting(found, effective_at(request, found[0].proposal))] if found else []


FEATURE = Feature(
    routes=(
        Route(callbacks.Confirm, confirm, Permission.EXCLUDE, refresh=open_participant),
        Route(callbacks.Drop, drop, Permission.EXCLUDE, refresh=open_participant),
        Route(callbacks.OpenVotes, open_votes, Permission.EXCLUDE),
        Route(callbacks.ConfirmVotes, confirm_votes, Permission.EXCLUDE, refresh=open_votes),
        Route(
            callbacks.ProposeVote, give_observer_vote, Permission.EXCLUDE, refresh=open_participant
        ),
    ),
    jobs={KIND: look_at_proposals},
    tasks=(list_to_confirm,),
    before_send={
        "votes proposed": is_vote_awaited,
        "votes confirmed": always_send,
        KIND: is_proposed,
        "proposal dropped": always_send,
        "vote given": always_send,
    },
)
