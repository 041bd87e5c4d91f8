"""Roles and names of listed people."""

from __future__ import annotations

from types import SimpleNamespace

from bot.features.people.listings import rules
from bot.features.people.models import ListingDetails, ListingRole

MAIN = SimpleNamespace(person_id=1, is_main=True)
COLLEAGUE = SimpleNamespace(person_id=2, is_main=False)


def test_a_new_person_is_the_main_representative_only_if_there_is_none() -> None:
    assert rules.default_role([COLLEAGUE]) is ListingRole.MAIN
    assert rules.default_role([COLLEAGUE, MAIN]) is ListingRole.REPRESENTATIVE


def test_listing_somebody_again_never_lowers_their_role() -> None:
    assert rules.higher_role(ListingRole.MAIN, ListingRole.CONTACT) is ListingRole.MAIN
    assert rules.higher_role(ListingRole.CONTACT, ListingRole.REPRESENTATIVE) == "representative"
    assert rules.higher_role(ListingRole.REPRESENTATIVE, ListingRole.MAIN) is ListingRole.MAIN
    assert rules.find_listing([MAIN, COLLEAGUE], 2) is COLLEAGUE


def test_a_name_is_the_same_in_another_order_but_not_with_other_words() -> None:
    assert rules.is_same_name("Королёва Анна", "анна КОРОЛЕВА")
    assert not rules.is_same_name("Королёва Анна", "Королёва Алла")


def test_only_missing_details_are_filled() -> None:
    old, new = ListingDetails(position="директор"), ListingDetails(position="зам", phone="+7")
    assert rules.fill_missing(old, new) == ListingDetails(position="директор", phone="+7")
