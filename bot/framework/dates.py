"""Words dates as people say them: with the weekday, and with the year only if it is another one.

The results start in lower case, to fit into a sentence. At the start of a line, wrap them in
`Capitalised`. Minutes and resolutions need complete dates, so they take a plain `date`.
An email adds the year and the zone by itself: see `Renderer.render_message`.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from typing import TypeVar

from bot.framework.request import Context
from bot.framework.screen import (
    Capitalised,
    Deadline,
    Icon,
    Meta,
    Row,
    ShortDate,
    Table,
    Text,
    by_channel,
)

T = TypeVar("T")


def short_day(context: Context, day: date) -> ShortDate:
    """Return «19 марта» or "19 March"."""
    if day.year == context.today.year:
        return ShortDate(day, "d MMMM")
    return ShortDate(day, "d MMMM y")


def local_day(context: Context, instant: datetime) -> date:
    """Return the day of an instant in the cluster's time zone."""
    return instant.astimezone(context.app.zone).date()


def clock_time(context: Context, instant: datetime) -> str:
    """Return "18:00" in the cluster's time zone."""
    return f"{instant.astimezone(context.app.zone):%H:%M}"


def weekday_and_day(context: Context, day: date) -> Text:
    """Return «четверг, 25 марта» or "Thursday 25 March"."""
    return Text.of("weekday-and-day", weekday=ShortDate(day, "EEEE"), day=short_day(context, day))


def weekday_and_time(context: Context, instant: datetime) -> Deadline:
    """Return «четверг, 25 марта, 11:00» or "Thursday 25 March, 11:00"."""
    day = weekday_and_day(context, local_day(context, instant))
    return Deadline(instant, Text.of("day-and-time", day=day, time=clock_time(context, instant)))


def until_day(context: Context, day: date) -> Text:
    """Return «до пятницы, 19 марта» or "until Friday 19 March". A chat omits the weekday."""
    words = short_day(context, day)
    return by_channel(
        chat=Text.of("until-date", day=words),
        elsewhere=Text.of("until-day", weekday=day.isoweekday(), day=words),
    )


def by_time(instant: datetime) -> Deadline:
    """Return «до 19 марта, 18:00» or "by 19 March, 18:00", for a request in a chat."""
    return Deadline(instant, Text.of("by-date", day=instant))


def by_deadline(context: Context, instant: datetime) -> Deadline | Text:
    """Return the same as `by_time`, but only the day if the deadline is the end of that day."""
    if clock_time(context, instant) == "23:59":
        return Text.of("by-date", day=local_day(context, instant))
    return by_time(instant)


def was_due(context: Context, instant: datetime) -> Text:
    """Return «срок прошёл 19 марта» or "was due on 19 March"."""
    return Text.of("task-was-due", day=short_day(context, local_day(context, instant)))


def until_time(context: Context, instant: datetime) -> Deadline:
    """Return «до пятницы, 19 марта, 18:00» or "until Friday 19 March, 18:00"."""
    day = until_day(context, local_day(context, instant))
    return Deadline(instant, Text.of("day-and-time", day=day, time=clock_time(context, instant)))


def due_time(context: Context, instant: datetime) -> Deadline:
    """Return «до пятницы, 19 марта, 18:00» or "Friday 19 March, 18:00", to follow a label."""
    day = local_day(context, instant)
    words = Text.of("due-day", weekday=day.isoweekday(), day=short_day(context, day))
    return Deadline(instant, Text.of("day-and-time", day=words, time=clock_time(context, instant)))


def deadline_meta(context: Context, instant: datetime) -> Meta:
    """Return a deadline as a fact under a title."""
    until = Capitalised(until_time(context, instant))
    return Meta(Icon.CLOCK, until, Text("email-deadline"), email_text=due_time(context, instant))


def month_and_year(day: date) -> Capitalised:
    """Return «Март 2027» or "March 2027", as the subheading of a list."""
    return Capitalised(ShortDate(day, "LLLL y"))


def with_days_as_details(table: Table[T]) -> Table[T]:
    """Shorten a list by months for a chat: each row's day opens its detail, and the months go."""

    def to_row(item: T) -> Row:
        row = table.to_row(item)
        day = row.lead if isinstance(row.lead, date) else None
        return replace(row, details=[day, *row.details], lead=None, group=None)

    return replace(table, in_chat=replace(table, to_row=to_row))
