"""Remembers which emails of the inbox are still to be handled.

The mailbox's own "read" mark cannot tell, because a person who opens an email sets it too.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

STATE_FILE = "mailbox_progress.json"


class MailboxProgress:
    """The bot's place in the inbox, by UID: the number that the server gives each new email.

    It is kept in the data folder and not in the database, so that restoring a backup does not
    answer every email since then again.
    """

    def __init__(self, folder: Path | None) -> None:
        self._path = folder / STATE_FILE if folder else None
        self._mailbox = ""
        self._next_uid = 1
        self._waiting: set[int] = set()
        """The emails below `_next_uid` that have not been handled yet."""
        self._saved_json = ""
        self._load()

    def find_first_unhandled(self, mailbox: str, next_uid: int) -> int:
        """Return the UID below which only unread emails are to be handled.

        Args:
            mailbox: Names the account and its UIDVALIDITY. In a mailbox that is new to the bot,
                whatever has been read already counts as handled.
            next_uid: The UID that the server will give to the next email.
        """
        if mailbox != self._mailbox:
            self._mailbox = mailbox
            self._next_uid = next_uid
            self._waiting = set()
        return min(self._waiting, default=self._next_uid)

    def update_waiting(
        self, *, unread: Iterable[int], recent: Iterable[int], next_uid: int
    ) -> list[int]:
        """Save and return the emails to handle, oldest first.

        Args:
            unread: All unread emails. Marking an old one as unread hands it to the bot again.
            recent: All emails from `find_first_unhandled` up to `next_uid`, read or not.
        """
        unhandled = {uid for uid in recent if uid >= self._next_uid or uid in self._waiting}
        self._waiting = unhandled.union(unread)
        self._next_uid = next_uid
        self._save()
        return sorted(self._waiting)

    def mark_handled(self, uid: int) -> None:
        self._waiting.discard(uid)
        self._save()

    def _load(self) -> None:
        if self._path is None:
            return
        with suppress(OSError, ValueError, LookupError, TypeError):
            state = json.loads(self._path.read_bytes())
            self._next_uid = int(state["next_uid"])
            self._waiting = set(map(int, state["waiting"]))
            self._mailbox = state["mailbox"]

    def _save(self) -> None:
        waiting = sorted(self._waiting)
        state = {"mailbox": self._mailbox, "next_uid": self._next_uid, "waiting": waiting}
        state_json = json.dumps(state)
        if self._path is None or state_json == self._saved_json:
            return
        with suppress(OSError):  # on a full disk the old file stays, and the next poll tries again
            new_path = self._path.with_suffix(".new")
            new_path.write_text(state_json, encoding="ascii")
            new_path.replace(self._path)
            self._saved_json = state_json
