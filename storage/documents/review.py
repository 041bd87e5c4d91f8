"""Storage of review rounds, responses and comments."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict
from datetime import date, datetime
from typing import Any

from bot.documents.library.rules import DocumentVersion
from bot.documents.review.rules import (
    Comment,
    CommentContent,
    Conclusion,
    Response,
    Review,
)
from bot.refusal import Refusal
from storage.documents.library import id_range
from storage.sql import Repository, from_row


class DocumentReviewRepository(Repository):
    def add(self, version: DocumentVersion, due: date) -> int:
        """Open a round on a version and return its id."""
        params = {"document_id": version.document_id, "edition": version.edition, "due": due}
        return int(self._sql.value("insert_document_review", **params))

    def get(self, review_id: int) -> Review:
        document_id = self._sql.value("find_review_document_id", id=review_id)
        if document_id is None:
            raise Refusal("document-missing")
        return next(review for review in self.list_all(document_id) if review.id == review_id)

    def list_all(self, document_id: int | None = None) -> list[Review]:
        """Return the rounds of one document or of all, newest first."""
        return self._sql.list_of("list_document_reviews", Review, **id_range(document_id))

    def close(self, review_id: int, now: datetime) -> bool:
        """Close a round and record who did not answer; False if it was already closed."""
        silent = [each for each in self.list_responses(review_id) if each.is_missing]
        if not self._sql.change("close_document_review", id=review_id, at=now):
            return False
        for response in silent:
            self._save_response(review_id, response.organisation_id, has_answered=False, source="")
        return True

    def extend(self, review_id: int, due: date) -> None:
        """Set a new last day, and reopen the round if it is closed."""
        self._sql.change("extend_document_review", id=review_id, due=due)
        self._sql.change("delete_missing_review_responses", review_id=review_id)

    def list_responses(self, review_id: int, organisation_id: int | None = None) -> list[Response]:
        """Return where one or every organisation that is or was asked stands, by name."""
        params = id_range(organisation_id)
        return self._sql.list_of("list_review_responses", Response, review_id=review_id, **params)

    def save_no_comments(self, review_id: int, organisation_id: int, source: str = "") -> None:
        """`source` is how staff received the answer; "" if the organisation gave it itself."""
        self._save_response(review_id, organisation_id, has_answered=True, source=source)

    def _save_response(self, review_id: int, organisation_id: int, **params: object) -> None:
        self._sql.change(
            "upsert_review_response", review_id=review_id, organisation_id=organisation_id, **params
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
            "get_review_comment", _comment_from_row, "document-missing", id=comment_id
        )

    def list_comments(self, review_id: int, organisation_id: int | None = None) -> list[Comment]:
        """Return one or every organisation's comments: general ones first, then by section."""
        params = {"review_id": review_id, **id_range(organisation_id)}
        return self._sql.list_of("list_review_comments", _comment_from_row, **params)

    def list_comments_by_person(self, person_id: int) -> list[Comment]:
        """Return the comments that a person wrote or answered, oldest first."""
        return self._sql.list_of(
            "list_review_comments_by_person", _comment_from_row, person_id=person_id
        )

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
        params = {"conclusion": conclusion, "explanation": explanation, "by": actor_id}
        return (
            self._sql.change("answer_review_comment", id=comment_id, revision=revision, **params)
            > 0
        )


def _comment_from_row(row: Any) -> Comment:  # noqa: ANN401 - untyped database row
    return from_row(Comment, row, content=from_row(CommentContent, row))
