"""The sandbox's demo cluster as a `World`."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime
from itertools import count
from pathlib import Path

from bot.framework.i18n import Language
from bot.lib.address import telegram_address
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.content import load_content
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import START_TIME, Clock, Snapshot, World, make_settings

_SEEDED: dict[tuple[Language, datetime], Snapshot] = {}
"""Seeding takes seconds, so a process does it once for each language and time."""


@asynccontextmanager
async def open_demo(
    folder: Path, language: Language = Language.RU, now: datetime = START_TIME
) -> AsyncIterator[World]:
    clock = SandboxClock(real=lambda: now)
    settings = make_settings(
        folder,
        organisers=tuple(map(telegram_address, demo.ORGANISERS)),
        default_language=language,
    ).model_copy(update=load_content(language).settings | {"public_url": PUBLIC_URL})
    world = await World.open(
        settings, clock=clock, flood_clock=count(step=60).__next__, mail=FakeMailer()
    )
    world.language, world.telegram.bot_name = language, load_content(language).bot_name
    try:
        if snapshot := _SEEDED.get((language, now)):
            world.clock = Clock()
            await world.restore_snapshot(snapshot)
        else:
            demo.create_accounts(world)
            await demo.seed_cluster(world, clock)
            world.clock = Clock(clock.now())
            _SEEDED[language, now] = await world.take_snapshot()
        yield world
    finally:
        await world.close()
