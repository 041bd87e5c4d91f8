"""After any action, no message in a chat has a tick or a button that contradicts the database."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.announcements.services import SEND_JOB
from bot.framework.feature import Route
from bot.framework.forms.callbacks import StepCallback
from storage.cards import CardRepository
from tests.support.crawl.cards import CardCrawler
from tests.support.crawl.chat import route_name
from tests.support.crawl.cluster import Cluster
from tests.support.plugins import ALL_FEATURES, collect_items

PAGES = {"ShowPoll", "ShowAttendance", "ShowActionItem"}
ACTIONS = {"AnswerPoll", "ClosePoll", "SetPresence", "SetDone", "Acknowledge", "RecordRsvp"}
UNCHECKED = {
    *("AddNote", "CheckIn", "CheckInAll", "Choose", "CompareAllLegalForms", "Confirm"),
    *("DeclineConsent", "DiscardHeldMessages", "GiveConsent", "InviteOrganiser", "NewDatePoll"),
    *("NewOpinionPoll", "RunJobAgain", "SendHeldMessages", "SetChatConnected"),
    *("SignOutEverywhere", "SwitchLanguage", "UndoRepeal", "CheckInAsGuest"),
    *("SelectUnmarked", "SelectVoter"),
    *collect_items("crawl", "UNCHECKED"),
}
"""They change no record in the crawl. A new route may need an entry in crawl/states.py."""
DOWNLOADS = {"GetStoredFile", "GetGeneratedFile"}


@pytest.fixture
async def crawler(tmp_path: Path) -> AsyncIterator[CardCrawler]:
    async with Cluster.build(tmp_path, is_imported=False) as cluster:
        yield CardCrawler(cluster)


def list_routes(names: set[str]) -> list[Route]:
    return [route for route in ALL_FEATURES.routes if route_name(route) in names]


def list_actions() -> set[str]:
    """Return the names of all forms, and of the buttons that act outside them."""
    names = {f"form {route.form.name}" for route in ALL_FEATURES.forms}
    for route in ALL_FEATURES.routes:
        if (
            route.acts
            and isinstance(route.trigger, type)
            and not issubclass(route.trigger, StepCallback)
        ):
            names.add(route_name(route))
    return names


def crawl_common_actions(crawler: CardCrawler) -> None:
    crawler.fill_chats(list_routes(PAGES))
    crawler.press_held_buttons(list_routes(ACTIONS))


def test_cards_stay_true_after_the_common_actions(crawler: CardCrawler):
    crawl_common_actions(crawler)
    assert not crawler.findings, "\n".join(map(str, crawler.findings))
    assert {action for action, *_ in crawler.checked_changes} == ACTIONS


def test_cards_stay_true_after_the_waiting_jobs(crawler: CardCrawler):
    crawler.fill_chats(list_routes({*PAGES, "ShowAnnouncement"}))
    crawler.run_waiting_jobs()
    assert not crawler.findings, "\n".join(map(str, crawler.findings))
    assert {SEND_JOB, "close poll"} <= crawler.checked_jobs


@pytest.mark.nightly
def test_cards_stay_true_after_every_button_and_form(crawler: CardCrawler):
    routes = [route for route in ALL_FEATURES.routes if route_name(route) not in DOWNLOADS]
    crawler.fill_chats([route for route in routes if route.is_read_only])
    crawler.press_held_buttons(routes)
    crawler.run_waiting_jobs()
    list(crawler.crawl([route for route in routes if not route.is_read_only]))
    list(crawler.crawl_states())
    assert not crawler.findings, "\n".join(map(str, crawler.findings))
    assert list_actions() - {action for action, *_ in crawler.checked_changes} <= UNCHECKED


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
