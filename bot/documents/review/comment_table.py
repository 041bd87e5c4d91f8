"""The table of comments («сводка замечаний») as a Word file."""

from __future__ import annotations

from functools import partial

from bot.documents.review import views
from bot.documents.review.rules import ResponseState
from bot.reports.docx_model import Block, Strong, Style, paragraph
from bot.reports.layout import render_document, translated_table
from bot.ui.i18n import Language
from bot.ui.request import Context
from bot.ui.screen import LazyFile, Text

_COLUMN_WIDTHS = {
    "doc-column-number": 7,
    "comment-section": 19,
    "comment-organisation": 21,
    "comment-wording": 31,
    "comment-answer": 22,
}


def comment_table_file(context: Context, review_id: int, language: Language) -> LazyFile:
    """Return a round's comments and answers, then who had no comments and who did not answer."""
    reviews, translator = context.store.document_reviews, context.app.renderer.translator
    review, translate = reviews.get(review_id), translator.for_language(language)
    comments, responses = reviews.list_comments(review_id), reviews.list_responses(review_id)
    cluster, today = context.app.cluster_name, context.today
    plain = partial(translator.to_plain_text, language=language)

    def render() -> bytes:
        rows = [
            (
                str(number),
                plain(views.section_text(comment.content)),
                comment.organisation,
                plain(views.wording_text(comment.content)),
                plain(views.conclusion_text(comment)),
            )
            for number, comment in enumerate(comments, 1)
        ]
        table = translated_table(_COLUMN_WIDTHS, rows, translate)
        blocks: list[Block] = [
            paragraph(plain(views.review_title(review)), style=Style.SUBTITLE),
            paragraph(translate("round-table-dates", due=review.due, today=today)),
            paragraph(style=Style.GAP),
            table if rows else paragraph(translate("round-table-empty")),
        ]
        for state in (ResponseState.NO_COMMENTS, ResponseState.NONE):
            if names := [response.name for response in responses if response.state is state]:
                label = plain(Text.of(f"round-table-{state}", count=len(names)))
                blocks.append(paragraph(style=Style.GAP))
                blocks.append(paragraph(Strong(label), " ", ", ".join(names)))
        title = translate("round-table-title")
        return render_document(title, blocks, translate, author=cluster, created_on=today)

    return LazyFile(translate("round-table-file", edition=review.edition), render)
