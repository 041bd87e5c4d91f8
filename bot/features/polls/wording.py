"""How the options and answers of a poll read, in its form and on its screens."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date, datetime

from bot.features.assembly.views import join_texts
from bot.features.polls.models import NONE_SUITS, Poll, PollAnswer
from bot.features.polls.rules import (
    option_dates,
    read_date_title,
    read_dates,
    read_end,
    repeats_a_day,
)
from bot.framework.screen import LocalTime, ShortDate, Text, lines


def option_labels(titles: Sequence[str], *, is_on_dates: bool) -> list[Text]:
    """Return the label of each title. Dates get their weekday, as in "Tue, 10 March, 15:00"."""
    dates = read_dates(titles) if is_on_dates else []
    if not dates:
        return [Text.of("as-is", text=title) for title in titles]
    labels = []
    for day, title in zip(dates, titles, strict=True):
        weekday = ShortDate(day, "EEE")
        labels.append(Text.of("poll-date", weekday=weekday, day=day_of(day), time=hours_of(title)))
    return labels


def day_of(day: date) -> ShortDate:
    return ShortDate(day, "d MMMM")


def hours_of(title: str) -> LocalTime | None:
    """Return "15:00" or "15:00–17:30" from the title of a date; None if it names only a day."""
    start = read_date_title(title)
    if not isinstance(start, datetime):
        return None
    if end := read_end(title):
        return LocalTime(f"{start:%H:%M}–{end}", start)
    return LocalTime(f"{start:%H:%M}", start)


def numbered_options(poll: Poll) -> Text:
    labels = enumerate(option_labels(poll.titles, is_on_dates=poll.is_on_dates), 1)
    return lines(
        *(Text.of("poll-numbered", number=number, option=label) for number, label in labels)
    )


def answer_labels(poll: Poll) -> dict[int, Text]:
    """Return the label of everything that can be marked, by key."""
    labels = option_labels(poll.titles, is_on_dates=poll.is_on_dates)
    labels_by_key = {option.key: label for option, label in zip(poll.options, labels, strict=True)}
    if option_dates(poll):
        labels_by_key[NONE_SUITS] = Text("poll-none-suits")
    return labels_by_key


def short_labels(poll: Poll) -> dict[int, Text]:
    """Return `answer_labels`, without the time if all the dates have the same."""
    labels = answer_labels(poll)
    times = {option.title.partition(" ")[2] for option in poll.options}
    if len(times) == 1:
        for key, day in option_dates(poll).items():
            weekday = ShortDate(day, "EEE")
            labels[key] = Text.of("poll-date", weekday=weekday, day=day_of(day), time=None)
    return labels


def day_and_time(poll: Poll, key: int) -> Text:
    day = day_of(option_dates(poll)[key])
    return Text.of("day-and-time", day=day, time=hours_of(poll.title_of(key)))


def distinct_day(poll: Poll, key: int) -> Text:
    """Return a date's day. The time joins it only if a day is offered more than once."""
    if repeats_a_day(poll):
        return day_and_time(poll, key)
    return Text.of("as-is", text=day_of(option_dates(poll)[key]))


def marks_text(poll: Poll, keys: Collection[int]) -> Text:
    return join_labels([label for key, label in answer_labels(poll).items() if key in keys])


def answer_text(poll: Poll, answer: PollAnswer) -> Text:
    """Return the marks or, if they are withheld, only that there is an answer."""
    if answer.withheld:
        return Text("poll-has-answered")
    return marks_text(poll, answer.keys)


def short_marks_text(poll: Poll, keys: Collection[int]) -> Text:
    return join_labels([label for key, label in short_labels(poll).items() if key in keys])


def join_labels(labels: Sequence[Text]) -> Text:
    if not labels:
        return Text("poll-no-answer")
    return join_texts(labels)


def names_text(names: Sequence[str], max_chars: int) -> Text | None:
    """Return as many names as fit, and how many more there are; None if not even one fits."""
    fitting = []
    length = 0
    for name in names:
        length += len(f"{name}, ")
        if length > max_chars:
            break
        fitting.append(name)
    if not fitting:
        return None
    return Text.of("poll-names", names=", ".join(fitting), more=len(names) - len(fitting))
