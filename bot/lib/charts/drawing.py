"""A chart as shapes on a sheet. Lengths are in millimetres, from the top left corner."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from bot.lib.charts.text import LINE_HEIGHT, REGULAR, Font, keep_drawable

WIDTH = 165.0
"""That of the text on a page of A4."""
MAX_HEIGHT = 215.0
"""What fits on a page of A4 together with a heading and a caption."""
PIXELS_PER_MM = 10
"""254 dots per inch: sharp in print, and no side is longer than Telegram's 2,560 pixels."""
HEAD_LENGTH = 1.8
"""That of an arrow's head."""

INK = "#17211f"
GREY = "#55625e"
RULE = "#b4bfba"
PALE = "#f1f5f3"
GREEN = "#14664f"
WHITE = "#ffffff"


Align = Literal["left", "centre", "right"]


class Point(NamedTuple):
    x: float
    y: float


class Box(NamedTuple):
    """An upright rectangular area."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def width(self) -> float:
        return self.right - self.left

    @property
    def height(self) -> float:
        return self.bottom - self.top

    @property
    def centre(self) -> Point:
        return Point((self.left + self.right) / 2, (self.top + self.bottom) / 2)

    def expand(self, margin: float) -> Box:
        return Box(self.left - margin, self.top - margin, self.right + margin, self.bottom + margin)


@dataclass(frozen=True)
class Label:
    """One line of text."""

    text: str
    x: float
    """Of its left end, its centre or its right end, according to `align`."""
    y: float
    """Of its middle."""
    font: Font = REGULAR
    colour: str = INK
    align: Align = "left"

    @property
    def box(self) -> Box:
        width = self.font.measure(keep_drawable(self.text))
        left = self.x
        if self.align == "centre":
            left -= width / 2
        elif self.align == "right":
            left -= width
        return Box(left, self.y - self.font.height / 2, left + width, self.y + self.font.height / 2)


@dataclass(frozen=True)
class Rectangle:
    box: Box
    fill: str
    outline: str | None = None
    radius: float = 0
    """That of its corners."""
    is_bar: bool = False
    """Whether labels must keep off it. Any other rectangle may hold labels."""


@dataclass(frozen=True)
class Line:
    """Straight pieces from point to point."""

    points: Sequence[Point]
    colour: str
    width: float = 0.2
    is_dashed: bool = False
    has_head: bool = False
    """Whether it is an arrow. The head continues the last piece by HEAD_LENGTH."""


@dataclass(frozen=True)
class Marker:
    """A small sign, such as a milestone's. Labels must keep off it."""

    centre: Point
    shape: Literal["circle", "square", "diamond", "left", "right"]
    """The last two are triangles that point that way."""
    fill: str
    outline: str
    size: float = 2.2
    """Its width and height."""

    @property
    def box(self) -> Box:
        return Box(*self.centre, *self.centre).expand(self.size / 2)


Shape = Label | Rectangle | Line | Marker


@dataclass
class Drawing:
    """A white sheet of WIDTH. A later shape covers an earlier one."""

    height: float
    shapes: list[Shape] = field(default_factory=list)

    @property
    def size_in_pixels(self) -> tuple[int, int]:
        return math.ceil(WIDTH * PIXELS_PER_MM), math.ceil(self.height * PIXELS_PER_MM)

    def add(self, *shapes: Shape) -> None:
        self.shapes.extend(shapes)

    def write(
        self,
        lines: Sequence[str],
        x: float,
        y: float,
        *,
        font: Font = REGULAR,
        colour: str = INK,
        align: Align = "left",
    ) -> None:
        """Add a label for each line, so that the middle of them all is at `y`."""
        first_y = y - LINE_HEIGHT * (len(lines) - 1) / 2
        for number, line in enumerate(lines):
            if line:
                self.add(Label(line, x, first_y + LINE_HEIGHT * number, font, colour, align))
