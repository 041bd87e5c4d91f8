"""The routes and record types of reviews and comments. A version's own route opens a review."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.framework.acting import Acting, ActingFor
from bot.framework.feature import Feature, Task
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.permissions import Permission
from bot.framework.records import call_list, responses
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
from bot.framework.records.files import file_table
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    Callout,
    ChatOnly,
    Group,
    Heading,
    Icon,
    LazyFile,
    Marker,
    Meta,
    NotInChat,
    Options,
    Row,
    Screen,
    Text,
    screen,
)
from bot.lib.refusal import Refusal, refuse_if_cancelled
from bot.plugins.documents import callbacks, forms, policies
from bot.plugins.documents.models import Comment, Conclusion, Review
from bot.plugins.documents.repository import DocumentRepository, ReviewRepository
from bot.plugins.documents.review import services, views
from bot.plugins.documents.views import cancellation, version_title


def _check_may_read_comments(request: Request, review: Review) -> None:
    if review.cancel_reason and not request.actor.is_organiser:
        raise Refusal("record-is-cancelled")


def _table_file(request: Request, review: Review) -> LazyFile:
    _check_may_read_comments(request, review)
    agreeing, silent = services.split_responses(request, review)
    names_by_label = {
        "review-table-no-comments": agreeing,
        "review-table-entered": services.list_entered_agreeing(request, review),
        "review-table-silent": silent,
    }
    comments = request.store.use(ReviewRepository).list_comments(review.id)
    return views.table_file(request, review, comments, names_by_label)


def _list_editable_in_review(request: Request, review: Review) -> Collection[str]:
    """Offer the deadline only if the review may be open, since a new deadline reopens it."""
    if services.may_reopen(request, review):
        return [forms.DUE, forms.REVIEW_NOTE]
    return [forms.REVIEW_NOTE]


def _list_review_files(review: Review) -> list[str]:
    return [] if review.cancel_reason else review.file.split()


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
        editable=_list_editable_in_review,
        save=services.save_edit,
    ),
    removal=Removal(
        delete=services.remove,
        is_relied_on=services.is_answered,
        cancel=services.remove,
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        becomes_card=lambda request, review: any(map(request.may_act_for, review.commenter_ids)),
    ),
    responding=Responding(
        entry_button=views.entry_button, filing=services.filing(lambda _context, review: review)
    ),
    files=_list_review_files,
    downloads={"table": _table_file},
)

COMMENT = RecordType[Comment](
    model=Comment,
    load=lambda context, comment_id: context.store.use(ReviewRepository).find_comment(comment_id),
    policy=policies.COMMENT_POLICY,
    title=views.excerpt,
    wording=lambda comment: comment.html + comment.files,
    show=callbacks.ShowComment,
    show_list=callbacks.ShowDocuments(),
    show_parent=lambda comment: callbacks.ShowReview(comment.review_id),
    editing=Editing(
        permission=Permission.REPRESENT,
        form=forms.COMMENT_FORM,
        to_answers=lambda comment: {forms.TEXT: comment.html, forms.FILES: comment.files},
        editable=policies.list_editable_in_comment,
        save=services.save_comment,
    ),
    removal=Removal(delete=services.delete_comment),
    files=lambda comment: comment.files.split(),
)


def list_answering_ids(context: Context, review: Review) -> Collection[int]:
    """Return the organisations that may respond; refuse once the review is over."""
    refuse_if_cancelled(review)
    if review.is_closed:
        raise Refusal("review-is-closed")
    return services.list_asked_ids(context, review.drafter_id)


_ASKED = Acting(among=list_answering_ids)

routes = Routes(Permission.READ, section=callbacks.ShowDocuments, marker=Marker.DOCUMENT)


@routes.page(callbacks.ShowReview, path="/reviews/{}", allows_email_link=True)
def show_review(request: Request, review: Review) -> Screen:
    is_staff = request.actor.is_organiser
    if review.cancel_reason and not is_staff:
        return card(request, review, cancellation(review.cancel_reason))
    comments = request.store.use(ReviewRepository).list_comments(review.id)
    unanswered = services.select_unanswered(comments)
    agreeing, silent = services.split_responses(request, review)

    question = _find_question(request, review)
    files = file_table(request, review)
    table = Button(Text("review-table"), GetGeneratedFile.of(review, "table")).in_row(2)
    blocks: list[Block | None] = [
        cancellation(review.cancel_reason),
        question,
        ChatOnly(Aside(files)),  # its button then stands below the options
        NotInChat(files, Heading(Text("review-comments"), link=table)),
        Text.of("review-counts", total=len(comments), unanswered=len(unanswered)),
        NotInChat(views.comments_table(comments)),
    ]
    aside: list[Block] = []
    may_close = is_staff and review.is_open
    if not may_close:  # their card has the same number, with the delivery
        aside.append(views.progress(len(review.commenter_ids) + len(agreeing), len(silent)))
    if agreeing:
        aside.append(Text.of("review-agreeing", count=len(agreeing)))

    answers = _answer_buttons(request, review, unanswered)
    if answers and may_close and silent:
        # A chat's blue button is then "Who has not answered", which must stay in view.
        [answer] = answers
        answers = [answer.not_in_chat(), Button(answer.label, answer.callback, row=1).chat_only()]
    enter = None
    close = None
    if may_close:
        close = Button(Text("review-close"), callbacks.CloseReview(review.id))
        staff_buttons = [close]
        if question is None:  # they enter "no comments" for others in the call list
            enter = views.write_button(review).in_row(1)
            staff_buttons = [enter, close]
        note = Text("review-stays-open")
        aside += [NotInChat(Callout("neutral", note, buttons=staff_buttons)), ChatOnly(note)]
    return card(
        request,
        review,
        *blocks,
        Aside(*aside),
        heading=views.heading(request, review),
        buttons=[*answers, views.all_comments_button(review), enter, table, close],
        has_file_table=False,
        has_progress=review.is_open,
        edit_row=2,
    )


@routes.page(callbacks.ShowComments, path="/reviews/{}/comments")
def show_comments(request: Request, review: Review) -> Screen:
    """List the comments, for which the review's card has no room in a chat."""
    _check_may_read_comments(request, review)
    comments = request.store.use(ReviewRepository).list_comments(review.id)
    unanswered = services.select_unanswered(comments)
    counts = Text.of("review-counts", total=len(comments), unanswered=len(unanswered))
    back = Button(Text("form-back"), callbacks.ShowReview(review.id)).as_back()
    return screen(
        Heading(version_title(review), summary=counts),
        views.comments_table(comments),
        buttons=[*_answer_buttons(request, review, unanswered), back],
        source=callbacks.ShowComments(review.id),
    )


def _answer_buttons(request: Request, review: Review, unanswered: list[Comment]) -> list[Button]:
    if not (unanswered and _may_answer(request, review)):
        return []
    return [Button(Text("review-answer"), callbacks.ShowComment(unanswered[0].id)).as_primary()]


def _find_question(request: Request, review: Review) -> Options | None:
    """Ask for comments, if the review is open and the user acts for a reviewer."""
    reviewer_ids = set(request.list_acting_ids()) - {review.drafter_id}
    if not (review.is_open and reviewer_ids):
        return None
    write = views.write_button(review)
    no_comments = views.no_comments_button(review)
    own = [
        each for each in responses.list_for(request, review) if each.organisation_id in reviewer_ids
    ]
    if not all(response.answered_at for response in own):
        return views.question([write, no_comments])
    if all(response.organisation_id in review.commenter_ids for response in own):
        return views.question([write])
    buttons = [write, replace(no_comments, is_chosen=True)]
    return Options(Text("review-question"), buttons, receipt=Text("review-no-comments"))


def _may_answer(request: Request, review: Review) -> bool:
    return not review.cancel_reason and policies.is_drafter(request, review.drafter_id)


@routes.button(callbacks.CloseReview, permission=Permission.MANAGE, refresh=show_review)
def close_review(request: Request, review: Review) -> Screen:
    if review.is_open:
        services.close(request, review)
    return show_review(request, services.get(request, review.id)).prepend(Text("review-closed"))


def notify_drafter(job: JobContext) -> None:
    """Tell the drafting organisation, at the deadline, how many comments await its answer.

    If staff draft the document, they get no message: the same is among their tasks.
    """
    review = services.find(job, int(job.key))
    if review is None or review.drafter_id is None:
        return
    unanswered_count = services.count_unanswered(job, review.id)
    if unanswered_count:
        text = Text.of(
            "review-deadline-passed", title=version_title(review), count=unanswered_count
        )
        services.notify_organisation(job, review, review.drafter_id, text, key=f"due:{review.due}")


routes.job(
    services.DEADLINE_JOB, notify_drafter, Text("failed-job-tell-review-deadline"), about="review"
)


@routes.button(
    callbacks.ConfirmNoComments,
    permission=Permission.REPRESENT,
    refresh=show_review,
    acting=_ASKED,
    is_answer=True,
)
def confirm_no_comments(request: Request, review: Review, acting_for: ActingFor) -> Screen:
    services.confirm_no_comments(request, review, acting_for)
    receipt = Text.of("review-noted", name=acting_for.name)
    if acting_for.is_entered:
        return call_list.call_list_screen(request, review).prepend(receipt)
    answered = show_review(request, review).amend_options(receipt=receipt)
    return answered.with_toast(Text("record-saved"))


@routes.button(
    callbacks.UndoNoComments, permission=Permission.MANAGE, refresh=show_review, acting=_ASKED
)
def undo_no_comments(request: Request, review: Review, acting_for: ActingFor) -> Screen:
    services.check_has_no_comments(review, acting_for)
    responses.undo_entry(request, review, acting_for.organisation_id)
    return call_list.call_list_screen(request, review)


@routes.page(callbacks.ShowComment, path="/comments/{}")
def show_comment(request: Request, comment: Comment) -> Screen:
    review = services.get(request, comment.review_id)
    heading = Heading(
        Text.of("comment-title", name=comment.organisation),
        meta=[Meta(Icon.FILE, version_title(review))],
    )
    texts = [views.wording(comment)]
    if comment.is_entered:
        texts.append(Text("comment-is-entered"))
    answer: Block = views.answer_callout(comment)
    if _may_answer(request, review):
        answer = views.answer_options(comment)
    return card(request, comment, Group(*texts), answer, heading=heading)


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
    html = answers[forms.TEXT]
    files = answers[forms.FILES]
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
    unanswered = _list_unanswered_after(request, comment)
    label = views.conclusion_label(conclusion)
    receipt = Text.of("comment-answer-saved", conclusion=label, count=len(unanswered))
    if unanswered:
        return show_comment(request, unanswered[0]).prepend(receipt)
    return show_review(request, services.get(request, comment.review_id)).prepend(receipt)


def _list_unanswered_after(request: Request, current: Comment) -> list[Comment]:
    """Return the review's unanswered comments: those after `current`, then those before it."""
    comments = request.store.use(ReviewRepository).list_comments(current.review_id)
    ids = [comment.id for comment in comments]
    position = ids.index(current.id)
    rotated = comments[position:] + comments[:position]
    return services.select_unanswered(rotated)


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
    drafter_ids: set[int | None] = set(request.list_acting_ids())
    if request.actor.is_organiser:
        drafter_ids.add(None)  # staff draft the documents that have no drafter
    tasks = []
    for version in request.store.use(DocumentRepository).list_with_unanswered_comments():
        if version.review_id is not None and version.drafter_id in drafter_ids:
            text = Text("review-answer-task")
            button = Button(
                Text("review-answer-task-button"), callbacks.ShowReview(version.review_id)
            )
            task = Task(None, text, button, detail=version_title(version), icon=Icon.FILE)
            count = services.count_unanswered(request, version.review_id)
            waiting = Text.of("review-answer-task-count", count=count)
            tasks.append(replace(task, in_chat=Row(version.title, [waiting], link=button.callback)))
    return tasks


FEATURE = routes.feature(REVIEW, COMMENT, hooks=Feature(tasks=(list_tasks,)))
