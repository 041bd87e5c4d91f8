"""Opening, closing and removing reviews; adding, answering and removing comments."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import TypeVar

from bot.features.documents import callbacks, forms
from bot.features.documents.models import Comment, Conclusion, DocumentVersion, Review
from bot.features.documents.views import version_title
from bot.framework.acting import ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.forms.questions import list_participants
from bot.framework.messages import MessageKind
from bot.framework.records import access, copies, editing, responses
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Audience, Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Text, screen
from bot.lib.refusal import Refusal

DEFAULT_WORKING_DAYS = 10
DEADLINE_TIME = time(23, 59)
DEADLINE_JOB = "notify of review deadline"
MAX_COMMENTS = 300
"""From one organisation in one review."""
MAX_DAILY_UPLOADS = 20
"""From one member, because a single worker reads everybody's files."""
ANSWER_NOTICE_DELAY = timedelta(hours=1)
"""Lets the drafter finish a series of answers."""
AS_COMMENT, AS_NO_COMMENTS = 1, 2

NEWS = MessageKind(
    "review news",
    before_send=lambda context, _person_id, subject: not access.is_cancelled(context, subject),
)

R = TypeVar("R")


def find(context: Context, review_id: int) -> Review | None:
    return context.store.reviews.find(review_id)


def get(context: Context, review_id: int) -> Review:
    review: Review = access.load(context, Subject("review", review_id))
    return review


def find_latest(context: Context, document_id: int) -> Review | None:
    """Return a document's open review or, failing that, its newest one."""
    versions = context.store.documents.list_versions(document_id)
    open_ones = [version for version in versions if version.is_in_review]
    return find(context, max((each.review_id or 0 for each in open_ones or versions), default=0))


def is_undecided(context: Context, review: Review) -> bool:
    version = context.store.documents.find_version(review.version_id)
    return bool(version and version.is_undecided and not review.cancel_reason)


def may_reopen(context: Context, review: Review) -> bool:
    versions = context.store.documents.list_versions(review.document_id)
    return is_undecided(context, review) and not any(each.is_on_ballot for each in versions)


def notify_organisation(
    context: Context, review: Review, organisation_id: int, text: Text, *, key: str, at: datetime
) -> None:
    """Send an organisation's people, except the user, one line about a review."""
    context.notify_all(
        context.store.copies.list_addressees(Audience([organisation_id])),
        screen(text, buttons=[Button(Text("record-open"), callbacks.ShowReview(review.id))]),
        kind=NEWS,
        key=key,
        about=review,
        exclude_id=context.actor_id,
        not_before=context.app.calendar.next_sending_time(at),
    )


def count_upload(request: Request) -> None:
    request.use_daily_quota("document upload", str(request.actor.id), MAX_DAILY_UPLOADS)


# Reviews


def list_asked_ids(context: Context, drafter_id: int | None) -> tuple[int, ...]:
    return tuple(id_ for id_ in list_participants(context) if id_ != drafter_id)


def default_due(context: Context) -> date:
    return context.app.calendar.add_working_days(context.today, DEFAULT_WORKING_DAYS)


def due_at(context: Context, review: Review) -> datetime:
    return datetime.combine(review.due, DEADLINE_TIME, context.app.zone)


def audience(context: Context, review: Review) -> Audience:
    """Those who are asked. Their contacts, and the drafter's people, are only informed."""
    by_organisation = context.store.listings.list_by_organisation()
    listings = [each for id_ in review.asked_ids for each in by_organisation.get(id_, ())]
    acting_ids = {listing.person_id for listing in listings if not listing.is_contact}
    drafters = context.store.copies.list_addressees(Audience([review.drafter_id or 0]))
    return Audience(
        review.asked_ids,
        person_ids=[each.person_id for each in drafters],
        informed_ids={listing.person_id for listing in listings} - acting_ids,
    )


def add(request: Request, version: DocumentVersion, answers: Answers) -> int:
    due = date.fromisoformat(answers[forms.DUE])
    review_id = request.store.reviews.add(version.id, answers[forms.REVIEW_NOTE], due)
    _open(request, get(request, review_id))
    request.store.documents.mark_unread(version.document_id, version.edition + 1)
    return review_id


def save_edit(request: Request, old: Review, answers: Answers) -> None:
    """A new deadline opens a closed review again, and asks those who have joined since."""
    new = replace(old, note=answers[forms.REVIEW_NOTE], due=date.fromisoformat(answers[forms.DUE]))
    if new.due == old.due:
        request.store.reviews.update(new)
    else:
        _open(request, new)


def _open(context: Context, review: Review) -> None:
    close_all(context, review.document_id, except_id=review.id)
    asked_ids = list_asked_ids(context, review.drafter_id)
    context.store.reviews.update(replace(review, asked_ids=asked_ids, is_closed=False))
    responses.ask(context, review, asked_ids, due_at(context, review))
    context.store.jobs.schedule(DEADLINE_JOB, str(review.id), due_at(context, review))


def close(context: Context, review: Review) -> None:
    """Stop asking, and take the buttons off the notices."""
    context.store.reviews.update(replace(review, is_closed=True))
    responses.stop_asking(context, review)
    context.audit("review closed", review=review.id)
    copies.update_copies(context, review)


def close_all(context: Context, document_id: int, *, except_id: int = 0) -> None:
    for version in context.store.documents.list_versions(document_id):
        if version.review_id and version.is_in_review and version.review_id != except_id:
            close(context, get(context, version.review_id))


def is_answered(context: Context, review: Review) -> bool:
    answered = (response.answered_at for response in responses.list_for(context, review))
    return bool(review.commenter_ids) or any(answered)


def remove(request: Request, review: Review, reason: str | None = None) -> None:
    """Delete a review or, given a reason, cancel it. Unless sent, its version is a draft again."""
    if reason:
        request.store.reviews.update(replace(review, cancel_reason=reason))
    else:
        request.store.reviews.delete(review.id)
    request.store.documents.mark_unread(review.document_id, review.edition + 1)


def find_response(context: Context, review: Review, organisation_id: int) -> Response | None:
    all_responses = responses.list_for(context, review)
    return next((each for each in all_responses if each.organisation_id == organisation_id), None)


def split_responses(context: Context, review: Review) -> tuple[list[str], list[str]]:
    """Return the names of the participants that have no comments, and of the silent ones."""
    given = {
        each.organisation_id for each in responses.list_for(context, review) if each.answered_at
    }
    names = list_participants(context)
    others = {id_: name for id_, name in names.items() if id_ not in review.commenter_ids}
    return (
        [name for id_, name in others.items() if id_ in given],
        [name for id_, name in others.items() if id_ in review.asked_ids and id_ not in given],
    )


def _mark_answered(request: Request, review: Review, acting_for: ActingFor, answer: Text) -> bool:
    """The organisation may have joined since, or the review may be closed."""
    ids, subject = [acting_for.organisation_id], Subject.of(review)
    request.store.responses.add_all(subject, ids, due_at(request, review))
    return responses.mark_answered(request, review, acting_for, answer)


def confirm_no_comments(request: Request, review: Review, acting_for: ActingFor) -> None:
    if acting_for.organisation_id in review.commenter_ids:
        raise Refusal("review-has-comments", name=acting_for.name)
    _mark_answered(request, review, acting_for, Text("review-no-comments"))


# Comments


def add_comment(
    request: Request, review: Review, acting_for: ActingFor, html: str, files: str
) -> int:
    """Store a comment as the organisation's response. A worker then reads its files."""
    organisation_id = acting_for.organisation_id
    existing = request.store.reviews.list_comments(review.id)
    if sum(each.organisation_id == organisation_id for each in existing) >= MAX_COMMENTS:
        raise Refusal("comment-too-many", limit=MAX_COMMENTS)
    if files:
        count_upload(request)
    comment = Comment(
        review_id=review.id,
        organisation_id=organisation_id,
        html=html,
        files=files,
        is_entered=acting_for.is_entered,
        is_read=not files,
    )
    comment_id = request.store.reviews.add_comment(comment)
    is_first = _mark_answered(request, review, acting_for, Text("record-name-comment"))
    if not is_first and acting_for.is_entered:
        text = Text.of("response-entered", name=acting_for.name, title=version_title(review))
        notify_organisation(
            request, review, organisation_id, text, key=f"entered:{comment_id}", at=request.now
        )
    return comment_id


def save_comment(request: Request, old: Comment, answers: Answers) -> None:
    """With other files, the unanswered remarks of the old ones go and the new ones are read."""
    new = replace(old, html=answers[forms.TEXT], files=answers[forms.FILES])
    if not (new.html or new.files or new.quotation):
        raise Refusal("comment-is-empty")
    if new.files != old.files:
        count_upload(request)
        for remark in request.store.reviews.list_remarks(old.id):
            if not remark.conclusion:
                editing.delete_record(request, remark)
        new = replace(new, is_read=not new.files, is_cut=False)
    request.store.reviews.update_comment(new)


def delete_comment(request: Request, comment: Comment) -> None:
    """Delete it with the remarks of its files. Without comments, an answer is awaited again."""
    for remark in request.store.reviews.list_remarks(comment.id):
        editing.delete_record(request, remark)
    request.store.reviews.delete_comment(comment.id)
    review, organisation_id = get(request, comment.review_id), comment.organisation_id
    if organisation_id not in review.commenter_ids:
        request.store.responses.clear(Subject.of(review), [organisation_id])
        if not review.is_open:
            responses.stop_asking(request, review)
    if not (comment.source_id or request.may_act_for(organisation_id)):
        text = Text.of("comment-was-deleted", title=version_title(review))
        notify_organisation(
            request, review, organisation_id, text, key=f"deleted:{comment.id}", at=request.now
        )


def answer(request: Request, comment: Comment, conclusion: Conclusion, explanation: str) -> None:
    """Store the drafter's answer. An organisation hears of all those of one day in one message."""
    revision = comment.revision + 1
    answered = replace(comment, conclusion=conclusion, explanation=explanation, revision=revision)
    request.store.reviews.update_comment(answered)
    request.audit("comment answered", comment=comment.id, conclusion=conclusion)
    review, at = get(request, comment.review_id), request.now + ANSWER_NOTICE_DELAY
    day = request.app.calendar.next_sending_time(at).astimezone(request.app.zone).date()
    text = Text.of("comment-was-answered", title=version_title(review))
    notify_organisation(
        request, review, comment.organisation_id, text, key=f"answered:{day}", at=at
    )


def filing(find_review: Callable[[Context, R], Review | None]) -> Filing[R]:
    """Return how a reply about a record is filed in its review, even a closed or overdue one."""

    def options(context: Context, record: R) -> dict[int, Text]:
        review = find_review(context, record)
        if review is None or not is_undecided(context, review):
            return {}
        return {AS_COMMENT: Text("record-name-comment"), AS_NO_COMMENTS: Text("review-no-comments")}

    def file(
        request: Request, record: R, acting_for: ActingFor, reply: Reply, number: int
    ) -> Subject | None:
        review = find_review(request, record)
        if review is None or number not in options(request, record):
            raise Refusal("review-is-closed")
        if number == AS_NO_COMMENTS:
            confirm_no_comments(request, review, acting_for)
            return None
        response = find_response(request, review, acting_for.organisation_id)
        own_at = response.answered_at if response and not response.is_entered else None
        has_comments = acting_for.organisation_id in review.commenter_ids
        if own_at and own_at > reply.sent_at and not has_comments:
            raise Refusal("filing-answered-since")
        comment_id = add_comment(request, review, acting_for, reply.html, " ".join(reply.files))
        editing.created(request, request.app.features.record_types["comment"], comment_id)
        return Subject("comment", comment_id)

    def list_chosen(context: Context, record: R, organisation_id: int) -> list[int]:
        review = find_review(context, record)
        return [AS_COMMENT] if review and organisation_id in review.commenter_ids else []

    return Filing(options, file, list_chosen, find_request=find_review)
