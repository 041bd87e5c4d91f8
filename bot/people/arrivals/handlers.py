"""Coming by an invitation: reading what it is, accepting it, and answering what is missing."""

from __future__ import annotations

from dataclasses import replace

from bot.people.applications.applying.due_work import recall_next_working_day
from bot.people.applications.applying.handlers import record, submit_joining
from bot.people.applications.rules import Kind, is_contact
from bot.people.arrivals import rules, views
from bot.people.arrivals.due_work import seat_first
from bot.people.arrivals.forms import INVITED
from bot.people.doors.forms import PERSON_NAME
from bot.people.doors.rules import is_nameless
from bot.people.invitations.due_work import look_into, who_came
from bot.people.invitations.rules import Invitation, State, check_is_good
from bot.people.invitations.views import Told
from bot.people.organisations.due_work import forget_contact
from bot.people.organisations.rules import Organisation, Representative
from bot.people.proposals.due_work import ask_seconds, effective_at, propose
from bot.people.proposals.rules import Act
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, FormRoute, Route, always
from bot.ui.forms.engine import REVIEW, Draft, rechecked, started
from bot.ui.forms.filling import open_form, submitted
from bot.ui.request import Occasion, Request
from bot.ui.screen import Screen
from bot.ui.texts import refused


def greet(request: Request, shown: Screen, code: str) -> Screen:
    """Say to a stranger, above the greeting, what the link is by which they come."""
    invitation = request.store.invitations.find(code) if code else None
    if invitation is None:
        return shown
    try:
        return views.greeting(_good(request, invitation), shown, code)
    except Refusal as refusal:
        return _above(shown, refusal)


def open_link(request: Request, code: str, *, has_read: bool = False) -> Screen | None:
    """Show somebody who has agreed what a link is; None for one that is none of ours.

    Whoever `has_read` that above the consent begins to answer at once.
    """
    invitation = request.store.invitations.find(code)
    if invitation is None:
        return None
    try:
        with request.store.undoable():
            told = _good(request, invitation)
            is_plain = told.organisation is not None and told.contact is None
            if told.state is State.TAKEN or (has_read and is_plain):
                return _go_on(request, _taken(request, told))
            return views.invitation(told, code)
    except Refusal as refusal:
        return _above(request.house.home(request, None), refusal)


def _above(shown: Screen, refusal: Refusal) -> Screen:
    return replace(shown, paragraphs=(refused(refusal), *shown.paragraphs))


def _good(request: Request, invitation: Invitation) -> Told:
    """Return an invitation that whoever opens it may accept."""
    store, comes, where = request.store, request.actor.person_id, invitation.organisation_id
    check_is_good(invitation, request.now, by=comes)
    told = look_into(request, invitation)
    team = store.organisations.list_representatives(where) if where else []
    organisers = [organiser.person_id for organiser in store.organisers.list_all()]
    rules.check_is_meant(invitation, told.organisation, team, organisers, comes=comes)
    return told


def show_link(request: Request, press: views.OfLink) -> Screen:
    """Show how a link stands now, or where somebody is without it."""
    if request.actor.person_id is None:
        return request.house.home(request, None)
    return open_link(request, press.code) or request.house.home(request, None)


def accept(request: Request, press: views.Accept | views.AcceptAsAnother) -> Screen:
    """Let the invitation be theirs: the first one gets it."""
    told = _of(request, press)
    return _go_on(request, _taken(request, told, is_contact=isinstance(press, views.Accept)))


def _of(request: Request, press: views.OfLink) -> Told:
    invitation = request.store.invitations.find(press.code)
    if invitation is None:
        raise Refusal("press-out-of-date")
    return _good(request, invitation)


def _taken(request: Request, told: Told, *, is_contact: bool = True) -> Told:
    if told.state is State.TAKEN:
        return told
    invitations, number, actor = request.store.invitations, told.invitation.id, request.actor
    if not invitations.take(number, actor.id, request.now, is_contact=is_contact):
        raise Refusal("invitation-used")
    taken = look_into(request, invitations.get(number))
    if taken.organisation is None:
        maker, said = request.store.people.get(taken.invitation.made_by), who_came(request, taken)
        request.tell(maker, said, kind="organiser came", about=str(number), of=actor.id)
    return taken


def _go_on(request: Request, told: Told) -> Screen:
    """Ask for what is not known; where everything is, one press was enough."""
    if told.organisation is None:
        return _organiser_waits(request, told)
    number, now = told.invitation.id, request.local_now
    if request.store.drafts.find(request.actor.id, INVITED.name, number):
        return open_form(request, INVITED, subject=number)
    answers = _known(request, told.contact)
    begun = rechecked(INVITED, started(INVITED, subject=number, answers=answers), now=now)
    if begun.step == REVIEW:
        return submitted(request, request.house.forms[INVITED.name], begun)
    recall_next_working_day(request, INVITED.name, number)
    return open_form(request, INVITED, subject=number, answers=begun.answers)


def _organiser_waits(request: Request, told: Told) -> Screen:
    """Say who confirms a future organiser; whoever came by e-mail has no name yet."""
    said = views.organiser_waits(told)
    if not is_nameless(request.actor.name, request.actor.address):
        return said
    asked = open_form(request, PERSON_NAME)
    return replace(asked, paragraphs=(*said.paragraphs, *asked.paragraphs))


def _known(request: Request, contact: Representative | None) -> dict[str, str]:
    """Return what a card says of a contact, or what somebody said who acts for others already."""
    if contact is not None:
        return rules.answers_of_contact(contact)
    organisations, actor = request.store.organisations, request.actor.id
    for each in organisations.list_of(actor):
        for mandate in organisations.list_representatives(each.id):
            if mandate.person_id == actor:
                return rules.answers_of_colleague(mandate)
    return {}


def submit(request: Request, draft: Draft) -> Screen:
    """Let the first of an organisation act for it; who comes later is accepted by its own.

    Where the organisation has a vote that nobody holds, a second organiser confirms who came.
    """
    told, organisation = _mine(request, draft.subject)
    request.store.invitations.settle(draft.subject, request.now, is_confirmed=True)
    if told.contact:
        forget_contact(request, told.contact)
    team = request.store.organisations.list_representatives(organisation.id)
    if any(one.is_voting for one in team):
        return submit_joining(request, replace(draft, subject=organisation.id))
    if not organisation.votes or is_contact(draft.answers):
        return seat_first(request, told, organisation, dict(draft.answers))
    p = organisation.particulars
    answers = {**draft.answers, "short_name": p.short_name}
    application = record(request, Kind.JOINING, p.inn, answers, organisation.id)
    maker, number = told.invitation.made_by, application.id
    proposal = propose(request, Act.MANDATE, organisation.id, application_id=number, by=maker)
    request.enter("mandate proposed", application=number, organisation=organisation.id)
    ask_seconds(request)
    said = views.vote_waits(organisation, at=effective_at(request, proposal))
    return request.give_receipt(said, about=f"application:{number}")


def _mine(request: Request, invitation_id: int) -> tuple[Told, Organisation]:
    """Return the invitation that somebody has taken, as long as its organisation takes part."""
    invitation = request.store.invitations.get(invitation_id)
    if invitation.taken_by != request.actor.id:
        raise Refusal("invitation-none")
    told = _good(request, invitation)
    if told.organisation is None:
        raise Refusal("invitation-none")
    return told, told.organisation


def ask_to_erase(request: Request, press: views.AskToErase) -> Screen:
    return views.sure_to_erase(_contact(request, press)[1], press.code)


def erase(request: Request, press: views.Erase) -> Screen:
    """Erase a contact who does not want to be known; that takes no consent."""
    told, contact = _contact(request, press)
    store, now = request.store, request.now
    store.people.erase(contact.person_id, now)
    about = {"person": contact.ref}
    link = store.journal.append("contact erased", by=contact.ref, about=about, now=now)
    maker = store.people.get(told.invitation.made_by)
    request.tell(maker, views.contact_erased(told.name), kind="contact erased", about=link)
    return views.erased()


def _contact(request: Request, press: views.OfLink) -> tuple[Told, Representative]:
    told = _of(request, press)
    if told.contact is None:
        raise Refusal("invitation-contact-came")
    return told, told.contact


def is_awaited(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether somebody who came to be an organiser still waits for a word."""
    invitation = occasion.store.invitations.get(int(about))
    return invitation.state(occasion.now) is State.TAKEN


FEATURE = Feature(
    routes=(
        Route(views.Accept, accept, Action.USE_OWN_DATA, fresh=show_link),
        Route(views.AcceptAsAnother, accept, Action.USE_OWN_DATA, fresh=show_link),
        Route(views.AskToErase, ask_to_erase, Action.ENTER, fresh=show_link),
        Route(views.Erase, erase, Action.ENTER, fresh=show_link),
    ),
    forms=(
        FormRoute(
            INVITED,
            Action.USE_OWN_DATA,
            submit,
            lambda request, _subject: request.house.home(request, None),
            allows=_mine,
        ),
    ),
    before_send={
        "organiser came": is_awaited,
        "invitation accepted": always,
        "contact erased": always,
    },
)
