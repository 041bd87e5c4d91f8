"""Paints a `Drawing` with Pillow. That takes a fraction of a second, so a child process does it."""

from __future__ import annotations

import math
from collections.abc import Sequence
from io import BytesIO
from itertools import pairwise

from PIL import Image
from PIL.ImageDraw import ImageDraw

from bot.lib.charts.drawing import (
    HEAD_LENGTH,
    PIXELS_PER_MM,
    WHITE,
    Box,
    Drawing,
    Label,
    Line,
    Marker,
    Point,
    Rectangle,
)
from bot.lib.charts.text import keep_drawable, load_font

_OVERSAMPLING = 2
"""Pillow does not smooth lines, so the picture is painted this many times larger and reduced."""
_SCALE = PIXELS_PER_MM * _OVERSAMPLING
_OUTLINE_PIXELS = round(0.22 * _SCALE)
_PALETTE_SIZE = 128
_DASH = 1.1
_DASH_GAP = 0.6
_DOTS_PER_INCH = PIXELS_PER_MM * 25.4
_ANCHORS = {"left": "lm", "centre": "mm", "right": "rm"}


def build_png(drawing: Drawing) -> bytes:
    """Return a picture of `drawing.size_in_pixels`."""
    width, height = drawing.size_in_pixels
    image = Image.new("RGB", (width * _OVERSAMPLING, height * _OVERSAMPLING), WHITE)
    canvas = ImageDraw(image)
    for shape in drawing.shapes:
        match shape:
            case Label():
                _paint_label(canvas, shape)
            case Rectangle():
                _paint_rectangle(canvas, shape)
            case Line():
                _paint_line(canvas, shape)
            case Marker():
                _paint_marker(canvas, shape)
    image = image.reduce(_OVERSAMPLING).quantize(_PALETTE_SIZE)
    content = BytesIO()
    image.save(content, "PNG", dpi=(_DOTS_PER_INCH, _DOTS_PER_INCH))
    return content.getvalue()


def _paint_label(canvas: ImageDraw, label: Label) -> None:
    font = load_font(label.font.height * _SCALE, is_bold=label.font.is_bold)
    position = (label.x * _SCALE, label.y * _SCALE)
    canvas.text(position, keep_drawable(label.text), label.colour, font, _ANCHORS[label.align])


def _paint_rectangle(canvas: ImageDraw, rectangle: Rectangle) -> None:
    canvas.rounded_rectangle(
        _scale_box(rectangle.box),
        round(rectangle.radius * _SCALE),
        rectangle.fill,
        rectangle.outline,
        _OUTLINE_PIXELS,
    )


def _paint_line(canvas: ImageDraw, line: Line) -> None:
    strokes = [line.points]
    if line.is_dashed:
        strokes = _cut_into_dashes(line.points)
    for stroke in strokes:
        canvas.line(_scale_points(stroke), line.colour, round(line.width * _SCALE), "curve")
    if line.has_head:
        canvas.polygon(_scale_points(_find_head(line)), line.colour)


def _cut_into_dashes(points: Sequence[Point]) -> list[Sequence[Point]]:
    dashes: list[Sequence[Point]] = []
    dash: list[Point] = []
    travelled = 0.0
    for start, end in pairwise(points):
        length = math.dist(start, end)
        step_count = math.ceil(length * PIXELS_PER_MM)
        for step in range(step_count):
            share = step / step_count
            if (travelled + share * length) % (_DASH + _DASH_GAP) < _DASH:
                x = start.x + (end.x - start.x) * share
                y = start.y + (end.y - start.y) * share
                dash.append(Point(x, y))
            elif dash:
                dashes.append([dash[0], dash[-1]])
                dash = []
        travelled += length
    if dash:
        dashes.append([dash[0], points[-1]])
    return dashes


def _find_head(line: Line) -> list[Point]:
    """Return the corners of an arrow's head."""
    before = line.points[-2]
    end = line.points[-1]
    angle = math.atan2(end.y - before.y, end.x - before.x)
    half_width = 0.5 + 0.7 * line.width
    across_x = -math.sin(angle) * half_width
    across_y = math.cos(angle) * half_width
    return [
        Point(end.x + math.cos(angle) * HEAD_LENGTH, end.y + math.sin(angle) * HEAD_LENGTH),
        Point(end.x + across_x, end.y + across_y),
        Point(end.x - across_x, end.y - across_y),
    ]


def _paint_marker(canvas: ImageDraw, marker: Marker) -> None:
    if marker.shape == "circle":
        canvas.ellipse(_scale_box(marker.box), marker.fill, marker.outline, _OUTLINE_PIXELS)
        return
    left, top, right, bottom = marker.box
    x, y = marker.centre
    corners = {
        "square": [Point(left, top), Point(right, top), Point(right, bottom), Point(left, bottom)],
        "diamond": [Point(x, top), Point(right, y), Point(x, bottom), Point(left, y)],
        "left": [Point(left, y), Point(right, top), Point(right, bottom)],
        "right": [Point(right, y), Point(left, top), Point(left, bottom)],
    }
    points = _scale_points(corners[marker.shape])
    canvas.polygon(points, marker.fill)
    # A wide outline of `polygon` would take a mask as large as the whole picture.
    canvas.line([*points, *points[:2]], marker.outline, _OUTLINE_PIXELS, "curve")


def _scale_box(box: Box) -> list[int]:
    return [round(edge * _SCALE) for edge in box]


def _scale_points(points: Sequence[Point]) -> list[tuple[int, int]]:
    return [(round(point.x * _SCALE), round(point.y * _SCALE)) for point in points]
