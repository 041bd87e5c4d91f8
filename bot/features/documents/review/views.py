"""The notice of a review, the wording of comments, and the table of comments in Word."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from bot.features.documents import callbacks
from bot.features.documents.models import Comment, Conclusion, Review
from bot.features.documents.views import sender_facts, version_title
from bot.features.documents.word.rules import shorten
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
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
from bot.lib.reports.docx_model import Block, Strong, Style, paragraph
from bot.lib.reports.layout import render_document, translated_table

EXCERPT_CHARS = 100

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
    changes = Button(Text("version-changes"), callbacks.ShowVersion(review.version_id))
    answers = [write_button(review).as_option(), no_comments_button(review).as_option()]
    return screen(
        Heading(title(review)),
        Text.of("as-is", text=review.note) if review.note else None,
        Text.of("review-request", due=review.due),
        sender_facts(review),
        buttons=[
            *(answers if review.is_open else ()),
            changes if review.has_earlier else None,
            Button(Text("record-open"), callbacks.ShowReview(review.id)),
        ],
    )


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


def _word(comment: Comment, quotation: str, text: str | Markup) -> Text:
    if comment.is_change:
        form = "replace" if quotation and comment.html else "insert" if comment.html else "delete"
    else:
        form = "quoted" if quotation else "plain" if comment.html else "file"
    return Text.of(f"comment-text-{form}", quotation=quotation, text=text)


def wording(comment: Comment) -> Text:
    return _word(comment, comment.quotation, Markup(comment.html))


def excerpt(comment: Comment) -> Text:
    text = shorten(html_to_text_with_urls(comment.html), EXCERPT_CHARS)
    return _word(comment, shorten(comment.quotation, EXCERPT_CHARS), text)


def conclusion_label(conclusion: Conclusion | None) -> Text:
    return Text(f"comment-conclusion-{conclusion or 'none'}")


def answer_text(comment: Comment) -> Text:
    label = conclusion_label(comment.conclusion)
    if not comment.explanation:
        return label
    return Text.of("comment-explained", conclusion=label, explanation=comment.explanation)


def answer_buttons(comment: Comment) -> list[Button]:
    buttons = []
    for each in Conclusion:
        press = callbacks.ExplainAnswer if each.needs_explanation else callbacks.AnswerComment
        button = Button(conclusion_label(each), press(comment.id, comment.revision, each))
        buttons.append(button.as_option(is_chosen=each is comment.conclusion))
    return buttons


def comments_table(comments: Sequence[Comment]) -> Table[Comment]:
    def to_row(comment: Comment) -> Row:
        status = Status(
            conclusion_label(comment.conclusion), _TONES.get(comment.conclusion, "neutral")
        )
        cells = (comment.organisation, status, comment.section or None)
        return Row(excerpt(comment), cells, callbacks.ShowComment(comment.id))

    columns = ("comment-wording", "comment-organisation", "comment-answer", "comment-section")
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
    translator, cluster, today = (
        request.app.renderer.translator,
        request.app.cluster_name,
        request.today,
    )
    translate = translator.for_language(request.language)
    plain = partial(translator.to_plain_text, language=request.language)
    references = [reference for comment in comments for reference in comment.files.split()]
    names = {
        each.reference: each.name for each in request.store.files.list_by_reference(references)
    }

    def to_cells(number: int, comment: Comment) -> tuple[str, ...]:
        text = plain(_word(comment, comment.quotation, html_to_text_with_urls(comment.html)))
        files = [names.get(reference, "") for reference in comment.files.split()]
        lines = [text, *(plain(Text.of("review-table-attached", name=name)) for name in files)]
        section = comment.section or translate("comment-general")
        answer = plain(answer_text(comment))
        return str(number), section, comment.organisation, "\n".join(lines), answer

    def render() -> bytes:
        rows = [to_cells(number, comment) for number, comment in enumerate(comments, 1)]
        table = translated_table(_COLUMN_WIDTHS, rows, translate)
        blocks: list[Block] = [
            paragraph(plain(version_title(review)), style=Style.SUBTITLE),
            paragraph(translate("review-table-dates", due=review.due, today=today)),
            paragraph(style=Style.GAP),
            table if rows else paragraph(translate("review-table-empty")),
        ]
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
