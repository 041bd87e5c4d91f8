"""What the cast does to set the stage is played once; who begins in the same way gets a copy."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import wraps
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Concatenate, ParamSpec, TypeVar

from bot.config.settings import Settings
from tests.support.world import State, World, settings_for

P = ParamSpec("P")
T = TypeVar("T")

PLACE = ("data_dir", "database_url")
_KEPT: dict[object, tuple[State, object]] = {}
_THE_WORLD = object()
"""Cached in place of the world that a fixture returns: each test gets its own."""


class Rehearsal(World):
    """A world in which an act is played for all others, with every act that is a part of it."""


def played_once(
    act: Callable[Concatenate[World, P], Awaitable[T]],
) -> Callable[Concatenate[World, P], Awaitable[T]]:
    """Let an act be played in a world of its own; each world in the same state becomes its copy.

    The product of the test itself sees nothing of the act: it is as if it had been restarted. A
    world that watches what happens in it has everything played.
    """

    @wraps(act)
    async def copied(world: World, *args: P.args, **how: P.kwargs) -> T:
        if type(world) is not World or world.telegram.listeners:
            return await act(world, *args, **how)
        before = await world.state()
        settings = world.settings.model_copy(update=dict.fromkeys(PLACE))
        known = (act, args, tuple(how.items()), str(settings), before.mark())
        if known not in _KEPT:
            _KEPT[known] = await _played(before, settings, lambda other: act(other, *args, **how))
        after, answer = _KEPT[known]
        await world.become(after)
        return world if answer is _THE_WORLD else answer

    return copied


async def _played(
    before: State, settings: Settings, act: Callable[[World], Awaitable[T]]
) -> tuple[State, T]:
    with TemporaryDirectory() as folder:
        place = {name: getattr(settings_for(Path(folder)), name) for name in PLACE}
        world = await Rehearsal.open(settings.model_copy(update=place))
        try:
            await world.become(before)
            answer = await act(world)
            return await world.state(), _THE_WORLD if answer is world else answer
        finally:
            await world.app.close()
