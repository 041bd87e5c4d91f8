"""Suspension, exclusion, withdrawal and readmission of organisations."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.people.membership.rules import (
    check_can_exclude,
    check_can_leave_cluster,
    check_can_readmit,
    check_can_resume,
    check_can_suspend,
    check_no_conflict_of_interest,
)
from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
    Representative,
)
from bot.refusal import Refusal

TECHNOPARK = Organisation(
    id=5,
    details=OrganisationDetails(
        inn="5499000018",
        ogrn="1165499000017",
        kpp="549901001",
        full_name="Акционерное общество «Обской медицинский технопарк»",
        short_name="АО «Обской медтехнопарк»",
        legal_form="nao",
        cluster_role="infrastructure",
        specialisation="Технопарк",
        offers="",
        needs="",
        address="Новосибирск",
    ),
    votes=True,
    status=OrganisationStatus.CONFIRMED,
)

TODAY = date(2026, 3, 2)
CARD = OrganisationDetails(**{name: name for name in OrganisationDetails.__dataclass_fields__})
BLANK_PERSON_FIELDS = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")


@pytest.mark.parametrize("status", [OrganisationStatus.CONFIRMED, OrganisationStatus.SUSPENDED])
def test_a_participant_may_be_excluded(status: OrganisationStatus):
    check_can_exclude(replace(TECHNOPARK, status=status))


@pytest.mark.parametrize("status", [OrganisationStatus.EXCLUDED, OrganisationStatus.WITHDRAWN])
def test_former_participant_cannot_be_excluded(status: OrganisationStatus):
    with pytest.raises(Refusal, match="exclusion-already-out"):
        check_can_exclude(replace(TECHNOPARK, status=status))


MANUFACTURER = Organisation(1, CARD, votes=True, status=OrganisationStatus.CONFIRMED)
VOTING = Representative(
    1, 1, 1, **BLANK_PERSON_FIELDS, authority=Authority(Basis.HEAD), is_voting=True
)


@pytest.mark.parametrize(
    ("check", "allowed"),
    [
        (check_can_suspend, {"confirmed"}),
        (check_can_resume, {"suspended"}),
        (check_can_readmit, {"excluded", "withdrawn"}),
    ],
)
def test_each_transition_is_allowed_only_from_its_source_statuses(check, allowed):
    for status in OrganisationStatus:
        organisation = replace(MANUFACTURER, status=status)
        if status in allowed:
            check(organisation)
        else:
            with pytest.raises(Refusal, match="membership-not-now"):
                check(organisation)


def test_only_the_voting_representative_can_withdraw_an_organisation():
    check_can_leave_cluster(MANUFACTURER, [VOTING], 1, TODAY)
    expired = Authority(Basis.POWER_OF_ATTORNEY, "", date(2026, 1, 1), date(2026, 3, 1))
    for team, person_id, key in (
        ([VOTING], 2, "membership-voting-leaves"),
        ([], 1, "membership-voting-leaves"),
        ([replace(VOTING, authority=expired)], 1, "membership-authority-over"),
    ):
        with pytest.raises(Refusal, match=key):
            check_can_leave_cluster(MANUFACTURER, team, person_id, TODAY)
    with pytest.raises(Refusal, match="membership-not-now"):
        check_can_leave_cluster(
            replace(MANUFACTURER, status=OrganisationStatus.WITHDRAWN), [VOTING], 1, TODAY
        )


def test_nobody_decides_about_an_organisation_of_their_own():
    check_no_conflict_of_interest([VOTING], 2)
    with pytest.raises(Refusal, match="proposal-concerns-you"):
        check_no_conflict_of_interest([VOTING], 1)
