"""Who may see and change documents, their versions, review rounds and comments."""

from __future__ import annotations

from bot.documents.library.rules import DocumentStatus
from bot.documents.library.services import can_edit
from bot.documents.review.services import can_withdraw
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _can_see_document(request: Request, document_id: int) -> bool:
    document = request.store.documents.get(document_id)
    return document.status is not DocumentStatus.DRAFT or can_edit(request, document.owner_id)


def _can_edit_document(request: Request, document_id: int) -> bool:
    return can_edit(request, request.store.documents.get(document_id).owner_id)


def _can_see_version(request: Request, version_id: int) -> bool:
    version = request.store.documents.get_version(version_id)
    owner_id = request.store.documents.get(version.document_id).owner_id
    return version.status is not DocumentStatus.DRAFT or can_edit(request, owner_id)


def _can_edit_version(request: Request, version_id: int) -> bool:
    return _can_edit_document(request, request.store.documents.get_version(version_id).document_id)


def _can_run_review(request: Request, review_id: int) -> bool:
    return can_edit(request, request.store.document_reviews.get(review_id).owner_id)


def _can_answer(request: Request, comment_id: int) -> bool:
    comment = request.store.document_reviews.get_comment(comment_id)
    return _can_run_review(request, comment.review_id)


def _can_withdraw(request: Request, comment_id: int) -> bool:
    return can_withdraw(request, request.store.document_reviews.get_comment(comment_id))


def _is_own_returned_file(request: Request, upload_id: int) -> bool:
    upload = request.store.document_uploads.get(upload_id)
    return upload.sent_by == request.actor.id and upload.document_id is None


POLICIES = {
    "document": Policy(
        any_object={Permission.MANAGE},
        only_if={
            Permission.READ: Condition(_can_see_document, "document-missing"),
            Permission.REPRESENT: Condition(_can_edit_document, "document-not-yours"),
        },
    ),
    "document_version": Policy(
        any_object={Permission.MANAGE},
        only_if={
            Permission.READ: Condition(_can_see_version, "document-missing"),
            Permission.REPRESENT: Condition(_can_edit_version, "document-not-yours"),
        },
    ),
    "review": Policy(
        any_object={
            Permission.READ,
            Permission.ACT_AS_MEMBER,
            Permission.MANAGE,
        },
        only_if={
            Permission.REPRESENT: Condition(_can_run_review, "document-not-yours"),
            Permission.SEE_NON_RESPONDERS: Condition(_can_run_review),
        },
    ),
    "comment": Policy(
        any_object={Permission.READ},
        only_if={
            Permission.REPRESENT: Condition(_can_answer, "document-not-yours"),
            Permission.WITHDRAW_COMMENTS: Condition(_can_withdraw),
        },
    ),
    "returned_file": Policy(only_if={Permission.ACT_AS_MEMBER: Condition(_is_own_returned_file)}),
}
