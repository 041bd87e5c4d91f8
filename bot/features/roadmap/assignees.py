"""Finds whom a typed name means as the owner of an action item."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.features.people.models import Listing, Organisation, OrganisationDetails, Organiser
from bot.features.people.organisations.rules import ENTREPRENEUR
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Context
from bot.lib.parsing.person_names import matches_name
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary

_MAX_NAMED = 5
"""How many candidates the refusal of an ambiguous assignee names."""


class Assignees:
    """The participants, their people and the organisers, loaded once for many names."""

    def __init__(self, context: Context) -> None:
        participants = context.store.organisations.list_participants()
        self._participants = {organisation.id: organisation for organisation in participants}
        self._listings = context.store.listings.list_of_participants()
        self._organisers = context.store.organisers.list_all()

    def is_person(self, name: str) -> bool:
        """Return whether the name fits an organiser, or somebody listed for a participant."""
        people: list[Listing | Organiser] = [*self._listings, *self._organisers]
        return any(matches_name(name, person.name or "") for person in people)

    def assign(self, item: ActionItem, name: str, number: int = 1) -> ActionItem:
        """Return the item as given to the first of these that the name fits.

        They are: all participants, a person who is listed for one, an organiser, an organisation.

        Raises:
            Refusal: If the name is unknown or ambiguous. It names the line by `number`.
        """
        if means_all_participants(name):
            return replace(item, is_for_everybody=True)
        if listing := _find_listing(number, name, self._listings, self._participants):
            organisation = self._participants[listing.organisation_id]
            # A sole trader is the organisation, and is not named a second time as its person.
            if listing.is_main and organisation.details.legal_form == ENTREPRENEUR:
                return replace(item, organisation_id=organisation.id)
            return replace(item, organisation_id=organisation.id, person_id=listing.person_id)
        staff = [each for each in self._organisers if each.name and matches_name(name, each.name)]
        if len(staff) > 1:
            names = ", ".join(str(person.name) for person in staff[:_MAX_NAMED])
            raise Refusal("action-person-unclear", number=number, who=name, names=names)
        if staff:
            return replace(item, person_id=staff[0].person_id)
        return replace(item, organisation_id=_get_organisation_id(number, name, self._participants))


def _find_listing(
    number: int, name: str, listings: Sequence[Listing], participants: dict[int, Organisation]
) -> Listing | None:
    matches = [listing for listing in listings if listing.name and matches_name(name, listing.name)]
    if not matches:
        return None
    if len({listing.person_id for listing in matches}) > 1:
        names = [
            f"{listing.name} ({participants[listing.organisation_id].name})"
            for listing in matches[:_MAX_NAMED]
        ]
        raise Refusal("action-person-unclear", number=number, who=name, names=", ".join(names))
    return matches[0]


def _get_organisation_id(number: int, name: str, participants: dict[int, Organisation]) -> int:
    matches = [
        organisation
        for organisation in participants.values()
        if names_organisation(name, organisation.details)
    ]
    names = [organisation.name for organisation in matches]
    index = find_name_index(name, names)
    if index is None:
        key = "action-who-unclear" if matches else "action-who-unknown"
        raise Refusal(key, number=number, who=name, names=", ".join(names[:_MAX_NAMED]))
    return matches[index].id


def means_all_participants(assignee: str) -> bool:
    """Return whether a typed assignee is a phrase such as «все» or "everybody"."""
    return assignee.casefold().strip(" .") in vocabulary.ALL_PARTICIPANTS


def names_organisation(assignee: str, details: OrganisationDetails) -> bool:
    """Return whether each word of `assignee` starts a word of the organisation's names or INN."""
    known_words = fold_words(f"{details.short_name} {details.full_name} {details.inn or ''}")
    typed_words = fold_words(assignee)
    if not typed_words:
        return False
    for typed_word in typed_words:
        if not any(known_word.startswith(typed_word) for known_word in known_words):
            return False
    return True


def find_name_index(assignee: str, names: Sequence[str]) -> int | None:
    """Return the index of the equal name, else 0 if there is only one name, else None.

    Case and punctuation are ignored.
    """
    for index, name in enumerate(names):
        if _normalise_name(name) == _normalise_name(assignee):
            return index
    if len(names) == 1:
        return 0
    return None


def _normalise_name(name: str) -> str:
    return re.sub(r"[^\w]+", " ", fold_case(name)).strip()
