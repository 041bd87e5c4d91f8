"""The agenda as message text, shared by screens and by the review step of forms."""

from __future__ import annotations

from collections.abc import Sequence

from bot.meetings.overview.rules import AgendaItem
from bot.ui.screen import Linkified, Text


def agenda_text(items: Sequence[AgendaItem]) -> Text:
    return Text.of("lines", lines=tuple(agenda_item_line(item) for item in items))


def agenda_item_line(item: AgendaItem) -> Text:
    """Return the number, title, speaker and duration, marked if added or retitled late."""
    speaker = Text.of("agenda-speaker", name=item.speaker) if item.speaker else ""
    minutes = Text.of("agenda-length", minutes=item.minutes) if item.minutes else ""
    reason = Text.of("agenda-added-reason", reason=item.reason) if item.reason else ""
    key = "agenda-reworded" if item.noticed else "agenda-added"
    late_mark = Text.of(key, reason=reason, was=item.noticed) if item.is_added else ""
    params = {"number": item.number, "title": Linkified(item.title)}
    return Text.of("agenda-line", **params, speaker=speaker, minutes=minutes, added=late_mark)
