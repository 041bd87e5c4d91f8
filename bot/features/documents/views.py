"""Titles, rows and notices of documents and versions, and what changed in a version."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.documents import callbacks
from bot.features.documents.models import Document, DocumentVersion, Review, VersionStatus
from bot.features.documents.word.rules import ChangedParagraph, Comparison, shorten
from bot.framework.i18n import escape_user_text
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Markup,
    Row,
    Screen,
    Status,
    StatusTone,
    Text,
    Value,
    screen,
)

MAX_CHANGES_ON_CARD = 5
MAX_CHANGE_CHARS = 400
CONTEXT_WORDS = 4
"""Unchanged words shown on each side of a change."""

_TONES: dict[VersionStatus, StatusTone] = {
    VersionStatus.IN_FORCE: "good",
    VersionStatus.ON_BALLOT: "active",
    VersionStatus.IN_REVIEW: "active",
    VersionStatus.CANCELLED: "bad",
}
_CHANGE_TAGS = {"removed": "s", "added": "b"}


def version_title(version: DocumentVersion | Review) -> Text:
    return Text.of("version-title", title=version.title, edition=version.edition)


def drafter_name(record: Document | DocumentVersion | Review) -> Value:
    return record.drafter or Text("document-drafter-staff")


def status_badge(status: VersionStatus) -> Status:
    return Status(Text(f"version-status-{status}"), _TONES.get(status, "neutral"))


def document_status(document: Document, versions: Iterable[DocumentVersion]) -> Status:
    """Return the most advanced status among these versions of a document."""
    statuses = {version.status for version in versions}
    status = next((each for each in VersionStatus if each in statuses), VersionStatus.DRAFT)
    return status_badge(VersionStatus.CANCELLED if document.cancel_reason else status)


def cancellation(reason: str | None) -> Text | None:
    return Text.of("document-cancelled-because", reason=reason) if reason else None


def version_row(version: DocumentVersion) -> Row:
    return Row(
        Text.of("version-number", edition=version.edition),
        [status_badge(version.status), version.note or None],
        link=callbacks.ShowVersion(version.id),
    )


def drafter_notice(_context: Context, document: Document) -> Screen:
    return screen(
        Heading(document.title),
        Text.of("document-you-draft", name=document.drafter),
        buttons=[Button(Text("record-open"), callbacks.ShowDocument(document.id))],
    )


def sender_facts(record: DocumentVersion | Review) -> Facts:
    return Facts(
        {
            "document-sender": Text("document-sender-staff"),
            "label-document_drafter": record.drafter,
        }
    )


def version_notice(_context: Context, version: DocumentVersion) -> Screen:
    return screen(
        Heading(version_title(version)),
        Text.of("as-is", text=version.note) if version.note else None,
        sender_facts(version),
        buttons=[Button(Text("record-open"), callbacks.ShowVersion(version.id))],
    )


def describe_changes(comparison: Comparison, previous_edition: int) -> list[Text]:
    """Count the changes, and show the first ones."""
    if not comparison.paragraphs:
        return [Text.of("version-same-text", previous=previous_edition)]
    total = len(comparison.paragraphs) + comparison.omitted_paragraphs
    counts = Text.of(
        "version-change-counts",
        previous=previous_edition,
        added=comparison.words_added,
        removed=comparison.words_removed,
        paragraphs=total,
    )
    shown = comparison.paragraphs[:MAX_CHANGES_ON_CARD]
    more = [Text.of("version-more-changes", count=total - len(shown))] if total > len(shown) else []
    return [counts, *map(_change_text, shown), *more]


def _change_text(paragraph: ChangedParagraph) -> Text:
    """Show removed words struck through and added ones in bold, with a few words around them."""
    pieces, room = [], MAX_CHANGE_CHARS
    for index, (kind, text) in enumerate(paragraph.parts):
        tag = _CHANGE_TAGS.get(kind)
        is_last = index == len(paragraph.parts) - 1
        shown = text if tag else _shorten_context(text, is_first=index == 0, is_last=is_last)
        piece = escape_user_text(shown if len(shown) <= room else f"{shown[:room]}…")
        pieces.append(f"<{tag}>{piece}</{tag}>" if tag else piece)
        room -= len(shown)
        if room <= 0:
            break
    return Text.of(
        "version-change" if paragraph.section else "as-is",
        section=shorten(paragraph.section, MAX_CHANGE_CHARS // 4),
        text=Markup("".join(pieces).replace("</s><b>", "</s> <b>")),
    )


def _shorten_context(text: str, *, is_first: bool, is_last: bool) -> str:
    words = text.split(" ")
    start = [] if is_first else words[: CONTEXT_WORDS + 1]
    end = [] if is_last else words[-CONTEXT_WORDS - 1 :]
    return " ".join([*start, "…", *end]) if len(words) > len(start) + len(end) + 1 else text
