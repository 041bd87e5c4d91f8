"""Handlers that create, send, answer and close quick polls."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime
from functools import partial
from typing import cast
from zoneinfo import ZoneInfo

from bot.ballots import callbacks
from bot.ballots.overview.handlers import show_ballots
from bot.ballots.overview.rules import Ballot, is_open_at
from bot.ballots.polls import rules, services, views
from bot.ballots.polls.rules import build_poll, option_dates
from bot.ballots.voting.services import save_vote
from bot.ballots.voting.views import ballot_list_button
from bot.people.non_responders.services import unreachable_lines
from bot.refusal import Refusal
from bot.ui.feature import (
    Answer,
    Command,
    Feature,
    FormRoute,
    Route,
    Task,
    always_send,
)
from bot.ui.forms.engine import Draft, Form, ParseContext, Question, Widget
from bot.ui.forms.services import find_open_draft, handle_answer, open_form
from bot.ui.parsing.date_words import tokenise
from bot.ui.parsing.datetimes import parse_future_date, parse_future_datetime
from bot.ui.parsing.text import paragraph_parser, parse_line, strip_list_markers
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

MAX_QUESTION_CHARS = 200
_MAX_TEXT_CHARS = 2000


def parse_poll(text: str, local_now: datetime) -> Ballot:
    """Read a question and one option per further line; raise Refusal if they make no poll."""
    question, *lines = paragraph_parser(_MAX_TEXT_CHARS)(text).splitlines()
    titles = strip_list_markers(lines)
    if len(titles) <= 1:
        raise Refusal("poll-needs-options")
    dates = [day.isoformat() for title in titles if (day := read_date(title, local_now))]
    question = parse_line(question, limit=MAX_QUESTION_CHARS)
    return build_poll(question, dates if len(dates) == len(titles) else titles)


def read_date(title: str, local_now: datetime) -> date | None:
    """Return the future date or datetime that an option names. A time alone names none."""
    zone = cast("ZoneInfo", local_now.tzinfo)
    with suppress(Refusal):
        return parse_future_date(title, local_now, zone)
    with suppress(Refusal):
        if tokenise(title).keys() & {"date", "weekday"}:
            return parse_future_datetime(title, local_now, zone, is_start=True)
    return None


def format_poll(poll: Ballot) -> str:
    """Return the text that `parse_poll` reads as this poll."""
    dates = [
        f"{day:%d.%m.%Y %H:%M}" if isinstance(day, datetime) else f"{day:%d.%m.%Y}"
        for day in option_dates(poll).values()
    ]
    return "\n".join([poll.question, *(dates or (option.title for option in poll.options))])


def _parse_text(text: str, context: ParseContext) -> str:
    parse_poll(text, context.now)
    return paragraph_parser(_MAX_TEXT_CHARS)(text)


POLL_FORM = Form("poll", (Question("text", _parse_text, widget=Widget.TEXTAREA),))
"""The subject is the id of the unsent poll that is being replaced, or 0."""


def start_poll(request: Request, trigger: Command | callbacks.CreatePoll) -> Screen:
    """Ask for the question and options, unless they follow the command."""
    services.list_asked_ids(request)  # refuses if there is nobody to ask
    question = open_form(request, POLL_FORM)
    draft = find_open_draft(request)
    if isinstance(trigger, Command) and trigger.payload and draft:
        return handle_answer(request, draft, trigger.payload)
    return question


def start_poll_edit(request: Request, callback: callbacks.EditPoll) -> Screen:
    text = format_poll(_get_unsent_poll(request, callback.poll_id))
    return open_form(request, POLL_FORM, subject_id=callback.poll_id, initial={"text": text})


def submit_poll(request: Request, draft: Draft) -> Screen:
    """Save an unsent poll, discarding the one being edited, and show its preview."""
    poll = parse_poll(draft.answers["text"], request.local_now)
    request.store.ballots.discard(draft.subject, request.now)
    poll_id = request.store.ballots.add(poll, actor_ref=request.actor.ref)
    return show_poll(request, callbacks.ShowPoll(poll_id or 0))


def _show_form_subject(request: Request, poll_id: int) -> Screen:
    if poll_id:
        return show_poll(request, callbacks.ShowPoll(poll_id))
    return show_ballots(request, None)


def set_several_answers(request: Request, callback: callbacks.SetSeveralAnswers) -> Screen:
    poll = _get_unsent_poll(request, callback.poll_id)
    request.store.ballots.set_kind(rules.with_several_answers(poll, enabled=bool(callback.enabled)))
    return show_poll(request, callback)


def send_poll(request: Request, callback: callbacks.SendPoll) -> Screen:
    services.send(request, _get_unsent_poll(request, callback.poll_id))
    return show_poll(request, callback).prepend(Text("poll-sent"))


def _get_unsent_poll(request: Request, poll_id: int) -> Ballot:
    poll = request.store.ballots.get(poll_id)
    if poll.has_opened:
        raise Refusal("poll-already-sent")
    return poll


def show_poll(request: Request, callback: callbacks.PollCallback) -> Screen:
    """Show the poll's card or, before it is sent, its preview."""
    poll = request.store.ballots.get(callback.poll_id)
    if not poll.has_opened:
        return _show_preview(request, poll)
    own_ids = services.list_own_ids(request, request.actor.id)
    return _show_card(request, poll, own_ids, callbacks.ShowPoll(poll.id))


def show_poll_for(request: Request, callback: callbacks.ShowPollFor) -> Screen:
    """Show the card with the options of one of the user's organisations."""
    own_ids = services.list_own_ids(request, request.actor.id)
    if not own_ids > {callback.organisation_id}:
        return show_poll(request, callback)
    poll = request.store.ballots.get(callback.poll_id)
    source = callbacks.ShowPollFor(poll.id, callback.organisation_id)
    card = _show_card(request, poll, {callback.organisation_id}, source)
    return card.prepend_buttons(views.back_to_poll_button(poll, "poll-other-organisation"))


def _show_preview(request: Request, poll: Ballot) -> Screen:
    now, titles = request.local_now, [option.title for option in poll.options]
    non_dates = [title for title in titles if not read_date(title, now)]
    has_some_dates = len(non_dates) < len(titles) and not rules.option_dates(poll)
    preview = views.preview_screen(
        poll,
        asked=len(services.list_asked_ids(request)),
        ends=rules.default_end(poll, now),
        non_dates=non_dates if has_some_dates else (),
    )
    return preview.append(*unreachable_lines(request))


def _show_card(
    request: Request, poll: Ballot, own_ids: set[int], source: callbacks.PollCallback
) -> Screen:
    tallies = services.load_tallies(request, poll)
    card = replace(services.build_card(request, poll, tallies, own_ids), source=source)
    if request.has_permission(Permission.MANAGE):
        quorum = services.get_quorum(request, poll)
        starts = rules.best_meeting_starts(
            poll, tallies, quorum=quorum, local_now=request.local_now
        )
        card = card.prepend_buttons(*views.staff_buttons(poll, starts, request.now))
        card = replace(card, live=source if is_open_at(poll, request.now) else None)
    return card.append_buttons(ballot_list_button())


def show_answers(request: Request, callback: callbacks.ShowPollAnswers) -> Screen:
    ballots = request.store.ballots
    poll = ballots.get(callback.poll_id)
    asked_ids = ballots.get_roll(poll).organisation_ids
    return views.answers_screen(poll, ballots.list_poll_answers(poll.id, asked_ids))


def answer_poll(request: Request, callback: callbacks.AnswerPoll) -> Screen:
    """Save one press as the organisation's answer. Repeating the press changes nothing."""
    ballots, organisation_id = request.store.ballots, callback.organisation_id
    poll = ballots.get(callback.poll_id)
    if not is_open_at(poll, request.now):
        raise Refusal("poll-is-closed")
    is_own = organisation_id in services.list_own_ids(request, request.actor.id)
    if not (is_own and ballots.is_on_roll(poll.id, organisation_id)):
        raise Refusal("poll-not-asked")
    seen = ballots.find_vote(poll.id, organisation_id)
    previous = seen.choice if seen else ""
    key, is_marked = str(callback.option), bool(callback.enabled)
    choice = rules.updated_choice(poll, previous, key, is_marked=is_marked)
    if choice != previous:
        save_vote(request, poll, organisation_id, choice, seen=seen)
        services.schedule_refresh(request, poll)
    return show_poll_for(request, callback)


def close_poll(request: Request, callback: callbacks.ClosePoll) -> Screen:
    services.close(request, request.store.ballots.get(callback.poll_id))
    return show_poll(request, callback)


def list_own_poll_tasks(request: Request) -> list[Task]:
    own_ids = services.list_own_ids(request, request.actor.id)
    return [
        views.answer_task(poll)
        for poll in services.list_open_polls(request)
        if request.store.ballots.list_seats_without_vote(poll.id, own_ids)
    ]


def list_organisation_poll_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    for poll in services.list_open_polls(context):
        for seat in context.store.ballots.list_seats_without_vote(poll.id, organisation_ids):
            yield seat.organisation_id, views.answer_task(poll)


def answer_about_polls(request: Request, text: str) -> Screen | None:
    """Show the only open poll, or the list if there are several."""
    polls = services.list_open_polls(request)
    if len(polls) == 1:
        return show_poll(request, callbacks.ShowPoll(polls[0].id))
    return show_ballots(request, text) if polls else None


_staff_route = partial(Route, permission=Permission.MANAGE, refresh=show_poll)

FEATURE = Feature(
    routes=(
        _staff_route("poll", start_poll, refresh=show_ballots),
        _staff_route(callbacks.CreatePoll, start_poll, refresh=show_ballots),
        _staff_route(callbacks.EditPoll, start_poll_edit),
        _staff_route(callbacks.SetSeveralAnswers, set_several_answers),
        _staff_route(callbacks.SendPoll, send_poll),
        _staff_route(callbacks.ClosePoll, close_poll, edit_in_place=True),
        Route(callbacks.ShowPoll, show_poll, Permission.READ, allows_email_link=True),
        Route(callbacks.ShowPollAnswers, show_answers, Permission.READ),
        Route(callbacks.ShowPollFor, show_poll_for, Permission.VOTE, allows_email_link=True),
        Route(
            callbacks.AnswerPoll,
            answer_poll,
            Permission.VOTE,
            show_poll_for,
            edit_in_place=True,
            allows_email_link=True,
        ),
    ),
    forms=(
        FormRoute(
            POLL_FORM,
            Permission.MANAGE,
            submit_poll,
            _show_form_subject,
            subject="poll",
            precondition=_get_unsent_poll,
        ),
    ),
    jobs={
        services.CLOSING_JOB: services.close_at_deadline,
        services.REFRESH_JOB: services.refresh_sent_notices,
    },
    before_send={"poll opened": services.refresh_queued_notice, "poll closed": always_send},
    tasks=(list_own_poll_tasks,),
    organisation_tasks=(list_organisation_poll_tasks,),
    answers=(Answer(r"опрос|polls?\b", Permission.READ, answer_about_polls),),
)
