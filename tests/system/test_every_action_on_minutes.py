"""After any action, unsigned minutes agree with the records, or cannot be signed and she knew."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.minutes import state
from bot.framework.feature import Route
from tests.support.crawl.chat import route_name
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.minutes import MinutesCrawler
from tests.support.crawl.roles import Role
from tests.support.plugins import ALL_FEATURES

pytestmark = pytest.mark.nightly

ACTIONS = [route for route in ALL_FEATURES.routes if not route.is_read_only]
OTHER_ROLES = (Role.CHAIR, Role.SECRETARY, Role.MAIN, Role.GUEST)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[Cluster]:
    async with Cluster.build(tmp_path, is_imported=False) as built:
        yield built


def crawl(cluster: Cluster, roles: tuple[Role, ...], routes: list[Route]) -> MinutesCrawler:
    crawler = MinutesCrawler(cluster, roles)
    list(crawler.crawl(routes))
    return crawler


def test_no_action_of_staff_leaves_untrue_minutes_to_be_signed(cluster: Cluster):
    crawler = crawl(cluster, (Role.ORGANISER,), ACTIONS)
    assert not crawler.findings, "\n".join(map(str, sorted(crawler.findings)))
    assert crawler.outdating_actions >= {
        "form meeting_edit meeting_start",
        "form meeting_edit meeting_place",
        "form meeting_edit meeting_chair",
        "form agenda_item_edit item_title",
        "form attendee",
        "SetPresence",
        "VoteOnTyped",
    }


def test_nor_does_any_action_of_the_officers_or_members(cluster: Cluster):
    crawler = crawl(cluster, OTHER_ROLES, ACTIONS)
    assert not crawler.findings, "\n".join(map(str, sorted(crawler.findings)))


def test_edits_are_found_if_the_edition_is_not_compared(cluster: Cluster, monkeypatch):
    monkeypatch.setattr(state, "list_differences", lambda *_arguments: ())
    edits = [route for route in ACTIONS if route_name(route) == "EditRecord"]
    findings = crawl(cluster, (Role.ORGANISER,), edits).findings
    assert {each.action for each in findings if each.reason == "can still be signed"} >= {
        "form meeting_edit meeting_start",
        "form meeting_edit meeting_place",
        "form meeting_edit meeting_chair",
    }
