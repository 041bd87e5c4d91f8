"""Storage of form drafts."""

from __future__ import annotations

import json
from datetime import datetime
from sqlite3 import Row

from bot.framework.forms.draft import Draft, ShownReview
from storage.draft_controls import dump_control, load_control
from storage.message_retention import UNCHANGED_DRAFT_TTL
from storage.sql import Repository, from_micros, from_row


class DraftRepository(Repository):
    """Form drafts, one per person, form and subject.

    A person has at most one open draft, which receives their messages. The others stay closed
    until the person resumes them.
    """

    def find_open(self, person_id: int) -> Draft | None:
        """Return the draft that currently receives the person's messages, or None."""
        return self._sql.find("find_open_draft", _draft_from_row, person_id=person_id)

    def find(self, person_id: int, form_name: str, subject_id: int) -> Draft | None:
        """Return the draft whether it is open or closed; None if there is none."""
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

    def save(self, person_id: int, draft: Draft, now: datetime, *, is_open: bool) -> None:
        """Insert or replace a draft, and delete any that the person has discarded.

        Args:
            is_open: True opens it; call `close_open` first. False leaves a saved draft open or
                closed, as it was.
        """
        self._sql.change("delete_discarded_drafts", person_id=person_id)
        self._sql.change(
            "upsert_draft",
            person_id=person_id,
            **_key_params(draft),
            step=draft.step,
            answers=json.dumps(dict(draft.answers), ensure_ascii=False),
            version=draft.version,
            is_open=int(is_open),
            initial_answers=json.dumps(dict(draft.initial_answers), ensure_ascii=False),
            control=dump_control(draft.control),
            initial_control=dump_control(draft.initial_control),
            changed_at=now,
        )

    def find_review(self, person_id: int, version: int) -> ShownReview | None:
        """Return the last review of the draft that now has this version; None if it had none."""
        return self._sql.find(
            "find_draft_review", ShownReview, person_id=person_id, version=version
        )

    def forget_review(self, person_id: int, version: int) -> None:
        self._sql.change("forget_draft_review", person_id=person_id, version=version)

    def save_review(self, person_id: int, version: int, review: ShownReview) -> None:
        params = {"person_id": person_id, "version": version}
        self._sql.change("save_draft_review", **params, digest=review.digest, at=review.at)

    def close_open(self, person_id: int, *, unless: Draft | None = None) -> bool:
        """Close the open draft, keeping its answers; return whether there was one to close."""
        if unless is None:
            unless = Draft(form="")  # matches no saved draft
        return self._sql.change("close_open_draft", person_id=person_id, **_key_params(unless)) > 0

    def leave(self, person_id: int, draft: Draft) -> None:
        """Close a draft, keeping its answers."""
        self._sql.change("leave_draft", person_id=person_id, **_key_params(draft))

    def discard(self, person_id: int, draft: Draft, now: datetime) -> None:
        """Hide a draft. `restore` brings it back for a day, or until another one is saved."""
        self._sql.change("discard_draft", person_id=person_id, **_key_params(draft), now=now)

    def restore(self, person_id: int, version: int) -> None:
        """Bring back the discarded draft with this version, if it is still there."""
        self._sql.change("restore_draft", person_id=person_id, version=version)

    def delete_expired_unchanged(self, now: datetime) -> None:
        self._sql.change("delete_unchanged_drafts", before=now - UNCHANGED_DRAFT_TTL)

    def delete(self, person_id: int, draft: Draft) -> None:
        self._sql.change("delete_form_draft", person_id=person_id, **_key_params(draft))

    def find_text_target(self, person_id: int) -> str:
        """Return the encoded `TextInput.target` of the person's last chat screen, or ""."""
        return str(self._sql.value("find_text_target", person_id=person_id))

    def find_text_target_time(self, person_id: int) -> datetime:
        """Return when that screen was shown. There must be one."""
        return from_micros(self._sql.value("find_text_target_time", person_id=person_id))

    def set_text_target(self, person_id: int, target: str | None, now: datetime) -> None:
        if target:
            self._sql.change(
                "upsert_text_target", person_id=person_id, callback_data=target, now=now
            )
        else:
            self._sql.change("delete_text_target", person_id=person_id)


def _key_params(draft: Draft) -> dict[str, str | int]:
    return {"form": draft.form, "subject": draft.subject}


def _draft_from_row(row: Row) -> Draft:
    return from_row(
        Draft,
        row,
        answers=json.loads(row["answers"]),
        initial_answers=json.loads(row["initial_answers"]),
        control=load_control(row["control"]),
        initial_control=load_control(row["initial_control"]),
    )
