"""Comparing an imported spreadsheet with the registered organisations."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.people.models import Authority, Basis, Organisation, OrganisationStatus, Listing
from bot.people.spreadsheets.rules import (
    Entry,
    FieldChange,
    FormerPerson,
    ImportPlan,
    Layout,
    build_import_plan,
    details_from_entry,
    merge_repeated_entries,
    updated_details,
)

INN = "5499000018"
ENTRY = Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN, "address": "Омск"})
PARTICIPANT = Organisation(
    7, details_from_entry(ENTRY), votes=True, status=OrganisationStatus.CONFIRMED
)


def make_representative(
    name: str | None, basis: Basis = Basis.CONTACT, **overrides: str
) -> Listing:
    source = "" if basis is Basis.HEAD else "из списка"
    values = {"position": "", "phone": "", "email": "", "source": source} | overrides
    return Listing(
        1, 7, 3, "ref", name, "ru", **values, authority=Authority(basis), is_voting=False
    )


def plan_for_entry(
    entry: Entry, *people: Listing, organisation: Organisation = PARTICIPANT
) -> ImportPlan:
    return build_import_plan([entry], [(organisation, people)])


def differences_for(entry: Entry, *people: Listing) -> tuple[FieldChange, ...]:
    result = plan_for_entry(entry, *people)
    return result.updates[0].changes if result.updates else ()


def entry_with(**answers: str) -> Entry:
    return replace(ENTRY, answers={**ENTRY.answers, **answers})


def test_organisation_is_new_only_if_its_inn_is_unknown():
    assert build_import_plan([ENTRY], []) == ImportPlan(new=(ENTRY,))
    assert plan_for_entry(ENTRY) == ImportPlan(unchanged_count=1)


def test_comparison_ignores_quotes_case_and_spaces():
    assert differences_for(entry_with(short_name='ООО "Елка"', address="  омск ")) == ()
    assert differences_for(entry_with(address="Томск")) == (
        FieldChange("address", "Омск", "Томск"),
    )


def test_omitted_field_is_not_a_difference():
    assert differences_for(Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN})) == ()


def test_inferred_short_name_is_not_a_difference():
    assert differences_for(replace(entry_with(short_name="Другое"), is_guessed=True)) == ()


def test_only_differing_fields_are_updated():
    [update] = plan_for_entry(entry_with(address="Томск")).updates
    assert updated_details(update) == replace(PARTICIPANT.details, address="Томск")


def test_dismissed_person_is_recognised_with_the_surname_first():
    dismissed = FormerPerson(PARTICIPANT.id, "Иван Петров", None, is_erased=False)
    plan = build_import_plan([entry_with(name="Петров Иван")], [(PARTICIPANT, [])], [dismissed])
    assert plan.updates == ()
    assert plan.skipped_contacts == ((PARTICIPANT.name, {"name": "Петров Иван"}),)


def test_present_person_is_recognised_with_the_surname_first():
    for basis in (Basis.CONTACT, Basis.HEAD):
        person = make_representative("Иван Петров", basis)
        assert differences_for(entry_with(name="Петров Иван"), person) == ()
        changes = differences_for(entry_with(name="Петров Иван", position="Инженер"), person)
        assert [change.column for change in changes] == ["position"]


@pytest.mark.parametrize(
    ("stored", "name", "is_skipped"),
    [
        ("Иванов А. П.", "А.П. Иванов", True),
        ("Иван Ильич Петров", "Петров Иван Ильич", True),
        ("Иванов А. П.", "Иванов АП", True),
        ("Иванов Пётр Сергеевич", "Иванов П.С.", True),
        ("Зуев Лев Львович", "Лев Зуев", True),
        ("Зуев Лев", "ЗУЕВ ЛЕВ ЛЬВОВИЧ", True),
        ("Ли Ян", "ЯН ЛИ", True),
        ("Иванов Пётр Сергеевич", "Иванов Сергей Петрович", False),
        ("Иванов Пётр", "Иванова П.", False),
        ("Иванов А.", "Ильин А.", False),
        ("Иванов А. П.", "Иванов П. А.", False),
        ("Иванов Ал. Ан.", "Иванов Ан. Ал.", False),
        ("Smith John Paul", "Smith Paul John", False),
    ],
)
def test_dismissed_person_is_recognised_by_a_compatible_name(
    stored: str, name: str, is_skipped: bool
):
    dismissed = FormerPerson(PARTICIPANT.id, stored, None, is_erased=False)
    plan = build_import_plan([entry_with(name=name)], [(PARTICIPANT, [])], [dismissed])
    assert bool(plan.skipped_contacts) == is_skipped


DIRECTOR = {"name": "Ким Олег Юрьевич", "position": "Директор", "phone": "1", "email": "a@kim.ru"}
INTERN = {"name": "Олег Юрьевич Ким", "position": "Стажёр", "phone": "2", "email": "b@kim.ru"}


@pytest.mark.parametrize(
    ("rows", "changed"),
    [
        ([DIRECTOR | {"name": "Ким О.Ю."}], []),
        ([{"name": "Олег Ким"}], []),
        ([DIRECTOR | {"name": "Ким О.", "phone": "2"}], [("1", "2")]),
        ([INTERN], [("", INTERN["name"])]),
        ([INTERN | {"phone": "1"}, DIRECTOR], [("", INTERN["name"])]),
        ([{"name": "Ким О.", "phone": "2"}], [("", "Ким О.")]),
        ([INTERN | {"name": "Ким О.", "phone": "1"}], [("", "Ким О.")]),
        ([DIRECTOR | {"name": "Ким Юрий Олегович"}], [("", "Ким Юрий Олегович")]),
        ([DIRECTOR | {"phone": "2"}, DIRECTOR | {"phone": "3"}], [("", DIRECTOR["name"])] * 2),
    ],
)
def test_only_a_clear_match_changes_a_representative(
    rows: list[dict[str, str]], changed: list[tuple[str, str]]
):
    director = make_representative(basis=Basis.HEAD, **DIRECTOR)
    changes = differences_for(replace(ENTRY, more=tuple(rows)), director)
    assert [(change.before, change.after) for change in changes] == changed


def test_contact_keeps_the_fuller_name():
    contact = make_representative("Белов Иван", phone="1", position="Директор")
    assert differences_for(entry_with(name="Белов И."), contact) == ()
    assert differences_for(entry_with(name="Белов И. И."), contact) == ()
    assert differences_for(entry_with(name="Иван Ильич Белов"), contact) == (
        FieldChange("name", "Белов Иван", "Иван Ильич Белов"),
    )


def test_dismissed_namesake_does_not_overwrite_a_contact():
    dismissed = FormerPerson(PARTICIPANT.id, "Ким О.", "a@kim.ru", is_erased=False)
    namesake = make_representative("Ким О.", email="b@kim.ru")
    entry = entry_with(name="Ким О.", email="a@kim.ru")
    assert build_import_plan([entry], [(PARTICIPANT, [namesake])], [dismissed]).updates == ()


def test_only_contact_is_not_overwritten_by_a_namesake():
    contact = make_representative(**DIRECTOR)
    assert differences_for(entry_with(**INTERN), contact) == (
        FieldChange("name", "", INTERN["name"]),
    )


def test_misspelt_representative_does_not_replace_a_colleague():
    people = make_representative("Орлова Наталья", Basis.HEAD), make_representative("Ким Олег")
    assert differences_for(entry_with(name="Орлова Наталия"), *people) == (
        FieldChange("name", "", "Орлова Наталия"),
    )


@pytest.mark.parametrize(
    "former",
    [
        FormerPerson(PARTICIPANT.id, None, None, is_erased=True),
        FormerPerson(PARTICIPANT.id, "Ли Ян", "a@kim.ru", is_erased=False),
    ],
)
def test_former_person_does_not_return_as_an_update_of_a_nameless_contact(former: FormerPerson):
    reception = make_representative(None, phone="1")
    plan = build_import_plan([entry_with(**DIRECTOR)], [(PARTICIPANT, [reception])], [former])
    assert (plan.updates, len(plan.skipped_contacts)) == ((), 1)


NAMES = st.sampled_from(["Ким", "Ким О.", "Ким ОЮ", "Олег Ким", "Ким Олег", "Ким Осип", "Ли Ян"])
CONTACTS = st.fixed_dictionaries(
    {},
    optional={"name": NAMES} | dict.fromkeys(("position", "phone", "email"), st.sampled_from("12")),
).filter(bool)


def people_after_import(
    rows: list[dict[str, str]], people: list[Listing], former: list[FormerPerson]
) -> list[Listing]:
    plan = build_import_plan([replace(ENTRY, more=tuple(rows))], [(PARTICIPANT, people)], former)
    after = {person.id: person for person in people}
    for update in plan.updates[0].contacts if plan.updates else ():
        person = update.person or replace(make_representative(None), id=max([0, *after]) + 1)
        after[person.id] = replace(person, **update.values)
    return list(after.values())


@given(
    rows=st.lists(CONTACTS, max_size=4, unique_by=lambda row: frozenset(row.items())),
    known=st.lists(st.tuples(CONTACTS, st.sampled_from([Basis.CONTACT, Basis.HEAD])), max_size=3),
    dismissed=st.lists(NAMES, max_size=1),
    data=st.data(),
)
def test_import_is_idempotent_and_ignores_the_order_of_rows(rows, known, dismissed, data):
    people = [
        replace(make_representative(None, basis), id=number, **fields)
        for number, (fields, basis) in enumerate(known)
    ]
    former = [FormerPerson(PARTICIPANT.id, name, None, is_erased=False) for name in dismissed]
    after = people_after_import(rows, people, former)
    assert people_after_import(rows, after, former) == after
    reordered = people_after_import(data.draw(st.permutations(rows)), people, former)
    assert reordered[: len(people)] == after[: len(people)]
    assert Counter(replace(person, id=0) for person in reordered) == Counter(
        replace(person, id=0) for person in after
    )


def test_import_does_not_readmit_a_former_participant():
    excluded = replace(PARTICIPANT, status=OrganisationStatus.EXCLUDED)
    assert plan_for_entry(entry_with(address="Томск"), organisation=excluded) == ImportPlan(
        inactive_names=("ООО «Ёлка»",)
    )


def test_a_contact_is_added_or_corrected():
    anna = entry_with(name="Анна", phone="+73830000001")
    assert differences_for(anna) == (FieldChange("name", "", "Анна"),)
    renamed = (FieldChange("name", "Ана", "Анна"),)
    assert differences_for(anna, make_representative("Ана", phone="+73830000001")) == renamed
    assert differences_for(anna, make_representative("анна", phone="+73830000001")) == ()
    corrected = (FieldChange("phone", "+73830000002", "+73830000001"),)
    assert differences_for(anna, make_representative("Анна", phone="+73830000002")) == corrected


def test_self_registered_person_is_not_renamed():
    anna = entry_with(name="Анна")
    assert differences_for(anna, make_representative("Борис", source="")) == (
        FieldChange("name", "", "Анна"),
    )


def test_several_contacts_are_added_without_renaming_anyone():
    both = replace(entry_with(name="Анна"), more=({"name": "Борис"},))
    assert differences_for(both, make_representative("Вера")) == (
        FieldChange("name", "", "Анна"),
        FieldChange("name", "", "Борис"),
    )


def test_changed_phone_of_a_representative_names_its_owner():
    anna = entry_with(name="Анна", phone="+73830000001")
    expected = (FieldChange("phone", "+73830000002", "+73830000001", representative_name="Анна"),)
    assert (
        differences_for(anna, make_representative("Анна", Basis.HEAD, phone="+73830000002"))
        == expected
    )


def test_phone_without_a_name_does_not_change_a_named_person():
    phone = entry_with(phone="+73830000001")
    added = (FieldChange("phone", "", "+73830000001"),)
    assert differences_for(phone) == added
    assert differences_for(phone, make_representative("Анна")) == added
    assert differences_for(phone, make_representative("Анна", Basis.HEAD)) == added


def test_different_import_plans_have_different_checksums():
    checksums = {
        plan_for_entry(ENTRY).fingerprint,
        plan_for_entry(entry_with(address="Томск")).fingerprint,
        build_import_plan([ENTRY], []).fingerprint,
    }
    assert len(checksums) == 3
    assert build_import_plan([ENTRY], []).fingerprint == build_import_plan([ENTRY], []).fingerprint


def make_entry(**answers: str) -> Entry:
    return Entry(2, {"short_name": "ООО «Ромашка»", "inn": INN} | answers)


def test_omitted_fields_are_inferred_or_left_empty():
    card = details_from_entry(make_entry())
    assert (card.full_name, card.legal_form, card.cluster_role) == ("ООО «Ромашка»", "ooo", None)
    assert details_from_entry(make_entry(short_name="Ромашка")).legal_form is None
    assert details_from_entry(make_entry(inn="549900000018")).legal_form == "ip"


def test_public_authority_is_an_observer_by_default():
    ministry = make_entry(short_name="Министерство здравоохранения")
    assert ministry.is_observer
    assert not make_entry(legal_form="authority", votes="votes").is_observer
    assert not make_entry().is_observer
    assert make_entry(votes="observes").is_observer


def test_a_second_row_may_add_people_and_must_not_contradict():
    first = Entry(1, {"short_name": 'ООО "Ромашка"', "name": "Анна", "address": "Омск"})
    conflicting = replace(make_entry(address="Томск"), row=3)
    [entry], [merge], [error] = merge_repeated_entries(
        [first, make_entry(name="Борис"), conflicting]
    )
    assert [person["name"] for person in entry.contacts] == ["Анна", "Борис"]
    assert (entry.inn, entry.answers["address"], error.row) == (INN, "Омск", 3)
    assert (merge.row, merge.details) == (2, {"row": 1})


def test_names_are_matched_only_if_one_side_has_no_inn():
    name_only = Entry(2, {"short_name": 'ооо "елка"'})
    assert plan_for_entry(name_only) == ImportPlan(unchanged_count=1)
    assert plan_for_entry(entry_with(inn="5499000025")).new
    stored = replace(PARTICIPANT, details=details_from_entry(name_only))
    [update] = plan_for_entry(ENTRY, organisation=stored).updates
    assert updated_details(update).inn == INN


def test_ambiguous_names_change_nothing():
    name_only = Entry(2, {"short_name": ENTRY.name})
    namesake = replace(PARTICIPANT, id=8, details=details_from_entry(name_only))
    plan = build_import_plan([name_only], [(PARTICIPANT, []), (namesake, [])])
    assert plan == ImportPlan(ambiguous_names=(ENTRY.name,))
    plan = build_import_plan([ENTRY, entry_with(inn="5499000025")], [(namesake, [])])
    assert plan == ImportPlan(ambiguous_names=(ENTRY.name, ENTRY.name))


def test_a_correction_moves_a_meaning_or_leaves_a_column_out():
    layout = Layout(columns=((2, "short_name"), (3, None)))
    assert layout.override({1: "short_name", 3: "phone", 4: "inn"}) == {2: "short_name", 4: "inn"}


def test_name_is_matched_despite_spacing_and_the_place_of_the_legal_form():
    for name in ("ООО«Ёлка»", "Ёлка, ООО"):
        assert plan_for_entry(Entry(2, {"short_name": name})) == ImportPlan(unchanged_count=1)
    assert plan_for_entry(Entry(2, {"short_name": "АО «Ёлка»"})).new


def test_stated_legal_form_wins_over_the_one_in_the_name():
    entry = Entry(1, {"short_name": "ООО «Лад»", "legal_form": "fund"})
    assert details_from_entry(entry).legal_form == "fund"


def test_full_name_copied_from_the_short_one_is_corrected_with_it():
    corrected = entry_with(short_name="ООО «Ель»")
    [update] = plan_for_entry(corrected).updates
    assert updated_details(update) == details_from_entry(corrected)
    named = replace(PARTICIPANT, details=replace(PARTICIPANT.details, full_name="Общество «Ёлка»"))
    [update] = plan_for_entry(corrected, organisation=named).updates
    assert updated_details(update).full_name == "Общество «Ёлка»"
