"""A cluster with several jobs due at once: at noon on 4 March, Novosibirsk time."""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import replace
from pathlib import Path

from bot.sandbox.telegram.text import plain_spaces
from tests.support import users
from tests.support.bot_process import ProcessHarness, WorldTemplate, process_harness
from tests.support.labels import ru, ru_prefix
from tests.support.steps import absentee, announcements, meetings
from tests.support.steps.people import as_organiser
from tests.support.steps.roadmap import add_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World, make_settings

ORGANISERS = (users.ORGANISER, users.SECOND_ORGANISER)
ADOPTED_NOTICE = f"Рекомендация принята\n{absentee.QUESTION}"
RUN_OFF_NOTICE = "Нужен второй тур\nГде собраться?"
ANNOUNCEMENT_NOTICE, MEETING_REMINDER, ACTION_ITEM_REMINDER = (
    announcements.ANNOUNCEMENT_TEXT,
    ru_prefix("meeting-see-you", "on"),
    ru_prefix("action-reminder-news", "by"),
)
CHOICE_FIELDS = {
    ru("label-ballot_options"): "Бердск\nКольцово\nОмск",
}


async def prepare_noon_jobs(folder: Path, *numbers: int) -> WorldTemplate:
    """Build a cluster of these demo organisations, two days before the jobs are due.

    At noon two ballots close (one is adopted, one needs a run-off), an announcement goes out, and
    reminders are due for a meeting and for an action item of the first organisation. The number of
    organisations must be even.
    """
    world = await World.open(make_settings(folder))
    users.add_accounts(world.telegram)
    await add_voters(world, *numbers)
    await _schedule_meeting(world, *numbers)
    await add_item(world, "Каталог", users.participant(numbers[0]).short_name, "04.03.2026")
    await _open_ballots_and_vote(world, *numbers)
    await announcements.schedule_announcement(world, "4 марта 12:00")
    await world.app.close()
    return WorldTemplate(world)


@asynccontextmanager
async def harness_at_noon(template: WorldTemplate, folder: Path) -> AsyncIterator[ProcessHarness]:
    """Copy the template and advance the clock to just after noon. No bot is running yet."""
    async with process_harness(template.copy_to(folder)) as harness:
        harness.tick(days=2, hours=2, seconds=1)
        yield harness


def representative_accounts(numbers: tuple[int, ...]) -> tuple[int, ...]:
    """Return the Telegram accounts that represent these demo organisations."""
    return tuple(VOTER_BASE + number for number in numbers)


def expected_notices(numbers: tuple[int, ...]) -> list[tuple[int, str]]:
    """Return (Telegram account, text fragment) for each notice that is due at noon."""
    people = representative_accounts(numbers)
    results = [
        (person, fragment)
        for person in (*people, *ORGANISERS)
        for fragment in (ADOPTED_NOTICE, RUN_OFF_NOTICE)
    ]
    to_all = [
        (person, fragment)
        for person in people
        for fragment in (ANNOUNCEMENT_NOTICE, MEETING_REMINDER)
    ]
    return [*results, *to_all, (people[0], ACTION_ITEM_REMINDER)]


def delivered_copies(harness: ProcessHarness, person: int, fragment: str) -> list[str]:
    """Return the texts delivered to a person that contain `fragment`, oldest first."""
    accepted = harness.telegram.accepted_messages
    return [
        message.text
        for message in accepted
        if message.chat_id == person and fragment in plain_spaces(message.text)
    ]


def notice_states(harness: ProcessHarness) -> list[str]:
    """Return the delivery state of each noon notice queued so far."""
    kinds = "'absentee result', 'meeting reminder', 'reminder'"
    rows = harness.rows(
        f"SELECT state FROM outbox WHERE kind IN ({kinds}) OR subject_type = 'announcement'"
    )
    return [str(state) for (state,) in rows]


def are_all_notices_settled(harness: ProcessHarness, numbers: tuple[int, ...]) -> bool:
    """Return whether all expected notices were queued and have reached a final state."""
    states = notice_states(harness)
    return len(states) == len(expected_notices(numbers)) and not {"ready", "sending"} & {*states}


def count_journal_entries(harness: ProcessHarness, *actions: str) -> list[int]:
    """Return the number of journal entries for each action."""
    entries = [str(entry) for (entry,) in harness.rows("SELECT entry FROM journal")]
    return [sum(f'"action":"{action}"' in entry for entry in entries) for action in actions]


async def _schedule_meeting(world: World, *numbers: int) -> None:
    await meetings.call_meeting(world, when="4 марта 14:00")
    for person in representative_accounts(numbers):
        await world.presses(person, ru("rsvp-online"))


async def _open_ballots_and_vote(world: World, *numbers: int) -> None:
    people = representative_accounts(numbers)
    await send_vote_with_firm_deadline(world, "4 марта 12:00")
    for person in people:
        await world.presses(person, ru("ballot-choice-for"))
    await send_vote_with_firm_deadline(world, "4 марта 12:00", "Где собраться?", CHOICE_FIELDS)
    for index, person in enumerate(people):
        await world.presses(person, "Бердск" if index % 2 else "Кольцово")


async def send_vote_with_firm_deadline(
    world: World,
    deadline: str,
    question: str = absentee.QUESTION,
    fields: Mapping[str, str] | None = None,
) -> None:
    """Send an absentee vote that has had its one extension, so that no outage postpones it."""
    vote = await absentee.send_vote(
        world, question, {**(fields or {}), ru("label-absentee_open_until"): deadline}
    )
    extended = replace(vote, is_extended=True)
    await as_organiser(world, lambda r: r.store.absentee_votes.save_progress(extended))
