"""Draws a `Chart` with matplotlib, legibly on a phone. Runs only in `render_worker`."""

from __future__ import annotations

from io import BytesIO
from itertools import accumulate

from matplotlib import rc_context
from matplotlib.axes import Axes
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure
from matplotlib.font_manager import findfont, get_font
from matplotlib.patches import Arc
from matplotlib.text import Text

from bot.lib.chart import (
    BAR_PIXELS,
    FOOTER_PIXELS,
    HEADER_PIXELS,
    LINE_PIXELS,
    NODE_PIXELS,
    WIDTH_PIXELS,
    Chart,
)

_DPI = 72
"""The resolution at which a point equals a pixel, the unit of all sizes here."""
_LEFT = 24.0
_TEXT_WIDTH = WIDTH_PIXELS - 2 * _LEFT
_END_ROOM = 96  # for a label after the last bar or line
_GAP = 8
_BAR_HEIGHT = 22
_MIN_BAR_WIDTH = 4
_MAP_LABEL_SHARE = 0.62
_MIN_ARC_REACH = 22
_ARROW_LENGTH = 14
_INK = "#1b2430"
_GREY = "#55606e"
_GRID = "#dde2e8"
_COLOURS = {
    "accent": "#2274ae",
    "muted": "#98a8b8",
    "good": "#2e8555",
    "warning": "#b77c10",
    "bad": "#c43d32",
}


def build_png(chart: Chart[str]) -> bytes:
    """Return a picture of `chart.size`. Long labels are cut, and missing glyphs left out."""
    width, height = chart.size()
    figure = Figure((width / _DPI, height / _DPI), _DPI)
    content = BytesIO()
    canvas = FigureCanvasAgg(figure)
    axes = figure.add_axes((0, 0, 1, 1), xlim=(0, width), ylim=(height, 0))
    axes.set_axis_off()
    with rc_context({"text.parse_math": False}):  # text between two $ is not a formula
        if chart.nodes:
            _draw_map(axes, chart)
        else:
            _draw_bars(axes, chart, bottom=height - FOOTER_PIXELS)
        canvas.print_figure(content, format="png")
    return content.getvalue()


def _draw_map(axes: Axes, chart: Chart[str]) -> None:
    """Write one node on each line, with the arcs on their right and the legend below."""
    width, height = chart.size()
    lines_y = [HEADER_PIXELS + NODE_PIXELS * index for index in range(len(chart.nodes))]
    _add_text(axes, chart.title, (_LEFT, 44), size=24, weight="bold")
    labels = []
    for node, y in zip(chart.nodes, lines_y, strict=True):
        weight = "bold" if node.tone == "accent" else "normal"
        colour = _COLOURS["bad"] if node.tone == "bad" else _INK
        max_width = width * _MAP_LABEL_SHARE
        labels.append(
            _add_text(axes, node.label, (0, y), weight=weight, colour=colour, max_width=max_width)
        )
    labels_right = _LEFT + max(map(_width, labels))
    for label, node, y in zip(labels, chart.nodes, lines_y, strict=True):
        label.set_x(labels_right - _width(label))
        axes.plot(labels_right + 2 * _GAP, y, "o", markersize=12, color=_COLOURS[node.tone])
    _draw_arcs(axes, chart, lines_y, arcs_x=labels_right + 3 * _GAP)
    for number, line in enumerate(reversed(chart.legend)):
        y = height - FOOTER_PIXELS + _GAP - LINE_PIXELS * number
        _add_text(axes, line, (_LEFT, y), size=20, colour=_GREY)


def _draw_arcs(axes: Axes, chart: Chart[str], lines_y: list[int], *, arcs_x: float) -> None:
    """Join the nodes with half-ellipses that widen with their length."""
    width, _height = chart.size()
    longest = max((abs(arc.end - arc.start) for arc in chart.arcs), default=1)
    room = width - _LEFT - arcs_x - _MIN_ARC_REACH - _ARROW_LENGTH
    reach_per_line = min(room / longest, NODE_PIXELS / 2)
    colour = _COLOURS["accent"]
    pairs = {(arc.start, arc.end) for arc in chart.arcs}
    for start, end, is_dashed in chart.arcs:
        start_y = lines_y[start]
        end_y = lines_y[end]
        reach = _MIN_ARC_REACH + reach_per_line * abs(end - start)
        if end < start and (end, start) in pairs:
            reach += _ARROW_LENGTH  # or it would cover the arc in the other direction
        middle_y = (start_y + end_y) / 2
        centre = (arcs_x, middle_y)
        size = (2 * reach, abs(end_y - start_y))
        style = "--" if is_dashed else "-"
        head = "v" if end > start else "^"
        axes.add_patch(Arc(centre, *size, theta1=-90, theta2=90, color=colour, lw=2, ls=style))
        # The ends of an arc are shared with other arcs, so only its middle can show the direction.
        axes.plot(arcs_x + reach, middle_y, head, markersize=_ARROW_LENGTH - 2, color=colour)


def _draw_bars(axes: Axes, chart: Chart[str], *, bottom: int) -> None:
    low, high = _find_axis_range(chart)
    tops = list(accumulate(map(chart.row_height, chart.bars), initial=HEADER_PIXELS))
    labels = _add_bar_labels(axes, chart, tops)
    axis_left = _LEFT
    if chart.is_wide:
        axis_left += max(map(_width, labels), default=0) + _LEFT
    axis_right = chart.size()[0] - _LEFT

    def to_x(value: int) -> float:
        return axis_left + (axis_right - axis_left - _END_ROOM) * (value - low) / (high - low or 1)

    marker_x = to_x(chart.marker.position) if chart.marker else -WIDTH_PIXELS
    title_y = 36 if chart.grid else 52
    _add_text(axes, chart.title, (_LEFT, title_y), size=24, weight="bold")
    for line in chart.grid:
        x = to_x(line.position)
        axes.vlines(x, HEADER_PIXELS - 34, bottom, _GRID, zorder=0)
        _add_text(axes, line.label, (x + _GAP, HEADER_PIXELS - 22), size=18, colour=_GREY)

    for bar, top in zip(chart.bars, tops, strict=False):
        height = chart.row_height(bar)
        left = to_x(bar.start)
        right = max(to_x(bar.end), left + _MIN_BAR_WIDTH)
        if chart.is_wide:
            band_height = height
            y = top + height / 2
        else:
            band_height = BAR_PIXELS - _GAP
            y = top + height - BAR_PIXELS / 2
        axes.barh(y, right - left, _BAR_HEIGHT, left, color=_COLOURS[bar.tone])
        note = _add_text(axes, bar.note, (0, y), size=20, colour=_GREY)
        note.set_x(
            _place_note(
                _width(note), bar=(left, right), axis=(axis_left, axis_right), marker_x=marker_x
            )
        )
        axes.vlines(marker_x, y - band_height / 2, y + band_height / 2, _INK, linewidth=2)
        if chart.is_wide:
            axes.hlines(top, _LEFT, axis_right, _GRID, zorder=0)

    if chart.marker:
        label = _add_text(axes, chart.marker.label, (0, bottom + 20), size=20, weight="bold")
        label.set_x(max(axis_left, min(marker_x - _width(label) / 2, axis_right - _width(label))))


def _find_axis_range(chart: Chart[str]) -> tuple[int, int]:
    values = [line.position for line in chart.grid]
    if chart.marker:
        values.append(chart.marker.position)
    for bar in chart.bars:
        values += [bar.start, bar.end]
    return min(values), max(values)


def _add_bar_labels(axes: Axes, chart: Chart[str], tops: list[int]) -> list[Text]:
    first_line_y = LINE_PIXELS if chart.is_wide else LINE_PIXELS / 2 + 4
    labels = []
    for bar, top in zip(chart.bars, tops, strict=False):
        for number, text in enumerate(bar.label_lines):
            labels.append(_add_text(axes, text, (_LEFT, top + first_line_y + number * LINE_PIXELS)))
    return labels


def _place_note(
    width: float, *, bar: tuple[float, float], axis: tuple[float, float], marker_x: float
) -> float:
    """Return a note's left edge: after the bar, or else before it, or else after the marker."""
    bar_left, bar_right = bar
    axis_left, axis_right = axis
    for x in (bar_right + _GAP, bar_left - _GAP - width, marker_x + _GAP):
        fits_axis = axis_left <= x <= axis_right - width
        covers_marker = x - _GAP < marker_x < x + width + _GAP
        covers_bar = bar_left - width < x < bar_right
        if fits_axis and not covers_marker and not covers_bar:
            return x
    return min(bar_right + _GAP, axis_right - width)


def _add_text(
    axes: Axes,
    content: str,
    position: tuple[float, float],
    *,
    size: int = 22,
    weight: str = "normal",
    colour: str = _INK,
    max_width: float = _TEXT_WIDTH,
) -> Text:
    """Add one line that is cut to `max_width` and covers the lines behind it."""
    text = axes.text(*position, "", size=size, weight=weight, color=colour, va="center")
    text.set_bbox({"facecolor": "white", "linewidth": 0, "pad": 1})
    font = get_font(findfont(text.get_fontproperties()))
    drawable = (char for char in content if char.isspace() or font.get_char_index(ord(char)))
    line = " ".join("".join(drawable).split())
    text.set_text(line)
    while (overflow := _width(text) / max_width) > 1:
        line = line[: int(len(line) / overflow) - 1].rstrip()
        text.set_text(f"{line}…")
    return text


def _width(text: Text) -> float:
    return text.get_window_extent().width
