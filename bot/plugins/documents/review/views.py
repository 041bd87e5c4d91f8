"""The notice of a review, the wording of comments, and the table of comments in Word."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from bot.framework.callbacks import Callback
from bot.framework.dates import until_day
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    Figure,
    Figures,
    Heading,
    Icon,
    LazyFile,
    Marker,
    Markup,
    Meta,
    Options,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    by_channel,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.text import shorten
from bot.lib.reports import docx_model
from bot.lib.reports.docx_model import Strong, Style, paragraph
from bot.lib.reports.layout import render_document
from bot.plugins.documents import callbacks
from bot.plugins.documents.models import Comment, Conclusion, Review
from bot.plugins.documents.views import drafter_text, sender_meta, version_title

EXCERPT_CHARS = 100

_CONCLUSION_LABELS = {
    None: Text("comment-conclusion-none"),
    Conclusion.ACCEPTED: Text("comment-conclusion-accepted"),
    Conclusion.NOTED: Text("comment-conclusion-noted"),
    Conclusion.PARTLY: Text("comment-conclusion-partly"),
    Conclusion.REJECTED: Text("comment-conclusion-rejected"),
}

_TONES: dict[Conclusion | None, StatusTone] = {
    None: "active",
    Conclusion.ACCEPTED: "good",
    Conclusion.REJECTED: "bad",
}
_COLUMN_WIDTHS = {
    "doc-column-number": 7,
    "comment-organisation": 23,
    "comment-wording": 44,
    "comment-answer": 26,
}


def title(review: Review) -> Text:
    return Text.of("review-title", title=version_title(review))


def heading(context: Context, review: Review) -> Heading:
    status = Status(Text("review-status-closed"))
    if review.is_open:
        status = Status(by_channel(elsewhere=Text("review-status-open")), "active")
    return Heading(
        by_channel(chat=title(review), elsewhere=version_title(review)),
        eyebrow=Text("record-name-review"),
        summary=review.note,
        status=status,
        meta=[
            Meta(Icon.CLOCK, Capitalised(until_day(context, review.due))),
            Meta(Icon.PERSON, drafter_text(review)),
        ],
    )


def question(buttons: Sequence[Button]) -> Options:
    return Options(Text("review-question"), buttons, Text("review-request"))


def progress(answered_count: int, silent_count: int) -> Figures:
    total = answered_count + silent_count
    unit = Text.of("of-total", total=total)
    figure = Figure(Text("review-progress"), answered_count, unit, done=answered_count, total=total)
    return Figures([figure])


def notice(_context: Context, review: Review) -> Screen:
    deadline = Meta(Icon.CLOCK, Text.of("review-due", due=review.due))
    head = Heading(title(review), summary=review.note, meta=sender_meta(review))
    blocks: list[Block] = [replace(head, status=Status(Text("review-status-closed")))]
    if review.is_open:
        options = question([write_button(review), no_comments_button(review)])
        blocks = [replace(head, meta=[deadline, *head.meta]), options]

    link = Button(Text("record-open"), callbacks.ShowReview(review.id)).not_in_chat()
    message = screen(*blocks, buttons=[all_comments_button(review), link]).marked(Marker.DOCUMENT)
    return message.reworded_for_email(_email_heading(review), subject=title(review))


def all_comments_button(review: Review) -> Button:
    button = Button(Text("review-all-comments"), callbacks.ShowComments(review.id))
    return button.chat_only().in_row(1)


def _email_heading(review: Review) -> Heading:
    opening = Text("email-review-is-over")
    meta = [Meta(Icon.PERSON, review.drafter, Text("email-drafter"))]
    if review.is_open:
        opening = Text("email-review-opening")
        due = Text.of("email-until-inclusive", day=review.due)
        meta.insert(0, Meta(Icon.CLOCK, due, Text("email-answer-by")))
    return Heading(version_title(review), summary=review.note or opening, meta=meta)


def write_button(review: Review) -> Button:
    return Button(Text("comment-new"), callbacks.NewComment(review.id, 0))


def no_comments_button(review: Review, organisation_id: int = 0) -> Button:
    callback = callbacks.ConfirmNoComments(review.id, organisation_id)
    return Button(Text("review-no-comments"), callback)


def entry_button(review: Review, response: Response) -> Button | None:
    """Return the call list's button that enters "no comments", or takes that entry back."""
    if not review.is_open or response.organisation_id in review.commenter_ids:
        return None
    if not response.answered_at:
        return no_comments_button(review, response.organisation_id)
    undo = callbacks.UndoNoComments(review.id, response.organisation_id)
    return Button(Text("review-undo"), undo)


def _describe(comment: Comment, text: str | Markup) -> Text:
    """Return the given form of a comment's text or, if it has only files, a line that says so."""
    if not comment.html:
        return Text("comment-text-file")
    return Text.of("as-is", text=text)


def wording(comment: Comment) -> Text:
    return _describe(comment, Markup(comment.html))


def excerpt(comment: Comment) -> Text:
    return _describe(comment, shorten(html_to_text_with_urls(comment.html), EXCERPT_CHARS))


def author_text(name: str, *, is_entered: bool) -> Text:
    """Name the organisation of a comment or an answer, and say if staff entered that for it."""
    if is_entered:
        return Text.of("comment-entered-for", name=name)
    return Text.of("as-is", text=name)


def conclusion_label(conclusion: Conclusion | None) -> Text:
    return _CONCLUSION_LABELS[conclusion]


def answer_text(comment: Comment) -> Text:
    label = conclusion_label(comment.conclusion)
    if not comment.explanation:
        return label
    return Text.of("comment-explained", conclusion=label, explanation=comment.explanation)


def answer_callout(comment: Comment) -> Callout:
    """Show the drafter's conclusion, or that there is none yet."""
    label = conclusion_label(comment.conclusion)
    if comment.conclusion is None:
        return Callout("neutral", label)
    tone = _TONES.get(comment.conclusion, "neutral")
    return Callout(tone, label, text=comment.explanation)


def answer_options(comment: Comment) -> Options:
    buttons = []
    for conclusion in Conclusion:
        callback: Callback
        if conclusion.needs_explanation:
            callback = callbacks.ExplainAnswer(comment.id, comment.revision, conclusion)
        else:
            callback = callbacks.AnswerComment(comment.id, comment.revision, conclusion)
        is_chosen = conclusion is comment.conclusion
        buttons.append(Button(conclusion_label(conclusion), callback, is_chosen=is_chosen))
    receipt = answer_text(comment) if comment.conclusion else None
    return Options(Text("comment-answer"), buttons, receipt=receipt)


def comments_table(comments: Sequence[Comment]) -> Table[Comment]:
    def to_row(comment: Comment) -> Row:
        status = Status(
            conclusion_label(comment.conclusion), _TONES.get(comment.conclusion, "neutral")
        )
        return Row(
            excerpt(comment),
            [author_text(comment.organisation, is_entered=comment.is_entered)],
            callbacks.ShowComment(comment.id),
            lead=Avatar(comment.organisation, is_organisation=True),
            status=status,
        )

    return Table(comments, to_row)


def table_file(
    request: Request,
    review: Review,
    comments: Sequence[Comment],
    others: Mapping[str, Sequence[str]],
) -> LazyFile:
    """Return the table of comments («сводка замечаний») with the drafter's answers.

    Args:
        others: The names of the organisations without comments, by the locale key of their label.
    """
    translator = request.app.renderer.translator
    cluster = request.app.cluster_name
    today = request.today
    translate = translator.for_language(request.language)
    to_plain_text = partial(translator.to_plain_text, language=request.language)
    references = []
    for comment in comments:
        references += comment.files.split()
    files = request.store.files.list_by_reference(references)
    file_names = {file.reference: file.name for file in files}

    def to_cells(number: int, comment: Comment) -> tuple[str, ...]:
        lines = [to_plain_text(_describe(comment, html_to_text_with_urls(comment.html)))]
        for reference in comment.files.split():
            name = file_names.get(reference, "")
            lines.append(to_plain_text(Text.of("review-table-attached", name=name)))
        answer = to_plain_text(answer_text(comment))
        author = to_plain_text(author_text(comment.organisation, is_entered=comment.is_entered))
        return str(number), author, "\n".join(lines), answer

    def render() -> bytes:
        rows = [to_cells(number, comment) for number, comment in enumerate(comments, 1)]
        blocks: list[docx_model.Block] = [
            paragraph(to_plain_text(version_title(review)), style=Style.SUBTITLE),
            paragraph(translate("review-table-dates", due=review.due, today=today)),
            paragraph(style=Style.GAP),
        ]
        if rows:
            columns = []
            for key, width in _COLUMN_WIDTHS.items():
                columns.append(docx_model.Column(translate(key), width))
            blocks.append(docx_model.table(columns, rows))
        else:
            blocks.append(paragraph(translate("review-table-empty")))
        for key, organisations in others.items():
            if organisations:
                label = Strong(translate(key, count=len(organisations)))
                blocks += [
                    paragraph(style=Style.GAP),
                    paragraph(label, " ", ", ".join(organisations)),
                ]
        name = translate("review-table-title")
        return render_document(name, blocks, translate, author=cluster, created_on=today)

    return LazyFile(translate("review-table-file", edition=review.edition), render)
