"""Saving and removing documents and versions, and what a ballot on a version does."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.features.assembly.models import Ballot, Outcome, Verdict
from bot.features.documents import forms, views
from bot.features.documents.models import Document, DocumentVersion
from bot.features.documents.policies import may_read_version
from bot.features.documents.review import services as reviews
from bot.features.documents.word.changes import render_changes
from bot.features.documents.word.rules import Comparison
from bot.framework.forms.engine import Answers
from bot.framework.forms.questions import YES
from bot.framework.records import access, copies, editing
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Audience, Record, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import LazyFile, Text
from bot.lib.refusal import Refusal


def get_version(context: Context, version_id: int | None) -> DocumentVersion:
    """Return a version without authorising; raise Refusal if it was deleted."""
    version: DocumentVersion = access.load(context, Subject("document_version", version_id or 0))
    return version


def file_name(context: Context, reference: str) -> str:
    return "".join(file.name for file in context.store.files.list_by_reference([reference]))


def _remove_part(request: Request, part: Record, whole: Record, reason: str | None) -> None:
    """Delete a version or review, or cancel it if relied on; the whole lists who may have it."""
    if reason and type_of(request, part).removal.is_relied_on(request, part):
        editing.cancel_record(request, part, reason)
    else:
        editing.delete_record(request, part)
    request.store.copies.move_recalled(Subject.of(part), Subject.of(whole))


# Documents


def save_document(request: Request, document: Document, answers: Answers) -> None:
    drafter_id = int(answers[forms.DRAFTER] or 0) or None
    request.store.documents.update(
        replace(document, title=answers[forms.TITLE], drafter_id=drafter_id)
    )
    for version in request.store.documents.list_versions(document.id):
        copies.update_copies(request, version)
        _update_review_copies(request, version)


def is_document_relied_on(context: Context, document: Document) -> bool:
    versions = context.store.documents.list_versions(document.id)
    return any(is_version_relied_on(context, version) for version in versions)


def is_document_permanent(context: Context, document: Document) -> bool:
    versions = context.store.documents.list_versions(document.id)
    return any(is_version_permanent(context, version) for version in versions)


def remove_document(request: Request, document: Document, reason: str | None = None) -> None:
    """Delete a document or, given a reason, cancel it. Its versions go the same way."""
    for version in request.store.documents.list_versions(document.id):
        if not version.cancel_reason:
            _remove_part(request, version, document, reason)
    if reason:
        request.store.documents.update(replace(document, cancel_reason=reason))
    else:
        request.store.documents.delete(document.id)


# Versions


def version_audience(context: Context, version: DocumentVersion) -> Audience:
    return copies.all_participants(context, version) if version.is_sent else Audience()


def save_version(request: Request, old: DocumentVersion, answers: Answers) -> None:
    file, is_sent = answers[forms.FILE], answers[forms.SEND] == YES
    update_version(request, old, replace(old, file=file, note=answers[forms.NOTE], is_sent=is_sent))


def update_version(context: Context, old: DocumentVersion, new: DocumentVersion) -> None:
    context.store.documents.update_version(new)
    if (new.file, new.is_sent) != (old.file, old.is_sent):
        context.store.documents.mark_unread(old.document_id, old.edition + (new.file == old.file))
        _update_review_copies(context, old)


def _update_review_copies(context: Context, version: DocumentVersion) -> None:
    if version.review_id:
        copies.update_copies(context, Subject("review", version.review_id))


def is_version_relied_on(context: Context, version: DocumentVersion) -> bool:
    """Whether it was voted on or answered in a review, so that its file cannot be replaced."""
    repository = context.store.reviews
    if version.cancel_reason or version.has_ballot or repository.list_cancelled_ids(version.id):
        return True
    review = repository.find(version.review_id or 0)
    return review is not None and reviews.is_answered(context, review)


def is_version_permanent(_context: Context, version: DocumentVersion) -> bool:
    """An adopted text stays; so does one on a ballot, until that is cancelled or fails."""
    return bool(version.adopted_by_id or version.is_on_ballot)


def remove_version(request: Request, version: DocumentVersion, reason: str | None = None) -> None:
    """Delete a version or, given a reason, cancel it. Its file and its review go either way."""
    if review := reviews.find(request, version.review_id or 0):
        _remove_part(request, review, version, reason)
    request.store.documents.mark_unread(version.document_id, version.edition)
    if reason:
        request.store.documents.update_version(replace(version, file="", cancel_reason=reason))
    else:
        request.store.documents.delete_version(version.id)
    for later in request.store.documents.list_versions(version.document_id):
        if later.edition > version.edition:
            _update_review_copies(request, later)


def find_changes(request: Request, version: DocumentVersion) -> tuple[Comparison, int] | None:
    """Return a version's changes and the number of the earlier one, if the user may read that."""
    earlier = request.store.documents.find_version(version.compared_id or 0)
    if earlier is None or not may_read_version(request, earlier):
        return None
    comparison = request.store.documents.find_comparison(version.id)
    return (comparison, earlier.edition) if comparison else None


def changes_file(request: Request, version: DocumentVersion) -> LazyFile:
    changes = find_changes(request, version)
    if changes is None:
        raise Refusal("version-not-compared")
    comparison, previous = changes
    translate = request.app.renderer.translator.for_language(request.language)
    title = translate(
        "version-changes-title", title=version.title, edition=version.edition, previous=previous
    )
    author, today = request.app.cluster_name, request.today
    render = partial(render_changes, title, comparison, translate, author=author, created_on=today)
    return LazyFile(translate("version-changes-file", edition=version.edition), render)


# Adoption


def find_obstacle(context: Context, version: DocumentVersion) -> Refusal | None:
    """Return why a version can be neither reviewed nor put to a ballot now, if anything."""
    if not version.is_undecided:
        return Refusal("record-is-cancelled" if version.cancel_reason else "version-is-decided")
    for each in context.store.documents.list_versions(version.document_id):
        if each.is_on_ballot:
            return Refusal("version-is-on-ballot", title=views.version_title(each))
    return None


def ballot_question(context: Context, version: DocumentVersion) -> str:
    question = Text.of(
        "version-ballot-question",
        title=version.title,
        edition=version.edition,
        name=file_name(context, version.file),
    )
    return context.app.in_default_language(question)


def check_ballot_may_open(context: Context, ballot: Ballot) -> None:
    """Refuse a second ballot on a document, an old version, or words that no longer fit it."""
    version = get_version(context, ballot.subject_id)
    if obstacle := find_obstacle(context, version):
        raise obstacle
    if ballot.question.split() != ballot_question(context, version).split():
        raise Refusal("version-ballot-outdated")


def list_ballot_notes(request: Request, ballot: Ballot) -> list[Text]:
    """Say what is unfinished, and what the ballot will do."""
    version = get_version(request, ballot.subject_id)
    versions = request.store.documents.list_versions(version.document_id)
    comments = request.store.reviews.list_comments(version.review_id or 0)
    notes = [] if version.is_public else [Text("version-not-seen")]
    if unanswered := sum(not comment.conclusion for comment in comments):
        notes.append(Text.of("version-has-unanswered", count=unanswered))
    if any(each.is_in_review for each in versions):
        notes.append(Text("version-will-close-review"))
    in_force = [each for each in versions if each.adopted_by_id and not each.is_outdated]
    return notes + [Text.of("version-will-replace", edition=each.edition) for each in in_force]


def on_ballot_opened(context: Context, ballot: Ballot) -> None:
    version = get_version(context, ballot.subject_id)
    reviews.close_all(context, version.document_id)
    context.store.documents.mark_unread(version.document_id, version.edition + 1)


def on_final_result(context: Context, ballot: Ballot, outcome: Outcome) -> None:
    """The decision itself puts the version in force; the journal gets the hash of its file."""
    if outcome.verdict is Verdict.ADOPTED:
        version = get_version(context, ballot.subject_id)
        file = context.store.files.find(version.file, channel="")
        ids = {"document": version.document_id, "version": version.id, "ballot": ballot.id}
        context.audit("document adopted", **ids, sha256=file.sha256 if file else None)
