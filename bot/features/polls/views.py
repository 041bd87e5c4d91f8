"""The head and the options of a poll, and its notices."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.polls import rules
from bot.features.polls.callbacks import (
    REPLACE,
    TICK,
    UNTICK,
    AnswerPoll,
    ShowPollAnswers,
    ShowPollFor,
)
from bot.features.polls.models import NONE_SUITS, Poll, PollAnswer, Withheld
from bot.features.polls.tally import chat_bars, has_totals, list_best_dates, meeting_buttons
from bot.features.polls.wording import (
    answer_labels,
    day_and_time,
    distinct_day,
    hours_of,
    marks_text,
    short_marks_text,
)
from bot.framework.chat_layout.keyboard import become_numbers
from bot.framework.dates import deadline_meta, local_day, short_day, until_time
from bot.framework.records.declaration import GivenAnswer
from bot.framework.records.models import Audience, Response
from bot.framework.request import Context
from bot.framework.screen import (
    Button,
    Capitalised,
    Closing,
    Deadline,
    Heading,
    Icon,
    Marker,
    Meta,
    Options,
    Screen,
    ShortDate,
    Status,
    Text,
    Value,
    by_channel,
    joined,
    lines,
    screen,
)


def heading(context: Context, poll: Poll) -> Heading:
    kind = Text("poll-kind-dates") if rules.option_dates(poll) else Text("record-name-poll")
    head = Heading(poll.question, eyebrow=kind)
    body = context.store.bodies.get(poll.body_id)
    if not body.is_assembly:
        body_meta = Meta(Icon.BODY, by_channel(chat=body.name))
        head = replace(head, eyebrow=joined(kind, body.name), meta=[body_meta])
    if poll.cancel_reason:
        return replace(head, status=Status(Text("poll-state-cancelled")))
    who_sees = by_channel(elsewhere=Text("poll-is-by-name"))
    how_to_answer = Text("email-answer-can-change")
    if poll.is_anonymous:
        who_sees = Text("poll-is-anonymous")
        how_to_answer = Text("poll-email-reply-is-by-name")
    if not poll.is_open(context.now):
        if poll.is_anonymous:
            head = replace(head, meta=[*head.meta, Meta(Icon.EYE, who_sees)])
        return replace(head, status=Status(Text("poll-state-closed")))
    deadline = deadline_meta(context, poll.closes_at)
    open_until = Text.of("poll-open-until", until=until_time(context, poll.closes_at))
    meta = [
        replace(deadline, text=by_channel(chat=open_until, elsewhere=deadline.text)),
        *head.meta,
        Meta(Icon.EYE, who_sees, Text("email-procedure"), how_to_answer),
    ]
    status = Status(by_channel(elsewhere=Text("poll-state-open")), "active")
    return replace(head, status=status, meta=meta)


def terms_text(poll: Poll) -> Text:
    return Text.of(
        "poll-terms",
        several=int(rules.takes_several(poll)),
        anonymous=int(poll.is_anonymous),
        at=Deadline(poll.closes_at),
    )


def options(
    poll: Poll, answer: PollAnswer | None = None, colleagues_receipt: Text | None = None
) -> Options:
    """Return the options, each of which a press ticks or unticks.

    Without `answer` they suit every recipient: the organisation is found at the press.
    """
    buttons = _option_buttons(poll, answer)
    if rules.option_dates(poll):
        prompt = Text("poll-prompt-dates")
    elif poll.allows_several:
        prompt = Text("poll-prompt-several")
    else:
        prompt = Text("poll-prompt-one")
    prompt = by_channel(chat=Text.of("poll-prompt-sentence", prompt=prompt), elsewhere=prompt)
    block = Options(prompt, buttons, is_multiple=rules.takes_several(poll), is_ballot=True)
    terms = by_channel(chat=Text("poll-seen-by-name"))
    totals_follow = None
    if poll.is_anonymous:
        terms = totals_follow = Text("poll-totals-follow")
    if answer is None:
        return replace(block, note=terms)
    if answer.withheld is Withheld.GIVEN_BY_ANOTHER:
        return replace(block, note=lines(Text("poll-given-by-another"), terms))
    if answer.withheld is Withheld.EMAILED_LINK:
        return replace(block, receipt=lines(Text("poll-receipt"), terms))
    if answer.keys:
        how_to_change = Text.of("poll-how-to-change", several=int(block.is_multiple))
        receipt = lines(colleagues_receipt or _name_answer(poll, answer.keys), how_to_change)
        receipt = by_channel(chat=receipt, elsewhere=Text("poll-receipt"))
        return replace(block, receipt=lines(receipt, totals_follow))
    if answer.has_lost_marks:
        return replace(block, note=lines(Text("poll-answer-dropped"), terms))
    return replace(block, note=lines(by_channel(elsewhere=Text("poll-awaits-answer")), terms))


def _option_buttons(poll: Poll, answer: PollAnswer | None) -> list[Button]:
    organisation_id = answer.organisation_id if answer else 0
    labels = answer_labels(poll)
    dates = rules.option_dates(poll)
    tick = REPLACE if answer and answer.withheld is Withheld.GIVEN_BY_ANOTHER else TICK
    buttons = []
    for key, label in labels.items():
        is_chosen = answer is not None and key in answer.keys
        toggle = AnswerPoll(poll.id, organisation_id, key, UNTICK if is_chosen else tick)
        button = Button(label, toggle, is_chosen=is_chosen)
        if key in dates:
            button = _with_weekday_as_hint(button, poll, key)
        elif key == NONE_SUITS:
            button = button.in_row(1)
        buttons.append(button)
    return buttons


def has_long_options(poll: Poll) -> bool:
    """Return whether a chat numbers its typed options, which leaves no room for their bars."""
    titles = poll.titles
    return not rules.option_dates(poll) and become_numbers(titles)


def _name_answer(poll: Poll, marked: frozenset[int]) -> Text:
    marks = short_marks_text(poll, marked)
    if NONE_SUITS in marked:
        return marks
    if rules.option_dates(poll):
        return Text.of("poll-suits-you", dates=marks)
    if has_long_options(poll):
        keys = enumerate(rules.list_keys(poll), 1)
        numbers = [str(number) for number, key in keys if key in marked]
        marks = Text.of("poll-option-numbers", numbers=", ".join(numbers), count=len(numbers))
    return Text.of("poll-your-answer", answer=marks)


def _with_weekday_as_hint(button: Button, poll: Poll, key: int) -> Button:
    """Label a date with its day, and put the rest into the hint. A chat's label has it all."""
    hint: Value = ShortDate(rules.option_dates(poll)[key], "EEEE")
    if not rules.repeats_a_day(poll):
        hint = Text.of("day-and-time", day=hint, time=hours_of(poll.title_of(key)))
    label = by_channel(chat=Capitalised(button.label), elsewhere=distinct_day(poll, key))
    return replace(button, label=label, hint=by_channel(elsewhere=hint))


def answers_title(poll: Poll) -> Text:
    if poll.is_anonymous:
        return Text("poll-who-answered")
    if rules.option_dates(poll):
        return Text("poll-grid")
    return Text("poll-answers")


def answers_button(poll: Poll) -> Button:
    """Return the button that ends a poll's card and its notices in a chat."""
    return Button(answers_title(poll), ShowPollAnswers(poll.id), row=2).chat_only()


def _public_answers_button(poll: Poll) -> Button | None:
    return None if poll.is_anonymous else answers_button(poll)


def notice(context: Context, poll: Poll) -> Screen:
    """Return the message that announces a poll. An answer turns it into the card."""
    head = heading(context, poll)
    message = screen(head, buttons=[_public_answers_button(poll)]).marked(Marker.POLL)
    if not poll.is_open(context.now):
        return message.append_buttons(_open_button(poll))
    day = short_day(context, local_day(context, poll.closes_at))
    return message.append(options(poll)).amend_email(
        subject=Text.of("email-subject-poll", day=day, question=poll.question),
        heading=replace(head, summary=Text("email-poll-opening"), status=None),
    )


def list_given_answers(context: Context, poll: Poll) -> list[tuple[Audience, GivenAnswer]]:
    """Return each answer with those who gave it, for a corrected notice to show.

    Those from whom an edit took marks are told why they are asked again. The answers to an
    anonymous poll are left out: a corrected notice goes to colleagues.
    """
    if poll.is_anonymous:
        return []
    ids_by_marks: dict[frozenset[int], list[int]] = {}
    dropped_ids = []
    for answer in context.store.polls.list_answers(poll.id):
        if answer.keys:
            ids_by_marks.setdefault(answer.keys, []).append(answer.organisation_id)
        if answer.has_lost_marks and poll.is_open(context.now):
            dropped_ids.append(answer.organisation_id)
    given = [(Audience(dropped_ids), GivenAnswer(Text("poll-answer-dropped"), is_dropped=True))]
    for keys, ids in ids_by_marks.items():
        ticked = options(poll, PollAnswer(0, "", keys)).buttons
        words = short_marks_text(poll, keys)
        shown = GivenAnswer(_name_answer(poll, keys), words=words, options=ticked)
        given.append((Audience(ids), shown))
    return given


def warn_of_reply(poll: Poll) -> Text | None:
    """Warn whoever replies "No" to an anonymous poll, and takes that for an anonymous answer."""
    return Text("poll-reply-is-by-name") if poll.is_anonymous else None


def entry_button(poll: Poll, response: Response) -> Button | None:
    if poll.is_anonymous:
        return None
    label = Text("poll-correct-entry") if response.answered_at else Text("poll-enter")
    return Button(label, ShowPollFor(poll.id, response.organisation_id))


def closing_notice(context: Context, poll: Poll, *, is_for_staff: bool) -> Screen:
    answers = context.store.polls.list_answers(poll.id)
    best_keys = list_best_dates(context, poll, answers)
    outcome = Text("poll-too-few-answers")
    bars = None
    if has_totals(context, poll):
        outcome = outcome_text(poll, answers)
        bars = chat_bars(context, poll, answers)
    news = Text("poll-state-closed")
    if len(best_keys) == 1:
        news = Text.of("poll-best-date", day=day_and_time(poll, best_keys[0]))
    message = screen(
        news,
        replace(heading(context, poll), status=None),
        bars,
        buttons=[_public_answers_button(poll), _open_button(poll)],
    ).marked(Marker.POLL)
    buttons = meeting_buttons(context, poll, best_keys, is_for_staff=is_for_staff)
    message = message.prepend_buttons(*map(Button.chat_only, buttons))
    if not best_keys:
        message = message.append(Closing(outcome))
    elif not (is_for_staff or buttons):
        message = message.append(Closing(Text("poll-staff-set-date")))
    email_heading = Heading(poll.question, eyebrow=Text("poll-state-closed"))
    return message.reworded_for_email(email_heading, Text("email-poll-closed"), outcome)


def closing_text(context: Context, poll: Poll, *, title: str) -> Text:
    """Return the outcome as a group may see it."""
    answers = context.store.polls.list_answers(poll.id)
    outcome = Text("poll-too-few-answers")
    if has_totals(context, poll):
        outcome = outcome_text(poll, answers)
    return Text.of("poll-closed", title=title, outcome=outcome)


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
    return Button(Text("record-open"), callbacks.ShowPoll(poll.id)).not_in_chat()
