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

from bot.admin.backups import FILES_DIR, UnpackedBackup, unpack_backup
from bot.admin.erasure_log import REVIEWED_SUFFIX, append_erased_refs, read_erased_refs
from bot.admin.organisers import CONSOLE_ACTOR
from bot.admin.progress_bar import show_progress_bar
from bot.ballots.verification.services import void_ballots_ended_since_backup
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import make_clock
from bot.home.after_restore.rules import RESTORE_NOTICE_DELAY
from bot.home.after_restore.services import RESTORE_NOTICE_JOB
from bot.people.privacy.erasure import erase_person
from bot.registry import build_app_context
from bot.ui.request import Context
from storage.migrate import BASELINE_RELEASE, NewerSchemaError, UnsupportedSchemaError
from storage.readonly import list_erased_refs, list_withdrawn_consents
from storage.sqlite import open_database
from storage.store import Store


@dataclass(frozen=True)
class RestoreResult:
    """The outcome of a restore. Field names appear in `--json` output."""

    made_at: datetime
    """When the backup was made, in the cluster's time zone."""
    kept: Path | None
    """Where the replaced database was saved; None if there was none."""


def restore_backup(settings: Settings, file: Path) -> RestoreResult:
    """Replace the database with a backup, saving the current one under another name.

    Also restores stored files, repeats later erasures, and holds overdue messages until an
    organiser decides whether to send them. All sessions, signed links, codes and invitations end,
    because the backup does not know which of them were used or revoked later. Removed sign-in
    methods stay removed if the current database is readable. A ballot that may have ended
    since the backup is voided.

    Raises:
        FatalError: If the bot is running, or the backup is corrupt or of an unsupported version.
    """
    try:
        with data_dir.exclusive_lock(settings.data_dir):
            return _restore_locked(settings, file, make_clock(settings.test_clock_file)())
    except data_dir.DataDirLockedError as error:
        raise FatalError(
            f'the bot is running (process {error.pid}): stop it, for example with "systemctl stop '
            f'veche", then type "python -m bot restore {file}" again'
        ) from None


def _restore_locked(settings: Settings, file: Path, now: datetime) -> RestoreResult:
    database = settings.database_path
    _save_erasures(database, settings.data_dir)
    with TemporaryDirectory(dir=database.parent, prefix=".restoring-") as folder:
        with show_progress_bar("Reading the backup", stages=1) as progress:
            backup = unpack_backup(file, Path(folder), progress)
        asyncio.run(_prepare_database(backup, settings, now))
        (settings.data_dir / data_dir.WEB_SECRET_FILE).unlink(missing_ok=True)
        previous = _preserve_database(database, f"{database.name}.replaced-{now:%Y%m%d-%H%M%S}")
        backup.path.replace(database)
        _merge_stored_files(Path(folder) / FILES_DIR, settings.data_dir / FILES_DIR)
    return RestoreResult(backup.made_at.astimezone(settings.time_zone), previous)


def _merge_stored_files(source_dir: Path, target_dir: Path) -> None:
    """Move the files in. They are named by content hash, so overwriting is harmless."""
    for file in source_dir.glob("*"):
        target_dir.mkdir(mode=0o700, exist_ok=True)
        shutil.move(file, target_dir / file.name)


def _save_erasures(database: Path, folder: Path) -> None:
    """Log the erasures of the database that is being replaced, if it is still readable."""
    with suppress(sqlite3.Error):
        append_erased_refs(folder, list_erased_refs(database))


async def _prepare_database(backup: UnpackedBackup, settings: Settings, now: datetime) -> None:
    """Migrate, repeat erasures, hold overdue work and schedule the question to organisers."""
    app_context, erased_refs = build_app_context(settings), read_erased_refs(settings.data_dir)
    current = settings.database_path

    def prepare(store: Store) -> None:
        context = Context(now, store, app_context)
        for ref in sorted(erased_refs):
            erase_person(
                context, ref, actor_ref=ref, is_reviewed=ref + REVIEWED_SUFFIX in erased_refs
            )
        for path in (current, *current.parent.glob(f"{current.name}.replaced-*[0-9]")):
            for consent in list_withdrawn_consents(path):
                store.accounts.repeat_unlinking(consent, now)
        store.accounts.revoke_all_credentials(now)
        store.held_messages.start_hold(backup.made_at, now)
        details = {"copied": backup.made_at.isoformat()}
        entry_hash = store.journal.append(
            "database restored", actor_ref=CONSOLE_ACTOR, details=details, now=now
        )
        void_ballots_ended_since_backup(context)
        store.jobs.schedule(RESTORE_NOTICE_JOB, entry_hash, now + RESTORE_NOTICE_DELAY)

    try:
        database = await open_database(backup.path)
    except NewerSchemaError:
        raise FatalError("the backup is from a newer version: upgrade the bot first") from None
    except UnsupportedSchemaError:
        raise FatalError(
            f"the backup is too old for this version: restore it with {BASELINE_RELEASE}, "
            "then start this version"
        ) from None
    try:
        await database.transaction(prepare)
    finally:
        await database.close()


def _preserve_database(database: Path, name: str) -> Path | None:
    """Save the current database as `name` and return its path; None if there is none.

    The WAL is moved first, or SQLite would apply it to the restored file. The main file stays until
    it is replaced, so that a start after a crash never creates an empty database.
    """
    if not database.exists():
        return None
    previous = database.with_name(name)
    for suffix in ("-shm", "-wal"):
        with suppress(FileNotFoundError):
            Path(f"{database}{suffix}").rename(f"{previous}{suffix}")
    try:
        os.link(database, previous)
    except OSError:  # the file system has no hard links
        shutil.copy2(database, previous)
    previous.touch()
    return previous
