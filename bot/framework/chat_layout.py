"""Lays out translated blocks and buttons as a chat message that fits a phone.

A keyboard has at most six rows, apart from the options of a ballot or poll, and no view has to
count them. A list gets the rows that the screen's buttons leave, but at least its
`Table.min_chat_rows`. Buttons that then find no room go under "More", the last ones first, and
labels that are too wide are shortened.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import accumulate
from unicodedata import east_asian_width

from bot.framework.block_text import list_lines, list_table_lines, row_text
from bot.framework.i18n import html_to_plain_text
from bot.framework.rendered import ButtonRow, RenderedBlock, RenderedButton, RenderedRow
from bot.framework.screen import ButtonKind, Look

MAX_ROWS = 6
"""The most rows of buttons in a message. Only a ballot's options may add to them."""
MAX_LABEL_WIDTH = 36
"""The characters that a phone 390 px wide shows on a button that is alone in its row."""
MAX_OTHER_BUTTONS = 5
"""The most buttons on a card besides the primary one, options and list rows.

"More" and "Back" count among them.
"""
MAX_ITEMS_PER_PAGE = 30
_FIXED_OPTION_ROWS = 3
"""The rows of options that always stay. Further ones are the first to go under "More"."""
_NUMBERS_PER_ROW = 5
_MORE = RenderedButton("More…", "", kind=ButtonKind.BACK)
"""A stand-in for the translated "More" button, used while rows are counted."""
_EARLIER = RenderedButton("←", "")
_LATER = RenderedButton("→", "")
"""Stand-ins for the buttons that turn pages, used in the same way."""
_GROUP_BY_KIND: dict[str, int] = {
    ButtonKind.LEADING: 0,
    ButtonKind.OPTION: 1,
    ButtonKind.FACT: 1,
    ButtonKind.PRIMARY: 2,
    ButtonKind.SECONDARY: 3,
    ButtonKind.SECTION: 3,
    ButtonKind.TAB: 3,
    ButtonKind.RARE: 3,
    ButtonKind.DESTRUCTIVE: 4,
    ButtonKind.FALLBACK: 5,
    ButtonKind.BACK: 5,
}
"""The order of the keyboard. Only buttons of one group share a row."""
_ORDINARY_KINDS = (ButtonKind.SECONDARY, ButtonKind.SECTION, ButtonKind.TAB)
"""The kinds that are shown in their given order for as long as there is room."""


def lay_out_blocks(blocks: Sequence[RenderedBlock], max_rows: int) -> tuple[str, list[ButtonRow]]:
    """Return the message's HTML and the keyboard rows of its list items.

    A list that needs more than `max_rows` gets numbers for buttons, if its items are only links.
    Items that still find no room are listed without buttons.
    """
    text = ""
    keyboard: list[ButtonRow] = []
    is_after_caption = False
    has_title = False
    footer = ""
    for block in blocks:
        if block.kind == "table" and block.look != Look.CLAUSES:
            lines, rows = _lay_out_table(block, max_rows - len(keyboard))
            keyboard += rows
        elif block.is_excerpt:
            lines = []
            footer = f"\n\n<i>{block.eyebrow}</i>"
        else:
            lines = list_lines(block)
        if lines:
            text += "\n" if is_after_caption and block.kind != "heading" else "\n\n"
            text += "\n".join(lines)
        is_after_caption = has_title and block.kind == "heading"
        has_title = has_title or block.kind == "heading"
    return text.lstrip("\n") + footer, keyboard


def _lay_out_table(table: RenderedBlock, max_rows: int) -> tuple[list[str], list[ButtonRow]]:
    """Return text lines and keyboard rows, numbered if the labels alone are ambiguous."""
    buttons_by_row = _list_buttons_by_row(table)
    labels = []
    for buttons in buttons_by_row:
        labels += [shorten_label(button.label) for button in buttons]
    is_numbered = table.is_numbered or _has_duplicates(labels)

    keyboard: list[ButtonRow] = []
    for row, buttons in zip(table.rows, buttons_by_row, strict=True):
        prefix = f"{row.number}. " if is_numbered else ""
        keyboard += wrap_buttons(
            [button._replace(label=prefix + button.label) for button in buttons]
        )
    has_only_links = not any(row.buttons for row in table.rows)
    if len(keyboard) > max_rows and has_only_links:
        is_numbered = True
        keyboard = _number_grid(table.rows)

    texts = [row_text(table, row) for row in table.rows]
    # A plain choice among short titles is not repeated above its buttons, unless it has a caption.
    is_plain_choice = labels == [html_to_plain_text(text) for text in texts]
    has_captions = bool(table.html) or any(row.group for row in table.rows)
    if is_plain_choice and not (is_numbered or has_captions or len(keyboard) > max_rows):
        return [], keyboard
    items = []
    for row, text in zip(table.rows, texts, strict=True):
        marker = f"{row.number}." if is_numbered else "•"
        items.append(f"{marker} {text}")
    return list_table_lines(table, items), keyboard[: max(max_rows, 0)]


def _list_buttons_by_row(table: RenderedBlock) -> list[Sequence[RenderedButton]]:
    """Return each row's buttons, with the row's title in the label where that tells them apart."""
    first_labels = [row.buttons[0].label for row in table.rows if row.buttons]
    add_title = bool(table.columns) or _has_duplicates(first_labels)
    buttons_by_row = [_row_buttons(table, row, add_title=add_title) for row in table.rows]
    titled_labels = [buttons[0].label for buttons in buttons_by_row if buttons]
    if not table.columns and _are_cut_alike(titled_labels):
        # Titles that are cut before they differ add nothing to the numbers.
        return [_row_buttons(table, row, add_title=False) for row in table.rows]
    return buttons_by_row


def _number_grid(rows: Sequence[RenderedRow]) -> list[ButtonRow]:
    """Return the rows' links as buttons that carry only their numbers, five in a row."""
    links = [RenderedButton(str(row.number), row.chat_link or row.link) for row in rows if row.link]
    starts = range(0, len(links), _NUMBERS_PER_ROW)
    return [tuple(links[start : start + _NUMBERS_PER_ROW]) for start in starts]


def _row_buttons(
    table: RenderedBlock, row: RenderedRow, *, add_title: bool
) -> Sequence[RenderedButton]:
    title = html_to_plain_text(row.cells[0])
    if table.columns:  # the further lines of a cell are notes
        title = title.partition("\n")[0]
    elif row.buttons and not row.link and row.cells[1:] and _has_same_title_as_another(table, row):
        title = html_to_plain_text(row.cells[1]) or title
    title = " ".join(title.split())
    if row.link:
        return [RenderedButton(title, row.chat_link or row.link)]
    if row.buttons and add_title:
        first, *others = row.buttons
        prefix = f"{first.label}: "
        if title.lower().startswith(prefix.lower()):
            title = title[len(prefix) :]
        return [first._replace(label=prefix + title), *others]
    return row.buttons


def _has_same_title_as_another(table: RenderedBlock, row: RenderedRow) -> bool:
    """Return whether only its details tell a row from another, as with two tasks of one kind."""
    return sum(other.cells[0] == row.cells[0] for other in table.rows) > 1


def _are_cut_alike(labels: Sequence[str]) -> bool:
    """Return whether a label is cut before the place where it differs from another."""
    shortened = [shorten_label(label) for label in labels]
    for label in shortened:
        if label.endswith("…"):
            start = label.rstrip("…")
            if sum(other.startswith(start) for other in shortened) > 1:
                return True
    return _has_duplicates(shortened)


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

    free_rows = count_free_rows(is_paged=True)
    pages = []
    start = 0
    while start < len(heights):
        running_heights = accumulate(heights[start : start + MAX_ITEMS_PER_PAGE])
        fitting_count = sum(height <= free_rows for height in running_heights)
        end = start + max(fitting_count, 1)  # an item that is too high gets a page of its own
        pages.append(range(start, end))
        start = end
    return pages or [range(0)]


def list_movable(buttons: Sequence[RenderedButton]) -> list[RenderedButton]:
    """Return the buttons that can go under "More", the last one first. One way back stays."""
    all_options = _of_kind(buttons, ButtonKind.OPTION)
    options = [option for option in all_options if not option.is_ballot_option]
    fixed_rows = list(wrap_buttons(options))[:_FIXED_OPTION_ROWS]
    fixed_count = sum(len(row) for row in fixed_rows)
    return [
        *_of_kind(buttons, *_ORDINARY_KINDS),
        *_of_kind(buttons, ButtonKind.RARE),
        *_of_kind(buttons, ButtonKind.DESTRUCTIVE),
        *_of_kind(buttons, ButtonKind.BACK)[1:],
        *options[fixed_count:],
    ]


def find_overflow(
    buttons: Sequence[RenderedButton], list_rows: int, *, is_paged: bool
) -> list[RenderedButton]:
    """Return the buttons that go under "More" to leave `list_rows` free; [] if all fit.

    As few as possible are moved. If moving all is not enough, as beside a ballot's many options,
    the result gives the keyboard with the fewest rows.
    """
    movable = list_movable(buttons)
    max_visible = _count_allowed_on_card(buttons, movable)
    overflows = [movable[visible_count:] for visible_count in range(max_visible, -1, -1)]

    def count_needed_rows(overflow: Sequence[RenderedButton]) -> int:
        return count_rows(buttons, overflow, is_paged=is_paged) + list_rows

    for overflow in overflows:
        if count_needed_rows(overflow) <= MAX_ROWS:
            return overflow
    return min(overflows, key=count_needed_rows)


def _count_allowed_on_card(
    buttons: Sequence[RenderedButton], movable: Sequence[RenderedButton]
) -> int:
    """Return how many of the movable buttons may stay in view; see MAX_OTHER_BUTTONS."""
    ordinary_count = len(_of_kind(buttons, *_ORDINARY_KINDS))
    has_rare = bool(_of_kind(buttons, ButtonKind.RARE))
    if not _of_kind(buttons, ButtonKind.BACK):  # the menu has none, and may fill its rows
        return ordinary_count if has_rare else len(movable)
    fallback_count = len(_of_kind(buttons, ButtonKind.FALLBACK))
    free_places = MAX_OTHER_BUTTONS - fallback_count - 1  # one place is for "Back"
    if not has_rare and sum(button.kind != ButtonKind.OPTION for button in movable) <= free_places:
        return len(movable)
    return max(min(free_places - 1, ordinary_count), 0)  # and one for "More"


def count_rows(
    buttons: Sequence[RenderedButton],
    overflow: Sequence[RenderedButton] = (),
    *,
    is_paged: bool = False,
) -> int:
    """Return the rows that a screen's own buttons take when `overflow` is under "More"."""
    visible = [button for button in buttons if button not in overflow]
    more = [_MORE] if overflow else []
    if is_paged:
        return len(lay_out_buttons(visible, more, [_EARLIER], [_LATER]))
    return len(lay_out_buttons(visible, more))


def lay_out_buttons(
    buttons: Sequence[RenderedButton],
    more: Sequence[RenderedButton] = (),
    earlier: Sequence[RenderedButton] = (),
    later: Sequence[RenderedButton] = (),
) -> list[ButtonRow]:
    """Return keyboard rows in which buttons of different kinds are never side by side.

    `more`, `earlier` and `later` have one button or none. They share the last row with "Back".
    """
    fallback = _of_kind(buttons, ButtonKind.FALLBACK)
    others = [button for button in buttons if button not in fallback]
    groups: list[list[RenderedButton]] = [[] for _ in set(_GROUP_BY_KIND.values())]
    for button in (*fallback, *more, *others):
        groups[_GROUP_BY_KIND[button.kind]].append(_tick_if_chosen(button))

    rows: list[ButtonRow] = []
    for group in groups[:-1]:
        rows += wrap_buttons(group)
    last_rows = list(wrap_buttons(groups[-1]))
    if earlier or later:
        last_rows = _add_arrows(last_rows, earlier, later)
    return rows + last_rows


def join_rows(
    blocks: Sequence[RenderedBlock],
    list_rows: Sequence[ButtonRow],
    action_rows: Sequence[ButtonRow],
) -> tuple[ButtonRow, ...]:
    """Return the whole keyboard. A list comes first, except for a leading button.

    A list that is only background, such as a ballot's files, also follows the main action.
    """
    first_kinds = {ButtonKind.LEADING}
    if all(block.is_aside for block in blocks if block.kind == "table" and _has_buttons(block)):
        first_kinds |= {ButtonKind.OPTION, ButtonKind.PRIMARY}
    first_rows = [row for row in action_rows if row[0].kind in first_kinds]
    last_rows = [row for row in action_rows if row[0].kind not in first_kinds]
    return (*first_rows, *list_rows, *last_rows)


def _has_buttons(table: RenderedBlock) -> bool:
    return any(row.link or row.buttons for row in table.rows)


def _tick_if_chosen(button: RenderedButton) -> RenderedButton:
    if button.is_chosen:
        return button._replace(label=f"✓ {button.label}")
    return button


def _add_arrows(
    rows: list[ButtonRow], earlier: Sequence[RenderedButton], later: Sequence[RenderedButton]
) -> list[ButtonRow]:
    """Put the arrows around the first row that has room for them, or else in a row above."""
    for index, row in enumerate(rows):
        with_arrows = (*earlier, *row, *later)
        if _fits_in_row(with_arrows):
            return [*rows[:index], with_arrows, *rows[index + 1 :]]
    return [(*earlier, *later), *rows]


def _of_kind(buttons: Sequence[RenderedButton], *kinds: ButtonKind) -> list[RenderedButton]:
    return [button for button in buttons if button.kind in kinds]


def wrap_buttons(buttons: Sequence[RenderedButton]) -> Iterator[ButtonRow]:
    """Shorten long labels, and put two buttons in a row wherever a phone shows both in full.

    A ballot's options go three in a row if they can, which leaves more room for its question. The
    numbers of facts go five in a row.
    """
    remaining = _shorten_labels(buttons)
    while remaining:
        max_count = 3 if remaining[0].is_ballot_option else 2
        if remaining[0].kind == ButtonKind.FACT:
            max_count = _NUMBERS_PER_ROW
        fitting_counts = [
            count for count in range(1, max_count + 1) if _fits_in_row(remaining[:count])
        ]
        row_length = max(fitting_counts)
        yield tuple(remaining[:row_length])
        remaining = remaining[row_length:]


def _shorten_labels(buttons: Sequence[RenderedButton]) -> list[RenderedButton]:
    """Cut each long label at its end or, if that would make two alike, in its middle."""
    labels = [shorten_label(button.label) for button in buttons]
    shortened = []
    for button, label in zip(buttons, labels, strict=True):
        if labels.count(label) == 1:
            shortened.append(button._replace(label=label))
        else:
            shortened.append(button._replace(label=_cut_middle(button.label)))
    return shortened


def _fits_in_row(row: Sequence[RenderedButton]) -> bool:
    return all(label_width(button.label) <= max_label_width(len(row)) for button in row)


def max_label_width(buttons_in_row: int) -> int:
    """Return how many characters of each label a phone shows in a row of this many buttons."""
    if buttons_in_row == 1:
        return MAX_LABEL_WIDTH
    return MAX_LABEL_WIDTH // buttons_in_row - 2


@lru_cache(maxsize=1024)  # each label is measured for every layout that is tried
def label_width(label: str) -> int:
    """Return the width in characters, counting emoji and other wide characters as two."""
    return len(label) + sum(east_asian_width(character) in "WF" for character in label)


def shorten_label(title: str) -> str:
    """Cut a title to MAX_LABEL_WIDTH, ellipsis included, so that it fits on a button.

    The cut is between words, unless that loses over half of the room or all of an organisation's
    name. A short suffix in brackets, such as «(повторное)» (repeated), is preserved.
    """
    if label_width(title) <= MAX_LABEL_WIDTH:
        return title
    name, bracket, tail = title.rpartition(" (")
    ending = "…"
    if name and label_width(tail) <= MAX_LABEL_WIDTH // 2:
        ending += bracket + tail
    length = _count_fitting(title, MAX_LABEL_WIDTH - label_width(ending))
    last_space = title.rfind(" ", length // 2, length + 1)
    if last_space > 0 and not _is_before_name(title, last_space):
        length = last_space
    return title[:length].rstrip(" ,:;—") + ending


def _is_before_name(title: str, space_index: int) -> bool:
    """Return whether a space stands between a legal form, such as "LLC", and a quoted name."""
    previous_word = title[:space_index].rpartition(" ")[2]
    return previous_word.isupper() and title[space_index + 1 :].startswith(("«", "“", '"'))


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
