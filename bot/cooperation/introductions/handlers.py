"""Asking another participant for a contact, and answering such a request."""

from __future__ import annotations

from functools import partial

from bot.cooperation import callbacks
from bot.cooperation.introductions import rules, views
from bot.cooperation.introductions.rules import REACHABILITY_CHECK_DELAY, ContactRequest
from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button
from bot.people.models import Listing, Organisation
from bot.people.organisations.handlers import show_by_id
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft, Form, Widget
from bot.ui.forms.questions import text_question
from bot.ui.forms.services import open_form
from bot.ui.parsing.text import paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Button, Heading, Screen, Text, screen

REACHABILITY_CHECK_JOB = "acquaintance: unheard"
"""Stored job kind; the key is the id of the contact request."""
CONTACT_REQUEST_FORM = Form(
    "introduction", (text_question("text", paragraph_parser(500), Widget.TEXTAREA, optional=True),)
)


def contact_card_addition(request: Request, organisation_id: int) -> Screen:
    """Offer to request a contact, or say what became of the user's last request."""
    store = request.store
    own_ids = request.list_acting_ids()
    if not own_ids:
        return screen()
    last_request = store.contact_requests.find_latest(from_id=own_ids[0], to_id=organisation_id)
    responder = None
    if last_request and last_request.is_accepted and last_request.answered_by:
        representatives = store.listings.list_for(organisation_id)
        responder = next(
            (each for each in representatives if each.person_id == last_request.answered_by), None
        )
    if last_request and (responder or rules.request_in_cooldown(last_request, request.now)):
        return screen(views.contact_status_text(last_request, responder))
    if not _can_answer(request, organisation_id):
        return screen(Text("contact-out-of-reach"), buttons=[ask_organisers_button()])
    ask = Button(Text("contact-ask"), callbacks.StartContactRequest(organisation_id)).as_primary()
    return screen(buttons=[ask])


def _can_answer(context: Context, organisation_id: int) -> bool:
    organisations = context.store.organisations
    return bool(organisations.filter_answering([organisation_id], context.app.channels))


def show_participant(request: Request, callback: callbacks.StartContactRequest) -> Screen:
    return show_by_id(request, callback.organisation_id)


def start_contact_request(request: Request, callback: callbacks.StartContactRequest) -> Screen:
    """Open the contact request form, or show the other side's pending request if any."""
    own_organisation = _get_requesting_organisation(request, callback.organisation_id)
    incoming_request = request.store.contact_requests.find_latest(
        from_id=callback.organisation_id, to_id=own_organisation.id
    )
    if incoming_request and incoming_request.is_pending:
        return _show_incoming_request(request, incoming_request)
    return open_form(request, CONTACT_REQUEST_FORM, subject_id=callback.organisation_id)


def _get_requesting_organisation(request: Request, organisation_id: int) -> Organisation:
    """Return the user's organisation; refuse if it cannot ask `organisation_id` now."""
    store = request.store
    own_ids = request.list_acting_ids()
    if not own_ids:
        raise Refusal("organisation-contact-only")
    if organisation_id in own_ids:
        raise Refusal("contact-own")
    last_request = store.contact_requests.find_latest(from_id=own_ids[0], to_id=organisation_id)
    rules.check_can_request_contact(last_request, request.now)
    if not _can_answer(request, organisation_id):
        raise Refusal("contact-out-of-reach")
    return store.organisations.get(own_ids[0])


def submit_contact_request(request: Request, draft: Draft) -> Screen:
    """Save a contact request and notify the other organisation's representatives.

    Also schedules a check that at least one of them can be reached.
    """
    own_organisation = _get_requesting_organisation(request, draft.subject)
    actor_id = request.actor.id
    message = draft.answers["text"]
    contact_request = request.store.contact_requests.add(
        actor_id, message, request.now, from_id=own_organisation.id, to_id=draft.subject
    )
    for person in request.store.listings.list_for(draft.subject):
        notice = views.incoming_request_screen(contact_request, own_organisation, person)
        request.notify(
            person, notice, kind="contact asked", key=str(contact_request.id), mentions_id=actor_id
        )
    due_at = request.now + REACHABILITY_CHECK_DELAY
    request.store.jobs.schedule(REACHABILITY_CHECK_JOB, str(contact_request.id), due_at)
    text = Text.of("contact-sent", organisation=contact_request.organisation_name)
    return screen(text, buttons=[menu_button()])


def show_contact_request(request: Request, callback: callbacks.ContactRequestCallback) -> Screen:
    contact_request = request.store.contact_requests.get(callback.contact_request_id)
    return _show_incoming_request(request, contact_request)


def _show_incoming_request(request: Request, contact_request: ContactRequest) -> Screen:
    sender = request.store.organisations.get(contact_request.from_organisation_id)
    responder = _get_responder(request, contact_request)
    return views.incoming_request_screen(contact_request, sender, responder)


def _get_responder(request: Request, contact_request: ContactRequest) -> Listing:
    people = request.store.listings.list_for(contact_request.organisation_id)
    return next(person for person in people if person.person_id == request.actor.id)


def accept_contact_request(request: Request, callback: callbacks.AcceptContactRequest) -> Screen:
    """Accept a contact request and send the user's contact details to the requester."""
    contact_request, responder = _save_response(request, callback, is_accepted=True)
    sides = contact_request.from_organisation_id, contact_request.organisation_id
    notice, key = views.request_accepted_notice(contact_request, responder), str(contact_request.id)
    notice = notice.prepend_buttons(*_link_buttons(request, contact_request.asker_id, *sides))
    request.notify(
        contact_request, notice, kind="contact given", key=key, mentions_id=responder.person_id
    )
    buttons = _link_buttons(request, responder.person_id, *reversed(sides))
    return views.request_outcome_screen(contact_request).prepend_buttons(*buttons)


def _link_buttons(context: Context, person_id: int, own_id: int, partner_id: int) -> list[Button]:
    may_act = own_id in context.store.organisations.list_acting_ids(person_id)
    return [Button(Text("links-add"), callbacks.StartLink(own_id, partner_id))] if may_act else []


def decline_contact_request(request: Request, callback: callbacks.DeclineContactRequest) -> Screen:
    """Decline a contact request and notify the requester. It can still be accepted later."""
    contact_request, _ = _save_response(request, callback, is_accepted=False)
    notice = _failure_notice(
        contact_request, "contact-not-now-notice", "contact-not-now-notice-note"
    )
    request.notify(contact_request, notice, kind="contact declined", key=str(contact_request.id))
    return views.request_outcome_screen(contact_request)


def _save_response(
    request: Request, callback: callbacks.ContactRequestCallback, *, is_accepted: bool
) -> tuple[ContactRequest, Listing]:
    """Save the user's response; return the updated request and the responder."""
    repository = request.store.contact_requests
    contact_request = repository.get(callback.contact_request_id)
    responder = _get_responder(request, contact_request)
    rules.check_can_answer_request(contact_request)
    repository.save_response(
        contact_request.id, responder_id=request.actor.id, is_accepted=is_accepted, now=request.now
    )
    return repository.get(callback.contact_request_id), responder


def list_contact_request_tasks(request: Request) -> list[Task]:
    """Return a task for each unanswered contact request to the user's organisations."""
    pending = request.store.contact_requests.list_pending_for_person(request.actor.id)
    return [
        views.contact_request_task(contact_request)
        for contact_request in pending
        if request.may_act_for(contact_request.organisation_id)
    ]


def is_contact_request_pending(context: Context, _person_id: int, key: str) -> bool:
    return context.store.contact_requests.get(id_from_key(key)).is_pending


def _failure_notice(contact_request: ContactRequest, heading_key: str, text_key: str) -> Screen:
    heading = Heading(Text.of(heading_key, organisation=contact_request.organisation_name))
    return screen(heading, Text(text_key), buttons=[ask_organisers_button(), menu_button()])


def notify_if_unreachable(job: JobContext) -> None:
    """Notify the sender of a pending contact request if no recipient can be reached."""
    repository = job.store.contact_requests
    contact_request = repository.get(int(job.key))
    if contact_request.is_pending and not _can_answer(job, contact_request.organisation_id):
        notice = _failure_notice(contact_request, "contact-not-heard", "contact-not-heard-note")
        job.notify(contact_request, notice, kind="contact unheard", key=job.key)


_route = partial(Route, permission=Permission.REQUEST_CONTACTS)
_answer_route = partial(_route, refresh=show_contact_request)
FEATURE = Feature(
    routes=(
        _route(callbacks.StartContactRequest, start_contact_request, refresh=show_participant),
        _route(callbacks.ShowContactRequest, show_contact_request),
        _answer_route(callbacks.AcceptContactRequest, accept_contact_request),
        _answer_route(callbacks.DeclineContactRequest, decline_contact_request),
    ),
    participant_card=(contact_card_addition,),
    forms=(
        FormRoute(
            CONTACT_REQUEST_FORM,
            Permission.REQUEST_CONTACTS,
            submit_contact_request,
            show_by_id,
            subject="organisation",
            precondition=_get_requesting_organisation,
        ),
    ),
    tasks=(list_contact_request_tasks,),
    jobs={REACHABILITY_CHECK_JOB: notify_if_unreachable},
    before_send={
        "contact asked": is_contact_request_pending,
        "contact given": always_send,
        "contact declined": always_send,
        "contact unheard": is_contact_request_pending,
    },
)
