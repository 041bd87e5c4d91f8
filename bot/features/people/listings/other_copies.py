"""Warnings about the other places that name a person, for the review of a change to their card.

These are the organisation's contact for partners, which stays as it is, and the full name that was
typed for minutes, which goes with the old name.
"""

from __future__ import annotations

from bot.features.people.models import Listing
from bot.features.people.organisations.contact_line import PersonalDetail, is_in_line
from bot.framework.phones import contact_text
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.person_names import contains_name
from bot.lib.parsing.text_folding import fold_words


def quote_contact_line(context: Context, listing: Listing) -> list[Text]:
    """Quote the organisation's contact for partners, if it has one, whomever it names."""
    organisation = context.store.organisations.get(listing.organisation_id)
    line = contact_text(organisation.details.partner_contact)
    if line is None:
        return []
    return [Text.of("listing-contact-line-stays", organisation=organisation.name, line=line)]


def quote_contact_line_if_named(context: Context, listing: Listing) -> list[Text]:
    """Quote it if it has any word of the person's name, their email or their telephone."""
    line = context.store.organisations.get(listing.organisation_id).details.partner_contact or ""
    is_named = contains_name(line, fold_words(listing.name or ""))
    for kind, value in (("email", listing.shown_email), ("phone", listing.phone)):
        if value and is_in_line(PersonalDetail(kind, value), line):
            is_named = True
    return quote_contact_line(context, listing) if is_named else []


def quote_full_name(context: Context, person_id: int) -> list[Text]:
    """Quote the full name that an issuer of minutes typed for a person who is being renamed."""
    full_name = context.store.people.find_full_name(person_id)
    return [Text.of("listing-full-name-goes", name=full_name)] if full_name else []
