"""Screens and notices of contact requests."""

from __future__ import annotations

from bot.cooperation import callbacks
from bot.cooperation.introductions.rules import ContactRequest
from bot.home.menu.views import menu_button
from bot.people.models import Listing, Organisation
from bot.people.organisations.views import profile_facts
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import Button, Heading, Linkified, Screen, Text, screen


def contact_status_text(last_request: ContactRequest, responder: Listing | None) -> Text:
    """Describe the outcome of the viewer's contact request, for a participant's card.

    `responder` is the person who accepted it, if still a representative; their contact details are
    then included.
    """
    if responder:
        return Text.of(
            "contact-contact", at=last_request.answered_at, **_contact_variables(responder)
        )
    if last_request.is_accepted:
        return Text.of("contact-contact-gone", at=last_request.asked_at)
    key = "contact-not-now-since" if last_request.answered_at else "contact-asked-since"
    return Text.of(key, at=last_request.asked_at)


def incoming_request_screen(
    request: ContactRequest, from_organisation: Organisation, recipient: Listing
) -> Screen:
    """Show a contact request and which of the recipient's details accepting would share.

    Shows the outcome instead if the request is no longer pending. A contact cannot answer it.
    """
    if not request.is_pending:
        return request_outcome_screen(request)
    decline = Button(Text("contact-not-now"), callbacks.DeclineContactRequest(request.id))
    shared_details = Text.of(
        "contact-what-goes", name=request.name, **_contact_variables(recipient)
    )
    details = screen(
        Heading(Text.of("contact-request", organisation=request.from_organisation_name)),
        Text.of("contact-request-note", name=request.name, position=request.position),
        Text.of("contact-text", words=request.words) if request.words else None,
        profile_facts(from_organisation),
    )
    if recipient.is_contact:
        return details
    return details.append(shared_details).append_buttons(_accept_button(request), decline)


def request_outcome_screen(request: ContactRequest) -> Screen:
    """Show its recipients that a contact request was accepted, declined or has lapsed."""
    if request.is_accepted:
        key, buttons = "contact-given", [menu_button()]
    elif not request.is_valid:
        key, buttons = "contact-over", [menu_button()]
    else:
        key, buttons = "contact-declined", [_accept_button(request), menu_button()]
    text = Text.of(key, organisation=request.from_organisation_name, name=request.name)
    return screen(text, buttons=buttons)


def request_accepted_notice(request: ContactRequest, responder: Listing) -> Screen:
    """Return the notice that gives the requester the responder's contact details."""
    heading = Heading(Text.of("contact-got", organisation=request.organisation_name))
    text = Text("contact-got-note", _contact_variables(responder))
    return screen(heading, text, buttons=[menu_button()])


def contact_request_task(request: ContactRequest) -> Task:
    text = Text.of("contact-pending", organisation=request.from_organisation_name)
    button = Button(Text("contact-open"), callbacks.ShowContactRequest(request.id))
    return Task(None, text, button)


def _contact_variables(responder: Listing) -> dict[str, object]:
    return {
        "person": responder.name,
        "position": responder.position,
        "phone": responder.phone and phone_text(responder.phone),
        "email": responder.email and Linkified(responder.email),
    }


def _accept_button(request: ContactRequest) -> Button:
    return Button(Text("contact-give"), callbacks.AcceptContactRequest(request.id)).as_primary()
