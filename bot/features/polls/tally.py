"""How the answers of a poll add up, for its card and for the notice of its result."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.polls import rules
from bot.features.polls.models import Poll, PollAnswer
from bot.features.polls.wording import (
    answer_labels,
    distinct_day,
    join_labels,
    short_labels,
)
from bot.framework.request import Context
from bot.framework.screen import Block, Button, Figure, Figures, ShortDate, Text, by_channel, lines

MAX_MEETING_BUTTONS = 3


@dataclass(frozen=True)
class DateTally:
    """How the dates of a poll stand against the quorum of its body."""

    voter_counts: dict[int, int]
    """By key, how many organisations with a vote can come."""
    quorum: int
    """0 if nobody in the body has a vote."""
    best_keys: list[int]
    """The dates that suit most, in the poll's order; none until a date is marked."""


def tally_dates(context: Context, poll: Poll, answers: Sequence[PollAnswer]) -> DateTally:
    voter_answers = [answer for answer in answers if answer.has_vote]
    quorum = 0
    if voter_answers:
        body = context.store.bodies.get(poll.body_id)
        quorum = quorum_needed(body.terms.quorum, len(voter_answers))
    voter_counts = rules.count_marks(voter_answers)
    counts = rules.count_marks(answers)
    best_keys = rules.best_date_keys(poll, counts, voter_counts, local_now=context.local_now)
    return DateTally(voter_counts, quorum, best_keys)


def chat_bars(context: Context, poll: Poll, answers: Sequence[PollAnswer]) -> Block:
    """Return the marked options' bars, above the turnout and the dates with a quorum."""
    counts = rules.count_marks(answers)
    is_open = poll.is_open(context.now)
    bars = []
    for key, label in short_labels(poll).items():
        if counts[key]:
            bars.append(Figure(label, counts[key], done=counts[key], total=len(answers)))
    if not bars:
        return Text("poll-no-answers-yet" if is_open else "poll-no-answers")
    turnout = Text.of(
        "poll-turnout-so-far" if is_open else "poll-turnout",
        count=rules.count_answered(answers),
        total=len(answers),
    )
    bars[-1] = replace(bars[-1], note=lines(turnout, _describe_quorum(context, poll, answers)))
    return Figures(bars, as_bars=True)


def _describe_quorum(context: Context, poll: Poll, answers: Sequence[PollAnswer]) -> Text | None:
    tally = tally_dates(context, poll, answers)
    if not (tally.best_keys and tally.quorum):
        return None
    missing_count = tally.quorum - tally.voter_counts.get(tally.best_keys[0], 0)
    if missing_count > 0:
        return Text.of("poll-best-quorum", missing=missing_count)
    days = []
    for key in rules.option_dates(poll):
        if tally.voter_counts.get(key, 0) >= tally.quorum:
            days.append(distinct_day(poll, key))
    return Text.of("poll-quorate-dates", dates=join_labels(days))


def meeting_buttons(context: Context, poll: Poll, tally: DateTally) -> list[Button]:
    """Return buttons that call a meeting on the dates that are worth it. The best is primary.

    An option with an end gives the meeting that end.
    """
    starts = rules.best_meeting_starts(
        poll, tally.voter_counts, quorum=tally.quorum, local_now=context.local_now
    )
    if not starts or context.store.bodies.get(poll.body_id).cancel_reason:
        return []
    labels = answer_labels(poll)
    chat_key = "poll-call-meeting-at" if rules.repeats_a_day(poll) else "poll-call-meeting-on"
    buttons = []
    for key in sorted(starts, key=lambda key: key not in tally.best_keys):
        title = poll.title_of(key)
        start = starts[key]
        when = title if rules.read_end(title) else start.isoformat()
        month = ShortDate(start, "MMMM")  # apart from the day, since a year would not fit
        label = by_channel(
            chat=Text.of(chat_key, day=start.day, month=month, time=f"{start:%H:%M}"),
            elsewhere=Text.of("poll-call-meeting", day=labels[key]),
        )
        buttons.append(Button(label, callbacks.CallMeetingFromPoll(poll.id, when), row=1))
    return [buttons[0].as_primary(), *buttons[1:MAX_MEETING_BUTTONS]]
