"""The sandbox's demo cluster as a `World`."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.framework.i18n import Language
from bot.lib.address import telegram_address
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.content import load_content
from tests.support import engines
from tests.support.plugins import INSTALLED
from tests.support.recorded_calls import RecordedCall, RecordingTelegram
from tests.support.run_cache import build_once
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import START_TIME, TOKEN, Clock, Snapshot, World, make_settings


@asynccontextmanager
async def open_demo(
    folder: Path,
    language: Language = Language.RU,
    now: datetime = START_TIME,
    *,
    plugins: tuple[str, ...] = INSTALLED,
) -> AsyncIterator[World]:
    """Run a copy of the demo as it is when first opened at `now`, with an empty mailbox."""
    snapshot, _calls = await _seed_once(language, now, plugins)
    async with _open_empty(folder, language, Clock(now), plugins=plugins) as world:
        await world.restore_snapshot(snapshot)
        yield world


async def list_demo_calls() -> list[RecordedCall]:
    """Return every Bot API call that was made to start and fill the demo."""
    _snapshot, calls = await _seed_once(Language.RU, START_TIME, INSTALLED)
    return [RecordedCall(*json.loads(call)) for call in calls]


async def _seed_once(
    language: Language, now: datetime, plugins: tuple[str, ...]
) -> tuple[Snapshot, list[str]]:
    name = f"demo-{language}-{now.timestamp()}-{type(engines.current).__name__}-{'-'.join(plugins)}"
    return await build_once(name, partial(_seed, language, now, plugins))


async def _seed(
    language: Language, now: datetime, plugins: tuple[str, ...]
) -> tuple[Snapshot, list[str]]:
    clock = SandboxClock(real=lambda: now)
    telegram = RecordingTelegram(now=clock.now, token=TOKEN)
    with TemporaryDirectory() as folder:
        async with _open_empty(Path(folder), language, clock, telegram, plugins=plugins) as world:
            demo.create_accounts(world)
            await demo.seed_cluster(world, clock)
            world.clock = Clock(clock.now())
            return await world.take_snapshot(), telegram.calls


@asynccontextmanager
async def _open_empty(
    folder: Path,
    language: Language,
    clock: Clock | SandboxClock,
    telegram: RecordingTelegram | None = None,
    *,
    plugins: tuple[str, ...],
) -> AsyncIterator[World]:
    settings = make_settings(
        folder,
        organisers=tuple(map(telegram_address, demo.ORGANISERS)),
        default_language=language,
        plugins=plugins,
    ).model_copy(update=load_content(language).settings | {"public_url": PUBLIC_URL})
    world = await World.open(
        settings,
        clock=clock,
        telegram=telegram,
        flood_clock=count(step=60).__next__,
        mail=FakeMailer(),
    )
    world.language, world.telegram.bot_name = language, load_content(language).bot_name
    try:
        yield world
    finally:
        await world.close()
