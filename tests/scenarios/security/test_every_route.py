"""Every route as every role: no exception, disclosure, unauthorised change or growing cost.

The expectations are in tests/support/crawl/expectations.py. tests/system/test_every_route.py
repeats the crawl in an imported cluster and on the web.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.crawl.run import assert_crawl_finds_nothing

pytestmark = pytest.mark.sqlite_only  # the crawl runs on an in-memory copy


async def test_every_route_as_every_role(tmp_path: Path) -> None:
    await assert_crawl_finds_nothing(tmp_path, "chat", is_imported=False)
