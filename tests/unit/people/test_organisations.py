"""Rules of corrections: who may make them, and that no other line is touched."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import UTC, date, datetime

import pytest

from bot.people.organisations.cluster_roles import CLUSTER_ROLES
from bot.people.organisations.rules import (
    LEGAL_FORMS,
    Amendment,
    Authority,
    Basis,
    MembershipChange,
    MembershipEvent,
    OrganisationDetails,
    OrganisationField,
    Representative,
    authorise_editor,
    check_amendment_current,
    check_amendment_pending,
    check_can_hand_over,
    classify_changes,
    get_field_value,
    has_vote_by_default,
    is_authority_valid,
    normalise_name,
    with_field_value,
)
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, 3, tzinfo=UTC)
CARD = OrganisationDetails(**{name: name for name in OrganisationDetails.__dataclass_fields__})

CHAIR = Representative(
    id=1,
    organisation_id=5,
    person_id=10,
    ref="p-chair",
    name="Образцова Ольга",
    language="ru",
    position="Директор",
    phone="+73830000001",
    email="org01@example.org",
    authority=Authority(Basis.HEAD),
    is_voting=True,
)
ASKED = Amendment(1, 1, OrganisationField.INN, "inn", "new", 7, "Анна", NOW, "", None, None, "")


def person(number: int, basis: Basis = Basis.HEAD) -> Representative:
    said = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")
    return Representative(number, 1, number, **said, authority=Authority(basis), is_voting=False)


def test_the_own_people_and_organisers_correct_a_card():
    assert authorise_editor([person(1)], 1, is_organiser=False) is False
    assert authorise_editor([person(1)], 1, is_organiser=True) is False
    assert authorise_editor([person(1)], 2, is_organiser=True) is True


def test_strangers_and_contacts_do_not():
    with pytest.raises(Refusal, match="organisation-none"):
        authorise_editor([person(1)], 2, is_organiser=False)
    with pytest.raises(Refusal, match="organisation-contact-only"):
        authorise_editor([person(1, Basis.CONTACT)], 1, is_organiser=False)


@pytest.mark.parametrize("field", OrganisationField)
def test_one_line_changes_and_every_other_stays(field: OrganisationField):
    after = with_field_value(CARD, field, "new")
    assert get_field_value(after, field) == "new"
    assert asdict(after) == {**asdict(CARD), str(field): "new"}


def test_what_is_settled_or_was_overtaken_is_not_accepted():
    check_amendment_pending(ASKED)
    check_amendment_current(ASKED, CARD)
    with pytest.raises(Refusal, match="amendment-settled"):
        check_amendment_pending(replace(ASKED, settled_at=NOW))
    with pytest.raises(Refusal, match="amendment-overtaken"):
        check_amendment_current(ASKED, with_field_value(CARD, OrganisationField.INN, "other"))


COLLEAGUE = replace(CHAIR, id=2, person_id=11, ref="p-colleague", is_voting=False)
TEAM = [CHAIR, COLLEAGUE]


def test_authorities_observe_and_all_others_vote():
    assert [role for role in CLUSTER_ROLES if not has_vote_by_default(role)] == ["authority"]


def test_each_role_and_legal_form_is_named_once():
    assert len(set(CLUSTER_ROLES)) == len(CLUSTER_ROLES)
    assert len(set(LEGAL_FORMS)) == len(LEGAL_FORMS)


def test_a_power_of_attorney_holds_to_the_end_of_its_last_day():
    proxy = Authority(Basis.PROXY, "14", date(2016, 6, 20), date(2016, 12, 31))

    assert is_authority_valid(proxy, date(2016, 12, 31))
    assert not is_authority_valid(proxy, date(2017, 1, 1))


def test_a_head_acts_without_term():
    assert is_authority_valid(Authority(Basis.HEAD), date(2099, 1, 1))


def test_the_vote_is_handed_to_a_colleague():
    assert check_can_hand_over(TEAM, from_person_id=10, to_representative_id=2) == COLLEAGUE


@pytest.mark.parametrize("person_id", [11, 99])
def test_only_who_holds_the_vote_may_hand_it_over(person_id: int):
    with pytest.raises(Refusal, match="organisation-vote-not-yours"):
        check_can_hand_over(TEAM, from_person_id=person_id, to_representative_id=2)


@pytest.mark.parametrize("to", [1, 99])
def test_the_vote_goes_neither_to_oneself_nor_to_a_stranger(to: int):
    with pytest.raises(Refusal, match="organisation-no-such-colleague"):
        check_can_hand_over(TEAM, from_person_id=10, to_representative_id=to)


@pytest.mark.parametrize(
    ("name", "known_as"),
    [
        ("ООО «Ромашка»", "ромашка"),
        ('ооо "РОМАШКА"', "ромашка"),
        ("Ромашка, АО", "ромашка"),
        ("АО «НПО „Медлуч“»", "нпо медлуч"),
        ("ООО «Ёлка-2»", "елка 2"),
        ("Ob-Implant LLC", "ob implant"),
        ("ООО", "ооо"),
        ("Аооо", "аооо"),
        ("—", ""),
    ],
)
def test_names_are_compared_without_quotes_case_and_legal_form(name: str, known_as: str):
    assert normalise_name(name) == known_as


def test_the_history_tells_a_first_coming_from_a_return():
    happened = ["confirmed", "votes", "suspended", "confirmed", "excluded", "votes", "confirmed"]
    at = datetime(2026, 3, 2, tzinfo=UTC)
    changes = [MembershipChange(at, MembershipEvent(each), "") for each in happened]
    assert [turn for _, turn in classify_changes(changes, has_vote=True)] == [
        "observes",
        "votes",
        "suspended",
        "resumed",
        "excluded",
        "votes",
        "readmitted",
    ]
    assert [turn for _, turn in classify_changes(changes[:1], has_vote=True)] == ["came"]
    assert [turn for _, turn in classify_changes(changes[:1], has_vote=False)] == ["observes"]
