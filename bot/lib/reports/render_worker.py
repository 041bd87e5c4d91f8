"""What runs in the child of `render_process`. Only that child imports python-docx."""

from __future__ import annotations

from bot.lib.charts import png
from bot.lib.charts.chart import Chart
from bot.lib.reports.docx_model import Document, SignedCopy


def make_file(content: Document | SignedCopy | Chart[str]) -> bytes:
    """Return a document as DOCX, or a chart as PNG."""
    if not isinstance(content, Document | SignedCopy):
        return png.build_png(content.lay_out())
    from bot.lib.reports import docx_writer  # noqa: PLC0415 - only in the child

    if isinstance(content, SignedCopy):
        return docx_writer.build_signed_copy(content)
    return docx_writer.build_docx(content)
