"""The results of a poll: its bars, its best date, and who answered what."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.features.polls import rules, services
from bot.features.polls.callbacks import ShowPollFor
from bot.features.polls.models import NONE_SUITS, Poll, PollAnswer
from bot.features.polls.tally import list_best_dates, meeting_buttons
from bot.features.polls.wording import (
    answer_labels,
    day_of,
    hours_of,
    marks_text,
    names_text,
    short_marks_text,
)
from bot.framework.records import responses
from bot.framework.request import Request
from bot.framework.screen import (
    Avatar,
    Block,
    Callout,
    Column,
    Figure,
    Figures,
    Look,
    NotInChat,
    Row,
    ShortDate,
    Status,
    Table,
    Text,
    Value,
    joined,
    lines,
)

MAX_NAMES_CHARS = 1500
"""The room for names under all options together."""
MAX_SILENT_NAMES_CHARS = 400
MAX_ROWS_WITHOUT_SEARCH = 40


def turnout_figure(answers: Sequence[PollAnswer]) -> Figures:
    count = rules.count_answered(answers)
    total = len(answers)
    unit = Text.of("poll-of-organisations", total=total)
    return Figures([Figure(Text("poll-answered"), count, unit, done=count, total=total)])


def option_bars(poll: Poll, answers: Sequence[PollAnswer]) -> Figures:
    """Show each option with the names of those who marked it, as many as fit."""
    labels = answer_labels(poll)
    most = max(rules.count_marks(answers).values(), default=0)
    bars = []
    for key, label in labels.items():
        names = [answer.name for answer in answers if key in answer.keys]
        note = names_text(names, MAX_NAMES_CHARS // len(labels))
        bar = Figure(label, len(names), note=note, done=len(names), total=len(answers))
        if len(names) < most:
            bar = replace(bar, tone="neutral")
        bars.append(bar)
    return Figures(bars, as_bars=True)


def date_bars(poll: Poll, answers: Sequence[PollAnswer], best_keys: Sequence[int]) -> Figures:
    """Show how many can come on each date."""
    counts = rules.count_marks(answers)
    labels = answer_labels(poll)
    bars = []
    for key, label in labels.items():
        bar = Figure(label, counts[key], done=counts[key], total=len(answers))
        if key not in best_keys:
            bar = replace(bar, tone="neutral")
        if counts[key] or key != NONE_SUITS:
            bars.append(bar)
    return Figures(bars, as_bars=True)


def best_date_callout(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], best_keys: Sequence[int]
) -> Callout:
    """Name the date that suits most. Staff can call the meeting, and then anybody open it."""
    buttons = meeting_buttons(request, poll, best_keys, is_for_staff=request.actor.is_organiser)
    if not best_keys:
        return Callout("neutral", Text("poll-no-best-date"), buttons=buttons)
    key = best_keys[0]
    day = rules.option_dates(poll)[key]
    when = Text.of("poll-on-weekday", weekday=day.isoweekday())
    if hours := hours_of(poll.title_of(key)):
        when = Text.of("poll-at-time", day=when, time=hours)
    attendance = Text.of("poll-best-attendance", when=when, count=rules.count_marks(answers)[key])
    sentences = [attendance]
    if len(best_keys) > 1:
        sentences.append(Text.of("poll-best-tied", dates=marks_text(poll, best_keys[1:])))

    title = Text.of("poll-best-date", day=day_of(day))
    if poll.is_open(request.now):
        title = Text.of("poll-best-date-so-far", day=day_of(day))
    return Callout("good", title, text=lines(*sentences), buttons=buttons)


def answer_blocks(
    request: Request, poll: Poll, answers: Sequence[PollAnswer]
) -> list[Block | None]:
    """List who answered what, the user's organisations first. Dates make a grid.

    For staff, a row opens the options to enter. Organisations that have not answered get a row only
    if the user could answer for them, and are otherwise named in one line, which a
    grid has only for staff.
    """
    own_ids = set(request.list_own_ids())
    answerable_ids = services.list_answerable(request, poll, answers)
    entered_ids = responses.list_entered_ids(request, poll)
    dates = rules.option_dates(poll)

    listed = []
    silent_names = []
    for answer in answers:
        if answer.keys or answer.organisation_id in answerable_ids:
            listed.append(answer)
        else:
            silent_names.append(answer.name)
    listed.sort(key=lambda answer: (answer.organisation_id not in own_ids, not answer.keys))

    def to_row(answer: PollAnswer, *, is_grid: bool = False) -> Row:
        name: Value = answer.name
        if answer.organisation_id in own_ids:
            name = Text.of("poll-own-name", name=answer.name)
        entry_mark = Text("poll-entered") if answer.organisation_id in entered_ids else None
        if is_grid:
            row = _grid_row(poll, answer, name, entry_mark)
        else:
            row = Row(name, [joined(short_marks_text(poll, answer.keys), entry_mark)])
        if request.actor.is_organiser and answer.organisation_id in answerable_ids:
            row = replace(row, link=ShowPollFor(poll.id, answer.organisation_id))
        return replace(row, lead=Avatar(answer.name, is_organisation=True))

    table = Table(listed, to_row)
    if dates:
        table = Table(listed, partial(to_row, is_grid=True), in_chat=table)
        table = _as_grid(table, poll, answers, list_best_dates(request, poll, answers))
    if len(listed) > MAX_ROWS_WITHOUT_SEARCH:
        table = replace(table, search=Text("poll-find-organisation"))

    if dates and not request.actor.is_organiser:  # the grid is on the poll's own page
        return [table]
    hint = Text("poll-how-to-enter") if answerable_ids - own_ids else None
    return [NotInChat(hint), table, _silent_text(silent_names)]


def turnout_blocks(answers: Sequence[PollAnswer]) -> list[Block | None]:
    """List who has answered an anonymous poll, and who has not."""

    def to_row(name: str) -> Row:
        return Row(name, lead=Avatar(name, is_organisation=True))

    names = [answer.name for answer in answers if answer.keys]
    silent_names = [answer.name for answer in answers if not answer.keys]
    return [Table(names, to_row), _silent_text(silent_names)]


def _silent_text(names: Sequence[str]) -> Text | None:
    if not names:
        return None
    shown_names = names_text(names, MAX_SILENT_NAMES_CHARS)
    return Text.of("poll-silent", count=len(names), names=shown_names)


def _grid_row(poll: Poll, answer: PollAnswer, name: Value, entry_mark: Text | None) -> Row:
    if not answer.keys:
        return Row(lines(name, Text("poll-no-answer")))
    ticks = []
    for option in poll.options:
        if option.key in answer.keys:
            ticks.append(Status(Text("poll-suits"), "good"))
        else:
            ticks.append(Status(Text("poll-does-not-suit")))
    none_suits = Text("poll-none-suits") if NONE_SUITS in answer.keys else None
    return Row(lines(name, joined(none_suits, entry_mark)), ticks)


def _as_grid(
    table: Table[PollAnswer], poll: Poll, answers: Sequence[PollAnswer], best_keys: Sequence[int]
) -> Table[PollAnswer]:
    dates = rules.option_dates(poll)
    columns = [Column(Text("poll-organisation"))]
    for key, start in dates.items():
        label = lines(ShortDate(start, "EEE"), hours_of(poll.title_of(key)))
        day = start.date() if isinstance(start, datetime) else start
        columns.append(Column(label, day, is_highlighted=key in best_keys))
    grid = replace(table, columns=columns, look=Look.GRID)
    counts = rules.count_marks(answers)
    if not counts:
        return grid
    return replace(grid, totals=Row(Text("poll-can-come"), [counts[key] for key in dates]))
