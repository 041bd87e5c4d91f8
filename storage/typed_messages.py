"""Storage of what users' recent chat messages gave."""

from __future__ import annotations

import json
from datetime import datetime
from sqlite3 import Row

from bot.framework.forms.draft import Draft
from bot.framework.forms.typed_messages import TypedMessage
from bot.framework.records.models import Subject
from storage.draft_controls import dump_control, load_control
from storage.message_retention import TYPED_MESSAGE_TTL
from storage.sql import Repository, from_row


class TypedMessageRepository(Repository):
    """A message that answered a draft is forgotten with it, unless the draft is submitted."""

    def find(self, person_id: int, message_id: int) -> TypedMessage | None:
        return self._sql.find(
            "find_typed_message", _from_row, person_id=person_id, message_id=message_id
        )

    def list_later(self, person_id: int, message_id: int) -> list[TypedMessage]:
        """Return the person's messages after this one, newest first."""
        return self._sql.list_of(
            "list_later_typed_messages", _from_row, person_id=person_id, message_id=message_id
        )

    def save(self, person_id: int, message: TypedMessage, now: datetime) -> None:
        params = dict(vars(message))
        params["given"] = json.dumps(message.given, ensure_ascii=False)
        params["earlier"] = json.dumps(message.earlier, ensure_ascii=False)
        params["given_control"] = dump_control(message.given_control)
        params["earlier_control"] = dump_control(message.earlier_control)
        self._sql.change("upsert_typed_message", **params, person_id=person_id, now=now)

    def move_to_record(self, person_id: int, draft: Draft, record: Subject) -> None:
        """Note that the messages which answered a draft have been saved as this record."""
        params = {"form": draft.form, "subject": draft.subject, **_record_params(record)}
        self._sql.change("move_typed_messages_to_record", person_id=person_id, **params)

    def move_to_draft(self, person_id: int, record: Subject, draft: Draft, step: str) -> None:
        """Note that the text of a record has become a draft's answer to the question `step`."""
        params = {"form": draft.form, "subject": draft.subject, **_record_params(record)}
        self._sql.change("move_typed_messages_to_draft", person_id=person_id, step=step, **params)

    def move_between_drafts(self, person_id: int, old: Draft, new: Draft) -> None:
        """Note that another form has taken over the texts of a draft."""
        params = {
            "old_form": old.form,
            "old_subject": old.subject,
            "form": new.form,
            "subject": new.subject,
        }
        self._sql.change("move_typed_messages_between_drafts", person_id=person_id, **params)

    def delete_expired(self, now: datetime) -> None:
        self._sql.change("delete_expired_typed_messages", before=now - TYPED_MESSAGE_TTL)


def _record_params(record: Subject) -> dict[str, str | int]:
    return {"record_type": record.type, "record_id": record.id}


def _from_row(row: Row) -> TypedMessage:
    return from_row(
        TypedMessage,
        row,
        given=json.loads(row["given"]),
        earlier=json.loads(row["earlier"]),
        given_control=load_control(row["given_control"]),
        earlier_control=load_control(row["earlier_control"]),
    )
