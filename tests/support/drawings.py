"""Checks the geometry of a chart without painting it."""

from __future__ import annotations

from itertools import combinations

from bot.lib.charts.drawing import MAX_HEIGHT, WIDTH, Box, Drawing, Label, Line, Marker, Rectangle

CLEARANCE = 0.1
"""The millimetres that must be free around a label."""


def list_labels(drawing: Drawing) -> list[Label]:
    return [shape for shape in drawing.shapes if isinstance(shape, Label)]


def list_texts(drawing: Drawing) -> list[str]:
    return [label.text for label in list_labels(drawing)]


def overlap(first: Box, second: Box) -> bool:
    overlap_across = first.left < second.right and second.left < first.right
    return overlap_across and first.top < second.bottom and second.top < first.bottom


def contains(outer: Box, inner: Box) -> bool:
    fits_across = outer.left <= inner.left and inner.right <= outer.right
    return fits_across and outer.top <= inner.top and inner.bottom <= outer.bottom


def assert_legible(drawing: Drawing) -> None:
    """Check that the drawing fits a page, and that nothing leaves the sheet.

    No label may touch another label, a bar or a marker, or cross the edge of a rectangle.
    """
    assert drawing.height <= MAX_HEIGHT
    sheet = Box(0, 0, WIDTH, drawing.height).expand(0.001)
    labels = [(label.text, label.box.expand(CLEARANCE)) for label in list_labels(drawing)]
    for (first, first_box), (second, second_box) in combinations(labels, 2):
        assert not overlap(first_box, second_box), f"{first!r} touches {second!r}"
    for shape in drawing.shapes:
        if isinstance(shape, Line):
            for point in shape.points:
                assert contains(sheet, Box(*point, *point)), f"a line leaves the sheet at {point}"
        else:
            assert contains(sheet, shape.box), f"{shape} leaves the sheet"
    areas = [shape for shape in drawing.shapes if isinstance(shape, Marker | Rectangle)]
    for text, box in labels:
        touched = [area for area in areas if overlap(area.box, box)]
        for area in touched:
            assert isinstance(area, Rectangle), f"{text!r} touches {area}"
            assert not area.is_bar, f"{text!r} touches {area}"
        if touched:  # the last one covers the edges of the others
            assert contains(touched[-1].box, box), f"{text!r} crosses the edge of {touched[-1]}"
