"""Who may read and change documents, versions, reviews and comments.

Only staff change what the participants have been shown, so a member never sends to everybody.
"""

from __future__ import annotations

from bot.framework.permissions import Permission
from bot.framework.policies import Condition, Policy
from bot.framework.records import authorship
from bot.framework.request import Request
from bot.lib.refusal import require_target
from bot.plugins.documents import forms
from bot.plugins.documents.models import Comment, Document, DocumentVersion
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository


def is_drafter(request: Request, drafter_id: int | None) -> bool:
    """Return whether the user may see drafts, upload versions and answer comments.

    Staff may, and so may those who act for the organisation `drafter_id`.
    """
    if request.actor.link_subject:  # the email may have been forwarded
        return False
    return request.actor.is_organiser or request.may_act_for(drafter_id)


def _may_read_document(request: Request, document: Document) -> bool:
    versions = request.store.use(DocumentRepository).list_versions(document.id)
    return any(version.is_public for version in versions) or is_drafter(
        request, document.drafter_id
    )


def _is_drafter_of(request: Request, document: Document) -> bool:
    return is_drafter(request, document.drafter_id)


def may_read_version(request: Request, version: DocumentVersion) -> bool:
    return version.is_public or is_drafter(request, version.drafter_id)


def _may_edit_version(request: Request, version: DocumentVersion) -> bool:
    is_own_draft = not version.is_public and is_drafter(request, version.drafter_id)
    return request.actor.is_organiser or is_own_draft


def _may_read_comment(request: Request, comment: Comment) -> bool:
    """Hide the comments of a cancelled review from members: they may quote a recalled file."""
    review = require_target(request.store.use(ReviewRepository).find(comment.review_id))
    return request.actor.is_organiser or not review.cancel_reason


def _may_edit_comment(request: Request, comment: Comment) -> bool:
    """Let its author change a comment until that is answered or the review is closed.

    Staff may delete any comment, but reword only those that `list_editable_in_comment` allows.
    """
    if request.actor.is_organiser:
        return True
    review = require_target(request.store.use(ReviewRepository).find(comment.review_id))
    if not review.is_open or comment.conclusion:
        return False
    return authorship.is_own(request, comment)


def list_editable_in_comment(request: Request, comment: Comment) -> list[str]:
    if authorship.may_rewrite(request, comment):
        return [forms.TEXT, forms.FILES]
    return []


DOCUMENT_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(_may_read_document, "document-missing"),
        Permission.REPRESENT: Condition(_is_drafter_of, "document-not-yours"),
    },
)
VERSION_POLICY = Policy(
    any_object={Permission.MANAGE},
    only_if={
        Permission.READ: Condition(may_read_version, "document-missing"),
        Permission.REPRESENT: Condition(_may_edit_version, "version-not-yours"),
    },
)
REVIEW_POLICY = Policy(any_object={Permission.READ, Permission.REPRESENT, Permission.MANAGE})
COMMENT_POLICY = Policy(
    only_if={
        Permission.READ: Condition(_may_read_comment, "document-missing"),
        Permission.REPRESENT: Condition(_may_edit_comment, "comment-not-yours"),
    },
)
