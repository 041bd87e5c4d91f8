"""What runs in the child of `render_process`. Only that child imports python-docx."""

from __future__ import annotations

import os
from tempfile import TemporaryDirectory

from bot.lib.chart import Chart as BarChart
from bot.lib.charts import png
from bot.lib.charts.chart import Chart
from bot.lib.reports.docx_model import Document


def _draw(chart: Chart[str]) -> bytes:
    """Import matplotlib on first use: it takes a second and needs a writable folder."""
    if not isinstance(chart, BarChart):
        return png.build_png(chart.lay_out())
    with TemporaryDirectory() as folder:
        # Each OpenBLAS thread reserves address space, which is limited here.
        os.environ.update(
            MPLCONFIGDIR=folder, MPL_IGNORE_SYSTEM_FONTS="1", OPENBLAS_NUM_THREADS="1"
        )
        from bot.lib.reports.chart_writer import build_png  # noqa: PLC0415 - see the docstring

    return build_png(chart)


def make_file(content: Document | Chart[str]) -> bytes:
    """Return a document as DOCX, or a chart as PNG."""
    if not isinstance(content, Document):
        return _draw(content)
    from bot.lib.reports.docx_writer import build_docx  # noqa: PLC0415 - only in the child

    return build_docx(content)
