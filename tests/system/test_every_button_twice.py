"""Walks the demo's chats, and taps every type of button that it meets twice."""

from __future__ import annotations

from collections import deque
from collections.abc import AsyncIterator, Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

import pytest

from bot.runtime.inbound.quick_presses import QuickPressGuard
from bot.sandbox.demo.cluster import ORGANISERS, REPRESENTATIVE_ID_BASE
from tests.support.demo import open_demo
from tests.support.tapping import Keyboard, list_under_finger, read_keyboard
from tests.support.world import Snapshot, World

MEMBER = REPRESENTATIVE_ID_BASE + 2
RECORDS = (
    "SELECT count(*) FROM journal",
    "SELECT * FROM poll_answers",
    "SELECT * FROM responses",
    "SELECT * FROM seats",
    "SELECT * FROM votes",
)


class Button(NamedTuple):
    message_id: int
    keyboard: Keyboard
    data: str


def list_buttons(world: World, person: int) -> Iterator[Button]:
    message = next(world._newest_first(person))
    keyboard = read_keyboard(message)
    for row in reversed(keyboard):
        for data in filter(None, row):
            yield Button(message["message_id"], keyboard, data)


def name(world: World, button: Button) -> str:
    return type(world.app.context.renderer.codec.find(button.data)).__name__


def only_looks(world: World, button: Button) -> bool:
    context = world.app.context
    return not context.routes[type(context.renderer.codec.decode(button.data))].acts


async def go_back(world: World, snapshot: Snapshot) -> None:
    """Restore the data, but number updates and messages on: the bot remembers those it has seen."""
    counters = world.telegram.data.counters
    await world.restore_snapshot(snapshot)
    world.telegram.data.counters = counters
    world.app.throttle._buckets.clear()


async def find_harm(world: World, person: int, limit: int) -> AsyncIterator[str]:
    """Yield each double tap that changes a record. New types of button are taken first."""
    await world.says(person, "/menu")
    start = await world.take_snapshot()
    waiting = deque((start, button) for button in list_buttons(world, person))
    seen = set()
    for _ in range(limit):
        if not waiting:
            return
        snapshot, first = waiting.popleft()
        await go_back(world, snapshot)
        world.telegram.press(person, first.message_id, first.data)
        await world.settle()
        after = await world.take_snapshot()
        records = [await world.rows(query) for query in RECORDS]
        buttons = list(list_buttons(world, person))

        keyboard = read_keyboard(next(world._newest_first(person)))
        hit = list_under_finger(first.data, first.keyboard, keyboard)
        under_finger = [button for button in buttons if button.data in hit]
        under_finger.sort(key=partial(only_looks, world))  # after such a tap, the next is a first
        for second in (first, *under_finger):  # before the redraw, and after it
            world.telegram.press(person, second.message_id, second.data, quick=True)
            await world.settle()
            if records != [await world.rows(query) for query in RECORDS]:
                yield f"{name(world, first)}, then {name(world, second)}"

        for button in buttons:
            step = (name(world, first), name(world, button))
            if step not in seen:
                is_new_type = all(step[1] != earlier for _, earlier in seen)
                (waiting.appendleft if is_new_type else waiting.append)((after, button))
                seen.add(step)


@pytest.mark.nightly
@pytest.mark.parametrize("person", [ORGANISERS[0], MEMBER])
async def test_second_tap_changes_no_record(tmp_path: Path, person: int) -> None:
    async with open_demo(tmp_path) as world:
        assert [harm async for harm in find_harm(world, person, 1000)] == []


@pytest.mark.nightly
async def test_the_walk_finds_harm_without_the_guard(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(QuickPressGuard, "find_haste", lambda *_: None)
    async with open_demo(tmp_path) as world:
        assert await anext(find_harm(world, ORGANISERS[0], 1000), None)
