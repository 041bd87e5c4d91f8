"""The card of a poll in every state, and the options of one organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.polls import results, rules, views
from bot.features.assembly.polls.models import Poll, PollAnswer
from bot.features.assembly.polls.wording import marks_text
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    Callout,
    Heading,
    Row,
    Screen,
    Section,
    Table,
    Text,
    screen,
)


def poll_card(request: Request, poll: Poll) -> Screen:
    heading = views.heading(request, poll)
    if poll.cancel_reason:
        reason = Callout("neutral", Text("poll-why-cancelled"), text=poll.cancel_reason)
        return card(request, poll, reason, heading=heading)
    is_open = poll.is_open(request.now)
    is_run_by_user = is_open and request.actor.is_organiser
    answers = request.store.polls.list_answers(poll.id)
    question = None
    if is_open:
        question = _question_block(poll, list_own_answers(request, answers))

    show_answers = callbacks.ShowPollAnswers(poll.id)
    answers_label = Text("poll-enter") if is_run_by_user else _answers_title(poll)
    blocks = [question]
    if rules.option_dates(poll):
        blocks += _date_blocks(request, poll, answers, has_question=question is not None)
        if is_run_by_user or _is_answered(answers):
            blocks.append(Section(answers_label, show_answers))
    else:
        blocks += _option_blocks(request, poll, answers, Button(answers_label, show_answers))

    if is_run_by_user:  # the card's progress has the turnout
        close = Button(Text("poll-close"), callbacks.ClosePoll(poll.id))
        next_steps = Aside(Heading(Text("poll-what-next"), link=close), Text("poll-closes-itself"))
        return card(request, poll, *blocks, heading=heading, buttons=[close]).append(next_steps)
    if _is_answered(answers):
        blocks.append(Aside(results.turnout_figure(answers)))
    if question and rules.option_dates(poll):
        blocks.append(Aside(Heading(Text("poll-what-next")), Text("poll-staff-choose-date")))
    return card(request, poll, *blocks, heading=heading, has_progress=False)


def list_own_answers(request: Request, answers: Sequence[PollAnswer]) -> list[PollAnswer]:
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    return [answer for answer in answers if answer.organisation_id in own_ids]


def _is_answered(answers: Sequence[PollAnswer]) -> bool:
    return any(answer.keys for answer in answers)


def _question_block(poll: Poll, own_answers: Sequence[PollAnswer]) -> Block | None:
    """Return the options or, if the user answers for several organisations, a row for each."""
    if not own_answers:
        return None
    if len(own_answers) == 1:
        return views.options(poll, own_answers[0])

    def to_row(answer: PollAnswer) -> Row:
        return Row(
            answer.name,
            [marks_text(poll, answer.keys)],
            link=callbacks.ShowPollFor(poll.id, answer.organisation_id),
            lead=Avatar(answer.name, is_organisation=True),
        )

    return Table(own_answers, to_row, caption=Text("poll-answer-for-each"))


def _no_answers_callout(request: Request, poll: Poll) -> Callout:
    if poll.is_open(request.now):
        return Callout("neutral", Text("poll-no-answers-yet"), text=Text("poll-results-follow"))
    return Callout("neutral", Text("poll-no-answers"))


def _option_blocks(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], link: Button | None = None
) -> list[Block]:
    """Return the results of a poll that is not on dates. `link` stands beside their caption."""
    caption = Heading(Text("poll-results"), link=link)
    is_asked = poll.is_open(request.now) and bool(list_own_answers(request, answers))
    if not _is_answered(answers):
        blocks: list[Block] = [caption, _no_answers_callout(request, poll)]
        if not is_asked:  # nothing else would show the options
            blocks.append(results.option_bars(poll, answers))
        return blocks
    blocks = [caption, results.option_bars(poll, answers)]
    if not poll.is_open(request.now):
        outcome = views.outcome_text(poll, answers)
        blocks.insert(0, Callout("good", Text("poll-outcome"), text=outcome))
    return blocks


def _date_blocks(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], *, has_question: bool
) -> list[Block]:
    """Return the best date beside the question or, for somebody who is not asked, in its place.

    A page has the grid as well. A chat has only a button for that, so it always gets the numbers
    here, and staff get the names.
    """
    tally = results.tally_dates(request, poll, answers)
    if _is_answered(answers):
        best_date = results.best_date_callout(request, poll, answers, tally)
    else:
        best_date = _no_answers_callout(request, poll)
    is_in_chat = not request.sender.session and request.actor.link_subject is None
    has_names = is_in_chat and request.actor.is_organiser
    bars = results.date_bars(poll, answers, tally, has_names=has_names)
    if not has_question:
        return [best_date, Aside(bars)]
    if is_in_chat and _is_answered(answers):
        return [Aside(best_date, bars)]
    return [Aside(best_date)]


def options_screen(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], organisation_id: int
) -> Screen:
    """Show one organisation's options, to staff or to somebody who answers for several."""
    [answer] = [answer for answer in answers if answer.organisation_id == organisation_id]
    options = views.options(poll, answer)
    prompt = Text.of("poll-answer-of", name=answer.name)
    options = replace(options, prompt=prompt, note=options.prompt)
    source = callbacks.ShowPollFor(poll.id, organisation_id)
    heading = views.heading(request, poll)
    if answer not in list_own_answers(request, answers):
        back = Button(Text("form-back"), callbacks.ShowPollAnswers(poll.id)).as_back()
        return screen(heading, options, Text("acting-entered"), buttons=[back], source=source)

    blocks: list[Block] = [heading, options]
    if rules.option_dates(poll):
        blocks += _date_blocks(request, poll, answers, has_question=True)
    else:
        blocks += _option_blocks(request, poll, answers)
    back = Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()
    return screen(*blocks, buttons=[back], source=source)


def _answers_title(poll: Poll) -> Text:
    if rules.option_dates(poll):
        return Text("poll-grid")
    return Text("poll-answers")


def answers_screen(request: Request, poll: Poll) -> Screen:
    blocks: list[Block | None] = [Heading(_answers_title(poll), summary=poll.question)]
    if poll.cancel_reason:
        blocks.append(Callout("neutral", Text("poll-state-cancelled")))
    else:
        blocks += results.answer_blocks(request, poll)
    back = Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()
    return screen(*blocks, buttons=[back], source=callbacks.ShowPollAnswers(poll.id))
