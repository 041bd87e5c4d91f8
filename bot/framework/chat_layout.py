"""Lays out translated blocks and buttons as a chat message that fits a phone."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import accumulate
from unicodedata import east_asian_width

from bot.framework.i18n import html_to_plain_text
from bot.framework.rendered import ButtonRow, RenderedBlock, RenderedButton, RenderedRow, Style
from bot.framework.screen import ButtonKind

BAR_CHARS = 8
MAX_ROWS = 6
"""Of buttons. Only a ballot's options may add to them."""
MAX_LABEL_WIDTH = 36
"""What a phone 390 px wide shows of a button that is alone in its row; see `label_width`."""
MAX_OTHER_BUTTONS = 5
"""Buttons of a card besides the primary one, options and list rows. "More" and "Back" count."""
MAX_ITEMS_PER_PAGE = 30
_FIXED_OPTION_ROWS = 3
"""Options below this many rows are the first to go under "More"."""
_NUMBERS_PER_ROW = 5
_MORE = RenderedButton("More…", "", kind=ButtonKind.BACK)
_ARROWS = (RenderedButton("←", ""), RenderedButton("→", ""))
"""Like `_MORE`, they stand for the real buttons while rows are counted."""
_GROUP_BY_KIND: dict[str, int] = {
    ButtonKind.OPTION: 0,
    ButtonKind.PRIMARY: 1,
    ButtonKind.SECONDARY: 2,
    ButtonKind.SECTION: 2,
    ButtonKind.DESTRUCTIVE: 3,
    ButtonKind.FALLBACK: 4,
    ButtonKind.BACK: 4,
}
"""The order of the keyboard. Only buttons of one group share a row."""


def lay_out_blocks(blocks: Sequence[RenderedBlock], max_rows: int) -> tuple[str, list[ButtonRow]]:
    """Return the message's HTML and the keyboard rows of its list items.

    A list that needs more than `max_rows` gets numbers for buttons, if its items are only links.
    Items that still find no room are listed without buttons.
    """
    paragraphs = []
    keyboard: list[ButtonRow] = []
    for block in blocks:
        match block.kind:
            case "heading":
                lines = [f"<b>{block.html}</b>"]
            case "facts":
                lines = [f"<b>{row.cells[0]}:</b> {row.cells[1]}" for row in block.rows]
            case "table":
                lines, rows = _lay_out_table(block, max_rows - len(keyboard))
                keyboard += rows
            case "bars":
                lines = [f"{_text_bar(row.styles[0])} {row.cells[0]}" for row in block.rows]
            case "text" | "chart":
                lines = [block.html]
        paragraphs.append("\n".join(lines))
    return "\n\n".join(filter(None, paragraphs)), keyboard


def _text_bar(share: Style) -> str:
    """Only nothing is empty, and only the whole is full."""
    filled = round(BAR_CHARS * share.done / max(share.total, share.done, 1))
    if 0 < share.done < share.total:
        filled = min(max(filled, 1), BAR_CHARS - 1)
    return "■" * filled + "□" * (BAR_CHARS - filled)


def _lay_out_table(table: RenderedBlock, max_rows: int) -> tuple[list[str], list[ButtonRow]]:
    """Return text lines and keyboard rows, numbered if the labels alone are ambiguous."""
    first_labels = [row.buttons[0].label for row in table.rows if row.buttons]
    add_title = bool(table.columns) or _has_duplicates(first_labels)
    buttons = [_row_buttons(row, add_title=add_title) for row in table.rows]
    if not table.columns and _are_cut_alike([row[0].label for row in buttons if row]):
        # Titles that are cut before they differ add nothing to the numbers.
        buttons = [_row_buttons(row, add_title=False) for row in table.rows]
    labels = [shorten_label(button.label) for row in buttons for button in row]
    is_numbered = table.is_numbered or _has_duplicates(labels)
    texts = [_row_text(table, row) for row in table.rows]
    numbers = [f"{row.number}. " if is_numbered else "" for row in table.rows]
    keyboard: list[ButtonRow] = []
    for number, row_buttons in zip(numbers, buttons, strict=True):
        keyboard += wrap_buttons([each._replace(label=number + each.label) for each in row_buttons])
    if len(keyboard) > max_rows and not any(row.buttons for row in table.rows):
        is_numbered, numbers = True, [f"{row.number}. " for row in table.rows]
        keyboard = _number_grid(table.rows)
    lines = [f"<b>{table.html}</b>"] if table.html else []
    # A plain choice among short titles is not repeated above its buttons, unless it has a caption.
    is_plain_choice = labels == [html_to_plain_text(text) for text in texts]
    if is_numbered or table.html or not is_plain_choice or len(keyboard) > max_rows:
        lines += [f"{number or '• '}{text}" for number, text in zip(numbers, texts, strict=True)]
    return lines, keyboard[: max(max_rows, 0)]


def _number_grid(rows: Sequence[RenderedRow]) -> list[ButtonRow]:
    links = [RenderedButton(str(row.number), row.link) for row in rows if row.link]
    starts = range(0, len(links), _NUMBERS_PER_ROW)
    return [tuple(links[start : start + _NUMBERS_PER_ROW]) for start in starts]


def _row_text(table: RenderedBlock, row: RenderedRow) -> str:
    if table.columns:
        return " · ".join(filter(None, row.cells[: table.main_columns]))
    return "\n".join(filter(None, row.cells))


def _row_buttons(row: RenderedRow, *, add_title: bool) -> Sequence[RenderedButton]:
    title = " ".join(html_to_plain_text(row.cells[0]).split())
    if row.link:
        return [RenderedButton(title, row.link)]
    if row.buttons and add_title:
        first, *others = row.buttons
        prefix = f"{first.label}: "
        if title.lower().startswith(prefix.lower()):
            title = title[len(prefix) :]
        return [first._replace(label=prefix + title), *others]
    return row.buttons


def _are_cut_alike(labels: Sequence[str]) -> bool:
    """Return whether a label is cut before the place where it differs from another."""
    shown = [shorten_label(label) for label in labels]
    starts = [label.rstrip("…") for label in shown if label.endswith("…")]
    is_ambiguous = any(sum(each.startswith(start) for each in shown) > 1 for start in starts)
    return is_ambiguous or _has_duplicates(shown)


def _has_duplicates(labels: Sequence[str]) -> bool:
    return len(set(labels)) < len(labels)


def split_into_pages(
    heights: Sequence[int], buttons: Sequence[RenderedButton], min_rows: int
) -> list[range]:
    """Return the positions of the list items on each page.

    Args:
        heights: The keyboard rows that each item needs.
        buttons: The screen's own. They get the rows that they need, and the list gets the rest.
        min_rows: What the list gets in any case, as far as buttons can go under "More".
    """
    buttons = [button for button in buttons if not button.is_ballot_option]

    def count_free_rows(*, is_paged: bool) -> int:
        overflow = find_overflow(buttons, min_rows, is_paged=is_paged)
        return MAX_ROWS - count_rows(buttons, overflow, is_paged=is_paged)

    if len(heights) <= MAX_ITEMS_PER_PAGE and sum(heights) <= count_free_rows(is_paged=False):
        return [range(len(heights))]
    room, pages, start = count_free_rows(is_paged=True), [], 0
    while start < len(heights):
        totals = accumulate(heights[start : start + MAX_ITEMS_PER_PAGE])
        end = start + max(sum(total <= room for total in totals), 1)
        pages.append(range(start, end))
        start = end
    return pages or [range(0)]


def list_movable(buttons: Sequence[RenderedButton]) -> list[RenderedButton]:
    """Return the buttons that can go under "More", the last one first. One way back stays."""
    options = [each for each in _of_kind(buttons, ButtonKind.OPTION) if not each.is_ballot_option]
    fixed_count = sum(map(len, [*wrap_buttons(options)][:_FIXED_OPTION_ROWS]))
    return [
        *_of_kind(buttons, ButtonKind.SECONDARY, ButtonKind.SECTION),
        *_of_kind(buttons, ButtonKind.DESTRUCTIVE),
        *_of_kind(buttons, ButtonKind.BACK)[1:],
        *options[fixed_count:],
    ]


def find_overflow(
    buttons: Sequence[RenderedButton], list_rows: int, *, is_paged: bool
) -> list[RenderedButton]:
    """Return the buttons that go under "More" to leave `list_rows` free; [] if all fit.

    If no choice is enough, as beside a ballot's many options, the keyboard is as low as it can be.
    """
    movable = list_movable(buttons)
    most_kept = len(movable)
    if _of_kind(buttons, ButtonKind.BACK):  # the menu has none, and fills its rows
        room = MAX_OTHER_BUTTONS - 1 - len(_of_kind(buttons, ButtonKind.FALLBACK))
        if sum(button.kind != ButtonKind.OPTION for button in movable) > room:
            others = _of_kind(buttons, ButtonKind.SECONDARY, ButtonKind.SECTION)
            most_kept = min(room - 1, len(others))
    overflows = [movable[kept:] for kept in range(most_kept, -1, -1)]

    def count_excess(overflow: Sequence[RenderedButton]) -> int:
        return count_rows(buttons, overflow, is_paged=is_paged) + list_rows - MAX_ROWS

    fitting = next((overflow for overflow in overflows if count_excess(overflow) <= 0), None)
    return min(overflows, key=count_excess) if fitting is None else fitting


def count_rows(
    buttons: Sequence[RenderedButton],
    overflow: Sequence[RenderedButton] = (),
    *,
    is_paged: bool = False,
) -> int:
    """Return the rows that a screen's own buttons take when `overflow` is under "More"."""
    visible = [button for button in buttons if button not in overflow]
    earlier, later = (_ARROWS[:1], _ARROWS[1:]) if is_paged else ((), ())
    return len(lay_out_buttons(visible, [_MORE] if overflow else [], earlier, later))


def lay_out_buttons(
    buttons: Sequence[RenderedButton],
    more: Sequence[RenderedButton] = (),
    earlier: Sequence[RenderedButton] = (),
    later: Sequence[RenderedButton] = (),
) -> list[ButtonRow]:
    """Return keyboard rows in which buttons of different kinds are never side by side.

    `more`, `earlier` and `later` have one button or none. They share the last row with "Back".
    """
    groups: list[list[RenderedButton]] = [[] for _ in {*_GROUP_BY_KIND.values()}]
    fallback = _of_kind(buttons, ButtonKind.FALLBACK)
    for button in (*fallback, *more, *(each for each in buttons if each not in fallback)):
        marked = button._replace(label=f"✓ {button.label}") if button.is_chosen else button
        groups[_GROUP_BY_KIND[button.kind]].append(marked)
    *rows, last_rows = [[*wrap_buttons(group)] for group in groups]
    if earlier or later:
        last_rows = _add_arrows(last_rows, earlier, later)
    return [row for group in (*rows, last_rows) for row in group]


def _add_arrows(
    rows: list[ButtonRow], earlier: Sequence[RenderedButton], later: Sequence[RenderedButton]
) -> list[ButtonRow]:
    """Put the arrows around the first row that has room for them, or else in a row above."""
    for index, row in enumerate(rows):
        if _fits_in_row(with_arrows := (*earlier, *row, *later)):
            return [*rows[:index], with_arrows, *rows[index + 1 :]]
    return [(*earlier, *later), *rows]


def _of_kind(buttons: Sequence[RenderedButton], *kinds: ButtonKind) -> list[RenderedButton]:
    return [button for button in buttons if button.kind in kinds]


def wrap_buttons(buttons: Sequence[RenderedButton]) -> Iterator[ButtonRow]:
    """Shorten long labels, and put two buttons in a row wherever a phone shows both in full.

    A ballot's options go three in a row if they can, which leaves more room for its question.
    """
    labels = [shorten_label(button.label) for button in buttons]
    buttons = [
        button._replace(label=label if labels.count(label) == 1 else _cut_middle(button.label))
        for button, label in zip(buttons, labels, strict=True)
    ]
    while buttons:
        most = 3 if buttons[0].is_ballot_option else 2
        count = max(count for count in range(1, most + 1) if _fits_in_row(buttons[:count]))
        yield tuple(buttons[:count])
        buttons = buttons[count:]


def _fits_in_row(row: Sequence[RenderedButton]) -> bool:
    return all(label_width(button.label) <= max_label_width(len(row)) for button in row)


def max_label_width(buttons_in_row: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    return MAX_LABEL_WIDTH if buttons_in_row == 1 else MAX_LABEL_WIDTH // buttons_in_row - 2


@lru_cache(maxsize=1024)  # each label is measured for every layout that is tried
def label_width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)


def shorten_label(title: str) -> str:
    """Cut a title to MAX_LABEL_WIDTH, ellipsis included, so that it fits on a button.

    The cut is between words, unless that loses over half of the room. A short suffix in
    brackets, such as «(повторное)», is preserved.
    """
    if label_width(title) <= MAX_LABEL_WIDTH:
        return title
    name, bracket, tail = title.rpartition(" (")
    suffix = f"{bracket}{tail}" if name and label_width(tail) <= MAX_LABEL_WIDTH // 2 else ""
    room = _count_fitting(title, MAX_LABEL_WIDTH - label_width(f"…{suffix}"))
    space = title.rfind(" ", room // 2, room + 1)
    return f"{title[: space if space > 0 else room].rstrip(' ,:;—')}…{suffix}"


def _cut_middle(title: str) -> str:
    """Shorten a title that begins like another one, keeping its end."""
    if label_width(title) <= MAX_LABEL_WIDTH:
        return title
    head = title[: _count_fitting(title, MAX_LABEL_WIDTH // 3)]
    tail_length = _count_fitting(title[::-1], MAX_LABEL_WIDTH - label_width(f"{head}…"))
    return f"{head.rstrip()}…{title[-tail_length:].lstrip()}"


def _count_fitting(text: str, width: int) -> int:
    """Return how many of the first characters fit in this width."""
    return sum(total <= width for total in accumulate(map(label_width, text[:width])))
