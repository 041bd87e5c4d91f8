"""The voting representative offers the vote to a colleague, who accepts it or not."""

from __future__ import annotations

from bot.people.handovers import rules, views
from bot.people.handovers.rules import Handover
from bot.people.organisations.handlers import colleague_of, open_mine, open_representatives
from bot.people.organisations.rules import check_may_hand_over
from bot.people.organisations.views import (
    AskToHandOver,
    HandOver,
    OpenMine,
    sure_to_hand_over,
    vote_handed_over,
)
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import DeskRow, Feature, Route, always, subject_of
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen

OnOffer = views.OpenOffer | views.TakeVote | views.DeclineVote | views.TakeOfferBack


def ask_to_hand_over(request: Request, press: AskToHandOver) -> Screen:
    """Ask the giver first; an offer that waits is shown instead."""
    organisation, colleague = colleague_of(request, press)
    if handover := request.store.handovers.find_open(organisation.id):
        return views.offered(organisation, handover)
    return sure_to_hand_over(organisation, colleague)


def offer(request: Request, press: HandOver) -> Screen:
    """Offer the vote; it stays where it is until the colleague accepts."""
    organisation, colleague = colleague_of(request, press)
    number = request.store.handovers.offer(organisation.id, colleague.id, request.now)
    if number is None:
        raise Refusal("handover-one-waits")
    handover = request.store.handovers.get(number)
    request.enter("vote offered", organisation=organisation.id, to=colleague.ref)
    asked, about = views.asks(organisation, handover), str(number)
    request.tell(colleague, asked, kind="vote offered", about=about, of=request.actor.id)
    return request.give_receipt(views.offered(organisation, handover), about=f"handover:{number}")


def open_offer(request: Request, press: OnOffer) -> Screen:
    """Show an offer to both as it stands, or the organisation when it is over."""
    handover = request.store.handovers.get(press.handover_id)
    organisation = request.store.organisations.get(handover.organisation_id)
    if handover.settled_at is None and handover.from_person == request.actor.id:
        return views.offered(organisation, handover)
    if handover.settled_at is None and handover.to_person == request.actor.id:
        return views.asks(organisation, handover)
    return open_mine(request, OpenMine())


def take(request: Request, press: views.TakeVote) -> Screen:
    """Take the vote that a colleague offers; every representative is told."""
    handover, organisations = (
        request.store.handovers.get(press.handover_id),
        request.store.organisations,
    )
    rules.check_may_take(handover, request.actor.id)
    where, giver = handover.organisation_id, handover.from_person
    team = organisations.list_representatives(where)
    taker = check_may_hand_over(team, from_person=giver, to=handover.to_id)
    request.store.handovers.settle(handover.id, is_accepted=True, now=request.now)
    organisations.hand_over_vote(where, from_person=giver, to=taker.id)
    moved = {"from": request.store.people.get(giver).ref, "to": request.actor.ref}
    link = request.enter("vote handed over", organisation=where, **moved)
    said = vote_handed_over(organisations.get(where), taker)
    but = request.actor.id
    request.tell_all(team, said, kind="vote handed over", about=link, of=but, but=but)
    return request.give_receipt(said, about=link)


def decline(request: Request, press: views.DeclineVote) -> Screen:
    handover = request.store.handovers.get(press.handover_id)
    rules.check_may_take(handover, request.actor.id)
    return _end(request, handover)


def take_back(request: Request, press: views.TakeOfferBack) -> Screen:
    handover = request.store.handovers.get(press.handover_id)
    rules.check_may_take_back(handover, request.actor.id)
    return _end(request, handover)


def _end(request: Request, handover: Handover) -> Screen:
    """Leave the vote where it is, and tell the other one."""
    request.store.handovers.settle(handover.id, is_accepted=False, now=request.now)
    organisation = request.store.organisations.get(handover.organisation_id)
    is_giver = handover.from_person == request.actor.id
    said = (views.taken_back if is_giver else views.declined)(organisation, handover)
    other = request.store.people.get(handover.to_person if is_giver else handover.from_person)
    request.tell(other, said, kind="vote stays", about=str(handover.id), of=request.actor.id)
    return said


def list_offered(request: Request) -> list[DeskRow]:
    """Return the votes that are offered to the person."""
    mine = request.store.organisations.list_of(request.actor.id)
    found = [(each, request.store.handovers.find_open(each.id)) for each in mine]
    return [views.waits(o, h) for o, h in found if h and h.to_person == request.actor.id]


def is_offered(occasion: Occasion, _person_id: int, about: str) -> bool:
    handover = occasion.store.handovers.get(subject_of(about))
    return occasion.store.handovers.find_open(handover.organisation_id) == handover


FEATURE = Feature(
    routes=(
        Route(AskToHandOver, ask_to_hand_over, Action.HAND_OVER, fresh=open_representatives),
        Route(HandOver, offer, Action.HAND_OVER, fresh=open_representatives),
        Route(views.OpenOffer, open_offer, Action.HAND_OVER),
        Route(views.TakeVote, take, Action.HAND_OVER, fresh=open_offer),
        Route(views.DeclineVote, decline, Action.HAND_OVER, fresh=open_offer),
        Route(views.TakeOfferBack, take_back, Action.HAND_OVER, fresh=open_offer),
    ),
    tasks=(list_offered,),
    before_send={"vote offered": is_offered, "vote stays": always},
)
