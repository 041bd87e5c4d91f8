"""Reads the text of a generated Word file."""

from __future__ import annotations

from io import BytesIO

import docx


def text_lines(content: bytes) -> list[str]:
    """Return the text of each non-empty paragraph and table cell, in order."""
    document = docx.Document(BytesIO(content))
    lines = []
    for part in document.iter_inner_content():
        if isinstance(part, docx.table.Table):
            for row in part.rows:
                lines += [cell.text for cell in dict.fromkeys(row.cells)]  # a merged cell repeats
        else:
            lines.append(part.text)
    return [line.replace("\xa0", " ") for line in lines if line]
