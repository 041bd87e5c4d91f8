"""What staff see before a document or a version is sent out: the message, and who gets it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import YES, list_participants
from bot.framework.forms.rehearsal import commonest_notice, render_card
from bot.framework.forms.reviews import Review, quote_card
from bot.framework.request import Request
from bot.framework.screen import Block, Text, lines
from bot.plugins.documents import forms, views
from bot.plugins.documents.models import Document, DocumentVersion
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.documents.review.services import list_asked_ids


def _describe_sending(request: Request, file: str, ids: Collection[int]) -> Text | None:
    return lines(
        describe_audience(request, Text("version-audience"), len(ids), request.now),
        Text.of("version-with-file", name=request.store.files.get_name(file)),
    )


def review_document(_request: Request, answers: Answers) -> Review:
    has_drafter = forms.read_drafter_id(answers) is not None
    return Review(
        Text("document-review"),
        summary=Text("document-tells-drafter") if has_drafter else Text("document-tells-nobody"),
        cards=commonest_notice,
        edits=(
            {
                forms.TITLE: Text("label-document_title"),
                forms.DRAFTER: Text("label-document_drafter"),
            },
        ),
    )


def review_upload(request: Request, document: Document, answers: Answers) -> Review:
    edits = (
        {forms.FILE: Text("label-version_file"), forms.NOTE: Text("label-version_note")},
        {forms.SEND: Text("label-version_send")},
    )
    if answers.get(forms.SEND) != YES:
        is_staff = request.actor.is_organiser
        return Review(
            Text.of("version-preview-draft", title=document.title),
            summary=Text("document-tells-nobody") if is_staff else Text("version-tells-staff"),
            cards=commonest_notice,
            edits=edits,
        )
    ids = list_participants(request)
    return Review(
        Text("version-preview-sending"),
        summary=_describe_sending(request, answers[forms.FILE], ids),
        cards=commonest_notice,
        quoted_keys=(forms.FILE, forms.NOTE, forms.SEND),
        edits=edits,
        warnings=warn_of_unreached(request, ids),
    )


def describe_publishing(request: Request, version: DocumentVersion) -> list[Block | None]:
    """Return the same review for a draft version that one button sends."""
    ids = list_participants(request)
    return [
        Text.of("form-review-question", question=Text("version-preview-sending")),
        *quote_card(render_card(request, views.version_notice(request, version))),
        _describe_sending(request, version.file, ids),
        *warn_of_unreached(request, ids),
    ]


def review_request_for_comments(request: Request, document_version: DocumentVersion) -> Review:
    document = request.store.use(DocumentRepository).find(document_version.document_id)
    return _review_asking(request, document, document_version.file)


def review_sent_file(request: Request, document: Document | None, file: str) -> Review:
    """Review a request for comments on a file that is a new version of `document`, or a new one."""
    review = _review_asking(request, document, file)
    warnings = list(review.warnings)
    if document:
        warnings.insert(0, Text.of("review-adds-version", title=document.title))
    return replace(
        review,
        quoted_keys=(forms.TITLE, forms.FILE, *review.quoted_keys),
        edits=(*review.edits, {forms.TITLE: Text("label-document_title")}),
        warnings=warnings,
    )


def _review_asking(request: Request, document: Document | None, file: str) -> Review:
    asked_ids = list_asked_ids(request, document.drafter_id if document else None)
    warnings = []
    versions = request.store.use(DocumentRepository).list_versions(document.id) if document else []
    if any(other.is_in_review for other in versions):
        warnings.append(Text("review-will-close-earlier"))
    return Review(
        Text("review-preview"),
        summary=_describe_sending(request, file, asked_ids),
        cards=commonest_notice,
        quoted_keys=(forms.DUE, forms.REVIEW_NOTE),
        edits=(
            {forms.DUE: Text("label-review_due"), forms.REVIEW_NOTE: Text("label-review_note")},
        ),
        warnings=[*warnings, *warn_of_unreached(request, asked_ids)],
    )
