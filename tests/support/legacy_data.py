"""Opens the data folder and the backup that version 0.6.0 wrote; see fixtures/README.md."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from zipfile import ZipFile

from bot.admin import restore
from bot.config.settings import Settings
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.persistence import TelegramPersistence
from tests.support.web_client import PUBLIC_URL, FakeMailer
from tests.support.world import TOKEN, Clock, World, make_settings

FIXTURES = next(parent for parent in Path(__file__).parents if parent.name == "tests") / "fixtures"

_FORMER_REMINDERS = {"meeting: week", "meeting: days", "meeting: tomorrow", "meeting: hour"}
RETIRED: dict[str, set[str]] = {
    "buttons": {
        "aj",
        "ax",
        "bb",
        "eb",
        "ec",
        "en",
        "eo",
        "er",
        "ew",
        "ey",
        "kb",
        "kj",
        "kf",
        "kg",
        "kk",
        "kl",
        "ma",
        "oh",
        "po",
        "pr",
        "qa",
        "mo",
        "mp",
        "mq",
        "qb",
        "rf",
        "rp",
        "sc",
        "se",
        "sh",
        "sj",
        "sl",
        "sn",
        "sq",
        "tb",
        "te",
        "tq",
        "ts",
        "wdc",
        "wde",
        "wdj",
        "wdk",
        "wdn",
        "wg",
        "wh",
        "wn",
        "wp",
        "wr",
        "ws",
        "wt",
        "wu",
        "xe",
        "xg",
        "yh",
        "yi",
        "yj",
    },
    "jobs": {*_FORMER_REMINDERS, "account awake"},
    "messages": {
        *_FORMER_REMINDERS,
        "account awake",
        "account claimed",
        "account linked",
        "account objected",
        "account refused",
        "account to confirm",
        "account unlinked",
        "door asked for",
    },
    "forms": {"hands_added", "headcount", "lost_account", "motion"},
}
"""Names of removed features. They must never be used again."""
DATA_FOLDER_ZIP = FIXTURES / "data-0.6.0.zip"
BACKUP_ZIP = FIXTURES / "backup-0.6.0.zip"
UPGRADED_AT = datetime(2026, 3, 18, 2, 33, tzinfo=UTC)  # a minute after the data was saved


def unpack_data_folder(folder: Path) -> Settings:
    """Unpack the 0.6.0 data folder without upgrading it, and return settings that use it."""
    with ZipFile(DATA_FOLDER_ZIP) as archive:
        archive.extractall(folder)
    return make_settings(folder, public_url=PUBLIC_URL)


async def restore_backup(folder: Path) -> Settings:
    """Restore the 0.6.0 backup into an empty folder, and return settings that use it."""
    with ZipFile(DATA_FOLDER_ZIP) as archive:
        archive.extract("telegram.db", folder)
    clock_file = folder / "clock.txt"
    clock_file.write_text(UPGRADED_AT.isoformat())
    settings = make_settings(folder, public_url=PUBLIC_URL, test_clock_file=clock_file)
    await asyncio.to_thread(restore.restore_backup, settings, BACKUP_ZIP)
    return settings


@asynccontextmanager
async def upgraded_world(settings: Settings) -> AsyncIterator[World]:
    """Start the current code on an unpacked or restored folder, with people's old chats.

    The migrations have run on entry. Jobs and queued messages wait for the first `settle()`.
    """
    clock = Clock(UPGRADED_AT)
    telegram = FakeTelegram(now=clock.now, token=TOKEN)
    assert TelegramPersistence(settings.data_dir / "telegram.db", telegram).load()
    world = await World.open(settings, clock=clock, telegram=telegram, mail=FakeMailer())
    try:
        yield world
    finally:
        await world.app.close()
