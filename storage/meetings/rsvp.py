"""Storage of RSVPs (table `meeting_replies`)."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from bot.meetings.rsvp.rules import Answer
from storage.sql import Repository, dated

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import datetime


class Replies(Repository):
    """RSVPs. An organisation's latest one counts; superseded ones remain as history."""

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
        """Save an RSVP in place of the current one; return False if nothing changed.

        `source` says how staff received an answer that they enter on the organisation's behalf. The
        organisation's own RSVP replaces such an entry even if the answer is the same.
        """
        which = {"meeting_id": meeting_id, "organisation_id": organisation_id, "answer": answer}
        self._sql.change("supersede_reply", **which, source=source, at=now)
        return self._sql.change("record_reply", **which, source=source, person_id=by, at=now) > 0

    def supersede_all(self, meeting_id: int, answers: Collection[Answer], now: datetime) -> None:
        """Supersede a meeting's RSVPs that have these answers, so they are due again."""
        known = json.dumps(sorted(answers))
        self._sql.change("supersede_replies", meeting_id=meeting_id, answers=known, at=now)

    def of_meeting(self, meeting_id: int) -> dict[int, Answer]:
        """Map organisation ids to their current answers."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: Answer(row["answer"]) for row in rows}

    def sources(self, meeting_id: int) -> dict[int, str]:
        """Map organisation ids to how their RSVP was received, where staff entered it."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: row["source"] for row in rows if row["source"]}

    def who_replied(self, meeting_id: int) -> dict[int, int | None]:
        """Map organisation ids to the id of the person who recorded the current RSVP."""
        rows = self._sql.all("list_replies", meeting_id=meeting_id)
        return {row["organisation_id"]: row["person_id"] for row in rows}

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return all RSVPs that a person recorded, oldest first, for `/mydata`.

        The keys are `title`, `starts_at`, `organisation`, `answer`, `at` and `source`.
        """
        return self._sql.list_of("list_replies_of", dated, person_id=person_id)
