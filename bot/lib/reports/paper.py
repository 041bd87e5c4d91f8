"""The parts of a paper on the cluster's letterhead, such as an invitation."""

from __future__ import annotations

from dataclasses import dataclass

from bot.lib.parsing.text import filled_lines, join_filled
from bot.lib.reports.docx_model import (
    Block,
    Style,
    paragraph,
)

UNKNOWN = "—"
"""What stands in a cell whose value is not known. Zero is printed as 0."""


@dataclass(frozen=True)
class Letterhead:
    cluster: str
    operator: str = ""
    """The organisation that runs the secretariat."""
    address: str = ""
    email: str = ""

    @property
    def blocks(self) -> list[Block]:
        contacts = join_filled(" · ", [self.address, self.email])
        details = join_filled("\n", [self.operator, contacts])
        return [
            paragraph(self.cluster, style=Style.LETTERHEAD),
            paragraph(details, style=Style.LETTERHEAD_DETAILS),
        ]


def typed_prose(text: str | None) -> list[Block]:
    """Return a text that somebody has typed, with a paragraph for each line that is not blank."""
    return [paragraph(line, style=Style.PROSE) for line in filled_lines(text)]
