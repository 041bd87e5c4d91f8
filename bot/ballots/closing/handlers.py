"""An organiser closes a ballot by hand, cancels its opening, or takes an opened one back."""

from __future__ import annotations

from bot.ballots.calling.handlers import open_prepared
from bot.ballots.calling.rules import may_close_by_hand
from bot.ballots.card.rules import Ballot, check_is_open
from bot.ballots.card.views import AskToCloseBallot, AskToTakeBack, CallOff
from bot.ballots.closing import views
from bot.ballots.hands.rules import missing
from bot.ballots.voting.views import OfBallot
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Route, always
from bot.ui.request import Request
from bot.ui.screen import Screen


def ask_to_close(request: Request, press: AskToCloseBallot) -> Screen:
    ballot = _closable(request, press)
    present = request.store.ballots.count_present(ballot)
    hands = request.store.ballots.list_hands(ballot.id)
    return views.sure_to_close(ballot, present, missing=len(missing(hands)))


def close_ballot(request: Request, press: views.CloseBallot) -> Screen:
    """Take no more votes from this moment; the votes are counted at once, and everybody is told."""
    ballot = _closable(request, press)
    if not request.store.ballots.close(ballot.id, at=request.now):
        raise Refusal("ballot-closed", at=request.now)
    request.store.due_work.schedule("ballot closing", str(ballot.id), request.now)
    link = request.enter("ballot closed", ballot=ballot.id)
    return request.give_receipt(views.closed(ballot), about=link)


def call_off(request: Request, press: CallOff) -> Screen:
    """Cancel the opening: the ballot goes back to those being prepared."""
    ballot = request.store.ballots.find(press.ballot_id)
    if ballot is None or not request.store.ballots.call_off(ballot.id):
        raise Refusal("ballot-not-ahead")
    request.store.due_work.drop("ballot opening", str(ballot.id), request.now)
    link = request.enter("ballot called off", ballot=ballot.id)
    return request.give_receipt(views.called_off(ballot), about=link)


def ask_to_take_back(request: Request, press: AskToTakeBack) -> Screen:
    return views.sure_to_take_back(_without_votes(request, press))


def take_back(request: Request, press: views.TakeBack) -> Screen:
    """Let a ballot that was opened by mistake be prepared again, and tell its voters.

    Its number is not given again: people have read it.
    """
    ballot = _without_votes(request, press)
    voters = request.store.ballots.list_voters(ballot.id)
    if not request.store.ballots.take_back(ballot, by=request.actor.ref, now=request.now):
        raise Refusal("ballot-has-votes")
    link = request.enter("ballot taken back", ballot=ballot.id, number=ballot.number)
    for person in voters:
        request.tell(person, views.taken_back(ballot), kind="ballot taken back", about=link)
    return request.give_receipt(views.take_back_done(ballot), about=link)


def _without_votes(request: Request, press: OfBallot) -> Ballot:
    ballot = _open(request, press)
    if ballot.took_part:
        raise Refusal("ballot-has-votes")
    return ballot


def _open(request: Request, press: OfBallot) -> Ballot:
    ballot = request.store.ballots.find(press.ballot_id)
    if ballot is None or not ballot.is_opened:
        raise Refusal("ballot-discarded")
    check_is_open(ballot, request.now)
    return ballot


def _closable(request: Request, press: OfBallot) -> Ballot:
    ballot = _open(request, press)
    if not may_close_by_hand(ballot):
        raise Refusal("ballot-closes-by-itself", at=ballot.closes_at)
    return ballot


_MAY = Action.CALL_BALLOTS
FEATURE = Feature(
    routes=(
        Route(AskToCloseBallot, ask_to_close, _MAY, fresh=open_prepared),
        Route(views.CloseBallot, close_ballot, _MAY, fresh=open_prepared),
        Route(CallOff, call_off, _MAY, fresh=open_prepared),
        Route(AskToTakeBack, ask_to_take_back, _MAY, fresh=open_prepared),
        Route(views.TakeBack, take_back, _MAY, fresh=open_prepared),
    ),
    before_send={"ballot taken back": always},
)
