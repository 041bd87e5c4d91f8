"""Documents with their versions, and reviews with their comments."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from dataclasses import asdict
from datetime import date, datetime
from itertools import groupby
from operator import itemgetter

from bot.framework.records.models import SearchEntry, Void
from bot.plugins.documents.models import (
    AdoptedDocument,
    Comment,
    Document,
    DocumentVersion,
    Review,
    UnreadVersion,
)
from storage.sql import Repository, from_row


class DocumentRepository(Repository):
    def add(self, title: str, drafter_id: int | None) -> int:
        return int(self._sql.value("insert_document", title=title, drafter_id=drafter_id))

    def update(self, document: Document) -> None:
        self._sql.change("update_document", **asdict(document))

    def delete(self, document_id: int) -> None:
        self._sql.change("delete_document", id=document_id)

    def find(self, document_id: int) -> Document | None:
        return self._sql.find("find_document", Document, id=document_id)

    def list_all(self) -> list[Document]:
        """Return all documents, newest first, including drafts and cancelled ones."""
        return self._sql.list_of("list_documents", Document)

    def list_in_force(self) -> list[AdoptedDocument]:
        """Return the adopted versions that are neither replaced nor repealed, oldest first."""
        return self._sql.list_of("list_documents_in_force", AdoptedDocument)

    def add_version(
        self, document_id: int, file: str, note: str, now: datetime, *, is_sent: bool
    ) -> int:
        """Add the next version, which waits to be read, and return its id."""
        params = {"document_id": document_id, "file": file, "note": note, "is_sent": is_sent}
        return int(self._sql.value("insert_document_version", **params, now=now))

    def update_version(self, version: DocumentVersion) -> None:
        self._sql.change("update_document_version", **asdict(version))

    def save_voted_title(self, version_id: int) -> None:
        """Let a version keep its document's present title while it is or may be adopted."""
        self._sql.change("save_voted_title", id=version_id)

    def delete_version(self, version_id: int) -> None:
        self._sql.change("delete_document_version", id=version_id)

    def find_version(self, version_id: int) -> DocumentVersion | None:
        return self._sql.find("find_document_version", DocumentVersion, id=version_id)

    def list_versions(self, document_id: int) -> list[DocumentVersion]:
        """Return the versions of a document, newest first."""
        return self._sql.list_of("list_document_versions", DocumentVersion, document_id=document_id)

    def list_all_versions(self) -> list[DocumentVersion]:
        return self._sql.list_of("list_all_document_versions", DocumentVersion)

    def list_unread_versions(self) -> list[UnreadVersion]:
        return self._sql.list_of("list_unread_document_versions", UnreadVersion)

    def save_text(self, version: UnreadVersion, text: str) -> None:
        """Store the text of a version's file, unless that has been replaced meanwhile."""
        self._sql.change("save_document_version_text", **asdict(version), text=text)

    def list_with_unanswered_comments(self) -> list[DocumentVersion]:
        return self._sql.list_of("list_versions_with_unanswered_comments", DocumentVersion)

    def list_search_entries(
        self, acting_ids: Collection[int], *, is_staff: bool
    ) -> Iterator[SearchEntry]:
        """Yield each document with the texts of its latest version and of the one in force.

        `acting_ids` are the organisations whose drafts the user may read.
        """
        rows = self._sql.all(
            "list_searched_documents", ids=json.dumps(list(acting_ids)), is_staff=int(is_staff)
        )
        documents = groupby(rows, itemgetter("id", "title", "void"))
        for (document_id, title, void), version_rows in documents:
            lines = []
            for row in version_rows:
                lines += [row["note"], row["text"]]
            yield SearchEntry(document_id, title, lines, void=Void.from_column(void), names=title)


class ReviewRepository(Repository):
    def add(self, version_id: int, note: str, due: date) -> int:
        return int(self._sql.value("insert_review", version_id=version_id, note=note, due=due))

    def update(self, review: Review) -> None:
        params = asdict(review) | {"asked_ids": json.dumps(review.asked_ids)}
        self._sql.change("update_review", **params, is_open=review.is_open)

    def delete(self, review_id: int) -> None:
        self._sql.change("delete_review", id=review_id)

    def find(self, review_id: int) -> Review | None:
        row = self._sql.one("find_review", id=review_id)
        if row is None:
            return None
        commenters = self._sql.all("list_review_commenters", id=review_id)
        return from_row(
            Review,
            row,
            asked_ids=tuple(json.loads(row["asked_ids"])),
            commenter_ids=tuple(commenter["organisation_id"] for commenter in commenters),
        )

    def list_respondent_ids(self, review_id: int) -> list[int]:
        """Return who has commented or has no comments, whether or not it still takes part."""
        return [row[0] for row in self._sql.all("list_review_respondents", id=review_id)]

    def list_cancelled_ids(self, version_id: int) -> list[int]:
        return [row[0] for row in self._sql.all("list_cancelled_reviews", version_id=version_id)]

    def add_comment(self, comment: Comment) -> int:
        return int(self._sql.value("insert_comment", **asdict(comment)))

    def update_comment(self, comment: Comment) -> None:
        self._sql.change("update_comment", **asdict(comment))

    def delete_comment(self, comment_id: int) -> None:
        self._sql.change("delete_comment", id=comment_id)

    def find_comment(self, comment_id: int) -> Comment | None:
        return self._sql.find("find_comment", Comment, id=comment_id)

    def list_comments(self, review_id: int) -> list[Comment]:
        """Return a review's comments, oldest first."""
        return self._sql.list_of("list_comments", Comment, review_id=review_id)
