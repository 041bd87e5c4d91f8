"""Who will and will not get a message, for previews and receipts."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from bot.people.non_responders.rules import PhoneContact
from bot.people.non_responders.views import unreachable_names_lines
from bot.ui.request import Context, Recipient
from bot.ui.screen import Text


def reachable_ids(context: Context, people: Iterable[Recipient]) -> set[int]:
    """Return the ids of those with a working sign-in method on an enabled channel."""
    person_ids = [person.person_id for person in people]
    return context.store.non_responders.filter_reachable(person_ids, context.app.channels)


def unreachable_lines(
    context: Context, organisation_ids: Collection[int] | None = None
) -> tuple[Text, ...]:
    """Name the participants, of all by default, where nobody gets messages; () if none."""
    contacts = context.store.non_responders.list_unreachable(organisation_ids, context.app.channels)
    return unreachable_names_lines([contact.name for contact in contacts])


def list_unable_to_vote(context: Context, organisation_ids: Collection[int]) -> list[PhoneContact]:
    """Return those where no representative gets messages, though a contact may."""
    store, channels = context.store, context.app.channels
    able_ids = store.organisations.filter_answering(organisation_ids, channels)
    return store.non_responders.list_contacts({*organisation_ids} - able_ids, channels)


def with_unreachable(context: Context, preview: Text) -> Text:
    """Follow the preview of a message to all participants with those that will not get it."""
    return Text.of("lines", lines=(preview, *unreachable_lines(context)))
