"""A large cluster: the roll is complete, and serving one person loads no more rows."""

from __future__ import annotations

import re
from collections import Counter
from datetime import timedelta
from pathlib import Path

from bot.address import telegram_address
from bot.meetings import callbacks
from bot.meetings.attendance.rules import AttendanceMode, Attendee, CheckInRecord
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.people.models import ListingDetails, ListingRole, OrganisationDetails, OrganisationStatus
from bot.registry import ALL_FEATURES
from bot.ui.callbacks import Callback
from bot.ui.request import Request, Sender
from storage.store import Store
from tests.support import users
from tests.support.statements import count_rows
from tests.support.steps.ballots import VOTER_BASE, add_voters, open_ballot
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import open_meeting_card, schedule_meeting
from tests.support.web_client import PUBLIC_URL, telegram_user_browser
from tests.support.world import START_TIME, World, make_settings

ORGANISER = users.ORGANISER
VOTERS = (2, 3, 4)
IN_CHAT, ON_PAGE, SILENT = (VOTER_BASE + number for number in VOTERS)
MEETING, FIRST_FIRM = 1, len(VOTERS) + 1


async def press(world: World, person: int, callback: Callback) -> None:
    await dispatch_callbacks(world, person, [world.app.context.renderer.codec.encode(callback)])


async def convene(world: World, firms: int) -> None:
    """Add VOTERS and "Фирма 000" and so on, of which every second promises to attend."""
    await add_voters(world, *VOTERS)
    now = world.clock.now()

    def add_firms(store: Store) -> None:
        empty = dict.fromkeys(OrganisationDetails.__dataclass_fields__)
        for number in range(firms):
            names = dict.fromkeys(("full_name", "short_name"), f"Фирма {number:03}")
            details = OrganisationDetails(**empty | names)
            status = OrganisationStatus.VOTES if number % 10 else OrganisationStatus.OBSERVES
            id_ = store.organisations.add(details, status)
            head = store.people.add(ref=f"firm-{number}", name="Иван", language="ru", now=now)
            store.listings.add(
                id_, head.id, ListingRole.MAIN, ListingDetails(), listed_by=None, now=now
            )

    def reply(store: Store) -> None:
        for id_ in range(FIRST_FIRM, FIRST_FIRM + firms):
            answer = RsvpAnswer.DECLINED if id_ % 2 else RsvpAnswer.IN_PERSON
            store.rsvps.save(MEETING, id_, answer, actor_id=1, now=now)

    await world.app.database.transaction(add_firms)
    await schedule_meeting(world, starts="04.03.2026 12:00", reply_by="", form="Очно")
    await world.app.database.transaction(reply)


async def fill_half_of_the_hall(world: World, firms: int) -> None:
    def check_in(store: Store) -> None:
        record = CheckInRecord(AttendanceMode.IN_PERSON, Attendee("Иван"), world.clock.now())
        for id_ in range(FIRST_FIRM, FIRST_FIRM + firms // 2):
            store.attendance.check_in(MEETING, id_, record, actor_id=1)

    world.clock.current_time = START_TIME + timedelta(days=2, hours=1, minutes=45)
    await world.settle()
    await press(world, ORGANISER, callbacks.OpenCheckInEarly(MEETING))
    await world.app.database.transaction(check_in)


async def test_the_roll_pages_through_everyone_once_and_counts_without_observers(world: World):
    await convene(world, 120)
    assert "48 из 111" in await open_meeting_card(world, SILENT)
    browser = await telegram_user_browser(world, SILENT)
    last_page = await browser.opens(f"/meetings/{MEETING}/rsvps?page=2")
    assert re.findall(r"Фирма (\d+)", last_page) == [*map(str, range(100, 120, 2))]
    await fill_half_of_the_hall(world, 120)
    await press(world, ORGANISER, callbacks.StartRecordGuest(MEETING))
    pages = [await world.says(ORGANISER, "Пётр Гостев")]
    while "Следующие" in " ".join(world.labels(ORGANISER)):
        pages.append(await world.presses(ORGANISER, "Следующие"))

    numbers = [int(number) for page in pages for number in re.findall(r"Фирма (\d+)", page)]
    assert numbers == [*range(0, 120, 2), *range(1, 120, 2)]
    assert ["Гостев" in page for page in pages[1:]] == [False] * 14 + [True]
    assert "54 из 111" in pages[-1]
    assert "ещё не отмечены: 30" in pages[-1]


async def count_rows_of_hooks(world: World, account: int) -> dict[str, Counter[str]]:
    """Run the `before_send` hook of every message that the person has ever been sent."""
    messages = await world.rows("SELECT person_id, kind, key FROM outbox ORDER BY id")

    def run(request: Request) -> dict[str, Counter[str]]:
        rows = {}
        for person_id, kind, key in messages:
            if person_id == request.actor.id:
                with count_rows() as rows[kind]:
                    ALL_FEATURES.before_send[kind](request, person_id, key)
        return rows

    dispatcher = world.app.update_receiver._dispatcher
    return await dispatcher.read_as(Sender(telegram_address(account), ""), run)


async def count_rows_of_a_meeting(folder: Path, firms: int) -> dict[str, Counter[str]]:
    """Map each step that concerns one person to the rows that it loads."""
    folder.mkdir()
    world = await World.open(make_settings(folder, public_url=PUBLIC_URL))
    try:
        for account in (ORGANISER, users.SECOND_ORGANISER):
            world.telegram.add_person("Организатор", person_id=account, language_code="ru")
        await convene(world, firms)
        await open_ballot(world)
        await world.says(ORGANISER, "/poll Когда?\n10 марта\n11 марта")
        await world.presses(ORGANISER, "Отправить опрос")
        rows = {}
        with count_rows() as rows["RSVP"]:
            await open_meeting_card(world, IN_CHAT)
            await press(world, IN_CHAT, callbacks.RecordRsvp(MEETING, 1, RsvpAnswer.IN_PERSON))
        await advance_time(world, days=1, hours=1)
        rows |= await count_rows_of_hooks(world, SILENT)
        await fill_half_of_the_hall(world, firms)
        rows = await count_rows_of_hooks(world, IN_CHAT) | rows
        with count_rows() as rows["check-in in the chat"]:
            check_in = callbacks.CheckIn(MEETING, 1, AttendanceMode.IN_PERSON)
            await press(world, IN_CHAT, check_in)
        with count_rows() as rows["check-in by staff"]:
            await press(world, ORGANISER, callbacks.CheckInOrganisation(MEETING, 3))
        member, organiser = [
            await telegram_user_browser(world, each) for each in (ON_PAGE, ORGANISER)
        ]
        with count_rows() as rows["check-in on the page"]:
            await member.opens(f"/meetings/{MEETING}")
            await member.presses("Я на месте")
        with count_rows() as rows["roll on the page"]:
            await organiser.opens(f"/meetings/{MEETING}/check-in")
        assert await world.rows("SELECT COUNT(*) FROM attendance") == [(firms // 2 + 3,)]
        return rows
    finally:
        await world.close()


async def test_one_person_costs_the_same_rows_at_any_size(tmp_path: Path):
    small = await count_rows_of_a_meeting(tmp_path / "small", 110)
    large = await count_rows_of_a_meeting(tmp_path / "large", 130)

    assert small.keys() >= {"meeting: reply", "meeting: soon", "poll opened", "ballot opened"}
    assert {step: extra for step in small if (extra := large[step] - small[step])} == {}
