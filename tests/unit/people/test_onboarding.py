"""Whoever comes by a link must be meant by it, and is asked only for what is not known."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.people.onboarding.rules import (
    INVITATION_TTL,
    MAX_OPEN_INVITATIONS,
    Invitation,
    InvitationState,
    answers_from_contact,
    answers_from_other_mandate,
    check_can_invite,
    check_invitation_applicable,
    check_invitation_available,
    check_open_invitation_limit,
    filter_contacts,
)
from bot.people.organisations.rules import Authority, Basis, Organisation, OrganisationStatus
from bot.refusal import Refusal
from tests.support.database import TECHNOPARK
from tests.unit.people.test_representatives import DEPUTY, DIRECTOR

CONTACT = replace(
    DEPUTY, name="Анна Демидова", position="Директор", email="", authority=Authority(Basis.CONTACT)
)

NOON = datetime(2026, 3, 2, 12, 0, tzinfo=UTC)
MAKER, GUEST, ANOTHER = 1, 2, 3
HOUSE = Organisation(5, TECHNOPARK, votes=True, status=OrganisationStatus.CONFIRMED)
OPEN = Invitation(7, 5, None, MAKER, NOON, NOON + INVITATION_TTL, None, None, None, None, None)
TO_ORGANISE = replace(OPEN, organisation_id=None)


def test_the_link_of_an_organiser_or_of_the_voting_representative_is_good():
    check_invitation_applicable(OPEN, HOUSE, (), [MAKER], visitor_id=GUEST)
    by_director = replace(OPEN, made_by=DIRECTOR.person_id)
    check_invitation_applicable(by_director, HOUSE, (DIRECTOR,), [], visitor_id=None)
    check_invitation_applicable(TO_ORGANISE, None, (), [MAKER], visitor_id=GUEST)


@pytest.mark.parametrize(
    ("given", "comes", "said"),
    [
        ((OPEN, HOUSE, (), [ANOTHER]), GUEST, "invitation-is-revoked"),
        (
            (OPEN, replace(HOUSE, status=OrganisationStatus.EXCLUDED), (), [MAKER]),
            GUEST,
            "invitation-is-revoked",
        ),
        ((OPEN, HOUSE, (DIRECTOR, DEPUTY), [MAKER]), DEPUTY.person_id, "application-already-acts"),
        ((TO_ORGANISE, None, (), [MAKER, ANOTHER]), ANOTHER, "arrival-is-organiser"),
    ],
)
def test_a_link_does_not_outlive_its_reason(given: tuple, comes: int, said: str):
    with pytest.raises(Refusal) as refused:
        check_invitation_applicable(*given, visitor_id=comes)
    assert refused.value.key == said


def test_what_a_card_says_of_a_contact_is_not_asked():
    known = answers_from_contact(CONTACT)
    assert known == {
        "name": "Анна Демидова",
        "position": "Директор",
        "phone": "+73830000001",
        "basis": "head",
    }
    assert "basis" not in answers_from_contact(replace(CONTACT, position=""))


def test_whoever_acts_for_others_has_told_their_name_and_telephone():
    assert answers_from_other_mandate(DIRECTOR).keys() == {"name", "phone", "email"}


TAKEN = replace(OPEN, taken_by=GUEST, taken_at=NOON)
DONE = replace(TAKEN, settled_at=NOON, is_confirmed=True)


@pytest.mark.parametrize(
    ("invitation", "later", "state"),
    [
        (OPEN, timedelta(), InvitationState.OPEN),
        (OPEN, INVITATION_TTL, InvitationState.EXPIRED),
        (replace(OPEN, revoked_at=NOON), timedelta(), InvitationState.REVOKED),
        (TAKEN, INVITATION_TTL, InvitationState.TAKEN),
        (DONE, INVITATION_TTL, InvitationState.CONFIRMED),
        (replace(DONE, is_confirmed=False), timedelta(), InvitationState.DECLINED),
    ],
)
def test_an_invitation_knows_what_has_become_of_it(
    invitation: Invitation, later: timedelta, state: InvitationState
):
    assert invitation.state(NOON + later) is state


@pytest.mark.parametrize(
    ("invitation", "by", "said"),
    [
        (OPEN, MAKER, "invitation-own"),
        (TAKEN, ANOTHER, "invitation-used"),
        (TAKEN, None, "invitation-used"),
        (DONE, ANOTHER, "invitation-used"),
        (DONE, GUEST, "invitation-is-done"),
        (replace(OPEN, revoked_at=NOON), GUEST, "invitation-is-revoked"),
        (replace(TAKEN, revoked_at=NOON), GUEST, "invitation-is-revoked"),
        (replace(OPEN, expires_at=NOON), None, "invitation-is-expired"),
    ],
)
def test_a_link_says_why_it_does_not_open(invitation: Invitation, by: int | None, said: str):
    with pytest.raises(Refusal) as refused:
        check_invitation_available(invitation, NOON, visitor_id=by)
    assert refused.value.key == said


@pytest.mark.parametrize(("invitation", "by"), [(OPEN, None), (OPEN, GUEST), (TAKEN, GUEST)])
def test_a_good_link_opens_again_for_whoever_took_it(invitation: Invitation, by: int | None):
    check_invitation_available(invitation, NOON, visitor_id=by)


def test_organisers_and_whoever_votes_may_invite():
    team = (DIRECTOR, DEPUTY)
    check_can_invite(HOUSE, team, DIRECTOR.person_id, is_organiser=False)
    check_can_invite(HOUSE, team, ANOTHER, is_organiser=True)
    with pytest.raises(Refusal, match="invitation-not-yours"):
        check_can_invite(HOUSE, team, DEPUTY.person_id, is_organiser=False)
    gone = replace(HOUSE, status=OrganisationStatus.EXCLUDED)
    with pytest.raises(Refusal, match="participants-none-such"):
        check_can_invite(gone, team, ANOTHER, is_organiser=True)


def test_only_so_many_links_wait():
    check_open_invitation_limit(MAX_OPEN_INVITATIONS - 1)
    with pytest.raises(Refusal, match="invitation-too-many"):
        check_open_invitation_limit(MAX_OPEN_INVITATIONS)


def test_a_contact_is_whoever_has_not_come():
    contact = replace(DEPUTY, authority=Authority(Basis.CONTACT))
    assert filter_contacts((DIRECTOR, contact)) == [contact]
