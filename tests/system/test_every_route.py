"""Every route as every role: no exception, disclosure, unauthorised change or growing cost.

The chat's crawl also taps every button twice, and presses it after somebody else has acted.
The expectations are in tests/support/crawl/expectations.py. The web crawl of the complete cluster
is in browser/test_every_page.py, which also shows its pages to a browser.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.features.home.my_tasks import list_tasks
from bot.framework.feature import Task
from bot.framework.request import Request
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.roles import Role
from tests.support.crawl.run import Channel, assert_crawl_finds_nothing

LONG_CRAWL_TIMEOUT_SECONDS = 4 * 3600


async def test_every_route_as_staff_a_member_and_an_outsider(tmp_path: Path) -> None:
    """The member is not of the organisation that owns most private records."""
    roles = (Role.ORGANISER, Role.EMAIL_MEMBER, Role.OUTSIDER)
    await assert_crawl_finds_nothing(tmp_path, "chat", is_imported=False, chat_roles=roles)


@pytest.mark.nightly
@pytest.mark.timeout(LONG_CRAWL_TIMEOUT_SECONDS)
@pytest.mark.parametrize(("cluster", "channel"), [("complete", "chat"), ("imported", "web")])
async def test_every_route_as_every_role(tmp_path: Path, channel: Channel, cluster: str) -> None:
    await assert_crawl_finds_nothing(tmp_path, channel, is_imported=cluster == "imported")


@pytest.mark.nightly
@pytest.mark.timeout(LONG_CRAWL_TIMEOUT_SECONDS)
async def test_imported_cluster_in_the_chat_without_the_shortcut(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """List the tasks for every reply, and check that the shortcut would agree."""
    shortcut = ChatCrawler.list_tasks

    def list_both_ways(crawler: ChatCrawler, request: Request) -> list[Task]:
        tasks = list_tasks(request)
        assert shortcut(crawler, request) == tasks  # the crawl reports it as the visit's error
        return tasks

    monkeypatch.setattr(ChatCrawler, "list_tasks", list_both_ways)
    await assert_crawl_finds_nothing(tmp_path, "chat", is_imported=True)
