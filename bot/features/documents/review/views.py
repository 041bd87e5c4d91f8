"""The notice of a review, the wording of comments, and the table of comments in Word."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from bot.features.documents import callbacks
from bot.features.documents.models import Comment, Conclusion, Review
from bot.features.documents.views import sender_facts, version_title
from bot.features.documents.word.rules import shorten
from bot.framework.callbacks import Callback
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Block,
    Button,
    Column,
    Heading,
    LazyFile,
    Markup,
    Row,
    Screen,
    Status,
    StatusTone,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.reports import docx_model
from bot.lib.reports.docx_model import Strong, Style, paragraph
from bot.lib.reports.layout import render_document, translated_table

EXCERPT_CHARS = 100

_CONCLUSION_LABELS = {
    None: Text("comment-conclusion-none"),
    Conclusion.ACCEPTED: Text("comment-conclusion-accepted"),
    Conclusion.NOTED: Text("comment-conclusion-noted"),
    Conclusion.PARTLY: Text("comment-conclusion-partly"),
    Conclusion.REJECTED: Text("comment-conclusion-rejected"),
}

_TONES: dict[Conclusion | None, StatusTone] = {
    None: "warning",
    Conclusion.ACCEPTED: "good",
    Conclusion.REJECTED: "bad",
}
_COLUMN_WIDTHS = {
    "doc-column-number": 7,
    "comment-section": 19,
    "comment-organisation": 21,
    "comment-wording": 31,
    "comment-answer": 22,
}


def title(review: Review) -> Text:
    return Text.of("review-title", title=version_title(review))


def notice(_context: Context, review: Review) -> Screen:
    blocks: list[Block] = [Heading(title(review))]
    if review.note:
        blocks.append(Text.of("as-is", text=review.note))
    blocks.append(Text.of("review-request", due=review.due))
    blocks.append(sender_facts(review))

    buttons = []
    if review.is_open:
        buttons.append(write_button(review).as_option())
        buttons.append(no_comments_button(review).as_option())
    if review.has_earlier:
        buttons.append(Button(Text("version-changes"), callbacks.ShowVersion(review.version_id)))
    buttons.append(Button(Text("record-open"), callbacks.ShowReview(review.id)))
    return screen(*blocks, buttons=buttons)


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


def _describe(comment: Comment, quotation: str, text: str | Markup) -> Text:
    """Put a comment into words, such as "Replace … with …", given its quotation and its text."""
    if comment.is_change:
        if quotation and comment.html:
            key = "comment-text-replace"
        elif comment.html:
            key = "comment-text-insert"
        else:
            key = "comment-text-delete"
    elif quotation:
        key = "comment-text-quoted"
    elif comment.html:
        key = "comment-text-plain"
    else:
        key = "comment-text-file"
    return Text.of(key, quotation=quotation, text=text)


def wording(comment: Comment) -> Text:
    return _describe(comment, comment.quotation, Markup(comment.html))


def excerpt(comment: Comment) -> Text:
    text = shorten(html_to_text_with_urls(comment.html), EXCERPT_CHARS)
    return _describe(comment, shorten(comment.quotation, EXCERPT_CHARS), text)


def conclusion_label(conclusion: Conclusion | None) -> Text:
    return _CONCLUSION_LABELS[conclusion]


def answer_text(comment: Comment) -> Text:
    label = conclusion_label(comment.conclusion)
    if not comment.explanation:
        return label
    return Text.of("comment-explained", conclusion=label, explanation=comment.explanation)


def answer_buttons(comment: Comment) -> list[Button]:
    buttons = []
    for conclusion in Conclusion:
        callback: Callback
        if conclusion.needs_explanation:
            callback = callbacks.ExplainAnswer(comment.id, comment.revision, conclusion)
        else:
            callback = callbacks.AnswerComment(comment.id, comment.revision, conclusion)
        button = Button(conclusion_label(conclusion), callback)
        buttons.append(button.as_option(is_chosen=conclusion is comment.conclusion))
    return buttons


def comment_notes(comment: Comment, remarks: Sequence[Comment]) -> list[Text]:
    """Say whether staff entered a comment, and what was found in its files."""
    notes = []
    if comment.is_entered:
        notes.append(Text("comment-is-entered"))
    if not comment.is_read:
        notes.append(Text("comment-being-read"))
    elif comment.files and not remarks:
        notes.append(Text("comment-no-remarks"))
    if comment.is_cut:
        notes.append(Text("comment-is-cut"))
    if remarks:
        notes.append(Text.of("comment-remarks-found", count=len(remarks)))
    return notes


def comments_table(comments: Sequence[Comment]) -> Table[Comment]:
    def to_row(comment: Comment) -> Row:
        status = Status(
            conclusion_label(comment.conclusion), _TONES.get(comment.conclusion, "neutral")
        )
        cells = (comment.organisation, status, comment.section or None)
        return Row(excerpt(comment), cells, callbacks.ShowComment(comment.id))

    columns = [
        Column(Text("comment-wording")),
        Column(Text("comment-organisation")),
        Column(Text("comment-answer")),
        Column(Text("comment-section"), is_main=False),
    ]
    return Table(comments, to_row, columns, min_chat_rows=2)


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
        text = to_plain_text(
            _describe(comment, comment.quotation, html_to_text_with_urls(comment.html))
        )
        lines = [text]
        for reference in comment.files.split():
            name = file_names.get(reference, "")
            lines.append(to_plain_text(Text.of("review-table-attached", name=name)))
        section = comment.section or translate("comment-general")
        answer = to_plain_text(answer_text(comment))
        return str(number), section, comment.organisation, "\n".join(lines), answer

    def render() -> bytes:
        rows = [to_cells(number, comment) for number, comment in enumerate(comments, 1)]
        blocks: list[docx_model.Block] = [
            paragraph(to_plain_text(version_title(review)), style=Style.SUBTITLE),
            paragraph(translate("review-table-dates", due=review.due, today=today)),
            paragraph(style=Style.GAP),
        ]
        if rows:
            blocks.append(translated_table(_COLUMN_WIDTHS, rows, translate))
        else:
            blocks.append(paragraph(translate("review-table-empty")))
        for key, organisations in others.items():
            if organisations:
                label = Strong(translate(key, count=len(organisations)))
                blocks += [
                    paragraph(style=Style.GAP),
                    paragraph(label, " ", ", ".join(organisations)),
                ]
        heading = translate("review-table-title")
        return render_document(heading, blocks, translate, author=cluster, created_on=today)

    return LazyFile(translate("review-table-file", edition=review.edition), render)
