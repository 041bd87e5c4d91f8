"""The head and the options of a poll, and its notices."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot.features.assembly import callbacks
from bot.features.assembly.polls import rules
from bot.features.assembly.polls.models import Poll, PollAnswer
from bot.features.assembly.polls.wording import answer_labels, day_of, hours_of, marks_text
from bot.framework.dates import deadline_meta, local_day, short_day
from bot.framework.records.models import Response
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Deadline,
    Heading,
    Icon,
    Meta,
    Options,
    Screen,
    ShortDate,
    Status,
    Text,
    joined,
    screen,
)


def heading(context: Context, poll: Poll) -> Heading:
    kind = Text("poll-kind-dates") if rules.option_dates(poll) else Text("record-name-poll")
    head = Heading(poll.question, eyebrow=kind)
    body = context.store.bodies.get(poll.body_id)
    if not body.is_assembly:
        head = replace(head, eyebrow=joined(kind, body.name))
    if poll.cancel_reason:
        return replace(head, status=Status(Text("poll-state-cancelled")))
    if not poll.is_open(context.now):
        return replace(head, status=Status(Text("poll-state-closed")))
    meta = [
        deadline_meta(context, poll.closes_at),
        Meta(
            Icon.EYE,
            Text("poll-is-by-name"),
            Text("email-procedure"),
            Text("email-answer-can-change"),
        ),
    ]
    return replace(head, status=Status(Text("poll-state-open"), "active"), meta=meta)


def terms_text(poll: Poll) -> Text:
    return Text.of(
        "poll-terms", several=int(rules.takes_several(poll)), at=Deadline(poll.closes_at)
    )


def options(poll: Poll, answer: PollAnswer | None = None) -> Options:
    """Return the options, each of which a press ticks or unticks.

    Without `answer` they suit every recipient: the organisation is found at the press.
    """
    organisation_id = answer.organisation_id if answer else 0
    labels = answer_labels(poll)
    dates = rules.option_dates(poll)
    buttons = []
    for key, label in labels.items():
        is_chosen = answer is not None and key in answer.keys
        toggle = callbacks.AnswerPoll(poll.id, organisation_id, key, int(not is_chosen))
        button = Button(label, toggle, is_chosen=is_chosen)
        if key in dates:
            button = _with_weekday_as_hint(button, poll, key)
        buttons.append(button)

    if dates:
        prompt = Text("poll-prompt-dates")
    elif poll.allows_several:
        prompt = Text("poll-prompt-several")
    else:
        prompt = Text("poll-prompt-one")
    block = Options(prompt, buttons, is_multiple=rules.takes_several(poll), is_ballot=True)
    if answer is None:
        return block
    if answer.keys:
        return replace(block, receipt=Text("poll-receipt"))
    return replace(block, note=Text("poll-awaits-answer"))


def _with_weekday_as_hint(button: Button, poll: Poll, key: int) -> Button:
    """Label a date with its day. The time joins it only if a day is offered more than once."""
    dates = rules.option_dates(poll)
    day = day_of(dates[key])
    weekday = ShortDate(dates[key], "EEEE")
    hours = hours_of(poll.title_of(key))
    days = {date(each.year, each.month, each.day) for each in dates.values()}
    if len(days) < len(dates):
        label = Text.of("day-and-time", day=day, time=hours)
        return replace(button, label=label, hint=Text.of("as-is", text=weekday))
    hint = Text.of("day-and-time", day=weekday, time=hours)
    return replace(button, label=Text.of("as-is", text=day), hint=hint)


def notice(context: Context, poll: Poll) -> Screen:
    """Return the message that announces a poll.

    Once somebody answers, its copies in the chats turn into the card with the results.
    """
    head = heading(context, poll)
    message = screen(head, live=callbacks.ShowPoll(poll.id))
    if not poll.is_open(context.now):
        return message.append_buttons(_open_button(poll))
    day = short_day(context, local_day(context, poll.closes_at))
    return replace(
        message.append(options(poll)),
        email_subject=Text.of("email-subject-poll", day=day, question=poll.question),
        email_heading=replace(head, summary=Text("email-poll-opening"), status=None),
    )


def entry_button(poll: Poll, response: Response) -> Button:
    label = Text("poll-correct-entry") if response.answered_at else Text("poll-enter")
    return Button(label, callbacks.ShowPollFor(poll.id, response.organisation_id))


def closing_notice(poll: Poll, answers: Sequence[PollAnswer]) -> Screen:
    outcome = outcome_text(poll, answers)
    heading = Heading(Text.of("poll-closed-title", title=poll.question))
    message = screen(heading, outcome, buttons=[_open_button(poll)])
    email_heading = Heading(poll.question, eyebrow=Text("poll-state-closed"))
    return message.reworded_for_email(email_heading, Text("email-poll-closed"), outcome)


def closing_text(poll: Poll, answers: Sequence[PollAnswer], *, title: str) -> Text:
    return Text.of("poll-closed", title=title, outcome=outcome_text(poll, answers))


def outcome_text(poll: Poll, answers: Sequence[PollAnswer]) -> Text:
    """Name the option that most organisations chose, or all those that share first place."""
    counts = rules.count_marks(answers)
    most = max(counts[option.key] for option in poll.options)
    if most == 0:
        return Text("poll-nothing-chosen")
    keys = [option.key for option in poll.options if counts[option.key] == most]
    if len(keys) == 1:
        return Text.of("poll-leader", option=marks_text(poll, keys), count=most)
    return Text.of("poll-leaders", options=marks_text(poll, keys), count=most)


def _open_button(poll: Poll) -> Button:
    return Button(Text("record-open"), callbacks.ShowPoll(poll.id))
