"""The comments under remote ballots."""

from __future__ import annotations

from datetime import datetime

from bot.plugins.discussion.models import BallotComment, ThreadSummary
from storage.sql import Repository


class BallotCommentRepository(Repository):
    def add(
        self,
        ballot_id: int,
        author_id: int,
        organisation_names: str | None,
        text: str,
        now: datetime,
    ) -> int:
        """Insert a comment and return its id."""
        comment_id = self._sql.value(
            "insert_ballot_comment",
            ballot_id=ballot_id,
            author_id=author_id,
            organisation_names=organisation_names,
            text=text,
            now=now,
        )
        return int(comment_id)

    def update_text(self, comment_id: int, text: str, now: datetime) -> None:
        self._sql.change("update_ballot_comment_text", id=comment_id, text=text, now=now)

    def erase_text(self, comment_id: int) -> None:
        self._sql.change("erase_ballot_comment_text", id=comment_id)

    def delete(self, comment_id: int) -> None:
        self._sql.change("delete_ballot_comment", id=comment_id)

    def get(self, comment_id: int) -> BallotComment:
        return self._sql.get(
            "find_ballot_comment", BallotComment, "discussion-comment-is-gone", id=comment_id
        )

    def list_for(self, ballot_id: int) -> list[BallotComment]:
        """Return a ballot's comments, with the marks of removed ones, oldest first."""
        return self._sql.list_of("list_ballot_comments", BallotComment, ballot_id=ballot_id)

    def count_by_ballot(self, meeting_id: int) -> dict[int, int]:
        """Map a meeting's discussed ballots to their number of comments; 0 if all were removed."""
        rows = self._sql.all("count_ballot_comments", meeting_id=meeting_id)
        return {row["ballot_id"]: row["comment_count"] for row in rows}

    def summarise(self, ballot_id: int) -> ThreadSummary:
        return self._sql.get(
            "summarise_ballot_thread", ThreadSummary, "button-expired", id=ballot_id
        )
