"""What a step of the walk has done: whom it wrote to, and what it deleted or cleared."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Any

from bot.framework.request import JobContext
from storage.database import load_queries
from storage.sql import Sql
from storage.store import Store
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.visits import Change

_SOON = timedelta(hours=1)
"""A job that is due by then, such as a gathered correction, is part of the input's effect."""
_NOT_ANSWERS = {"changes", "files", "jobs", "journal", "outbox"}
_DERIVED_COLUMNS = {"agenda_items.roll_versions", "people.full_name"}
"""They only accompany another value, a resolution or a name, and change with it."""
_ORGANISATIONS_TOLD = """
    SELECT DISTINCT l.organisation_id FROM outbox o JOIN listings l ON l.person_id = o.person_id
    WHERE o.id >= :first_id AND o.replaces_message_id IS NULL
        AND l.ended_at IS NULL AND o.person_id <> :actor_id"""

Row = Mapping[str, Any]


class Effects:
    """Reads the changes of a step, while the cluster's copy is as the step has left it."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._store = Store(Sql(cluster.copy, load_queries()))

    def count_organisations_told(self, changes: Sequence[Change], actor_id: int) -> int:
        """Count those that get a new message, now or from a job that the step has scheduled."""
        copy = self._cluster.copy
        [(next_id,)] = copy.execute("SELECT max(id) + 1 FROM outbox")
        new_ids = [new["id"] for old, new in _pair_rows(changes, "outbox") if new and not old]
        with self._cluster.rolled_back():
            self.run_jobs(changes)
            values = {"first_id": min(new_ids, default=next_id), "actor_id": actor_id}
            return len(copy.execute(_ORGANISATIONS_TOLD, values).fetchall())

    def run_jobs(self, changes: Sequence[Change]) -> None:
        """Run those of a step's jobs that are due soon, and those that they schedule."""
        ids = {new["id"] for _, new in _pair_rows(changes, "jobs") if new}
        app = self._cluster.app.context
        now = self._cluster.clock.now()
        jobs = self._store.jobs
        others = [job for job in jobs.list_due(now + _SOON, limit=1000) if job.id not in ids]
        while due := [job for job in jobs.list_due(now + _SOON, limit=1000) if job not in others]:
            for job in due:
                at = max(now, job.due_at)
                jobs.claim(job, at)
                context = JobContext(
                    at, self._store, app, job.key, job.due_at, is_automatic=job.is_automatic
                )
                app.features.jobs[job.kind].handler(context)


def list_deleted_files(changes: Sequence[Change]) -> list[Row]:
    return [old for old, new in _pair_rows(changes, "files") if old and not new]


def list_cleared_texts(changes: Sequence[Change]) -> dict[str, str]:
    """Return the old value of each text that was emptied in a row that stays, by "table.column".

    A text that has only moved is left out, such as a note that has become a ballot's question.
    """
    new_texts = []
    for change in changes:
        if change.is_added and change.table not in _NOT_ANSWERS:
            new_texts += [str(value).casefold() for value in change.row.values()]
    cleared = {}
    for table in {change.table for change in changes} - _NOT_ANSWERS:
        for old, new in _pair_rows(changes, table):
            for column, value in (old or {}).items():
                if new and isinstance(value, str) and value and new[column] in {"", None}:
                    cleared[f"{table}.{column}"] = value
    return {
        column: text
        for column, text in cleared.items()
        if column not in _DERIVED_COLUMNS
        and not any(text.casefold() in new.splitlines() for new in new_texts)
    }


def _pair_rows(changes: Sequence[Change], table: str) -> Iterator[tuple[Row | None, Row | None]]:
    """Yield each changed row of a table as it was and as it is; None where it did not exist."""
    old, new = {}, {}
    for change in changes:
        if change.table == table:
            row = change.row
            key = row.get("id") or tuple(row[name] for name in row if name.endswith("_id"))
            (new if change.is_added else old)[key] = row
    for key in {**old, **new}:
        yield old.get(key), new.get(key)
