"""Baseline: plain python-docx writes the paragraphs and tables given as JSON on stdin.

Prints [median seconds per file, resident MB] as JSON.
"""

from __future__ import annotations

import json
import statistics
import sys
import time
from io import BytesIO
from pathlib import Path

import docx

FILE_COUNT = 20


def write_docx(parts: list[str | list[list[str]]]) -> None:
    document = docx.Document()
    for part in parts:
        if isinstance(part, str):
            document.add_paragraph(part)
            continue
        table = document.add_table(rows=0, cols=len(part[0]))
        for row in part:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
    document.save(BytesIO())


def main() -> None:
    parts, seconds = json.load(sys.stdin), []
    for _ in range(FILE_COUNT):
        started_at = time.perf_counter()
        write_docx(parts)
        seconds.append(time.perf_counter() - started_at)
    status = Path("/proc/self/status").read_text(encoding="ascii")
    kilobytes = next(line.split()[1] for line in status.splitlines() if line.startswith("VmRSS"))
    print(json.dumps([statistics.median(seconds), int(kilobytes) / 1024]))


if __name__ == "__main__":
    main()
