"""The check-in poster of a meeting: a numeric code and a QR code, as PNG or HTML."""

from __future__ import annotations

import html
import struct
import zlib
from collections.abc import Sequence
from dataclasses import dataclass

import segno

from bot.reports.html_page import html_document

_DIGIT_BITMAPS = (
    "01110 10001 10011 10101 11001 10001 01110",
    "00100 01100 00100 00100 00100 00100 01110",
    "01110 10001 00001 00010 00100 01000 11111",
    "11111 00010 00100 00010 00001 10001 01110",
    "00010 00110 01010 10010 11111 00010 00010",
    "11111 10000 11110 00001 00001 10001 01110",
    "00110 01000 10000 11110 10001 10001 01110",
    "11111 00001 00010 00100 01000 01000 01000",
    "01110 10001 10001 01110 10001 10001 01110",
    "01110 10001 10001 01111 00001 00010 01100",
)
_DIGIT_DOT_PIXELS = 30
_QR_MODULE_PIXELS = 18
_MARGIN_PIXELS = 72

_CSS = """
@page { size: A4; margin: 12mm }
body { margin: 0 auto; max-width: 186mm; text-align: center; font: 14pt/1.4 system-ui, sans-serif;
  color: #000; background: #fff }
h1 { font-size: 22pt; margin: 4mm 0 }
svg { display: block; width: 110mm; height: 110mm; max-width: 80vw; margin: 0 auto }
strong { display: block; font-size: 84pt; line-height: 1.2; letter-spacing: .12em }
small { overflow-wrap: anywhere }
"""


@dataclass(frozen=True)
class CheckinPoster:
    """The digits that attendees type, and the link that they scan, to check in."""

    code: str
    link: str


def render_poster_png(poster: CheckinPoster) -> bytes:
    """Return a PNG of the digits above the QR code, for a screen or projector."""
    digits = _scale_bitmap(_code_bitmap(poster.code), _DIGIT_DOT_PIXELS)
    return _encode_png([*digits, *_qr_pixels(poster.link)])


def render_qr_png(poster: CheckinPoster) -> bytes:
    """Return a PNG of the QR code alone, for a page that has the digits as text."""
    return _encode_png(_qr_pixels(poster.link))


def _qr_pixels(link: str) -> list[bytes]:
    return _scale_bitmap(segno.make(link, error="m").matrix, _QR_MODULE_PIXELS)


def _code_bitmap(code: str) -> list[list[int]]:
    """Return rows of dots (1 is black), with a gap between digits and a blank row below."""
    glyphs = [_DIGIT_BITMAPS[int(digit)].split() for digit in code]
    rows = ["0".join(digit[row] for digit in glyphs) for row in range(len(glyphs[0]))]
    return [[int(dot) for dot in row] for row in [*rows, "0" * len(rows[0])]]


def _scale_bitmap(rows: Sequence[Sequence[int]], size: int) -> list[bytes]:
    """Return greyscale pixel rows in which each dot is a square of `size` pixels."""
    lines = [b"".join((b"\0" if dot else b"\xff") * size for dot in row) for row in rows]
    return [line for line in lines for _ in range(size)]


def _encode_png(lines: Sequence[bytes]) -> bytes:
    """Encode greyscale rows as a PNG, centring each row and adding a margin."""
    width = max(map(len, lines)) + 2 * _MARGIN_PIXELS
    blank = [b"\xff" * width] * _MARGIN_PIXELS
    rows = [*blank, *(line.center(width, b"\xff") for line in lines), *blank]
    header = struct.pack(">IIBBBBB", width, len(rows), 8, 0, 0, 0, 0)
    pixels = zlib.compress(b"".join(b"\0" + row for row in rows), 9)
    chunks = ((b"IHDR", header), (b"IDAT", pixels), (b"IEND", b""))
    return b"\x89PNG\r\n\x1a\n" + b"".join(_png_chunk(kind, content) for kind, content in chunks)


def _png_chunk(kind: bytes, content: bytes) -> bytes:
    payload = kind + content
    return struct.pack(">I", len(content)) + payload + struct.pack(">I", zlib.crc32(payload))


def render_poster_html(
    poster: CheckinPoster, title: str, instructions: Sequence[str], *, language: str
) -> bytes:
    """Return a UTF-8 HTML page that prints on one A4 sheet.

    `instructions` has two texts: one goes above the QR code and one above the digits.
    """
    qr_svg = segno.make(poster.link, error="m").svg_inline(border=4, omitsize=True)
    scan_hint, type_hint = map(html.escape, instructions)
    body = [
        f"<p>{scan_hint}</p>\n{qr_svg}\n<p>{type_hint}</p>\n<strong>{poster.code}</strong>",
        f"<small>{html.escape(poster.link)}</small>",
    ]
    return html_document(title, body, css=_CSS, language=language).encode()
