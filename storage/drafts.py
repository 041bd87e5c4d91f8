"""Unfinished forms: one takes the answers, others wait for its end or for their person."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from bot.ui.forms.engine import Draft
from storage.sql import Repository, record

MAY_BE_CHANGED = timedelta(hours=49)
"""Telegram lets people change a message for 48 hours."""


@dataclass(frozen=True)
class Sent:
    """A form that was sent, and when."""

    form: str
    subject: int
    sent_at: datetime


class Drafts(Repository):
    """Drafts of forms, by person, form and subject."""

    def find_open(self, person_id: int) -> Draft | None:
        """Return the form that the person is filling now."""
        return self._sql.find("find_open_draft", _draft, person_id=person_id)

    def find(self, person_id: int, form: str, subject: int) -> Draft | None:
        """Return a draft, even one that was left."""
        values = {"person_id": person_id, "form": form, "subject": subject}
        return self._sql.find("find_draft", _draft, **values)

    def list_of(self, person_id: int) -> list[Draft]:
        """Return all drafts, the open one first, then the one that was changed last."""
        return self._sql.list_of("list_drafts_of", _draft, person_id=person_id)

    def find_by_version(self, person_id: int, version: int) -> Draft | None:
        """Return the draft to which a button belongs, unless it has changed since."""
        return self._sql.find("find_draft_by_version", _draft, person_id=person_id, version=version)

    def keep(self, person_id: int, draft: Draft, now: datetime) -> bool:
        """Keep a draft as the open one; True when that interrupts another."""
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
        """Leave a form with its answers kept, and return to the one that it interrupted."""
        self._sql.change("leave_draft", person_id=person_id, **_key(draft))
        self._sql.change("return_to_interrupted", person_id=person_id)

    def leave_all(self, person_id: int) -> None:
        """Leave every form whose question is on the screen; answers are kept."""
        self._sql.change("leave_drafts", person_id=person_id)
        self._sql.change("drop_empty_drafts", person_id=person_id)

    def drop(self, person_id: int, draft: Draft) -> None:
        """Forget a draft that was sent or thrown away, and return to the one it interrupted."""
        self._sql.change("drop_draft", person_id=person_id, **_key(draft))
        self._sql.change("return_to_interrupted", person_id=person_id)

    def note_sent(self, person_id: int, draft: Draft, now: datetime) -> None:
        """Note of which messages a form was made that was sent."""
        about = {"person_id": person_id, **_key(draft), "at": now}
        for number in draft.messages:
            self._sql.change("note_sent_message", **about, message_id=int(number))

    def take_sent(self, person_id: int, message_id: int) -> Sent | None:
        """Return with which form a message was sent, once for each sending."""
        values = {"person_id": person_id, "message_id": message_id}
        sent = self._sql.find("find_sent_message", partial(record, Sent), **values)
        if sent is not None:
            self._sql.change("forget_sending", person_id=person_id, **asdict(sent))
        return sent

    def forget_sent(self, now: datetime) -> None:
        """Forget the messages that Telegram lets nobody change any more."""
        self._sql.change("forget_sent_messages", before=now - MAY_BE_CHANGED)


def _key(draft: Draft) -> dict[str, str | int]:
    return {"form": draft.form, "subject": draft.subject}


def _draft(row: Any) -> Draft:  # noqa: ANN401 - a row of the driver
    told = {name: json.loads(row[name]) for name in ("answers", "messages", "given")}
    return record(Draft, row, **told)
