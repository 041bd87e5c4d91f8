"""The notices of a poll, and the parts of its screens."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import reduce
from itertools import accumulate

from bot.features.assembly import callbacks
from bot.features.assembly.polls import rules
from bot.features.assembly.polls.models import NONE_SUITS, Poll, PollAnswer
from bot.features.assembly.polls.wording import option_labels
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import (
    Bars,
    Button,
    Deadline,
    Heading,
    Progress,
    Row,
    Screen,
    ShortTime,
    Status,
    Text,
    screen,
)

MAX_NAMES_CHARS = 1500
"""For all options together, so that a card fits into one message and can be edited."""
MAX_MEETING_BUTTONS = 3


def heading(poll: Poll) -> Text:
    return Text.of("poll-heading", question=poll.question)


def answer_labels(poll: Poll) -> dict[int, Text]:
    labels = [*option_labels([option.title for option in poll.options]), Text("poll-none-suits")]
    return dict(zip(rules.list_keys(poll), labels, strict=False))


def marks_text(poll: Poll, keys: Collection[int]) -> Text:
    labels = [label for key, label in answer_labels(poll).items() if key in keys]
    if not labels:
        return Text("poll-no-answer")
    return reduce(lambda a, b: Text.of("poll-joined", first=a, second=b), labels)


def terms_text(poll: Poll) -> Text:
    return Text.of(
        "poll-terms", several=int(rules.takes_several(poll)), at=Deadline(poll.closes_at)
    )


def option_buttons(poll: Poll, answer: PollAnswer | None = None) -> list[Button]:
    """Without `answer` they suit every recipient: the organisation is resolved on the press."""
    organisation_id, marks = (answer.organisation_id, answer.keys) if answer else (0, frozenset())
    return [
        Button(
            label, callbacks.AnswerPoll(poll.id, organisation_id, key, int(key not in marks))
        ).as_ballot_option(is_chosen=key in marks)
        for key, label in answer_labels(poll).items()
    ]


def notice(context: Context, poll: Poll) -> Screen:
    """Once somebody answers, its copies in the chats turn into the card with the results."""
    is_open = poll.is_open(context.now)
    return screen(
        Heading(heading(poll)),
        terms_text(poll) if is_open else Text("poll-is-closed"),
        buttons=option_buttons(poll) if is_open else [_open_button(poll)],
        live=callbacks.ShowPoll(poll.id),
    )


def result_bars(poll: Poll, answers: Sequence[PollAnswer], quorate_keys: Collection[int]) -> Bars:
    """Show each option with the names of those who marked it, as many as fit."""
    labels, bars = answer_labels(poll), []
    for key, label in labels.items():
        names = [answer.name for answer in answers if key in answer.keys]
        lengths = accumulate(len(f"{name}, ") for name in names)
        shown = sum(length <= MAX_NAMES_CHARS // len(labels) for length in lengths)
        text = Text.of(
            "poll-tally", option=label, count=len(names), quorate=int(key in quorate_keys)
        )
        if shown:
            listed = ", ".join(names[:shown])
            text = Text.of(
                "lines", lines=(text, Text.of("poll-names", names=listed, more=len(names) - shown))
            )
        bars.append(Progress(text, len(names), len(answers)))
    return Bars(bars)


def turnout_text(answers: Sequence[PollAnswer]) -> Text:
    count = sum(bool(answer.keys) for answer in answers)
    return Text.of("poll-turnout", count=count, total=len(answers))


def meeting_buttons(poll: Poll, starts: Mapping[int, datetime]) -> list[Button]:
    """The first of `starts`, by option key, is primary."""
    labels = answer_labels(poll)
    buttons = [
        Button(
            Text.of("poll-call-meeting", day=labels[key]),
            callbacks.CallMeeting(poll.body_id, start.isoformat()),
        )
        for key, start in starts.items()
    ]
    return [*(best.as_primary() for best in buttons[:1]), *buttons[1:MAX_MEETING_BUTTONS]]


def entry_button(poll: Poll, response: Response) -> Button:
    label = Text("poll-correct-entry" if response.answered_at else "poll-enter")
    return Button(label, callbacks.ShowPollFor(poll.id, response.organisation_id))


def closing_notice(poll: Poll, answers: Sequence[PollAnswer]) -> Screen:
    return screen(closing_text(poll, answers, title=poll.question), buttons=[_open_button(poll)])


def closing_text(poll: Poll, answers: Sequence[PollAnswer], *, title: str) -> Text:
    """Name the option that most organisations chose, or all those that share first place."""
    keys = [key for key in rules.list_keys(poll) if key != NONE_SUITS]
    counts = {key: sum(key in answer.keys for answer in answers) for key in keys}
    most = max(counts.values())
    leaders = marks_text(poll, [key for key in keys if counts[key] == most])
    return Text.of("poll-closed", title=title, count=most, leaders=leaders)


def _open_button(poll: Poll) -> Button:
    return Button(Text("record-open"), callbacks.ShowPoll(poll.id))


def list_row(poll: Poll, now: datetime) -> Row:
    if poll.is_open(now):
        status = Status(Text.of("poll-status-open", at=ShortTime(poll.closes_at, now)), "active")
    elif poll.cancel_reason:
        status = Status(Text("poll-status-cancelled"), "bad")
    else:
        status = Status(Text("poll-status-closed"))
    return Row(poll.question, [status], link=callbacks.ShowPoll(poll.id))
