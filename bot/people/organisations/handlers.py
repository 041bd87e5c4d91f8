"""My organisation: its card, those who act for it, and its history."""

from __future__ import annotations

from dataclasses import replace

from bot.people.amendments import views as amendments
from bot.people.amendments.rules import Field
from bot.people.applications.applying.views import another_button
from bot.people.applications.waiting.views import my_application
from bot.people.invitations.views import invite_button
from bot.people.membership.views import leave_button
from bot.people.organisations import rules, views
from bot.people.organisations.forms import NEEDS
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.participants.views import partner_buttons
from bot.people.powers.views import state_button
from bot.people.proposals.rules import Act
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Command, Feature, FormRoute, Kept, MenuEntry, Route, always
from bot.ui.forms.engine import Draft
from bot.ui.forms.filling import open_form
from bot.ui.presses import Press
from bot.ui.request import Request
from bot.ui.screen import Button, Screen


def open_mine(request: Request, _trigger: Press | Command) -> Screen:
    """Show my organisation, or to an applicant how the application stands."""
    organisations = request.store.organisations.list_of(request.actor.id)
    if len(organisations) > 1:
        return views.several(organisations)
    if organisations:
        return _card(request, organisations[0])
    application = request.store.applications.find_latest_of(request.actor.id)
    if application is None:
        raise Refusal("application-none")
    return my_application(application)


def open_card(request: Request, press: views.OpenCard | views.TellNeeds) -> Screen:
    return _card(request, _mine(request, press.organisation_id))


def open_representatives(
    request: Request, press: views.OpenRepresentatives | views.AskToHandOver | views.HandOver
) -> Screen:
    organisation = _mine(request, press.organisation_id)
    found = request.store.organisations.list_representatives(organisation.id)
    return views.representatives(organisation, found, today=request.today)


def open_history(request: Request, press: views.OpenHistory) -> Screen:
    """Show what became of an organisation and what it did, with the numbers of receipts."""
    organisation = _mine(request, press.organisation_id)
    turns = rules.turns_of(
        request.store.organisations.list_changes(organisation.id), votes=organisation.votes
    )
    changes = [views.change(one, turn) for one, turn in turns]
    acts = (
        act
        for remember in request.house.features.history
        for act in remember(request, organisation.id)
    )
    return views.history(organisation, sorted([*acts, *changes], key=lambda event: event[0]))


def tell_needs(request: Request, press: views.TellNeeds) -> Screen:
    organisation = _mine(request, press.organisation_id)
    now = organisation.particulars.needs
    given = {"text": now} if now else None
    return open_form(request, NEEDS, subject=organisation.id, given=given)


def submit_needs(request: Request, draft: Draft) -> Screen:
    """Put on the card what the organisation needs."""
    organisation, needs = _mine(request, draft.subject), draft.answers["text"]
    particulars, by = replace(organisation.particulars, needs=needs), request.actor.id
    told = request.store.amendments.propose(
        organisation.id,
        Field.NEEDS,
        was=organisation.particulars.needs,
        becomes=needs,
        by=by,
        now=request.now,
    )
    request.store.amendments.settle(told.id, is_accepted=True, by=by, now=request.now)
    request.store.organisations.correct(organisation.id, particulars)
    return _card(request, replace(organisation, particulars=particulars))


def show_card(request: Request, organisation_id: int) -> Screen:
    return _card(request, _mine(request, organisation_id))


def _card(request: Request, organisation: Organisation) -> Screen:
    found = request.store.organisations.list_representatives(organisation.id)
    proposals = request.store.proposals.list_about(organisation.id)
    awaits_vote = any(proposal.act is Act.VOTE for proposal in proposals)
    waiting = amendments.waiting(request.store.amendments.list_of(organisation.id))
    return views.card(
        organisation,
        len(found),
        awaits_vote=awaits_vote,
        waiting=waiting,
        acts=_acts(request, organisation, found),
    )


def _acts(
    request: Request, organisation: Organisation, team: list[Representative]
) -> list[list[Button]]:
    """Return what the person may do about the card, and about the part of the organisation."""
    own = next(one for one in team if one.person_id == request.actor.id)
    if own.authority.basis is Basis.CONTACT:
        return [[state_button(organisation.id, Basis.CONTACT)]]
    takes_part = organisation.is_confirmed
    invite = [invite_button(organisation.id)] if own.is_voting and takes_part else []
    correct = [amendments.correct_button(organisation.id)] if takes_part else []
    leave = leave_button(organisation) if own.is_voting else []
    return [invite, *partner_buttons(organisation), correct, [another_button()], leave]


def _mine(request: Request, organisation_id: int) -> Organisation:
    mine = request.store.organisations.list_of(request.actor.id)
    organisation = next((o for o in mine if o.id == organisation_id), None)
    if organisation is None:
        raise Refusal("organisation-none")
    return organisation


def colleague_of(
    request: Request, press: views.AskToHandOver | views.HandOver
) -> tuple[Organisation, Representative]:
    """Return an organisation and the colleague who may get its vote from this person."""
    organisation = _mine(request, press.organisation_id)
    found = request.store.organisations.list_representatives(organisation.id)
    colleague = rules.check_may_hand_over(
        found, from_person=request.actor.id, to=press.representative_id
    )
    return organisation, colleague


def list_own(request: Request) -> Kept:
    """Return for which organisations the person acts, with what they told of themselves."""
    store = request.store.organisations
    acts = [
        views.own(organisation, representative, today=request.today)
        for organisation in store.list_of(request.actor.id)
        for representative in store.list_representatives(organisation.id)
        if representative.person_id == request.actor.id
    ]
    return Kept("kept-organisations", acts)


FEATURE = Feature(
    routes=(
        Route("organisation", open_mine, Action.SEE_OWN_ORGANISATION),
        Route(views.OpenMine, open_mine, Action.SEE_OWN_ORGANISATION),
        Route(views.OpenCard, open_card, Action.SEE_OWN_ORGANISATION, fresh=open_mine),
        Route(
            views.OpenRepresentatives,
            open_representatives,
            Action.SEE_OWN_ORGANISATION,
            fresh=open_mine,
        ),
        Route(views.OpenHistory, open_history, Action.SEE_OWN_ORGANISATION, fresh=open_mine),
        Route(views.TellNeeds, tell_needs, Action.SEE_OWN_ORGANISATION, fresh=open_card),
    ),
    forms=(FormRoute(NEEDS, Action.SEE_OWN_ORGANISATION, submit_needs, show_card),),
    menu=(MenuEntry("menu-organisation", views.OpenMine(), Action.SEE_OWN_ORGANISATION, 5),),
    before_send={"vote handed over": always},
    personal_data=(list_own,),
)
