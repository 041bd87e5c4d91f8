"""Minutes of twenty items and a hundred organisations, as the product has them written.

`python -m tests.bench.docx_writer` prints the seconds that a file takes, the megabytes of the process
that writes it, and what stands in it.
"""

from __future__ import annotations

import json
import statistics
import time
from dataclasses import replace
from io import BytesIO

import docx
from docx.table import Table

from bot.reports import docx_process
from bot.reports.minutes import render_minutes
from bot.reports.models import Attendee
from tests.bench.startup import resident_megabytes
from tests.support.samples.reports import MINUTES, RUSSIAN

ITEMS, ORGANISATIONS = 20, 100
FILES = 20
TOLD = replace(
    MINUTES,
    attendees=tuple(
        Attendee(f"ООО «Завод {n}»", "Анна Демидова", "главный инженер", "устав")
        for n in range(ORGANISATIONS)
    ),
    items=tuple(replace(MINUTES.items[n % 8], number=n + 1) for n in range(ITEMS)),
)


def draw() -> bytes:
    return render_minutes(TOLD, RUSSIAN)


def parts_of(file: bytes) -> list[str | list[list[str]]]:
    """Return the words of each paragraph, and of each cell of a table."""
    return [
        [[cell.text for cell in row.cells] for row in part.rows]
        if isinstance(part, Table)
        else part.text
        for part in docx.Document(BytesIO(file)).iter_inner_content()
    ]


def main() -> None:
    office = docx_process.DocxProcess()
    docx_process.render_docx = office.render
    seconds, written = [], b""
    for _ in range(FILES):
        began = time.perf_counter()
        written = draw()
        seconds.append(time.perf_counter() - began)
    writer = office._worker
    megabytes = resident_megabytes(writer.process.pid) if writer else 0.0
    print(json.dumps([statistics.median(seconds), megabytes, parts_of(written)]))


if __name__ == "__main__":
    main()
