"""What the upload worker does with versions and comments: it reads them outside transactions.

A record may be edited or deleted meanwhile, so a result is saved only if it still fits.
"""

from __future__ import annotations

import html
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.features.documents.models import Comment, DocumentVersion
from bot.features.documents.review.services import MAX_COMMENTS
from bot.features.documents.word.process import (
    compare_word_files,
    read_returned_file,
    read_word_file,
)
from bot.features.documents.word.rules import (
    Comparison,
    Readability,
    RemarkKind,
    ReturnedFile,
    WordContent,
)
from bot.framework.records.models import StoredFile
from bot.framework.request import Context

if TYPE_CHECKING:
    from storage.store import Store

ReadFile = Callable[[str], Awaitable[bytes]]
"""Returns the bytes for a file reference, or raises DeliveryError."""


@dataclass(frozen=True)
class UnreadVersion:
    id: int
    file: str
    name: str
    earlier_id: int | None
    """The version to compare it with."""
    earlier_file: str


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

    `versions` are those of its document, newest first.
    """
    usable = (each for each in versions if each.file and each.readability != Readability.MISSING)
    earlier = [each for each in usable if each.edition < version.edition]
    return next(iter([each for each in earlier if each.is_public] or earlier), None)


def list_unread_versions(store: Store) -> list[UnreadVersion]:
    repository, unread = store.documents, []
    for version in repository.list_unread_versions():
        earlier = choose_earlier(version, repository.list_versions(version.document_id))
        earlier_id, earlier_file = (earlier.id, earlier.file) if earlier else (None, "")
        name = store.files.get_name(version.file)
        unread.append(UnreadVersion(version.id, version.file, name, earlier_id, earlier_file))
    return unread


async def read_version(read_file: ReadFile, version: UnreadVersion) -> VersionReading:
    file = await read_file(version.file)
    earlier = await read_file(version.earlier_file) if version.earlier_file else b""
    content = await read_word_file(file, version.name)
    if content.readability is not Readability.READ or not version.earlier_file:
        return VersionReading(content)
    return VersionReading(content, await compare_word_files(earlier, file))


def save_version_reading(context: Context, version: UnreadVersion, reading: VersionReading) -> None:
    if version in list_unread_versions(context.store):
        context.store.documents.save_reading(
            version.id, reading.content, version.earlier_id, reading.comparison
        )


def list_unread_comments(store: Store) -> list[UnreadComment]:
    repository, unread = store.reviews, []
    for comment in repository.list_unread_comments():
        review = repository.find(comment.review_id)
        files = store.files.list_by_reference(comment.files.split())
        word_files = [file for file in files if file.name.lower().endswith(".docx")]
        unread.append(UnreadComment(comment.id, word_files, review.file if review else ""))
    return unread


async def read_comment(read_file: ReadFile, comment: UnreadComment) -> Sequence[ReturnedFile]:
    if not (comment.files and comment.sent_file):
        return ()
    sent = await read_file(comment.sent_file)
    returned = [(await read_file(file.reference), file.name) for file in comment.files]
    return [await read_returned_file(content, name, sent) for content, name in returned]


def save_remarks(context: Context, unread: UnreadComment, files: Sequence[ReturnedFile]) -> None:
    """Add the remarks of a comment's files, except those that its organisation has already made."""
    repository = context.store.reviews
    source = repository.find_comment(unread.id)
    if source is None or unread not in list_unread_comments(context.store):
        return
    comments = repository.list_comments(source.review_id)
    own = [
        each
        for each in comments
        if each.organisation_id == source.organisation_id and each != source
    ]
    known = {(each.section_index, each.quotation, each.html) for each in own}
    remarks = [
        Comment(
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
        for file in files
        for remark in file.remarks
    ]
    new = [each for each in remarks if (each.section_index, each.quotation, each.html) not in known]
    room = max(MAX_COMMENTS - len(own), 0)
    for remark in new[:room]:
        repository.add_comment(remark)
    is_cut = len(new) > room or any(file.is_cut for file in files)
    repository.update_comment(replace(source, is_read=True, is_cut=is_cut))
