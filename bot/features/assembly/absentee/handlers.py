"""The routes of absentee votes and their record type."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.absentee import forms, guide, overview, services, views
from bot.features.assembly.absentee.proposals import propose
from bot.features.assembly.ballots import forms as ballot_forms
from bot.features.assembly.ballots import record
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.minutes.views import card_part
from bot.features.assembly.models import AbsenteeVote, Ballot, Body, Stage
from bot.features.assembly.operations import absentee, ballots
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.policies import MEETING_POLICY
from bot.features.assembly.views import body_name
from bot.features.people.reachability import list_unable_to_vote, unreachable_names_lines
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature, merge_features
from bot.framework.forms.engine import Answers, answers_to_submit
from bot.framework.permissions import Permission
from bot.framework.records import access, copies, responses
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
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Facts, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal


def _list_editable(request: Request, vote: AbsenteeVote) -> Collection[str]:
    own_keys = {forms.DEADLINE, forms.BODY, forms.OPENS_AT, forms.FILES}
    if any(ballot.previous_id for ballot in vote.ballots):
        own_keys.remove(forms.BODY)
    return own_keys | {*record.list_editable(request, vote.ballots[0])}


ABSENTEE_VOTE = RecordType[AbsenteeVote](
    model=AbsenteeVote,
    load=services.find,
    policy=MEETING_POLICY,
    title=lambda vote: vote.title,
    show=callbacks.ShowAbsenteeVote,
    show_list=callbacks.ShowBallots(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.ABSENTEE_FORM,
        to_answers=forms.to_answers,
        editable=_list_editable,
        save=services.save_edit,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_relied_on,
        cancel=services.cancel,
        # After the close, each result is cancelled by itself.
        is_permanent=lambda _context, vote: bool(vote.closed_at),
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        chooses_own_time=True,
        cancellation_notice=views.cancellation_notice,
    ),
    responding=Responding(
        entry_button=lambda vote, response: (
            ballot_views.entry_button(vote, response)
            if any(not ballot.is_secret for ballot in views.list_standing(vote))
            else None
        )
    ),
    rescheduling=Rescheduling(
        list_scheduled_ids=lambda context: [
            each.id
            for each in context.store.meetings.list_all(is_remote=True)
            if not (each.closed_at or each.cancel_reason)
        ],
        only_moves_later=lambda vote: bool(vote.called_at),
    ),
    files=lambda vote: vote.files.split(),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowBallots)


# The card


@routes.page(
    callbacks.ShowAbsenteeVote,
    permission=Permission.READ,
    path="/absentee-votes/{}",
    allows_email_link=True,
)
def show_vote(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    vote = absentee_vote
    part = _result_part(request, vote) if vote.closed_at else _open_part(request, vote)
    body, reason = request.store.bodies.get(vote.body_id), vote.cancel_reason
    is_unsent = vote.stage(request.now) is Stage.BEFORE
    facts = {
        "label-absentee_body": None if body.is_assembly else body_name(body),
        "absentee-state": views.status(vote, request.now),
        f"label-{forms.DEADLINE}": vote.ends_at if is_unsent else None,
    }

    return card(
        request,
        vote,
        Text.of("ballot-cancelled-because", reason=reason) if reason else None,
        *part.blocks,
        Facts(facts),
        Table(_list_links(vote), lambda row: row),
        heading=views.heading(vote).text,
        buttons=part.buttons,
    )


def _list_links(vote: AbsenteeVote) -> list[Row]:
    """As rows they leave room for Cancel among the buttons."""
    rows = [
        Row(
            Text.of("absentee-to-numbered", number=number)
            if vote.ballots[1:]
            else Text("absentee-to-question"),
            link=callbacks.ShowBallot(ballot.id),
        )
        for number, ballot in enumerate(vote.ballots, 1)
    ]
    return rows + [Row(each.label, link=each.callback) for each in views.reference_buttons(vote)]


def _open_part(request: Request, vote: AbsenteeVote) -> Screen:
    """Return the questions, with what the user can do before the count."""
    stage, is_staff = vote.stage(request.now), request.actor.is_organiser
    buttons: list[Button] = []
    has_choices = False
    if stage is Stage.BEFORE:
        buttons.append(Button(Text("absentee-send-now"), callbacks.SendNow(vote.id)).as_primary())
        if len(vote.ballots) < forms.MAX_QUESTIONS:
            buttons.append(Button(Text("absentee-add-question"), callbacks.AddQuestion(vote.id)))
    elif stage is Stage.RUNNING:
        own_ids = {*absentee.list_voter_ids(request, vote)} & {*request.list_acting_ids()}
        answered_ids = {
            r.organisation_id for r in responses.list_for(request, vote) if r.answered_at
        }
        if own_ids - answered_ids:
            buttons += views.voting_buttons(vote)
            has_choices = views.takes_one_press(vote)
        elif own_ids:
            my_vote = Button(Text("absentee-my-vote"), callbacks.StartVoting(vote.id, 0))
            buttons.append(my_vote.as_option())
        if is_staff and services.may_close_early(request, vote):
            buttons.append(
                Button(Text("absentee-close"), callbacks.CloseEarly(vote.id)).as_primary()
            )
    elif vote.cancel_reason and is_staff:
        buttons.append(record.corrected_button(vote.ballots[0]))
    if vote.cancel_reason:
        return screen(Text.of("as-is", text=vote.title), buttons=buttons)
    return screen(*views.question_blocks(request, vote, has_buttons=has_choices), buttons=buttons)


def _result_part(request: Request, vote: AbsenteeVote) -> Screen:
    outcomes = {ballot.id: ballots.count(request, ballot) for ballot in views.list_standing(vote)}
    minutes = card_part(request, vote)
    next_rounds = (
        views.next_round_buttons(request, vote, outcomes) if request.actor.is_organiser else []
    )
    return screen(
        *views.result_blocks(vote, outcomes),
        *minutes.blocks,
        buttons=[*minutes.buttons, *next_rounds],
    )


# Creating


def describe_sending(request: Request, answers: Answers) -> Text:
    """Say what will be asked, of how many and until when, and name those it will not reach."""
    vote = services.draft_vote(request, answers_to_submit(forms.PROPOSAL_FORM, answers))
    first = vote.ballots[0]
    lines: list[Text] = []
    if fixed_keys := ballot_forms.list_fixed_keys(first):  # the review does not list them
        is_wording_fixed = ballot_forms.QUESTION in fixed_keys
        lines += [Text.of("as-is", text=first.question)] if is_wording_fixed else []
        lines += [Text.of("ballot-listed-option", option=each.title) for each in first.options]
    if first.subject_kind:
        subject = request.app.features.ballot_subjects[first.subject_kind]
        lines += subject.list_preview_notes(request, first)
    if answers.get(forms.ITEM):
        return Text.of("lines", lines=(Text("absentee-preview-at-meeting"), *lines))
    ids = [
        each.organisation_id for each in build_roll(request, vote, first) if not each.is_left_out
    ]
    preview = Text.of("absentee-preview", count=len(ids), at=vote.ends_at)
    if len(vote.ballots) > 1:
        lines.append(Text.of("absentee-preview-questions", count=len(vote.ballots)))
    unable = list_unable_to_vote(request, ids)
    if unable and first.is_secret:
        lines.append(Text.of("absentee-preview-no-secret-vote", names=", ".join(unable)))
    else:
        lines += unreachable_names_lines(unable)
    return Text.of("lines", lines=(preview, *lines))


@routes.form(
    callbacks.NewAbsenteeVote,
    forms.ABSENTEE_FORM,
    refresh=overview.show_ballots,
    initial=forms.initial_answers,
    preview=describe_sending,
)
def submit_vote(request: Request, answers: Answers) -> Screen:
    return created(request, ABSENTEE_VOTE, services.add(request, answers))


@routes.form(
    None,
    forms.PROPOSAL_FORM,
    refresh=overview.show_ballots,
    initial=forms.initial_answers,
    preview=describe_sending,
)
def submit_proposal(request: Request, answers: Answers) -> Screen:
    """Send a prefilled ballot, or prepare it under an item of a coming meeting."""
    if not answers.get(forms.ITEM):
        return submit_vote(request, answers)
    item = request.store.agenda.get(int(answers[forms.ITEM]))
    shown = screen()
    for ballot in forms.read_ballots(request, answers):
        services.check_may_propose(request, ballot)
        placed = replace(ballot, meeting_id=item.meeting_id, agenda_item_id=item.id)
        shown = created(request, record.BALLOT, request.store.ballots.add(placed).id)
    return shown


def _initial_question(request: Request, absentee_vote: AbsenteeVote) -> Answers:
    if absentee_vote.stage(request.now) is not Stage.BEFORE:
        raise Refusal("absentee-is-sent")
    return ballot_forms.initial_answers(request)


@routes.form(
    callbacks.AddQuestion, forms.QUESTION_FORM, refresh=show_vote, initial=_initial_question
)
def submit_question(request: Request, absentee_vote: AbsenteeVote, answers: Answers) -> Screen:
    if absentee_vote.stage(request.now) is not Stage.BEFORE:
        raise Refusal("absentee-is-sent")
    services.add_questions(request, absentee_vote, forms.read_ballots(request, answers))
    request.audit("absentee question added", absentee_vote=absentee_vote.id)
    return access.show_card(request, absentee_vote)


@routes.button(callbacks.SendNow, refresh=show_vote)
def send_now(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    vote = services.open_vote(request, absentee_vote)
    copies.send_notice(request, vote)
    return show_vote(request, vote)


def _confirm_closing(request: Request, absentee_vote: AbsenteeVote) -> Confirmation:
    if not services.may_close_early(request, absentee_vote):
        raise Refusal("absentee-not-all-voted")
    return Confirmation([Text("absentee-close-sure")], Text("absentee-close-yes"))


@routes.button(callbacks.CloseEarly, refresh=show_vote, confirm=_confirm_closing)
def close_early(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    services.close(request, absentee_vote)
    return access.show_card(request, absentee_vote)


# Prefilled forms


def show_ballot(request: Request, ballot: Ballot) -> Screen:
    return access.show_card(request, ballot)


@routes.button(callbacks.NextRound, refresh=show_ballot)
def propose_next_round(request: Request, ballot: Ballot) -> Screen:
    body_id = request.store.meetings.get(ballot.meeting_id).body_id
    following = replace(ballots.prepare_next_round(request, ballot), is_procedural=False)
    return propose(request, following, body_id=body_id)


@routes.button(callbacks.SendCorrected, refresh=show_ballot)
def propose_corrected(request: Request, ballot: Ballot) -> Screen:
    """Ask for the wording again. Motions that were cancelled together come as one list."""
    if not ballot.cancel_reason:
        raise Refusal("button-expired")
    vote = request.store.meetings.get(ballot.meeting_id)
    motions = [
        each
        for each in request.store.ballots.list_for_meeting(vote.id)
        if each.cancel_reason == vote.cancel_reason
        and not (each.options or each.subject_kind or each.previous_id)
    ]
    is_list = len(motions) > 1 and ballot in motions
    question = forms.join_questions(motions) if is_list else ballot.correction or ballot.question
    again = replace(ballot, question=question, correction=None, opened_at=None)
    files = {forms.FILES: vote.files}
    return propose(request, again, body_id=vote.body_id, answers=files, ask=ballot_forms.QUESTION)


def show_body(request: Request, body: Body) -> Screen:
    return access.show_card(request, body)


@routes.button(callbacks.NewElection, refresh=show_body)
def propose_election(request: Request, body: Body) -> Screen:
    if body.is_assembly or body.cancel_reason:
        raise Refusal("button-expired")
    question = request.app.in_default_language(Text.of("absentee-election", body=body.name))
    answers = {ballot_forms.KIND: ballot_forms.ELECTION, ballot_forms.ELECTED_BODY: str(body.id)}
    return propose(request, Ballot(question=question), answers=answers)


_HOOKS = Feature(
    jobs={
        services.OPEN_JOB: services.open_on_schedule,
        services.WATCH_JOB: services.watch,
        services.CATCH_UP_JOB: services.catch_up,
        ballots.RESULT_JOB: services.tell_recount,
    },
    on_listed=(services.schedule_catch_up,),
)

FEATURE = merge_features(
    [routes.feature(ABSENTEE_VOTE, hooks=_HOOKS), overview.FEATURE, guide.FEATURE]
)
