"""Handlers with which staff enter votes cast by show of hands, on paper or by telephone."""

from __future__ import annotations

from bot.ballots import callbacks
from bot.ballots.manual_votes import rules, views
from bot.ballots.manual_votes.rules import Hand
from bot.ballots.overview.rules import Ballot, check_is_open
from bot.ballots.voting.rules import Ground, Vote
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route
from bot.ui.pagination import page_at
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def open_hands(request: Request, callback: callbacks.OfBallot) -> Screen:
    """Show the show-of-hands screen or, without a meeting, ask how the vote was received."""
    ballot, hands = _given(request, callback)
    if ballot.meeting_id is None:
        return views.remote_entry(ballot, hands)
    return views.organisations(ballot, hands, ballot.choices[0], page=0)


def pick_hands(request: Request, callback: callbacks.PickHands | callbacks.EnterHand) -> Screen:
    """List the organisations present, each as a button that enters the selected choice."""
    ballot, hands = _given(request, callback)
    if callback.choice not in ballot.choices:
        raise Refusal("ballot-no-such-choice")
    return views.organisations(ballot, hands, callback.choice, page=callback.page)


def enter_hand(request: Request, callback: callbacks.EnterHand) -> Screen:
    """Save one organisation's vote from a show of hands and notify its representatives."""
    ballot, hands = _given(request, callback)
    hand = rules.check_may_enter(ballot, hands, callback.organisation_id, callback.choice)
    _enter(request, ballot, hand, callback.choice, Ground.HAND)
    return pick_hands(request, callback)


def enter_rest(request: Request, callback: callbacks.EnterRest) -> Screen:
    """Enter one choice for every checked-in organisation that has no vote yet."""
    ballot, hands = _given(request, callback)
    rules.check_may_enter_rest(ballot, hands, callback.attendance_checksum)
    for hand in rules.silent(hands):
        rules.check_may_enter(ballot, hands, hand.organisation_id, callback.choice)
        _enter(request, ballot, hand, callback.choice, Ground.HAND)
    return open_hands(request, callback)


def pick_voter(request: Request, callback: callbacks.PickVoter) -> Screen:
    """Ask which organisation voted on paper or by telephone."""
    return _voters(request, callback, callback.ground, page=callback.page)


def _voters(
    request: Request, callback: callbacks.OfBallot, ground: Ground, *, page: int = 0
) -> Screen:
    """List the organisations whose vote can be entered, those without a vote first."""
    _check_ground(ground)
    ballot, hands = _given(request, callback)
    able = {hand.organisation_id: hand for hand in hands if hand.is_enterable}
    order = sorted(able, key=lambda id_: able[id_].vote is not None)
    shown = page_at(order, page)
    return views.voters(ballot, [able[id_] for id_ in shown.ids], shown, ground)


def pick_vote(request: Request, callback: callbacks.PickVote | callbacks.EnterVote) -> Screen:
    """Ask how an organisation voted on paper or by telephone."""
    _check_ground(callback.ground)
    ballot, hands = _given(request, callback)
    hand = rules.check_may_enter(ballot, hands, callback.organisation_id, ballot.choices[0])
    return views.vote_of(ballot, hand, callback.ground)


def enter_vote(request: Request, callback: callbacks.EnterVote) -> Screen:
    """Save a paper or telephone vote and notify the organisation's representatives."""
    _check_ground(callback.ground)
    ballot, hands = _given(request, callback)
    hand = rules.check_may_enter(ballot, hands, callback.organisation_id, callback.choice)
    vote = _enter(request, ballot, hand, callback.choice, callback.ground)
    return views.entered_for(ballot, hand, vote, _voters(request, callback, callback.ground))


def show_voters(request: Request, callback: callbacks.EnterVote) -> Screen:
    """Show the first page of organisations for which a remote vote can be entered."""
    return _voters(request, callback, callback.ground)


def _check_ground(ground: Ground) -> None:
    if ground not in views.WITHOUT_A_HALL:
        raise Refusal("press-out-of-date")


def _given(request: Request, callback: callbacks.OfBallot) -> tuple[Ballot, list[Hand]]:
    ballot = request.store.ballots.get(callback.ballot_id)
    check_is_open(ballot, request.now)
    if not ballot.is_opened:
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)
    return ballot, request.store.ballots.list_hands(ballot.id)


def _enter(request: Request, ballot: Ballot, hand: Hand, choice: str, ground: Ground) -> Vote:
    """Save the vote and notify the representatives; an identical entry changes nothing."""
    if hand.vote is not None and (hand.vote.choice, hand.vote.ground) == (choice, ground):
        return hand.vote
    vote = request.store.ballots.record_vote(
        ballot.id,
        hand.organisation_id,
        choice,
        seen=hand.vote,
        ref=request.actor.ref,
        now=request.now,
        ground=ground,
    )
    if vote is None:
        raise Refusal("ballot-vote-changed-meanwhile")
    about = {"ballot": ballot.id, "organisation": hand.organisation_id, "version": vote.version}
    link = request.audit("vote entered", **about, ground=ground)
    told = views.told(ballot, hand, vote)
    request.notify_representatives(hand.organisation_id, told, kind="vote", key=link)
    return vote


_MAY = Permission.ENTER_HANDS
FEATURE = Feature(
    routes=(
        Route(callbacks.OpenHands, open_hands, _MAY),
        Route(callbacks.PickHands, pick_hands, _MAY),
        Route(callbacks.EnterHand, enter_hand, _MAY, refresh=pick_hands),
        Route(callbacks.EnterRest, enter_rest, _MAY, refresh=open_hands),
        Route(callbacks.PickVoter, pick_voter, _MAY),
        Route(callbacks.PickVote, pick_vote, _MAY, refresh=open_hands),
        Route(callbacks.EnterVote, enter_vote, _MAY, refresh=show_voters),
    ),
)
