"""Composes a keyboard: the options, the one blue button, a few others, and the navigation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby, islice
from math import ceil
from operator import attrgetter

from bot.framework.chat_layout.sizes import label_width, max_label_width
from bot.framework.rendered import ButtonRow, RenderedButton
from bot.framework.screen import ButtonKind

MAX_OTHER_BUTTONS = 4
"""The ordinary buttons in view, unless the screen fixes its rows."""
MAX_OPTION_ROWS = 9
_MAX_EVEN_ROWS = 3
OPTIONS_PER_ROW = 3
MAX_BUTTONS_PER_ROW = 5
MAX_OPTION_NUMBERS_PER_ROW = 7
_ORDINARY_KINDS = (ButtonKind.PRIMARY, ButtonKind.SECONDARY, ButtonKind.SECTION, ButtonKind.TAB)


@dataclass(frozen=True)
class Keyboard:
    """A screen's own buttons by their places. Those of its list are not among them."""

    main_rows: list[ButtonRow]
    """The options and the blue button."""
    other_rows: list[ButtonRow]
    fallbacks: list[RenderedButton]
    exits: list[RenderedButton]
    """The ways back, and a confirmation, which shares their row."""
    hidden: list[RenderedButton]
    """Those under "More"."""
    numbered_options: list[RenderedButton]
    """The options whose buttons became numbers, for the text to list."""

    def list_last_rows(self, navigation: Sequence[RenderedButton]) -> list[ButtonRow]:
        """Return all that follows `main_rows`, given the buttons of the navigation row."""
        together = (*self.fallbacks, *navigation)
        if together and _fits_in_row(together):
            return [*self.other_rows, together]
        navigation_rows = fill_rows(navigation, MAX_BUTTONS_PER_ROW)
        return [*self.other_rows, *fill_rows(self.fallbacks), *navigation_rows]


def compose_keyboard(
    actions: Sequence[RenderedButton], *, can_hide: bool, is_notice: bool
) -> Keyboard:
    """Give each of a screen's buttons its place.

    Args:
        can_hide: Whether "More" could build the screen again. Otherwise all buttons are in view.
        is_notice: Whether to leave out "Back", "More" and all that would be under it.
    """
    actions = list(map(_with_count, actions))
    options = [each for each in actions if each.kind == ButtonKind.OPTION]
    exits = [each for each in actions if each.kind == ButtonKind.BACK]
    confirmations = [each for each in actions if each.is_confirmation and not each.row]
    exits += confirmations
    others = [each for each in actions if each not in options + exits and not _is_current(each)]

    main_rows, numbered_options = _lay_out_options(options)
    fixed = []
    fallbacks = []
    common = []
    loose = []
    for button in _with_one_primary(others):
        if button.kind == ButtonKind.COMMON:
            common.append(button)
        elif button.row:
            fixed.append(button)
        elif button.kind == ButtonKind.PRIMARY:
            main_rows.append((button,))
        elif button.kind == ButtonKind.FALLBACK:
            fallbacks.append(button)
        else:
            loose.append(button)

    visible = []
    if not fixed:
        visible = list(filter(_is_ordinary, loose))[:MAX_OTHER_BUTTONS]
    hidden = [button for button in loose if button not in visible]
    hidden.sort(key=lambda button: button.kind == ButtonKind.DESTRUCTIVE)
    if is_notice and can_hide:
        exits = confirmations
        hidden = []
    elif len(hidden) == 1 or not can_hide:
        visible += hidden
        hidden = []
    fixed.sort(key=attrgetter("row"))
    other_rows = _fill_fixed_rows(fixed) + fill_rows(visible) + fill_rows(common, OPTIONS_PER_ROW)
    return Keyboard(main_rows, other_rows, fallbacks, exits, hidden, numbered_options)


def become_numbers(labels: Sequence[str]) -> bool:
    """Return whether options with these labels are listed in the text, above their numbers."""
    _rows, numbered_options = _lay_out_options([RenderedButton(label, "") for label in labels])
    return bool(numbered_options)


def _is_current(button: RenderedButton) -> bool:
    """Return whether it is the tab or the filter that is being shown."""
    return button.is_chosen and button.kind in {ButtonKind.TAB, ButtonKind.RARE}


def _with_count(button: RenderedButton) -> RenderedButton:
    if button.item_count:
        return button._replace(label=f"{button.label} · {button.item_count}")
    return button


def _with_one_primary(buttons: Sequence[RenderedButton]) -> list[RenderedButton]:
    """Make every primary button after the first an ordinary one."""
    result: list[RenderedButton] = []
    for button in buttons:
        if button.kind == ButtonKind.PRIMARY and button.kind in map(attrgetter("kind"), result):
            result.append(button._replace(kind=ButtonKind.SECONDARY))
        else:
            result.append(button)
    return result


def _is_ordinary(button: RenderedButton) -> bool:
    is_filter = button.kind == ButtonKind.TAB and button.is_in_block
    return button.kind in _ORDINARY_KINDS and not is_filter


def _lay_out_options(
    options: Sequence[RenderedButton],
) -> tuple[list[ButtonRow], list[RenderedButton]]:
    """Return their rows and, if they do not fit as words, the options that numbers stand for.

    Options that start a row of their own, such as "Abstain", keep their words.
    """
    if all(option.label.isdecimal() for option in options):
        return number_grid(options), []
    rows = _fill_fixed_rows(options)
    if len(rows) <= MAX_OPTION_ROWS and all(map(_fits_in_row, rows)):
        return rows, []
    numbered = []
    numbers = []
    worded = []
    for option in options:
        if option.row:
            worded.append(option)
        else:
            numbered.append(option)
            numbers.append(option._replace(label=str(len(numbered))))
    return number_grid(numbers, MAX_OPTION_NUMBERS_PER_ROW) + _fill_fixed_rows(worded), numbered


def _fill_fixed_rows(buttons: Sequence[RenderedButton]) -> list[ButtonRow]:
    rows = []
    for number, neighbours in groupby(buttons, attrgetter("row")):
        rows += fill_rows(list(neighbours), MAX_BUTTONS_PER_ROW if number else OPTIONS_PER_ROW)
    return rows


def fill_rows(buttons: Sequence[RenderedButton], per_row: int = 2) -> list[ButtonRow]:
    """Fill rows in order, each with up to `per_row` buttons that a phone shows in full."""
    rows: list[ButtonRow] = []
    for button in buttons:
        if rows and len(rows[-1]) < per_row and _fits_in_row((*rows[-1], button)):
            rows[-1] += (button,)
        else:
            rows.append((button,))
    return rows


def number_grid(
    buttons: Sequence[RenderedButton], per_row: int = MAX_BUTTONS_PER_ROW
) -> list[ButtonRow]:
    """Return even rows of up to `per_row` buttons: eight make two rows of four.

    The hall's long lists get full rows, so that a number stays in its column.
    """
    row_count = ceil(len(buttons) / per_row)
    if row_count > _MAX_EVEN_ROWS:
        return [
            tuple(buttons[start : start + per_row]) for start in range(0, len(buttons), per_row)
        ]
    remaining = iter(buttons)
    rows = []
    for index in range(row_count):
        length = ceil((len(buttons) - index) / row_count)
        rows.append(tuple(islice(remaining, length)))
    return rows


def _fits_in_row(row: Sequence[RenderedButton]) -> bool:
    return all(label_width(button.label) <= max_label_width(len(row)) for button in row)
