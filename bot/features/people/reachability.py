"""Who will and will not get a message, for previews."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from bot.framework import dates
from bot.framework.phones import phone_text
from bot.framework.request import Context
from bot.framework.screen import Text, Value, describe_rest, joined, lines

MAX_NAMES = 12


def describe_audience(context: Context, name: Value, count: int, at: datetime) -> Text:
    """Return a review's line such as "To all participants: 24 organisations, at once".

    Args:
        name: The bold beginning, with its colon or full stop.
        at: When the message goes.
    """
    when = Text("review-at-once")
    if at > context.now:
        when = Text.of("as-is", text=dates.weekday_and_time(context, at))
    return Text.of("review-audience", name=name, count=count, when=when)


def warn_of_unreached(context: Context, organisation_ids: Collection[int]) -> list[Text]:
    """Return a review's warning that names those who get no messages, with their telephones."""
    unreachable = context.store.organisations.list_unreachable(context.app.channels)
    return warn_of_missed(context, unreachable.keys() & organisation_ids)


def warn_of_missed(context: Context, organisation_ids: Collection[int]) -> list[Text]:
    """Return "Will not get it:" with these organisations and their telephones; [] for none."""
    contacts = context.store.responses.list_contacts(organisation_ids)
    if not contacts:
        return []
    named: list[Value] = []
    for contact in contacts[:MAX_NAMES]:
        phone = phone_text(contact.phone) if contact.phone else None
        named.append(joined(contact.organisation, phone))
    named.append(describe_rest("pending-more", len(contacts), shown=MAX_NAMES))
    return [Text.of("review-unreached", count=len(contacts), names=lines(*named))]


def list_unable_to_vote(context: Context, organisation_ids: Collection[int]) -> list[str]:
    """Return the names of those where no representative gets messages, though a contact may."""
    repository = context.store.organisations
    able_ids = repository.filter_answering(organisation_ids, context.app.channels)
    names = []
    for organisation in repository.list_participants():
        if organisation.id in organisation_ids and organisation.id not in able_ids:
            names.append(organisation.name)
    return names


def list_contact_only_ids(context: Context, organisation_ids: Collection[int]) -> set[int]:
    """Return the people who are listed for these organisations, but may answer for none of them."""
    listings_by_organisation = context.store.listings.list_by_organisation()
    listed_ids = set()
    representative_ids = set()
    for organisation_id in organisation_ids:
        for listing in listings_by_organisation.get(organisation_id, ()):
            listed_ids.add(listing.person_id)
            if not listing.is_contact:
                representative_ids.add(listing.person_id)
    return listed_ids - representative_ids
