"""The organisers' weekly note: when it comes, and what it lists."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly.models import Meeting
from bot.features.home import my_tasks, time_zone, weekly_note
from bot.features.people.privacy.services import erase_person
from bot.framework.feature import Task
from bot.framework.request import Request
from bot.framework.screen import Text
from bot.lib.address import EMAIL, telegram_address
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, assembly, inbox, meetings, minutes, roadmap
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.backups import restart_from_backup, take_backup
from tests.support.steps.emails import email_links, email_text, link_email, open_email_world
from tests.support.steps.people import as_organiser, list_by_email, submit_application
from tests.support.steps.records import wait
from tests.support.steps.staff import remove_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import WebSite
from tests.support.world import World

TUESDAY = date(2026, 3, 10)
"""The first working day of the second week: its Monday is a public holiday."""
MONDAY = date(2026, 3, 16)
WEEK = timedelta(weeks=1)
MEMBER = VOTER_BASE + 2
APPLICANT_NAME = users.participant(7).short_name
STAFF_EMAIL = "olga@example.org"


async def go_to(world: World, day: date, hour: int = 9) -> None:
    world.clock.current_time = datetime.combine(day, time(hour), world.app.context.zone)
    await wait(world)


def list_notes(world: World, account: int = ORGANISER) -> list[str]:
    texts = [message["text"] for message in world.messages(account)]
    return [text for text in texts if ru("note-why") in text]


async def add_milestone(world: World, text: str, owner: str, due: str) -> None:
    await roadmap.add_item(world, text, owner, due, ru("phase-initiation"))


async def hold_meeting(world: World) -> Meeting:
    """Hold a meeting at which both members adopt a motion."""
    meeting = await assembly.add_meeting(world, chair_id=await minutes.person_id(world, MEMBER))
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting)
    await assembly.enter_hands(world, ballot, {1: "for", 2: "for"})
    await assembly.close_ballot(world, ballot)
    await world.execute("UPDATE meetings SET closed_at = ends_at WHERE id = :id", id=meeting.id)
    return meeting


async def add_bad_address(world: World) -> None:
    await list_by_email(world, "Орлова Вера", "vera@example.org", organisation="Лад")
    [(person_id,)] = await world.rows("SELECT person_id FROM identities WHERE address LIKE 'vera%'")
    await world.app.database.transaction(
        lambda store: store.people.mark_unreachable(person_id, world.clock.now(), channel=EMAIL)
    )


async def add_waiting_thing(world: World, thing: str) -> None:
    match thing:
        case "application":
            await submit_application(world, users.participant(7))
        case "message":
            await inbox.write_to_organisers(world, MEMBER, "Можно ли указать филиал?")
        case "unissued minutes":
            await hold_meeting(world)
        case "late milestone":
            await add_milestone(world, "Собрать сведения", roadmap.OWNER_NAME, "05.03.2026")
        case "coming milestone":
            await add_milestone(world, "Подать заявку", roadmap.OWNER_NAME, "20.03.2026")
        case "meeting":
            await meetings.call_meeting(world, when="19.03.2026 10:00")
        case "bad address":
            await add_bad_address(world)


WORDS_BY_THING = {
    "application": APPLICANT_NAME,
    "message": "Можно ли указать филиал?",
    "unissued minutes": ru("task-minutes-issue"),
    "late milestone": "Собрать сведения",
    "coming milestone": "Подать заявку",
    "meeting": meetings.TITLE,
    "bad address": "vera@example.org",
}


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


@pytest.fixture
async def waiting(cluster: World) -> World:
    """A cluster with an application that nobody decides."""
    await add_waiting_thing(cluster, "application")
    return cluster


@pytest.fixture
async def cluster_with_mail(tmp_path: Path) -> AsyncIterator[World]:
    async with open_world_with_mail(tmp_path) as world:
        await add_voters(world, 2, 3)
        yield world


# What it lists


@pytest.mark.parametrize(("thing", "words"), WORDS_BY_THING.items(), ids=list(WORDS_BY_THING))
async def test_each_thing_that_waits_brings_a_note_to_staff_only(
    cluster_with_mail: World, thing: str, words: str
) -> None:
    world = cluster_with_mail
    await add_waiting_thing(world, thing)
    await go_to(world, TUESDAY)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        [note] = list_notes(world, organiser)
        assert words in note
    assert list_notes(world, MEMBER) == []


@pytest.mark.essential
async def test_minutes_are_listed_until_they_are_signed(cluster: World) -> None:
    await go_to(cluster, date(2026, 3, 6))
    meeting = await hold_meeting(cluster)
    await minutes.issue_minutes(cluster, meeting)
    await go_to(cluster, TUESDAY)
    await go_to(cluster, MONDAY)
    in_time, late = list_notes(cluster)
    assert ru("minutes-coming") in in_time
    assert ru("task-minutes-call") in late

    await minutes.sign_minutes(cluster, meeting, MEMBER)
    await go_to(cluster, MONDAY + WEEK)
    assert len(list_notes(cluster)) == 2


async def test_no_note_for_counts_drafts_or_what_is_far_off(cluster: World) -> None:
    await absentee.send_vote(cluster, fields={ru("label-absentee_open_until"): "20.03.2026 18:00"})
    await meetings.call_meeting(cluster, when="20.05.2026 10:00")
    await add_milestone(cluster, "Подать заявку", roadmap.STAFF, "20.06.2026")
    await absentee.compose_vote(cluster)
    await go_to(cluster, TUESDAY)
    assert list_notes(cluster) == []


async def test_an_empty_cluster_gets_no_note(world: World) -> None:
    await add_voters(world)
    await go_to(world, TUESDAY)
    assert list_notes(world) == []


async def test_the_application_leads_and_its_number_opens_it(waiting: World) -> None:
    world = waiting
    await add_waiting_thing(world, "message")
    await add_milestone(world, "Подать заявку", roadmap.STAFF, "12.03.2026")
    await go_to(world, TUESDAY)

    [note] = list_notes(world)
    assert note.startswith("Вас ждут 3 задачи")
    assert await as_organiser(world, my_tasks.count_tasks) == 4, "setting up is optional"
    parts = [
        APPLICANT_NAME,
        "Подать заявку",
        "филиал",
    ]
    positions = [note.index(part) for part in parts]
    assert positions == sorted(positions)
    assert note.count("Подать заявку") == 1
    assert world.keyboard(ORGANISER) == [["1", "2", "3"], [ru("menu-tasks")]]

    await world.presses(ORGANISER, "1", ru("application-accept"))
    assert list_notes(world) == [note], "it stays, for its other buttons"


async def test_three_hundred_tasks_make_a_short_note_that_hides_no_kind(
    waiting: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    await add_waiting_thing(waiting, "unissued minutes")
    list_tasks = my_tasks.list_tasks

    def list_many(request: Request) -> list[Task]:
        application, *others = my_tasks.sort_tasks(list_tasks(request))
        confidential = replace(application, detail=Text("task-draft"), has_confidential_detail=True)
        return [*[confidential] * 299, *others[:1]]

    monkeypatch.setattr(my_tasks, "list_tasks", list_many)
    await go_to(waiting, TUESDAY)
    [note] = list_notes(waiting)
    assert note.startswith("Вас ждут 300 задач")
    assert ru("task-minutes-issue") in note
    assert "И ещё 296 задач" in note
    assert ru("task-draft") not in note
    assert len(note.split()) <= 120


async def test_late_milestone_leads_and_far_ones_are_left_out(
    cluster: World,
) -> None:
    await add_milestone(cluster, "Снять зал", roadmap.STAFF, "13.03.2026")
    await add_milestone(cluster, "Подать заявку", roadmap.STAFF, "20.06.2026")
    await add_waiting_thing(cluster, "late milestone")
    await go_to(cluster, TUESDAY)

    [note] = list_notes(cluster)
    assert note.startswith("Вас ждут 2 задачи")
    assert "Собрать сведения\nСрок прошёл 5 марта" in note
    assert note.index("Собрать сведения") < note.index("Снять зал")
    assert "Подать заявку" not in note
    await cluster.presses(ORGANISER, "Собрать сведения")
    assert roadmap.OWNER_NAME in await cluster.presses(ORGANISER, ru("call-list-button"))


async def test_a_busy_week_fits_a_phone_and_only_the_email_has_the_counts(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2, 3)
        for title in ("Каталог", "Сайт", "Выставка"):
            await add_milestone(world, title, roadmap.OWNER_NAME, "12.03.2026")
        for thing in WORDS_BY_THING:
            await add_waiting_thing(world, thing)
        await wait(world, minutes=5)
        await link_email(world, SECOND_ORGANISER, STAFF_EMAIL)
        await go_to(world, TUESDAY)

        [note] = list_notes(world)
        for thing, words in WORDS_BY_THING.items():
            assert words in note or thing == "coming milestone", "three others come before it"
        assert "Каталог" in note
        assert ru("note-answers") not in note
        assert len(re.findall(r"[^\W\d]\S*", world.unfolded(ORGANISER))) <= 120

        emails = world.mail.emails_to(STAFF_EMAIL)
        [email] = [email for email in emails if ru("note-title") in email["Subject"]]
        assert WORDS_BY_THING["coming milestone"] in email_text(email)
        counts = email_text(email).partition(ru("note-answers"))[2]
        assert meetings.TITLE in counts
        assert ru("email-count", done=0, total=3) in counts


async def test_every_emailed_link_leads_through_sign_in_to_its_page(tmp_path: Path) -> None:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2, 3)
        for thing in WORDS_BY_THING:
            await add_waiting_thing(world, thing)
        await wait(world, minutes=5)
        await link_email(world, ORGANISER, STAFF_EMAIL)
        await go_to(world, TUESDAY)
        emails = world.mail.emails_to(STAFF_EMAIL)
        [note] = [email for email in emails if ru("note-title") in email["Subject"]]
        for words in WORDS_BY_THING.values():
            assert words in email_text(note)

        assert ru("email-signed").splitlines()[0] not in email_text(note)

        links = email_links(note)
        browser = WebSite(world).new_client()
        assert APPLICANT_NAME not in await browser.opens(links[ru("task-application-button")])
        await browser.presses(ru("email-link-send-code"))
        assert APPLICANT_NAME in await browser.enters_code(STAFF_EMAIL)
        assert len(links) > len(WORDS_BY_THING)
        for path in links.values():
            assert ru("email-link-needs-code") not in await browser.opens(path)


async def test_erasing_a_person_erases_the_notes_that_may_quote_them(cluster: World) -> None:
    await add_waiting_thing(cluster, "message")
    await go_to(cluster, TUESDAY)
    query = "SELECT kind FROM outbox WHERE body LIKE '%филиал%'"
    assert (weekly_note.WEEKLY_NOTE.name,) in await cluster.rows(query)

    def erase(request: Request) -> None:
        erase_person(request, request.store.people.find_by_address(telegram_address(MEMBER)))

    await as_organiser(cluster, erase)
    assert await cluster.rows(query) == []


# When it comes


async def test_it_comes_once_a_week_on_the_first_working_morning(waiting: World) -> None:
    world = waiting
    days = []
    for offset in range(3, 23):
        day = date(2026, 3, offset)
        count = len(list_notes(world))
        await go_to(world, day, hour=8)
        assert len(list_notes(world)) == count
        if day in {TUESDAY, MONDAY}:
            world = await world.restart()
        await go_to(world, day)
        days += [day] * (len(list_notes(world)) - count)
        if day == TUESDAY:
            world = await world.restart()
    assert days == [TUESDAY, MONDAY]


async def test_after_years_of_downtime_one_note_comes_by_day(waiting: World) -> None:
    await go_to(waiting, date(2029, 3, 14), hour=23)
    world = await waiting.restart()
    await wait(world)
    assert list_notes(world) == []
    await go_to(world, date(2029, 3, 15))
    await go_to(world, date(2029, 3, 16))
    assert len(list_notes(world)) == 1
    assert len(await world.rows("SELECT id FROM outbox WHERE kind = 'weekly note'")) == 2


@pytest.mark.parametrize("zone", ["Europe/Kaliningrad", "Asia/Kamchatka"])
async def test_a_new_time_zone_moves_the_note_and_repeats_none(waiting: World, zone: str) -> None:
    await go_to(waiting, TUESDAY)
    await as_organiser(waiting, lambda request: time_zone.change(request, ZoneInfo(zone)))
    await go_to(waiting, TUESDAY, hour=19)
    await go_to(waiting, MONDAY, hour=8)
    assert len(list_notes(waiting)) == 1
    await go_to(waiting, MONDAY)
    assert len(list_notes(waiting)) == 2


async def test_a_restore_repeats_no_note(waiting: World) -> None:
    backup = take_backup(waiting)
    await go_to(waiting, TUESDAY)
    await go_to(waiting, TUESDAY, hour=15)
    world = await restart_from_backup(waiting, backup)
    try:
        await wait(world, minutes=1)
        await as_organiser(world, lambda request: request.store.held_messages.release_all())
        await wait(world)
        assert len(list_notes(world)) == 1
        await go_to(world, MONDAY)
        assert len(list_notes(world)) == 2
    finally:
        await world.close()


async def test_a_queued_note_follows_what_happened_while_it_waited(waiting: World) -> None:
    world = waiting
    world.clock.current_time = datetime.combine(TUESDAY, time(9), world.app.context.zone)
    await world.app.scheduler.run_due_jobs()
    await remove_organiser(world, SECOND_ORGANISER)
    await wait(world)
    assert list_notes(world, SECOND_ORGANISER) == []
    assert len(list_notes(world)) == 1

    world.clock.current_time = datetime.combine(MONDAY, time(9), world.app.context.zone)
    await world.app.scheduler.run_due_jobs()
    await world.execute("UPDATE applications SET status = 'withdrawn', closed_at = 1")
    await wait(world)
    assert len(list_notes(world)) == 1
