"""Checking in, "Who came?", correcting a row, and the sign-in sheet."""

from __future__ import annotations

import re
from datetime import date, timedelta
from io import BytesIO

import docx
import pytest

from bot.features.assembly.callbacks import TickAttendance
from bot.features.assembly.models import Meeting, Presence, Rsvp, Verdict
from bot.features.assembly.operations.meetings import close_meeting
from bot.features.meetings.attendance.callbacks import (
    Arrivals,
    CheckIn,
    CheckInAll,
    RecordRsvp,
    ShowSeat,
)
from bot.features.meetings.hall.callbacks import PutToVote
from bot.features.people.models import ListingRole
from bot.framework.records.callbacks import GetGeneratedFile
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.attendance import (
    call_meeting,
    check_in_by_qr_code,
    load_seats,
    open_card,
    open_list,
    scan_qr_code,
)
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.minutes import person_id, review_minutes
from tests.support.steps.people import add_colleague, as_organiser
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import COLLEAGUE, ORGANISER, STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import MORE, World

PARK, IMPLANT, CERAMICS, CARDIO = 501, 502, 503, 504
WHO_CAME = "Кто пришёл от организации?"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """It starts in two hours."""
    await add_voters(world, 1, 2, 3, 4, until=date(2026, 12, 31))
    starts_at = world.clock.now() + timedelta(hours=2)
    return await call_meeting(world, "О плане работы", "О взносах", starts_at=starts_at)


@pytest.fixture
async def running(world: World, meeting: Meeting) -> Meeting:
    """Two organisations have promised, and it has begun."""
    await world.presses(PARK, ru("rsvp-coming"))
    await world.presses(IMPLANT, ru("rsvp-online"))
    world.clock.tick(hours=2)
    await world.settle()
    return meeting


async def list_present(world: World, meeting: Meeting) -> list[int]:
    return sorted(
        id_ for id_, seat in (await load_seats(world, meeting)).items() if seat.is_present
    )


async def read_attendees(world: World, meeting: Meeting) -> str:
    await open_list(world, meeting)
    return await world.presses(ORGANISER, MORE, ru("attendance-correct"))


async def add_guest(world: World, meeting: Meeting) -> None:
    await start_and_consent(world, STRANGER)
    guest_id = await person_id(world, STRANGER)
    await world.execute(
        "INSERT INTO meeting_guests (meeting_id, person_id, listed_at) "
        f"VALUES ({meeting.id}, {guest_id}, 1)"
    )


@pytest.mark.essential
async def test_check_in_opens_by_itself_an_hour_ahead(world: World, meeting: Meeting) -> None:
    world.clock.tick(minutes=59)
    assert "откроется за час" in await scan_qr_code(world, meeting, IMPLANT)
    await open_card(world, meeting, IMPLANT)
    assert ru("attendance-here-in_person") not in world.labels(IMPLANT)

    world.clock.tick(minutes=1)
    await open_card(world, meeting, IMPLANT)
    card = await world.presses(IMPLANT, ru("attendance-here-in_person"))
    assert "Вы отмечены" in card
    assert "1 из 4\nКворума нет, не хватает одной организации." in card
    assert ru("attendance-here-in_person") not in world.labels(IMPLANT)
    assert "Кворум есть" in await check_in_by_qr_code(world, meeting, CERAMICS)
    assert await list_present(world, meeting) == [2, 3]


async def test_colleague_who_checked_in_first_stays_the_attendee(world: World, running: Meeting):
    await add_representative(world, 3, PARK)
    for account in (PARK, CERAMICS):
        await press(world, account, CheckIn(running.id, Presence.IN_PERSON, 3))
    assert (await load_seats(world, running))[3].attendee_id == await person_id(world, PARK)


@pytest.mark.parametrize(
    ("promise", "mode"), [(Rsvp.ONLINE, Presence.IN_PERSON), (Rsvp.COMING, Presence.ONLINE)]
)
async def test_qr_code_keeps_the_way_of_attending_that_is_on_record(
    world: World, meeting: Meeting, promise: Rsvp, mode: Presence
) -> None:
    await press(world, IMPLANT, RecordRsvp(meeting.id, promise))
    world.clock.tick(hours=2)
    await press(world, IMPLANT, CheckIn(meeting.id, mode))
    assert "отмечена" in await scan_qr_code(world, meeting, IMPLANT)
    assert (await load_seats(world, meeting))[2].is_online == (mode is Presence.ONLINE)


async def test_contact_and_outsider_cannot_check_in(world: World, running: Meeting) -> None:
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    await start_and_consent(world, STRANGER)
    for account in (COLLEAGUE, STRANGER):
        refusal = await scan_qr_code(world, running, account)
        assert "Попросите секретаря" in refusal
        await press(world, account, CheckIn(running.id, Presence.IN_PERSON, 2))
    assert running.title not in refusal
    assert await list_present(world, running) == []


async def test_nobody_checks_themselves_in_afterwards(world: World, running: Meeting) -> None:
    await as_organiser(world, lambda request: close_meeting(request, running))
    assert "Собрание завершено" in await scan_qr_code(world, running, IMPLANT)
    assert await list_present(world, running) == []


async def test_latecomer_is_shown_the_open_ballot(world: World, running: Meeting) -> None:
    await assembly.add_ballot(world, running)
    assert "Утвердить план работы" in await check_in_by_qr_code(world, running, CARDIO)
    await world.presses(CARDIO, ru("ballot-choice-against"))
    assert await world.rows("SELECT organisation_id, choice FROM votes") == [(4, "against")]


async def test_latecomer_whom_staff_check_in_gets_the_ballot(
    world: World, running: Meeting
) -> None:
    await assembly.check_in(world, running, [1, 2])
    ballot = await assembly.add_ballot(world, running, is_open=False)
    await press(world, ORGANISER, PutToVote(ballot.id))
    await open_list(world, running)
    await world.says(ORGANISER, "кардио")
    await world.presses(ORGANISER, ru("attendance-set-in_person"))
    assert "Утвердить план работы" in world.screen(CARDIO)
    assert ru("ballot-choice-for") in world.labels(CARDIO)
    assert ru("ballot-choice-for") not in world.labels(CERAMICS)


@pytest.mark.parametrize(
    ("labels", "present"),
    [
        ([ru("attendance-who-came-question"), ru("attendance-all-promised", count=2)], [1, 2]),
        (
            [ru("attendance-who-came-question"), ru("attendance-all-everybody", count=4)],
            [1, 2, 3, 4],
        ),
        ([ru("attendance-who-came-question"), "Обь-Имплант", "Кардио"], [2, 4]),
    ],
)
@pytest.mark.essential
async def test_who_came_takes_two_actions_or_three_and_sends_nothing(
    world: World, running: Meeting, labels: list[str], present: list[int]
) -> None:
    outbox = await world.rows("SELECT id FROM outbox")
    await open_card(world, running)
    for label in labels:
        assert any(label in each for each in world.labels(ORGANISER))
        assert len(world.messages(ORGANISER)[-1]["buttons"]) <= 6
        await world.presses(ORGANISER, label)
    assert "О плане работы" in await world.presses(ORGANISER, ru("item-run"))
    assert await list_present(world, running) == present
    assert await world.rows("SELECT id FROM outbox") == outbox
    assert "Обь-Имплант» — Онлайн\nЧеловек 502" in await read_attendees(world, running)


@pytest.mark.parametrize(
    "who", [ru("attendance-all-promised", count=2), ru("attendance-all-everybody", count=4)]
)
async def test_director_who_sends_a_colleague_is_never_recorded(
    world: World, meeting: Meeting, who: str
) -> None:
    await add_colleague(world, users.participant(3))
    await open_card(world, meeting, COLLEAGUE)
    await world.presses(COLLEAGUE, ru("rsvp-coming"))
    await world.presses(IMPLANT, ru("rsvp-colleague"))
    world.clock.tick(hours=2)
    await open_list(world, meeting)
    assert WHO_CAME in await world.presses(ORGANISER, who)
    shown = await read_attendees(world, meeting)
    assert "Человек 502" not in shown
    assert "биокерамика» — Очно\nИгорь Напарник" in shown


async def test_one_press_counts_only_those_whom_it_checks_in(
    world: World, running: Meeting
) -> None:
    await check_in_by_qr_code(world, running, PARK)
    await open_list(world, running)
    assert ru("attendance-all-everybody", count=3) in await world.all_labels(ORGANISER)
    await world.presses(ORGANISER, ru("attendance-all-promised", count=1))
    assert world.alert(ORGANISER).startswith(ru("attendance-marked", count=1))
    assert await list_present(world, running) == [1, 2]


async def test_a_double_tap_does_not_say_that_nobody_was_checked_in(
    world: World, running: Meeting
) -> None:
    await open_list(world, running)
    label = ru("attendance-all-promised", count=2)
    card = world.find_message_with_button(ORGANISER, label)
    for _ in range(2):
        press_label(world.telegram, ORGANISER, card, label)
    await world.settle()
    assert world.alert(ORGANISER) == ru("attendance-marked", count=2)


async def test_ticking_off_is_offered_once_and_above_the_list(
    world: World, running: Meeting
) -> None:
    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/meetings/{running.id}/attendance")
    [button] = re.finditer(rf">\s*{ru('attendance-tick')}\s*<", browser.html)
    assert button.start() < browser.html.index("Обь-Имплант")


async def test_row_is_corrected(world: World, running: Meeting) -> None:
    await add_colleague(world, users.participant(2))
    await assembly.check_in(world, running, [1, 2])
    await open_list(world, running)
    await world.presses(
        ORGANISER, ru("attendance-correct"), "Обь-Имплант", ru("attendance-set-person")
    )
    assert "одного человека" in await world.says(ORGANISER, "Ким Олег\nОрлова Вера")
    assert "Ким Олег" in await world.says(ORGANISER, "Ким Олег, юрист")
    assert (await load_seats(world, running))[2].attendee_position == "юрист"

    await world.says(ORGANISER, "имплант")
    await world.presses(ORGANISER, ru("attendance-set-person"), "Игорь Напарник")
    seat = (await load_seats(world, running))[2]
    assert (seat.attendee_id, seat.attendee_name) == (await person_id(world, COLLEAGUE), None)

    for label, expected in (
        (ru("attendance-set-left"), "Пока 1."),
        (ru("attendance-set-online"), "Имплант» · Напарник И. · онлайн"),
        (ru("attendance-set-absent"), "Пока 1."),
    ):
        await world.says(ORGANISER, "имплант")
        assert expected in await world.presses(ORGANISER, label)
    assert "отметка снята" in world.alert(ORGANISER)


async def test_ticks_keep_those_who_checked_in_meanwhile(world: World, running: Meeting) -> None:
    await assembly.check_in(world, running, [1, 2])
    await press(world, ORGANISER, TickAttendance(running.id))
    await world.presses(ORGANISER, "Обь-Имплант")
    await check_in_by_qr_code(world, running, CARDIO)
    await world.says(ORGANISER, "биокерамика")
    await world.presses(ORGANISER, ru("form-complete"))
    assert await list_present(world, running) == [1, 3, 4]


async def test_whoever_pressed_a_vote_cannot_be_unticked(world: World, running: Meeting) -> None:
    await assembly.cast_vote(world, await assembly.add_ballot(world, running), IMPLANT, "for")
    await press(world, ORGANISER, TickAttendance(running.id))
    assert "сам проголосовал" in await world.presses(ORGANISER, "Обь-Имплант", ru("form-complete"))
    assert await list_present(world, running) == [2]


async def test_correction_after_the_meeting_recounts(world: World, running: Meeting) -> None:
    ballot = await assembly.add_ballot(world, running)
    await assembly.enter_hands(world, ballot, {1: "for", 2: "for"})
    await as_organiser(world, lambda request: close_meeting(request, running))
    await open_list(world, running)
    shown = await world.presses(
        ORGANISER, ru("attendance-tick"), "Обь-Имплант", ru("form-complete")
    )
    assert "принято → нет кворума" in shown
    assert (await assembly.load_ballot(world, ballot.id)).verdict is Verdict.ADOPTED
    shown = await world.presses_keys(ORGANISER, "attendance-never-here")
    assert ". ООО «Обь-Имплант»\n" in shown
    assert (await assembly.load_ballot(world, ballot.id)).verdict is Verdict.NO_QUORUM


async def test_past_meeting_is_ticked_on_one_page_with_its_guest(world: World) -> None:
    await add_voters(world, 1, 2, 3, 4)
    starts_at = world.clock.now() - timedelta(days=90)
    meeting = await assembly.add_meeting(world, starts_at=starts_at, called_at=None)
    await as_organiser(world, lambda request: close_meeting(request, meeting))
    await add_guest(world, meeting)
    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/meetings/{meeting.id}/attendance")
    assert "Степан Прохожий (гость)" in await browser.presses(ru("attendance-tick"))
    ticks = re.findall(r'type="checkbox" name="attendance_ticks" value="(\d+)"', browser.html)
    assert "О плане работы" in await browser.fills(attendance_ticks=ticks[1:])
    assert await list_present(world, meeting) == [2, 3, 4]
    assert await world.rows("SELECT is_present FROM meeting_guests") == [(1,)]


async def test_guest_checks_in_by_the_qr_code(world: World, running: Meeting) -> None:
    await add_guest(world, running)
    assert "как гость" in await check_in_by_qr_code(world, running, STRANGER)
    shown = await open_list(world, running)
    assert "5. ✓ Степан Прохожий, гость" in shown
    assert "Пока никого" in shown


async def test_chair_enters_attendance_and_other_members_cannot(
    world: World, running: Meeting
) -> None:
    await world.execute(f"UPDATE meetings SET chair_id = {await person_id(world, PARK)}")
    await press(world, IMPLANT, CheckInAll(running.id, Arrivals.EVERYBODY))
    assert await list_present(world, running) == []
    await open_card(world, running, PARK)
    await world.presses(
        PARK, ru("attendance-who-came-question"), ru("attendance-all-promised", count=2)
    )
    assert await list_present(world, running) == [1, 2]


async def test_sign_in_sheet_names_the_expected_people(world: World, meeting: Meeting) -> None:
    await add_guest(world, meeting)
    await world.presses(IMPLANT, ru("rsvp-colleague"))
    await open_list(world, meeting)
    await world.presses(ORGANISER, ru("sign-in-sheet"))
    voters, others = docx.Document(BytesIO(last_file(world, ORGANISER))).tables
    rows = {row.cells[1].text: [cell.text for cell in row.cells[2:]] for row in voters.rows}
    assert rows["ООО «Обь-Имплант»"] == ["", "", ""]
    person, authority, _ = rows["ООО «КардиоПротез-Н»"]
    assert person == "Человек 504\nДиректор"
    assert authority.split()[:3] == ["доверенность", "№", "7"]
    assert [row.cells[2].text for row in others.rows[1:]] == ["Степан Прохожий", "", "", ""]

    await press(world, CARDIO, GetGeneratedFile.of(meeting, "sheet"))
    assert "устарела" in world.alert(CARDIO)


async def test_sign_in_sheet_names_an_announced_deputy(world: World, meeting: Meeting) -> None:
    await world.presses(IMPLANT, ru("rsvp-colleague"))
    await add_representative(world, 2, 777)
    await open_list(world, meeting)
    await world.presses(ORGANISER, ru("sign-in-sheet"))
    voters, _others = docx.Document(BytesIO(last_file(world, ORGANISER))).tables
    people = {row.cells[1].text: row.cells[2].text for row in voters.rows}
    assert people["ООО «Обь-Имплант»"].startswith("Человек 777")


async def test_list_shows_the_name_that_a_check_in_records(world: World, running: Meeting):
    await world.execute("UPDATE people SET name = 'Орлова Анна Павловна'")
    await open_list(world, running)
    assert "» · Орлова А." in world.unfolded(ORGANISER)
    assert "✓ ООО «КардиоПротез-Н» · Орлова А." in await world.presses(ORGANISER, "Кардио")
    await world.presses(ORGANISER, "Кардио")
    assert await list_present(world, running) == []
    assert "Орлова А." in await press(world, ORGANISER, ShowSeat(running.id, 1))
    picker = await press(world, ORGANISER, TickAttendance(running.id))
    assert "Орлова А." in " ".join([picker, *world.labels(ORGANISER)])


async def test_ticks_before_the_start_lead_back_to_the_list(world: World, meeting: Meeting) -> None:
    world.clock.tick(minutes=100)
    await press(world, ORGANISER, TickAttendance(meeting.id))
    shown = await world.presses(ORGANISER, "Обь-Имплант", ru("form-complete"))
    assert await list_present(world, meeting) == [2]
    assert "О плане работы" not in shown


async def test_attendee_without_a_name_is_warned_of(world: World, running: Meeting) -> None:
    nameless_id = await person_id(world, IMPLANT)
    await world.execute(f"UPDATE people SET name = NULL WHERE id = {nameless_id}")
    await world.execute(f"UPDATE listings SET name = NULL WHERE person_id = {nameless_id}")
    await press(world, ORGANISER, TickAttendance(running.id))
    warning = "Не указано, кто пришёл: .*Обь-Имплант"
    assert WHO_CAME in await world.presses(ORGANISER, ru("form-complete"))
    await world.presses(ORGANISER, ru("form-skip"))
    assert re.search(f"⚠️ {warning}", await review_minutes(world, running))


@pytest.fixture
async def declined(world: World, meeting: Meeting) -> Meeting:
    """Two organisations have said that they cannot come, and it has begun."""
    for account in (IMPLANT, CARDIO):
        await world.presses(account, ru("rsvp-not_coming"))
    world.clock.tick(hours=2)
    return meeting


async def test_mark_asks_who_came_after_a_no(world: World, declined: Meeting) -> None:
    await open_list(world, declined)
    question = await world.presses(ORGANISER, "Обь-Имплант")
    assert WHO_CAME in question
    assert "Обь-Имплант" in question
    assert await list_present(world, declined) == [2]
    assert "✓ ООО «Обь-Имплант» · Человек 502" in await world.presses(ORGANISER, "Человек 502")
    assert "Не указано, кто пришёл" not in await review_minutes(world, declined)


async def test_double_tap_asks_once_about_each_unnamed(world: World, declined: Meeting) -> None:
    await open_list(world, declined)
    label = ru("attendance-all-everybody", count=4)
    card = world.find_message_with_button(ORGANISER, label)
    for _ in range(2):
        press_label(world.telegram, ORGANISER, card, label)
    await world.settle()
    assert WHO_CAME in await world.presses(ORGANISER, ru("form-skip"))
    assert WHO_CAME not in await world.says(ORGANISER, "Ким Олег")
    seats = await load_seats(world, declined)
    assert {seats[2].attendee_name, seats[4].attendee_name} == {None, "Ким Олег"}
    assert await list_present(world, declined) == [1, 2, 3, 4]


async def test_page_asks_who_came_for_each_unnamed(world: World, declined: Meeting) -> None:
    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/meetings/{declined.id}/attendance")
    await browser.presses(ru("attendance-tick"))
    ticks = re.findall(r'type="checkbox" name="attendance_ticks" value="(\d+)"', browser.html)
    page = await browser.fills(attendance_ticks=ticks)
    for name in ("Человек 504", "Человек 502"):
        assert name in page
        page = await browser.fills(attendance_person=name)
    seats = await load_seats(world, declined)
    assert seats[2].attendee_id == await person_id(world, IMPLANT)
    assert seats[4].attendee_id == await person_id(world, CARDIO)


async def test_row_on_the_page_asks_who_came(world: World, declined: Meeting) -> None:
    browser = await telegram_user_browser(world, ORGANISER)
    await browser.opens(f"/meetings/{declined.id}/attendance/2")
    assert WHO_CAME in await browser.presses(ru("attendance-set-in_person"))
    await browser.fills(attendance_person="Ким Олег")
    assert (await load_seats(world, declined))[2].attendee_name == "Ким Олег"
