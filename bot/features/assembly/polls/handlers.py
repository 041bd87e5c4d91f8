"""The routes of polls, and their record type."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.features.assembly import callbacks
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.polls import forms, rules, services, views
from bot.features.assembly.polls.models import Poll, PollAnswer
from bot.features.people.reachability import unreachable_lines
from bot.framework.acting import Acting, ActingFor
from bot.framework.forms.engine import Answers
from bot.framework.forms.services import find_open_draft, handle_answer, open_form_with_defaults
from bot.framework.permissions import Permission
from bot.framework.policies import Policy
from bot.framework.records import responses
from bot.framework.records.cards import card
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.records.filing import Filing
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import Block, Button, Facts, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal


def _read_answers(request: Request, answers: Answers, old: Poll | None = None) -> Poll:
    poll = forms.from_answers(answers, request.local_now, old)
    if not services.list_member_ids(request, poll.body_id):
        raise Refusal("poll-nobody-to-ask")
    return poll


def _save_edit(request: Request, poll: Poll, answers: Answers) -> None:
    services.save(request, poll, _read_answers(request, answers, poll))


POLL = RecordType[Poll](
    model=Poll,
    load=lambda context, poll_id: context.store.polls.find(poll_id),
    policy=Policy(any_object={Permission.READ, Permission.MANAGE}),
    title=lambda poll: poll.question,
    show=callbacks.ShowPoll,
    show_list=callbacks.ShowPolls(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.POLL_FORM,
        to_answers=forms.to_answers,
        save=_save_edit,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_answered,
        cancel=services.cancel,
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        needed_by=lambda poll: poll.closes_at,
    ),
    responding=Responding(
        entry_button=views.entry_button,
        filing=Filing(
            services.list_filing_options,
            services.file_answer,
            services.list_marks,
            services.restore_marks,
        ),
    ),
    rescheduling=Rescheduling(
        list_scheduled_ids=lambda context: [
            each.id
            for each in context.store.polls.list_all()
            if each.closes_at > context.now and not each.cancel_reason
        ]
    ),
)

routes = Routes(Permission.READ)


@routes.page(callbacks.ShowPolls, path="/polls")
def show_polls(request: Request) -> Screen:
    is_staff = request.actor.is_organiser
    listed = [poll for poll in request.store.polls.list_all() if is_staff or not poll.cancel_reason]
    new = Button(Text("poll-new"), callbacks.NewPoll()).as_primary()
    back = Button(Text("form-back"), callbacks.ShowBallots()).as_back()
    return screen(
        Heading(Text("polls")),
        Table(listed, lambda poll: views.list_row(poll, request.now)),
        None if listed else Text("polls-none"),
        buttons=[new if is_staff else None, back],
        source=callbacks.ShowPolls(),
    )


@routes.page(callbacks.ShowPoll, path="/polls/{}", allows_email_link=True)
def show_poll(request: Request, poll: Poll) -> Screen:
    if poll.cancel_reason:
        reason = Text.of("poll-cancelled-because", reason=poll.cancel_reason)
        return card(request, poll, reason, heading=views.heading(poll))
    answers, is_open = request.store.polls.list_answers(poll.id), poll.is_open(request.now)
    own = _list_own(request, answers) if is_open else []
    results, starts = _results_and_best_starts(request, poll, answers)
    body, is_staff = request.store.bodies.get(poll.body_id), request.actor.is_organiser
    close = Button(Text("poll-close"), callbacks.ClosePoll(poll.id))
    show_answers = callbacks.ShowPollAnswers(poll.id)
    return card(
        request,
        poll,
        None if body.is_assembly else Facts({"label-body": body.name}),
        views.terms_text(poll) if is_open else Text("poll-is-closed"),
        *results,
        None if is_staff and is_open else views.turnout_text(answers),  # else it is in the progress
        *(Text.of("poll-own", name=each.name, count=len(each.keys)) for each in own),
        heading=views.heading(poll),
        has_progress=is_open,
        buttons=[
            *(views.option_buttons(poll, own[0]) if len(own) == 1 else _choose_own(poll, own)),
            close if is_staff and is_open else None,
            Button(Text("poll-enter" if is_staff and is_open else "poll-answers"), show_answers),
            *views.meeting_buttons(poll, starts if is_staff and not body.cancel_reason else {}),
        ],
    )


def _list_own(request: Request, answers: Sequence[PollAnswer]) -> list[PollAnswer]:
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    return [answer for answer in answers if answer.organisation_id in own_ids]


def _choose_own(poll: Poll, own: Sequence[PollAnswer]) -> list[Button]:
    return [
        Button(
            Text.of("poll-answer-for", name=each.name),
            callbacks.ShowPollFor(poll.id, each.organisation_id),
        ).as_option()
        for each in own
    ]


def _results_and_best_starts(
    context: Context, poll: Poll, answers: Sequence[PollAnswer]
) -> tuple[list[Block | None], dict[int, datetime]]:
    """Return the results so far and, by key, the dates on which a meeting is worth calling."""
    bodies, dates = context.store.bodies, rules.option_dates(poll)
    members = bodies.list_members(poll.body_id) if dates else []
    voter_ids = {member.organisation_id for member in members if member.votes}
    quorum = (
        quorum_needed(bodies.get(poll.body_id).terms.quorum, len(voter_ids)) if voter_ids else 0
    )
    counts = Counter(
        key for each in answers if each.organisation_id in voter_ids for key in each.keys
    )
    quorate_keys = [key for key in dates if 0 < quorum <= counts[key]]
    starts = rules.best_meeting_starts(poll, counts, quorum=quorum, local_now=context.local_now)
    bars = views.result_bars(poll, answers, quorate_keys)
    return [bars, Text.of("poll-quorum", quorum=quorum) if quorum else None], starts


@routes.page(callbacks.ShowPollFor, path="/polls/{}/answers/{}", allows_email_link=True)
def show_poll_for(request: Request, poll: Poll, organisation_id: int) -> Screen:
    """Show one organisation's options, to staff or to somebody who answers for several."""
    answers = request.store.polls.list_answers(poll.id)
    own_ids = [each.organisation_id for each in _list_own(request, answers)]
    may_answer = organisation_id in services.list_answerable(request, poll, answers)
    if not may_answer or own_ids == [organisation_id]:
        return show_poll(request, poll)
    answer = next(each for each in answers if each.organisation_id == organisation_id)
    is_own = organisation_id in own_ids
    back = (callbacks.ShowPoll if is_own else callbacks.ShowPollAnswers)(poll.id)
    return screen(
        Heading(views.heading(poll)),
        Text.of("poll-answer-of", name=answer.name, answer=views.marks_text(poll, answer.keys)),
        *(
            _results_and_best_starts(request, poll, answers)[0]
            if is_own
            else [Text("acting-entered")]
        ),
        buttons=[*views.option_buttons(poll, answer), Button(Text("form-back"), back).as_back()],
        source=callbacks.ShowPollFor(poll.id, organisation_id),
    )


@routes.page(callbacks.ShowPollAnswers, path="/polls/{}/answers", allows_email_link=True)
def show_answers(request: Request, poll: Poll) -> Screen:
    """List every organisation that was asked. For staff, a row opens the options to enter."""
    answers = [] if poll.cancel_reason else request.store.polls.list_answers(poll.id)
    is_staff = request.actor.is_organiser
    open_ids = services.list_answerable(request, poll, answers) if is_staff else set()
    entered_ids = {
        each.organisation_id for each in responses.list_for(request, poll) if each.is_entered
    }

    def to_row(answer: PollAnswer) -> Row:
        id_, marks = answer.organisation_id, views.marks_text(poll, answer.keys)
        return Row(
            answer.name,
            [Text.of("poll-entered", answer=marks) if id_ in entered_ids else marks],
            link=callbacks.ShowPollFor(poll.id, id_) if id_ in open_ids else None,
        )

    return screen(
        Heading(views.heading(poll)),
        Table(answers, to_row),
        buttons=[Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()],
        source=callbacks.ShowPollAnswers(poll.id),
    )


def _list_asked_ids(request: Request, poll: Poll) -> list[int]:
    if not poll.is_open(request.now):
        raise Refusal("record-is-cancelled" if poll.cancel_reason else "poll-is-closed")
    return [answer.organisation_id for answer in request.store.polls.list_answers(poll.id)]


@routes.button(
    callbacks.AnswerPoll,
    refresh=show_poll,
    acting=Acting(among=_list_asked_ids, by_contacts=True),
    allows_email_link=True,
)
def answer_poll(
    request: Request, poll: Poll, acting_for: ActingFor, option: int, is_ticked: int
) -> Screen:
    services.answer(request, poll, acting_for, option, is_ticked=bool(is_ticked))
    return replace(show_poll_for(request, poll, acting_for.organisation_id), edit_in_place=True)


@routes.button(callbacks.ClosePoll, permission=Permission.MANAGE, refresh=show_poll)
def close_poll(request: Request, poll: Poll) -> Screen:
    """A later deadline opens it again, so there is nothing to confirm."""
    if poll.is_open(request.now):
        services.close(request, poll)
    return replace(show_poll(request, POLL.get(request, poll.id)), edit_in_place=True)


def describe_sending(request: Request, answers: Answers) -> Text:
    poll = forms.from_answers(answers, request.local_now)
    ids = services.list_member_ids(request, poll.body_id)
    titles = [option.title for option in poll.options]
    others = [title for title in titles if not forms.read_date(title, request.local_now)]
    is_mixed = 0 < len(others) < len(titles) and not rules.option_dates(poll)
    lines = (
        Text.of("poll-preview", count=len(ids)),
        views.terms_text(poll),
        *([Text("poll-on-dates")] if rules.option_dates(poll) else []),
        *([Text.of("poll-not-a-date", option=others[0])] if is_mixed else []),
        *unreachable_lines(request, ids),
    )
    return Text.of("lines", lines=lines)


@routes.form(
    callbacks.NewPoll,
    forms.POLL_FORM,
    permission=Permission.MANAGE,
    refresh=show_polls,
    preview=describe_sending,
)
def submit_poll(request: Request, answers: Answers) -> Screen:
    return created(request, POLL, services.add(request, _read_answers(request, answers)))


@routes.command("poll", permission=Permission.MANAGE, refresh=show_polls)
def start_from_command(request: Request, payload: str) -> Screen:
    """Open the form. A text that follows the command is its first answer."""
    if not payload:
        return open_form_with_defaults(request, forms.POLL_FORM)
    open_form_with_defaults(request, forms.POLL_FORM, answers={forms.DEADLINE: forms.USUAL})
    draft = find_open_draft(request)
    return handle_answer(request, draft, payload) if draft else show_polls(request)


@routes.job(services.CLOSING_JOB)
def close_at_deadline(job: JobContext) -> None:
    poll = job.store.polls.find(int(job.key))
    if poll and not poll.cancel_reason:
        services.close(job, poll)


@routes.job(services.REFRESH_JOB)
def refresh_notices(job: JobContext) -> None:
    poll = job.store.polls.find(int(job.key))
    if poll and not poll.cancel_reason:
        job.refresh_live_cards(callbacks.ShowPoll(poll.id))


FEATURE = routes.feature(POLL)
