"""The route crawl notices defects that are put into the product on purpose."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import patch

import pytest

from bot.features.assembly.callbacks import ShowPoll
from bot.features.ballots.callbacks import Choose
from bot.features.people.callbacks import InviteEverybody
from bot.features.polls.callbacks import AnswerPoll
from bot.framework import stamps
from bot.framework.callbacks import read_stamp
from bot.framework.feature import Route
from bot.framework.policies import Policy
from bot.runtime.inbound import quick_presses
from bot.runtime.inbound.quick_presses import Keyboard, QuickPressGuard, list_in_place
from storage.people.organisations import OrganisationRepository
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.expectations import Checker
from tests.support.crawl.growth import GrowthCheck
from tests.support.crawl.presses import PressCheck
from tests.support.crawl.roles import Role
from tests.support.plugins import ALL_FEATURES

pytestmark = pytest.mark.nightly


class AllowAll(Policy):
    def check(self, *_args: object) -> None:
        """Refuse nothing."""


def routes_with_field(name: str) -> list[Route]:
    return [
        route
        for route in ALL_FEATURES.routes
        if name in getattr(route.trigger, "__dataclass_fields__", ())
    ]


async def test_the_crawl_fails_if_any_one_policy_allows_everything(tmp_path: Path) -> None:
    unnoticed = []
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        policies, checker = cluster.app.context.features.policies, Checker(cluster)
        for object_type, policy in list(policies.items()):
            if object_type in {"survivor", "person"}:
                continue  # whoever may use their routes may name any object
            with patch.dict(policies, {object_type: AllowAll(load=policy.load)}):
                visits = ChatCrawler(cluster).crawl(routes_with_field(f"{object_type}_id"))
                findings = (finding for visit in visits for finding in checker.check(visit))
                if not any(finding.kind != "error" for finding in findings):
                    unnoticed.append(object_type)
    assert unnoticed == []


async def test_the_crawl_fails_if_a_route_loads_organisations_one_by_one(tmp_path: Path) -> None:
    def get_each(repository: OrganisationRepository, ids: list[int]) -> dict[int, object]:
        return {id_: repository.get(id_) for id_ in ids}

    routes = [route for route in ALL_FEATURES.routes if route.trigger is InviteEverybody]
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        growth = GrowthCheck(cluster)
        with patch.object(OrganisationRepository, "get_many", get_each):
            list(ChatCrawler(cluster, growth).crawl(routes))
    assert growth.findings == {"InviteEverybody": "get_organisation +2"}


@pytest.mark.parametrize(
    ("owner", "mechanism", "result", "finding"),
    [
        (QuickPressGuard, "find_haste", None, "second tap"),
        (stamps, "make_stamp", "", "unseen words"),
    ],
)
async def test_the_crawl_fails_without_a_guard_of_presses(
    tmp_path: Path, owner: object, mechanism: str, result: object, finding: str
) -> None:
    routes = [route for route in ALL_FEATURES.routes if route.trigger in {ShowPoll, AnswerPoll}]
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        presses = PressCheck(cluster, is_thorough=False)
        with patch.object(owner, mechanism, return_value=result):
            list(ChatCrawler(cluster, roles=[Role.MAIN], observer=presses).crawl(routes))
    assert any(each.startswith(finding) for each in presses.findings)


async def test_the_crawl_fails_if_options_that_have_moved_count_as_quick_marks(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A phoned "For" adds the row "Take back", which lifts "Abstain" under the finger."""

    def unstamp(data: str) -> str:
        return data.removesuffix(read_stamp(data))

    def list_except_options(pressed: str, before: Keyboard, after: Keyboard) -> list[str]:
        tag = pressed.partition(":")[0]
        options = {unstamp(data) for row in before for data in row if data.startswith(f"{tag}:")}
        options.discard(unstamp(pressed))
        in_place = list_in_place(pressed, before, after)
        return [data for data in in_place if unstamp(data) not in options]

    monkeypatch.setattr(quick_presses, "list_in_place", list_except_options)
    routes = [route for route in ALL_FEATURES.routes if route.trigger is Choose]
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        presses = PressCheck(cluster, is_thorough=False)
        list(ChatCrawler(cluster, roles=[Role.ORGANISER], observer=presses).crawl(routes))
    assert any(each.startswith("second tap: CastVote after CastVote") for each in presses.findings)
