"""Who corrects what a card says of a person."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.people.organisations.rules import Authority, Basis, Representative, RepresentativeField
from bot.people.representatives.rules import (
    SELF_EDITABLE_DETAILS,
    Handover,
    can_change_mandate,
    check_can_answer_handover,
    check_can_withdraw_handover,
    check_detail_editable,
    get_editable_details,
)
from bot.refusal import Refusal

SAID = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")

NOW = datetime(2026, 3, 2, 3, tzinfo=UTC)
OFFER = Handover(1, 1, 2, 10, "Анна", 20, "Игорь", None, None)

DIRECTOR = Representative(
    id=1,
    organisation_id=5,
    person_id=20,
    ref="p-director",
    name="Образцова Ольга",
    language="ru",
    position="Директор",
    phone="+73830000001",
    email="org01@example.org",
    authority=Authority(Basis.HEAD),
    is_voting=True,
)
ORGANISER = 99
ANNA, VERA = (
    Representative(n, 1, n, **SAID, authority=Authority(Basis.HEAD), is_voting=False)
    for n in (1, 2)
)
TEAM, BOSS = [ANNA, VERA], 9


def test_people_correct_their_own_and_organisers_the_name_too():
    assert get_editable_details(TEAM, ANNA, 1, is_organiser=False) == SELF_EDITABLE_DETAILS
    assert get_editable_details(TEAM, ANNA, BOSS, is_organiser=True) == (
        RepresentativeField.NAME,
        *SELF_EDITABLE_DETAILS,
    )


@pytest.mark.parametrize(("who", "is_organiser"), [(2, False), (2, True), (BOSS, False)])
def test_colleagues_correct_nothing_of_each_other(who, is_organiser):
    with pytest.raises(Refusal, match="amendment-not-you"):
        get_editable_details(TEAM, ANNA, who, is_organiser=is_organiser)


def test_a_name_under_which_somebody_was_accepted_is_not_theirs_to_change():
    check_detail_editable(RepresentativeField.PHONE, SELF_EDITABLE_DETAILS)
    with pytest.raises(Refusal, match="amendment-not-you"):
        check_detail_editable(RepresentativeField.NAME, SELF_EDITABLE_DETAILS)


@pytest.mark.parametrize(
    ("check", "own", "foreign"),
    [(check_can_answer_handover, 20, 10), (check_can_withdraw_handover, 10, 20)],
)
def test_each_answers_for_themselves(check, own, foreign):
    check(OFFER, own)
    with pytest.raises(Refusal, match="handover-not-yours"):
        check(OFFER, foreign)
    with pytest.raises(Refusal, match="handover-over"):
        check(replace(OFFER, settled_at=NOW), own)


DEPUTY = replace(DIRECTOR, id=2, person_id=21, ref="p-deputy", is_voting=False)
TEAM_MANDATES = (DIRECTOR, DEPUTY)


@pytest.mark.parametrize(
    ("holder", "person", "is_organiser", "may"),
    [
        (DEPUTY, DIRECTOR.person_id, False, True),
        (DIRECTOR, DEPUTY.person_id, False, False),
        (DEPUTY, DEPUTY.person_id, False, False),
        (DIRECTOR, DIRECTOR.person_id, True, False),
        (DEPUTY, ORGANISER, True, True),
        (DIRECTOR, ORGANISER, True, True),
        (DIRECTOR, DEPUTY.person_id, True, False),  # would get the vote
        (DEPUTY, ORGANISER, False, False),
    ],
)
def test_the_voting_representative_and_organisers_from_outside_may(
    holder: Representative, person: int, is_organiser: bool, may: bool
):
    assert (
        can_change_mandate(TEAM_MANDATES, holder.person_id, person, is_organiser=is_organiser)
        is may
    )
