"""Lists of participants that wait to be imported, and what an import must not bring back."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from bot.plugins.spreadsheet_import.models import (
    EndedListing,
    Import,
    ImportTask,
    Layout,
    Note,
    ParsedList,
)
from storage.people.import_erasure import ImportErasure
from storage.sql import from_row


class ImportRepository(ImportErasure):
    """Uploaded lists of participants, at most one for each sender.

    A list names many people, so it is deleted with its file as soon as it is imported or discarded.
    """

    def add(self, sent_by: int, now: datetime, file: str, messages: Sequence[str]) -> Import:
        """Save a list that has not been read yet, and delete the sender's earlier one."""
        earlier = self._sql.all("delete_import_of_person", person_id=sent_by)
        texts = json.dumps(messages, ensure_ascii=False)
        import_id = self._sql.value("insert_import", by=sent_by, at=now, file=file, messages=texts)
        self._delete_copies(earlier)
        return self.get(import_id)

    def get(self, import_id: int) -> Import:
        return self._sql.load_once(
            ("import", import_id),
            lambda: self._sql.get("get_import", _import_from_row, "import-gone", id=import_id),
        )

    def find_of_person(self, person_id: int) -> Import | None:
        return self._sql.find("find_import_of_person", _import_from_row, person_id=person_id)

    def list_queued(self) -> list[Import]:
        """Return the imports that wait to be read, oldest first."""
        return self._sql.list_of("list_queued_imports", _import_from_row)

    def save(self, pending: Import) -> None:
        parsed_json = pending.parsed.to_json() if pending.parsed else None
        self._sql.change(
            "update_import",
            id=pending.id,
            messages=json.dumps(pending.messages, ensure_ascii=False),
            layout=json.dumps(asdict(pending.layout)),
            parsed=parsed_json,
            shared_mailboxes=json.dumps(pending.shared_mailboxes, ensure_ascii=False),
            same_organisations=json.dumps(pending.same_organisations),
            revision=pending.revision,
        )

    def save_parsed(self, queued: Import, parsed: ParsedList) -> bool:
        """Store what the worker has read; False if the import was changed or deleted meanwhile."""
        values = {"id": queued.id, "revision": queued.revision, "parsed": parsed.to_json()}
        return self._sql.change("update_parsed_import", **values) > 0

    def list_ended_listings(self) -> list[EndedListing]:
        return self._sql.list_of("list_ended_listings", EndedListing)

    def add_task(self, task: ImportTask, now: datetime) -> None:
        self._sql.change(
            "insert_import_task",
            organisation_id=task.organisation_id,
            person_id=task.person_id,
            other_id=task.other_id,
            row_number=task.row_number,
            note=json.dumps(asdict(task.note), ensure_ascii=False),
            at=now,
        )

    def list_tasks(self) -> list[ImportTask]:
        return self._sql.list_of("list_import_tasks", _task_from_row)

    def delete_task(self, task_id: int) -> None:
        self._sql.change("delete_import_task", id=task_id)

    def delete_tasks_except(self, task_ids: Sequence[int]) -> None:
        self._sql.change("delete_other_import_tasks", ids=json.dumps(task_ids))


def _task_from_row(row: Any) -> ImportTask:  # noqa: ANN401 - untyped database row
    return from_row(ImportTask, row, note=Note.from_fields(json.loads(row["note"])))


def _import_from_row(row: Any) -> Import:  # noqa: ANN401 - untyped database row
    parsed = ParsedList.from_json(row["parsed"]) if row["parsed"] else None
    return from_row(
        Import,
        row,
        messages=json.loads(row["messages"]),
        layout=Layout(**json.loads(row["layout"])),
        parsed=parsed,
        shared_mailboxes=json.loads(row["shared_mailboxes"]),
        same_organisations=json.loads(row["same_organisations"]),
    )
