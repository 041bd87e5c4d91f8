"""The card of a poll in every state, and the options of one organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.polls import results, rules, views
from bot.features.polls.callbacks import ClosePoll, ShowPollAnswers, ShowPollFor
from bot.features.polls.models import Poll, PollAnswer, Withheld
from bot.features.polls.services import as_shown, list_own_answers
from bot.features.polls.tally import chat_bars, has_totals, list_best_dates, meeting_buttons
from bot.features.polls.wording import answer_text, marks_text, numbered_options, short_marks_text
from bot.framework.records.answered import find_colleagues_receipt
from bot.framework.records.cards import card
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Group,
    Heading,
    NotInChat,
    Row,
    Screen,
    Section,
    Table,
    Text,
    by_channel,
    lines,
    screen,
)


def may_see_turnout(request: Request, poll: Poll) -> bool:
    """Return whether the user may know who has answered. That says nothing of how."""
    return request.actor.is_organiser or not poll.is_anonymous


def poll_card(request: Request, poll: Poll) -> Screen:
    heading = views.heading(request, poll)
    if poll.cancel_reason:
        reason = Callout("neutral", Text("poll-why-cancelled"), text=poll.cancel_reason)
        return card(request, poll, reason, heading=heading)
    is_open = poll.is_open(request.now)
    answers = request.store.polls.list_answers(poll.id)
    own_answers = list_own_answers(request, poll, answers)
    question = None
    if is_open:
        question = _question_block(request, poll, own_answers)
    blocks = [question, *_card_results(request, poll, answers)]
    if not may_see_turnout(request, poll):
        return card(request, poll, *blocks, heading=heading, has_progress=False)

    buttons = [views.answers_button(poll), *_list_meeting_buttons(request, poll, answers)]

    if is_open and request.actor.is_organiser:  # the card's progress has the turnout
        close = Button(Text("poll-close"), ClosePoll(poll.id), row=3)
        next_steps = Aside(Heading(Text("poll-what-next"), link=close), Text("poll-closes-itself"))
        buttons.append(close)
        staff_card = card(
            request,
            poll,
            *blocks,
            heading=heading,
            buttons=buttons,
            has_own_turnout=not poll.is_anonymous,
            edit_row=3,
            is_pending=True,
        )
        return staff_card.append(NotInChat(next_steps))
    if rules.count_answered(answers):
        blocks.append(NotInChat(Aside(results.turnout_figure(answers))))
    return card(
        request, poll, *blocks, heading=heading, buttons=buttons, has_progress=False, edit_row=3
    )


def _list_meeting_buttons(
    request: Request, poll: Poll, answers: Sequence[PollAnswer]
) -> list[Button]:
    """Return the chat's buttons that open the meeting, or call it on the best dates.

    An organiser who answers the poll herself finds them under "More" until it closes. Otherwise
    each of her marks could add a row, and so move the dates while she ticks them.
    """
    best_keys = list_best_dates(request, poll, answers)
    calls = meeting_buttons(request, poll, best_keys, is_for_staff=request.actor.is_organiser)
    calls = [call.chat_only() for call in calls]
    if not poll.is_open(request.now):
        return calls
    if list_own_answers(request, poll, answers):
        return [call.in_row(0).as_rare() for call in calls]
    return [replace(call, kind=ButtonKind.SECONDARY) for call in calls]


def _card_results(request: Request, poll: Poll, answers: Sequence[PollAnswer]) -> list[Block]:
    if poll.is_anonymous:
        return _anonymous_blocks(request, poll, answers)
    if poll.is_open(request.now):
        link_label = Text("poll-enter") if request.actor.is_organiser else views.answers_title(poll)
        return _result_blocks(request, poll, answers, link_label)
    own_lines = _repeat_answers(poll, list_own_answers(request, poll, answers))
    blocks = _result_blocks(request, poll, answers, views.answers_title(poll))
    return [*blocks, ChatOnly(Closing(*own_lines))]


def _anonymous_blocks(request: Request, poll: Poll, answers: Sequence[PollAnswer]) -> list[Block]:
    """Return what an anonymous poll has in place of results. Staff also get who has answered."""
    own_answers = list_own_answers(request, poll, answers)
    blocks: list[Block] = []
    if not poll.is_open(request.now):
        blocks = [Text("poll-too-few-answers")]
        if has_totals(request, poll):
            blocks = [chat_bars(request, poll, answers), views.outcome_text(poll, answers)]
        blocks += _repeat_answers(poll, own_answers)
    elif not own_answers:
        blocks = [numbered_options(poll), Text("poll-totals-follow")]
    if any(answer.withheld is Withheld.EMAILED_LINK for answer in own_answers):
        path = request.app.renderer.codec.paths[callbacks.ShowPoll].format(poll.id)
        sign_in = Button(Text("page-login"), url=request.app.public_url + path)
        blocks.append(Callout("neutral", Text("poll-not-shown-by-link"), buttons=[sign_in]))
    if request.actor.is_organiser:
        blocks.append(NotInChat(Section(views.answers_title(poll), ShowPollAnswers(poll.id))))
    return blocks


def _repeat_answers(poll: Poll, own_answers: Sequence[PollAnswer]) -> list[Text]:
    return [
        Text.of("poll-your-answer-for", name=answer.name, answer=answer_text(poll, answer))
        for answer in own_answers
    ]


def _result_blocks(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], link_label: Text | None = None
) -> list[Block]:
    """Return the results. With `link_label`, a page also leads to the answers by name."""
    is_open = poll.is_open(request.now)
    is_asked = is_open and bool(list_own_answers(request, poll, answers))
    if request.is_in_chat:
        return _chat_blocks(request, poll, answers, is_asked=is_asked)
    show_answers = ShowPollAnswers(poll.id)
    if not rules.option_dates(poll):
        link = Button(link_label, show_answers) if link_label else None
        return _option_blocks(request, poll, answers, link, is_asked=is_asked)
    blocks = _date_blocks(request, poll, answers, is_asked=is_asked)
    if link_label and (rules.count_answered(answers) or (is_open and request.actor.is_organiser)):
        blocks.append(Section(link_label, show_answers))
    return blocks


def _chat_blocks(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], *, is_asked: bool
) -> list[Block]:
    """Return the bars and, for a reader who has no buttons for them, the unmarked options."""
    if is_asked and (views.has_long_options(poll) or not rules.count_answered(answers)):
        return []
    blocks = [chat_bars(request, poll, answers)]
    if not rules.count_answered(answers):
        return [numbered_options(poll), Group(*blocks)]
    unmarked = {option.key for option in poll.options}.difference(rules.count_marks(answers))
    if unmarked and not is_asked:
        blocks.append(Text.of("poll-unmarked", options=marks_text(poll, unmarked)))
    return blocks


def _question_block(
    request: Request, poll: Poll, own_answers: Sequence[PollAnswer]
) -> Block | None:
    """Return the options or, if the user answers for several organisations, a row for each."""
    if not own_answers:
        return None
    if len(own_answers) == 1:
        [own] = own_answers
        receipt = None
        if own.keys:
            marks = short_marks_text(poll, own.keys)
            receipt = find_colleagues_receipt(request, poll, own.organisation_id, marks)
        return views.options(poll, own, receipt)

    def to_row(answer: PollAnswer) -> Row:
        return Row(
            answer.name,
            [answer_text(poll, answer)],
            link=ShowPollFor(poll.id, answer.organisation_id),
            lead=Avatar(answer.name, is_organisation=True),
        )

    return Table(own_answers, to_row, caption=Text("poll-answer-for-each"))


def _no_answers_callout(request: Request, poll: Poll) -> Callout:
    if poll.is_open(request.now):
        return Callout("neutral", Text("poll-no-answers-yet"), text=Text("poll-results-follow"))
    return Callout("neutral", Text("poll-no-answers"))


def _option_blocks(
    request: Request,
    poll: Poll,
    answers: Sequence[PollAnswer],
    link: Button | None,
    *,
    is_asked: bool,
) -> list[Block]:
    """Return the results of a poll that is not on dates. `link` stands beside their caption."""
    caption = Heading(Text("poll-results"), link=link)
    if not rules.count_answered(answers):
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
    request: Request, poll: Poll, answers: Sequence[PollAnswer], *, is_asked: bool
) -> list[Block]:
    """Return the best date beside the question or, for whoever is not asked, in its place."""
    best_keys = list_best_dates(request, poll, answers)
    if rules.count_answered(answers):
        best_date = results.best_date_callout(request, poll, answers, best_keys)
    else:
        best_date = _no_answers_callout(request, poll)
    if is_asked:
        return [Aside(best_date)]
    return [best_date, Aside(results.date_bars(poll, answers, best_keys))]


def options_screen(
    request: Request, poll: Poll, answers: Sequence[PollAnswer], organisation_id: int
) -> Screen:
    """Show one organisation's options, to staff or to somebody who answers for several."""
    [answer] = [answer for answer in answers if answer.organisation_id == organisation_id]
    answer = as_shown(request, poll, answer)
    is_own = answer in list_own_answers(request, poll, answers)
    options = views.options(poll, answer)
    if answer.keys:
        marks = short_marks_text(poll, answer.keys)
        receipt = find_colleagues_receipt(request, poll, organisation_id, marks)
        receipt = receipt or Text.of("poll-answer-named", name=answer.name, answer=marks)
        options = replace(options, receipt=by_channel(chat=receipt, elsewhere=options.receipt))
    note = options.prompt
    if is_own:  # the note may say that a press replaces a colleague's answer
        note = lines(options.prompt, options.note)
    options = replace(options, prompt=Text.of("poll-answer-of", name=answer.name), note=note)
    source = ShowPollFor(poll.id, organisation_id)
    heading = views.heading(request, poll)
    if not is_own:
        back = Button(Text("form-back"), ShowPollAnswers(poll.id)).as_back()
        return screen(heading, options, Text("acting-entered"), buttons=[back], source=source)

    back = Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()
    # A redrawn notice has no Back, and the user still has to answer for the others.
    switch = Button(Text("poll-other-organisation"), back.callback, row=1)
    buttons = [switch.chat_only(), back.not_in_chat()]
    blocks = [] if poll.is_anonymous else _result_blocks(request, poll, answers)
    return screen(heading, options, *blocks, buttons=buttons, source=source)


def answers_screen(request: Request, poll: Poll) -> Screen:
    blocks: list[Block | None] = [Heading(views.answers_title(poll), summary=poll.question)]
    answers = request.store.polls.list_answers(poll.id)
    if poll.cancel_reason:
        blocks.append(Callout("neutral", Text("poll-state-cancelled")))
    elif poll.is_anonymous:
        blocks += results.turnout_blocks(answers)
    else:
        if views.has_long_options(poll) or not rules.count_answered(answers):
            blocks.append(ChatOnly(chat_bars(request, poll, answers)))
        blocks += results.answer_blocks(request, poll, answers)
    back = Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()
    return screen(*blocks, buttons=[back], source=ShowPollAnswers(poll.id))
