"""The demo and the four jobs work without any plug-in."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support import handler_errors
from tests.support.chat_flows import MEMBER, STAFF, ChatFlows
from tests.support.demo import open_demo
from tests.support.plugins import INSTALLED
from tests.support.project_copy import assert_passes, copy_project
from tests.support.web_client import parse_links, telegram_user_browser
from tests.support.world import World


async def follow_links(world: World, person: int) -> set[str]:
    """Open one page of each kind that links lead to; return the kinds, such as "/ballots/N"."""
    browser = await telegram_user_browser(world, person)
    seen = set()
    pending = ["/"]
    while pending:
        path = pending.pop()
        kind = re.sub(r"\d+", "N", path)
        if kind in seen or not path.startswith("/"):
            continue
        if path.startswith("/chart/"):  # conftest.py has switched the drawing off
            continue
        seen.add(kind)
        response = await browser.client.get(path, follow_redirects=True)
        assert response.is_success, path
        if response.headers["content-type"].startswith("text/html"):
            pending += [link.action for link in parse_links(response.text)]
    return seen


async def test_the_four_jobs_in_the_chat(tmp_path: Path):
    async with open_demo(tmp_path, plugins=()) as world:
        screens = await ChatFlows(world).walk()
    assert {"application-accepted", "signed", "ballot-result", "milestone-soon"} <= screens.keys()
    assert len(handler_errors.tracebacks) == 1  # the walk provokes it, to see the apology


async def test_no_link_is_dead(tmp_path: Path):
    async with open_demo(tmp_path, plugins=()) as world:
        for person in (STAFF, MEMBER):
            assert {"/help", "/meetings/N", "/participants"} <= await follow_links(world, person)
    assert not handler_errors.tracebacks


@pytest.mark.nightly
def test_the_same_with_their_folders_deleted(tmp_path: Path):
    copy_project(tmp_path, without=INSTALLED)
    assert_passes(tmp_path, "pytest -q tests/system/test_core_alone.py -k four_jobs")
