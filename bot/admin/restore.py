"""Brings a copy of the database back, so that nobody is told twice and nobody returns who left."""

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
"""What a database consists of, after its name."""


@dataclass(frozen=True)
class Restored:
    """Of when the copy is that is in place now, and where the database lies that was before."""

    made_at: datetime
    kept: Path | None


def restore(settings: Settings, file: Path) -> Restored:
    """Put the database of an archive in place of ours, which is kept beside it.

    Raises Halt beside a working bot, and when the archive is not whole.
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
    """Add the files of the archive to ours; the same one has the same name."""
    for file in files.glob("*"):
        place.mkdir(mode=0o700, exist_ok=True)
        shutil.move(file, place / file.name)


def _remember_those_of(database: Path, folder: Path) -> None:
    """Note who was erased in the database that goes, if it can still be read."""
    with suppress(sqlite3.Error):
        remember_erased(folder, list_erased(database))


async def _prepared(copied: Copied, settings: Settings, now: datetime) -> None:
    """Repeat the erasures, hold what was due, and let the organisers be asked about it."""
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
    """Keep the database that is replaced under another name.

    Its log goes first: left there, it would be taken for that of the copy. The file itself stays
    until the copy takes its place, so at no moment a start would find nothing and begin anew.
    """
    if not database.exists():
        return None
    kept = database.with_name(name)
    for end in BESIDE[:0:-1]:
        with suppress(FileNotFoundError):
            database.with_name(f"{database.name}{end}").rename(kept.with_name(f"{name}{end}"))
    try:
        os.link(database, kept)
    except OSError:  # a disk without links
        shutil.copy2(database, kept)
    kept.touch()
    return kept
