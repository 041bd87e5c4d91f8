"""What importing a list would add, complete and leave alone."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.features.people.models import (
    Listing,
    ListingRole,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.plugins.spreadsheet_import.models import EndedListing, Entry, ImportTask, Note, NoteKind
from bot.plugins.spreadsheet_import.rules import (
    Holder,
    Plan,
    Register,
    filter_open_tasks,
    plan_import,
)
from tests.unit.features.people.test_organisations import INN, OTHER_INN

OFFICE = "office@example.org"
LAD = Organisation(
    1, OrganisationDetails(short_name="ООО «Лад»", full_name="ООО «Лад»"), OrganisationStatus.VOTES
)
ORLOVA = Listing(
    1,
    1,
    1,
    "Орлова Анна",
    "ru",
    ListingRole.MAIN,
    None,
    None,
    OFFICE,
    None,
    None,
    datetime(2026, 1, 1, tzinfo=UTC),
    has_signed_in=False,
    channel="email",
)
KNOWN = Register([LAD], {1: [ORLOVA]}, holders={OFFICE: Holder("Орлова Анна")})
NOBODY = Register()


def plan(*rows: dict[str, str], register: Register = NOBODY, **answers: bool) -> Plan:
    entries = [Entry(number, values) for number, values in enumerate(rows, 1)]
    return plan_import(entries, register, {OFFICE: answers["shared"]} if answers else {})


def row(organisation: str = "Лад", **values: str) -> dict[str, str]:
    return {"short_name": organisation, **values}


def people(result: Plan, index: int = 0) -> list[tuple[object, ...]]:
    return [(p.details.name, p.role, p.details.email) for p in result.organisations[index].people]


def notes(result: Plan) -> list[tuple[str, str]]:
    return [(note.key, note.column) for each in result.organisations for _, note in each.notes]


def test_rows_of_one_organisation_make_one_with_one_main_representative() -> None:
    result = plan(
        row(phone="+79130000000"),
        row(phone="+79130000000"),
        row(name="Орлова Анна"),
        row("ООО «Лад»", inn=INN, name="Ким Олег"),
    )
    assert [each.organisation.details.inn for each in result.new] == [INN]
    assert [role for _, role, _ in people(result)] == ["contact", "main", "representative"]
    assert result.new_people_count == 3


def test_an_authority_observes_unless_the_list_says_otherwise() -> None:
    result = plan(
        row("А", cluster_role="authority"), row("Б", cluster_role="authority", status="votes")
    )
    assert [each.organisation.status for each in result.new] == ["observes", "votes"]


def test_the_same_list_again_changes_nothing() -> None:
    result = plan(row(name="Анна Орлова", email=OFFICE), register=KNOWN)
    assert (len(result.unchanged), result.completed, result.questions) == (1, [], [])


def test_missing_values_are_filled_and_others_are_kept() -> None:
    changed = row(
        inn=INN, status="observes", name="Орлова Анна", email="new@example.org", position="Директор"
    )
    result = plan(changed, register=KNOWN)
    [lad] = result.completed
    assert (lad.filled, lad.people[0].filled) == (["inn"], ["position"])
    assert people(result) == [("Орлова Анна", "main", OFFICE)]
    assert notes(result) == [("kept", "status"), ("kept", "email")]
    assert result.fingerprint != plan(row(inn=INN), register=KNOWN).fingerprint


def test_somebody_who_has_joined_is_given_no_address() -> None:
    joined = Register([LAD], {1: [replace(ORLOVA, email=None, has_signed_in=True)]})
    result = plan(row(name="Орлова Анна", email=OFFICE), register=joined)
    assert people(result) == [("Орлова Анна", "main", None)]
    assert notes(result) == [("address-not-added", "")]


def test_a_second_main_representative_becomes_an_ordinary_one() -> None:
    assert people(plan(row(name="Ким Олег", role="main"), register=KNOWN))[1][1] == "representative"


def test_what_was_removed_does_not_come_back() -> None:
    former = Register([replace(LAD, status=OrganisationStatus.FORMER)])
    assert [note.key for _, note in plan(row(), register=former).skipped] == ["former"]
    ended = Register([LAD], ended=[EndedListing(1, "Ким Олег", None)])
    assert people(plan(row(name="Ким Олег"), register=ended)) == []


def test_a_merged_duplicate_stands_for_the_organisation_that_remained() -> None:
    details = OrganisationDetails(short_name="Ладъ", full_name="Ладъ")
    duplicate = Organisation(2, details, OrganisationStatus.FORMER, merged_into_id=1)
    result = plan(row("Ладъ"), register=Register([LAD, duplicate]))
    assert [each.stored for each in result.unchanged] == [LAD]


def test_rows_without_a_name_or_with_a_copied_number_are_skipped() -> None:
    result = plan({"name": "Ким Олег"}, row(inn=INN), row("Луч", inn=INN))
    assert [(number, note.key) for number, note in result.skipped] == [
        (1, "no-name"),
        (3, "repeated"),
    ]


@pytest.mark.parametrize(("name", "is_shared"), [("Ким Олег", True), ("Орлова А.", False)])
def test_a_second_name_at_an_address_is_asked_about(name: str, is_shared: bool) -> None:
    result = plan(row("Луч", name=name, email=OFFICE), register=KNOWN)
    [question] = result.questions
    assert (question.names, question.is_shared) == (["Орлова Анна", name], is_shared)
    assert result.new[0].people[0].is_shared_mailbox == is_shared


def test_the_same_person_keeps_the_first_name() -> None:
    rows = (row(name="Орлова Анна", email=OFFICE), row(name="Ким Олег", email=OFFICE))
    result = plan(*rows, row("Луч", name="Ким Олег", email=OFFICE), shared=False)
    assert people(result) == people(result, 1) == [("Орлова Анна", "main", OFFICE)]


def test_an_organisers_address_is_never_shared() -> None:
    register = Register(holders={OFFICE: Holder("Орлова Анна", is_organiser=True)})
    result = plan(row(name="Ким Олег", email=OFFICE), register=register)
    assert people(result) == [("Ким Олег", "main", None)]


@pytest.mark.parametrize(
    ("name", "is_authority"),
    [
        ("Минпромторг НСО", True),
        ("МИНОБРНАУКИ", True),
        ("Новосибирский Минздрав", True),
        ("мэрия г. Бердска", True),
        ("Росздравнадзор", True),
        ("ООО «Минпромторг-сервис»", False),
        ("НИИТО Минздрава России", False),
        ("Минерал", False),
    ],
)
def test_a_name_gives_a_legal_form_but_no_role_or_status(name: str, is_authority: bool) -> None:
    result = plan(row(name))
    added = result.new[0].organisation
    assert (added.details.legal_form == "authority") is is_authority
    assert added.details.cluster_role is None
    assert bool(result.unanswered_statuses) is is_authority
    assert added.votes is not is_authority


def unread(column: str, **values: str) -> Note:
    return Note(NoteKind.INVALID, column, {"cell": "?", **values})


@pytest.mark.parametrize(
    ("task", "is_open"),
    [
        (ImportTask(2, unread("inn"), 1), True),
        (ImportTask(2, unread("full_name"), 1), True),
        (ImportTask(2, unread("short_name"), 1), False),
        (ImportTask(2, unread("inn"), 9), False),
        (ImportTask(2, unread("status"), 1), False),
        (ImportTask(2, unread("role"), 1), True),
        (ImportTask(2, unread("phone"), 1, person_id=1), True),
        (ImportTask(2, unread("email"), 1, person_id=1), False),
        (ImportTask(2, unread("phone"), 1, person_id=9), False),
        (ImportTask(2, unread("email", had="1"), 1), True),
        (ImportTask(2, unread("email", had="0"), 1), False),
        (ImportTask(2, unread("")), True),
        (ImportTask(2, unread("", email=OFFICE)), False),
        (ImportTask(2, unread("", inn=INN)), True),
        (ImportTask(2, unread(""), 2, other_id=1), True),
        (ImportTask(2, unread(""), 1, other_id=2), False),
    ],
)
def test_a_task_lasts_until_the_card_is_mended(task: ImportTask, is_open: bool) -> None:
    organisations = {1: LAD, 2: replace(LAD, id=2, status=OrganisationStatus.OBSERVES)}
    assert bool(filter_open_tasks([task], organisations, {1: [ORLOVA]})) == is_open


@pytest.mark.parametrize(
    ("answer", "statuses"),
    [(None, ["votes", "observes"]), (True, ["votes"]), (False, ["votes"] * 2)],
)
def test_two_rows_of_a_list_may_be_one_organisation(
    answer: bool | None, statuses: list[str]
) -> None:
    rows = [
        row("Институт травматологии"),
        row("НИИТО", name="Ким Олег"),
        row("НИИТО", name="Ли Ян"),
    ]
    entries = [Entry(number, values) for number, values in enumerate(rows, 1)]
    [question] = plan_import(entries, Register(), {}).sameness_questions
    answers = {} if answer is None else {str(question.digest): answer}
    result = plan_import(entries, Register(), {}, answers)
    assert [each.organisation.status for each in result.new] == statuses
    assert result.new_people_count == 2


def test_the_same_person_under_another_name_gets_no_second_vote_unasked() -> None:
    result = plan(row("Заря", name="Орлова Анна", email=OFFICE, status="votes"), register=KNOWN)
    assert [each.organisation.status for each in result.new] == ["observes"]


def test_a_known_organisation_keeps_its_own_number_whatever_the_order_of_rows() -> None:
    result = plan(row("НПО Лад", inn=OTHER_INN), row(inn=INN), register=KNOWN)
    assert [each.organisation.details.inn for each in result.organisations] == [OTHER_INN, INN]
    assert (len(result.new), result.sameness_questions) == (1, [])


def test_what_many_rows_share_says_nothing() -> None:
    rows = [row(f"Завод {n}", email=f"a{n}@park.ru", phone="+73830000001") for n in range(1000)]
    result = plan(*rows)
    assert (len(result.new), result.sameness_questions) == (1000, [])
