"""The English interface contains no Russian apart from user-entered data."""

from __future__ import annotations

import re
from dataclasses import asdict
from datetime import UTC, datetime

import pytest

from bot.features.assembly import callbacks
from tests.support import users
from tests.support.labels import en, ru
from tests.support.steps import assembly, meetings, minutes, voting
from tests.support.steps.callbacks import press
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

MANUFACTURER, CERAMICS, OBSERVER = NUMBERS = (2, 3, 24)
ORGANISER, ANNA, VERA = users.ORGANISER, VOTER_BASE + MANUFACTURER, VOTER_BASE + CERAMICS
OTHER_WORDS = "Генеральный директор Русский язык Человек"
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
        people = [users.participant(number).name for number in NUMBERS]
        organisations = [asdict(users.participant(number)) for number in NUMBERS]
        settings = self.world.settings
        settings_text = (
            f"{settings.cluster_name} {settings.operator_name} {settings.operator_address}"
        )
        return f"{users.NAMES} {people} {organisations} {settings_text} {OTHER_WORDS}"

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
    await add_voters(world, *NUMBERS)
    for person in (ORGANISER, ANNA, VERA):
        await world.says(person, "/language")
        await world.presses(person, ru("language-en"))
    return RussianTextDetector(world)


async def assert_no_russian(detector: RussianTextDetector, since: dict[int, int]) -> None:
    for person, start_index in since.items():
        assert detector.find_russian_lines(person, since=start_index) == []


def message_counts(world: World) -> dict[int, int]:
    return {person: len(world.messages(person)) for person in (ORGANISER, ANNA, VERA)}


async def call_meeting(world: World, when: str) -> None:
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, en("meeting-new"))
    await world.says(ORGANISER, "Assembly", when, en("meeting-mode-both"))
    await world.says(ORGANISER, "Hall", meetings.LINK, "Opening\nNew members")
    await world.presses(ORGANISER, en("form-send-meeting"))


async def send_vote(world: World) -> None:
    await world.says(ORGANISER, "/ballots")
    await world.presses(ORGANISER, en("absentee-new"), en("ballot-kind-motion"))
    await world.says(ORGANISER, "Approve the name")
    await world.presses(ORGANISER, en("form-send-absentee_vote"))


@pytest.mark.essential
async def test_meeting_from_notice_to_minutes(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await call_meeting(world, "today 15:00")
    await world.presses(ANNA, en("rsvp-coming"))
    await world.presses(VERA, en("rsvp-not_coming"))
    assert "1 of 2" in await press(world, ORGANISER, callbacks.ShowAttendance(1))
    world.clock.tick(hours=5)
    await press(world, ANNA, callbacks.ShowMeeting(1))
    await world.presses(ANNA, en("attendance-here-in_person"))
    await press(world, ORGANISER, callbacks.ShowAgendaItem(1))
    await world.presses(ORGANISER, en("item-actions"))
    await world.says(ORGANISER, "all participants — send their data — tomorrow")
    await world.execute(f"UPDATE meetings SET chair_id = {await minutes.person_id(world, ANNA)}")
    await press(world, ORGANISER, callbacks.ShowMinutes(1))
    await world.presses(ORGANISER, en("minutes-issue"))
    await world.presses(ORGANISER, world.labels(ORGANISER)[0])  # the chair
    await world.says(ORGANISER, "Anna Smith")  # her full name
    await minutes.answer_questions(world)
    await world.presses(ORGANISER, en("form-send-minutes_issue"))
    assert "send their data" in world.screen(VERA)
    await press(world, ANNA, callbacks.ShowMinutes(1))
    await world.presses(ANNA, en("minutes-sign"))
    await assert_no_russian(detector, since)


@pytest.mark.essential
async def test_ballot_from_creation_to_results(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await send_vote(world)
    await world.presses(ANNA, en("ballot-choice-for"))
    await world.presses(VERA, en("ballot-choice-against"))
    ballot = await assembly.load_ballot(world, 1)
    await voting.vote(world, VERA, ballot, en("ballot-choice-abstain"))
    world.clock.tick(days=14)
    await world.settle()
    assert "not adopted" in world.screen(ANNA).lower()
    await voting.open_details(world, ANNA, ballot)
    await assert_no_russian(detector, since)


async def add_milestone(world: World, title: str, due: str) -> None:
    await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, en("roadmap-add"))
    owner = users.participant(MANUFACTURER).short_name
    await world.says(ORGANISER, f"{title} — {due} — {owner}")
    await world.presses(ORGANISER, en("form-send-action_item"))


@pytest.mark.essential
async def test_milestone_from_planning_to_completion(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await add_milestone(world, "Catalogue", "01.08.2026")
    await world.says(ANNA, "/roadmap")
    await world.presses(ANNA, "Catalogue", en("report-new"))
    await world.says(ANNA, "Printed", "yesterday")
    await world.presses(ANNA, en("form-send-report"))
    await world.presses(ORGANISER, en("action-done"), en("form-skip"))
    await world.presses(ORGANISER, en("form-send-milestone_result"))
    world.clock.tick(days=1)
    await world.settle()
    assert "Done: Catalogue" in world.screen(VERA)
    await assert_no_russian(detector, since)


async def test_directory_tasks_and_menus(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    for command in ("/participants", "/desk", "/menu", "/help", "/ballots", "/organisation"):
        await world.says(ORGANISER, command)
        await world.says(ANNA, command)
    await world.says(ORGANISER, "/participants", users.participant(MANUFACTURER).short_name[:-1])
    await world.presses(ORGANISER, users.participant(MANUFACTURER).short_name)
    assert "INN" in world.screen(ORGANISER)
    await assert_no_russian(detector, since)


async def test_meeting_change_and_cancellation(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await call_meeting(world, "16 March 2026 10:00")
    await world.presses(ANNA, en("rsvp-online"), en("meeting-calendar"))
    await world.presses(ORGANISER, en("record-edit"), en("label-meeting_start"))
    await world.says(ORGANISER, "17 March 2026 11:00")
    await world.presses(ORGANISER, en("record-save"))
    world.clock.tick(minutes=11)
    await world.settle()
    assert "17 March, 11:00" in world.screen(ANNA)
    await world.presses(ANNA, en("rsvp-online"))
    world.clock.current_time = datetime(2026, 3, 12, 4, tzinfo=UTC)
    await world.settle()
    await press(world, ORGANISER, callbacks.ShowMeeting(1))
    await world.presses(ORGANISER, en("meeting-cancel"))
    await world.says(ORGANISER, "No hall")
    await world.presses(ORGANISER, en("meeting-cancel-yes"))
    assert "No hall" in str(world.messages(ANNA))
    await assert_no_russian(detector, since)


async def test_announcement_from_review_to_recall(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    review = await world.says(ORGANISER, "/announce", "Doors open at ten")
    assert "All participants: 3 organisations" in review
    await world.presses(ORGANISER, en("form-send-announcement"))
    assert world.screen(ANNA).startswith("Doors open at ten")
    await world.presses(
        ORGANISER,
        en("record-history"),
        en("form-back"),
        en("record-delete"),
        en("record-delete-yes"),
    )
    assert "Recalled" in world.screen(ANNA)
    await assert_no_russian(detector, since)


async def test_ballot_and_milestone_reminders(detector: RussianTextDetector) -> None:
    world, since = detector.world, message_counts(detector.world)
    await send_vote(world)
    for title, due in (("Catalogue", "4 March 2026"), ("Site", "6 March 2026")):
        await add_milestone(world, title, due)
    world.clock.tick(days=2, hours=9)
    await world.settle()
    world.clock.tick(days=5, hours=15)
    await world.settle()
    assert "Milestones overdue" in str(world.messages(ANNA))
    await assert_no_russian(detector, since)
