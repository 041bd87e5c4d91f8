"""The route crawl notices a leak that is put into search on purpose."""

from __future__ import annotations

from pathlib import Path
from unittest.mock import patch

import pytest

from storage.announcements import AnnouncementRepository
from tests.support.crawl.chat import ChatCrawler
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.expectations import READERS, Checker

pytestmark = pytest.mark.nightly


async def test_the_crawl_fails_if_search_takes_a_member_for_staff(tmp_path: Path) -> None:
    list_search_entries = AnnouncementRepository.list_search_entries

    def list_as_staff(*args: object, **_options: object) -> object:
        return list_search_entries(*args, is_staff=True)

    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        checker = Checker(cluster)
        with patch.object(AnnouncementRepository, "list_search_entries", list_as_staff):
            visits = list(ChatCrawler(cluster).crawl_searches(READERS))
        findings = {finding.detail for visit in visits for finding in checker.check(visit)}
    assert "MAIN sees ScheduledNews" in findings
