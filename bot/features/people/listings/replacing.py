"""Putting a successor in a listed person's place, and deciding what becomes of the old address.

Staff get here by "Replace", or by typing another name on a card and calling it a successor's.
A main representative can replace a colleague too, but is never asked about an address.
"""

from __future__ import annotations

from bot.features.home.views import person_name
from bot.features.people.listings import forms, passing, rules, services
from bot.features.people.listings.answers import ask_about_holder, read_details
from bot.features.people.models import Listing, ListingDetails, ListingRole
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.forms.questions import NO
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.lib.address import email_address
from bot.lib.mailboxes import is_same_mailbox
from bot.lib.refusal import Refusal


def find_old_email(request: Request, listing: Listing) -> str:
    """Return the address about which the user is asked; "" for a member or a shared mailbox."""
    is_shared = request.store.people.get(listing.person_id).is_shared_mailbox
    if is_shared or not request.actor.is_organiser:
        return ""
    return listing.shown_email or ""


def _may_be_successor(request: Request, listing: Listing, answers: Answers) -> bool:
    """Return whether staff have typed another name over that of somebody with things of his own."""
    is_renamed = bool(listing.name) and not rules.is_same_name(listing.name, answers[forms.NAME])
    if not (is_renamed and request.actor.is_organiser):
        return False
    return request.store.listings.has_anything_personal(listing.person_id)


def is_for_successor(request: Request, listing: Listing, answers: Answers) -> bool:
    """Return whether staff have said that an edited card's new name is a successor's."""
    is_said = answers.get(forms.RENAMED) == forms.SUCCESSOR
    return is_said and _may_be_successor(request, listing, answers)


def ask_if_successor(request: Request, listing: Listing, answers: Answers) -> bool:
    """Return `is_for_successor`, after asking staff if they have not said."""
    if _may_be_successor(request, listing, answers) and not answers.get(forms.RENAMED):
        reason = Refusal("listing-was-named", name=listing.name)
        updates = {
            forms.NEW_NAME: answers[forms.NAME],
            forms.RENAMED: None,
            forms.OLD_EMAIL: find_old_email(request, listing),
            forms.OLD_ADDRESS: None,
        }
        raise QuestionNeededError(reason, updates)
    return is_for_successor(request, listing, answers)


def without_inherited(listing: Listing, answers: Answers) -> Answers:
    """Return an edited card's answers without the contacts and power that were left unchanged."""
    old = forms.to_answers(listing)
    own = dict(answers)
    for key in (forms.EMAIL, forms.PHONE):
        if answers[key] == old[key]:
            own[key] = ""
    if forms.from_answers(answers).power == listing.power:
        own[forms.HAS_POWER] = NO
    return own


def warn_of_addresses(request: Request, listing: Listing, answers: Answers) -> list[Text]:
    """Say who loses an address by `replace_by_successor`."""
    warnings = []
    old_email = find_old_email(request, listing)
    if answers.get(forms.OLD_ADDRESS) == forms.PASSED:
        warnings += passing.list_warnings(request, old_email, listing)
    elif old_email and answers.get(forms.OLD_ADDRESS) == forms.KEPT:
        name = person_name(listing.name)
        warnings.append(Text.of("address-stays", email=old_email, name=name))
    return warnings + passing.list_warnings(request, forms.find_passed_email(answers))


def _ask_about_old_address(request: Request, old_email: str, answers: Answers) -> str | None:
    """Return what staff say of a replaced person's address; None if there is nothing to ask."""
    if not old_email:
        return None
    answer = answers.get(forms.OLD_ADDRESS)
    reason: Refusal | None = None
    if not answer:
        reason = Refusal("listing-old-address-is", email=old_email)
    elif answer != forms.KEPT:
        reason = passing.find_refusal(request, old_email)
    if reason:
        raise QuestionNeededError(reason, {forms.OLD_EMAIL: old_email, forms.OLD_ADDRESS: None})
    return answer


def replace_by_successor(request: Request, listing: Listing, answers: Answers) -> int:
    """End a listing and open one for another person; return the new one's id.

    The successor gets a passed address unless she has been given another. A shared one becomes a
    contact of its own.
    """
    old_email = find_old_email(request, listing)
    fate = _ask_about_old_address(request, old_email, answers)
    is_old_entered = is_same_mailbox(answers[forms.EMAIL], listing.shown_email)
    if fate == forms.PASSED:
        answers = {**answers, forms.EMAIL: answers[forms.EMAIL] or old_email}
        with passing.passing_address(request, old_email, listing):
            is_told = listing.email is None  # an unconfirmed address is another record's
            return replace_listing(request, listing, answers, is_successor=True, is_told=is_told)
    if fate == forms.SHARED_MAILBOX:
        _keep_as_shared(request, listing, old_email)
        if is_old_entered:
            answers = {**answers, forms.EMAIL: ""}
    elif is_old_entered:
        raise QuestionNeededError(Refusal("listing-same-address"), {forms.EMAIL: None})
    is_other_name = not rules.is_same_name(listing.name, answers[forms.NAME])
    return replace_listing(request, listing, answers, is_successor=is_other_name)


def _keep_as_shared(request: Request, listing: Listing, email: str) -> None:
    people = request.store.people
    mailbox = people.find_by_address(email_address(email)) or people.get(listing.person_id)
    if not mailbox.is_shared_mailbox:
        mailbox = services.share_mailbox(request, mailbox, email)
    role = ListingRole.CONTACT
    services.add_listing(request, listing.organisation_id, mailbox.id, role, ListingDetails())


def replace_listing(
    request: Request,
    listing: Listing,
    answers: Answers,
    *,
    is_successor: bool = False,
    is_told: bool = True,
) -> int:
    """Call `services.replace_person` with answers whose address may be a third person's."""
    details = read_details(request, answers)
    holder_answer = ask_about_holder(request, details, answers)
    passed_email = details.email if holder_answer == forms.PASSED else None
    with passing.passing_address(request, passed_email):
        return services.replace_person(
            request,
            listing,
            ListingRole(answers[forms.ROLE]),
            details,
            is_shared_mailbox=holder_answer == forms.SHARED_MAILBOX,
            is_successor=is_successor,
            is_told=is_told,
        )
