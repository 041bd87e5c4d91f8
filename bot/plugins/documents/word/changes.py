"""The DOCX that shows, word by word, what changed between two versions."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from itertools import groupby
from operator import attrgetter

from bot.lib.reports.docx_model import Added, Removed, Span, heading, paragraph
from bot.lib.reports.layout import render_document
from bot.lib.reports.models import Translate
from bot.plugins.documents.word.rules import Comparison, Part, PartKind


def render_changes(
    title: str, comparison: Comparison, translate: Translate, *, author: str, created_on: date
) -> bytes:
    """Return a DOCX file with the changed paragraphs by section. Blocks: call it from a thread.

    Args:
        title: The heading of the file; it should name the document and both versions.

    Raises:
        RenderError: If the file cannot be written.
    """
    blocks = []
    if comparison.paragraphs or comparison.omitted_paragraphs:
        added = translate("doc-changes-added", count=comparison.words_added)
        removed = translate("doc-changes-removed", count=comparison.words_removed)
        blocks.append(paragraph(Added(added), ". ", Removed(removed), "."))
    else:
        blocks.append(paragraph(translate("doc-changes-none")))
    blocks.append(paragraph(translate("doc-changes-scope")))
    for section, changes in groupby(comparison.paragraphs, key=attrgetter("section")):
        if section:
            blocks.append(heading(section))
        for change in changes:
            blocks.append(paragraph(*_spans(change.parts)))
    if comparison.omitted_paragraphs:
        omitted = translate("doc-changes-omitted", count=comparison.omitted_paragraphs)
        blocks.append(paragraph(omitted))
    return render_document(
        title, blocks, translate, author=author, created_on=created_on, above_title=()
    )


def _spans(parts: tuple[Part, ...]) -> Iterator[Span]:
    previous_kind = PartKind.SAME
    for kind, text in parts:
        if kind == PartKind.SAME:
            yield text
        elif kind == PartKind.REMOVED:
            yield Removed(text)
        else:
            if previous_kind == PartKind.REMOVED:
                yield " "  # or 100 replaced by 50 would read as 10050
            yield Added(text)
        previous_kind = kind
