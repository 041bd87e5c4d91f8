"""What the dossier is built of: numbered chapters and tables."""

from __future__ import annotations

from bot.lib.parsing.text import join_filled
from bot.lib.reports.docx_model import (
    Block,
    ContentsEntry,
    Paragraph,
    Picture,
    RuledColumn,
    RuledTable,
    Span,
    Style,
    paragraph,
)
from bot.lib.reports.models import Translate
from bot.plugins.dossier.page_fit import column_width_mm


def number_column(translate: Translate, last_number: int) -> RuledColumn:
    """Return the column that numbers a table's rows, wide enough for the last of them."""
    header = translate("doc-column-number")
    return RuledColumn(header, max(column_width_mm(header), column_width_mm(str(last_number))))


class Chapters:
    """The body of a paper, which numbers its chapters, tables and figures as they are added.

    A chapter without data is simply not started, so the numbers have no gaps.
    """

    def __init__(self, translate: Translate) -> None:
        self.translate = translate
        self.blocks: list[Block] = []
        self.contents: list[ContentsEntry] = []
        """An entry for each chapter."""
        self._table_count = 0
        self._figure_count = 0

    def start(self, title: str) -> int:
        """Add the heading of the next chapter, and return its number."""
        number = len(self.contents) + 1
        entry = ContentsEntry(f"{number}. {title}", f"chapter{number}")
        self.contents.append(entry)
        self.blocks.append(Paragraph((entry.text,), Style.CHAPTER, bookmark=entry.bookmark))
        return number

    def add_lead(self, *spans: Span) -> None:
        """Add the sentences that open a chapter. They stay on one page with what follows."""
        self.blocks.append(paragraph(*spans, style=Style.PROSE, keep_with_next=True))

    def add_prose(self, *spans: Span) -> None:
        self.blocks.append(paragraph(*spans, style=Style.PROSE))

    def add_remark(self, *sentences: str) -> None:
        """Add small print, unless there is nothing to say."""
        if text := " ".join(sentences).strip():
            self.blocks.append(paragraph(text, style=Style.REMARK))

    def add_table(self, title: str, table: RuledTable) -> int:
        """Add a table under its caption, and return its number."""
        self._table_count += 1
        caption = self.translate("paper-table", number=str(self._table_count), title=title)
        self.blocks.append(paragraph(caption, style=Style.TABLE_CAPTION))
        self.blocks.append(table)
        return self._table_count

    def add_figure(self, title: str, picture: Picture) -> int:
        """Add a picture above its caption, and return its number."""
        self._figure_count += 1
        caption = self.translate("paper-figure", number=str(self._figure_count), title=title)
        self.blocks.append(picture)
        self.blocks.append(paragraph(caption, style=Style.FIGURE_CAPTION))
        return self._figure_count


def describe_preparer(name: str | None, email: str, translate: Translate) -> str:
    """Return the line that says whom to ask about a paper; "" if there is nobody to name."""
    contacts = join_filled(", ", [name, email])
    if not contacts:
        return ""
    return translate("dossier-preparer", contacts=contacts)
