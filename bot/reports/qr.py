"""Links as QR codes: a single PNG, or a printable sheet of cards to cut out."""

from __future__ import annotations

import html
from collections.abc import Sequence
from dataclasses import dataclass
from io import BytesIO

_LOOK = """
@page { size: A4; margin: 10mm }
* { box-sizing: border-box }
body { margin: 0 auto; max-width: 190mm; font: 11pt/1.3 system-ui, sans-serif; color: #000 }
h1 { font-size: 14pt; margin: 0 0 4mm }
ul { list-style: none; margin: 0; padding: 0; display: grid; grid-template-columns: 1fr 1fr }
li { border: 1px dashed #999; padding: 4mm; height: 66mm; text-align: center; overflow: hidden;
  break-inside: avoid }
li svg { display: block; width: 35mm; height: 35mm; margin: 0 auto 1mm }
li b, li span, li small { display: block; overflow-wrap: anywhere }
li b { font-size: 10pt; max-height: 3.9em; overflow: hidden }
li small { font-size: 7pt }
@media screen { body { padding: 1rem } }
"""
_MODULE, _MARGIN = 10, 4
_MASK = 2
"""Fixed, because cameras read any mask and finding the best takes five times as long."""


@dataclass(frozen=True)
class Ticket:
    """One card of a sheet: a link, and the text that says whom it is for."""

    link: str
    heading: str
    line: str


def picture(link: str) -> bytes:
    import segno  # noqa: PLC0415 - imported lazily to keep start-up fast

    drawn = BytesIO()
    segno.make(link, error="m").save(drawn, kind="png", scale=_MODULE, border=_MARGIN)
    return drawn.getvalue()


def sheet(title: str, tickets: Sequence[Ticket], *, language: str) -> bytes:
    """Return a UTF-8 HTML page that prints eight cards per A4 sheet."""
    head = f'<!doctype html>\n<html lang="{language}">\n<meta charset="utf-8">'
    said = html.escape(title)
    lines = [
        head,
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>{said}</title>\n<style>{_LOOK}</style>\n<h1>{said}</h1>\n<ul>",
        *map(_drawn, tickets),
        "</ul>\n</html>",
    ]
    return "\n".join(lines).encode()


def _drawn(ticket: Ticket) -> str:
    import segno  # noqa: PLC0415 - imported lazily to keep start-up fast

    made = segno.make(ticket.link, error="m", mask=_MASK)
    code = made.svg_inline(border=_MARGIN, omitsize=True)
    heading, line, link = map(html.escape, (ticket.heading, ticket.line, ticket.link))
    return f"<li>{code}<b>{heading}</b><span>{line}</span><small>{link}</small></li>"
