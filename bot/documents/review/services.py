"""Notices, reminders and closing of review rounds, and previews of returned files."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from bot.documents import callbacks
from bot.documents.library import rules as library_rules
from bot.documents.library.rules import DocumentStatus, DocumentUpload, Reading, UploadState
from bot.documents.library.services import list_owner_people, notify_sender
from bot.documents.library.views import version_heading
from bot.documents.review import rules, views
from bot.documents.review.rules import Comment, CommentContent, Response, ResponseState, Review
from bot.documents.word.rules import Readability
from bot.people.models import Listing
from bot.people.non_responders.views import response_source_text
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.pending_responses import (
    PendingResponse,
    PendingResponseList,
    RecordedResponse,
    Reminders,
)
from bot.ui.request import Context, JobContext, Notification, Request
from bot.ui.screen import Button, Row, Screen, Table, Text, screen

CLOSING_JOB = "document review closing"
REMINDER_JOB = "document review reminder"
REQUEST_MESSAGE = "document review request"
"""The notice, a reminder or a new deadline. Key: "<review>:<organisation>:<due>:<day sent>"."""
OPENED_MESSAGE = "document review opened"
CLOSED_MESSAGE = "document review closed"
WITHDRAWN_MESSAGE = "comments withdrawn"
ANSWER_MESSAGE = "comment answered"
"""Its key is "<comment>:<revision>"."""


def get_open_review(context: Context, review_id: int) -> Review:
    review = context.store.document_reviews.get(review_id)
    if not review.is_open_on(context.today):
        raise Refusal("round-closed")
    return review


def get_response(context: Context, review_id: int, organisation_id: int) -> Response:
    """Return where an organisation stands; raise Refusal if the round does not ask it."""
    response = context.store.document_reviews.find_response(review_id, organisation_id)
    if response is None:
        raise Refusal("round-not-asked")
    return response


def list_open_requests(
    context: Context, organisation_ids: Collection[int]
) -> list[tuple[Review, Response]]:
    """Return each open round that asks one of these organisations, with that one's response."""
    reviews = context.store.document_reviews.list_open(context.today)
    return list_requests(context, reviews, organisation_ids)


def list_requests(
    context: Context, reviews: Sequence[Review], ids: Collection[int]
) -> list[tuple[Review, Response]]:
    return [
        (review, response)
        for review in reviews
        for response in context.store.document_reviews.list_responses_of(review.id, ids)
    ]


def _list_own_requests(context: Context, person_id: int) -> list[tuple[Review, Response]]:
    return list_open_requests(context, context.store.organisations.list_acting_ids(person_id))


def request_time(context: Context, review: Review) -> datetime:
    return rules.request_time(review.due, context.now, context.app.calendar)


def schedule_jobs(context: Context, review: Review) -> None:
    """Schedule or move the closing and the next reminder."""
    jobs, key, zone = context.store.jobs, str(review.id), context.app.zone
    jobs.schedule(CLOSING_JOB, key, rules.closing_time(review.due, zone))
    asked_at = request_time(context, review)
    if remind_at := rules.next_reminder_time(review.due, asked_at, context.app.calendar):
        jobs.schedule(REMINDER_JOB, key, remind_at)
    else:
        jobs.cancel(REMINDER_JOB, key, context.now)


def _build_requests(context: Context, review: Review, heading: str) -> list[tuple[Listing, Screen]]:
    """Return a message with the file for everybody listed for an organisation yet to answer."""
    responses = context.store.document_reviews.list_responses(review.id)
    version = context.store.documents.get_version(review.version_id)
    has_changes = any(  # the comparison must not quote a private draft
        each.edition == version.compared_edition and each.status is not DocumentStatus.DRAFT
        for each in context.store.documents.list_versions(review.document_id)
    )
    notices = {
        response.organisation_id: views.request_notice(
            heading, review, version, response, has_changes=has_changes
        )
        for response in responses
        if response.is_missing
    }
    people = context.store.listings.list_by_organisation()
    return [
        (person, context.adapt_to_role(person, notice))
        for organisation_id, notice in notices.items()
        for person in people.get(organisation_id, ())
    ]


def send_requests(context: Context, review: Review, heading: str) -> None:
    """Ask those who have not answered; `heading` is the locale key of the first line."""
    send_at = request_time(context, review)
    context.notify_each(
        Notification(
            person,
            notice,
            kind=REQUEST_MESSAGE,
            key=f"{review.id}:{person.organisation_id}:{review.due}:{context.today}",
            not_before=send_at,
        )
        for person, notice in _build_requests(context, review, heading)
    )


def is_request_current(context: Context, person_id: int, key: str) -> bool:
    review_id, organisation_id, due, _ = key.split(":")
    return any(
        review.id == int(review_id)
        and review.due.isoformat() == due
        and response.organisation_id == int(organisation_id)
        for review, response in _list_unanswered_requests(context, person_id)
    )


def _list_unanswered_requests(context: Context, person_id: int) -> list[tuple[Review, Response]]:
    listed_ids = context.store.organisations.list_ids_for_person(person_id)
    requests = list_open_requests(context, listed_ids)
    return [(review, response) for review, response in requests if response.is_missing]


def remind(job: JobContext) -> None:
    review = job.store.document_reviews.get(int(job.key))
    if review.is_open_on(job.today):
        send_requests(job, review, "round-reminder")
        schedule_jobs(job, review)


def close_at_deadline(job: JobContext) -> None:
    close(job, int(job.key))


def close(context: Context, review_id: int) -> None:
    """Stop taking comments, once, and tell the owner."""
    reviews = context.store.document_reviews
    if not reviews.close(review_id, context.now):
        return
    entry_hash, review = context.audit(CLOSED_MESSAGE, review=review_id), reviews.get(review_id)
    context.notify_all(
        list_owner_people(context, review.owner_id),
        views.closed_notice(review, reviews.list_responses(review_id)),
        kind=CLOSED_MESSAGE,
        key=f"{review_id}:{entry_hash}",
        exclude_id=context.actor_id,
    )


def close_decided(context: Context) -> None:
    """Close the rounds on versions that have been adopted or superseded."""
    for review in context.store.document_reviews.list_open(context.today):
        if not context.store.documents.get_version(review.version_id).is_undecided:
            close(context, review.id)


def is_closed(context: Context, _person_id: int, key: str) -> bool:
    return context.store.document_reviews.get(id_from_key(key)).closed_at is not None


def is_open(context: Context, person_id: int, key: str) -> bool:
    return not is_closed(context, person_id, key)


def list_pending(context: Context, review_id: int) -> PendingResponseList:
    """List who has not answered. While the round is open, staff may enter "no comments"."""
    review, no_comments = context.store.document_reviews.get(review_id), Text("round-no-comments")
    pending = [
        PendingResponse(
            response.organisation_id,
            response.organisation_id,
            None,
            manual_response=None if response.is_missing else no_comments,
        )
        for response in context.store.document_reviews.list_responses(review_id)
        if response.is_missing or response.source
    ]
    options = {ResponseState.NO_COMMENTS.value: no_comments}
    return PendingResponseList(
        views.review_title(review),
        views.review_button(review.id).as_back(),
        pending,
        options if review.is_open_on(context.today) else {},
    )


def build_reminders(context: Context, review_id: int) -> Reminders:
    review = context.store.document_reviews.get(review_id)
    is_open_today = review.is_open_on(context.today)
    return _build_requests(context, review, "round-reminder") if is_open_today else []


def is_pending_for(context: Context, review_id: int, person_id: int) -> bool:
    return any(each.id == review_id for each, _ in _list_unanswered_requests(context, person_id))


def record_no_comments(
    request: Request, review_id: int, organisation_id: int, _answer: str, source: str
) -> RecordedResponse:
    review = get_open_review(request, review_id)
    request.store.document_reviews.save_no_comments(review.id, organisation_id, source)
    text = Text.of(
        "round-recorded", document=views.review_title(review), source=response_source_text(source)
    )
    notice = screen(text, buttons=[views.response_button(review, organisation_id)])
    return RecordedResponse(organisation_id, notice)


def can_withdraw(request: Request, comment: Comment) -> bool:
    return request.actor.is_organiser or request.may_act_for(comment.organisation_id)


def is_answer_current(context: Context, person_id: int, key: str) -> bool:
    comment = context.store.document_reviews.get_comment(id_from_key(key))
    is_latest = key == f"{comment.id}:{comment.revision}"
    return is_latest and context.is_listed_for(person_id, comment.organisation_id)


def combine_answers(context: Context, _person_id: int, keys: Sequence[str]) -> Screen:
    """Replace the queued messages about single answers with one that counts them."""
    reviews = context.store.document_reviews
    comments = [reviews.get_comment(id_from_key(key)) for key in keys]
    rounds = {review_id: reviews.get(review_id) for review_id in {c.review_id for c in comments}}
    return views.answers_notice(comments, rounds)


def save_returned_file(context: Context, upload: DocumentUpload, reading: Reading) -> None:
    """Keep what was read from a returned file, and send its sender the preview."""
    uploads, readability = context.store.document_uploads, reading.content.readability
    if readability.value in library_rules.FAILED_STATES:
        is_saved = uploads.advance(upload, UploadState(readability.value))
    else:
        is_saved = uploads.advance(upload, UploadState.READ, reading.content)
    if is_saved:
        notify_sender(context, upload, returned_file_screen(context, uploads.get(upload.id)))


def returned_file_screen(context: Context, upload: DocumentUpload) -> Screen:
    """Show a file's state or preview. If its headings fit several rounds or none, ask which."""
    requests = [
        (review, response)
        for review, response in _list_own_requests(context, upload.sent_by)
        if upload.review_id is None
        or (upload.review_id, upload.organisation_id) == (review.id, response.organisation_id)
    ]
    if upload.state is UploadState.READ:
        likely = [each for each in requests if _resembles(context, upload, each[0])] or requests
        if len(likely) == 1:
            return preview_screen(context, upload, *likely[0])
    return views.returned_file_screen(upload, requests)


def _resembles(context: Context, upload: DocumentUpload, review: Review) -> bool:
    sent = context.store.documents.get_content(review.version_id)
    return rules.resembles(library_rules.content_from_json(upload.content), sent)


def preview_screen(
    context: Context, upload: DocumentUpload, review: Review, response: Response
) -> Screen:
    """Show what a file would add, with a warning if it does not look like the text sent out."""
    ids, name = (review.id, response.organisation_id), response.name
    content = library_rules.content_from_json(upload.content)
    remarks = list_new_remarks(context, upload, review, response.organisation_id)
    known = len(content.remarks) - len(remarks)
    if not has_room(context, *ids, len(remarks) + bool(upload.note)):
        summary, remarks = Text.of("returned-too-many", limit=rules.MAX_COMMENTS, name=name), []
    elif remarks:
        summary = Text.of("returned-found", count=len(remarks), name=name)
    else:
        is_read = content.readability is Readability.READ
        summary = Text.of("returned-no-remarks" if is_read else "returned-unread", name=name)
    label = Text("returned-submit" if remarks else "returned-submit-file")
    submit = Button(label, callbacks.SubmitReturnedFile(*ids, upload.id))
    discard, is_similar = views.discard_button(upload), _resembles(context, upload, review)
    file_name = context.store.files.get_name(upload.reference)
    shortened = sum(remark.is_shortened for remark in remarks)
    warning = Text.of("returned-shortened", count=shortened, limit=rules.MAX_COMMENT_CHARS)
    return screen(
        version_heading(review.title, review.edition),
        Text.of("returned-name" if is_similar else "returned-other-text", file=file_name),
        summary,
        warning if shortened else None,
        Text.of("returned-known", count=known) if known else None,
        Text.of("returned-note", text=upload.note) if upload.note else None,
        Table(remarks, lambda each: Row(views.section_text(each), [views.excerpt_text(each)])),
        buttons=[submit.as_primary(), discard] if is_similar else [discard.as_primary(), submit],
        source=callbacks.PreviewReturnedFile(*ids, upload.id),
    )


def has_room(context: Context, review_id: int, organisation_id: int, count: int) -> bool:
    """Whether the organisation may add `count` more comments in this round."""
    submitted = context.store.document_reviews.list_comments(review_id, organisation_id)
    return len(submitted) + count <= rules.MAX_COMMENTS


def list_new_remarks(
    context: Context, upload: DocumentUpload, review: Review, organisation_id: int
) -> list[CommentContent]:
    """Return a returned file's remarks, except the owner's and those submitted in this round."""
    documents, reviews = context.store.documents, context.store.document_reviews
    sent = [
        documents.get_content(version.id)
        for version in documents.list_versions(review.document_id)
        if version.status is not DocumentStatus.DRAFT and version.edition <= review.edition
    ]
    return rules.new_comments(
        library_rules.content_from_json(upload.content),
        documents.get_content(review.version_id).sections,
        sent=sent,
        submitted=[each.content for each in reviews.list_comments(review.id, organisation_id)],
    )
