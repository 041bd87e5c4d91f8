"""Finds whom a typed name means as the owner of an action item."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Generic, TypeVar

from bot.features.people.models import Listing, Organisation, OrganisationDetails, Organiser
from bot.features.people.organisations.rules import ENTREPRENEUR
from bot.features.roadmap.models import ActionItem
from bot.framework.request import Context
from bot.lib.parsing.person_names import collect_initials, matches_name
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.refusal import Refusal
from bot.lib.vocabulary import meetings as vocabulary

_MAX_NAMED = 5
"""How many candidates the refusal of an ambiguous assignee names."""


Named = TypeVar("Named", Listing, Organiser)


class _People(Generic[Named]):
    """Finds people by a mention, which it compares only with names that have its initials."""

    def __init__(self, people: Iterable[Named]) -> None:
        self._people: list[tuple[Named, set[str]]] = [
            (person, collect_initials(person.name or "")) for person in people
        ]

    def list_matching(self, mention: str) -> list[Named]:
        initials = collect_initials(mention)
        return [
            person
            for person, own_initials in self._people
            if initials <= own_initials and matches_name(mention, person.name or "")
        ]


class Assignees:
    """The participants, their people and the organisers, loaded once for many names."""

    def __init__(self, context: Context) -> None:
        participants = context.store.organisations.list_participants()
        self._participants = {organisation.id: organisation for organisation in participants}
        self._searched_texts = {each.id: _to_searched_text(each.details) for each in participants}
        self._listings = _People(context.store.listings.list_of_participants())
        self._organisers = _People(context.store.organisers.list_all())

    def is_person(self, name: str) -> bool:
        """Return whether the name fits an organiser, or somebody listed for a participant."""
        return bool(self._listings.list_matching(name) or self._organisers.list_matching(name))

    def assign(self, item: ActionItem, name: str, number: int = 1) -> ActionItem:
        """Return the item as given to the first of these that the name fits.

        They are: all participants, a person who is listed for one, an organiser, an organisation.

        Raises:
            Refusal: If the name is unknown or ambiguous. It names the line by `number`.
        """
        if means_all_participants(name):
            return replace(item, is_for_everybody=True)
        listings = self._listings.list_matching(name)
        if listing := _pick_listing(number, name, listings, self._participants):
            organisation = self._participants[listing.organisation_id]
            # A sole trader is the organisation, and is not named a second time as its person.
            if listing.is_main and organisation.details.legal_form == ENTREPRENEUR:
                return replace(item, organisation_id=organisation.id)
            return replace(item, organisation_id=organisation.id, person_id=listing.person_id)
        staff = self._organisers.list_matching(name)
        if len(staff) > 1:
            names = ", ".join(str(person.name) for person in staff[:_MAX_NAMED])
            raise Refusal("action-person-unclear", number=number, who=name, names=names)
        if staff:
            return replace(item, person_id=staff[0].person_id)
        organisation_id = _pick_organisation_id(number, name, self._list_organisations(name))
        return replace(item, organisation_id=organisation_id)

    def _list_organisations(self, name: str) -> list[Organisation]:
        """Return those in whose names or INN each word of `name` starts a word."""
        words = fold_words(name)
        if not words:
            return []
        ids = list(self._participants)
        for word in words:
            ids = [each for each in ids if f" {word}" in self._searched_texts[each]]
        return [self._participants[each] for each in ids]


def _to_searched_text(details: OrganisationDetails) -> str:
    """Return the folded words of an organisation's names and INN, each after a space."""
    words = fold_words(f"{details.short_name} {details.full_name} {details.inn or ''}")
    return "".join(f" {word}" for word in words)


def _pick_listing(
    number: int, name: str, matches: Sequence[Listing], participants: dict[int, Organisation]
) -> Listing | None:
    if not matches:
        return None
    if len({listing.person_id for listing in matches}) > 1:
        names = [
            f"{listing.name} ({participants[listing.organisation_id].name})"
            for listing in matches[:_MAX_NAMED]
        ]
        raise Refusal("action-person-unclear", number=number, who=name, names=", ".join(names))
    return matches[0]


def _pick_organisation_id(number: int, name: str, matches: Sequence[Organisation]) -> int:
    names = [organisation.name for organisation in matches]
    index = find_name_index(name, names)
    if index is None:
        key = "action-who-unclear" if matches else "action-who-unknown"
        raise Refusal(key, number=number, who=name, names=", ".join(names[:_MAX_NAMED]))
    return matches[index].id


def means_all_participants(assignee: str) -> bool:
    """Return whether a typed assignee is a phrase such as «все» or "everybody"."""
    return assignee.casefold().strip(" .") in vocabulary.ALL_PARTICIPANTS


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
