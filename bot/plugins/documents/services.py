"""Saving and removing documents and versions, and what a ballot on a version does."""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly.models import Ballot, Outcome, Verdict
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import YES
from bot.framework.records import access, copies, editing
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Audience, Record, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal, require_target
from bot.plugins.documents import forms, views
from bot.plugins.documents.models import Document, DocumentVersion, VersionStatus
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.plugins.documents.review import services as reviews


def get_version(context: Context, version_id: int | None) -> DocumentVersion:
    """Return a version without authorising; raise Refusal if it was deleted."""
    subject = Subject("document_version", require_target(version_id))
    version: DocumentVersion = access.load(context, subject)
    return version


def _remove_part(request: Request, part: Record, whole: Record, reason: str | None) -> None:
    """Remove a version together with its document, or a review together with its version.

    The part is cancelled if there is a reason and somebody has relied on it, and otherwise deleted.
    Its recalled messages move to `whole`, so that one list shows who may still have a copy.
    """
    if reason and type_of(request, part).removal.is_relied_on(request, part):
        editing.cancel_record(request, part, reason)
    else:
        editing.delete_record(request, part)
    request.store.copies.move_recalled(Subject.of(part), Subject.of(whole))


# Documents


def save_document(request: Request, document: Document, answers: Answers) -> None:
    drafter_id = forms.read_drafter_id(answers)
    edited = replace(document, title=answers[forms.TITLE], drafter_id=drafter_id)
    repository = request.store.use(DocumentRepository)
    repository.update(edited)
    for version in repository.list_versions(document.id):
        copies.update_copies(request, version)
        _update_review_copies(request, version)


def is_document_relied_on(context: Context, document: Document) -> bool:
    versions = context.store.use(DocumentRepository).list_versions(document.id)
    return any(is_version_relied_on(context, version) for version in versions)


def is_document_permanent(context: Context, document: Document) -> bool:
    versions = context.store.use(DocumentRepository).list_versions(document.id)
    return any(is_version_permanent(context, version) for version in versions)


def remove_document(request: Request, document: Document, reason: str | None = None) -> None:
    """Delete a document or, given a reason, cancel it. Its versions go the same way."""
    repository = request.store.use(DocumentRepository)
    for version in repository.list_versions(document.id):
        if not version.cancel_reason:
            _remove_part(request, version, document, reason)
    if reason:
        repository.update(replace(document, cancel_reason=reason))
    else:
        repository.delete(document.id)


# Versions


def version_audience(context: Context, version: DocumentVersion) -> Audience:
    if version.is_sent:
        return copies.all_participants(context, version)
    return Audience()


def save_version(request: Request, old: DocumentVersion, answers: Answers) -> None:
    new = replace(
        old, file=answers[forms.FILE], note=answers[forms.NOTE], is_sent=answers[forms.SEND] == YES
    )
    update_version(request, old, new)


def update_version(context: Context, old: DocumentVersion, new: DocumentVersion) -> None:
    context.store.use(DocumentRepository).update_version(new)
    if new.file != old.file:
        _update_review_copies(context, old)


def _update_review_copies(context: Context, version: DocumentVersion) -> None:
    if version.review_id:
        copies.update_copies(context, Subject("review", version.review_id))
        reviews.redraw_comments(context, version.review_id)


def is_version_relied_on(context: Context, version: DocumentVersion) -> bool:
    """Return whether it was voted on or answered in a review, so that its file must stay."""
    if version.cancel_reason or version.has_ballot:
        return True
    if context.store.use(ReviewRepository).list_cancelled_ids(version.id):
        return True
    review = reviews.find_for_version(context, version)
    return review is not None and reviews.is_answered(context, review)


def is_version_permanent(_context: Context, version: DocumentVersion) -> bool:
    """Return whether it cannot be removed: it is adopted, or on a ballot that may adopt it."""
    return bool(version.adopted_by_id or version.is_on_ballot)


def remove_version(request: Request, version: DocumentVersion, reason: str | None = None) -> None:
    """Delete a version or, given a reason, cancel it. Its file and its review go either way."""
    if review := reviews.find_for_version(request, version):
        _remove_part(request, review, version, reason)
    repository = request.store.use(DocumentRepository)
    if reason:
        repository.update_version(replace(version, file="", cancel_reason=reason))
    else:
        repository.delete_version(version.id)


# Adoption


def find_obstacle(context: Context, version: DocumentVersion) -> Refusal | None:
    """Return why a version can be neither reviewed nor put to a ballot now, if anything."""
    if version.cancel_reason:
        return Refusal("record-is-cancelled")
    if not version.is_undecided:
        return Refusal("version-is-decided")
    for other in context.store.use(DocumentRepository).list_versions(version.document_id):
        if other.is_on_ballot:
            return Refusal("version-is-on-ballot", title=views.version_title(other))
    return None


def ballot_question(context: Context, version: DocumentVersion) -> str:
    question = Text.of("version-ballot-question", title=version.title, edition=version.edition)
    return context.app.in_default_language(question)


def check_ballot_may_open(context: Context, ballot: Ballot) -> None:
    """Refuse a second ballot on a document, an old version, or words that no longer fit it."""
    version = get_version(context, ballot.subject_id)
    if obstacle := find_obstacle(context, version):
        raise obstacle
    question = ballot_question(context, version)
    # The stored question of a ballot that waits to open may name the file too.
    with_file = Text.of(
        "version-ballot-with-file",
        question=question,
        name=context.store.files.get_name(version.file),
    )
    wordings = (question.split(), context.app.in_default_language(with_file).split())
    if ballot.question.split() not in wordings:
        raise Refusal("version-ballot-outdated")


def list_ballot_notes(request: Request, ballot: Ballot) -> list[Text]:
    """Return the notes in a ballot's preview: what is unfinished, and what the ballot will do."""
    version = get_version(request, ballot.subject_id)
    versions = request.store.use(DocumentRepository).list_versions(version.document_id)
    notes = []
    if not version.is_public:
        notes.append(Text("version-not-seen"))
    if version.review_id is not None:
        unanswered_count = reviews.count_unanswered(request, version.review_id)
        if unanswered_count:
            notes.append(Text.of("version-has-unanswered", count=unanswered_count))
    if any(other.is_in_review for other in versions):
        notes.append(Text("version-will-close-review"))
    for other in versions:
        if other.status is VersionStatus.IN_FORCE:
            notes.append(Text.of("version-will-replace", edition=other.edition))
    return notes


def on_ballot_opened(context: Context, ballot: Ballot) -> None:
    """Fix the title that is voted on, and close the document's review."""
    version = get_version(context, ballot.subject_id)
    context.store.use(DocumentRepository).save_voted_title(version.id)
    reviews.close_all(context, version.document_id)


def on_final_result(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """Journal the hash of an adopted file.

    Nothing else is stored: a version is in force because a decision on it exists.
    """
    if outcome.verdict is not Verdict.ADOPTED:
        return
    version = get_version(context, ballot.subject_id)
    file = context.store.files.find(version.file, channel="")
    sha256 = file.sha256 if file else None
    context.audit(
        "document adopted",
        document=version.document_id,
        version=version.id,
        ballot=ballot.id,
        sha256=sha256,
    )
