"""Caching of setup steps: run a step once and restore its snapshot in later tests."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import wraps
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Concatenate, ParamSpec, TypeVar

from bot.config.settings import Settings
from tests.support import strictness
from tests.support.steps.emails import EmailWorld
from tests.support.web_client import FakeMailer
from tests.support.world import Snapshot, World, make_settings

P = ParamSpec("P")
T = TypeVar("T")

PATH_SETTINGS = ("data_dir", "database_url")
_CACHE: dict[object, tuple[Snapshot, object]] = {}
"""By step and input: the world after it, and its result."""
_SENDING_EMAIL: set[object] = set()
"""The keys of `_CACHE` whose step sends email, which no snapshot holds."""
_WORLD_PLACEHOLDER = object()
"""Cached in place of the world that a fixture returns: each test gets its own."""


class RecordingWorld(World):
    """A temporary world that runs a step for the cache. Nested steps run uncached."""


def cached_step(
    step: Callable[Concatenate[World, P], Awaitable[T]],
) -> Callable[Concatenate[World, P], Awaitable[T]]:
    """Cache a setup step by its arguments, the settings and the state of the world.

    The step runs once per process in a temporary world, and callers get the resulting snapshot.
    In-memory state of the caller's application is not updated, as if the step had preceded a
    restart. Arguments must be hashable. The step only arranges, so its driver is never strict.
    Worlds with Telegram listeners and subclasses of `World` bypass the cache. An `EmailWorld`
    does so only for a step that sends email, which its SMTP server must receive.
    """

    async def run_or_restore(world: World, *args: P.args, **kwargs: P.kwargs) -> T:
        if type(world) not in {World, EmailWorld} or world.telegram.change_listeners:
            return await step(world, *args, **kwargs)
        before = await world.take_snapshot()
        settings = world.settings.model_copy(update=dict.fromkeys(PATH_SETTINGS))
        key = (step, args, tuple(kwargs.items()), type(world), str(settings), before.fingerprint())
        if key not in _CACHE:
            mailer = None
            if isinstance(world, EmailWorld):
                mailer = FakeMailer()
            _CACHE[key] = await _record_step(
                before, settings, mailer, lambda recorder: step(recorder, *args, **kwargs)
            )
            if mailer and mailer.emails:
                _SENDING_EMAIL.add(key)
        if key in _SENDING_EMAIL:
            return await step(world, *args, **kwargs)
        after, result = _CACHE[key]
        await world.restore_snapshot(after)
        return world if result is _WORLD_PLACEHOLDER else result

    @wraps(step)
    async def wrapper(world: World, *args: P.args, **kwargs: P.kwargs) -> T:
        with strictness.set_to(strict=False):  # or it would matter which test fills the cache
            return await run_or_restore(world, *args, **kwargs)

    return wrapper


async def _record_step(
    before: Snapshot,
    settings: Settings,
    mailer: FakeMailer | None,
    step: Callable[[World], Awaitable[T]],
) -> tuple[Snapshot, T]:
    with TemporaryDirectory() as folder:
        paths = {name: getattr(make_settings(Path(folder)), name) for name in PATH_SETTINGS}
        world = await RecordingWorld.open(settings.model_copy(update=paths), mail=mailer)
        try:
            await world.restore_snapshot(before)
            result = await step(world)
            return await world.take_snapshot(), _WORLD_PLACEHOLDER if result is world else result
        finally:
            await world.app.close()
