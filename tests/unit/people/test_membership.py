"""Which participants can be excluded."""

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
SAID = dict.fromkeys(("ref", "name", "language", "position", "phone", "email"), "")


@pytest.mark.parametrize("status", [OrganisationStatus.CONFIRMED, OrganisationStatus.SUSPENDED])
def test_a_participant_may_be_excluded(status: OrganisationStatus):
    check_can_exclude(replace(TECHNOPARK, status=status))


@pytest.mark.parametrize("status", [OrganisationStatus.EXCLUDED, OrganisationStatus.WITHDRAWN])
def test_who_is_out_is_not_excluded_again(status: OrganisationStatus):
    with pytest.raises(Refusal, match="exclusion-already-out"):
        check_can_exclude(replace(TECHNOPARK, status=status))


MAKER = Organisation(1, CARD, votes=True, status=OrganisationStatus.CONFIRMED)
VOTING = Representative(1, 1, 1, **SAID, authority=Authority(Basis.HEAD), is_voting=True)


@pytest.mark.parametrize(
    ("check", "allowed"),
    [
        (check_can_suspend, {"confirmed"}),
        (check_can_resume, {"suspended"}),
        (check_can_readmit, {"excluded", "withdrawn"}),
    ],
)
def test_each_step_begins_where_it_makes_sense(check, allowed):
    for status in OrganisationStatus:
        organisation = replace(MAKER, status=status)
        if status in allowed:
            check(organisation)
        else:
            with pytest.raises(Refusal, match="membership-not-now"):
                check(organisation)


def test_only_the_voting_representative_takes_an_organisation_out():
    check_can_leave_cluster(MAKER, [VOTING], 1, TODAY)
    expired = Authority(Basis.PROXY, "", date(2026, 1, 1), date(2026, 3, 1))
    for team, person, why in (
        ([VOTING], 2, "membership-voting-leaves"),
        ([], 1, "membership-voting-leaves"),
        ([replace(VOTING, authority=expired)], 1, "membership-authority-over"),
    ):
        with pytest.raises(Refusal, match=why):
            check_can_leave_cluster(MAKER, team, person, TODAY)
    with pytest.raises(Refusal, match="membership-not-now"):
        check_can_leave_cluster(
            replace(MAKER, status=OrganisationStatus.WITHDRAWN), [VOTING], 1, TODAY
        )


def test_nobody_decides_about_an_organisation_of_their_own():
    check_no_conflict_of_interest([VOTING], 2)
    with pytest.raises(Refusal, match="proposal-concerns-you"):
        check_no_conflict_of_interest([VOTING], 1)
