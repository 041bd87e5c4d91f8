"""Pressing a button twice before the first reply has one effect and notifies once."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import Meeting
from tests.support import users
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, agenda, assembly, meetings, minutes
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import add_item, open_item
from tests.support.world import World

ORGANISER, SECOND_ORGANISER, ANNA, VERA = (
    users.ORGANISER,
    users.SECOND_ORGANISER,
    REPRESENTATIVES[MANUFACTURER],
    REPRESENTATIVES[CERAMICS],
)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A cluster with a milestone of Anna's organisation."""
    await meetings.set_up_members(world)
    await add_item(
        world,
        "Каталог",
        users.participant(MANUFACTURER).short_name,
        "01.08.2026",
        ru("phase-initiation"),
    )
    return world


async def double_tap(world: World, label: str, *people: int) -> None:
    """Have each person press the button twice before any update is processed."""
    for person in people:
        message, data = await world._find_button(person, label)
        for _ in range(2):
            world.telegram.press(person, message, data)
    await world.settle()


async def fill_in_report(world: World) -> None:
    await open_item(world, ANNA, "Каталог")
    await world.presses(ANNA, ru("report-new"))
    await world.says(ANNA, "Издан", "сегодня")


async def count_journal_entries(world: World, name: str) -> int:
    return len(await world.rows(f"SELECT 1 FROM journal WHERE entry LIKE '%{name}%'"))


def count_messages(world: World, person: int, fragment: str) -> int:
    return len(texts(world, person, fragment))


async def test_report_is_saved_once(cluster: World) -> None:
    await fill_in_report(cluster)
    await double_tap(cluster, ru("form-send-report"), ANNA)
    assert await cluster.rows("SELECT html FROM reports") == [("Издан",)]


async def test_milestone_closed_by_two_organisers_is_told_once(cluster: World) -> None:
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await open_item(cluster, organiser, "Каталог")
        await cluster.presses(organiser, ru("action-done"), ru("form-skip"))
    await double_tap(cluster, ru("form-send-milestone_result"), ORGANISER, SECOND_ORGANISER)
    await wait(cluster, days=1)
    assert await count_journal_entries(cluster, "action_item done") == 1
    assert count_messages(cluster, VERA, "Выполнено: ") == 1


async def start_meeting(world: World) -> Meeting:
    """Add a meeting that is running, with everybody present and Anna in the chair."""
    meeting = await assembly.add_meeting(
        world, "О плане", "О смете", "Разное", chair_id=await minutes.person_id(world, ANNA)
    )
    await assembly.check_in(world, meeting)
    return meeting


async def call_answered_meeting(world: World) -> None:
    """Call a meeting that can no longer be deleted."""
    await meetings.call_meeting(world)
    await world.presses(ANNA, ru("rsvp-coming"))


async def test_meeting_is_called_once(cluster: World) -> None:
    await meetings.fill_meeting_form(cluster)
    await double_tap(cluster, ru("form-send-meeting"), ORGANISER)
    assert await cluster.rows("SELECT count(*) FROM meetings") == [(1,)]
    assert count_messages(cluster, ANNA, meetings.TITLE) == 1


async def test_change_of_a_meeting_is_saved_and_told_once(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-meeting_place"))
    await cluster.says(ORGANISER, "Академгородок")
    await double_tap(cluster, ru("record-save"), ORGANISER)
    await wait(cluster, minutes=11)
    assert await count_journal_entries(cluster, "meeting edited") == 1
    assert count_messages(cluster, ANNA, "Стало: Академгородок") == 1


async def test_second_tap_on_a_field_is_not_refused(cluster: World) -> None:
    await meetings.call_meeting(cluster)
    await cluster.presses(ORGANISER, ru("record-edit"))
    await double_tap(cluster, ru("label-meeting_place"), ORGANISER)
    assert not cluster.alert(ORGANISER)
    assert "Академгородок" in await cluster.says(ORGANISER, "Академгородок")


async def test_second_tap_on_a_confirmation_is_not_refused(cluster: World) -> None:
    vote = await absentee.send_vote(cluster)
    await cluster.all_press_keys([ANNA, VERA], "ballot-choice-for")
    await absentee.open_vote_card(cluster, vote, ORGANISER)
    await cluster.presses(ORGANISER, ru("absentee-close"))
    await double_tap(cluster, ru("absentee-close-yes"), ORGANISER)
    assert await count_journal_entries(cluster, "ballot counted") == 1
    assert not cluster.alert(ORGANISER)


async def test_second_tap_on_a_reminder_is_not_refused(cluster: World) -> None:
    vote = await absentee.send_vote(cluster)
    await wait(cluster, days=1)
    await absentee.open_vote_card(cluster, vote, ORGANISER)
    await cluster.presses(ORGANISER, "Кто не ответил")
    before = len(cluster.messages(ANNA))
    await double_tap(cluster, ru("reminder-button"), ORGANISER)
    assert len(cluster.messages(ANNA)) == before + 1
    assert not cluster.alert(ORGANISER)


async def test_meeting_moves_on_by_one_item(cluster: World) -> None:
    meeting = await start_meeting(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await agenda.open_item(cluster, meeting, account=organiser)
    await double_tap(cluster, ru("item-next"), ORGANISER, SECOND_ORGANISER)
    assert await cluster.rows("SELECT current_item_id FROM meetings") == [(2,)]


async def test_meeting_finished_by_two_organisers_is_closed_once(cluster: World) -> None:
    meeting = await start_meeting(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await agenda.open_item(cluster, meeting, account=organiser)
        await cluster.presses(organiser, ru("item-finish"))
    await double_tap(cluster, ru("item-finish-yes"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "meeting closed") == 1
    assert count_messages(cluster, VERA, "ротокол") == 0, "a draft is not sent"
    assert "не идёт" in cluster.alert(SECOND_ORGANISER) + cluster.alert(ORGANISER)


async def test_reason_sent_twice_cancels_the_meeting_once(cluster: World) -> None:
    await call_answered_meeting(cluster)
    await meetings.open_meeting(cluster, ORGANISER, ru("meeting-cancel"))
    for _ in range(2):
        cluster.telegram.say(ORGANISER, "Зал занят")
    await cluster.settle()
    await double_tap(cluster, ru("meeting-cancel-yes"), ORGANISER)
    assert await count_journal_entries(cluster, "meeting cancelled") == 1
    for person in (ANNA, VERA):
        assert count_messages(cluster, person, f"марта отменено\n{meetings.TITLE}") == 1
        assert "Зал занят" in cluster.screen(person)


async def test_second_organiser_sees_that_the_meeting_is_already_cancelled(cluster: World) -> None:
    await call_answered_meeting(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await meetings.open_meeting(cluster, organiser, ru("meeting-cancel"))
    await cluster.all_say({ORGANISER: "Зал занят", SECOND_ORGANISER: "Нет докладчика"})
    await double_tap(cluster, ru("meeting-cancel-yes"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "meeting cancelled") == 1
    assert count_messages(cluster, ANNA, f"марта отменено\n{meetings.TITLE}") == 1
    assert "отменено" in cluster.screen(SECOND_ORGANISER) + cluster.alert(SECOND_ORGANISER)
    assert ru("meeting-cancel-yes") not in cluster.labels(SECOND_ORGANISER)


async def test_absentee_vote_is_sent_once_by_two_organisers(cluster: World) -> None:
    vote = await absentee.send_vote(
        cluster, fields={ru("label-absentee_opens_at"): "3 марта 10:00"}
    )
    await absentee.open_vote_card(cluster, vote, SECOND_ORGANISER)
    await double_tap(cluster, ru("send-now"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot opened") == 1
    assert count_messages(cluster, ANNA, vote.ballots[0].question) == 1


async def test_absentee_vote_is_closed_once_by_two_organisers(cluster: World) -> None:
    vote = await absentee.send_vote(cluster)
    await double_tap(cluster, ru("ballot-choice-for"), ANNA, VERA)
    assert await cluster.rows("SELECT choice FROM votes") == [("for",), ("for",)]
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await absentee.open_vote_card(cluster, vote, organiser)
        await cluster.presses(organiser, ru("absentee-close"))
    await double_tap(cluster, ru("absentee-close-yes"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot counted") == 1
    assert count_messages(cluster, VERA, ", кворум — ") == 2, "the card and the result"
    assert "только пока оно идёт" in cluster.alert(ORGANISER) + cluster.alert(SECOND_ORGANISER)


async def test_ballot_in_the_hall_is_opened_and_closed_once_by_two_organisers(
    cluster: World,
) -> None:
    ballot = await assembly.add_ballot(cluster, await start_meeting(cluster), is_open=False)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await agenda.open_hands(cluster, ballot, account=organiser)
    await double_tap(cluster, ru("hall-vote"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot opened") == 1
    assert count_messages(cluster, VERA, ru("ballot-notice-in-hall")) == 1

    await cluster.all_press({ANNA: ru("ballot-choice-for"), VERA: ru("ballot-choice-for")})
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await agenda.open_hands(cluster, ballot, account=organiser)
    await double_tap(cluster, ru("hall-close"), ORGANISER, SECOND_ORGANISER)
    assert await count_journal_entries(cluster, "ballot counted") == 1
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert ru("item-result-votes") in cluster.labels(organiser)


async def test_minutes_are_issued_and_signed_once(cluster: World) -> None:
    meeting = await start_meeting(cluster)
    await agenda.open_item(cluster, meeting)
    await agenda.move(cluster, "Утвердить план")
    await double_tap(cluster, ru("hall-unanimously"), ORGANISER)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await minutes.review_minutes(cluster, meeting, organiser)
    await double_tap(cluster, ru("form-send-minutes_issue"), ORGANISER, SECOND_ORGANISER)
    assert await cluster.rows("SELECT number, edition FROM minutes") == [(1, 1)]
    assert count_messages(cluster, VERA, "Протокол № 1") == 1

    await minutes.open_minutes(cluster, meeting, VERA)
    await double_tap(cluster, ru("minutes-sign"), ANNA, VERA)
    assert await count_journal_entries(cluster, "minutes signed") == 1
    assert await cluster.rows("SELECT number FROM decisions") == [(1,)]
