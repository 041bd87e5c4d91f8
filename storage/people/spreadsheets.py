"""Lists of participants from spreadsheets, from their arrival until they are decided."""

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
    """What organisers sent, and what was read in it."""

    def add(self, file: str, *, by: int, now: datetime) -> int:
        """Keep a file that waits to be read, and return its id."""
        return int(self._sql.value("add_upload", file=file, sent_by=by, sent_at=now))

    def get(self, upload_id: int) -> Upload:
        return self._sql.get("get_upload", _upload, "list-none-such", id=upload_id)

    def list_to_read(self) -> list[Upload]:
        """Return what waits to be read, the oldest first."""
        return self._sql.list_of("list_uploads_to_read", _upload)

    def list_of(self, person_id: int) -> list[Upload]:
        """Return what a person sent, whatever became of it."""
        return self._sql.list_of("list_uploads_of", _upload, person_id=person_id)

    def note_read(self, upload_id: int, listing: Listing) -> bool:
        """Keep what a file says; False when nobody waits for it any more."""
        return self._sql.change("note_upload_read", id=upload_id, content=listing.kept()) > 0

    def settle(self, upload_id: int, state: UploadState, organisations: Sequence[int] = ()) -> bool:
        """Decide on a list and erase what it says; False when somebody did so before."""
        ids = json.dumps([*organisations])
        return self._sql.change("settle_upload", id=upload_id, state=state, organisations=ids) > 0

    def keep_of_console(self, organisations: Sequence[int], now: datetime) -> int:
        """Keep which organisations came by the console: organisers propose their votes."""
        ids = json.dumps([*organisations])
        return int(self._sql.value("keep_upload_of_console", organisations=ids, now=now))

    def list_awaiting_votes(self) -> list[Upload]:
        """Return the lists of the console whose votes no organiser has proposed yet."""
        return self._sql.list_of("list_uploads_awaiting_votes", _upload)

    def note_votes_proposed(self, upload_id: int) -> bool:
        """Note that an organiser has decided; False when a colleague was first."""
        return self._sql.change("note_votes_proposed", id=upload_id) > 0

    def forget_old(self, now: datetime) -> None:
        """Drop lists that nobody has decided on."""
        self._sql.change("drop_old_uploads", before=now - UNDECIDED_KEPT)


def _upload(row: Any) -> Upload:  # noqa: ANN401 - a row of the driver
    ids = tuple(json.loads(row["organisations"]))
    return record(Upload, row, state=UploadState(row["state"]), organisations=ids)
