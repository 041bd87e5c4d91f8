"""Layout shared by the Word reports: title block, signatures and tables."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from bot.lib.reports import render_process
from bot.lib.reports.docx_model import (
    Block,
    Document,
    Paragraph,
    Style,
    paragraph,
)
from bot.lib.reports.models import Translate


def render_document(
    title: str,
    blocks: Iterable[Block],
    translate: Translate,
    *,
    author: str,
    created_on: date,
    above_title: Sequence[str] | None = None,
) -> bytes:
    """Return a DOCX file that starts with a title block. Blocks: call it from a thread.

    Args:
        above_title: The lines above the title; by default the author, which is the cluster.

    Raises:
        RenderError: If the file cannot be written.
    """
    names = [author] if above_title is None else above_title
    head = [paragraph(name, style=Style.SUBTITLE) for name in names if name]
    content = (*head, paragraph(title, style=Style.TITLE), *blocks)
    language = translate("doc-language")
    return render_process.render(Document(content, title, author, language, created_on))


def signature_line(role: str, name: str) -> Paragraph:
    """Return the role, a space to sign in, and the name, which may be empty."""
    return paragraph(f"{role}\t\t\t{name}", style=Style.SIGNATURE)
