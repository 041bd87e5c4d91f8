"""Titles, rows and notices of documents and versions."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from bot.framework.callbacks import Callback
from bot.framework.dates import local_day, short_day
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Callout,
    Heading,
    Icon,
    Marker,
    Meta,
    Row,
    Screen,
    Status,
    StatusTone,
    Text,
    by_channel,
    joined,
    screen,
)
from bot.plugins.documents import callbacks
from bot.plugins.documents.models import (
    Document,
    DocumentVersion,
    Review,
    VersionStatus,
)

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
    link = Button(Text("record-open"), callbacks.ShowVersion(version.id)).not_in_chat()
    notice = screen(
        Heading(title, summary=version.note, meta=sender_meta(version)),
        buttons=[link],
    ).marked(Marker.DOCUMENT)
    drafter = Meta(Icon.PERSON, version.drafter, Text("email-drafter"))
    opening = version.note or Text("email-document")
    return notice.reworded_for_email(Heading(title, summary=opening, meta=[drafter]))
