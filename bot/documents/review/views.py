"""Screens and notices of review rounds, comments and returned files."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime

from bot.documents import callbacks
from bot.documents.library.rules import DocumentUpload, DocumentVersion, UploadState
from bot.documents.library.views import deadline_text, document_button, file_button, version_heading
from bot.documents.review.rules import (
    MAX_COMMENT_CHARS,
    Comment,
    CommentContent,
    Conclusion,
    Response,
    ResponseState,
    Review,
    narrow_change,
)
from bot.documents.word.rules import Readability, RemarkKind, Section
from bot.home.inquiries.views import truncate_quote
from bot.home.menu.views import menu_button
from bot.ui.feature import Task
from bot.ui.screen import (
    Attachments,
    Button,
    Facts,
    Heading,
    Progress,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    screen,
)

EXCERPT_CHARS = 100
MAX_ANSWERS_IN_NOTICE = 5

_TONES: dict[Conclusion | None, StatusTone] = {
    None: "warning",
    Conclusion.ACCEPTED: "good",
    Conclusion.REJECTED: "bad",
}


def review_title(review: Review) -> Text:
    return Text.of("document-version-title", title=review.title, edition=review.edition)


def review_button(review_id: int) -> Button:
    return Button(Text("round-all-comments"), callbacks.ShowReview(review_id))


def section_text(content: CommentContent) -> Text:
    if content.section_index is not None:
        return Text.of("as-is", text=content.section)
    if content.section:
        return Text.of("comment-unknown-section", heading=content.section)
    return Text("comment-general")


def content_text(content: CommentContent) -> Text:
    """Word a comment or a proposed change."""
    quotation, text = content.quotation, content.text
    if content.kind is RemarkKind.CHANGE:
        form = "replace" if quotation and text else "insert" if text else "delete"
    else:
        form = "quoted" if quotation else "plain" if text else "file"
    return Text.of(f"comment-text-{form}", quotation=quotation, text=text)


def excerpt_text(content: CommentContent, limit: int = EXCERPT_CHARS) -> Text:
    """Show only the changed part of a paragraph, and cut each text to `limit` characters."""
    texts = content.quotation, content.text
    if content.kind is RemarkKind.CHANGE:
        texts = narrow_change(*texts)
    quotation, text = (truncate_quote(each, limit) for each in texts)
    return content_text(replace(content, quotation=quotation, text=text))


def wording_text(content: CommentContent) -> Text:
    """Show all that is stored of a comment, and say so if its file has more."""
    text = excerpt_text(content, MAX_COMMENT_CHARS)
    return (
        Text.of("lines", lines=(text, Text("comment-shortened"))) if content.is_shortened else text
    )


def conclusion_text(comment: Comment) -> Text:
    label = Text(f"comment-conclusion-{comment.conclusion or 'none'}")
    if not comment.explanation:
        return label
    return Text.of("comment-explained", conclusion=label, explanation=comment.explanation)


def comments_table(comments: Sequence[Comment]) -> Table[Comment]:
    def to_row(comment: Comment) -> Row:
        label = Text(f"comment-conclusion-{comment.conclusion or 'none'}")
        cells = (
            section_text(comment.content),
            comment.organisation,
            Status(label, _TONES.get(comment.conclusion, "neutral")),
        )
        return Row(excerpt_text(comment.content), cells, callbacks.ShowComment(comment.id))

    columns = ("comment-wording", "comment-section", "comment-organisation", "comment-answer")
    return Table(comments, to_row, columns, main_columns=len(columns))


def progress_bar(responses: Sequence[Response]) -> Progress:
    states = Counter(response.state for response in responses)
    done, total = len(responses) - states[ResponseState.NONE], len(responses)
    text = Text.of("round-progress", done=done, total=total, none=states[ResponseState.NO_COMMENTS])
    return Progress(text, done, total)


def answer_button(review: Review) -> Button:
    return Button(Text("round-answer"), callbacks.ShowNextComment(review.id))


def table_button(review: Review) -> Button:
    return Button(Text("round-table"), callbacks.DownloadCommentTable(review.id))


def closed_notice(review: Review, responses: Sequence[Response]) -> Screen:
    return screen(
        Heading(Text.of("round-ended", document=review_title(review))),
        progress_bar(responses),
        Text.of("document-has-unanswered", count=review.unanswered) if review.unanswered else None,
        buttons=[
            answer_button(review).as_primary() if review.unanswered else None,
            table_button(review),
            review_button(review.id),
        ],
    )


def _response_buttons(review: Review, response: Response) -> list[Button | None]:
    ids = review.id, response.organisation_id
    no_comments = Button(Text("round-no-comments"), callbacks.ConfirmNoComments(*ids))
    return [
        Button(Text("round-write"), callbacks.ChooseSection(*ids)).as_primary(),
        Button(Text("round-return-file"), callbacks.ReturnFile(*ids)),
        no_comments if response.is_missing else None,
    ]


def typed_response_hint(review: Review, response: Response) -> Screen:
    return screen(Text("round-not-by-text"), buttons=_response_buttons(review, response))


def request_notice(
    heading: str, review: Review, version: DocumentVersion, response: Response, *, has_changes: bool
) -> Screen:
    is_word = version.readability is Readability.READ
    changes = Button(Text("document-changes"), callbacks.ShowChanges(version.id))
    return screen(
        Heading(Text.of(heading, document=review_title(review))),
        Text.of("round-request", name=response.name, due=review.due),
        Facts({"document-note": version.note}) if version.note else None,
        Text("round-how-to-return") if is_word else None,
        Attachments(version.reference),
        buttons=[*_response_buttons(review, response), changes if has_changes else None],
    )


def response_button(review: Review, organisation_id: int) -> Button:
    return Button(Text("round-respond"), callbacks.ShowResponse(review.id, organisation_id))


def _withdraw_button(comment_id: int) -> Button:
    return Button(Text("comment-withdraw"), callbacks.StartWithdrawal(comment_id))


def withdrawal_screen(comment: Comment, unanswered: int) -> Screen:
    one = Button(Text("comment-withdraw-one"), callbacks.WithdrawComment(comment.id))
    every = Button(
        Text.of("comment-withdraw-all", count=unanswered), callbacks.WithdrawAllComments(comment.id)
    )
    return screen(
        Text.of("comment-withdraw-question", name=comment.organisation),
        excerpt_text(comment.content),
        buttons=[
            one.as_destructive(),
            every.as_destructive() if unanswered > 1 else None,
            Button(Text("form-back"), callbacks.ShowComment(comment.id)).as_back(),
        ],
        source=callbacks.StartWithdrawal(comment.id),
    )


def response_screen(
    review: Review, response: Response, comments: Sequence[Comment], today: date
) -> Screen:
    buttons = _response_buttons(review, response)
    if unanswered := [comment.id for comment in comments if not comment.conclusion]:
        buttons.append(_withdraw_button(max(unanswered)))
    return screen(
        version_heading(review.title, review.edition),
        deadline_text(review, today),
        Text.of(f"round-state-{response.state}", name=response.name),
        comments_table(comments),
        buttons=[
            *(buttons if review.is_open_on(today) else ()),
            file_button(review.version_id, review.edition),
            document_button(review.document_id),
        ],
        source=callbacks.ShowResponse(review.id, response.organisation_id),
    )


def sections_screen(review: Review, organisation_id: int, sections: Sequence[Section]) -> Screen:
    def to_row(number: int) -> Row:
        title = truncate_quote(sections[number - 1].title) if number else Text("comment-on-whole")
        return Row(title, link=callbacks.WriteComment(review.id, organisation_id, number))

    back = Button(Text("form-back"), callbacks.ShowResponse(review.id, organisation_id))
    return screen(
        version_heading(review.title, review.edition),
        Text("round-choose-section"),
        Table(range(len(sections) + 1), to_row),
        buttons=[back.as_back()],
        source=callbacks.ChooseSection(review.id, organisation_id),
    )


def discard_button(upload: DocumentUpload) -> Button:
    return Button(Text("returned-discard"), callbacks.DiscardReturnedFile(upload.id))


def _requests_table(
    requests: Sequence[tuple[Review, Response]], upload: DocumentUpload | None = None
) -> Table[tuple[Review, Response]]:
    """List rounds. A row opens the preview of an `upload` that was read, or else the response."""

    def to_row(request: tuple[Review, Response]) -> Row:
        review, response = request
        ids = review.id, response.organisation_id
        link = upload and callbacks.PreviewReturnedFile(*ids, upload.id)
        return Row(review_title(review), [response.name], link or callbacks.ShowResponse(*ids))

    return Table(requests, to_row)


def returned_file_screen(
    upload: DocumentUpload, requests: Sequence[tuple[Review, Response]]
) -> Screen:
    """Show a file that has no preview: it is unread, unusable, used, or not assigned to a round."""
    source, state = callbacks.ShowReturnedFile(upload.id), Text(f"document-upload-{upload.state}")
    if upload.state is UploadState.QUEUED:
        refresh = Button(Text("returned-refresh"), source)
        return screen(Heading(Text("document-reading")), state, buttons=[refresh], source=source)
    if upload.state is not UploadState.READ:
        return replace(unused_file_screen(state.key, requests), source=source)
    text = Text("returned-choose-round" if requests else "round-closed")
    rounds = _requests_table(requests, upload)
    return screen(text, rounds, buttons=[discard_button(upload)], source=source)


def unused_file_screen(key: str, requests: Sequence[tuple[Review, Response]]) -> Screen:
    """Explain with the message `key` why a file was not taken, and list the rounds concerned."""
    return screen(Text(key), _requests_table(requests), buttons=[menu_button()])


def comment_screen(
    review: Review, comment: Comment, *, can_answer: bool, can_withdraw: bool
) -> Screen:
    content = comment.content
    options = [
        Button(
            Text(f"comment-conclusion-{conclusion}"),
            callbacks.AnswerComment(comment.id, comment.revision, conclusion),
        ).as_option(is_chosen=conclusion is comment.conclusion)
        for conclusion in (Conclusion if can_answer else ())
    ]
    file = Button(Text("comment-file"), callbacks.DownloadCommentFile(comment.id))
    return screen(
        version_heading(review.title, review.edition),
        Facts(
            {"comment-organisation": comment.organisation, "comment-section": section_text(content)}
        ),
        wording_text(content),
        Facts({"comment-answer": conclusion_text(comment)}),
        buttons=[
            *options,
            file if content.file else None,
            _withdraw_button(comment.id) if can_withdraw and not comment.conclusion else None,
            review_button(review.id).as_back(),
        ],
        source=callbacks.ShowComment(comment.id),
    )


def answers_notice(comments: Sequence[Comment], reviews: Mapping[int, Review]) -> Screen:
    """Count the answers and quote the first, explained ones first. `reviews` are by id."""

    def to_row(comment: Comment) -> Row:
        wording = excerpt_text(comment.content)
        return Row(wording, [Text.of("comment-answer-line", answer=conclusion_text(comment))])

    def group_row(ids: tuple[int, int]) -> Row:
        return Row(review_title(reviews[ids[0]]), link=callbacks.ShowResponse(*ids))

    counts = Counter(comment.conclusion for comment in comments)
    totals = {f"comment-conclusion-{each}": counts[each] or None for each in Conclusion}
    shown = sorted(comments, key=lambda each: not each.explanation)[:MAX_ANSWERS_IN_NOTICE]
    groups = list(dict.fromkeys((each.review_id, each.organisation_id) for each in comments))
    return screen(
        Heading(Text.of("comment-answered", count=len(comments))),
        Facts(totals) if len(comments) > len(shown) else None,
        Table(shown, to_row),
        Table(groups, group_row, caption=Text("comment-all-answers")),
    )


def response_task(review: Review, response: Response, deadline: datetime) -> Task:
    text = Text.of("round-task", document=review_title(review), name=response.name)
    return Task(
        deadline, text, response_button(review, response.organisation_id), needs_authority=True
    )


def answering_task(review: Review) -> Task:
    text = Text.of("round-answer-task", document=review_title(review), count=review.unanswered)
    return Task(None, text, answer_button(review))


def returned_file_task(upload: DocumentUpload) -> Task:
    button = Button(Text("returned-check"), callbacks.ShowReturnedFile(upload.id))
    return Task(None, Text("returned-task"), button, discard_button(upload))
