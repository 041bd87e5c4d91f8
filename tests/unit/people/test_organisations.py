"""Organisation cards: amendments, authority, vote handover and history."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import UTC, date, datetime

import pytest

from bot.people.organisations.rules import (
    CLUSTER_ROLES,
    LEGAL_FORMS,
    Amendment,
    Authority,
    Basis,
    MembershipChange,
    MembershipEvent,
    OrganisationDetails,
    OrganisationField,
    Representative,
    check_amendment_current,
    check_amendment_pending,
    classify_changes,
    get_field_value,
    has_vote_by_default,
    is_identified_by,
    normalise_name,
    with_field_value,
)
from bot.people.powers_of_attorney.rules import is_authority_valid
from bot.people.representatives.rules import check_can_hand_over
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
AMENDMENT = Amendment(1, 1, OrganisationField.INN, "inn", "new", 7, "Анна", NOW, "", None, None, "")


def make_representative(number: int, basis: Basis = Basis.HEAD) -> Representative:
    blank_fields = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")
    return Representative(
        number, 1, number, **blank_fields, authority=Authority(basis), is_voting=False
    )


@pytest.mark.parametrize("field", OrganisationField)
def test_editing_a_field_leaves_the_others_unchanged(field: OrganisationField):
    after = with_field_value(CARD, field, "new")
    assert get_field_value(after, field) == "new"
    assert asdict(after) == {**asdict(CARD), str(field): "new"}


def test_decided_or_outdated_amendment_is_refused():
    check_amendment_pending(AMENDMENT)
    check_amendment_current(AMENDMENT, CARD)
    with pytest.raises(Refusal, match="amendment-settled"):
        check_amendment_pending(replace(AMENDMENT, settled_at=NOW))
    with pytest.raises(Refusal, match="amendment-stale"):
        check_amendment_current(AMENDMENT, with_field_value(CARD, OrganisationField.INN, "other"))


COLLEAGUE = replace(CHAIR, id=2, person_id=11, ref="p-colleague", is_voting=False)
TEAM = [CHAIR, COLLEAGUE]


def test_authorities_observe_and_all_others_vote():
    assert [role for role in CLUSTER_ROLES if not has_vote_by_default(role)] == ["authority"]


def test_cluster_roles_and_legal_forms_are_unique():
    assert len(set(CLUSTER_ROLES)) == len(CLUSTER_ROLES)
    assert len(set(LEGAL_FORMS)) == len(LEGAL_FORMS)


def test_power_of_attorney_is_valid_through_its_last_day():
    proxy = Authority(Basis.POWER_OF_ATTORNEY, "14", date(2016, 6, 20), date(2016, 12, 31))

    assert is_authority_valid(proxy, date(2016, 12, 31))
    assert not is_authority_valid(proxy, date(2017, 1, 1))


def test_authority_of_a_head_does_not_expire():
    assert is_authority_valid(Authority(Basis.HEAD), date(2099, 1, 1))


def test_the_vote_is_handed_to_a_colleague():
    assert check_can_hand_over(TEAM, from_person_id=10, to_representative_id=2) == COLLEAGUE


@pytest.mark.parametrize("person_id", [11, 99])
def test_only_the_voting_representative_can_hand_over_the_vote(person_id: int):
    with pytest.raises(Refusal, match="organisation-vote-not-yours"):
        check_can_hand_over(TEAM, from_person_id=person_id, to_representative_id=2)


@pytest.mark.parametrize("recipient_id", [1, 99])
def test_vote_cannot_be_handed_to_oneself_or_a_stranger(recipient_id: int):
    with pytest.raises(Refusal, match="organisation-no-such-colleague"):
        check_can_hand_over(TEAM, from_person_id=10, to_representative_id=recipient_id)


@pytest.mark.parametrize(
    ("name", "expected"),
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
def test_names_are_compared_without_quotes_case_and_legal_form(name: str, expected: str):
    assert normalise_name(name) == expected


def test_history_distinguishes_joining_from_readmission():
    events = ["confirmed", "votes", "suspended", "confirmed", "excluded", "votes", "confirmed"]
    at = datetime(2026, 3, 2, tzinfo=UTC)
    changes = [MembershipChange(at, MembershipEvent(event), "") for event in events]
    assert [label for _, label in classify_changes(changes, has_vote=True)] == [
        "observes",
        "votes",
        "suspended",
        "resumed",
        "excluded",
        "votes",
        "readmitted",
    ]
    assert [label for _, label in classify_changes(changes[:1], has_vote=True)] == ["came"]
    assert [label for _, label in classify_changes(changes[:1], has_vote=False)] == ["observes"]


def test_an_organisation_is_identified_by_its_inn_or_whole_name():
    card = OrganisationDetails(full_name="ООО «Ёж»", short_name="ООО «Ёж»", inn="5499000018")
    assert is_identified_by(card, 'ооо "еж"')
    assert is_identified_by(card, "ИНН 5499000018")
    assert not is_identified_by(card, "АО «Ёж»")
