"""Measures, wraps and shortens text in the font that comes with the bot. Widths are in mm."""

from __future__ import annotations

import unicodedata
from dataclasses import dataclass
from functools import cache, lru_cache
from pathlib import Path

from PIL import ImageFont

MM_PER_POINT = 25.4 / 72
LINE_HEIGHT = 3.3
"""The distance between two lines of a label, in millimetres."""
ELLIPSIS = "…"

_FONTS = Path(__file__).parent / "fonts"
_MEASURING_PIXELS = 512
"""A size at which the rounding of a glyph's width to whole pixels does not matter."""
_COMPARING_PIXELS = 16
_NOT_IN_ANY_FONT = "\U0010ffff"
_CACHED_CHARACTERS = 4096


@dataclass(frozen=True)
class Font:
    """A size and weight of the font."""

    size: float = 7.5
    """In points."""
    is_bold: bool = False

    @property
    def height(self) -> float:
        return self.size * MM_PER_POINT

    def measure(self, text: str) -> float:
        """Return the width of one line. Kerning is ignored: it only makes a line a bit shorter."""
        return self.height * sum(_measure_character(char, is_bold=self.is_bold) for char in text)

    def shorten(self, text: str, width: float) -> str:
        """Return the text as one line, which ends in an ellipsis if it would be too wide."""
        line = keep_drawable(text)
        if self._fits(line, width):
            return line
        length = self._count_fitting(line, width - self.measure(ELLIPSIS))
        return line[:length].rstrip(" ,.") + ELLIPSIS

    def wrap(self, text: str, width: float, max_lines: int) -> list[str]:
        """Break the text into lines, and shorten the last one if there would be too many.

        A line ends at a space or after a hyphen. Only a word wider than a line is cut in two.
        """
        lines: list[str] = []
        rest = keep_drawable(text)
        while len(lines) < max_lines - 1 and not self._fits(rest, width):
            fitting = max(self._count_fitting(rest, width), 1)
            last_space = rest.rfind(" ", 0, fitting + 1)
            after_last_hyphen = rest.rfind("-", 0, fitting) + 1
            end = max(last_space, after_last_hyphen) or fitting
            lines.append(rest[:end])
            rest = rest[end:].lstrip()
        lines.append(self.shorten(rest, width))
        return lines

    def _fits(self, text: str, width: float) -> bool:
        return self._count_fitting(text, width) == len(text)

    def _count_fitting(self, text: str, width: float) -> int:
        """Return how many of the first characters fit."""
        room = width / self.height
        for count, char in enumerate(text):
            room -= _measure_character(char, is_bold=self.is_bold)
            if room < 0:
                return count
        return len(text)


REGULAR = Font()
BOLD = Font(is_bold=True)
SMALL = Font(7)
SMALL_BOLD = Font(7, is_bold=True)


def keep_drawable(text: str) -> str:
    """Return the text as one line, without the characters that would show as empty boxes."""
    composed = unicodedata.normalize("NFC", text)
    for char in set(composed):
        if not char.isspace() and not _has_glyph(char):
            composed = composed.replace(char, "")
    return " ".join(composed.split())


@cache
def load_font(pixels: float, *, is_bold: bool) -> ImageFont.FreeTypeFont:
    name = "DejaVuSans-Bold.ttf" if is_bold else "DejaVuSans.ttf"
    # The other layout engine needs a library of the system, so its results differ by machine.
    return ImageFont.truetype(_FONTS / name, pixels, layout_engine=ImageFont.Layout.BASIC)


@lru_cache(_CACHED_CHARACTERS)
def _measure_character(char: str, *, is_bold: bool) -> float:
    """Return a character's width as a share of the font's size."""
    return load_font(_MEASURING_PIXELS, is_bold=is_bold).getlength(char) / _MEASURING_PIXELS


@lru_cache(_CACHED_CHARACTERS)
def _has_glyph(char: str) -> bool:
    """Whether both weights have the character. For one that it lacks, a font draws a box."""
    if not char.isprintable():
        return False
    for is_bold in (False, True):
        font = load_font(_COMPARING_PIXELS, is_bold=is_bold)
        if bytes(font.getmask(char)) == bytes(font.getmask(_NOT_IN_ANY_FONT)):
            return False
    return True
