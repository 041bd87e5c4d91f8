"""The notices of a poll, and the parts of its screens."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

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
    Screen,
    Text,
    screen,
)

MAX_NAMES_CHARS = 1500
"""The room for names under all options together, so that a card fits one editable message."""
MAX_MEETING_BUTTONS = 3


def heading(poll: Poll) -> Text:
    return Text.of("poll-heading", question=poll.question)


def answer_labels(poll: Poll) -> dict[int, Text]:
    """Return the label of everything that can be marked, by key."""
    labels = option_labels([option.title for option in poll.options])
    labels_by_key = {option.key: label for option, label in zip(poll.options, labels, strict=True)}
    if rules.option_dates(poll):
        labels_by_key[NONE_SUITS] = Text("poll-none-suits")
    return labels_by_key


def marks_text(poll: Poll, keys: Collection[int]) -> Text:
    labels = [label for key, label in answer_labels(poll).items() if key in keys]
    if not labels:
        return Text("poll-no-answer")
    joined, *others = labels
    for label in others:
        joined = Text.of("poll-joined", first=joined, second=label)
    return joined


def terms_text(poll: Poll) -> Text:
    return Text.of(
        "poll-terms", several=int(rules.takes_several(poll)), at=Deadline(poll.closes_at)
    )


def state_text(poll: Poll, now: datetime) -> Text:
    """Say how and until when a poll can be answered, or that it is closed."""
    if poll.is_open(now):
        return terms_text(poll)
    return Text("poll-is-closed")


def option_buttons(poll: Poll, answer: PollAnswer | None = None) -> list[Button]:
    """Return a button for each option, which ticks or unticks it.

    Without `answer` the buttons suit every recipient: the organisation is found at the press.
    """
    organisation_id = answer.organisation_id if answer else 0
    buttons = []
    for key, label in answer_labels(poll).items():
        is_chosen = answer is not None and key in answer.keys
        toggle = callbacks.AnswerPoll(poll.id, organisation_id, key, int(not is_chosen))
        buttons.append(Button(label, toggle).as_ballot_option(is_chosen=is_chosen))
    return buttons


def notice(context: Context, poll: Poll) -> Screen:
    """Return the message that announces a poll.

    Once somebody answers, its copies in the chats turn into the card with the results.
    """
    buttons = option_buttons(poll) if poll.is_open(context.now) else [_open_button(poll)]
    return screen(
        Heading(heading(poll)),
        state_text(poll, context.now),
        buttons=buttons,
        live=callbacks.ShowPoll(poll.id),
    )


def result_bars(poll: Poll, answers: Sequence[PollAnswer], quorate_keys: Collection[int]) -> Bars:
    """Show each option with the names of those who marked it, as many as fit."""
    labels = answer_labels(poll)
    bars = []
    for key, label in labels.items():
        names = [answer.name for answer in answers if key in answer.keys]
        is_quorate = key in quorate_keys
        text = Text.of("poll-tally", option=label, count=len(names), quorate=int(is_quorate))
        shown_names = _take_fitting(names, MAX_NAMES_CHARS // len(labels))
        if shown_names:
            hidden_count = len(names) - len(shown_names)
            names_line = Text.of("poll-names", names=", ".join(shown_names), more=hidden_count)
            text = Text.of("lines", lines=(text, names_line))
        bars.append(Progress(text, len(names), len(answers)))
    return Bars(bars)


def _take_fitting(names: Sequence[str], max_chars: int) -> list[str]:
    """Return the first names that fit into `max_chars`, with their commas."""
    fitting = []
    length = 0
    for name in names:
        length += len(f"{name}, ")
        if length > max_chars:
            break
        fitting.append(name)
    return fitting


def turnout_text(answers: Sequence[PollAnswer]) -> Text:
    count = sum(bool(answer.keys) for answer in answers)
    return Text.of("poll-turnout", count=count, total=len(answers))


def meeting_buttons(poll: Poll, starts: Mapping[int, datetime]) -> list[Button]:
    """Return buttons that call a meeting at `starts`, given by option key. The first is primary.

    An option with an end gives the meeting that end.
    """
    labels = answer_labels(poll)
    titles = {option.key: option.title for option in poll.options}
    buttons = []
    for key, start in starts.items():
        label = Text.of("poll-call-meeting", day=labels[key])
        when = titles[key] if rules.read_end(titles[key]) else start.isoformat()
        buttons.append(Button(label, callbacks.CallMeeting(poll.body_id, when)))
    if buttons:
        buttons[0] = buttons[0].as_primary()
    return buttons[:MAX_MEETING_BUTTONS]


def entry_button(poll: Poll, response: Response) -> Button:
    label = Text("poll-correct-entry") if response.answered_at else Text("poll-enter")
    return Button(label, callbacks.ShowPollFor(poll.id, response.organisation_id))


def closing_notice(poll: Poll, answers: Sequence[PollAnswer]) -> Screen:
    return screen(closing_text(poll, answers, title=poll.question), buttons=[_open_button(poll)])


def closing_text(poll: Poll, answers: Sequence[PollAnswer], *, title: str) -> Text:
    """Name the option that most organisations chose, or all those that share first place."""
    counts = {}
    for option in poll.options:
        counts[option.key] = sum(option.key in answer.keys for answer in answers)
    most = max(counts.values())
    leaders = marks_text(poll, [key for key, count in counts.items() if count == most])
    return Text.of("poll-closed", title=title, count=most, leaders=leaders)


def _open_button(poll: Poll) -> Button:
    return Button(Text("record-open"), callbacks.ShowPoll(poll.id))
