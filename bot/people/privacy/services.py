"""Erasing a person: on request, and again when a restored backup brings them back."""

from __future__ import annotations

from bot.people.organisations.services import reassign_vacant_vote
from bot.ui.request import Context


def erase_person(context: Context, person_id: int, ref: str) -> None:
    """Withdraw consent, erase personal data and journal this under the pseudonym `ref`.

    If the person was an organisation's voting representative, a colleague takes over.
    """
    store = context.store
    organisations = store.organisations.list_for_person(person_id)
    store.people.erase(person_id, context.now)
    entry_hash = store.journal.append(
        "consent withdrawn", actor_ref=ref, details={"person": ref}, now=context.now
    )
    for organisation in organisations:
        reassign_vacant_vote(context, organisation, entry_hash)
