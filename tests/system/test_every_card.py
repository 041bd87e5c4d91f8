"""After any action, no message in a chat has a tick or a button that contradicts the database."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.framework.feature import Route
from storage.cards import CardRepository
from tests.support.crawl.cards import CardCrawler
from tests.support.crawl.chat import route_name
from tests.support.crawl.cluster import Cluster
from tests.support.plugins import ALL_FEATURES

PAGES = {"ShowPoll", "ShowAttendance", "ShowActionItem"}
ACTIONS = {"AnswerPoll", "ClosePoll", "SetPresence", "SetDone", "Acknowledge", "RecordRsvp"}
DOWNLOADS = {"GetStoredFile", "GetGeneratedFile"}


@pytest.fixture
async def crawler(tmp_path: Path) -> AsyncIterator[CardCrawler]:
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        yield CardCrawler(cluster)


def list_routes(names: set[str]) -> list[Route]:
    return [route for route in ALL_FEATURES.routes if route_name(route) in names]


def crawl_common_actions(crawler: CardCrawler) -> None:
    crawler.fill_chats(list_routes(PAGES))
    crawler.press_held_buttons(list_routes(ACTIONS))


def test_cards_stay_true_after_the_common_actions(crawler: CardCrawler):
    crawl_common_actions(crawler)
    assert sorted(crawler.findings) == []
    assert {action for action, *_ in crawler.checked_changes} == ACTIONS


@pytest.mark.nightly
def test_cards_stay_true_after_every_button_and_form(crawler: CardCrawler):
    routes = [route for route in ALL_FEATURES.routes if route_name(route) not in DOWNLOADS]
    crawler.fill_chats([route for route in routes if route.is_read_only])
    crawler.press_held_buttons(routes)
    list(crawler.crawl([route for route in routes if not route.is_read_only]))
    assert sorted(crawler.findings) == []
    assert len(crawler.checked_changes) > len(ALL_FEATURES.forms)


@pytest.mark.nightly
def test_cards_are_found_untrue_without_redrawing(crawler: CardCrawler, monkeypatch):
    for name in vars(CardRepository):
        if name.startswith("mark_stale"):
            monkeypatch.setattr(CardRepository, name, lambda *_arguments, **_options: None)
    crawl_common_actions(crawler)
    assert {each.button for each in crawler.findings if each.reason == "false tick"} >= {
        "AnswerPoll",
        "SetPresence",
    }
    assert "ClosePoll" in {each.action for each in crawler.findings}
