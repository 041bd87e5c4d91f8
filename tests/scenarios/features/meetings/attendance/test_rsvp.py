"""RSVPs by button, by telephone and in typed words."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import Meeting, Rsvp
from bot.features.home.callbacks import ShowTasks
from bot.features.meetings.attendance.callbacks import RecordRsvp
from bot.features.meetings.attendance.export import export_rsvps
from bot.features.people.models import ListingRole
from bot.framework.i18n import Language
from tests.support import users
from tests.support.labels import ru, ticked
from tests.support.steps.assembly import add_body, check_in
from tests.support.steps.attendance import (
    call_meeting,
    load_seats,
    open_card,
    open_list,
)
from tests.support.steps.callbacks import press
from tests.support.steps.live_cards import stop_redrawing
from tests.support.steps.people import add_colleague, as_organiser
from tests.support.steps.voters import add_representative, add_voters
from tests.support.users import COLLEAGUE, ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

PARK, IMPLANT, CERAMICS = 501, 502, 503


@pytest.fixture
async def meeting(world: World) -> Meeting:
    await add_voters(world, 1, 2, 3)
    return await call_meeting(world)


async def list_answers(world: World, meeting: Meeting) -> list[Rsvp | None]:
    return [seat.rsvp for _, seat in sorted((await load_seats(world, meeting)).items())]


@pytest.mark.essential
async def test_rsvp_takes_one_press_and_can_be_changed(world: World, meeting: Meeting) -> None:
    assert "Ответить до" in await press(world, IMPLANT, ShowTasks())
    count = len(world.messages(IMPLANT))
    await world.presses_under(IMPLANT, meeting.title, ru("rsvp-coming"))
    assert world.alert(IMPLANT) == ru("rsvp-saved")
    assert len(world.messages(IMPLANT)) == count
    await world.presses_under(IMPLANT, meeting.title, ru("rsvp-online"))
    assert ticked(ru("rsvp-receipt-online")) in await open_card(world, meeting, IMPLANT)
    assert ticked(ru("rsvp-online")) in world.labels(IMPLANT)
    assert "Ответить до" not in await press(world, IMPLANT, ShowTasks())


async def test_answer_changes_only_the_end_of_the_invitation(
    world: World, meeting: Meeting
) -> None:
    invitation = world.screen(IMPLANT).partition(ru("rsvp-question"))[0]
    first, *others = world.labels(IMPLANT)
    shown = await world.presses(IMPLANT, first)
    assert shown.startswith(invitation + ticked(ru("rsvp-receipt-coming")))
    assert world.labels(IMPLANT) == [ticked(first), *others]


async def test_colleagues_each_see_the_present_answer(world: World, meeting: Meeting) -> None:
    await add_colleague(world, users.participant(2))
    await world.presses(IMPLANT, ru("rsvp-coming"))
    assert "От организации очно будет" in await open_card(world, meeting, COLLEAGUE)
    await world.presses(COLLEAGUE, ru("rsvp-not_coming"))
    assert "Не смогу\nИгорь Напарник" in await open_card(world, meeting, IMPLANT)
    assert await list_answers(world, meeting) == [None, Rsvp.NOT_COMING, None]


async def test_repeated_rsvp_is_journalled_once(world: World, meeting: Meeting) -> None:
    await world.presses(IMPLANT, ru("rsvp-coming"), ru("rsvp-coming"))
    assert await world.rows("SELECT COUNT(*) FROM journal WHERE entry LIKE '%rsvp%'") == [(1,)]


@pytest.mark.essential
async def test_list_has_the_forecast_and_members_see_only_who_comes(
    world: World, meeting: Meeting
) -> None:
    assert "Если коллеги среди них нет" in await world.presses(IMPLANT, ru("rsvp-colleague"))
    assert ru("listing-add") in world.labels(IMPLANT)
    await world.presses(CERAMICS, ru("rsvp-not_coming"))
    staff_list = await open_list(world, meeting)
    assert "Обещала быть 1 из 3 с правом голоса. Для кворума нужна ещё одна" in staff_list
    assert "1 пришлёт коллегу · 1 не сможет · 1 без ответа" in staff_list
    member_list = await open_list(world, meeting, PARK)
    assert "Обь-Имплант" in member_list
    assert "биокерамика" not in member_list
    assert world.labels(PARK) == [ru("form-back")]


async def test_contact_may_answer(world: World, meeting: Meeting) -> None:
    await add_colleague(world, users.participant(2), role=ListingRole.CONTACT)
    await open_card(world, meeting, COLLEAGUE)
    assert "попросите основного представителя" in await world.presses(
        COLLEAGUE, ru("rsvp-colleague")
    )
    assert await list_answers(world, meeting) == [None, Rsvp.COLLEAGUE, None]


async def test_representative_of_two_answers_for_each(world: World, meeting: Meeting) -> None:
    await add_representative(world, 3, IMPLANT)
    await open_card(world, meeting, IMPLANT)
    assert "За какую организацию?" in await world.presses(IMPLANT, ru("rsvp-not_coming"))
    await world.presses(IMPLANT, "биокерамика")
    assert await list_answers(world, meeting) == [None, None, Rsvp.NOT_COMING]
    assert ticked(ru("rsvp-not_coming")) in world.labels(IMPLANT)
    assert "Обь-Имплант» · Нет ответа" in world.unfolded(IMPLANT)
    switched = await world.presses(IMPLANT, ru("poll-other-organisation"))
    assert f"Обь-Имплант» · {ru('rsvp-question')}" in switched
    await world.presses(IMPLANT, ru("rsvp-coming"))
    assert await list_answers(world, meeting) == [None, Rsvp.COMING, Rsvp.NOT_COMING]


async def test_only_the_invited_answer(world: World, meeting: Meeting) -> None:
    council = await call_meeting(world, body_id=await add_body(world, "Совет", [1, 2]))
    await open_card(world, council, CERAMICS)
    assert ru("rsvp-coming") not in world.labels(CERAMICS)
    for organisation_id in (0, 1, 3):
        await press(world, CERAMICS, RecordRsvp(council.id, Rsvp.COMING, organisation_id))
    assert await world.rows("SELECT 1 FROM seats") == []


async def test_rsvp_is_taken_until_the_start(world: World, meeting: Meeting) -> None:
    world.clock.current_time = meeting.starts_at
    world.clock.tick(minutes=-1)
    await world.presses(IMPLANT, ru("rsvp-not_coming"))
    world.clock.tick(minutes=1)
    await world.presses(CERAMICS, ru("rsvp-coming"))
    assert "ответы больше не принимаются" in world.alert(CERAMICS)
    assert await list_answers(world, meeting) == [None, Rsvp.NOT_COMING, None]


@pytest.mark.essential
async def test_staff_enter_and_correct_a_phoned_answer(world: World, meeting: Meeting) -> None:
    await open_card(world, meeting)
    await world.presses(ORGANISER, ru("call-list-button"), "ООО «Обь-Имплант»")
    assert "Внесено организаторами" in await world.presses(ORGANISER, ru("rsvp-is-coming"))
    assert ru("response-entered") in world.screen(IMPLANT)
    await world.presses(ORGANISER, ru("rsvp-change"), ru("rsvp-is-not_coming"))
    assert "Не смогут\nОтвет внесли организаторы" in await open_list(world, meeting)

    await world.presses_under(IMPLANT, meeting.title, ru("rsvp-online"))
    assert ru("rsvp-is-entered") not in await open_list(world, meeting)
    assert await list_answers(world, meeting) == [None, Rsvp.ONLINE, None]


async def test_entry_never_replaces_a_later_own_answer(world: World, meeting: Meeting) -> None:
    stop_redrawing(world)
    await open_list(world, meeting)
    await world.says(ORGANISER, "имплант")
    await world.presses(IMPLANT, ru("rsvp-coming"))
    await world.presses(ORGANISER, ru("rsvp-is-not_coming"))
    assert world.alert(ORGANISER) == ru("press-outdated")
    assert await list_answers(world, meeting) == [None, Rsvp.COMING, None]

    await open_list(world, meeting)
    assert "Придут очно" in await world.says(ORGANISER, "имплант")
    await world.presses(ORGANISER, ru("rsvp-is-not_coming"))
    assert await list_answers(world, meeting) == [None, Rsvp.NOT_COMING, None]
    assert ru("response-entered") in world.screen(IMPLANT)


async def test_page_marks_the_answer_and_has_the_list(world: World, meeting: Meeting) -> None:
    browser = await telegram_user_browser(world, IMPLANT)
    await browser.opens(f"/meetings/{meeting.id}")
    page = await browser.presses(ru("rsvp-online"))
    assert page.lower().count("ответ записан") == 1
    assert (
        ru("rsvp-own", name=users.participant(2).short_name, answer="Буду онлайн") in browser.text
    )
    assert browser.html.count('aria-pressed="true"') == 1
    assert '<span class="badge active">Будут онлайн</span>' in browser.html
    assert 'class="meter"' in browser.html


async def test_page_confirms_a_check_in_once(world: World, meeting: Meeting) -> None:
    world.clock.current_time = meeting.starts_at
    browser = await telegram_user_browser(world, IMPLANT)
    await browser.opens(f"/meetings/{meeting.id}")
    assert (await browser.presses(ru("attendance-here-in_person"))).count("отмечен") == 1


async def test_export_has_every_invited_organisation(world: World, meeting: Meeting) -> None:
    await world.all_press({IMPLANT: ru("rsvp-coming"), CERAMICS: ru("rsvp-not_coming")})
    world.clock.current_time = meeting.starts_at
    await check_in(world, meeting, [2])
    table = await as_organiser(world, lambda request: export_rsvps(request, Language.RU))
    assert [row[2:] for row in table.rows] == [
        (users.participant(1).short_name, "Нет ответа", ""),
        (users.participant(2).short_name, "Придут очно", "✓"),
        (users.participant(3).short_name, "Не смогут", ""),
    ]
