"""Starts the present code on the data that a released version saved."""

from __future__ import annotations

import json
import sqlite3
import tarfile
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing, contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path

import pytest

from bot.app.admin.engine import select_engine
from bot.app.admin.startup import open_configured_database
from bot.config.settings import POSTGRES_SCHEMA, Settings
from bot.framework.i18n import Language
from bot.lib.address import telegram_address
from bot.lib.version import VERSION
from bot.runtime.delivery.rate_limit import EMAILS_PER_SECOND, RateLimiter
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import InstantClock
from bot.sandbox.telegram.persistence import TelegramPersistence
from storage.plugin_tables import read_owners
from storage.sql import RawConnection
from tests.support import engines
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.paths import FIXTURES
from tests.support.plugins import INSTALLED, needs_plugins
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import TOKEN, Clock, World, make_settings

RELEASES_DIR = FIXTURES / "releases"
RELEASES = sorted(RELEASES_DIR.iterdir())
"""The folder of each released version."""
RELEASE = RELEASES_DIR / "1.2.0-served-by-1.3.0"
"""Data that have been through an earlier upgrade."""
EARLY_RELEASES = [RELEASES_DIR / version for version in ("1.0.0", "1.1.0", "1.2.0")]
"""Those whose databases still need the migrations in `until_1_2`."""

SAVED_PLUGINS = set(read_owners().values())
"""The saved data have rows of these plug-ins, and are refused without them."""
needs_saved_plugins = needs_plugins(*sorted(SAVED_PLUGINS))


def is_made_before_1_3(release: Path) -> bool:
    """Such data have buttons without a stamp, lose their drafts, and have no anonymous poll."""
    return release in {*EARLY_RELEASES, RELEASE}


def _to_parameter(release: Path) -> object:
    """The oldest data, and the present version's own, are tested only in the long run."""
    marks = [needs_saved_plugins]
    if is_made_before_1_3(release) or release.name == VERSION:
        marks.append(pytest.mark.nightly)
    return pytest.param(release, id=release.name, marks=marks)


every_release = pytest.mark.parametrize("release", list(map(_to_parameter, RELEASES)))
every_early_release = pytest.mark.parametrize(
    "release",
    [pytest.param(each, id=each.name, marks=needs_saved_plugins) for each in EARLY_RELEASES],
)
"""For the few tests of these that are part of the ordinary run."""


@dataclass(frozen=True)
class Facts:
    """What a saved cluster's databases do not say."""

    saved_at: datetime
    emailed_links: list[str]
    """The paths of the links in the emails that it had sent."""


def cluster_settings(folder: Path, **overrides: object) -> Settings:
    """Return the settings with which a release's cluster is saved, and started again."""
    organisers = tuple(map(telegram_address, demo.ORGANISERS))
    settings = make_settings(folder, organisers=organisers, public_url=PUBLIC_URL, **overrides)
    return settings.model_copy(update=load_content(Language.RU).settings)


def unpack(archive: Path, folder: Path) -> Facts:
    """Unpack saved data, or skip the test if a plug-in that they need has been deleted."""
    if not SAVED_PLUGINS.issubset(INSTALLED):
        pytest.skip("the saved data need a plug-in that has been deleted")
    with tarfile.open(archive) as tar:
        for member in tar.getmembers():
            if member.isfile():
                path = folder / member.name
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(tar.extractfile(member).read())
    facts = json.loads((folder / "facts.json").read_text(encoding="utf-8"))
    return Facts(datetime.fromisoformat(facts["saved_at"]), facts["emailed_links"])


def install_release(release: Path, folder: Path) -> tuple[Settings, Facts]:
    """Put a release's data where the engine under test finds them, without migrating them."""
    if isinstance(engines.current, engines.SqliteEngine):
        return cluster_settings(folder), unpack(release / "sqlite.tar.xz", folder)
    facts = unpack(release / "postgres.tar.xz", folder)
    url = engines.current.create_from_dump((folder / "postgres.sql").read_bytes())
    return cluster_settings(folder, database_url=url), facts


@contextmanager
def connect(settings: Settings) -> Iterator[RawConnection]:
    """Yield an autocommit connection to a cluster's database, without migrating it."""
    if settings.uses_postgres:
        psycopg = pytest.importorskip("psycopg")
        connection = psycopg.connect(settings.database_url.get_secret_value(), autocommit=True)
        connection.execute(f"SET search_path = {POSTGRES_SCHEMA}")
    else:
        connection = sqlite3.connect(settings.database_path, isolation_level=None)
    with closing(connection):
        yield connection


def send_emails_without_waiting(world: World) -> None:
    """Pace emails by a simulated clock, or hundreds of them would take minutes."""
    instant = InstantClock(world.clock.now)
    world.app.email_outbox._rate_limiter = RateLimiter(
        EMAILS_PER_SECOND, clock=instant.clock, sleep=instant.sleep
    )


@asynccontextmanager
async def start_cluster(settings: Settings, now: datetime) -> AsyncIterator[World]:
    """Check, migrate and open the database as the bot does, with the chats in `telegram.db`."""
    clock = Clock(now)
    telegram = ExtendedTelegram(now=clock.now, token=TOKEN)
    assert TelegramPersistence(settings.data_dir / "telegram.db", telegram).load()
    select_engine(settings)
    world = await World.open(
        settings,
        clock=clock,
        telegram=telegram,
        flood_clock=count(step=60).__next__,
        mail=FakeMailer(),
        database=await open_configured_database(settings),
    )
    send_emails_without_waiting(world)
    try:
        yield world
    finally:
        await world.close()


@asynccontextmanager
async def start_release(folder: Path) -> AsyncIterator[World]:
    """Start on the data of RELEASE a minute after they were saved, and send what was queued."""
    settings, facts = install_release(RELEASE, folder)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        for _ in range(4):  # queued messages to one chat are sent seconds apart
            await world.settle()
            world.clock.tick(seconds=3)
        yield world


async def deliver_queue(world: World) -> None:
    """Run the jobs and send the messages that are due. Those to one chat are seconds apart."""
    for _ in range(100):
        await world.settle()
        world.clock.tick(seconds=3)
        if not await world.app.database.read(world._is_anything_due):
            return
    raise AssertionError("the queue does not empty")
