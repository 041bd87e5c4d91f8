"""The preview, card, answers and closing notice of a poll."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from itertools import accumulate

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot, Option, is_open_at
from bot.ballots.polls.rules import PollAnswer, Tally, chosen_options, option_dates
from bot.ballots.voting.views import ballot_list_button
from bot.meetings.callbacks import StartScheduleMeetingAt
from bot.ui.feature import Task
from bot.ui.screen import Button, Heading, Row, Screen, Table, Text, screen

_MAX_NAMES_CHARS = 1500
"""For all options together, so that a card fits into one message and can be edited."""


def _heading(poll: Ballot) -> Heading:
    return Heading(Text.of("poll-head", question=poll.question))


def _label(poll: Ballot, option: Option) -> Text:
    day = option_dates(poll).get(option)
    if day is None:
        return Text.of("as-is", text=option.title)
    text = Text.of("poll-day", weekday=day.isoweekday(), day=day.day, month=day.month)
    if isinstance(day, datetime):
        return Text.of("poll-day-and-time", day=text, time=f"{day:%H:%M}")
    return text


def _labels(poll: Ballot, options: Sequence[Option]) -> Text:
    if not options:
        return Text("poll-nothing-marked")
    text = _label(poll, options[0])
    for option in options[1:]:
        text = Text.of("poll-joined", first=text, second=_label(poll, option))
    return text


def preview_screen(poll: Ballot, *, asked: int, ends: datetime, non_dates: Sequence[str]) -> Screen:
    """Show what was understood. `non_dates` are the options that keep it from being on dates."""
    toggle = callbacks.SetSeveralAnswers(poll.id, int(not poll.has_selection))
    toggle_label = "poll-allow-one" if poll.has_selection else "poll-allow-several"
    return screen(
        _heading(poll),
        Table(poll.options, lambda option: Row(_label(poll, option))),
        Text("poll-on-dates") if option_dates(poll) else None,
        Text.of("poll-not-a-date", option=non_dates[0]) if non_dates else None,
        Text.of("poll-terms", several=int(poll.has_selection), at=ends),
        Text.of("poll-recipients", count=asked),
        buttons=[
            Button(Text("poll-send"), callbacks.SendPoll(poll.id)).as_primary(),
            Button(Text(toggle_label), toggle),
            Button(Text("poll-edit"), callbacks.EditPoll(poll.id)),
            ballot_list_button(),
        ],
        source=callbacks.ShowPoll(poll.id),
    )


def card_screen(
    poll: Ballot,
    tallies: Sequence[Tally],
    own: Sequence[PollAnswer],
    *,
    quorum: int,
    now: datetime,
) -> Screen:
    """Show the results so far, with the options or, for several `own` organisations, a picker.

    Args:
        quorum: How many voters a meeting needs; 0 unless the poll is on dates.
    """
    is_open = is_open_at(poll, now)
    terms = Text.of("poll-terms", several=int(poll.has_selection), at=poll.closes_at)
    turnout = Text.of("poll-turnout", count=poll.took_part, total=poll.eligible)
    own = own if is_open else ()
    return screen(
        _heading(poll),
        terms if is_open else Text("poll-is-closed"),
        Table(tallies, lambda tally: _tally_row(poll, tally, quorum)),
        Text.of("poll-turnout-and-quorum", turnout=turnout, quorum=quorum) if quorum else turnout,
        *(_own_answer_text(poll, answer) for answer in own),
        buttons=[
            *(_option_buttons(poll, own[0]) if len(own) == 1 else _picker_buttons(poll, own)),
            Button(Text("poll-answers"), callbacks.ShowPollAnswers(poll.id)),
        ],
    )


def _tally_row(poll: Ballot, tally: Tally, quorum: int) -> Row:
    key = "poll-tally-quorum" if 0 < quorum <= tally.voters else "poll-tally"
    title = Text.of(key, option=_label(poll, tally.option), count=tally.total)
    lengths = accumulate(len(f"{name}, ") for name in tally.names)
    shown = sum(length <= _MAX_NAMES_CHARS // len(poll.options) for length in lengths)
    names, more = ", ".join(tally.names[:shown]), tally.total - shown
    return Row(title, [Text.of("poll-names", names=names, more=more)] if shown else [])


def _own_answer_text(poll: Ballot, answer: PollAnswer) -> Text:
    return Text.of(
        "poll-own-pending" if answer.choice is None else "poll-own-saved",
        name=answer.name,
        count=len(chosen_options(poll, answer.choice)),
    )


def _option_buttons(poll: Ballot, answer: PollAnswer) -> list[Button]:
    chosen, buttons = chosen_options(poll, answer.choice), []
    for option in poll.options:
        label, is_chosen = _label(poll, option), option in chosen
        press = callbacks.AnswerPoll(
            poll.id, answer.organisation_id, int(option.key), int(not is_chosen)
        )
        label = Text.of("poll-chosen", option=label) if is_chosen else label
        buttons.append(Button(label, press).as_option())
    return buttons


def _picker_buttons(poll: Ballot, own: Sequence[PollAnswer]) -> list[Button]:
    return [
        Button(
            Text.of("poll-answer-for", name=answer.name),
            callbacks.ShowPollFor(poll.id, answer.organisation_id),
        ).as_option()
        for answer in own
    ]


def staff_buttons(poll: Ballot, starts: Mapping[Option, datetime], now: datetime) -> list[Button]:
    """Return the buttons that close the poll and schedule a meeting; the best date is primary."""
    buttons = [
        Button(
            Text.of("poll-schedule", day=_label(poll, option)),
            StartScheduleMeetingAt(at.isoformat()),
        )
        for option, at in starts.items()
    ]
    close = [Button(Text("poll-close"), callbacks.ClosePoll(poll.id))] * is_open_at(poll, now)
    return [*(best.as_primary() for best in buttons[:1]), *close, *buttons[1:]]


def back_to_poll_button(poll: Ballot, label: str = "poll-open") -> Button:
    return Button(Text(label), callbacks.ShowPoll(poll.id))


def answers_screen(poll: Ballot, answers: Sequence[PollAnswer]) -> Screen:
    """List every organisation that was asked, with its answer."""

    def to_row(answer: PollAnswer) -> Row:
        if answer.choice is None:
            return Row(answer.name, [Text("poll-no-answer")])
        return Row(answer.name, [_labels(poll, chosen_options(poll, answer.choice))])

    return screen(
        _heading(poll),
        Table(answers, to_row),
        buttons=[back_to_poll_button(poll).as_back()],
        source=callbacks.ShowPollAnswers(poll.id),
    )


def closing_notice(poll: Ballot, tallies: Sequence[Tally]) -> Screen:
    """Name the option that most organisations chose, or all those that share first place."""
    most = max(tally.total for tally in tallies)
    leaders = _labels(poll, [tally.option for tally in tallies if tally.total == most])
    text = Text.of("poll-closed", title=poll.title, count=most, leaders=leaders)
    return screen(text, buttons=[back_to_poll_button(poll)])


def answer_task(poll: Ballot) -> Task:
    button = Button(Text.of("poll-head", question=poll.title), callbacks.ShowPoll(poll.id))
    return Task(poll.closes_at, Text.of("poll-task", title=poll.title), button)
