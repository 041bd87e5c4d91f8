"""Counts the buttons and words of every chat screen and notice that the crawl sees."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import astuple, dataclass

from bot.features.home.callbacks import ShowMenu
from bot.framework.callbacks import ShowMoreButtons
from bot.framework.chat_layout.sizes import label_width
from bot.framework.i18n import html_to_plain_text
from bot.framework.rendered import RenderedBlock, RenderedScreen
from tests.support.crawl.visits import Visit

MAX_ROWS = 6
MAX_LABEL_WIDTH = 36
MAX_WORDS = 120
MAX_RECEIPT_WORDS = 25
_DOCUMENTS = {
    "consent": re.compile("<b>(Согласие на обработку персональных данных|Consent to)"),
    "erasure terms": re.compile("<b>Что остаётся после удаления данных"),
    "ballot details": re.compile(r"Подробности голосования № \d+"),
    "votes by name": re.compile("^<b>Кто как голосовал</b>"),
    "email preview": re.compile("^<b>Так будет выглядеть (письмо|сообщение)</b>"),
    "legal form": re.compile("<b>Учредители:</b>"),
}
"""Texts that may exceed MAX_WORDS. Other screens of the routes that show them may not."""


@dataclass(frozen=True)
class Size:
    primary_buttons: int = 0
    other_buttons: int = 0
    """Visible ones, with "More" and "Back" but without options, facts, rows and page turning.

    The menu's are not counted.
    """
    all_buttons: int = 0
    rows: int = 0
    """Of buttons, without a ballot's options."""
    label_width: int = 0
    """The characters that a row would have if all its labels were as long as the longest."""
    words: int = 0
    """Outside list rows."""
    receipt_words: int = 0
    """Outside list rows. If the reply is an object's card, only the words above its title."""


def count_words(blocks: Sequence[RenderedBlock]) -> int:
    facts = [row for block in blocks if block.kind == "facts" for row in block.rows]
    html = " ".join([*(block.html for block in blocks), *(" ".join(row.cells) for row in facts)])
    return sum(bool(re.search(r"\w", word)) for word in html_to_plain_text(html).split())


def measure(shown: RenderedScreen, *, is_receipt: bool) -> Size:
    visible = [each.data.lstrip("=#") or each.url for row in shown.buttons for each in row]
    kinds = []
    for action in shown.actions:
        is_current_tab = action.kind == "tab" and action.is_chosen  # a filter may have its data
        if action.target in visible and not is_current_tab:
            kinds.append(action.kind)
    has_more = any(data.startswith(f"{ShowMoreButtons.TAG}:") for data in visible)
    is_menu = shown.source == ShowMenu.TAG
    widths = (label_width(each.label) * len(row) for row in shown.buttons for each in row)
    receipt = shown.status if shown.source and shown.title else shown.blocks
    return Size(
        primary_buttons=kinds.count("primary"),
        other_buttons=0
        if is_menu
        else has_more + sum(k not in {"primary", "option", "fact"} for k in kinds),
        all_buttons=len(visible),
        rows=sum(not all(each.is_ballot_option for each in row) for row in shown.buttons),
        label_width=max(widths, default=0),
        words=count_words(shown.blocks),
        receipt_words=count_words(receipt) if is_receipt else 0,
    )


class ScreenSizes:
    """The largest figures by route, and by kind for queued messages."""

    def __init__(self) -> None:
        self._largest: dict[str, Size] = {}

    def record(self, visit: Visit) -> None:
        if visit.reply and visit.is_accepted:
            self._add(visit.route, visit.reply.rendered, is_receipt=False)
        for change in visit.changes:
            if change.table == "outbox" and change.is_added and change.row["body"]:
                kind, shown = change.row["kind"], RenderedScreen.from_json(change.row["body"])
                is_receipt = kind == "receipt"
                name = visit.route if is_receipt else f"notice {kind}"
                self._add(name, shown, is_receipt=is_receipt)

    def _add(self, name: str, shown: RenderedScreen, *, is_receipt: bool) -> None:
        size = measure(shown, is_receipt=is_receipt)
        name = next((key for key, mark in _DOCUMENTS.items() if mark.search(shown.html)), name)
        largest = self._largest.get(name, Size())
        self._largest[name] = Size(*map(max, astuple(size), astuple(largest)))

    def report(self) -> str:
        """Return tab-separated values with a line per route or kind of message."""
        rows = [(name, *astuple(size)) for name, size in sorted(self._largest.items())]
        return "".join(
            "\t".join(map(str, row)) + "\n" for row in [("screen", *vars(Size())), *rows]
        )

    def outliers(self) -> list[str]:
        return [
            f"{name}: {size}"
            for name, size in self._largest.items()
            if size.primary_buttons > 1
            or size.other_buttons > 5
            or size.rows > MAX_ROWS
            or size.label_width > MAX_LABEL_WIDTH
            or size.receipt_words > MAX_RECEIPT_WORDS
            or (size.words > MAX_WORDS and name not in _DOCUMENTS)
        ]
