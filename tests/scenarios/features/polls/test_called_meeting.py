"""A closed poll on dates keeps its best date, and leads to the meeting that was called."""

from __future__ import annotations

import pytest

from bot.features.assembly.callbacks import CallMeetingFromPoll, ShowPoll
from bot.framework.records.editing import delete_record
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press, press_forged
from tests.support.steps.live_cards import advance_time
from tests.support.steps.meetings import call_meeting
from tests.support.steps.people import as_organiser
from tests.support.steps.polls import send_date_poll
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRST, SECOND, THIRD = (VOTER_BASE + number for number in (2, 3, 4))
QUESTION = "Какой день подходит?"
CALL = ru("poll-call-meeting-on", day=11, month="марта")
OPEN = ru("poll-open-meeting")
ALREADY_CALLED = ru("poll-has-meeting", question=QUESTION)


@pytest.fixture
async def closed(world: World) -> World:
    """The poll has closed with two answers for 11 March, and one for the 18th."""
    await add_voters(world, 2, 3, 4)
    await send_date_poll(world, f"{QUESTION}\n11.03\n18.03")
    await world.all_press({FIRST: "11 марта", SECOND: "11 марта", THIRD: "18 марта"})
    await press(world, ORGANISER, ShowPoll(1))
    await world.presses(ORGANISER, ru("poll-close"))
    return world


async def draft_meeting(world: World, organiser: int) -> str:
    await press(world, organiser, ShowPoll(1))
    await world.presses(organiser, CALL)
    await world.says(organiser, "Весеннее собрание")
    await world.presses(organiser, ru("meeting-mode-hall"))
    return await world.says(organiser, "Технопарк", "О плане")


async def call_from_poll(world: World) -> None:
    await draft_meeting(world, ORGANISER)
    await world.presses(ORGANISER, ru("form-send-meeting"))
    await advance_time(world, minutes=1)


def list_all_labels(world: World, person: int) -> list[str]:
    rows = [row for message in world.messages(person) for row in message["buttons"]]
    return [button["text"] for row in rows for button in row]


async def test_the_best_date_stays_when_it_has_passed(closed: World) -> None:
    await advance_time(closed, days=11)

    page = await telegram_user_browser(closed, FIRST)
    assert has_text(await page.opens("/polls/1"), "poll-best-date", day="11 марта")
    [notice] = closed.find_messages(SECOND_ORGANISER, "poll-best-date", day=...)
    assert "11 марта" in notice["text"].splitlines()[0]


async def test_a_poll_leads_everybody_to_its_meeting(closed: World) -> None:
    assert CALL in list_all_labels(closed, SECOND_ORGANISER)
    await call_from_poll(closed)

    assert CALL not in list_all_labels(closed, SECOND_ORGANISER)
    assert not closed.find_messages(FIRST, "poll-staff-set-date")
    for person in (SECOND_ORGANISER, FIRST):
        await press(closed, person, ShowPoll(1))
        assert CALL not in await closed.all_labels(person)
        assert "Весеннее собрание" in await closed.presses(person, OPEN)


async def test_an_old_button_opens_the_meeting_and_no_form(closed: World) -> None:
    await call_from_poll(closed)

    shown = await press_forged(closed, SECOND_ORGANISER, CallMeetingFromPoll(1, "11.03.2026"))

    assert ALREADY_CALLED in shown
    assert "Весеннее собрание" in shown


async def test_a_colleague_who_had_begun_the_form_is_warned_before_it_is_sent(closed: World):
    assert ALREADY_CALLED not in await draft_meeting(closed, SECOND_ORGANISER)
    await call_from_poll(closed)

    assert ALREADY_CALLED in await closed.presses(SECOND_ORGANISER, ru("form-send-meeting"))
    assert await closed.rows("SELECT count(*) FROM meetings") == [(1,)]


@pytest.mark.parametrize(
    ("when", "label"), [("18.03.2026 10:00", OPEN), ("19.03.2026 10:00", CALL)]
)
async def test_a_meeting_that_was_called_by_hand_counts_on_a_day_of_the_poll(
    closed: World, when: str, label: str
) -> None:
    await call_meeting(closed, when=when)

    await press(closed, ORGANISER, ShowPoll(1))
    assert {OPEN, CALL}.intersection(closed.labels(ORGANISER)) == {label}


async def test_a_deleted_meeting_can_be_called_again(closed: World) -> None:
    await call_from_poll(closed)
    await as_organiser(
        closed, lambda request: delete_record(request, request.store.meetings.get(1))
    )

    await press(closed, ORGANISER, ShowPoll(1))
    assert {OPEN, CALL}.intersection(closed.labels(ORGANISER)) == {CALL}
