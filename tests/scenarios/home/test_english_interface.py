"""The English interface contains no Russian apart from user-entered data."""

from __future__ import annotations

import re
from dataclasses import asdict
from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.steps import meetings
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
POSITION = "Генеральный директор"
CYRILLIC = re.compile(r"[а-яё]+", re.IGNORECASE)


class RussianTextDetector:
    """Finds Russian words in bot output that do not come from the test data."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.allowed_words = set(CYRILLIC.findall(self._allowed_text().lower()))
        self.initial_alert_counts = {
            person: len(world.telegram.alerts(person)) for person in (ORGANISER, ANNA, VERA)
        }

    def _allowed_text(self) -> str:
        people = [users.participant(number).name for number in REPRESENTATIVES]
        organisations = [asdict(users.participant(number)) for number in REPRESENTATIVES]
        settings = self.world.settings
        settings_text = (
            f"{settings.cluster_name} {settings.operator_name} {settings.operator_address}"
        )
        return f"{users.NAMES} {people} {organisations} {settings_text} {POSITION} Русский язык"

    def find_russian_lines(self, person: int, *, since: int) -> list[str]:
        """Return Russian lines and labels from message index `since` on, and new alerts."""
        russian_lines = []
        for message in self.world.messages(person)[since:]:
            labels = [button["text"] for row in message["buttons"] for button in row]
            lines = [*message["text"].splitlines(), *labels]
            russian_lines += [
                line for line in lines if set(CYRILLIC.findall(line.lower())) - self.allowed_words
            ]
        alerts = self.world.telegram.alerts(person)[self.initial_alert_counts[person] :]
        russian_lines += [a["text"] for a in alerts if CYRILLIC.search(a["text"])]
        return russian_lines


@pytest.fixture
async def detector(world: World) -> RussianTextDetector:
    """A detector for a cluster where an organiser and two members use English."""
    await meetings.set_up_members(world)
    for person in (ORGANISER, ANNA, VERA):
        await world.says(person, "/language")
        await world.presses(person, "English")
    return RussianTextDetector(world)


async def assert_no_russian(detector: RussianTextDetector, since: dict[int, int]) -> None:
    for person, start_index in since.items():
        assert detector.find_russian_lines(person, since=start_index) == []


def message_counts(world: World) -> dict[int, int]:
    return {person: len(world.messages(person)) for person in (ORGANISER, ANNA, VERA)}


async def test_meeting_from_notice_to_minutes(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, "New meeting")
    await world.says(ORGANISER, "Assembly", "today 15:00")
    await world.presses(ORGANISER, "In person and online")
    await world.says(ORGANISER, "Hall", meetings.LINK, "Opening — Director — 15")
    await world.presses(ORGANISER, "Schedule meeting")
    await world.presses(
        ANNA, "In person", "View meeting", "Agenda", "View meeting", "Who is coming"
    )
    await world.presses(VERA, "Cannot attend")
    await world.says(ORGANISER, "/meetings")
    forecast = await world.presses(ORGANISER, "Assembly")
    assert "1 of 2" in forecast
    await world.presses(ORGANISER, "Open check-in", "Open now")
    await world.presses(ANNA, "I am here")
    card = await world.presses(ORGANISER, "Refresh")
    assert "1 of 2 voting participants have checked in (50%). There is a quorum." in card
    await world.presses(ORGANISER, "Check in: ")
    await world.presses(ORGANISER, "Close meeting", "Yes, close the meeting")
    await world.presses(ORGANISER, "Chair and secretary")
    await world.says(ORGANISER, "P. Smith, director\nO. Jones")
    await world.presses(ORGANISER, "Edit by item", "Opening", "New action item")
    await world.says(ORGANISER, "all participants — send their data — tomorrow")
    await world.presses(ORGANISER, "Draft minutes", "Approve minutes", "Yes, approve them")
    assert "MINUTES No. 1" in await world.presses(ANNA, "Minutes")
    await assert_no_russian(detector, since)


async def test_ballot_from_creation_to_results(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, "New ballot", "A proposal")
    await world.says(ORGANISER, "Name", "Approve the name?")
    await world.presses(ORGANISER, "Majority")
    await world.presses(ORGANISER, "Immediately", "A week after opening", "By name", "Open now")
    await world.presses(ANNA, "For", "Confirm vote")
    await world.presses(VERA, "Against", "Confirm vote", "Change vote", "Abstain")
    await world.presses(VERA, "Confirm vote")
    world.clock.tick(days=8)
    await world.settle()
    assert "has closed: not adopted" in world.screen(ANNA)
    await world.presses(ANNA, "Votes by name")
    await assert_no_russian(detector, since)


async def test_milestone_from_planning_to_completion(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    maker = users.participant(MANUFACTURER).short_name
    await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, "New milestone", maker)
    await world.says(ORGANISER, "Catalogue", "Initiation", "01.08.2026", "A catalogue")
    await world.presses(ORGANISER, "Skip", "Skip", "Add milestone")
    await world.presses(ANNA, "Milestone 1", "Start work", "Change due date")
    await world.says(ANNA, "1 September 2026", "No paper")
    await world.presses(ANNA, "Send")
    await world.presses(ORGANISER, "Approve new date")
    assert "1 September 2026" in world.screen(ANNA)
    await world.presses(ANNA, "Milestone 1", "Mark as done")
    await world.says(ANNA, "Printed")
    await world.presses(ANNA, "Skip", "Send")
    await world.presses(ORGANISER, "Confirm")
    assert "was completed on 2 March 2026" in world.screen(VERA)
    await assert_no_russian(detector, since)


async def test_directory_tasks_and_menus(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    for command in ("/participants", "/desk", "/menu", "/help", "/results", "/organisation"):
        await world.says(ORGANISER, command)
        await world.says(ANNA, command)
    await world.says(ORGANISER, f"/participants {users.participant(MANUFACTURER).short_name}")
    assert "INN" in world.screen(ORGANISER)
    await assert_no_russian(detector, since)


async def test_meeting_change_and_cancellation(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, "New meeting")
    await world.says(ORGANISER, "Assembly", "16 March 2026 10:00")
    await world.presses(ORGANISER, "Online")
    await world.says(ORGANISER, meetings.LINK, "Opening\nNew members", "12 March 2026 18:00")
    await world.presses(ORGANISER, "Schedule meeting")
    await world.presses(ANNA, "Online", "Add to calendar")
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, "Assembly", "Edit", "Start")
    await world.says(ORGANISER, "17 March 2026 11:00")
    await world.presses(ORGANISER, "Save changes")
    assert "17 March 2026" in world.screen(ANNA)
    world.clock.current_time = datetime(2026, 3, 12, 4, tzinfo=UTC)
    await world.settle()
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, "Assembly", "Cancel meeting")
    await world.says(ORGANISER, "No hall")
    await world.presses(ORGANISER, "Cancel meeting")
    assert "No hall" in world.screen(ANNA)
    await assert_no_russian(detector, since)


async def test_announcement_from_review_to_recall(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    review = await world.says(ORGANISER, "/announce", "Doors open at ten")
    assert "for 3 organisations" in review
    await world.presses(ORGANISER, "Send")
    assert world.screen(ANNA) == "Doors open at ten\n\nAnnouncement No. 1"
    await world.presses(ORGANISER, "History", "Back", "Delete", "Yes, delete")
    assert "Announcement recalled" in world.screen(ANNA)
    await assert_no_russian(detector, since)


async def test_ballot_and_milestone_reminders(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, "New ballot", "A proposal")
    await world.says(ORGANISER, "Name", "Approve the name?")
    await world.presses(ORGANISER, "Majority", "Immediately")
    await world.says(ORGANISER, "6 March 2026 18:00")
    await world.presses(ORGANISER, "By name", "Open now")
    for title, due in (("Catalogue", "4 March 2026"), ("Site", "6 March 2026")):
        await world.says(ORGANISER, "/roadmap")
        await world.presses(ORGANISER, "New milestone", users.participant(MANUFACTURER).short_name)
        await world.says(ORGANISER, title, "Initiation", due, "An outcome")
        await world.presses(ORGANISER, "Skip", "Skip", "Add milestone")
    world.clock.tick(days=2, hours=9)
    await world.settle()
    world.clock.tick(days=5)
    await world.settle()
    assert "Milestone reminders: 2" in str(meetings.message_texts(world, ANNA))
    await assert_no_russian(detector, since)
