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
    Difference,
    Entry,
    Plan,
    joined,
    legal_form_in,
    particulars_of,
    planned,
    renewed_by,
)

INN = "5499000018"
ENTRY = Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN, "address": "Омск"})
PARTICIPANT = Organisation(
    7, particulars_of(ENTRY), votes=True, status=OrganisationStatus.CONFIRMED
)


def person(name: str, basis: Basis = Basis.CONTACT, **told: str) -> Representative:
    source = "" if basis is Basis.HEAD else "из списка"
    said = {"position": "", "phone": "", "email": "", "source": source} | told
    return Representative(
        1, 7, 3, "ref", name, "ru", **said, authority=Authority(basis), is_voting=False
    )


def plan(entry: Entry, *people: Representative, of: Organisation = PARTICIPANT) -> Plan:
    return planned([entry], {INN: (of, people)})


def differences(entry: Entry, *people: Representative) -> tuple[Difference, ...]:
    found = plan(entry, *people)
    return found.renewed[0].differences if found.renewed else ()


def saying(**answers: str) -> Entry:
    return replace(ENTRY, answers={**ENTRY.answers, **answers})


def test_an_organisation_is_new_once():
    assert planned([ENTRY], {}) == Plan(new=(ENTRY,))
    assert plan(ENTRY) == Plan(same=1)


def test_quotes_and_spaces_make_no_difference_and_words_do():
    assert differences(saying(short_name='ООО "Елка"', address="  омск ")) == ()
    assert differences(saying(address="Томск")) == (Difference("address", "Омск", "Томск"),)


def test_what_a_list_leaves_out_is_no_difference():
    assert differences(Entry(2, {"short_name": "ООО «Ёлка»", "inn": INN})) == ()


def test_a_short_name_that_was_made_of_the_full_one_changes_nothing():
    assert differences(replace(saying(short_name="Другое"), is_guessed=True)) == ()


def test_only_what_differs_changes_on_the_card():
    [renewal] = plan(saying(address="Томск")).renewed
    assert renewed_by(renewal) == replace(PARTICIPANT.particulars, address="Томск")


def test_who_takes_no_part_any_more_is_not_brought_back():
    out = replace(PARTICIPANT, status=OrganisationStatus.EXCLUDED)
    assert plan(saying(address="Томск"), of=out) == Plan(out=("ООО «Ёлка»",))


def test_a_contact_is_added_or_corrected():
    anna = saying(name="Анна", phone="+73830000001")
    assert differences(anna) == (Difference("name", "", "Анна"),)
    renamed = (Difference("name", "Ана", "Анна"),)
    assert differences(anna, person("Ана", phone="+73830000001")) == renamed
    assert differences(anna, person("анна", phone="+73830000001")) == ()
    corrected = (Difference("phone", "+73830000002", "+73830000001"),)
    assert differences(anna, person("Анна", phone="+73830000002")) == corrected


def test_whoever_came_by_themselves_keeps_their_name():
    anna = saying(name="Анна")
    assert differences(anna, person("Борис", source="")) == (Difference("name", "", "Анна"),)


def test_several_contacts_rename_nobody():
    both = replace(saying(name="Анна"), more=({"name": "Борис"},))
    assert differences(both, person("Вера")) == (
        Difference("name", "", "Анна"),
        Difference("name", "", "Борис"),
    )


def test_a_telephone_of_a_representative_differs_too_and_says_whose_it_is():
    anna = saying(name="Анна", phone="+73830000001")
    differs = (Difference("phone", "+73830000002", "+73830000001", whose="Анна"),)
    assert differences(anna, person("Анна", Basis.HEAD, phone="+73830000002")) == differs


def test_a_telephone_without_a_name_is_of_whoever_stands_on_the_card():
    phone = saying(phone="+73830000001")
    added = (Difference("phone", "", "+73830000001"),)
    assert differences(phone) == added
    assert differences(phone, person("Анна")) == added
    assert differences(phone, person("Анна", Basis.HEAD)) == (
        Difference("phone", "", "+73830000001", whose="Анна"),
    )


def test_another_plan_has_another_mark():
    marks = {plan(ENTRY).mark, plan(saying(address="Томск")).mark, planned([ENTRY], {}).mark}
    assert len(marks) == 3
    assert planned([ENTRY], {}).mark == planned([ENTRY], {}).mark


def entry(**answers: str) -> Entry:
    return Entry(2, {"short_name": "ООО «Ромашка»", "inn": INN} | answers)


def test_what_a_list_leaves_out_is_guessed_from_the_name_or_empty():
    card = particulars_of(entry())
    assert (card.full_name, card.legal_form, card.cluster_role) == ("ООО «Ромашка»", "ooo", "")
    assert particulars_of(entry(short_name="Ромашка")).legal_form == "other"
    assert particulars_of(entry(inn="549900000018")).legal_form == "ip"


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
    assert legal_form_in(name) == form


def test_an_authority_observes_unless_the_list_says_otherwise():
    ministry = entry(short_name="Министерство здравоохранения")
    assert ministry.observes
    assert not entry(short_name="Министерство здравоохранения", votes="votes").observes
    assert not entry().observes
    assert entry(votes="observes").observes


def test_a_second_row_may_add_people_and_must_not_contradict():
    first = entry(name="Анна", phone="+73830000001")
    second = joined(first, Entry(3, {"inn": INN, "name": "Борис"}))
    assert second is not None
    assert [person["name"] for person in second.contacts] == ["Анна", "Борис"]
    assert joined(first, Entry(3, {"inn": INN, "ogrn": "1"})) is None
