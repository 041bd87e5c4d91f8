"""Titles, rows and notices of documents and versions, and what changed in a version."""

from __future__ import annotations

from collections.abc import Iterable

from bot.features.documents import callbacks
from bot.features.documents.models import (
    Document,
    DocumentVersion,
    Review,
    VersionChanges,
    VersionStatus,
)
from bot.features.documents.word.rules import ChangedParagraph, PartKind, shorten
from bot.framework.i18n import escape_user_text
from bot.framework.request import Context
from bot.framework.screen import (
    Block,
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

_STATUS_LABELS = {
    VersionStatus.IN_FORCE: Text("version-status-in_force"),
    VersionStatus.ON_BALLOT: Text("version-status-on_ballot"),
    VersionStatus.IN_REVIEW: Text("version-status-in_review"),
    VersionStatus.SUPERSEDED: Text("version-status-superseded"),
    VersionStatus.PUBLISHED: Text("version-status-published"),
    VersionStatus.DRAFT: Text("version-status-draft"),
    VersionStatus.CANCELLED: Text("version-status-cancelled"),
}

_TONES: dict[VersionStatus, StatusTone] = {
    VersionStatus.IN_FORCE: "good",
    VersionStatus.ON_BALLOT: "active",
    VersionStatus.IN_REVIEW: "active",
    VersionStatus.CANCELLED: "bad",
}
_CHANGE_TAGS = {PartKind.REMOVED: "s", PartKind.ADDED: "b"}
"""The HTML tags that strike removed words through and make added ones bold."""


def version_title(version: DocumentVersion | Review) -> Text:
    return Text.of("version-title", title=version.title, edition=version.edition)


def drafter_name(record: Document | DocumentVersion | Review) -> Value:
    return record.drafter or Text("document-drafter-staff")


def status_badge(status: VersionStatus) -> Status:
    return Status(_STATUS_LABELS[status], _TONES.get(status, "neutral"))


def document_status(document: Document, versions: Iterable[DocumentVersion]) -> Status:
    """Return the most advanced status among these versions of a document."""
    if document.cancel_reason:
        return status_badge(VersionStatus.CANCELLED)
    statuses = {version.status for version in versions}
    for status in VersionStatus:
        if status in statuses:
            return status_badge(status)
    return status_badge(VersionStatus.DRAFT)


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
    blocks: list[Block] = [Heading(version_title(version))]
    if version.note:
        blocks.append(Text.of("as-is", text=version.note))
    blocks.append(sender_facts(version))
    return screen(*blocks, buttons=[Button(Text("record-open"), callbacks.ShowVersion(version.id))])


def describe_changes(changes: VersionChanges) -> list[Text]:
    """Count the changes, and show the first ones."""
    comparison = changes.comparison
    if not comparison.paragraphs:
        return [Text.of("version-same-text", previous=changes.previous_edition)]
    total = len(comparison.paragraphs) + comparison.omitted_paragraphs
    counts = Text.of(
        "version-change-counts",
        previous=changes.previous_edition,
        added=comparison.words_added,
        removed=comparison.words_removed,
        paragraphs=total,
    )
    texts = [counts]
    shown_paragraphs = comparison.paragraphs[:MAX_CHANGES_ON_CARD]
    for paragraph in shown_paragraphs:
        texts.append(_change_text(paragraph))
    if total > len(shown_paragraphs):
        texts.append(Text.of("version-more-changes", count=total - len(shown_paragraphs)))
    return texts


def _change_text(paragraph: ChangedParagraph) -> Text:
    """Show removed words struck through and added ones in bold, with a few words around them."""
    pieces = []
    chars_left = MAX_CHANGE_CHARS
    for index, (kind, text) in enumerate(paragraph.parts):
        tag = _CHANGE_TAGS.get(kind)
        shown = text
        if tag is None:
            is_last = index == len(paragraph.parts) - 1
            shown = _shorten_context(text, is_first=index == 0, is_last=is_last)
        if len(shown) <= chars_left:
            piece = escape_user_text(shown)
        else:
            piece = escape_user_text(f"{shown[:chars_left]}…")
        if tag is not None:
            piece = f"<{tag}>{piece}</{tag}>"
        pieces.append(piece)
        chars_left -= len(shown)
        if chars_left <= 0:
            break
    # Without the space, 100 replaced by 50 would read as 10050.
    markup = Markup("".join(pieces).replace("</s><b>", "</s> <b>"))
    key = "version-change" if paragraph.section else "as-is"
    return Text.of(key, section=shorten(paragraph.section, MAX_CHANGE_CHARS // 4), text=markup)


def _shorten_context(text: str, *, is_first: bool, is_last: bool) -> str:
    """Put an ellipsis in place of the unchanged words that are not next to a change."""
    words = text.split(" ")
    start = [] if is_first else words[: CONTEXT_WORDS + 1]
    end = [] if is_last else words[-CONTEXT_WORDS - 1 :]
    if len(words) <= len(start) + len(end) + 1:
        return text
    return " ".join([*start, "…", *end])
