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
from bot.framework.callbacks import Callback
from bot.framework.feature import Feature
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


def _list_scheduled_ids(context: Context) -> list[int]:
    return [poll.id for poll in context.store.polls.list_all() if poll.is_open(context.now)]


POLL = RecordType[Poll](
    model=Poll,
    load=lambda context, poll_id: context.store.polls.find(poll_id),
    policy=Policy(any_object={Permission.READ, Permission.MANAGE}),
    title=lambda poll: poll.question,
    show=callbacks.ShowPoll,
    show_list=callbacks.ShowBallots(),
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
    rescheduling=Rescheduling(list_scheduled_ids=_list_scheduled_ids),
)

routes = Routes(Permission.READ)


@routes.page(callbacks.ShowPolls, path="/polls")
def show_polls(request: Request) -> Screen:
    """Show the Ballots section, which lists polls too. Buttons of version 1.0.0 lead here."""
    section = callbacks.ShowBallots()
    return request.app.routes[type(section)].handler(request, section)


@routes.page(callbacks.ShowPoll, path="/polls/{}", allows_email_link=True)
def show_poll(request: Request, poll: Poll) -> Screen:
    heading = views.heading(poll)
    if poll.cancel_reason:
        reason = Text.of("poll-cancelled-because", reason=poll.cancel_reason)
        return card(request, poll, reason, heading=Heading(heading))
    is_open = poll.is_open(request.now)
    is_staff = request.actor.is_organiser
    answers = request.store.polls.list_answers(poll.id)
    own_answers = _list_own_answers(request, answers) if is_open else []
    results, best_starts = _results_and_best_starts(request, poll, answers)
    body = request.store.bodies.get(poll.body_id)

    blocks: list[Block] = []
    if not body.is_assembly:
        blocks.append(Facts({"label-body": body.name}))
    blocks.append(views.state_text(poll, request.now))
    blocks += results
    if not (is_staff and is_open):  # otherwise the card's progress bar shows the turnout
        blocks.append(views.turnout_text(answers))
    for answer in own_answers:
        blocks.append(Text.of("poll-own", name=answer.name, count=len(answer.keys)))

    buttons = _answering_buttons(poll, own_answers)
    show_all_answers = callbacks.ShowPollAnswers(poll.id)
    if is_staff and is_open:
        buttons.append(Button(Text("poll-close"), callbacks.ClosePoll(poll.id)))
        buttons.append(Button(Text("poll-enter"), show_all_answers))
    else:
        buttons.append(Button(Text("poll-answers"), show_all_answers))
    if is_staff and not body.cancel_reason:
        buttons += views.meeting_buttons(poll, best_starts)
    return card(
        request, poll, *blocks, heading=Heading(heading), has_progress=is_open, buttons=buttons
    )


def _list_own_answers(request: Request, answers: Sequence[PollAnswer]) -> list[PollAnswer]:
    own_ids = {organisation.id for organisation in request.list_own_organisations()}
    return [answer for answer in answers if answer.organisation_id in own_ids]


def _answering_buttons(poll: Poll, own_answers: Sequence[PollAnswer]) -> list[Button]:
    """Return the options or, if the user answers for several organisations, a button for each."""
    if len(own_answers) == 1:
        return views.option_buttons(poll, own_answers[0])
    buttons = []
    for answer in own_answers:
        label = Text.of("poll-answer-for", name=answer.name)
        show_options = callbacks.ShowPollFor(poll.id, answer.organisation_id)
        buttons.append(Button(label, show_options).as_option())
    return buttons


def _results_and_best_starts(
    context: Context, poll: Poll, answers: Sequence[PollAnswer]
) -> tuple[list[Block], dict[int, datetime]]:
    """Return the results so far and, by key, the dates on which a meeting is worth calling."""
    bodies = context.store.bodies
    dates = rules.option_dates(poll)
    members = bodies.list_members(poll.body_id) if dates else []
    voter_ids = {member.organisation_id for member in members if member.votes}
    quorum = 0
    if voter_ids:
        quorum = quorum_needed(bodies.get(poll.body_id).terms.quorum, len(voter_ids))
    voter_counts = Counter[int]()
    for answer in answers:
        if answer.organisation_id in voter_ids:
            voter_counts.update(answer.keys)

    quorate_keys = [key for key in dates if 0 < quorum <= voter_counts[key]]
    results: list[Block] = [views.result_bars(poll, answers, quorate_keys)]
    if quorum:
        results.append(Text.of("poll-quorum", quorum=quorum))
    starts = rules.best_meeting_starts(
        poll, voter_counts, quorum=quorum, local_now=context.local_now
    )
    return results, starts


@routes.page(callbacks.ShowPollFor, path="/polls/{}/answers/{}", allows_email_link=True)
def show_poll_for(request: Request, poll: Poll, organisation_id: int) -> Screen:
    """Show one organisation's options, to staff or to somebody who answers for several."""
    answers = request.store.polls.list_answers(poll.id)
    own_ids = [answer.organisation_id for answer in _list_own_answers(request, answers)]
    may_answer = organisation_id in services.list_answerable(request, poll, answers)
    if not may_answer or own_ids == [organisation_id]:
        return show_poll(request, poll)

    answer = next(answer for answer in answers if answer.organisation_id == organisation_id)
    blocks: list[Block] = [
        Heading(views.heading(poll)),
        Text.of("poll-answer-of", name=answer.name, answer=views.marks_text(poll, answer.keys)),
    ]
    back: Callback
    if organisation_id in own_ids:
        results, _best_starts = _results_and_best_starts(request, poll, answers)
        blocks += results
        back = callbacks.ShowPoll(poll.id)
    else:
        blocks.append(Text("acting-entered"))
        back = callbacks.ShowPollAnswers(poll.id)
    return screen(
        *blocks,
        buttons=[*views.option_buttons(poll, answer), Button(Text("form-back"), back).as_back()],
        source=callbacks.ShowPollFor(poll.id, organisation_id),
    )


@routes.page(callbacks.ShowPollAnswers, path="/polls/{}/answers", allows_email_link=True)
def show_answers(request: Request, poll: Poll) -> Screen:
    """List every organisation that was asked. For staff, a row opens the options to enter."""
    answers = [] if poll.cancel_reason else request.store.polls.list_answers(poll.id)
    is_staff = request.actor.is_organiser
    enterable_ids = services.list_answerable(request, poll, answers) if is_staff else set()
    all_responses = responses.list_for(request, poll)
    entered_ids = {response.organisation_id for response in all_responses if response.is_entered}

    def to_row(answer: PollAnswer) -> Row:
        marks = views.marks_text(poll, answer.keys)
        if answer.organisation_id in entered_ids:
            marks = Text.of("poll-entered", answer=marks)
        link = None
        if answer.organisation_id in enterable_ids:
            link = callbacks.ShowPollFor(poll.id, answer.organisation_id)
        return Row(answer.name, [marks], link=link)

    return screen(
        Heading(views.heading(poll)),
        Table(answers, to_row),
        buttons=[Button(Text("form-back"), callbacks.ShowPoll(poll.id)).as_back()],
        source=callbacks.ShowPollAnswers(poll.id),
    )


def _list_asked_ids(request: Request, poll: Poll) -> list[int]:
    if poll.cancel_reason:
        raise Refusal("record-is-cancelled")
    if not poll.is_open(request.now):
        raise Refusal("poll-is-closed")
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
    """Close the poll now. That needs no confirmation, since a later deadline opens it again."""
    if poll.is_open(request.now):
        services.close(request, poll)
    return replace(show_poll(request, POLL.get(request, poll.id)), edit_in_place=True)


def describe_sending(request: Request, answers: Answers) -> Text:
    """Say how many will be asked and until when, and whether the options were read as dates."""
    poll = forms.from_answers(answers, request.local_now)
    member_ids = services.list_member_ids(request, poll.body_id)
    lines = [Text.of("poll-preview", count=len(member_ids)), views.terms_text(poll)]
    if rules.option_dates(poll):
        lines.append(Text("poll-on-dates"))
    else:
        titles = [option.title for option in poll.options]
        not_dates = [title for title in titles if not forms.read_date(title, request.local_now)]
        if 0 < len(not_dates) < len(titles):
            lines.append(Text.of("poll-not-a-date", option=not_dates[0]))
    lines += unreachable_lines(request, member_ids)
    return Text.of("lines", lines=tuple(lines))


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
    if draft is None:
        return show_polls(request)
    return handle_answer(request, draft, payload)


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


_HOOKS = Feature(
    jobs={services.MEMBERS_JOB: services.update_members},
    on_members_changed=(services.schedule_member_updates,),
)

FEATURE = routes.feature(POLL, hooks=_HOOKS)
