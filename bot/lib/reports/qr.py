"""Links as QR codes."""

from __future__ import annotations

import segno

_BORDER_MODULES = 4


def render_qr_svg(link: str) -> str:
    """Return an SVG element without a size, to be put into a page."""
    return segno.make(link, error="m").svg_inline(border=_BORDER_MODULES, omitsize=True)
