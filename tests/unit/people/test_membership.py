"""Suspension, exclusion, withdrawal and readmission of organisations."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from bot.people.membership.rules import check_can_change_status, check_can_leave_cluster
from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
    Representative,
)
from bot.people.second_approval.rules import ProposalKind
from bot.refusal import Refusal

TODAY = date(2026, 3, 2)
CARD = OrganisationDetails(**{name: name for name in OrganisationDetails.__dataclass_fields__})
BLANK_PERSON_FIELDS = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")


MANUFACTURER = Organisation(1, CARD, votes=True, status=OrganisationStatus.CONFIRMED)
VOTING = Representative(
    1, 1, 1, **BLANK_PERSON_FIELDS, authority=Authority(Basis.HEAD), is_voting=True
)


@pytest.mark.parametrize(
    ("kind", "allowed", "refusal"),
    [
        (ProposalKind.SUSPENSION, {"confirmed"}, "membership-not-now"),
        (ProposalKind.RESUMPTION, {"suspended"}, "membership-not-now"),
        (ProposalKind.EXCLUSION, {"confirmed", "suspended"}, "exclusion-already-out"),
        (ProposalKind.READMISSION, {"excluded", "withdrawn"}, "membership-not-now"),
    ],
)
def test_each_transition_is_allowed_only_from_its_source_statuses(kind, allowed, refusal):
    for status in OrganisationStatus:
        organisation = replace(MANUFACTURER, status=status)
        if status in allowed:
            check_can_change_status(organisation, kind)
        else:
            with pytest.raises(Refusal, match=refusal):
                check_can_change_status(organisation, kind)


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
