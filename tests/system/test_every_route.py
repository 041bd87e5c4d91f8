"""Every route as every role: no exception, disclosure, unauthorised change or growing cost.

The expectations are in tests/support/crawl/expectations.py. The web crawl of the complete cluster
is in browser/test_every_page.py, which also shows its pages to a browser.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.crawl.run import Channel, assert_crawl_finds_nothing


@pytest.mark.parametrize(
    ("cluster", "channel"),
    [
        ("complete", "chat"),
        pytest.param("imported", "chat", marks=pytest.mark.nightly),
        pytest.param("imported", "web", marks=pytest.mark.nightly),
    ],
)
async def test_every_route_as_every_role(tmp_path: Path, channel: Channel, cluster: str) -> None:
    await assert_crawl_finds_nothing(tmp_path, channel, is_imported=cluster == "imported")
