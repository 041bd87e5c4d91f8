"""A list beside the register: what is new, what differs, and what stays as it is."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    OrganisationStatus,
    Representative,
)
from bot.people.spreadsheets.rules import (
    Entry,
    FieldChange,
    ImportPlan,
    build_import_plan,
    details_from_entry,
    find_legal_form,
    merge_entries,
    updated_details,
)

INN = "5499000018"
ENTRY = Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN, "address": "Омск"})
PARTICIPANT = Organisation(
    7, details_from_entry(ENTRY), votes=True, status=OrganisationStatus.CONFIRMED
)


def person(name: str, basis: Basis = Basis.CONTACT, **told: str) -> Representative:
    source = "" if basis is Basis.HEAD else "из списка"
    said = {"position": "", "phone": "", "email": "", "source": source} | told
    return Representative(
        1, 7, 3, "ref", name, "ru", **said, authority=Authority(basis), is_voting=False
    )


def plan(entry: Entry, *people: Representative, of: Organisation = PARTICIPANT) -> ImportPlan:
    return build_import_plan([entry], {INN: (of, people)})


def differences(entry: Entry, *people: Representative) -> tuple[FieldChange, ...]:
    found = plan(entry, *people)
    return found.updates[0].changes if found.updates else ()


def saying(**answers: str) -> Entry:
    return replace(ENTRY, answers={**ENTRY.answers, **answers})


def test_an_organisation_is_new_once():
    assert build_import_plan([ENTRY], {}) == ImportPlan(new=(ENTRY,))
    assert plan(ENTRY) == ImportPlan(unchanged_count=1)


def test_quotes_and_spaces_make_no_difference_and_words_do():
    assert differences(saying(short_name='ООО "Елка"', address="  омск ")) == ()
    assert differences(saying(address="Томск")) == (FieldChange("address", "Омск", "Томск"),)


def test_what_a_list_leaves_out_is_no_difference():
    assert differences(Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN})) == ()


def test_a_short_name_that_was_made_of_the_full_one_changes_nothing():
    assert differences(replace(saying(short_name="Другое"), is_guessed=True)) == ()


def test_only_what_differs_changes_on_the_card():
    [renewal] = plan(saying(address="Томск")).updates
    assert updated_details(renewal) == replace(PARTICIPANT.details, address="Томск")


def test_who_takes_no_part_any_more_is_not_brought_back():
    out = replace(PARTICIPANT, status=OrganisationStatus.EXCLUDED)
    assert plan(saying(address="Томск"), of=out) == ImportPlan(inactive_names=("ООО «Ёлка»",))


def test_a_contact_is_added_or_corrected():
    anna = saying(name="Анна", phone="+73830000001")
    assert differences(anna) == (FieldChange("name", "", "Анна"),)
    renamed = (FieldChange("name", "Ана", "Анна"),)
    assert differences(anna, person("Ана", phone="+73830000001")) == renamed
    assert differences(anna, person("анна", phone="+73830000001")) == ()
    corrected = (FieldChange("phone", "+73830000002", "+73830000001"),)
    assert differences(anna, person("Анна", phone="+73830000002")) == corrected


def test_whoever_came_by_themselves_keeps_their_name():
    anna = saying(name="Анна")
    assert differences(anna, person("Борис", source="")) == (FieldChange("name", "", "Анна"),)


def test_several_contacts_rename_nobody():
    both = replace(saying(name="Анна"), more=({"name": "Борис"},))
    assert differences(both, person("Вера")) == (
        FieldChange("name", "", "Анна"),
        FieldChange("name", "", "Борис"),
    )


def test_a_telephone_of_a_representative_differs_too_and_says_whose_it_is():
    anna = saying(name="Анна", phone="+73830000001")
    differs = (FieldChange("phone", "+73830000002", "+73830000001", representative_name="Анна"),)
    assert differences(anna, person("Анна", Basis.HEAD, phone="+73830000002")) == differs


def test_a_telephone_without_a_name_is_of_whoever_stands_on_the_card():
    phone = saying(phone="+73830000001")
    added = (FieldChange("phone", "", "+73830000001"),)
    assert differences(phone) == added
    assert differences(phone, person("Анна")) == added
    assert differences(phone, person("Анна", Basis.HEAD)) == (
        FieldChange("phone", "", "+73830000001", representative_name="Анна"),
    )


def test_another_plan_has_another_mark():
    marks = {
        plan(ENTRY).fingerprint,
        plan(saying(address="Томск")).fingerprint,
        build_import_plan([ENTRY], {}).fingerprint,
    }
    assert len(marks) == 3
    assert build_import_plan([ENTRY], {}).fingerprint == build_import_plan([ENTRY], {}).fingerprint


def entry(**answers: str) -> Entry:
    return Entry(2, {"short_name": "ООО «Ромашка»", "inn": INN} | answers)


def test_what_a_list_leaves_out_is_guessed_from_the_name_or_empty():
    card = details_from_entry(entry())
    assert (card.full_name, card.legal_form, card.cluster_role) == ("ООО «Ромашка»", "ooo", "")
    assert details_from_entry(entry(short_name="Ромашка")).legal_form == "other"
    assert details_from_entry(entry(inn="549900000018")).legal_form == "ip"


@pytest.mark.parametrize(
    ("name", "form"),
    [
        ("АО «Обской медтехнопарк»", "nao"),
        ("Мединститут (ФГБОУ ВО)", "fgbou"),
        ("Министерство здравоохранения", "authority"),
        ("Ромашка", ""),
    ],
)
def test_a_name_tells_the_legal_form(name: str, form: str):
    assert find_legal_form(name) == form


def test_an_authority_observes_unless_the_list_says_otherwise():
    ministry = entry(short_name="Министерство здравоохранения")
    assert ministry.is_observer
    assert not entry(short_name="Министерство здравоохранения", votes="votes").is_observer
    assert not entry().is_observer
    assert entry(votes="observes").is_observer


def test_a_second_row_may_add_people_and_must_not_contradict():
    first = entry(name="Анна", phone="+73830000001")
    second = merge_entries(first, Entry(3, {"inn": INN, "name": "Борис"}))
    assert second is not None
    assert [person["name"] for person in second.contacts] == ["Анна", "Борис"]
    assert merge_entries(first, Entry(3, {"inn": INN, "ogrn": "1"})) is None
