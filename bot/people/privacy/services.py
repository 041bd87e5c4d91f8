"""Erasing a person: on request, and again when a restored backup brings them back."""

from __future__ import annotations

from bot.people.organisations.services import pass_vote_on
from bot.ui.request import Context


def erase(context: Context, person_id: int, ref: str) -> None:
    """Withdraw consent, erase personal data and journal this under the pseudonym `ref`.

    If the person was an organisation's voting representative, a colleague takes over.
    """
    store = context.store
    organisations = store.organisations.list_of(person_id)
    store.people.erase(person_id, context.now)
    link = store.journal.append("consent withdrawn", by=ref, about={"person": ref}, now=context.now)
    for organisation in organisations:
        pass_vote_on(context, organisation, link)
