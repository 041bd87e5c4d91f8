"""Storage of form drafts, and of the message ids that went into submitted forms."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from bot.ui.forms.engine import Draft
from storage.sql import Repository, record

MAY_BE_CHANGED = timedelta(hours=49)
"""Telegram lets users edit a message for 48 hours."""


@dataclass(frozen=True)
class Sent:
    """The name, subject id and time of a submitted form. The fields match table columns."""

    form: str
    subject: int
    sent_at: datetime


class Drafts(Repository):
    """Form drafts, one per person, form and subject.

    A person has at most one open draft, which receives their messages. Opening another interrupts
    it until that one ends. A draft that was left stays closed until the person resumes it.
    """

    def find_open(self, person_id: int) -> Draft | None:
        """Return the draft that currently receives the person's messages, or None."""
        return self._sql.find("find_open_draft", _draft, person_id=person_id)

    def find(self, person_id: int, form: str, subject: int) -> Draft | None:
        """Return the draft whether it is open, interrupted or left; None if there is none."""
        values = {"person_id": person_id, "form": form, "subject": subject}
        return self._sql.find("find_draft", _draft, **values)

    def list_of(self, person_id: int) -> list[Draft]:
        """Return the person's drafts: the open one, then the most recently changed first."""
        return self._sql.list_of("list_drafts_of", _draft, person_id=person_id)

    def find_by_version(self, person_id: int, version: int) -> Draft | None:
        """Return the draft with the version that a button carries; None if it has changed since."""
        return self._sql.find("find_draft_by_version", _draft, person_id=person_id, version=version)

    def keep(self, person_id: int, draft: Draft, now: datetime) -> bool:
        """Save a draft and make it the open one; return True if that interrupted another."""
        interrupts = self._sql.change("interrupt_draft", person_id=person_id, **_key(draft)) > 0
        self._sql.change(
            "keep_draft",
            person_id=person_id,
            **_key(draft),
            step=draft.step,
            answers=json.dumps(dict(draft.answers), ensure_ascii=False),
            version=draft.version,
            messages=json.dumps(dict(draft.messages)),
            given=json.dumps(dict(draft.given), ensure_ascii=False),
            changed_at=now,
        )
        return interrupts

    def leave(self, person_id: int, draft: Draft) -> None:
        """Close a draft, keeping its answers; if none is open, reopen the last interrupted one."""
        self._sql.change("leave_draft", person_id=person_id, **_key(draft))
        self._sql.change("return_to_interrupted", person_id=person_id)

    def leave_all(self, person_id: int) -> None:
        """Close all of the person's drafts, and delete those in which they changed no answer."""
        self._sql.change("leave_drafts", person_id=person_id)
        self._sql.change("drop_empty_drafts", person_id=person_id)

    def drop(self, person_id: int, draft: Draft) -> None:
        """Delete a draft; if none is open afterwards, reopen the last interrupted one."""
        self._sql.change("drop_draft", person_id=person_id, **_key(draft))
        self._sql.change("return_to_interrupted", person_id=person_id)

    def note_sent(self, person_id: int, draft: Draft, now: datetime) -> None:
        """Record which chat messages went into a submitted form, to recognise later edits."""
        about = {"person_id": person_id, **_key(draft), "at": now}
        for number in draft.messages:
            self._sql.change("note_sent_message", **about, message_id=int(number))

    def take_sent(self, person_id: int, message_id: int) -> Sent | None:
        """Return the submission that a message went into, or None.

        Deletes the records of all its messages, so each submission is returned only once.
        """
        values = {"person_id": person_id, "message_id": message_id}
        sent = self._sql.find("find_sent_message", partial(record, Sent), **values)
        if sent is not None:
            self._sql.change("forget_sending", person_id=person_id, **asdict(sent))
        return sent

    def forget_sent(self, now: datetime) -> None:
        """Delete the records of submitted messages that can no longer be edited in Telegram."""
        self._sql.change("forget_sent_messages", before=now - MAY_BE_CHANGED)


def _key(draft: Draft) -> dict[str, str | int]:
    return {"form": draft.form, "subject": draft.subject}


def _draft(row: Any) -> Draft:  # noqa: ANN401 - a database row
    told = {name: json.loads(row[name]) for name in ("answers", "messages", "given")}
    return record(Draft, row, **told)
