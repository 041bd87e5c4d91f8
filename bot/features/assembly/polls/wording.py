"""How the options of a poll read, in its form and on its screens."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from bot.features.assembly.polls.rules import read_dates
from bot.framework.screen import ShortDate, Text


def option_labels(titles: Sequence[str]) -> list[Text]:
    """Dates get their weekday, as in «вт, 10 марта, 15:00»."""
    dates = read_dates(titles)
    return [*map(_date_label, dates)] or [Text.of("as-is", text=title) for title in titles]


def _date_label(day: date) -> Text:
    time = f"{day:%H:%M}" if isinstance(day, datetime) else None
    return Text.of(
        "poll-date", weekday=ShortDate(day, "EEE"), day=ShortDate(day, "d MMMM"), time=time
    )
