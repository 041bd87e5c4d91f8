"""Checks a form's answers about a person against the register, and asks what is missing."""

from __future__ import annotations

from bot.features.people.listings import forms, passing, services
from bot.features.people.listings.rules import is_same_name
from bot.features.people.models import Listing, ListingDetails, ListingRole
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.request import Request
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.refusal import Refusal


def read_details(request: Request, answers: Answers, old: Listing | None = None) -> ListingDetails:
    """Return the details, or ask a question again if a name is missing or the address is the bot's.

    A member must give a name, or the card would show that of whoever has the address.
    """
    details = forms.from_answers(answers)
    stays_nameless = old and not old.name and old.shown_email == details.email
    if not (details.name or request.actor.is_organiser or stays_nameless):
        raise QuestionNeededError(Refusal("listing-name-required"), {forms.NAME: None})
    if not (details.name or details.email):
        raise QuestionNeededError(Refusal("listing-needs-name"), {forms.NAME: None})
    if is_same_mailbox(details.email, request.app.sender_email):
        raise QuestionNeededError(Refusal("listing-address-is-bots"), {forms.EMAIL: None})
    return details


def check_is_not_on_a_card(request: Request, organisation_id: int, details: ListingDetails) -> None:
    """Ask staff for the address again if a card here has it, unconfirmed, under another name.

    Such an address has no holder, so "Anna Orlova" would be listed again as "Orlova".
    """
    if not (request.actor.is_organiser and details.name and details.email):
        return
    for listing in request.store.listings.list_for(organisation_id):
        has_address = is_same_mailbox(listing.unconfirmed_email, details.email)
        if has_address and not is_same_name(listing.name, details.name):
            reason = Refusal("listing-address-on-card", email=details.email, name=listing.name)
            raise QuestionNeededError(reason, {forms.EMAIL: None})


def ask_about_holder(request: Request, details: ListingDetails, answers: Answers) -> str | None:
    """Return whose the address is, if it is known under another name. A member is never asked."""
    holder = services.find_other_holder(request, details.name, details.email)
    if holder is None or not request.actor.is_organiser:
        return None
    reason: Refusal | None = None
    if not answers.get(forms.HOLDER):
        reason = Refusal("listing-address-known", email=details.email, name=holder.name)
    elif answers[forms.HOLDER] == forms.PASSED:
        reason = passing.find_refusal(request, details.email)
    if reason:
        raise QuestionNeededError(reason, {forms.KNOWN_EMAIL: details.email, forms.HOLDER: None})
    return answers[forms.HOLDER]


def list_from_answers(
    request: Request, organisation_id: int, role: ListingRole, answers: Answers
) -> int:
    """List a form's person, and return the listing's id."""
    details = read_details(request, answers)
    holder_answer = ask_about_holder(request, details, answers)
    passed_email = details.email if holder_answer == forms.PASSED else None
    is_shared = holder_answer == forms.SHARED_MAILBOX
    with passing.passing_address(request, passed_email):
        return services.list_person(
            request, organisation_id, role, details, is_shared_mailbox=is_shared
        )
