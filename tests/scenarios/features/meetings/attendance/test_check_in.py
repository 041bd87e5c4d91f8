"""One check-in, whichever way it is reached: the QR code, the menu and the hall's list."""

from __future__ import annotations

import re
from datetime import timedelta
from pathlib import Path

import pytest

from bot.features.absentee.forms import ABSENTEE_FORM
from bot.features.assembly.models import Meeting, MeetingFormat, Presence, Rsvp
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.ballots.hall_form import BALLOT_FORM
from bot.features.meetings.attendance.callbacks import (
    Arrivals,
    CheckIn,
    CheckInAll,
    RecordRsvp,
    SetPresence,
)
from bot.features.meetings.hall.callbacks import PutToVote
from bot.features.minutes.callbacks import CorrectMinutes
from bot.features.people.models import OrganisationStatus
from bot.framework.forms.form import Form
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.accounts import emailed_code, open_world_with_mail
from tests.support.steps.attendance import LINK, call_meeting, load_seats, open_list, scan_qr_code
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import advance_time
from tests.support.steps.minutes import issue_minutes, read_minutes, sign_minutes
from tests.support.steps.people import (
    add_by_name,
    as_organiser,
    change_status,
    list_by_email,
    register_organisers,
)
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import ORGANISER, STRANGER
from tests.support.web_client import WebSite, telegram_user_browser
from tests.support.world import World

PARK, IMPLANT = 501, 502
PROMISES = {1: Rsvp.COMING, 2: Rsvp.ONLINE, 3: Rsvp.COLLEAGUE, 4: Rsvp.NOT_COMING, 5: None}
"""By organisation. A meeting with one way of attending refuses the promise of the other."""
HERE = ru("attendance-here-in_person")


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, *PROMISES)
    return world


async def check_in_everybody(world: World, meeting: Meeting, way: str, mode: Presence) -> None:
    ballot = await assembly.add_ballot(world, meeting)
    if way == "all at once":
        await press(world, ORGANISER, CheckInAll(meeting.id, Arrivals.PROMISED))
        await press(world, ORGANISER, CheckInAll(meeting.id, Arrivals.EVERYBODY))
        return
    for id_, seat in (await load_seats(world, meeting)).items():
        match way:
            case "own button":
                await scan_qr_code(world, meeting, 500 + id_)
                await world.presses(500 + id_, ru(f"attendance-here-{mode}"))
            case "staff's choice":
                await press(world, ORGANISER, SetPresence(meeting.id, id_, mode))
            case "number":
                await open_list(world, meeting)
                await world.presses(ORGANISER, seat.name)
            case "vote":
                await assembly.cast_vote(world, ballot, 500 + id_, "for")
            case "hand":
                await assembly.enter_hands(world, ballot, {id_: "for"})


@pytest.mark.parametrize(
    "way", ["own button", "staff's choice", "number", "all at once", "vote", "hand"]
)
@pytest.mark.parametrize(
    ("kind", "mode"),
    [
        (MeetingFormat.HALL, Presence.IN_PERSON),
        (MeetingFormat.ONLINE, Presence.ONLINE),
        (MeetingFormat.BOTH, Presence.IN_PERSON),
        (MeetingFormat.BOTH, Presence.ONLINE),
    ],
)
async def test_check_in_records_only_what_was_said(
    cluster: World, kind: MeetingFormat, mode: Presence, way: str
) -> None:
    starts_at = cluster.clock.now() + timedelta(hours=2)
    meeting = await call_meeting(cluster, starts_at=starts_at, format=kind)
    for id_, promise in PROMISES.items():
        if promise:
            await press(cluster, 500 + id_, RecordRsvp(meeting.id, promise))
    cluster.clock.tick(hours=2)
    await check_in_everybody(cluster, meeting, way, mode)

    said: dict[int, bool | None] = dict.fromkeys(PROMISES)
    if kind is not MeetingFormat.BOTH or way in {"own button", "staff's choice"}:
        said = dict.fromkeys(PROMISES, mode is Presence.ONLINE)
    elif way in {"number", "all at once"}:  # staff confirm a promise
        said |= {1: False, 2: True}
    came = await load_seats(cluster, meeting)
    assert all(seat.is_present for seat in came.values())
    assert {id_: each.is_online for id_, each in came.items()} == said
    for id_ in (3, 4):  # their directors said that they would be away
        assert bool(came[id_].attendee_id) == (way in {"own button", "vote"})


@pytest.mark.parametrize("other", [Presence.IN_PERSON, Presence.PRESENT])
async def test_minutes_count_those_online_only_if_all_have_said(cluster: World, other: Presence):
    meeting = await assembly.add_meeting(cluster, link=LINK)
    await press(cluster, PARK, CheckIn(meeting.id, Presence.ONLINE))
    await press(cluster, ORGANISER, SetPresence(meeting.id, 2, other))
    await issue_minutes(cluster, meeting)
    text = " ".join(await read_minutes(cluster, meeting))
    assert ("из них дистанционно" in " ".join(text.split())) == (other is Presence.IN_PERSON)


@pytest.mark.essential
async def test_qr_code_leads_to_the_check_in_of_one_named_organisation(cluster: World) -> None:
    await add_representative(cluster, 2, PARK)
    meeting = await assembly.add_meeting(cluster)
    await scan_qr_code(cluster, meeting, PARK)
    card = await cluster.presses(PARK, HERE, "Обь-Имплант")
    seats = await load_seats(cluster, meeting)
    assert [id_ for id_, seat in seats.items() if seat.is_present] == [2]
    assert ru("attendance-here-for", name=seats[1].name) in card


async def test_whoever_has_left_is_told_so_and_can_come_back(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    await press(cluster, ORGANISER, SetPresence(meeting.id, 2, Presence.LEFT))

    note = ru("attendance-here-again", names=(await load_seats(cluster, meeting))[2].name)
    assert note in await cluster.says(IMPLANT, "/menu")
    assert note in await scan_qr_code(cluster, meeting, IMPLANT)
    await cluster.presses(IMPLANT, HERE)
    assert (await load_seats(cluster, meeting))[2].is_in_hall


async def test_first_sign_in_needs_no_second_scan(tmp_path: Path) -> None:
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        id_ = await list_by_email(world, "Вера Орлова", "vera@lad.example")
        meeting = await assembly.add_meeting(world)
        await scan_qr_code(world, meeting, STRANGER)
        assert ru("attendance-sign-in-first") in await world.presses(STRANGER, ru("consent-agree"))
        await world.presses(STRANGER, ru("newcomer-sign-in"))
        await world.says(STRANGER, "vera@lad.example")
        card = await world.says(STRANGER, emailed_code(world, "vera@lad.example"))
        assert meeting.title in card
        assert ru("menu-meeting-running") not in card
        await world.presses(STRANGER, HERE)
        assert (await load_seats(world, meeting))[id_].is_present


async def test_first_sign_in_on_the_website_ends_at_the_meeting(tmp_path: Path) -> None:
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        id_ = await list_by_email(world, "Вера Орлова", "vera@lad.example")
        meeting = await assembly.add_meeting(world)
        browser = WebSite(world).new_client()
        await browser.logs_in("vera@lad.example", f"/c/start/checkin-{meeting.id}")
        await browser.presses(ru("consent-agree"))
        assert f"/meetings/{meeting.id}" in browser.url
        await browser.presses(HERE)
        assert (await load_seats(world, meeting))[id_].is_present


async def test_menu_opens_with_the_meeting_while_it_runs(cluster: World) -> None:
    starts_at = cluster.clock.now() + timedelta(minutes=30)
    meeting = await assembly.add_meeting(cluster, starts_at=starts_at)
    assert "Собрание начнётся в 10:30" in await cluster.says(IMPLANT, "/start")
    await cluster.presses(IMPLANT, HERE)
    await cluster.says(ORGANISER, "/menu")
    assert cluster.labels(ORGANISER)[0] == ru("attendance-who-came-question")

    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting, is_open=False)
    await press(cluster, ORGANISER, PutToVote(ballot.id))
    assert "О плане работы" in await cluster.says(ORGANISER, "/menu")
    assert cluster.labels(ORGANISER)[0] == ru("item-run")
    assert ru("menu-meeting-running") in await cluster.says(IMPLANT, "/menu")
    await cluster.presses(IMPLANT, ru("task-hall-vote-button"), ru("ballot-choice-against"))

    await as_organiser(cluster, lambda request: close_meeting(request, meeting))
    assert ru("menu-meeting-running") not in await cluster.says(IMPLANT, "/menu")


@pytest.mark.parametrize(("where", "form"), [("hall", BALLOT_FORM), ("remote", ABSENTEE_FORM)])
async def test_vote_from_the_menu_of_a_meeting_asks_where(cluster: World, where: str, form: Form):
    await assembly.add_meeting(cluster)
    await cluster.says(ORGANISER, "/menu")
    await cluster.presses(ORGANISER, ru("absentee-new"), ru(f"vote-where-{where}"))
    assert await cluster.rows("SELECT form FROM drafts") == [(form.name,)]


async def test_all_who_promised_records_the_names_that_were_shown(cluster: World) -> None:
    meeting = await call_meeting(cluster, starts_at=cluster.clock.now() + timedelta(hours=2))
    await press(cluster, ORGANISER, RecordRsvp(meeting.id, Rsvp.COMING, 2))
    cluster.clock.tick(hours=2)
    line = "ООО «Обь-Имплант» · Человек 502"
    assert line in await open_list(cluster, meeting)
    assert f"✓ {line}" in await cluster.presses(ORGANISER, ru("attendance-all-promised", count=1))


async def test_thirty_long_names_keep_their_numbers_on_one_screen(world: World) -> None:
    await register_organisers(world)
    name = "ФГБУ «Научно-исследовательский институт восстановительной хирургии № {}»"
    await add_by_name(world, *map(name.format, range(1, 28)), contact="Садовая Мария Ильинична")
    await add_by_name(world, "Министерство", contact="Степной Эдуард Ильич")
    await change_status(world, "Министерство", OrganisationStatus.OBSERVES)
    meeting = await assembly.add_meeting(world)
    await open_list(world, meeting)
    before = re.findall(r"(?m)^\d+\..*", await world.presses(ORGANISER, "28"))
    assert world.alert(ORGANISER) == "28. Министерство — Очно"

    await world.presses(ORGANISER, ru("attendance-add-guest"))
    assert ru("attendance-one-guest") in await world.says(ORGANISER, "Верховцев, k@example.org")
    assert "1 наблюдатель и 1 гость" in await world.says(ORGANISER, "Константин Верховцев")
    await add_by_name(world, "АО «Авангард»")
    shown = await open_list(world, meeting)
    assert {*before, "30. АО «Авангард»"} <= set(shown.splitlines())
    assert world.labels(ORGANISER)[29] == "АО «Авангард»"

    assert "29. ✓ Константин Верховцев, гость" in await world.says(ORGANISER, "верхов")
    assert "29. Константин Верховцев" in await world.presses(ORGANISER, "29")
    assert "Министерство" in await world.says(ORGANISER, "степной")


async def test_a_forgotten_guest_is_added_from_the_list_after_the_meeting(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    cluster.clock.tick(days=2)
    await open_list(cluster, meeting)

    assert ru("attendance-no-match") in await cluster.says(ORGANISER, "Иван Гостев")
    await cluster.presses(ORGANISER, ru("attendance-add-guest"))

    assert "✓ Иван Гостев" in await cluster.says(ORGANISER, "Иван Гостев")


async def test_the_menu_stops_asking_whoever_has_been_checked_in(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await cluster.says(IMPLANT, "/menu")
    assert HERE in cluster.labels(IMPLANT)

    await press(cluster, ORGANISER, SetPresence(meeting.id, 2, Presence.PRESENT))
    await advance_time(cluster, minutes=1)

    assert HERE not in cluster.labels(IMPLANT)


async def test_an_unanswered_invitation_follows_the_meeting_to_its_minutes(cluster: World) -> None:
    meeting = await call_meeting(cluster, starts_at=cluster.clock.now() + timedelta(hours=2))
    await advance_time(cluster, hours=2)
    await assembly.check_in(cluster, meeting)
    await issue_minutes(cluster, meeting)
    await advance_time(cluster, minutes=1)
    assert cluster.find_messages(IMPLANT, "minutes-state-unsigned")

    await sign_minutes(cluster, meeting, PARK)
    await advance_time(cluster, minutes=1)

    assert not cluster.find_messages(IMPLANT, "minutes-state-unsigned")


async def test_correcting_minutes_leads_to_the_list_which_takes_name_after_name(cluster) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    await issue_minutes(cluster, meeting)
    await press(cluster, ORGANISER, CorrectMinutes(meeting.id))
    await cluster.presses_keys(ORGANISER, "attendance-who-came-question")

    for name in ("Обь-Имплант", "Человек 501"):
        assert ru("attendance-set-question") in await cluster.says(ORGANISER, name)


async def test_a_walk_in_guest_is_added_on_the_page(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens(f"/meetings/{meeting.id}/attendance")
    await page.presses(ru("attendance-add-guest"))
    await page.fills(attendance_guest="Иван Гостев")
    assert "✓ Иван Гостев" in await open_list(cluster, meeting)


async def test_a_held_meeting_names_nobody_beside_an_absent_organisation(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    await press(cluster, ORGANISER, SetPresence(meeting.id, 1, Presence.PRESENT))
    await cluster.execute(
        "UPDATE people SET name = 'Нина Новикова' "
        "WHERE id IN (SELECT person_id FROM current_listings WHERE organisation_id = 2)"
    )
    assert "Новикова" in await open_list(cluster, meeting)

    await as_organiser(cluster, lambda r: close_meeting(r, r.store.meetings.get(meeting.id)))

    assert "Новикова" not in await open_list(cluster, meeting)
    browser = await telegram_user_browser(cluster, ORGANISER)
    assert "Новикова" not in await browser.opens(f"/meetings/{meeting.id}/attendance")
