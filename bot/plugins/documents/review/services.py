"""Opening, closing and removing reviews; adding, answering and removing comments."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime, time
from typing import TypeVar

from bot.features.people.organisations.rules import name_sort_key
from bot.features.people.reachability import list_contact_only_ids
from bot.framework.acting import ActingFor
from bot.framework.forms.draft import Answers
from bot.framework.forms.questions import list_participants
from bot.framework.messages import MessageKind
from bot.framework.records import access, authorship, copies, editing, responses
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import CORRECTION_WINDOW, Audience, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    Marker,
    Text,
    screen,
)
from bot.lib.refusal import Refusal, require_target
from bot.plugins.documents import callbacks, forms
from bot.plugins.documents.models import Comment, Conclusion, DocumentVersion, Review
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.plugins.documents.views import version_title

DEFAULT_WORKING_DAYS = 10
DEADLINE_TIME = time(23, 59)
DEADLINE_JOB = "notify of review deadline"
MAX_COMMENTS = 300
"""The most comments from one organisation in one review."""
MAX_DAILY_UPLOADS = 20
"""The most uploads by one member in a day."""

# The options under which staff can file a reply from the inbox.
AS_COMMENT = 1
AS_NO_COMMENTS = 2

R = TypeVar("R")


def _is_not_cancelled(context: Context, _person_id: int, subject: Subject) -> bool:
    return not access.is_cancelled(context, subject)


NEWS = MessageKind("review news", before_send=_is_not_cancelled)


def find(context: Context, review_id: int) -> Review | None:
    return context.store.use(ReviewRepository).find(review_id)


def get(context: Context, review_id: int) -> Review:
    review: Review = access.load(context, Subject("review", review_id))
    return review


def find_for_version(context: Context, version: DocumentVersion) -> Review | None:
    """Return the review of a version, unless it has none or that is cancelled."""
    if version.review_id is None:
        return None
    return find(context, version.review_id)


def find_latest(context: Context, document_id: int) -> Review | None:
    """Return a document's open review or, failing that, its newest one."""
    versions = context.store.use(DocumentRepository).list_versions(document_id)
    in_review = [version for version in versions if version.is_in_review]
    candidates = in_review or versions
    review_ids = [version.review_id for version in candidates if version.review_id is not None]
    if not review_ids:
        return None
    return find(context, max(review_ids))


def is_undecided(context: Context, review: Review) -> bool:
    """Return whether the review is not cancelled, and its version can still be adopted."""
    version = require_target(context.store.use(DocumentRepository).find_version(review.version_id))
    return version.is_undecided and not review.cancel_reason


def may_reopen(context: Context, review: Review) -> bool:
    versions = context.store.use(DocumentRepository).list_versions(review.document_id)
    return is_undecided(context, review) and not any(version.is_on_ballot for version in versions)


def notify_organisation(
    context: Context, review: Review, organisation_id: int, text: Text, *, key: str
) -> None:
    """Send an organisation's people, except the user, one line about a review."""
    buttons = [
        Button(Text("review-all-comments"), callbacks.ShowComments(review.id)).chat_only(),
        Button(Text("record-open"), callbacks.ShowReview(review.id)).not_in_chat(),
    ]
    notice = screen(text, buttons=buttons).marked(Marker.DOCUMENT)
    context.notify_all(
        context.store.copies.list_addressees(Audience([organisation_id])),
        notice.titled_for_email(version_title(review), kind=Text("record-name-review")),
        kind=NEWS,
        key=key,
        about=review,
        exclude_id=context.actor_id,
    )


def count_upload(request: Request) -> None:
    """Count an upload against the user's daily limit; raise Refusal if that is reached."""
    request.use_daily_quota("document upload", str(request.actor.id), MAX_DAILY_UPLOADS)


# Reviews


def list_asked_ids(context: Context, drafter_id: int | None) -> tuple[int, ...]:
    """Return the organisations that a review asks: all participants except the drafter."""
    participant_ids = list_participants(context)
    return tuple(
        participant_id for participant_id in participant_ids if participant_id != drafter_id
    )


def default_due(context: Context, document_id: int | None) -> date:
    """Return the usual deadline. A corrected version keeps that of the review which it replaces."""
    running = find_latest(context, document_id) if document_id else None
    if running and running.is_open and running.due > context.today:
        return running.due
    return context.app.calendar.add_working_days(context.today, DEFAULT_WORKING_DAYS)


def due_at(context: Context, review: Review) -> datetime:
    return datetime.combine(review.due, DEADLINE_TIME, context.app.zone)


def audience(context: Context, review: Review) -> Audience:
    """Return who gets the notice of a review.

    The representatives of the asked organisations get it with the buttons. Their contacts and the
    drafter's people are only informed.
    """
    drafter_person_ids = []
    if review.drafter_id is not None:
        addressees = context.store.copies.list_addressees(Audience([review.drafter_id]))
        drafter_person_ids = [addressee.person_id for addressee in addressees]
    return Audience(
        review.asked_ids,
        person_ids=drafter_person_ids,
        informed_ids=list_contact_only_ids(context, review.asked_ids),
    )


def add(request: Request, version: DocumentVersion, answers: Answers) -> int:
    """Open a review of a version, close any other of its document, and return the new id."""
    due = date.fromisoformat(answers[forms.DUE])
    review_id = request.store.use(ReviewRepository).add(version.id, answers[forms.REVIEW_NOTE], due)
    _open(request, get(request, review_id))
    request.redraw_cards(version, only_pages=True)
    return review_id


def save_edit(request: Request, old: Review, answers: Answers) -> None:
    """Save an edit. A new deadline reopens the review, and asks those who have joined since."""
    new = replace(old, note=answers[forms.REVIEW_NOTE], due=date.fromisoformat(answers[forms.DUE]))
    if new.due == old.due:
        request.store.use(ReviewRepository).update(new)
    else:
        _open(request, new)


def _open(context: Context, review: Review) -> None:
    close_all(context, review.document_id, except_id=review.id)
    asked_ids = list_asked_ids(context, review.drafter_id)
    repository = context.store.use(ReviewRepository)
    repository.update(replace(review, asked_ids=asked_ids, is_closed=False))
    responses.ask(context, review, asked_ids, due_at(context, review))
    context.store.jobs.schedule(
        DEADLINE_JOB, str(review.id), due_at(context, review), is_automatic=True
    )


def close(context: Context, review: Review) -> None:
    """Stop asking, and take the buttons off the notices."""
    participants = list_participants(context)
    asked_ids = tuple(each for each in review.asked_ids if each in participants)
    context.store.use(ReviewRepository).update(replace(review, asked_ids=asked_ids, is_closed=True))
    responses.stop_asking(context, review)
    context.audit("review closed", review=review.id)
    copies.update_copies(context, review)


def close_all(context: Context, document_id: int, *, except_id: int | None = None) -> None:
    for version in context.store.use(DocumentRepository).list_versions(document_id):
        if version.review_id and version.is_in_review and version.review_id != except_id:
            close(context, get(context, version.review_id))


def is_answered(context: Context, review: Review) -> bool:
    """Return whether any organisation has commented, or said that it has no comments."""
    if review.commenter_ids:
        return True
    return bool(responses.load_answered(context, review))


def remove(request: Request, review: Review, reason: str | None = None) -> None:
    """Delete a review or, given a reason, cancel it. Unless sent, its version is a draft again."""
    repository = request.store.use(ReviewRepository)
    if reason:
        repository.update(replace(review, cancel_reason=reason))
        redraw_comments(request, review.id)
    else:
        repository.delete(review.id)


def split_responses(context: Context, review: Review) -> tuple[list[str], list[str]]:
    """Return the names of the organisations that have no comments, and of the silent ones.

    An open review no longer awaits one that has left. A closed one counts all whom it awaited then.
    """
    answered_ids = set(context.store.use(ReviewRepository).list_respondent_ids(review.id))
    awaited_ids = set(review.asked_ids) - answered_ids
    if review.is_open:
        awaited_ids.intersection_update(list_participants(context))
    ids = (answered_ids | awaited_ids).difference(review.commenter_ids)
    agreeing = []
    silent = []
    for organisation in context.store.organisations.get_many(ids).values():
        if organisation.id in answered_ids:
            agreeing.append(organisation.name)
        else:
            silent.append(organisation.name)
    return sorted(agreeing, key=name_sort_key), sorted(silent, key=name_sort_key)


def list_entered_agreeing(context: Context, review: Review) -> list[str]:
    """Return the names of the organisations for which staff entered "no comments"."""
    answered = responses.load_answered(context, review)
    ids = {id_ for id_, response in answered.items() if response.is_entered}
    organisations = context.store.organisations.get_many(ids.difference(review.commenter_ids))
    return sorted((each.name for each in organisations.values()), key=name_sort_key)


def _mark_answered(request: Request, review: Review, acting_for: ActingFor, answer: Text) -> bool:
    """Record an organisation's response, and return False if it was on record already.

    The row for the response is added if it is missing: the organisation may have joined since the
    review opened, or the review may be closed.
    """
    request.store.responses.add_all(
        Subject.of(review), [acting_for.organisation_id], due_at(request, review)
    )
    return responses.mark_answered(request, review, acting_for, answer)


def check_has_no_comments(review: Review, acting_for: ActingFor) -> None:
    if acting_for.organisation_id in review.commenter_ids:
        raise Refusal("review-has-comments", name=acting_for.name)


def confirm_no_comments(request: Request, review: Review, acting_for: ActingFor) -> None:
    check_has_no_comments(review, acting_for)
    _mark_answered(request, review, acting_for, Text("review-no-comments"))


# Comments


def redraw_comments(context: Context, review_id: int) -> None:
    comments = context.store.use(ReviewRepository).list_comments(review_id)
    context.store.cards.mark_stale_many("comment", [each.id for each in comments], context.now)


def select_unanswered(comments: list[Comment]) -> list[Comment]:
    return [comment for comment in comments if not comment.conclusion]


def count_unanswered(context: Context, review_id: int) -> int:
    comments = context.store.use(ReviewRepository).list_comments(review_id)
    return len(select_unanswered(comments))


def add_comment(
    request: Request, review: Review, acting_for: ActingFor, html: str, files: str
) -> int:
    """Store a comment as the organisation's response."""
    organisation_id = acting_for.organisation_id
    repository = request.store.use(ReviewRepository)
    existing = repository.list_comments(review.id)
    if sum(comment.organisation_id == organisation_id for comment in existing) >= MAX_COMMENTS:
        raise Refusal("comment-too-many", limit=MAX_COMMENTS)
    if files:
        count_upload(request)
    comment = Comment(
        review_id=review.id,
        organisation_id=organisation_id,
        html=html,
        files=files,
        is_entered=acting_for.is_entered,
    )
    comment_id = repository.add_comment(comment)
    is_first = _mark_answered(request, review, acting_for, Text("record-name-comment"))
    if not is_first and acting_for.is_entered:
        text = Text.of("response-entered", name=acting_for.name, title=version_title(review))
        notify_organisation(request, review, organisation_id, text, key=f"entered:{comment_id}")
    return comment_id


def save_comment(request: Request, old: Comment, answers: Answers) -> None:
    """Save an edited comment. The organisation is told if staff have changed their entry."""
    is_entered = not request.may_act_for(old.organisation_id)
    new = replace(old, html=answers[forms.TEXT], files=answers[forms.FILES], is_entered=is_entered)
    if not (new.html or new.files):
        raise Refusal("comment-is-empty")
    if new.files != old.files:
        count_upload(request)
    request.store.use(ReviewRepository).update_comment(new)
    if is_entered:
        review = get(request, old.review_id)
        organisation = Audience([old.organisation_id])
        authorship.tell_author(request, organisation, Text("comment-entry-changed"), review)


def delete_comment(request: Request, comment: Comment) -> None:
    """Delete a comment.

    If it was the organisation's last comment, its response is awaited again. The organisation is
    told if staff deleted something that it had sent.
    """
    request.store.use(ReviewRepository).delete_comment(comment.id)
    review = get(request, comment.review_id)
    organisation_id = comment.organisation_id
    if organisation_id not in review.commenter_ids:
        request.store.responses.clear(Subject.of(review), [organisation_id])
        request.redraw_answers(review, [organisation_id])
        if not review.is_open:
            responses.stop_asking(request, review)
    if not authorship.is_own(request, comment):
        text = Text.of("comment-was-deleted", title=version_title(review))
        notify_organisation(request, review, organisation_id, text, key=f"deleted:{comment.id}")


def answer(request: Request, comment: Comment, conclusion: Conclusion, explanation: str) -> None:
    """Store the drafter's answer, and tell the organisation at most once in each ten minutes."""
    revision = comment.revision + 1
    answered = replace(comment, conclusion=conclusion, explanation=explanation, revision=revision)
    request.store.use(ReviewRepository).update_comment(answered)
    request.audit("comment answered", comment=comment.id, conclusion=conclusion)
    request.redraw_cards(comment)
    review = get(request, comment.review_id)
    period = request.now.timestamp() // CORRECTION_WINDOW.total_seconds()
    text = Text.of("comment-was-answered", title=version_title(review))
    notify_organisation(request, review, comment.organisation_id, text, key=f"answered:{period}")


def filing(find_review: Callable[[Context, R], Review | None]) -> Filing[R]:
    """Return how a reply about a record is filed in its review, even a closed or overdue one."""

    def options(context: Context, record: R) -> dict[int, Text]:
        review = find_review(context, record)
        if review is None or not is_undecided(context, review):
            return {}
        return {AS_COMMENT: Text("record-name-comment"), AS_NO_COMMENTS: Text("review-no-comments")}

    def file_reply(
        request: Request, record: R, acting_for: ActingFor, reply: Reply, number: int
    ) -> Subject | None:
        review = find_review(request, record)
        if review is None or number not in options(request, record):
            raise Refusal("review-is-closed")
        if number == AS_NO_COMMENTS:
            confirm_no_comments(request, review, acting_for)
            return None
        return _file_as_comment(request, review, acting_for, reply)

    def list_chosen(context: Context, record: R, organisation_id: int) -> list[int]:
        review = find_review(context, record)
        if review is not None and organisation_id in review.commenter_ids:
            return [AS_COMMENT]
        return []

    return Filing(options, file_reply, list_chosen, find_request=find_review)


def _file_as_comment(
    request: Request, review: Review, acting_for: ActingFor, reply: Reply
) -> Subject:
    """Copy a reply into a comment, unless the organisation itself has since said "no comments"."""
    response = responses.find_response(request, review, acting_for.organisation_id)
    has_answered_since = response is not None and response.is_own_after(reply.sent_at)
    if has_answered_since and acting_for.organisation_id not in review.commenter_ids:
        raise Refusal("filing-answered-since")
    comment_id = add_comment(request, review, acting_for, reply.html, " ".join(reply.files))
    editing.created(request, request.app.features.record_types["comment"], comment_id)
    return Subject("comment", comment_id)
