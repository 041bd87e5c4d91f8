"""Extracts the text of an untrusted DOCX in a child process with limited memory and time."""

from __future__ import annotations

from collections.abc import Iterator
from io import BytesIO
from zipfile import BadZipFile, ZipFile

import structlog

from bot.lib.archives import measure_unpacked_bytes
from bot.lib.limited_process import UPLOAD_HEAP_BYTES, ProcessFailedError, run_limited

MAX_TEXT_CHARS = 400_000
"""The most text that is searched in one file. It is about 200 pages."""
MAX_UNPACKED_BYTES = 64 * 1024**2
"""Stops a ZIP bomb early, and on systems that cannot limit a child's memory."""

log = structlog.get_logger("veche.documents")


async def extract_text(content: bytes) -> str:
    """Return a line for each paragraph, also in tables; "" unless it is a DOCX that can be read."""
    try:
        text: str = await run_limited(_read_paragraphs, content, heap_bytes=UPLOAD_HEAP_BYTES)
    except ProcessFailedError as error:
        log.warning("text of a version not extracted", reason=str(error))
        return ""
    return text


def _read_paragraphs(content: bytes) -> str:
    try:
        unpacked_bytes = measure_unpacked_bytes(content)
    except BadZipFile:
        return ""
    if unpacked_bytes > MAX_UNPACKED_BYTES:
        return ""
    lines = []
    char_count = 0
    for line in _stream_lines(content):
        lines.append(line)
        char_count += len(line) + 1
        if char_count > MAX_TEXT_CHARS:
            break
    return "\n".join(lines)[:MAX_TEXT_CHARS]


def _stream_lines(content: bytes) -> Iterator[str]:
    """Yield the text of each paragraph. Loading the whole document takes ten times its size."""
    # Imported here, so that only the child process loads python-docx.
    from docx.oxml.ns import qn  # noqa: PLC0415
    from docx.oxml.parser import element_class_lookup, parse_xml  # noqa: PLC0415
    from lxml import etree  # noqa: PLC0415

    with ZipFile(BytesIO(content)) as archive:
        parts = parse_xml(archive.read("_rels/.rels"))
        [main] = [part for part in parts if part.get("Type").endswith("/officeDocument")]
        stream = archive.open(main.get("Target").removeprefix("/"))
        events = etree.iterparse(stream, tag=(qn("w:p"), qn("w:tr")), resolve_entities=False)
        events.set_element_class_lookup(element_class_lookup)
        for _event, element in events:
            if next(element.iterancestors(qn("w:p")), None) is not None:
                continue  # a text box comes with the paragraph that holds it
            paragraphs = element.iter(qn("w:p")) if element.tag == qn("w:p") else ()
            for paragraph in paragraphs:
                # `paragraph.text` would leave out the words inserted with "Track changes".
                yield "".join(run.text for run in paragraph.iter(qn("w:r")))
            for earlier in list(element.itersiblings(element.tag, preceding=True)):
                element.getparent().remove(earlier)
            element.clear()
