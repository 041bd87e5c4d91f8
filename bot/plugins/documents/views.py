"""Titles, rows and notices of documents and versions, and what changed in a version."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.framework.callbacks import Callback
from bot.framework.dates import local_day, short_day
from bot.framework.i18n import escape_user_text
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Callout,
    Heading,
    Icon,
    Marker,
    Markup,
    Meta,
    Row,
    Screen,
    Status,
    StatusTone,
    Text,
    by_channel,
    describe_rest,
    joined,
    screen,
)
from bot.plugins.documents import callbacks
from bot.plugins.documents.models import (
    Document,
    DocumentVersion,
    Review,
    VersionChanges,
    VersionStatus,
)
from bot.plugins.documents.word.rules import ChangedParagraph, PartKind, shorten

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
}
_CHANGE_TAGS = {PartKind.REMOVED: "s", PartKind.ADDED: "b"}
"""The HTML tags that strike removed words through and make added ones bold."""


def version_title(version: DocumentVersion | Review) -> Text:
    return Text.of("version-title", title=version.title, edition=version.edition)


def drafter_text(record: Document | DocumentVersion | Review) -> Text:
    if record.drafter is None:
        return Text("document-drafted-by-staff")
    return Text.of("document-drafted-by", name=record.drafter)


def status_badge(status: VersionStatus) -> Status:
    return Status(_STATUS_LABELS[status], _TONES.get(status, "neutral"))


def document_status(document: Document, versions: Iterable[DocumentVersion]) -> Status:
    """Return the most advanced status among these versions of a document."""
    if document.cancel_reason:
        return status_badge(VersionStatus.CANCELLED)
    statuses = {version.status for version in versions}
    most_advanced = min(statuses, key=list(VersionStatus).index, default=VersionStatus.DRAFT)
    return status_badge(most_advanced)


def cancellation(reason: str | None) -> Callout | None:
    if not reason:
        return None
    return Callout("neutral", Text("document-cancelled"), text=reason)


def _dated_number(context: Context, version: DocumentVersion) -> Text:
    day = short_day(context, local_day(context, version.uploaded_at))
    return Text.of("version-dated", edition=version.edition, day=day)


def document_row(context: Context, document: Document, versions: Sequence[DocumentVersion]) -> Row:
    """Return a document's row, given those of its versions that the user may read."""
    status = document_status(document, versions)
    newest = Text("document-no-file")
    if versions:
        newest = _dated_number(context, max(versions, key=lambda version: version.edition))
    return Row(
        document.title,
        [by_channel(chat=newest, elsewhere=joined(newest, drafter_text(document)))],
        callbacks.ShowDocument(document.id),
        lead=Icon.FILE,
        status=status,
        tone=status.tone,
    )


def version_row(context: Context, version: DocumentVersion) -> Row:
    return Row(
        Text.of("version-number", edition=version.edition),
        [by_channel(elsewhere=version.note)],
        callbacks.ShowVersion(version.id),
        lead=local_day(context, version.uploaded_at),
        status=status_badge(version.status),
    )


def version_heading(context: Context, version: DocumentVersion) -> Heading:
    day = short_day(context, local_day(context, version.uploaded_at))
    return Heading(
        version_title(version),
        summary=version.note,
        status=status_badge(version.status),
        meta=[
            Meta(Icon.CALENDAR, Text.of("version-uploaded", day=day)),
            Meta(Icon.PERSON, drafter_text(version)),
        ],
    )


def link_button(chat_label: Text, page: Callback) -> Button:
    """Return a notice's link to a page. A chat names what the page adds to the notice."""
    return Button(by_channel(chat=chat_label, elsewhere=Text("record-open")), page)


def drafter_notice(_context: Context, document: Document) -> Screen:
    return screen(
        Heading(Text.of("document-you-draft-title", title=document.title)),
        Text.of("document-you-draft", name=document.drafter),
        buttons=[link_button(Text("document-versions"), callbacks.ShowDocument(document.id))],
    ).marked(Marker.DOCUMENT)


def sender_meta(record: DocumentVersion | Review) -> list[Meta]:
    """Say that the staff sent a file and, if another organisation drafts it, which."""
    meta = [Meta(Icon.MAIL, Text("document-sent-by-staff"))]
    if record.drafter is not None:
        meta.append(Meta(Icon.PERSON, drafter_text(record)))
    return meta


def version_notice(_context: Context, version: DocumentVersion) -> Screen:
    title = version_title(version)
    link = link_button(Text("version-changes"), callbacks.ShowVersion(version.id))
    if version.edition == 1:
        link = link.not_in_chat()
    notice = screen(
        Heading(title, summary=version.note, meta=sender_meta(version)),
        buttons=[link],
    ).marked(Marker.DOCUMENT)
    drafter = Meta(Icon.PERSON, version.drafter, Text("email-drafter"))
    opening = version.note or Text("email-document")
    return notice.reworded_for_email(Heading(title, summary=opening, meta=[drafter]))


def describe_changes(changes: VersionChanges) -> list[Text | None]:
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
    shown = [_change_text(paragraph) for paragraph in comparison.paragraphs[:MAX_CHANGES_ON_CARD]]
    return [counts, *shown, describe_rest("version-more-changes", total, shown=len(shown))]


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
