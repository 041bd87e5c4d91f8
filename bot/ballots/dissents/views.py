"""Texts about dissenting opinions that results and minutes share."""

from __future__ import annotations

from bot.ballots.dissents.rules import Dissent
from bot.ui.screen import Text


def author_text(dissent: Dissent) -> Text:
    """Name the organisation and, if staff entered its opinion, who did."""
    if dissent.is_staff_entry:
        return Text.of("dissent-entered-by", organisation=dissent.name, name=dissent.entered_by)
    return Text.of("as-is", text=dissent.name)
