"""How the options of a poll read, in its form and on its screens."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from bot.features.assembly.polls.rules import read_dates
from bot.framework.screen import ShortDate, Text


def option_labels(titles: Sequence[str]) -> list[Text]:
    """Return the label of each title. Dates get their weekday, as in "Tue, 10 March, 15:00"."""
    dates = read_dates(titles)
    if dates:
        return [_date_label(day) for day in dates]
    return [Text.of("as-is", text=title) for title in titles]


def _date_label(day: date) -> Text:
    time = f"{day:%H:%M}" if isinstance(day, datetime) else None
    return Text.of(
        "poll-date", weekday=ShortDate(day, "EEE"), day=ShortDate(day, "d MMMM"), time=time
    )
