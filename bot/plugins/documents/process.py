"""Extracts the text of an untrusted DOCX in a child process with limited memory and time."""

from __future__ import annotations

from io import BytesIO
from zipfile import BadZipFile

import structlog

from bot.lib.archives import measure_unpacked_bytes
from bot.lib.limited_process import ProcessFailedError, run_limited

MAX_TEXT_CHARS = 400_000
"""The most text that is searched in one file. It is about 200 pages."""
MAX_UNPACKED_BYTES = 64 * 1024**2
"""Stops a ZIP bomb early, and on systems that cannot limit a child's memory."""

log = structlog.get_logger("veche.documents")


async def extract_text(content: bytes) -> str:
    """Return a line for each paragraph, also in tables; "" unless it is a DOCX that can be read."""
    try:
        text: str = await run_limited(_read_paragraphs, content)
    except ProcessFailedError as error:
        log.warning("text of a version not extracted", reason=str(error))
        return ""
    return text


def _read_paragraphs(content: bytes) -> str:
    # Imported here, so that only the child process loads python-docx.
    import docx  # noqa: PLC0415
    from docx.oxml.ns import qn  # noqa: PLC0415

    try:
        unpacked_bytes = measure_unpacked_bytes(content)
    except BadZipFile:
        return ""
    if unpacked_bytes > MAX_UNPACKED_BYTES:
        return ""
    lines = []
    for paragraph in docx.Document(BytesIO(content)).element.iter(qn("w:p")):
        # `paragraph.text` would leave out the words that were inserted with "Track changes".
        lines.append("".join(run.text for run in paragraph.iter(qn("w:r"))))
    return "\n".join(lines)[:MAX_TEXT_CHARS]
