"""What runs in the child of `render_process`. Only that child imports python-docx."""

from __future__ import annotations

from bot.lib.charts import png
from bot.lib.charts.chart import Chart
from bot.lib.reports.docx_model import Document


def make_file(content: Document | Chart[str]) -> bytes:
    """Return a document as DOCX, or a chart as PNG."""
    if not isinstance(content, Document):
        return png.build_png(content.lay_out())
    from bot.lib.reports.docx_writer import build_docx  # noqa: PLC0415 - only in the child

    return build_docx(content)
