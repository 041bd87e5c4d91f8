"""Storage of form drafts, and of the message ids that went into submitted forms."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from datetime import datetime
from sqlite3 import Row

from bot.ui.forms.engine import Draft
from storage.message_retention import SUBMISSION_TTL, UNCHANGED_DRAFT_TTL
from storage.sql import Repository, from_row


@dataclass(frozen=True)
class FormSubmission:
    """The name, subject id and time of a submitted form. The fields match table columns."""

    form: str
    subject: int
    submitted_at: datetime


class DraftRepository(Repository):
    """Form drafts, one per person, form and subject.

    A person has at most one open draft, which receives their messages. Opening another interrupts
    it until that one ends. A draft that was left stays closed until the person resumes it.
    """

    def find_open(self, person_id: int) -> Draft | None:
        """Return the draft that currently receives the person's messages, or None."""
        return self._sql.find("find_open_draft", _draft_from_row, person_id=person_id)

    def list_waiting(self, person_id: int) -> list[Draft]:
        """Return the open draft, then the interrupted ones, most recently interrupted first."""
        return self._sql.list_of("list_waiting_drafts", _draft_from_row, person_id=person_id)

    def find(self, person_id: int, form_name: str, subject_id: int) -> Draft | None:
        """Return the draft whether it is open, interrupted or left; None if there is none."""
        params = {"person_id": person_id, "form": form_name, "subject": subject_id}
        return self._sql.find("find_draft", _draft_from_row, **params)

    def list_for_person(self, person_id: int) -> list[Draft]:
        """Return the person's drafts: the open one, then the most recently changed first."""
        return self._sql.list_of("list_drafts_for_person", _draft_from_row, person_id=person_id)

    def find_by_version(self, person_id: int, version: int) -> Draft | None:
        """Return the draft with the version that a button carries; None if it has changed since."""
        return self._sql.find(
            "find_draft_by_version", _draft_from_row, person_id=person_id, version=version
        )

    def save_as_open(self, person_id: int, draft: Draft, now: datetime) -> bool:
        """Save a draft and make it the open one; return True if that interrupted another."""
        interrupted_another = (
            self._sql.change("interrupt_open_draft", person_id=person_id, **_key_params(draft)) > 0
        )
        self._sql.change(
            "upsert_open_draft",
            person_id=person_id,
            **_key_params(draft),
            step=draft.step,
            answers=json.dumps(dict(draft.answers), ensure_ascii=False),
            version=draft.version,
            messages=json.dumps(dict(draft.messages)),
            initial_answers=json.dumps(dict(draft.initial_answers), ensure_ascii=False),
            changed_at=now,
        )
        return interrupted_another

    def leave(self, person_id: int, draft: Draft) -> None:
        """Close a draft, keeping its answers; if none is open, reopen the last interrupted one."""
        self._sql.change("leave_draft", person_id=person_id, **_key_params(draft))
        self._sql.change("reopen_interrupted_draft", person_id=person_id)

    def leave_all(self, person_id: int) -> None:
        """Close all of the person's drafts. Unchanged ones stay too: a page may be showing them."""
        self._sql.change("leave_all_drafts", person_id=person_id)

    def delete_expired_unchanged(self, now: datetime) -> None:
        self._sql.change("delete_unchanged_drafts", before=now - UNCHANGED_DRAFT_TTL)

    def delete(self, person_id: int, draft: Draft) -> None:
        """Delete a draft; if none is open afterwards, reopen the last interrupted one."""
        self._sql.change("delete_form_draft", person_id=person_id, **_key_params(draft))
        self._sql.change("reopen_interrupted_draft", person_id=person_id)

    def find_text_target(self, person_id: int) -> str:
        """Return the encoded `TextInput.target` of the person's last chat screen, or ""."""
        return str(self._sql.value("find_text_target", person_id=person_id))

    def set_text_target(self, person_id: int, target: str | None) -> None:
        if target:
            self._sql.change("upsert_text_target", person_id=person_id, callback_data=target)
        else:
            self._sql.change("delete_text_target", person_id=person_id)

    def record_submission(self, person_id: int, draft: Draft, now: datetime) -> None:
        """Record which chat messages went into a submitted form, to recognise later edits."""
        params = {"person_id": person_id, **_key_params(draft), "at": now}
        for message_id in draft.messages:
            self._sql.change("upsert_form_message", **params, message_id=int(message_id))

    def pop_submission(self, person_id: int, message_id: int) -> FormSubmission | None:
        """Return the submission that a message went into, or None.

        Deletes the records of all its messages, so each submission is returned only once.
        """
        params = {"person_id": person_id, "message_id": message_id}
        submission = self._sql.find("find_form_message", FormSubmission, **params)
        if submission is not None:
            self._sql.change(
                "delete_form_messages_for_submission", person_id=person_id, **asdict(submission)
            )
        return submission

    def delete_expired_submissions(self, now: datetime) -> None:
        """Delete the records of submitted messages that can no longer be edited in Telegram."""
        self._sql.change("delete_expired_form_messages", before=now - SUBMISSION_TTL)


def _key_params(draft: Draft) -> dict[str, str | int]:
    return {"form": draft.form, "subject": draft.subject}


def _draft_from_row(row: Row) -> Draft:
    json_fields = {
        name: json.loads(row[name]) for name in ("answers", "messages", "initial_answers")
    }
    return from_row(Draft, row, **json_fields)
