"""Erasing a person: when they say so, and again when a copy of the database brings them back."""

from __future__ import annotations

from bot.people.organisations.services import pass_vote_on
from bot.ui.request import Occasion


def erase(occasion: Occasion, person_id: int, ref: str) -> None:
    """Withdraw the consent and erase everything personal; `ref` is the name in the journal."""
    store = occasion.store
    organisations = store.organisations.list_of(person_id)
    store.people.erase(person_id, occasion.now)
    link = store.journal.append(
        "consent withdrawn", by=ref, about={"person": ref}, now=occasion.now
    )
    for organisation in organisations:
        pass_vote_on(occasion, organisation, link)
