"""The routes and record types of reviews and comments. A version's own route opens a review."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.features.documents import callbacks, forms, policies
from bot.features.documents.models import Comment, Conclusion, Review
from bot.features.documents.review import services, views
from bot.features.documents.views import cancellation, drafter_name, version_title
from bot.framework.acting import Acting, ActingFor
from bot.framework.feature import Feature, Task
from bot.framework.forms.engine import Answers, QuestionNeededError
from bot.framework.permissions import Permission
from bot.framework.records import responses
from bot.framework.records.callbacks import GetGeneratedFile
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, LazyFile, Progress, Screen, Text
from bot.lib.refusal import Refusal


def _table_file(request: Request, review: Review) -> LazyFile:
    if review.cancel_reason and not request.actor.is_organiser:
        raise Refusal("record-is-cancelled")
    agreeing, silent = services.split_responses(request, review)
    others = {"review-table-no-comments": agreeing, "review-table-silent": silent}
    return views.table_file(request, review, request.store.reviews.list_comments(review.id), others)


REVIEW = RecordType[Review](
    model=Review,
    load=services.find,
    policy=policies.REVIEW_POLICY,
    title=views.title,
    show=callbacks.ShowReview,
    show_list=callbacks.ShowDocuments(),
    show_parent=lambda review: callbacks.ShowDocument(review.document_id),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.REVIEW_FORM,
        to_answers=lambda review: {
            forms.DUE: review.due.isoformat(),
            forms.REVIEW_NOTE: review.note,
        },
        editable=lambda request, review: (
            [forms.DUE, forms.REVIEW_NOTE]
            if services.may_reopen(request, review)
            else [forms.REVIEW_NOTE]
        ),
        save=services.save_edit,
    ),
    removal=Removal(
        delete=services.remove,
        is_relied_on=services.is_answered,
        cancel=services.remove,
    ),
    messages=Messages(audience=services.audience, notice=views.notice),
    responding=Responding(
        entry_button=views.entry_button, filing=services.filing(lambda _context, review: review)
    ),
    files=lambda review: [] if review.cancel_reason else review.file.split(),
    downloads={"table": _table_file},
)

COMMENT = RecordType[Comment](
    model=Comment,
    load=lambda context, comment_id: context.store.reviews.find_comment(comment_id),
    policy=policies.COMMENT_POLICY,
    title=views.excerpt,
    show=callbacks.ShowComment,
    show_list=callbacks.ShowDocuments(),
    show_parent=lambda comment: callbacks.ShowReview(comment.review_id),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.COMMENT_FORM,
        to_answers=lambda comment: {forms.TEXT: comment.html, forms.FILES: comment.files},
        editable=lambda _request, comment: (
            [forms.TEXT] if comment.source_id else [forms.TEXT, forms.FILES]
        ),
        save=services.save_comment,
    ),
    removal=Removal(delete=services.delete_comment),
    files=lambda comment: comment.files.split(),
)


def list_answering_ids(context: Context, review: Review) -> Collection[int]:
    """Return the organisations that may respond; refuse once the review is over."""
    if not review.is_open:
        raise Refusal("record-is-cancelled" if review.cancel_reason else "review-is-closed")
    return services.list_asked_ids(context, review.drafter_id)


_ASKED = Acting(among=list_answering_ids)

routes = Routes(Permission.READ, section=callbacks.ShowDocuments)


@routes.page(callbacks.ShowReview, path="/reviews/{}", allows_email_link=True)
def show_review(request: Request, review: Review) -> Screen:
    is_staff = request.actor.is_organiser
    if review.cancel_reason and not is_staff:
        return card(request, review, cancellation(review.cancel_reason))
    comments = request.store.reviews.list_comments(review.id)
    unanswered = [comment for comment in comments if not comment.conclusion]
    agreeing, silent = services.split_responses(request, review)
    done = len(agreeing) + len(review.commenter_ids)
    total = done + len(silent)
    progress = Text.of("review-progress", done=done, total=total, none=len(agreeing))
    facts = {
        f"label-{forms.DUE}": review.due,
        f"label-{forms.DRAFTER}": drafter_name(review),
        f"label-{forms.REVIEW_NOTE}": review.note or None,
    }
    answer = None
    if unanswered and _may_answer(request, review):
        answer = Button(Text("review-answer"), callbacks.ShowComment(unanswered[0].id)).as_primary()
    close = Button(Text("review-close"), callbacks.CloseReview(review.id))
    return card(
        request,
        review,
        cancellation(review.cancel_reason),
        Text("review-is-over") if review.is_closed else None,
        Facts(facts),
        Progress(progress, done, total),
        Text.of("review-counts", total=len(comments), unanswered=len(unanswered)),
        views.comments_table(comments),
        buttons=[
            answer,
            *(
                _response_buttons(request, review, has_silent=bool(silent))
                if review.is_open
                else ()
            ),
            Button(Text("review-table"), GetGeneratedFile.of(review, "table")),
            close if is_staff and review.is_open else None,
        ],
        has_progress=review.is_open,
    )


def _response_buttons(request: Request, review: Review, *, has_silent: bool) -> Sequence[Button]:
    """Staff enter "no comments" for others in the call list."""
    own_ids = {*request.list_acting_ids()} - {review.drafter_id}
    write = views.write_button(review)
    if not own_ids:
        return [write] if request.actor.is_organiser else []
    is_awaited = has_silent and responses.is_awaited_from(request, request.actor.id, review)
    buttons = [write, views.no_comments_button(review)] if is_awaited else [write]
    return [button.as_option() for button in buttons]


def _may_answer(request: Request, review: Review) -> bool:
    return not review.cancel_reason and policies.is_drafter(request, review.drafter_id)


@routes.button(callbacks.CloseReview, permission=Permission.MANAGE, refresh=show_review)
def close_review(request: Request, review: Review) -> Screen:
    if review.is_open:
        services.close(request, review)
    return show_review(request, services.get(request, review.id)).prepend(Text("review-closed"))


@routes.job(services.DEADLINE_JOB)
def notify_drafter(job: JobContext) -> None:
    """Staff, who have the same task, get no message."""
    review = services.find(job, int(job.key))
    comments = job.store.reviews.list_comments(int(job.key))
    unanswered = sum(not comment.conclusion for comment in comments)
    if review and review.drafter_id and unanswered:
        text = Text.of("review-deadline-passed", title=version_title(review), count=unanswered)
        services.notify_organisation(
            job, review, review.drafter_id, text, key=f"due:{review.due}", at=job.now
        )


@routes.button(
    callbacks.ConfirmNoComments, permission=Permission.REPRESENT, refresh=show_review, acting=_ASKED
)
def confirm_no_comments(request: Request, review: Review, acting_for: ActingFor) -> Screen:
    services.confirm_no_comments(request, review, acting_for)
    show = responses.call_list_screen if acting_for.is_entered else show_review
    return show(request, review).prepend(Text.of("review-noted", name=acting_for.name))


@routes.button(
    callbacks.UndoNoComments, permission=Permission.MANAGE, refresh=show_review, acting=_ASKED
)
def undo_no_comments(request: Request, review: Review, acting_for: ActingFor) -> Screen:
    if acting_for.organisation_id in review.commenter_ids:
        raise Refusal("review-has-comments", name=acting_for.name)
    responses.undo_entry(request, review, acting_for.organisation_id)
    return responses.call_list_screen(request, review)


@routes.page(callbacks.ShowComment, path="/comments/{}")
def show_comment(request: Request, comment: Comment) -> Screen:
    review = services.get(request, comment.review_id)
    remarks = request.store.reviews.list_remarks(comment.id)
    may_answer = _may_answer(request, review) and not comment.is_only_source
    source = Button(Text("comment-source"), callbacks.ShowComment(comment.source_id or 0))
    has_no_remarks = comment.files and comment.is_read and not remarks
    notes = {
        "comment-is-entered": comment.is_entered,
        "comment-being-read": not comment.is_read,
        "comment-no-remarks": has_no_remarks,
        "comment-is-cut": comment.is_cut,
    }
    refresh = Button(Text("comment-refresh"), callbacks.ShowComment(comment.id)).as_primary()
    return card(
        request,
        comment,
        Facts(
            {
                "comment-organisation": comment.organisation,
                "comment-section": comment.section or None,
            }
        ),
        views.wording(comment),
        None if comment.is_only_source else Facts({"comment-answer": views.answer_text(comment)}),
        *(Text(key) for key, applies in notes.items() if applies),
        Text.of("comment-remarks-found", count=len(remarks)) if remarks else None,
        views.comments_table(remarks),
        heading=Text.of("comment-title", title=version_title(review)),
        buttons=[
            *(views.answer_buttons(comment) if may_answer else ()),
            None if comment.is_read else refresh,
            source if comment.source_id else None,
        ],
        is_being_read=not comment.is_read,
    )


def describe_comment(_request: Request, review: Review, acting_for: ActingFor) -> Text:
    return Text.of("comment-preview", name=acting_for.name, title=version_title(review))


@routes.form(
    callbacks.NewComment,
    forms.COMMENT_FORM,
    permission=Permission.REPRESENT,
    refresh=show_review,
    preview=describe_comment,
    acting=_ASKED,
)
def submit_comment(
    request: Request, review: Review, acting_for: ActingFor, answers: Answers
) -> Screen:
    html, files = answers[forms.TEXT], answers[forms.FILES]
    if not (html or files):
        raise QuestionNeededError(Refusal("comment-is-empty"), {forms.TEXT: None})
    comment_id = services.add_comment(request, review, acting_for, html, files)
    return created(request, COMMENT, comment_id).prepend(Text("comment-sent"))


def check_may_answer(request: Request, comment: Comment, version: int) -> Answers:
    """Raise Refusal unless the user is the drafter and has seen the latest answer."""
    if not _may_answer(request, services.get(request, comment.review_id)):
        raise Refusal("document-not-yours")
    if version != comment.revision:
        raise Refusal("comment-answered-meanwhile")
    return {}


def _answer(request: Request, comment: Comment, conclusion: Conclusion, explanation: str) -> Screen:
    """Store an answer, and go on to the next unanswered comment."""
    if conclusion.needs_explanation and not explanation:
        raise Refusal("button-expired")
    services.answer(request, comment, conclusion, explanation)
    comments = request.store.reviews.list_comments(comment.review_id)
    position = next((n for n, each in enumerate(comments) if each.id == comment.id), 0)
    left = [each for each in (*comments[position:], *comments[:position]) if not each.conclusion]
    label = views.conclusion_label(conclusion)
    receipt = Text.of("comment-answer-saved", conclusion=label, count=len(left))
    if left:
        return show_comment(request, left[0]).prepend(receipt)
    return show_review(request, services.get(request, comment.review_id)).prepend(receipt)


@routes.button(callbacks.AnswerComment, refresh=show_comment)
def answer_comment(
    request: Request, comment: Comment, version: int, conclusion: Conclusion
) -> Screen:
    check_may_answer(request, comment, version)
    return _answer(request, comment, conclusion, "")


@routes.form(
    callbacks.ExplainAnswer, forms.EXPLANATION_FORM, refresh=show_comment, initial=check_may_answer
)
def submit_explanation(
    request: Request, comment: Comment, version: int, conclusion: Conclusion, answers: Answers
) -> Screen:
    check_may_answer(request, comment, version)
    return _answer(request, comment, conclusion, answers[forms.EXPLANATION])


def list_tasks(request: Request) -> list[Task]:
    """Ask the drafter, or else the staff, to answer comments until the version is decided."""
    drafter_ids = {*request.list_acting_ids(), *([None] if request.actor.is_organiser else [])}
    return [
        Task(
            None,
            Text.of("review-answer-task", title=version_title(version)),
            Button(Text("record-open"), callbacks.ShowReview(version.review_id or 0)),
        )
        for version in request.store.documents.list_with_unanswered_comments()
        if version.drafter_id in drafter_ids
    ]


FEATURE = routes.feature(REVIEW, COMMENT, hooks=Feature(tasks=(list_tasks,)))
