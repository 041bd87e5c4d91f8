"""Restores a backup without resending messages or bringing back erased people."""

from __future__ import annotations

import asyncio
import sqlite3
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.admin.archives import (
    DATABASE_NAME,
    FILES_DIR,
    Totals,
    UnpackedBackup,
    extract_database,
    unpack_backup,
)
from bot.admin.checks import count_missing_files
from bot.admin.database_errors import unsupported_schema_message
from bot.admin.engine import Engine, select_unchecked_engine
from bot.admin.erasure_log import read_erased_refs
from bot.app.registry import build_app_context
from bot.assembly.ballots.restore import cancel_open_ballots
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import make_clock
from bot.home.after_restore import RESTORE_NOTICE_DELAY, RESTORE_NOTICE_JOB
from bot.people.accounts.rules import RemovedAddress
from bot.people.privacy.services import erase_person
from bot.ui.request import Context
from storage.database import ClusterOwnedError
from storage.migrate import NewerSchemaError, SchemaError
from storage.readonly import has_unsupported_schema, list_erased_refs, list_removed_addresses
from storage.sqlite import open_database
from storage.store import Store


@dataclass(frozen=True)
class RestoreResult:
    """The outcome of a restore. Field names appear in `--json` output."""

    made_at: datetime
    """When the backup was made, in the cluster's time zone."""
    kept: Path | None
    """Where the replaced data were saved; None if there were none."""
    totals: Totals
    """What the backup held, before the restore added its own journal entry and notices."""
    missing_files: int
    """How many stored files the restored database needs that are not there."""


def restore_backup(settings: Settings, file: Path) -> RestoreResult:
    """Replace the database with a backup, saving the current one in a file that can be restored.

    Also restores stored files, repeats later erasures, and holds overdue messages until an
    organiser decides whether to send them. All sessions, signed links, codes and invitations end,
    because the backup does not know which of them were used or revoked later. Removed
    addresses stay removed, and ids given out since the backup are not used again, if the current
    database is readable. Open ballots are cancelled.

    Raises:
        FatalError: If the bot is running, or the backup is corrupt, of an unsupported version or
            of a cluster with another name.
    """
    engine = select_unchecked_engine(settings)
    try:
        with engine.lock():
            return _restore_locked(engine, settings, file, make_clock(settings.test_clock_file)())
    except data_dir.DataDirLockedError as error:
        raise FatalError(
            f'the bot is running (process {error.pid}): stop it, for example with "systemctl stop '
            'veche", then restore again'
        ) from None
    except ClusterOwnedError:
        raise FatalError(
            "the bot is running: stop all workers that serve this cluster, then restore again"
        ) from None


def _restore_locked(engine: Engine, settings: Settings, file: Path, now: datetime) -> RestoreResult:
    database = settings.database_path
    # With PostgreSQL, an SQLite file here is the cluster's database from before it moved.
    engine.log_erasures(list_erased_refs(database))
    with TemporaryDirectory(dir=database.parent, prefix=".restoring-") as name:
        folder = Path(name)
        backup = _unpack_supported_backup(file, folder)
        if backup.cluster_name not in {None, settings.cluster_name}:
            raise FatalError(
                f'nothing was restored: {file} is a backup of "{backup.cluster_name}", and this '
                f'cluster is "{settings.cluster_name}"; if it is the same cluster, set '
                "CLUSTER_NAME to the name in the backup for the time of the restore"
            )
        erased_refs, removed = engine.list_withdrawals()
        engine.log_erasures(erased_refs)
        removed += _list_earlier_removed_addresses(database, folder)
        asyncio.run(_prepare_database(backup, settings, removed, _list_last_ids(engine), now))
        previous = _save_present_data(engine, settings, now) if engine.exists() else None
        (settings.data_dir / data_dir.WEB_SECRET_FILE).unlink(missing_ok=True)
        engine.replace(backup.path, folder / FILES_DIR)
    made_at = backup.made_at.astimezone(settings.time_zone)
    return RestoreResult(made_at, previous, backup.totals, count_missing_files(engine, settings))


def _unpack_supported_backup(file: Path, folder: Path) -> UnpackedBackup:
    try:
        return unpack_backup(file, folder)
    finally:  # such a backup may also fail to unpack, with a less helpful message
        if has_unsupported_schema(folder / DATABASE_NAME):
            raise FatalError(unsupported_schema_message("the backup")) from None


def _list_last_ids(engine: Engine) -> dict[str, int]:
    """Return the highest ids that the present database has given out; {} if it is unreadable."""
    try:
        return engine.read(lambda store: store.ids.list_last()) if engine.exists() else {}
    except (FatalError, SchemaError, sqlite3.Error):
        return {}


def _save_present_data(engine: Engine, settings: Settings, now: datetime) -> Path:
    """Archive the database with its files, which the next start deletes as unreferenced.

    Returns the archive, or the bare database if it is too damaged for one.
    """
    name = f"{settings.database_path}.replaced-{now.astimezone(settings.time_zone):%Y-%m-%d-%H%M%S}"
    while Path(name).exists() or Path(f"{name}.zip").exists():  # two restores in one second
        name += "-2"
    try:
        return engine.back_up(Path(f"{name}.zip"), now).path
    except FatalError as error:
        engine.save_unarchived(Path(name), error)
    return Path(name)


def _list_earlier_removed_addresses(database: Path, folder: Path) -> list[RemovedAddress]:
    """Read the databases that restores replaced, and the SQLite file. `folder` is for unpacking."""
    replaced = database.parent.glob(f"{database.name}.replaced-*[0-9]")
    archives = database.parent.glob(f"{database.name}.replaced-*.zip")
    unpacked = [extract_database(archive, folder / archive.stem) for archive in archives]
    paths = (database, *replaced, *unpacked)
    return [address for path in paths for address in list_removed_addresses(path)]


async def _prepare_database(
    backup: UnpackedBackup,
    settings: Settings,
    removed: list[RemovedAddress],
    last_ids: dict[str, int],
    now: datetime,
) -> None:
    """Migrate, repeat erasures, hold overdue work and schedule the question to organisers."""
    app_context, erased_refs = build_app_context(settings), read_erased_refs(settings.data_dir)

    def prepare(store: Store) -> None:
        context = Context(now, store, app_context)
        store.ids.reserve(last_ids)
        for ref in sorted(erased_refs):
            if person := store.people.find_by_ref(ref):
                erase_person(context, person)
        store.accounts.repeat_removals(removed)
        store.accounts.revoke_all_credentials()
        store.held_messages.start_hold(backup.made_at, now)
        details = {"copied": backup.made_at.isoformat()}
        entry_hash = store.journal.append(
            "database restored", actor_ref="console", details=details, now=now
        )
        cancel_open_ballots(context)
        store.jobs.schedule(RESTORE_NOTICE_JOB, entry_hash, now + RESTORE_NOTICE_DELAY)

    try:
        database = await open_database(backup.path)
    except NewerSchemaError:
        raise FatalError("the backup is from a newer version: upgrade the bot first") from None
    try:
        await database.transaction(prepare)
    finally:
        await database.close()
