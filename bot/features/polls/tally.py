"""How the answers of a poll add up, for its card and for the notice of its result."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.polls import rules
from bot.features.polls.models import Poll, PollAnswer
from bot.features.polls.wording import (
    answer_labels,
    short_labels,
)
from bot.framework.dates import local_day
from bot.framework.request import Context
from bot.framework.screen import Block, Button, Figure, Figures, ShortDate, Text, by_channel

MAX_MEETING_BUTTONS = 3


def has_enough_respondents(context: Context, poll: Poll) -> bool:
    """Return whether an anonymous poll would have totals if it closed with its present answers."""
    return context.store.polls.count_respondents(poll) >= rules.MIN_PEOPLE_FOR_TOTALS


def has_totals(context: Context, poll: Poll) -> bool:
    """Return whether the totals may be shown. The answer is the same for staff and members."""
    if not poll.is_anonymous:
        return True
    if poll.is_open(context.now):
        return False
    if poll.has_totals is None:  # the deadline has just passed, and its job is about to settle this
        return has_enough_respondents(context, poll)
    return poll.has_totals


def list_best_dates(context: Context, poll: Poll, answers: Sequence[PollAnswer]) -> list[int]:
    """Return the keys of the dates that suit most, in the poll's order; [] until one is marked.

    Those of a closed poll are the dates that did at its close.
    """
    voter_counts = rules.count_marks([answer for answer in answers if answer.has_vote])
    counts = rules.count_marks(answers)
    as_of = min(context.now, poll.closes_at).astimezone(context.app.zone)
    return rules.best_date_keys(poll, counts, voter_counts, local_now=as_of)


def find_meeting_id(context: Context, poll: Poll) -> int | None:
    """Return the meeting that was called from a poll or, after its close, for one of its days."""
    days = {day.toordinal() for day in rules.option_dates(poll).values()}
    if not days:
        return None
    for meeting in context.store.polls.list_later_meetings(poll.id):
        if meeting.is_from_poll or local_day(context, meeting.starts_at).toordinal() in days:
            return meeting.id
    return None


def chat_bars(context: Context, poll: Poll, answers: Sequence[PollAnswer]) -> Block:
    """Return the marked options' bars above the turnout.

    The leader's bar is full. As shares of all who were asked, 3 and 1 of 24 would look alike.
    """
    counts = rules.count_marks(answers)
    is_open = poll.is_open(context.now)
    bars = []
    for key, label in short_labels(poll).items():
        if counts[key]:
            bars.append(Figure(label, counts[key], done=counts[key], total=max(counts.values())))
    if not bars:
        return Text("poll-no-answers-yet" if is_open else "poll-no-answers")
    turnout = Text.of(
        "poll-turnout-so-far" if is_open else "poll-turnout",
        count=rules.count_answered(answers),
        total=len(answers),
    )
    bars[-1] = replace(bars[-1], note=turnout)
    return Figures(bars, as_bars=True)


def meeting_buttons(
    context: Context, poll: Poll, best_keys: Sequence[int], *, is_for_staff: bool
) -> list[Button]:
    """Return the button that opens the poll's meeting or, for staff, those that call it.

    These are for the best dates, and the first is primary. An option with an end gives the meeting
    that end.
    """
    if meeting_id := find_meeting_id(context, poll):
        return [Button(Text("poll-open-meeting"), callbacks.ShowMeeting(meeting_id), row=1)]
    starts = rules.future_starts(poll, best_keys, context.local_now)
    if not (starts and is_for_staff) or context.store.bodies.get(poll.body_id).cancel_reason:
        return []
    labels = answer_labels(poll)
    chat_key = "poll-call-meeting-at" if rules.repeats_a_day(poll) else "poll-call-meeting-on"
    buttons = []
    for key, start in starts.items():
        title = poll.title_of(key)
        when = title if rules.read_end(title) else start.isoformat()
        month = ShortDate(start, "MMMM")  # apart from the day, since a year would not fit
        label = by_channel(
            chat=Text.of(chat_key, day=start.day, month=month, time=f"{start:%H:%M}"),
            elsewhere=Text.of("poll-call-meeting", day=labels[key]),
        )
        buttons.append(Button(label, callbacks.CallMeetingFromPoll(poll.id, when), row=1))
    return [buttons[0].as_primary(), *buttons[1:MAX_MEETING_BUTTONS]]
