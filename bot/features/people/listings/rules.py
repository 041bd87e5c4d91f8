"""Roles of listed people, and whether two names can be one person's."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict

from bot.features.people.models import Listing, ListingDetails, ListingRole
from bot.lib.parsing.text_folding import fold_words

_RANKS = {ListingRole.MAIN: 0, ListingRole.REPRESENTATIVE: 1, ListingRole.CONTACT: 2}


def find_listing(listings: Sequence[Listing], person_id: int | None) -> Listing | None:
    for listing in listings:
        if listing.person_id == person_id:
            return listing
    return None


def filter_representatives(listings: Sequence[Listing]) -> list[Listing]:
    """Return those who may vote for their organisation: everybody but its contacts."""
    return [listing for listing in listings if not listing.is_contact]


def find_main(listings: Sequence[Listing]) -> Listing | None:
    for listing in listings:
        if listing.is_main:
            return listing
    return None


def has_anybody_joined(listings: Sequence[Listing]) -> bool:
    return any(listing.has_signed_in for listing in listings)


def default_role(colleagues: Sequence[Listing]) -> ListingRole:
    return ListingRole.REPRESENTATIVE if find_main(colleagues) else ListingRole.MAIN


def higher_role(one: ListingRole, other: ListingRole) -> ListingRole:
    return min(one, other, key=lambda role: _RANKS[role])


def is_same_name(one: str | None, other: str | None) -> bool:
    """Return whether the names have the same words, in any case and order. None has no words."""
    return sorted(fold_words(one or "")) == sorted(fold_words(other or ""))


def fill_missing(old: ListingDetails, new: ListingDetails) -> ListingDetails:
    """Return `old` with its empty fields taken from `new`."""
    values = {field: getattr(old, field) or getattr(new, field) for field in asdict(old)}
    return ListingDetails(**values)
