"""Getting acquainted: one organisation asks, somebody of the other answers."""

from __future__ import annotations

from bot.people.acquaintances import rules, views
from bot.people.acquaintances.due_work import UNHEARD, look_soon, say_if_unheard
from bot.people.acquaintances.forms import INTRODUCTION
from bot.people.acquaintances.rules import Acquaintance
from bot.people.organisations.rules import Organisation, Representative
from bot.people.participants.handlers import open_participant, show_participant
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import DeskRow, Feature, FormRoute, Kept, Route, always, subject_of
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen

OnRequest = views.OpenRequest | views.GiveContact | views.NotNow


def ask(request: Request, press: views.AskForContact) -> Screen:
    """Ask what to add; where the other side has asked first, its request is shown instead."""
    own = _asking(request, press.organisation_id)
    theirs = request.store.acquaintances.find_latest(of=press.organisation_id, to=own.id)
    if theirs and theirs.waits:
        return _shown(request, theirs)
    return open_form(request, INTRODUCTION, subject=press.organisation_id)


def _asking(request: Request, organisation_id: int) -> Organisation:
    """Return the organisation for which the person may ask this one now."""
    store = request.store
    if not store.organisations.get(organisation_id).is_confirmed:
        raise Refusal("participants-none-such")
    mine = [o for o in store.organisations.list_of(request.actor.id) if o.is_confirmed]
    if not mine or organisation_id in {o.id for o in mine}:
        raise Refusal("acquaintance-own")
    rules.check_may_ask(
        store.acquaintances.find_latest(of=mine[0].id, to=organisation_id), request.now
    )
    if not store.acquaintances.is_within_reach(organisation_id):
        raise Refusal("acquaintance-out-of-reach")
    return mine[0]


def submit(request: Request, draft: Draft) -> Screen:
    """Bring the request to everybody who acts for the other organisation."""
    own, by = _asking(request, draft.subject), request.actor.id
    words = draft.answers["text"]
    asked = request.store.acquaintances.ask(by, words, request.now, of=own.id, to=draft.subject)
    for person in request.store.organisations.list_representatives(draft.subject):
        said = views.request(asked, own, person)
        request.tell(person, said, kind="contact asked", about=str(asked.id), of=by)
    look_soon(request, asked)
    return request.give_receipt(views.sent(asked), about=f"contact:{asked.id}")


def open_request(request: Request, press: OnRequest) -> Screen:
    return _shown(request, request.store.acquaintances.get(press.acquaintance_id))


def _shown(request: Request, acquaintance: Acquaintance) -> Screen:
    asking = request.store.organisations.get(acquaintance.from_organisation_id)
    return views.request(acquaintance, asking, _own_mandate(request, acquaintance))


def _own_mandate(request: Request, acquaintance: Acquaintance) -> Representative:
    """Return the mandate by which the actor may answer."""
    team = request.store.organisations.list_representatives(acquaintance.organisation_id)
    own = next((r for r in team if r.person_id == request.actor.id), None)
    if own is None:
        raise Refusal("acquaintance-none")
    return own


def give_contact(request: Request, press: views.GiveContact) -> Screen:
    """Send one's own contact to whoever asked for it."""
    acquaintance, own = _answered(request, press, is_made=True)
    said, about = views.contact(acquaintance, own), str(acquaintance.id)
    request.tell(acquaintance, said, kind="contact given", about=about, of=own.person_id)
    return request.give_receipt(views.settled(acquaintance), about=f"contact given:{about}")


def say_not_now(request: Request, press: views.NotNow) -> Screen:
    acquaintance, _ = _answered(request, press, is_made=False)
    said = views.not_now(acquaintance)
    request.tell(acquaintance, said, kind="contact declined", about=str(acquaintance.id))
    return views.settled(acquaintance)


def _answered(
    request: Request, press: views.GiveContact | views.NotNow, *, is_made: bool
) -> tuple[Acquaintance, Representative]:
    """Keep an answer, and return the request as it is then, with whoever answers."""
    store = request.store.acquaintances
    own = _own_mandate(request, store.get(press.acquaintance_id))
    rules.check_may_answer(store.get(press.acquaintance_id))
    store.answer(press.acquaintance_id, by=own.person_id, is_made=is_made, now=request.now)
    return store.get(press.acquaintance_id), own


def list_waiting(request: Request) -> list[DeskRow]:
    """Return the requests to one's own organisations that nobody has answered."""
    return [
        views.waiting(a) for a in request.store.acquaintances.list_waiting_for(request.actor.id)
    ]


def is_waiting(occasion: Occasion, _person_id: int, about: str) -> bool:
    return occasion.store.acquaintances.get(subject_of(about)).waits


def list_own(request: Request) -> Kept:
    person = request.actor.id
    known = request.store.acquaintances.list_of(person)
    return Kept("kept-acquaintances", [views.own(each, person) for each in known])


FEATURE = Feature(
    routes=(
        Route(views.AskForContact, ask, Action.GET_ACQUAINTED, fresh=open_participant),
        Route(views.OpenRequest, open_request, Action.GET_ACQUAINTED),
        Route(views.GiveContact, give_contact, Action.GET_ACQUAINTED, fresh=open_request),
        Route(views.NotNow, say_not_now, Action.GET_ACQUAINTED, fresh=open_request),
    ),
    forms=(
        FormRoute(INTRODUCTION, Action.GET_ACQUAINTED, submit, show_participant, allows=_asking),
    ),
    tasks=(list_waiting,),
    jobs={UNHEARD: say_if_unheard},
    before_send={
        "contact asked": is_waiting,
        "contact given": always,
        "contact declined": always,
        "contact unheard": is_waiting,
    },
    personal_data=(list_own,),
)
