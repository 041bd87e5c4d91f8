"""The child of `render_process`: writes Word files and draws charts at a low priority."""

from __future__ import annotations

import os
import sys
from contextlib import suppress
from multiprocessing.connection import Connection
from tempfile import TemporaryDirectory

from bot.lib.chart import Chart as BarChart
from bot.lib.charts import png
from bot.lib.charts.chart import Chart
from bot.lib.limited_process import apply_resource_limits
from bot.lib.reports.docx_writer import build_docx

IDLE_TIMEOUT_SECONDS = 60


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


def main() -> None:
    """Render what comes from the pipe until it closes or goes idle.

    The arguments are the pipe's descriptor and the seconds of processor time for each file.
    """
    descriptor, cpu_seconds = map(int, sys.argv[1:])
    with Connection(descriptor) as connection, suppress(EOFError, ConnectionError):
        while connection.poll(IDLE_TIMEOUT_SECONDS):
            apply_resource_limits(cpu_seconds)
            content = connection.recv()
            file = _draw(content) if isinstance(content, Chart) else build_docx(content)
            connection.send_bytes(file)


if __name__ == "__main__":
    main()
