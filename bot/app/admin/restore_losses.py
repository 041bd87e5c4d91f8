"""What a restore gives up: the records that its archive lacks, and the archives that are newer."""

from __future__ import annotations

import sqlite3
from collections import Counter
from datetime import datetime
from pathlib import Path

from bot.app.admin.archives import UnpackedBackup, extract_database, find_backup_time
from bot.app.admin.engine import Engine
from bot.config.errors import FatalError
from storage.migrate import SchemaError
from storage.readonly import find_cluster_uid

RecordKeys = set[tuple[str, str]]
"""The kind and identity of each record; see `IdRepository.list_record_keys`."""

_LABELS = {
    "signed_minutes": "signed minutes",
    "issued_minutes": "editions of minutes issued",
    "decisions": "decisions",
    "votes": "votes",
    "dissents": "dissents",
    "ballots": "ballots",
    "meetings": "meetings and absentee votes",
    "check_ins": "check-ins",
    "polls": "polls",
    "answers": "answers to invitations, polls and requests",
    "announcements": "announcements",
    "action_items": "milestones and action items",
    "reports": "reports",
    "organisations": "organisations",
    "listings": "people listed",
    "applications": "applications",
    "messages": "messages to the organisers",
    "files": "files",
    "other_records": "other records, such as documents, comments and projects",
    "edits": "edited fields",
    "journal_entries": "recorded actions of all kinds",
}
"""The kinds of record in the order in which they are printed, the gravest first."""


def read_present_keys(engine: Engine) -> RecordKeys | None:
    """Return the records of the present database; None if it is damaged or of another version."""
    try:
        if not engine.exists():
            return set()
        return engine.read(lambda store: store.ids.list_record_keys())
    except (FatalError, SchemaError, sqlite3.Error):
        return None


def count_losses(present: RecordKeys | None, restored: RecordKeys) -> dict[str, int] | None:
    """Return how many records of each kind only the present data have; None if that is unknown."""
    if present is None:
        return None
    counts = Counter(kind for kind, _key in present - restored)
    return {kind: counts[kind] for kind in _LABELS if counts[kind]}


def describe_losses(losses: dict[str, int] | None) -> str:
    """Return the console's lines for the result of `count_losses`."""
    if losses is None:
        return (
            "What this backup lacks cannot be counted: the present data are damaged or of another "
            "version."
        )
    if not losses:
        return "The present data have no record that this backup lacks."
    counted = [f"  {_LABELS[kind]}: {count}" for kind, count in losses.items()]
    return "\n".join(["Not in this backup, and so lost by restoring it:", *counted])


def list_newer_archives(
    backup: UnpackedBackup, folders: set[Path], scratch_dir: Path
) -> list[Path]:
    """Return the same cluster's later archives in these folders, newest first.

    One whose name does not end with the cluster's id is unpacked into `scratch_dir` to read that.
    """
    cluster_uid = find_cluster_uid(backup.path)
    paths = {path.resolve() for folder in folders for path in folder.glob("*.zip")}
    times: dict[Path, datetime] = {}
    for number, path in enumerate(sorted(paths)):
        made_at = find_backup_time(path)
        if made_at is None or made_at <= backup.made_at:
            continue
        if not path.stem.endswith(f"-{cluster_uid}"):
            database = extract_database(path, scratch_dir / f"newer-{number}")
            if find_cluster_uid(database) != cluster_uid:
                continue
        times[path] = made_at
    return sorted(times, key=times.__getitem__, reverse=True)
