"""Asking another participant for a contact, and answering such a request."""

from __future__ import annotations

from bot.cooperation import callbacks
from bot.cooperation.introductions import rules, services, views
from bot.cooperation.introductions.forms import CONTACT_REQUEST_FORM
from bot.cooperation.introductions.rules import ContactRequest
from bot.cooperation.links.views import state_link_button
from bot.people.directory.handlers import list_own_participant_ids, show_participant_by_id
from bot.people.organisations.rules import Organisation, Representative
from bot.people.representatives.rules import find_representative
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Screen, screen

ContactRequestCallback = (
    callbacks.ShowContactRequest | callbacks.AcceptContactRequest | callbacks.DeclineContactRequest
)


def contact_card_addition(request: Request, organisation_id: int) -> Screen:
    """Offer to request a contact, or say what became of the user's last request."""
    store = request.store
    own_ids = list_own_participant_ids(request)
    if not own_ids:
        return screen()
    last_request = store.contact_requests.find_latest(from_id=own_ids[0], to_id=organisation_id)
    responder = None
    if last_request and last_request.is_accepted and last_request.answered_by:
        representatives = store.organisations.list_representatives(organisation_id)
        responder = find_representative(representatives, last_request.answered_by)
    if last_request and (responder or rules.request_in_cooldown(last_request, request.now)):
        return screen(views.contact_status_text(last_request, responder))
    if not store.contact_requests.is_reachable(organisation_id):
        return views.unreachable_note()
    return screen(buttons=[views.request_contact_button(organisation_id)])


def show_participant(request: Request, callback: callbacks.StartContactRequest) -> Screen:
    return show_participant_by_id(request, callback.organisation_id)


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
    own_ids = list_own_participant_ids(request)
    if not own_ids or organisation_id in own_ids:
        raise Refusal("contact-own")
    last_request = store.contact_requests.find_latest(from_id=own_ids[0], to_id=organisation_id)
    rules.check_can_request_contact(last_request, request.now)
    if not store.contact_requests.is_reachable(organisation_id):
        raise Refusal("contact-out-of-reach")
    return store.organisations.get(own_ids[0])


def submit_contact_request(request: Request, draft: Draft) -> Screen:
    """Save a contact request and notify the other organisation's representatives.

    Also schedules a check that at least one of them can be reached.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    own_organisation = _get_requesting_organisation(request, draft.subject)
    actor_id = request.actor.id
    message = draft.answers["text"]
    contact_request = request.store.contact_requests.add(
        actor_id, message, request.now, from_id=own_organisation.id, to_id=draft.subject
    )
    for person in request.store.organisations.list_representatives(draft.subject):
        notice = views.incoming_request_screen(contact_request, own_organisation, person)
        request.notify(
            person, notice, kind="contact asked", key=str(contact_request.id), mentions_id=actor_id
        )
    services.schedule_reachability_check(request, contact_request)
    return request.queue_receipt(
        views.contact_request_receipt(contact_request), key=f"contact:{contact_request.id}"
    )


def show_contact_request(request: Request, callback: ContactRequestCallback) -> Screen:
    return _show_incoming_request(
        request, request.store.contact_requests.get(callback.contact_request_id)
    )


def _show_incoming_request(request: Request, contact_request: ContactRequest) -> Screen:
    from_organisation = request.store.organisations.get(contact_request.from_organisation_id)
    return views.incoming_request_screen(
        contact_request, from_organisation, _get_responder(request, contact_request)
    )


def _get_responder(request: Request, contact_request: ContactRequest) -> Representative:
    people = request.store.organisations.list_representatives(contact_request.organisation_id)
    return next(person for person in people if person.person_id == request.actor.id)


def accept_contact_request(request: Request, callback: callbacks.AcceptContactRequest) -> Screen:
    """Accept a contact request and send the user's contact details to the requester.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    contact_request, responder = _save_response(request, callback, is_accepted=True)
    sides = contact_request.from_organisation_id, contact_request.organisation_id
    notice, key = views.request_accepted_notice(contact_request, responder), str(contact_request.id)
    notice = notice.prepend_buttons(*_link_buttons(request, contact_request.asker_id, *sides))
    request.notify(
        contact_request, notice, kind="contact given", key=key, mentions_id=responder.person_id
    )
    buttons = _link_buttons(request, responder.person_id, *reversed(sides))
    receipt = views.request_outcome_screen(contact_request).prepend_buttons(*buttons)
    return request.queue_receipt(receipt, key=f"contact given:{key}")


def _link_buttons(context: Context, person_id: int, own_id: int, partner_id: int) -> list[Button]:
    may_act = own_id in context.store.organisations.list_acting_ids(person_id)
    return [state_link_button(own_id, partner_id)] if may_act else []


def decline_contact_request(request: Request, callback: callbacks.DeclineContactRequest) -> Screen:
    """Decline a contact request and notify the requester. It can still be accepted later."""
    contact_request, _ = _save_response(request, callback, is_accepted=False)
    notice = views.request_declined_notice(contact_request)
    request.notify(contact_request, notice, kind="contact declined", key=str(contact_request.id))
    return views.request_outcome_screen(contact_request)


def _save_response(
    request: Request, callback: ContactRequestCallback, *, is_accepted: bool
) -> tuple[ContactRequest, Representative]:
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
    return [views.contact_request_task(contact_request) for contact_request in pending]


def is_contact_request_pending(context: Context, _person_id: int, key: str) -> bool:
    return context.store.contact_requests.get(id_from_key(key)).is_pending


def contact_requests_personal_data(request: Request) -> PersonalData:
    rows = request.store.contact_requests.list_by_person(request.actor.id)
    lines = [views.contact_request_personal_data_text(row, request.actor.id) for row in rows]
    return PersonalData("data-contacts", lines)


FEATURE = Feature(
    routes=(
        Route(
            callbacks.StartContactRequest,
            start_contact_request,
            Permission.REQUEST_CONTACTS,
            refresh=show_participant,
        ),
        Route(callbacks.ShowContactRequest, show_contact_request, Permission.REQUEST_CONTACTS),
        Route(
            callbacks.AcceptContactRequest,
            accept_contact_request,
            Permission.REQUEST_CONTACTS,
            refresh=show_contact_request,
        ),
        Route(
            callbacks.DeclineContactRequest,
            decline_contact_request,
            Permission.REQUEST_CONTACTS,
            refresh=show_contact_request,
        ),
    ),
    participant_card=(contact_card_addition,),
    personal_data=(contact_requests_personal_data,),
    forms=(
        FormRoute(
            CONTACT_REQUEST_FORM,
            Permission.REQUEST_CONTACTS,
            submit_contact_request,
            show_participant_by_id,
            subject="organisation",
            precondition=_get_requesting_organisation,
        ),
    ),
    tasks=(list_contact_request_tasks,),
    jobs={services.REACHABILITY_CHECK_JOB: services.notify_if_unreachable},
    before_send={
        "contact asked": is_contact_request_pending,
        "contact given": always_send,
        "contact declined": always_send,
        "contact unheard": is_contact_request_pending,
    },
)
