"""Storage of review rounds, responses and comments."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable
from dataclasses import asdict
from datetime import date, datetime
from typing import Any

from bot.documents.library.rules import DocumentVersion
from bot.documents.review.rules import Comment, CommentContent, Conclusion, Response, Review
from storage.sql import Repository, from_row


class DocumentReviewRepository(Repository):
    def add(self, version: DocumentVersion, due: date) -> int:
        """Open a round on a version and return its id."""
        params = {"document_id": version.document_id, "edition": version.edition, "due": due}
        return int(self._sql.value("insert_document_review", **params))

    def get(self, review_id: int) -> Review:
        return self._sql.get("get_document_review", Review, "document-missing", id=review_id)

    def list_all(self, document_id: int) -> list[Review]:
        """Return the rounds of a document, newest first."""
        return self._sql.list_of("list_document_reviews", Review, document_id=document_id)

    def list_open(self, today: date) -> list[Review]:
        return self._sql.list_of("list_open_document_reviews", Review, today=today)

    def list_due_since(self, since: date) -> list[Review]:
        """Return the open and closed rounds with a last day from `since` on, the latest first."""
        return self._sql.list_of("list_document_reviews_due_since", Review, since=since)

    def list_unanswered(self) -> list[Review]:
        """Return the rounds with comments that await an answer, newest first."""
        return self._sql.list_of("list_unanswered_document_reviews", Review)

    def close(self, review_id: int, now: datetime) -> bool:
        """Close a round and record who did not answer; False if it was already closed."""
        responses = self.list_responses(review_id)
        silent_ids = [each.organisation_id for each in responses if each.is_missing]
        if not self._sql.change("close_document_review", id=review_id, at=now):
            return False
        self._save_responses(review_id, silent_ids, has_answered=False, source="")
        return True

    def extend(self, review_id: int, due: date) -> None:
        """Set a new last day, and reopen the round if it is closed."""
        self._sql.change("extend_document_review", id=review_id, due=due)
        self._sql.change("delete_missing_review_responses", review_id=review_id)

    def list_responses(self, review_id: int) -> list[Response]:
        """Return where every organisation that is or was asked stands, by name."""
        return self._sql.list_of("list_review_responses", Response, review_id=review_id)

    def find_response(self, review_id: int, organisation_id: int) -> Response | None:
        """Return None if the round does not ask the organisation."""
        return next(iter(self.list_responses_of(review_id, [organisation_id])), None)

    def list_responses_of(self, review_id: int, ids: Collection[int]) -> list[Response]:
        """Return where the organisations in `ids` stand, by id, if the round asks them."""
        params = {"review_id": review_id, "ids": json.dumps(list(ids))}
        return self._sql.list_of("list_review_responses_of_organisations", Response, **params)

    def save_no_comments(self, review_id: int, organisation_id: int, source: str = "") -> None:
        """`source` is how staff received the answer; "" if the organisation gave it itself."""
        self._save_responses(review_id, [organisation_id], has_answered=True, source=source)

    def _save_responses(self, review_id: int, ids: list[int], **params: object) -> None:
        self._sql.change(
            "upsert_review_responses", review_id=review_id, ids=json.dumps(ids), **params
        )

    def add_comments(
        self,
        review_id: int,
        organisation_id: int,
        contents: Iterable[CommentContent],
        *,
        actor_id: int,
        now: datetime,
    ) -> None:
        """Save an organisation's comments, which replace its "no comments"."""
        ids = {"review_id": review_id, "organisation_id": organisation_id}
        self._sql.change("delete_review_response", **ids)
        for content in contents:
            self._sql.change(
                "insert_review_comment", **ids, **asdict(content), author_id=actor_id, at=now
            )

    def get_comment(self, comment_id: int) -> Comment:
        return self._sql.get(
            "get_review_comment", _comment_from_row, "comment-missing", id=comment_id
        )

    def list_comments(self, review_id: int, organisation_id: int | None = None) -> list[Comment]:
        """Return one or every organisation's comments: general ones first, then by section."""
        if organisation_id is None:
            return self._sql.list_of("list_review_comments", _comment_from_row, review_id=review_id)
        ids = {"review_id": review_id, "organisation_id": organisation_id}
        return self._sql.list_of("list_organisation_review_comments", _comment_from_row, **ids)

    def withdraw(self, comment_id: int) -> None:
        """Hide a comment from everybody, unless it has been answered."""
        self._sql.change("withdraw_review_comment", id=comment_id)

    def answer(
        self,
        comment_id: int,
        conclusion: Conclusion,
        explanation: str,
        *,
        revision: int,
        actor_id: int,
    ) -> bool:
        """Save an answer; False if the comment's `revision` is no longer the given one."""
        answer = {"conclusion": conclusion, "explanation": explanation, "by": actor_id}
        seen = {"id": comment_id, "revision": revision}
        return self._sql.change("answer_review_comment", **seen, **answer) > 0


def _comment_from_row(row: Any) -> Comment:  # noqa: ANN401 - untyped database row
    return from_row(Comment, row, content=from_row(CommentContent, row))
