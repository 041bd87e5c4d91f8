"""Restores a backup without resending messages or bringing back erased people."""

from __future__ import annotations

import asyncio
import sqlite3
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from pydantic import SecretStr

from bot.app.admin.archives import (
    DATABASE_NAME,
    FILES_DIR,
    Totals,
    UnpackedBackup,
    extract_database,
    unpack_backup,
)
from bot.app.admin.checks import count_missing_files, find_damage
from bot.app.admin.data_check import check_data_file
from bot.app.admin.database_errors import describe_schema_error
from bot.app.admin.engine import Engine, SqliteEngine, select_unchecked_engine
from bot.app.admin.erasure_log import LOST_LOG_MARKER, cluster_entry, read_log
from bot.app.admin.restore_losses import (
    RecordKeys,
    count_losses,
    list_newer_archives,
    read_present_keys,
)
from bot.app.admin.retired_texts import save_retired_texts
from bot.app.registry import build_app_context
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.ballots.restore import cancel_open_ballots
from bot.features.home.after_restore import RESTORE_NOTICE_DELAY, RESTORE_NOTICE_JOB
from bot.features.people.accounts.rules import RemovedAddress
from bot.features.people.privacy.services import erase_person
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.runtime.clock import make_clock
from storage.database import ClusterOwnedError
from storage.migrate import NewerSchemaError, SchemaError
from storage.readonly import find_cluster_uid, find_unsupported_schema, list_removed_addresses
from storage.sql import EPOCH
from storage.sqlite import open_database
from storage.store import Store


@dataclass(frozen=True)
class RestoreReport:
    """What a restore did, or would do. Field names appear in `--json` output."""

    cluster_name: str
    made_at: datetime
    """When the backup was made, in UTC."""
    totals: Totals
    """What the backup held, before the restore added its own journal entry and notices."""
    organisations: int
    erased_again: int
    """How many people were erased after the backup."""
    stopped_again: int
    """How many addresses had their mail stopped after the backup."""
    cancelled_ballots: int
    has_erasure_log: bool
    """False if later erasures and stops are unknown."""
    lost: dict[str, int] | None
    """How many records of each kind the backup lacks; None if the present data are unreadable."""
    newer_archives: list[Path]
    """The cluster's later archives beside this one or in the backups folder, newest first."""


@dataclass(frozen=True)
class RestoreResult(RestoreReport):
    """The report of a restore that has replaced the data."""

    kept: Path | None
    """Where the replaced data were saved; None if there were none."""
    missing_files: int
    """How many stored files the restored database needs that are not there."""


@dataclass(frozen=True)
class _Present:
    """What the installation has besides the chosen backup."""

    last_ids: dict[str, int]
    record_keys: RecordKeys | None
    """None if the database is unreadable."""
    is_same_cluster: bool
    newer_archives: list[Path]


def rehearse_restore(
    settings: Settings, file: Path, *, force: bool = False
) -> tuple[RestoreReport, list[Problem]]:
    """Restore a backup into a temporary folder; return the report and the damage found there.

    Changes nothing, so the bot may be running. Raises the other errors of `restore_backup`.
    """
    engine = select_unchecked_engine(settings)
    now = make_clock(settings.test_clock_file)()
    database_dir = settings.database_path.parent
    parent = database_dir if database_dir.exists() else None
    with TemporaryDirectory(dir=parent, prefix=".restoring-") as name:
        folder = Path(name)
        backup = _unpack_own_backup(engine, file, folder, force=force)
        check_data_file(backup.path, settings)
        entries, removed = _list_withdrawals(engine, settings, file, folder)
        trial = settings.model_copy(update={"data_dir": folder, "database_url": SecretStr("")})
        present = _read_present(engine, settings, file, backup)
        report = asyncio.run(_prepare_database(backup, trial, entries, removed, present, now))
        return report, find_damage(trial, build_app_context(trial), now)


def restore_backup(settings: Settings, file: Path, *, force: bool = False) -> RestoreResult:
    """Replace the database with a backup, saving the current one in a file that can be restored.

    Also restores stored files, repeats later erasures and mail stops (from the cluster's erasure
    log and the one beside `file`), and holds overdue messages until an organiser decides whether
    to send them. All sessions, signed links, codes and invitations end, because the backup does
    not know which of them were used or revoked later. Removed addresses stay removed, and ids
    given out since the backup are not used again, if the current database is readable. Open
    ballots are cancelled.

    Raises:
        FatalError: If the bot is running, or the backup is corrupt, of an unsupported version or
            (unless `force`) of another cluster than the present one, or `check_data` refuses it.
    """
    engine = select_unchecked_engine(settings)
    try:
        with engine.lock():
            return _restore_locked(engine, settings, file, force=force)
    except (data_dir.DataDirLockedError, ClusterOwnedError):
        raise FatalError(
            "the bot is running: stop it and any standby process, then restore again"
        ) from None


def _restore_locked(
    engine: Engine, settings: Settings, file: Path, *, force: bool
) -> RestoreResult:
    now = make_clock(settings.test_clock_file)()
    data_dir.ensure_private_dir(settings.data_dir)
    with TemporaryDirectory(dir=settings.database_path.parent, prefix=".restoring-") as name:
        folder = Path(name)
        backup = _unpack_own_backup(engine, file, folder, force=force)
        check_data_file(backup.path, settings)
        entries, removed = _list_withdrawals(engine, settings, file, folder)
        engine.log_erasures(entries)
        present = _read_present(engine, settings, file, backup)
        report = asyncio.run(_prepare_database(backup, settings, entries, removed, present, now))
        previous_data = None
        if engine.exists():
            previous_data = _save_present_data(engine, settings, now)
        (settings.data_dir / data_dir.WEB_SECRET_FILE).unlink(missing_ok=True)
        engine.replace(backup.path, folder / FILES_DIR)
    if report.has_erasure_log:
        (settings.data_dir / LOST_LOG_MARKER).unlink(missing_ok=True)
    else:
        (settings.data_dir / LOST_LOG_MARKER).touch()
    missing_files = count_missing_files(engine, settings)
    return RestoreResult(**vars(report), kept=previous_data, missing_files=missing_files)


def _unpack_own_backup(engine: Engine, file: Path, folder: Path, *, force: bool) -> UnpackedBackup:
    """Unpack a backup into `folder`; unless `force`, refuse that of another cluster."""
    try:
        backup = unpack_backup(file, folder)
    finally:  # such a backup may also fail to unpack, with a less helpful message
        if error := find_unsupported_schema(folder / DATABASE_NAME):
            raise FatalError(describe_schema_error("the backup", error)) from None
    present_uid = engine.find_cluster_uid()
    backup_uid = find_cluster_uid(backup.path)
    if present_uid not in {"", backup_uid} and not force:
        raise FatalError(
            f"nothing was restored: {file} is a backup of another cluster ({backup_uid}) than the "
            f"one in {engine.name} ({present_uid}); to replace that one, for example because it "
            "was started empty, add --force"
        )
    return backup


def _list_withdrawals(
    engine: Engine, settings: Settings, file: Path, folder: Path
) -> tuple[set[str], list[RemovedAddress]]:
    """Return the erasure log's entries and the removed addresses from everywhere that has any."""
    entries = engine.read_erasure_log() | read_log(file.parent)
    removed = _list_earlier_removed_addresses(settings.database_path, folder)
    is_log_complete = not (settings.data_dir / LOST_LOG_MARKER).exists()
    sources = [engine]
    if settings.uses_postgres:
        # An SQLite file here is the cluster's database from before it moved to PostgreSQL.
        sources.append(SqliteEngine(settings))
    for source in sources:
        source_entries, source_removed = source.list_withdrawals()
        entries.update(source_entries)
        removed += source_removed
        if is_log_complete and (cluster_uid := source.find_cluster_uid()):
            entries.add(cluster_entry(cluster_uid))
    return entries, removed


def _read_present(
    engine: Engine, settings: Settings, file: Path, backup: UnpackedBackup
) -> _Present:
    folders = {file.parent, settings.backups_dir}
    return _Present(
        last_ids=_list_last_ids(engine),
        record_keys=read_present_keys(engine),
        is_same_cluster=engine.find_cluster_uid() == find_cluster_uid(backup.path),
        newer_archives=list_newer_archives(backup, folders, scratch_dir=backup.path.parent),
    )


def _list_last_ids(engine: Engine) -> dict[str, int]:
    """Return the highest ids that the present database has given out; {} if it is unreadable."""
    try:
        if not engine.exists():
            return {}
        return engine.read(lambda store: store.ids.list_last())
    except (FatalError, SchemaError, sqlite3.Error):
        return {}


def _save_present_data(engine: Engine, settings: Settings, now: datetime) -> Path:
    """Archive the database with its files, which the next start deletes as unreferenced.

    Returns the archive, or the bare database if it is too damaged for one.
    """
    name = f"{settings.database_path}.replaced-{now.astimezone(UTC):%Y-%m-%d-%H%M%S}"
    while Path(name).exists() or Path(f"{name}.zip").exists():  # two restores in one second
        name += "-2"
    try:
        return engine.back_up(Path(f"{name}.zip"), now).path
    except FatalError as error:
        engine.save_unarchived(Path(name), error)
    return Path(name)


def _list_earlier_removed_addresses(database: Path, folder: Path) -> list[RemovedAddress]:
    """Return the removed addresses in the databases that earlier restores replaced.

    Those that were saved as archives are unpacked into `folder`.
    """
    replaced = database.parent.glob(f"{database.name}.replaced-*[0-9]")
    archives = database.parent.glob(f"{database.name}.replaced-*.zip")
    unpacked = [extract_database(archive, folder / archive.stem) for archive in archives]
    addresses = []
    for path in (*replaced, *unpacked):
        addresses += list_removed_addresses(path)
    return addresses


async def _prepare_database(
    backup: UnpackedBackup,
    settings: Settings,
    entries: set[str],
    removed: list[RemovedAddress],
    present: _Present,
    now: datetime,
) -> RestoreReport:
    """Migrate, repeat erasures, hold overdue work and schedule the question to organisers."""
    app_context = build_app_context(settings)
    has_erasure_log = cluster_entry(find_cluster_uid(backup.path)) in entries

    def prepare(store: Store) -> RestoreReport:
        app_context.cluster.load(store)
        context = Context(now, store, app_context)
        restored_keys = store.ids.list_record_keys() if present.is_same_cluster else set()
        store.ids.reserve(present.last_ids)
        erased_before = set(store.people.list_erased_refs(EPOCH))
        for ref in sorted(entries):
            if person := store.people.find_by_ref(ref):
                erase_person(context, person)
        erased_again = len(set(store.people.list_erased_refs(EPOCH)) - erased_before)
        stopped_again = store.email_stops.repeat_logged(entries, since=backup.made_at)
        store.accounts.repeat_removals(removed)
        store.accounts.revoke_all_credentials()
        store.people.forget_command_menus()
        store.held_messages.start_hold(backup.made_at, now)
        details = {"copied": backup.made_at.isoformat()}
        entry_hash = store.journal.append(
            "database restored", actor_ref="console", details=details, now=now
        )
        open_ballots = sum(ballot.is_open for ballot in store.ballots.list_unfinished())
        cancel_open_ballots(context)
        store.jobs.schedule(RESTORE_NOTICE_JOB, entry_hash, now + RESTORE_NOTICE_DELAY)
        return RestoreReport(
            cluster_name=app_context.cluster_name,
            made_at=backup.made_at.astimezone(UTC),
            totals=backup.totals,
            organisations=len(store.organisations.list_all()),
            erased_again=erased_again,
            stopped_again=stopped_again,
            cancelled_ballots=open_ballots,
            has_erasure_log=has_erasure_log,
            lost=count_losses(present.record_keys, restored_keys),
            newer_archives=present.newer_archives,
        )

    try:
        database = await open_database(
            backup.path, before_migration=partial(save_retired_texts, settings)
        )
    except NewerSchemaError:
        raise FatalError("the backup is from a newer version: upgrade the bot first") from None
    try:
        return await database.transaction(prepare)
    except (TypeError, ValueError) as error:
        raise FatalError(
            f"the backup has a malformed value ({error}); the data is unchanged"
        ) from None
    finally:
        await database.close()
