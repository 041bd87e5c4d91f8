"""The width of a page's text, and an estimate of how wide a line is."""

from __future__ import annotations

from bot.lib.vocabulary.alphabet import WIDE_LOWER

TEXT_WIDTH_MM = 165


BOLD_WIDENING = 1.08


def text_width(text: str, font_size: float, *, is_bold: bool = False) -> float:
    """Return about how many points a line takes in Times New Roman."""
    ems = 0.0
    for character in text:
        if character.isupper() or character in WIDE_LOWER or character in "—№%…":
            ems += 0.74
        elif character.isspace() or character in ".,:;()-fijlrt":
            ems += 0.28
        else:
            ems += 0.5
    if is_bold:
        ems *= BOLD_WIDENING
    return ems * font_size
