"""Access to documents, saving a version that has been read, and adoption by ballot."""

from __future__ import annotations

from bot.ballots.overview.rules import Ballot
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict
from bot.documents.library import rules, views
from bot.documents.library.rules import (
    Document,
    DocumentStatus,
    DocumentUpload,
    DocumentVersion,
    Reading,
    UploadState,
)
from bot.roadmap.milestones.services import complete_by_decision, represented_organisation_ids
from bot.ui.permissions import Permission
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen, Text

UPLOAD_MESSAGE = "document read"
ADOPTION_FAILED_MESSAGE = "document not adopted"


def is_staff(request: Request) -> bool:
    return request.has_permission(Permission.SEE_DRAFT_DOCUMENTS)


def can_see_drafts(request: Request, owner_id: int | None) -> bool:
    return is_staff(request) or owner_id in represented_organisation_ids(request)


def can_edit(request: Request, owner_id: int | None) -> bool:
    """Organisers and the owner's people may; secretaries only if the staff are the owner."""
    if owner_id is None:
        return is_staff(request)
    return request.actor.is_organiser or owner_id in represented_organisation_ids(request)


def list_owner_people(context: Context, owner_id: int | None) -> list[Recipient]:
    """Return the owner's representatives, or the staff if it has none or is not a participant."""
    organisations = context.store.organisations
    if owner_id is None or not organisations.get(owner_id).is_confirmed:
        return context.list_staff()
    return [*organisations.list_representatives(owner_id)] or context.list_staff()


def list_visible_versions(request: Request, document: Document) -> list[DocumentVersion]:
    """Return the versions that the user may see, newest first."""
    versions = request.store.documents.list_versions(document.id)
    if can_see_drafts(request, document.owner_id):
        return versions
    return [version for version in versions if version.status is not DocumentStatus.DRAFT]


def notify_sender(context: Context, upload: DocumentUpload, notice: Screen) -> None:
    """Tell the sender of a file what was found in it."""
    sender = context.store.people.get(upload.sent_by)
    context.notify(sender, notice, kind=UPLOAD_MESSAGE, key=str(upload.id))


def save_version(
    context: Context, document_id: int, upload: DocumentUpload, reading: Reading
) -> None:
    """Make a file that has been read the next version, unless it is unusable or a repeat."""
    documents, readability = context.store.documents, reading.content.readability
    is_failed = readability.value in rules.FAILED_STATES
    state = UploadState(readability.value) if is_failed else UploadState.DONE
    if not context.store.document_uploads.advance(upload, state):
        return
    document, versions = documents.get(document_id), documents.list_versions(document_id)
    if is_failed:
        notice = views.failed_upload_notice(document, state)
    elif versions and versions[0].sha256 == reading.sha256:
        notice = views.repeated_upload_notice(document, versions[0])
    else:
        status = rules.status_of_next_version(versions)
        version_id = documents.add_version(document_id, upload, reading, status, context.now)
        version = documents.get_version(version_id)
        context.audit(
            "document version added",
            document=document_id,
            version=version_id,
            sha256=version.sha256,
        )
        is_reviewed = any(
            not review.closed_at for review in context.store.document_reviews.list_all(document_id)
        )
        notice = views.version_added_notice(
            document, version, reading.comparison, has_open_review=is_reviewed
        )
    notify_sender(context, upload, notice)


def adopt_on_final_result(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Put the ballot's version in force, supersede what it replaces and complete its milestone."""
    if outcome.verdict is not Verdict.ADOPTED:
        return
    documents = context.store.documents
    version = documents.get_version(ballot.subject_id or 0)
    document = documents.get(version.document_id)
    details = {"document": document.id, "version": version.id, "ballot": ballot.id}
    stored = context.store.files.find(version.reference, channel="")
    hashes = filter(None, (version.sha256, stored.sha256 if stored else ""))
    if not all(sha256 in ballot.question for sha256 in hashes):
        context.audit("document hash mismatch", **details)
        notice = views.hash_mismatch_notice(document, version)
        context.notify_organisers(notice, kind=ADOPTION_FAILED_MESSAGE, key=str(ballot.id))
        return
    replaced = rules.replaced_documents(document, documents.list_all())
    for other in replaced:
        documents.supersede(other.id)
        context.audit("document superseded", document=other.id, ballot=ballot.id)
    documents.adopt(version, ballot.id)
    context.audit("document adopted", **details, sha256=version.sha256)
    _complete_milestone(context, document, ballot)


def _complete_milestone(context: Context, document: Document, ballot: Ballot) -> None:
    decision = context.store.decisions.find_for_ballot(ballot.id)
    if decision and document.milestone_id and document.milestone_chosen_by:
        basis = Text.of(
            "document-milestone-basis", number=decision.number, on=decision.on, title=document.title
        )
        complete_by_decision(
            context,
            document.milestone_id,
            basis=context.app.in_default_language(basis),
            done_on=decision.on,
            person_id=document.milestone_chosen_by,
        )
