"""Uploaded spreadsheets of participants."""

from __future__ import annotations

import json
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from bot.people.spreadsheets.rules import Listing, Upload, UploadState
from storage.sql import Repository, record

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

UNDECIDED_KEPT = timedelta(days=7)


class Uploads(Repository):
    """Uploads and their parsed content, which is erased once they are decided."""

    def add(self, file: str, *, by: int, now: datetime) -> int:
        """Queue a file reference for parsing and return the upload's id."""
        return int(self._sql.value("add_upload", file=file, sent_by=by, sent_at=now))

    def get(self, upload_id: int) -> Upload:
        return self._sql.get("get_upload", _upload, "list-none-such", id=upload_id)

    def list_to_read(self) -> list[Upload]:
        """Return up to 20 uploads that await parsing, oldest first."""
        return self._sql.list_of("list_uploads_to_read", _upload)

    def list_of(self, person_id: int) -> list[Upload]:
        """Return a person's uploads in any state, oldest first."""
        return self._sql.list_of("list_uploads_of", _upload, person_id=person_id)

    def note_read(self, upload_id: int, listing: Listing) -> bool:
        """Save the parsed content; return False if the upload is no longer queued."""
        return self._sql.change("note_upload_read", id=upload_id, content=listing.kept()) > 0

    def settle(self, upload_id: int, state: UploadState, organisations: Sequence[int] = ()) -> bool:
        """Save the final state and added organisations, and erase the upload's content.

        Returns False if it was already imported or discarded.
        """
        ids = json.dumps([*organisations])
        return self._sql.change("settle_upload", id=upload_id, state=state, organisations=ids) > 0

    def keep_of_console(self, organisations: Sequence[int], now: datetime) -> int:
        """Record a command-line import and return the upload's id.

        Organisers still have to decide on the voting rights of `organisation_ids`.
        """
        ids = json.dumps([*organisations])
        return int(self._sql.value("keep_upload_of_console", organisations=ids, now=now))

    def list_awaiting_votes(self) -> list[Upload]:
        """Return command-line imports whose voting rights no organiser has decided on."""
        return self._sql.list_of("list_uploads_awaiting_votes", _upload)

    def note_votes_proposed(self, upload_id: int) -> bool:
        """Record that voting rights were decided on; return False if they already were."""
        return self._sql.change("note_votes_proposed", id=upload_id) > 0

    def forget_old(self, now: datetime) -> None:
        """Discard undecided uploads older than UNDECIDED_UPLOAD_TTL, erasing their content."""
        self._sql.change("drop_old_uploads", before=now - UNDECIDED_KEPT)


def _upload(row: Any) -> Upload:  # noqa: ANN401 - untyped database row
    ids = tuple(json.loads(row["organisations"]))
    return record(Upload, row, state=UploadState(row["state"]), organisations=ids)
