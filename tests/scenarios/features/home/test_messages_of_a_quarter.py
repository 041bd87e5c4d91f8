"""How many messages a director who answers at once gets unasked in a busy quarter.

Everything happens on a day of its own, so that no two things can share a message.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Awaitable, Callable
from datetime import date, datetime, time, timedelta
from functools import partial
from pathlib import Path

from bot.channels.web.urls import to_path
from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.framework.callbacks import Callback
from tests.support.labels import ru
from tests.support.steps import absentee, meetings, minutes, polls, roadmap
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.announcements import send_announcement
from tests.support.steps.assembly import check_in
from tests.support.steps.people import as_organiser, list_by_email
from tests.support.steps.records import wait
from tests.support.steps.roadmap import MARK_DONE
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import vote
from tests.support.users import ORGANISER
from tests.support.web_client import WebSite
from tests.support.world import World

MAX_UNASKED_MESSAGES = 28
IN_CHAT = VOTER_BASE + 3
BY_EMAIL = "director@example.org"
RECEIPT = ru("email-kind-vote-counted")
CHAIR = roadmap.OWNER
"""Owns the milestones, and signs the minutes."""
MILESTONES = {
    "Собрать сведения": date(2026, 3, 19),
    "Подготовить стратегию": date(2026, 4, 2),
    "Выбрать форму": date(2026, 4, 23),
    "Подписать соглашение": date(2026, 5, 14),
    "Подать заявку": date(2026, 5, 28),
}
BALLOT_DAYS = (date(2026, 3, 17), date(2026, 4, 7), date(2026, 4, 28), date(2026, 5, 19))
MEETING_DAYS = {date(2026, 3, 11): date(2026, 3, 31), date(2026, 4, 21): date(2026, 5, 6)}
"""The day of each meeting, by the day on which it is called."""
FIRST_DAY = date(2026, 3, 3)
LAST_DAY = date(2026, 6, 2)


class Quarter:
    """What the secretary and the members do, and what the two directors get."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.site = WebSite(world)
        self._replies: set[int] = set()
        """The ids of the chat messages that directly answered the director."""
        self._code_positions: set[int] = set()
        """The positions, in the other director's mailbox, of the codes that he asked for."""

    def _list_chat(self) -> dict[int, str]:
        """Return the bot's messages by id, oldest first. One that it deleted was still received."""
        texts = {}
        for message in reversed(list(self.world.telegram.newest_first(IN_CHAT))):
            if message["from"]["is_bot"]:
                texts[message["message_id"]] = message["text"]
        return texts

    def _list_chat_ids(self) -> set[int]:
        return set(self._list_chat())

    async def _in_chat(self, action: Awaitable[object]) -> None:
        """Let the director act. What the outbox sends meanwhile is still unasked."""
        earlier_ids = self._list_chat_ids()
        await action
        queued = await self.world.rows("SELECT message_id FROM outbox")
        self._replies |= self._list_chat_ids() - earlier_ids - {row[0] for row in queued}

    async def _on_site(self, path: str, *labels: str) -> None:
        """Let the director with only email sign in anew, open a page and press these buttons."""
        browser = self.site.new_client()
        await browser.asks_for_code(BY_EMAIL)
        self._code_positions.add(len(self.site.mail.emails[BY_EMAIL]) - 1)
        await browser.enters_code(BY_EMAIL)
        if ru("consent-agree") in browser.text:
            await browser.presses(ru("consent-agree"))
        await browser.opens(path)
        await browser.presses(*labels)

    def _path(self, page: Callback) -> str:
        codec = self.world.app.context.renderer.codec
        return to_path(codec, codec.encode(page))

    async def join(self) -> None:
        await add_voters(self.world, 2, 3)
        await list_by_email(self.world, "Орлов Иван Ильич", BY_EMAIL, organisation="Лад")
        await self._on_site("/")
        self._replies = self._list_chat_ids()

    def list_unasked_in_chat(self) -> list[str]:
        return [text for id_, text in self._list_chat().items() if id_ not in self._replies]

    def list_unasked_emails(self) -> list[str]:
        """Return the subjects, except those of his codes and of the receipts for his votes."""
        subjects = []
        for position, email in enumerate(self.site.mail.emails[BY_EMAIL]):
            if position not in self._code_positions and not email.subject.startswith(RECEIPT):
                subjects.append(email.subject)
        return subjects

    async def plan_milestones(self) -> None:
        for text, due in MILESTONES.items():
            phase = ru("phase-initiation")
            await roadmap.add_item(self.world, text, roadmap.OWNER_NAME, f"{due:%d.%m.%Y}", phase)

    async def reach_milestone(self, text: str) -> None:
        await roadmap.open_item(self.world, ORGANISER, text)
        await self.world.presses(ORGANISER, *MARK_DONE)

    async def answer_poll(self) -> None:
        await self._in_chat(self.world.presses(IN_CHAT, "В зале"))
        await self._on_site(self._path(callbacks.ShowPoll(1)), "В зале")
        await self.world.presses(CHAIR, "В зале")

    async def vote(self) -> None:
        absentee_vote = await absentee.latest_vote(self.world)
        [ballot] = absentee_vote.ballots
        choice = ru("ballot-choice-for")
        await vote(self.world, CHAIR, ballot, choice)
        await self._in_chat(vote(self.world, IN_CHAT, ballot, choice))
        await self._on_site(self._path(callbacks.ShowBallot(ballot.id)), choice)

    async def _load_meeting(self) -> Meeting:
        [(meeting_id,)] = await self.world.rows("SELECT max(id) FROM meetings WHERE is_remote = 0")
        return await as_organiser(self.world, lambda r: r.store.meetings.get(meeting_id))

    async def promise_to_come(self) -> None:
        page = callbacks.ShowMeeting((await self._load_meeting()).id)
        await self._in_chat(self.world.presses(IN_CHAT, ru("rsvp-coming")))
        await self._on_site(self._path(page), ru("rsvp-coming"))
        await self.world.presses(CHAIR, ru("rsvp-coming"))

    async def hold_meeting(self) -> None:
        """The secretary ticks everybody off at the door."""
        meeting = await self._load_meeting()
        await check_in(self.world, meeting)

    async def issue_minutes(self) -> None:
        meeting = await self._load_meeting()
        chair_id = await minutes.person_id(self.world, CHAIR)
        await self.world.execute(
            "UPDATE meetings SET chair_id = :chair WHERE id = :id", chair=chair_id, id=meeting.id
        )
        await minutes.issue_minutes(self.world, meeting)

    async def sign_minutes(self) -> None:
        await minutes.sign_minutes(self.world, await self._load_meeting(), CHAIR)


def plan_days(quarter: Quarter) -> dict[date, list[Callable[[], Awaitable[object]]]]:
    """Return what is done on each day, at 11:00."""
    world = quarter.world
    day = timedelta(days=1)
    steps = [
        (FIRST_DAY, quarter.plan_milestones),
        (date(2026, 3, 4), partial(polls.send_poll, world)),
        (date(2026, 3, 4), quarter.answer_poll),
        (date(2026, 4, 10), partial(send_announcement, world)),
    ]
    for text, due in MILESTONES.items():
        steps.append((due, partial(quarter.reach_milestone, text)))
    for number, sent_on in enumerate(BALLOT_DAYS, 1):
        steps.append((sent_on, partial(absentee.send_vote, world, f"Утвердить смету № {number}")))
        steps.append((sent_on, quarter.vote))
    for called_on, held_on in MEETING_DAYS.items():
        when = f"{held_on:%d.%m.%Y} 11:00"
        steps.append((called_on, partial(meetings.call_meeting, world, when=when)))
        steps.append((called_on, quarter.promise_to_come))
        steps.append((held_on, quarter.hold_meeting))
        steps.append((held_on + day, quarter.issue_minutes))
        steps.append((held_on + 2 * day, quarter.sign_minutes))

    steps_by_day = defaultdict(list)
    for step_day, step in steps:
        steps_by_day[step_day].append(step)
    return steps_by_day


async def go_to(world: World, day: date, *, hour: int) -> None:
    world.clock.current_time = datetime.combine(day, time(hour), world.app.context.zone)
    await world.settle()
    while await world.app.database.read(world._is_anything_due):  # a chat takes one at a time
        await wait(world)


async def live_through(quarter: Quarter) -> None:
    world = quarter.world
    steps_by_day = plan_days(quarter)
    day = FIRST_DAY
    while day <= LAST_DAY:
        await go_to(world, day, hour=9)
        if day in steps_by_day:
            await go_to(world, day, hour=11)
        for step in steps_by_day.get(day, []):
            await step()
            await wait(world)
        if day in steps_by_day:  # what waits for corrections goes out by the evening
            await go_to(world, day, hour=19)
        day += timedelta(days=1)


def describe(messages: list[str]) -> str:
    first_lines = [" / ".join(message.splitlines()[:2]) for message in messages]
    return "\n".join(f"{number}. {line}" for number, line in enumerate(first_lines, 1))


async def test_a_director_gets_at_most_28_unasked_messages(tmp_path: Path) -> None:
    async with open_world_with_mail(tmp_path) as world:
        quarter = Quarter(world)
        await quarter.join()
        await live_through(quarter)

        receipts = [each for each in quarter.site.mail.emails[BY_EMAIL] if RECEIPT in each.subject]
        assert len(receipts) == len(BALLOT_DAYS)
        assert await world.rows("SELECT count(*) FROM ballots WHERE final_at > 0") == [(4,)]
        assert await world.rows("SELECT count(*) FROM responses WHERE answered_at IS NULL") == [
            (0,)
        ]
        in_chat = quarter.list_unasked_in_chat()
        by_email = quarter.list_unasked_emails()
        assert len(in_chat) == len(by_email), "neither count passes over a message"
        for unasked in (in_chat, by_email):
            listing = describe(unasked)
            assert len(unasked) <= MAX_UNASKED_MESSAGES, listing
            for text in MILESTONES:
                assert sum(text in line for line in listing.splitlines()) >= 1, listing
            assert listing.count("Утвердить смету") == 2 * len(BALLOT_DAYS), listing
            assert listing.count("Протокол") >= len(MEETING_DAYS), listing
