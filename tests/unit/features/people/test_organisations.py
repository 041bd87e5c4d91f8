"""Names of organisations, and the one test of sameness."""

from __future__ import annotations

import pytest

from bot.features.people.models import (
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import rules

INN, OTHER_INN = "5499000025", "5499000071"


def details(name: str, **values: str) -> OrganisationDetails:
    return OrganisationDetails(**{"short_name": name, "full_name": name, **values})


def organisation(id_: int, name: str, status: str = "votes", **values: str) -> Organisation:
    return Organisation(id_, details(name, **values), OrganisationStatus(status))


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        (details("ООО «Обь-Имплант»"), details("Обь-Имплант", inn=INN), True),
        (details("ООО «Обь-Имплант»"), details('OOO "ОБЬ ИМПЛАНТ"'), True),
        (details("ООО «Обь-Имплант»"), details("Oбь-Имплaнт"), True),
        (details("ООО «Лад»"), details("Общество с ограниченной ответственностью «Лад»"), True),
        (details("ЗАО «Лад»"), details("Акционерное общество «Лад»"), True),
        (
            details("НГУ", full_name="Новосибирский университет"),
            details("Новосибирский университет"),
            True,
        ),
        (details("Лад", inn=INN), details("Луч", inn=INN), True),
        (details("Лад", ogrn="1"), details("Луч", inn=INN, ogrn="1"), True),
        (details("Лад", inn=INN), details("Лад", inn=OTHER_INN), False),
        (details("Лад", ogrn="1"), details("Лад", ogrn="2"), False),
        (details("ООО «Лад»"), details("АО «Лад»"), False),
        (details("ООО «Лад»"), details("ООО «Лад-2»"), False),
        (details("ООО"), details("АО"), False),
    ],
)
def test_sameness(one: OrganisationDetails, other: OrganisationDetails, is_same: bool) -> None:
    assert rules.is_same(one, other) == rules.is_same(other, one) == is_same


def test_of_several_matches_the_inn_wins_and_then_a_participant() -> None:
    known = [
        organisation(1, "Лад", "former"),
        organisation(2, "Лад"),
        organisation(3, "Луч", inn=INN),
    ]
    assert rules.find_same(details("Лад", inn=INN), known).id == 3
    assert rules.find_same(details("Лад"), known).id == 2
    assert rules.find_same(details("Заря"), known) is None


@pytest.mark.parametrize(("name", "expected_id"), [("Луч", 1), ("Лад", 2), ("Обь", 3)])
def test_of_several_with_one_inn_the_exact_name_wins(name: str, expected_id: int) -> None:
    known = [organisation(id_, each, inn=INN) for id_, each in enumerate(["Луч", "Лад", "Обь"], 1)]
    assert rules.find_same(details(name, inn=INN), known).id == expected_id


def test_the_likeliest_duplicate_comes_first() -> None:
    known = [organisation(1, "ООО «Альфа»"), organisation(2, "АО «Обь-Имплант»")]
    assert [each.id for each in rules.sort_by_likeness("ООО «Об Имплант»", known)] == [2, 1]


def test_only_missing_details_are_filled() -> None:
    old, new = (
        details("Лад", offers="Винты"),
        details("ЛАД", full_name="ООО «Лад»", inn=INN, offers="Гайки"),
    )
    assert rules.fill_missing(old, new) == details(
        "Лад", full_name="ООО «Лад»", inn=INN, offers="Винты"
    )
    assert rules.fill_missing(old, details("ЛАД")) == old


def test_a_public_authority_observes_by_default() -> None:
    assert rules.default_status("authority") is OrganisationStatus.OBSERVES
    assert rules.default_status(None) is OrganisationStatus.VOTES
