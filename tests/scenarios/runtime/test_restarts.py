"""Multi-step flows survive a restart."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

import pytest
from telegram import Update

from tests.support import users
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import add_item, start_item
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
FlowPart = Callable[[World], Awaitable[object]]


@dataclass(frozen=True)
class Flow:
    """A user flow in two parts, between which the bot can be restarted."""

    begin: FlowPart
    end: FlowPart
    expected: dict[int, str]
    """The text that each account must receive exactly once."""


async def _start_action_item(world: World) -> None:
    await start_item(world, "Каталог", users.participant(MANUFACTURER).short_name, "01.08.2026")


async def _finish_action_item(world: World) -> None:
    await world.presses(ORGANISER, ru("form-send-action_item"))


async def _start_announcement(world: World) -> None:
    await world.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    await world.presses(ORGANISER, ru("label-announcement_audience"))


async def _finish_announcement(world: World) -> None:
    await world.presses(
        ORGANISER, ru("announcement-audience-everybody"), ru("form-send-announcement")
    )


async def _start_meeting_change(world: World) -> None:
    await meetings.call_meeting(world)
    await world.presses(ORGANISER, ru("record-edit"), ru("label-meeting_place"))


async def _finish_meeting_change(world: World) -> None:
    await world.says(ORGANISER, "Академгородок")
    await world.presses(ORGANISER, ru("record-save"))
    await wait(world, minutes=11)


async def _start_cancellation(world: World) -> None:
    await meetings.call_meeting(world)
    await world.presses(ANNA, ru("rsvp-coming"))
    await meetings.open_meeting(world, ORGANISER, ru("meeting-cancel"))


async def _finish_cancellation(world: World) -> None:
    await world.says(ORGANISER, "Зал занят")
    await world.presses(ORGANISER, ru("meeting-cancel-yes"))


async def _start_ballot(world: World) -> None:
    await absentee.compose_vote(world)
    await world.presses(ORGANISER, ru("label-absentee_open_until"))


async def _finish_ballot(world: World) -> None:
    await world.says(ORGANISER, "6 марта 18:00")
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))


async def _start_vote(world: World) -> None:
    await absentee.send_vote(
        world, fields={ru("label-ballot_procedure"): ru("ballot-procedure-secret")}
    )
    await world.presses(ANNA, ru("ballot-choice-for"))


async def _finish_vote(world: World) -> None:
    await world.presses(ANNA, ru("ballot-confirm"))


async def _start_report(world: World) -> None:
    await add_item(world, "Каталог", users.participant(MANUFACTURER).short_name, "01.08.2026")
    await world.presses(ANNA, ru("report-new"))


async def _finish_report(world: World) -> None:
    await world.says(ANNA, "Издан")
    await world.presses(ANNA, ru("form-send-report"))
    await wait(world, minutes=10)


FLOWS = {
    "giving an action item": Flow(_start_action_item, _finish_action_item, {ANNA: "Каталог"}),
    "composing an announcement": Flow(
        _start_announcement,
        _finish_announcement,
        {ANNA: ANNOUNCEMENT_TEXT, VERA: ANNOUNCEMENT_TEXT},
    ),
    "changing a meeting": Flow(
        _start_meeting_change,
        _finish_meeting_change,
        {ANNA: "Стало: Академгородок", VERA: "Стало: Академгородок"},
    ),
    "calling a meeting off": Flow(
        _start_cancellation,
        _finish_cancellation,
        {ANNA: "марта отменено", VERA: "марта отменено"},
    ),
    "preparing a ballot": Flow(
        _start_ballot, _finish_ballot, {ANNA: "Голосование до", VERA: "Голосование до"}
    ),
    "voting in secret": Flow(_start_vote, _finish_vote, {ANNA: "Принят голос ООО «Обь-Имплант»"}),
    "reporting": Flow(_start_report, _finish_report, {ORGANISER: "Поручение выполнено"}),
}


@pytest.mark.parametrize("flow", FLOWS.values(), ids=FLOWS)
async def test_flow_continues_after_a_restart_and_completes_once(world: World, flow: Flow) -> None:
    await meetings.set_up_members(world)
    await flow.begin(world)
    restarted = await world.restart()
    before = {person: len(restarted.messages(person)) for person in flow.expected}
    await flow.end(restarted)
    await restarted.settle()
    for person, fragment in flow.expected.items():
        new = [m["text"] for m in restarted.messages(person)[before[person] - 1 :]]
        assert sum(fragment in text for text in new) == 1, new
    await restarted.app.close()


@pytest.mark.parametrize("flow", FLOWS.values(), ids=FLOWS)
async def test_updates_redelivered_after_a_restart_have_no_effect(world: World, flow: Flow) -> None:
    await meetings.set_up_members(world)
    await flow.begin(world)
    updates: list[Update] = []
    accept = world.app.update_receiver.accept

    async def record_update(update: Update) -> None:
        updates.append(update)
        await accept(update)

    world.app.update_receiver.accept = record_update  # type: ignore[method-assign]
    await flow.end(world)
    counts = {
        person: _count_messages(world, person, fragment)
        for person, fragment in flow.expected.items()
    }
    effects = await _journal_and_outbox_rows(world)
    restarted = await world.restart()
    for update in updates:
        await restarted.app.update_receiver.accept(update)
    await restarted.app.update_receiver.shut_down()
    await restarted.settle()
    assert await _journal_and_outbox_rows(restarted) == effects
    for person in set(counts) - {updates[-1].effective_user.id}:
        assert _count_messages(restarted, person, flow.expected[person]) == counts[person]
    await restarted.app.close()


def _count_messages(world: World, person: int, fragment: str) -> int:
    return len(texts(world, person, fragment))


async def _journal_and_outbox_rows(world: World) -> list[tuple[object, ...]]:
    entries = await world.rows("SELECT entry FROM journal")
    return [*entries, *await world.rows("SELECT person_id, kind, key FROM outbox")]
