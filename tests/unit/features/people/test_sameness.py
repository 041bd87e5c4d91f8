"""Likely matches of organisations."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.people.models import ListingDetails, Organisation
from bot.features.people.organisations.sameness import Match, OrganisationIndex, Reason
from tests.unit.features.people.test_organisations import INN, OTHER_INN, details, organisation


def find(name: str, *known: Organisation, **values: str) -> Match | None:
    return OrganisationIndex(known, {}, {}).find(details(name, **values))


@pytest.mark.parametrize(
    ("one", "other", "reason"),
    [
        ("НИИТО", "ФГБУ Институт травматологии", Reason.ABBREVIATION),
        ("НГТУ", "Новосибирский государственный технический университет", Reason.ABBREVIATION),
        ("ИЯФ СО РАН", "ФГБУН Институт ядерной физики им. Будкера", Reason.ABBREVIATION),
        ("Сибмедтех", "ООО «Сибирские медицинские технологии»", Reason.ABBREVIATION),
        ("Минобрнауки", "Министерство науки и высшего образования", Reason.ABBREVIATION),
        ("MIT", "Massachusetts Institute of Technology", Reason.ABBREVIATION),
        ("Медлуч", "АО НПО Медлуч", Reason.SIMILAR_NAME),
        ("Daisy", "Daisy Group Ltd", Reason.SIMILAR_NAME),
        ("НИИ гигиены", "ФГБУН Институт гигиены", Reason.SIMILAR_NAME),
        ("Вектор", "АО «Вектор-Бест»", Reason.PART_OF_NAME),
        ("ООО «Лад»", "АО «Лад»", Reason.OTHER_LEGAL_FORM),
        ("ООО «Лад»", "МУП «Лад»", Reason.OTHER_LEGAL_FORM),
        ("Medluch LLC", "ООО «Медлуч»", Reason.SPELLING),
        ("Кристал", "Кристалл", Reason.SPELLING),
    ],
)
def test_alike_names_match_unless_the_numbers_differ(one: str, other: str, reason: Reason) -> None:
    for name, known in ((one, other), (other, one)):
        match = find(name, organisation(1, known, inn=INN))
        assert match
        assert (list(match.reasons), match.is_certain) == ([reason], False)
        assert find(name, organisation(1, known, inn=INN), inn=OTHER_INN) is None
        assert find(name, organisation(1, known, ogrn="1"), ogrn="2") is None


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("Завод", "Завод «Луч»"),
        ("Завод 1", "Завод 11"),
        ("Институт химии СО РАН", "Институт физики СО РАН"),
        ("ГБУЗ Больница № 1", "ГБУЗ Больница № 2"),
        ("Лад", "Ладога"),
    ],
)
def test_other_names_do_not_match(one: str, other: str) -> None:
    assert find(one, organisation(1, other)) is None
    assert find(other, organisation(1, one)) is None


@pytest.mark.parametrize(
    ("known", "named", "reason"),
    [
        (ListingDetails(email="a@mail.ru"), ListingDetails(email="A@mail.ru"), Reason.EMAIL),
        (ListingDetails(email="a@lad.ru"), ListingDetails(email="b@lad.ru"), Reason.DOMAIN),
        (ListingDetails(email="a@mail.ru"), ListingDetails(email="b@mail.ru"), None),
        (ListingDetails(phone="+71;ext=2"), ListingDetails(phone="+71"), Reason.PHONE),
        (ListingDetails("Ким Олег Ильич"), ListingDetails("О.И. Ким"), Reason.PERSON),
        (ListingDetails("Олег"), ListingDetails("Олег"), None),
    ],
)
def test_shared_people_are_weak_evidence(
    known: ListingDetails, named: ListingDetails, reason: Reason | None
) -> None:
    index = OrganisationIndex([], {}, {})
    index.put(organisation(1, "Лад"), [known])
    match = index.find(details("Заря"), [named])
    assert (match and (list(match.reasons), match.is_probable)) == (reason and ([reason], False))


def test_a_site_on_the_card_is_a_domain() -> None:
    index = OrganisationIndex([organisation(1, "Лад", partner_contact="www.lad.ru")], {}, {})
    match = index.find(details("Заря"), [ListingDetails(email="a@lad.ru")])
    assert match
    assert match.reasons == {Reason.DOMAIN: "lad.ru"}


def test_a_present_name_beats_a_former_one() -> None:
    known = [organisation(1, "Заря"), organisation(2, "Луч")]
    match = OrganisationIndex(known, {1: ["Луч"]}, {}).find(details("Луч"))
    assert match
    assert (match.organisation.id, match.is_certain) == (2, True)


def test_a_merged_organisation_may_have_had_another_number() -> None:
    survivor = organisation(1, "Заря", inn=INN)
    absorbed = replace(organisation(2, "Луч", "former"), merged_into_id=1)
    namesake = replace(organisation(3, "Заря", "former"), merged_into_id=1)
    assert find("Луч", survivor, absorbed, inn=OTHER_INN) == Match(
        survivor, {Reason.FORMER_NAME: "Луч"}
    )
    assert find("Заря", survivor, namesake, inn=OTHER_INN) is None
