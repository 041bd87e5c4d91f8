"""Every route with an emailed link: only declared ones accept it, and only for its subject."""

from __future__ import annotations

from pathlib import Path

from tests.support.crawl.email_links import assert_links_reach_only_their_subject


async def test_only_declared_routes_accept_an_emailed_link(tmp_path: Path) -> None:
    await assert_links_reach_only_their_subject(tmp_path)
