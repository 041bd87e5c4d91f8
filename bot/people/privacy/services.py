"""Erasing a person: when they say so, and again when a copy of the database brings them back."""

from __future__ import annotations

from bot.people.organisations.services import pass_vote_on
from bot.ui.request import Context


def erase(context: Context, person_id: int, ref: str) -> None:
    """Withdraw the consent and erase everything personal; `ref` is the name in the journal."""
    store = context.store
    organisations = store.organisations.list_of(person_id)
    store.people.erase(person_id, context.now)
    link = store.journal.append("consent withdrawn", by=ref, about={"person": ref}, now=context.now)
    for organisation in organisations:
        pass_vote_on(context, organisation, link)
