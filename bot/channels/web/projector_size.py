"""Chooses the largest type in which the projector's page fits a screen of 16:9.

Nobody can scroll there and the page has no script, so its height is estimated from its text. All
lengths are in rem, and repeat those of the `.projector` rules in page.css.
"""

from __future__ import annotations

from math import ceil

from bot.framework.i18n import html_to_plain_text
from bot.framework.rendered import RenderedBlock, RenderedScreen

_SCALE_BY_CLASS = {"": 1.0, "long": 0.84, "longer": 0.69}
_SMALLEST_CLASS = "longest"
_HEIGHT = 24.3
_WIDTH = 28.5
"""The room beside the QR code, in the largest type."""
_CHARACTER_WIDTH = 0.6
"""In units of the font's size, with an allowance for the ends of lines."""
_BLOCK_GAP = 1.1
_LONG_QUOTE_CHARS = 200


def choose_size_class(rendered: RenderedScreen) -> str:
    """Return the CSS class that makes the type smaller; "" if the page fits without one."""
    for size_class, scale in _SCALE_BY_CLASS.items():
        if _estimate_height(rendered, _WIDTH / scale) <= _HEIGHT / scale:
            return size_class
    return _SMALLEST_CLASS


def _estimate_height(rendered: RenderedScreen, width: float) -> float:
    blocks = [block for block in rendered.body if not block.is_aside]
    height = sum(_block_height(block, width) for block in blocks) + _BLOCK_GAP * len(blocks)
    heading = rendered.heading
    if heading is None:
        return height
    has_callout = any(block.kind == "callout" for block in blocks)
    title_size = 1.375 if has_callout else 2.5
    height += _text_height(heading.eyebrow, width, size=0.875)
    height += _text_height(heading.html, width, size=title_size, leading=1.16)
    return height + sum(_text_height(fact.cells[0], width) for fact in heading.rows)


def _block_height(block: RenderedBlock, width: float) -> float:
    if block.kind == "callout":
        inner_width = width - 2.25
        if len(block.quote) > _LONG_QUOTE_CHARS:
            quote_height = _text_height(block.quote, inner_width, size=1.125)
        else:
            quote_height = _text_height(block.quote, inner_width, size=1.625, leading=1.2)
        return 4 + quote_height + _text_height(block.text, inner_width, size=0.9375)
    if block.look == "bars":
        return sum(_text_height(figure.label, width * 0.55) for figure in block.figures)
    if block.kind == "figures":
        return 5.2
    return _text_height(block.html, width)


def _text_height(html: str, width: float, *, size: float = 1, leading: float = 1.5) -> float:
    line_count = 0
    for line in html_to_plain_text(html).splitlines():
        line_count += ceil(len(line) * _CHARACTER_WIDTH * size / width)
    return line_count * size * leading
