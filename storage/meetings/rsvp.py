"""Replies of organisations to meetings: the last one counts, the earlier ones are history."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from bot.meetings.rsvp.rules import Answer
from storage.sql import Repository, dated

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime


class Replies(Repository):
    """Replies of organisations to meetings."""

    def record(
        self,
        meeting_id: int,
        organisation_id: int,
        answer: Answer,
        *,
        by: int,
        now: datetime,
        source: str = "",
    ) -> bool:
        """Put a reply in the place of an earlier one; False when that says the same.

        `source` says how it came where an organiser enters it for the organisation.
        """
        which = {"meeting_id": meeting_id, "organisation_id": organisation_id, "answer": answer}
        self._sql.change("supersede_reply", **which, source=source, at=now)
        return self._sql.change("record_reply", **which, source=source, person_id=by, at=now) > 0

    def supersede_all(self, meeting_id: int, answers: Collection[Answer], now: datetime) -> None:
        """Let those who gave certain answers reply again."""
        known = json.dumps(sorted(answers))
        self._sql.change("supersede_replies", meeting_id=meeting_id, answers=known, at=now)

    def of_meeting(self, meeting_id: int) -> dict[int, Answer]:
        """Return the replies that count, by organisation."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: Answer(row["answer"]) for row in rows}

    def sources(self, meeting_id: int) -> dict[int, str]:
        """Return how the replies came that organisers entered, by organisation."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: row["source"] for row in rows if row["source"]}

    def who_replied(self, meeting_id: int) -> dict[int, int | None]:
        """Return who gave the replies that count, by organisation."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: row["person_id"] for row in rows}

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return every reply that a person gave, for what is kept about them."""
        return self._sql.list_of("list_replies_of", dated, person_id=person_id)
