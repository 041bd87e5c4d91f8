"""A route or form that no policy covers stops the start-up."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.framework.callbacks import Callback
from bot.framework.feature import Route
from bot.framework.permissions import Permission
from bot.framework.policies import check_policy_coverage
from bot.framework.screen import Screen
from tests.support.plugins import ALL_FEATURES


class ShowInvoice(Callback, tag="test1"):
    invoice_id: int


class ShowBallotAgain(Callback, tag="test2"):
    ballot_id: int


class ShowBallotByPlainNumber(Callback, tag="test3"):
    ballot: int


@pytest.mark.parametrize(
    ("trigger", "permission", "message"),
    [
        (ShowInvoice, Permission.READ, "policy for 'invoice'"),
        (ShowBallotAgain, Permission.PUBLIC, "policy for 'ballot' with PUBLIC"),
        (ShowBallotByPlainNumber, Permission.READ, "ShowBallotByPlainNumber.ballot"),
    ],
)
def test_a_route_without_a_policy_is_rejected(
    trigger: type[Callback], permission: Permission, message: str
) -> None:
    route = Route(trigger, lambda *_: Screen(()), permission)
    with pytest.raises(ValueError, match=message):
        check_policy_coverage(replace(ALL_FEATURES, routes=(route,)))


@pytest.mark.parametrize("object_type", ALL_FEATURES.policies)
def test_every_policy_is_needed(object_type: str) -> None:
    policies = dict(ALL_FEATURES.policies)
    del policies[object_type]
    with pytest.raises(ValueError, match=f"policy for '{object_type}'"):
        check_policy_coverage(replace(ALL_FEATURES, policies=policies))
