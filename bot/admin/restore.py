"""Restores a backup without resending messages or bringing back erased people."""

from __future__ import annotations

import asyncio
import os
import shutil
import sqlite3
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.admin.backups import FILES, Copied, unpack
from bot.admin.erasure_log import erased_in, remember_erased
from bot.admin.organisers import CONSOLE
from bot.admin.progress_bar import shown
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import clock
from bot.home.after_restore.rules import ASKS_AFTER
from bot.home.after_restore.services import ASK
from bot.people.privacy.services import erase
from bot.registry import build_app_context
from bot.ui.request import Context
from storage.database import open_database
from storage.migrations.migrate import BASELINE_RELEASE, NewerSchema, UnsupportedSchemaError
from storage.readonly import list_erased
from storage.store import Store

BESIDE = ("", "-wal", "-shm")
"""The name suffixes of the files that make up an SQLite database."""


@dataclass(frozen=True)
class Restored:
    """The outcome of a restore. Field names appear in `--json` output."""

    made_at: datetime
    """When the backup was made, in the cluster's time zone."""
    kept: Path | None
    """Where the replaced database was saved; None if there was none."""


def restore(settings: Settings, file: Path) -> Restored:
    """Replace the database with a backup, saving the current one under another name.

    Also restores stored files, repeats later erasures, and holds overdue messages until an
    organiser decides whether to send them.

    Raises:
        FatalError: If the bot is running, or the backup is corrupt or of an unsupported version.
    """
    try:
        with data_dir.opened(settings.data_dir):
            return _restored(settings, file, clock(settings.test_clock_file)())
    except data_dir.Taken as taken:
        raise FatalError(
            f'the bot works (process {taken.holder}): stop it, for example by "systemctl stop '
            f'veche", then type "python -m bot restore {file}" again'
        ) from None


def _restored(settings: Settings, file: Path, now: datetime) -> Restored:
    database = settings.database_path
    _remember_those_of(database, settings.data_dir)
    with TemporaryDirectory(dir=database.parent, prefix=".restoring-") as folder:
        with shown("Reading the copy", parts=1) as progress:
            copied = unpack(file, Path(folder), progress)
        asyncio.run(_prepared(copied, settings, now))
        kept = _put_aside(database, f"{database.name}.replaced-{now:%Y%m%d-%H%M%S}")
        copied.path.replace(database)
        _put_back(Path(folder) / FILES, settings.data_dir / FILES)
    return Restored(copied.made_at.astimezone(settings.time_zone), kept)


def _put_back(files: Path, place: Path) -> None:
    """Move the files in. They are named by content hash, so overwriting is harmless."""
    for file in files.glob("*"):
        place.mkdir(mode=0o700, exist_ok=True)
        shutil.move(file, place / file.name)


def _remember_those_of(database: Path, folder: Path) -> None:
    """Log the erasures of the database that is being replaced, if it is still readable."""
    with suppress(sqlite3.Error):
        remember_erased(folder, list_erased(database))


async def _prepared(copied: Copied, settings: Settings, now: datetime) -> None:
    """Migrate, repeat erasures, hold overdue work and schedule the question to organisers."""
    app_context, gone = build_app_context(settings), erased_in(settings.data_dir)

    def unit(store: Store) -> None:
        context = Context(now, store, app_context)
        for person in filter(None, map(store.people.find_by_ref, sorted(gone))):
            erase(context, person.id, person.ref)
        store.restoration.begin(copied.made_at, now)
        about = {"copied": copied.made_at.isoformat()}
        link = store.journal.append("database restored", by=CONSOLE, about=about, now=now)
        store.jobs.schedule(ASK, link, now + ASKS_AFTER)

    try:
        database = await open_database(copied.path)
    except NewerSchema:
        raise FatalError("the copy is of a newer version: install that version or newer") from None
    except UnsupportedSchemaError:
        raise FatalError(
            f"the backup is too old for this version: restore it with {BASELINE_RELEASE}, "
            "then start this version"
        ) from None
    try:
        await database.transaction(unit)
    finally:
        await database.close()


def _put_aside(database: Path, name: str) -> Path | None:
    """Save the current database as `name` and return its path; None if there is none.

    The WAL is moved first, or SQLite would apply it to the restored file. The main file stays until
    it is replaced, so that a start after a crash never creates an empty database.
    """
    if not database.exists():
        return None
    kept = database.with_name(name)
    for end in BESIDE[:0:-1]:
        with suppress(FileNotFoundError):
            database.with_name(f"{database.name}{end}").rename(kept.with_name(f"{name}{end}"))
    try:
        os.link(database, kept)
    except OSError:  # the file system has no hard links
        shutil.copy2(database, kept)
    kept.touch()
    return kept
