"""Measuring text, and painting shapes."""

from __future__ import annotations

from io import BytesIO

import pytest
from PIL import Image, ImageChops

from bot.lib.charts.drawing import (
    GREEN,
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
from bot.lib.charts.png import build_png
from bot.lib.charts.text import BOLD, REGULAR, keep_drawable
from tests.support.drawings import assert_legible, contains


def find_ink(drawing: Drawing) -> Box:
    """Paint the drawing, and return the area that is not white."""
    image = Image.open(BytesIO(build_png(drawing))).convert("RGB")
    assert image.size == drawing.size_in_pixels
    edges = ImageChops.invert(image).getbbox()
    return Box(*(edge / PIXELS_PER_MM for edge in edges))


def test_font_has_the_letters_and_signs_of_names():
    text = "«Ёж» „Й“ № 1 — … ӘҒҚҢӨҰҮҺІ әғқңөұүһі ЄЇҐ єїґ Ўў ŁŠğßøő ₽ ®"
    assert keep_drawable(text) == text


def test_characters_that_the_font_lacks_are_left_out():
    assert keep_drawable("Завод 🚀\x07\n汉 «Луч»\u200b") == "Завод «Луч»"


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("Луч", ["Луч"]),
        ("Приобская биокерамика", ["Приобская", "биокерамика"]),
        ("Медпоставка-Регион", ["Медпоставка-", "Регион"]),
        ("Ш" * 100, ["Ш" * 7, "Ш" * 6 + "…"]),
        ("", [""]),
    ],
)
def test_text_is_wrapped_and_then_shortened(text: str, lines: list[str]):
    assert REGULAR.wrap(text, 21, 2) == lines


@pytest.mark.parametrize("align", ["left", "centre", "right"])
@pytest.mark.parametrize("font", [REGULAR, BOLD])
def test_painted_label_stays_in_its_measured_box(font, align):
    label = Label("ООО «Приобская биокерамика» (Supply)", 80, 5, font, align=align)
    assert contains(label.box.expand(0.4), find_ink(Drawing(10, [label])))


@pytest.mark.parametrize(
    "shape",
    [
        Rectangle(Box(4, 4, 4, 6), GREEN),
        Rectangle(Box(3, 3, 7, 7), WHITE, GREEN, radius=1),
        Line([Point(3, 5), Point(5, 5)], GREEN, is_dashed=True, has_head=True),
        *[
            Marker(Point(5, 5), shape, WHITE, GREEN)
            for shape in ("circle", "square", "diamond", "left", "right")
        ],
    ],
)
def test_shape_is_painted_where_it_is(shape):
    assert contains(Box(2.8, 2.8, 7.2, 7.2), find_ink(Drawing(10, [shape])))


@pytest.mark.parametrize(
    "shape",
    [
        Label("Другая", 12, 6),
        Label("За краем", 160, 5),
        Rectangle(Box(0, 0, 50, 10), GREEN, is_bar=True),
        Rectangle(Box(0, 0, 12, 10), WHITE),
        Marker(Point(12, 5), "circle", GREEN, GREEN),
        Line([Point(0, 0), Point(0, 11)], GREEN),
    ],
)
def test_check_of_the_geometry_notices_each_fault(shape):
    with pytest.raises(AssertionError):
        assert_legible(Drawing(10, [Label("Надпись", 10, 5), shape]))
