"""The steps of the upload worker for versions and comments.

For each of the two there are three steps: list what is unread, read its files outside any
transaction, and save the result. A record may be edited or deleted while its files are being read,
so the result is saved only if the record is still waiting with the same files.
"""

from __future__ import annotations

import html
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.framework.records.models import StoredFile
from bot.framework.request import Context
from bot.framework.uploads import ReadFile
from bot.plugins.documents.models import Comment, DocumentVersion
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.plugins.documents.review.services import MAX_COMMENTS
from bot.plugins.documents.word.process import (
    compare_word_files,
    read_returned_file,
    read_word_file,
)
from bot.plugins.documents.word.rules import (
    Comparison,
    Readability,
    Remark,
    RemarkKind,
    ReturnedFile,
    WordContent,
)

if TYPE_CHECKING:
    from storage.store import Store


@dataclass(frozen=True)
class UnreadVersion:
    id: int
    file: str
    name: str
    earlier_id: int | None
    """The version to compare it with."""
    earlier_file: str
    """The reference of that version's file; "" if there is nothing to compare with."""


@dataclass(frozen=True)
class VersionReading:
    content: WordContent
    comparison: Comparison | None = None


@dataclass(frozen=True)
class UnreadComment:
    id: int
    files: Sequence[StoredFile]
    """Its Word files."""
    sent_file: str
    """The reference of the version under review."""


def choose_earlier(
    version: DocumentVersion, versions: Sequence[DocumentVersion]
) -> DocumentVersion | None:
    """Return the latest earlier version that members have seen or, failing that, any.

    `versions` are those of its document.
    """
    earlier_versions = []
    for other in versions:
        has_file = other.file and other.readability != Readability.MISSING
        if has_file and other.edition < version.edition:
            earlier_versions.append(other)
    return max(earlier_versions, key=lambda other: (other.is_public, other.edition), default=None)


def list_unread_versions(store: Store) -> list[UnreadVersion]:
    versions_by_document: dict[int, list[DocumentVersion]] = {}
    unread = []
    repository = store.use(DocumentRepository)
    for version in repository.list_unread_versions():
        document_id = version.document_id
        if document_id not in versions_by_document:
            versions_by_document[document_id] = repository.list_versions(document_id)
        unread.append(_describe_unread(store, version, versions_by_document[document_id]))
    return unread


def _describe_unread(
    store: Store, version: DocumentVersion, versions: Sequence[DocumentVersion]
) -> UnreadVersion:
    earlier = choose_earlier(version, versions)
    name = store.files.get_name(version.file)
    if earlier is None:
        return UnreadVersion(version.id, version.file, name, None, "")
    return UnreadVersion(version.id, version.file, name, earlier.id, earlier.file)


def _is_still_unread(store: Store, unread: UnreadVersion) -> bool:
    """Return whether `list_unread_versions` would list it as it is.

    Everybody's presses wait for the transaction that asks, so it looks at this one document only.
    """
    repository = store.use(DocumentRepository)
    version = repository.find_version(unread.id)
    if version is None or version.readability is not None or version.cancel_reason is not None:
        return False
    versions = repository.list_versions(version.document_id)
    return _describe_unread(store, version, versions) == unread


async def read_version(read_file: ReadFile, version: UnreadVersion) -> VersionReading:
    """Extract the text of a version, and compare it with the earlier version if there is one."""
    file = await read_file(version.file)
    earlier = await read_file(version.earlier_file) if version.earlier_file else b""
    content = await read_word_file(file, version.name)
    if content.readability is not Readability.READ or not version.earlier_file:
        return VersionReading(content)
    return VersionReading(content, await compare_word_files(earlier, file))


def save_version_reading(context: Context, version: UnreadVersion, reading: VersionReading) -> None:
    repository = context.store.use(DocumentRepository)
    if _is_still_unread(context.store, version):
        repository.save_reading(version.id, reading.content, version.earlier_id, reading.comparison)


def list_unread_comments(store: Store) -> list[UnreadComment]:
    comments = store.use(ReviewRepository).list_unread_comments()
    return [_describe_unread_comment(store, comment) for comment in comments]


def _describe_unread_comment(store: Store, comment: Comment) -> UnreadComment:
    review = store.use(ReviewRepository).find(comment.review_id)
    sent_file = review.file if review else ""
    files = store.files.list_by_reference(comment.files.split())
    word_files = [file for file in files if file.name.lower().endswith(".docx")]
    return UnreadComment(comment.id, word_files, sent_file)


async def read_comment(read_file: ReadFile, comment: UnreadComment) -> Sequence[ReturnedFile]:
    """Find the remarks in each Word file of a comment."""
    if not (comment.files and comment.sent_file):
        return ()
    sent = await read_file(comment.sent_file)
    returned = [(await read_file(file.reference), file.name) for file in comment.files]
    return [await read_returned_file(content, name, sent) for content, name in returned]


def save_remarks(context: Context, unread: UnreadComment, files: Sequence[ReturnedFile]) -> None:
    """Add the remarks of a comment's files, except those that its organisation has already made."""
    repository = context.store.use(ReviewRepository)
    source = repository.find_comment(unread.id)
    if source is None or source.is_read:
        return
    if _describe_unread_comment(context.store, source) != unread:
        return

    earlier_comments = []
    for comment in repository.list_comments(source.review_id):
        if comment.organisation_id == source.organisation_id and comment != source:
            earlier_comments.append(comment)
    known_keys = {_duplicate_key(comment) for comment in earlier_comments}

    new_comments = []
    for file in files:
        for remark in file.remarks:
            comment = _remark_to_comment(remark, source)
            if _duplicate_key(comment) not in known_keys:
                new_comments.append(comment)

    free_places = max(MAX_COMMENTS - len(earlier_comments), 0)
    for comment in new_comments[:free_places]:
        repository.add_comment(comment)
    is_cut = len(new_comments) > free_places or any(file.is_cut for file in files)
    repository.update_comment(replace(source, is_read=True, is_cut=is_cut))


def _duplicate_key(comment: Comment) -> tuple[int | None, str, str]:
    return comment.section_index, comment.quotation, comment.html


def _remark_to_comment(remark: Remark, source: Comment) -> Comment:
    return Comment(
        review_id=source.review_id,
        organisation_id=source.organisation_id,
        html=html.escape(remark.text, quote=False),
        is_entered=source.is_entered,
        source_id=source.id,
        section=remark.section,
        section_index=remark.section_index,
        quotation=remark.quotation,
        is_change=remark.kind is RemarkKind.CHANGE,
    )
