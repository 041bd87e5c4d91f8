"""How the options of a poll read, in its form and on its screens."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from bot.features.assembly.polls.rules import read_dates, read_end
from bot.framework.screen import ShortDate, Text


def option_labels(titles: Sequence[str]) -> list[Text]:
    """Return the label of each title. Dates get their weekday, as in "Tue, 10 March, 15:00"."""
    dates = read_dates(titles)
    if dates:
        return [_date_label(day, read_end(title)) for day, title in zip(dates, titles, strict=True)]
    return [Text.of("as-is", text=title) for title in titles]


def _date_label(day: date, end: str | None) -> Text:
    time = f"{day:%H:%M}" if isinstance(day, datetime) else None
    if end:
        time = f"{time}–{end}"
    return Text.of(
        "poll-date", weekday=ShortDate(day, "EEE"), day=ShortDate(day, "d MMMM"), time=time
    )
