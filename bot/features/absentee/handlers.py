"""The routes of absentee votes and their record type."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from html import escape

from bot.features.absentee import cards, forms, guide, overview, review, services, views
from bot.features.absentee.callbacks import AddQuestion, CloseEarly, SendNow
from bot.features.absentee.proposals import propose, propose_kind
from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
)
from bot.features.assembly.counting.majorities import apply_body_terms, fit_to_body
from bot.features.assembly.models import AbsenteeVote, Ballot, Body
from bot.features.assembly.operations import ballots
from bot.features.assembly.policies import MEETING_POLICY
from bot.features.ballots import election_form, record
from bot.features.ballots import forms as ballot_forms
from bot.features.ballots.links import entry_button
from bot.features.ballots.new_body import add_new_body
from bot.features.ballots.review import list_voter_ids
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.views import job_button
from bot.features.polls.callbacks import NewDatePoll, NewOpinionPoll
from bot.features.polls.forms import KIND as POLL_KIND
from bot.features.polls.forms import POLL_FORM
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace, Feature, merge_features
from bot.framework.forms.draft import Answers, Draft, FormState
from bot.framework.forms.reading import list_texts
from bot.framework.forms.services import (
    open_form_to_read,
)
from bot.framework.parts import notice_parts
from bot.framework.permissions import Permission
from bot.framework.records import access, copies
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Rescheduling,
    Responding,
)
from bot.framework.records.editing import created
from bot.framework.records.models import Response
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Marker,
    ReplyKind,
    Screen,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import RichText
from bot.lib.refusal import Refusal


def _list_editable(request: Request, vote: AbsenteeVote) -> Collection[str]:
    keys = {forms.DEADLINE, forms.BODY, forms.OPENS_AT, forms.FILES, forms.COVERING_TEXT}
    if any(ballot.previous_id for ballot in vote.ballots):
        keys.remove(forms.BODY)  # a next round stays with the body of the first
    keys.update(record.list_editable(request, vote.ballots[0]))
    return keys


def _reminder_part(context: Context, vote: AbsenteeVote) -> Screen:
    part = views.add_questions_to_email(vote, notice_parts(context, vote))
    return part.titled_for_email(None, kind=views.email_kind(context, vote))


def _entry_button(vote: AbsenteeVote, response: Response) -> Button | None:
    """Return the button for entering a phoned vote; None if every question is secret."""
    if all(ballot.is_secret for ballot in views.list_standing(vote)):
        return None
    return entry_button(vote, response)


def _list_scheduled_ids(context: Context) -> list[int]:
    votes = context.store.meetings.list_all(is_remote=True)
    return [vote.id for vote in votes if not vote.is_finished]


ABSENTEE_VOTE = RecordType[AbsenteeVote](
    model=AbsenteeVote,
    wording=lambda vote: [ballot.words_and_stage for ballot in vote.ballots],
    load=services.find,
    policy=MEETING_POLICY,
    title=lambda vote: show_question(vote.title),
    show=callbacks.ShowAbsenteeVote,
    show_list=callbacks.ShowBallots(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.EDITED_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.current_candidates,
        editable=_list_editable,
        save=services.save_edit,
        warn_of_edit=services.warn_of_edit,
        move_key=forms.DEADLINE,
    ),
    removal=Removal(
        delete=services.delete,
        is_relied_on=services.is_relied_on,
        cancel=services.cancel,
        cancel_wording="ballot",
        # After the close, each result is cancelled by itself.
        is_permanent=lambda _context, vote: bool(vote.closed_at),
    ),
    messages=Messages(
        audience=services.audience,
        notice=views.notice,
        becomes_card=services.has_outcome_for_reader,
        is_stated_in_full=True,
        is_emailed_first=True,
        is_notice_obsolete=services.is_counted,
        for_invited=views.for_late_representative,
        amend_correction=views.amend_correction,
        cancellation_notice=lambda _context, vote: views.cancellation_notice(vote),
    ),
    responding=Responding(
        entry_button=_entry_button,
        list_answers=views.list_receipts,
        reminder_news="absentee-reminder-news",
        reminder_part=_reminder_part,
        describe_remainder=views.describe_open_questions,
    ),
    rescheduling=Rescheduling(
        list_scheduled_ids=_list_scheduled_ids,
        only_moves_later=lambda vote: bool(vote.called_at),
    ),
    files=lambda vote: vote.files.split(),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowBallots, marker=Marker.BALLOT)


# The card


@routes.page(
    callbacks.ShowAbsenteeVote,
    permission=Permission.READ,
    path="/absentee-votes/{}",
    allows_email_link=True,
)
def show_vote(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    return cards.show_card(request, absentee_vote)


# Creating


_POLL_BUTTONS = {forms.DATE_POLL: NewDatePoll(), forms.OPINION_POLL: NewOpinionPoll()}


def _hand_over_to_poll(request: Request, draft: Draft, kind: str) -> Screen | None:
    """Open the form of a poll in place of this one, if that is the kind. Her words go along."""
    button = _POLL_BUTTONS.get(kind)
    if button is None:
        return None
    typed = [draft.answers.get(key, "") for key in (ballot_forms.QUESTION, ballot_forms.OPTIONS)]
    texts = list_texts(draft.answers)
    times = [datetime.fromisoformat(at) for _html, at in texts]
    written_at = min(times, default=request.received_at)
    html = "\n\n".join(html for html, _at in texts)
    html = html or escape("\n".join(typed).strip(), quote=False)
    if html:
        poll = Draft(POLL_FORM.name, answers={POLL_KIND: kind.removesuffix("_poll")})
        step = open_form_to_read(
            request, poll, RichText(html, draft.answers[forms.FILES]), written_at
        )
        request.store.typed_messages.move_between_drafts(request.actor.id, draft, poll)
    else:
        step = request.app.routes[type(button)].handler(request, button)
    request.store.drafts.delete(request.actor.id, draft)
    return step.shown_as(ReplyKind.STEP)


@routes.part(SendToOrganisers)
def offer_to_ask(request: Request, inbox_item_id: int) -> Screen:
    if not request.actor.is_organiser:
        return screen()
    return screen(
        buttons=[job_button(Text("typed-to-vote"), inbox_item_id, forms.ABSENTEE_FORM, row=2)]
    )


@routes.form(
    callbacks.NewAbsenteeVote,
    forms.ABSENTEE_FORM,
    refresh=overview.show_ballots,
    initial=ballot_forms.initial_answers,
    preview=review.review_vote,
    submit_label=review.label_submit_button,
    command="ballot",
    command_place=CommandPlace(61),
    checks={ballot_forms.KIND: _hand_over_to_poll},
    sending_jobs=[services.OPEN_JOB],
)
def submit_vote(request: Request, draft: Draft) -> Screen:
    answers = add_new_body(request, draft.answers)
    return created(request, ABSENTEE_VOTE, services.add(request, answers, draft.control.preset))


@routes.form(
    None,
    forms.PROPOSAL_FORM,
    refresh=overview.show_ballots,
    initial=ballot_forms.initial_answers,
    preview=review.review_vote,
    submit_label=review.label_submit_button,
    sending_jobs=[services.OPEN_JOB],
)
def submit_proposal(request: Request, draft: Draft) -> Screen:
    """Send a prefilled ballot, or prepare it under an item of a coming meeting."""
    answers = draft.answers
    if not answers.get(forms.ITEM):
        return submit_vote(request, draft)
    item = request.store.agenda.get(int(answers[forms.ITEM]))
    answers = add_new_body(request, answers)
    last_card = screen()
    for ballot in forms.read_ballots(request, answers, draft.control.preset):
        services.check_may_propose(request, ballot)
        placed = replace(ballot, meeting_id=item.meeting_id, agenda_item_id=item.id)
        last_card = created(request, record.BALLOT, request.store.ballots.add(placed).id)
    return last_card


def _initial_question(request: Request, absentee_vote: AbsenteeVote) -> FormState:
    services.check_is_unsent(request, absentee_vote)
    return ballot_forms.initial_answers(request)


@routes.form(
    AddQuestion,
    forms.QUESTION_FORM,
    refresh=show_vote,
    initial=_initial_question,
    preview=review.review_question,
)
def submit_question(request: Request, absentee_vote: AbsenteeVote, answers: Answers) -> Screen:
    services.check_is_unsent(request, absentee_vote)
    answers = add_new_body(request, answers)
    services.add_questions(request, absentee_vote, forms.read_ballots(request, answers))
    request.audit("absentee question added", absentee_vote=absentee_vote.id)
    return access.show_card(request, absentee_vote)


def _list_what_opens(request: Request, absentee_vote: AbsenteeVote) -> list[object]:
    """Return the vote's fields, and the rules and voters with which each question would open."""
    grounds: list[object] = [ABSENTEE_VOTE.read_answers(request, absentee_vote)]
    for ballot in absentee_vote.ballots:
        terms = apply_body_terms(ballot, ballots.get_body_terms(request, ballot))
        grounds += [terms, list_voter_ids(request, absentee_vote, ballot)]
    return grounds


@routes.button(SendNow, refresh=show_vote, rests_on=_list_what_opens)
def send_now(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    vote = services.open_vote(request, absentee_vote)
    copies.send_notice(request, vote)
    return show_vote(request, vote)


def _confirm_closing(request: Request, absentee_vote: AbsenteeVote) -> Confirmation:
    if not services.may_close_early(request, absentee_vote):
        raise Refusal("absentee-not-all-voted")
    return Confirmation(
        [Text("absentee-close-sure")], Text("absentee-close-yes"), is_destructive=False
    )


@routes.button(CloseEarly, refresh=show_vote, confirm=_confirm_closing)
def close_early(request: Request, absentee_vote: AbsenteeVote) -> Screen:
    services.close(request, absentee_vote)
    return access.show_card(request, absentee_vote)


# Prefilled forms


def show_ballot(request: Request, ballot: Ballot) -> Screen:
    return access.show_card(request, ballot)


@routes.button(callbacks.NextRound, only_opens=True, refresh=show_ballot)
def propose_next_round(request: Request, ballot: Ballot) -> Screen:
    body_id = request.store.meetings.get(ballot.meeting_id).body_id
    next_round = replace(ballots.prepare_next_round(request, ballot), is_procedural=False)
    return propose(request, next_round, body_id=body_id)


@routes.button(callbacks.SendCorrected, only_opens=True, refresh=show_ballot)
def propose_corrected(request: Request, ballot: Ballot) -> Screen:
    """Open the form with a cancelled ballot, and ask for its wording again.

    Motions that were cancelled together come back as one numbered list.
    """
    if not ballot.cancel_reason:
        raise Refusal("button-expired")
    vote = request.store.meetings.get(ballot.meeting_id)
    cancelled_together = []
    for other in request.store.ballots.list_for_meeting(vote.id):
        if other.cancel_reason == vote.cancel_reason and forms.is_plain_motion(other):
            cancelled_together.append(other)
    if len(cancelled_together) > 1 and ballot in cancelled_together:
        question = forms.join_questions(cancelled_together)
    else:
        question = ballot.words_to_reuse
    draft = replace(ballot, question=question, correction=None, opened_at=None)
    draft = fit_to_body(draft, ballots.get_body_terms(request, ballot))
    kept = {forms.FILES: vote.files, forms.COVERING_TEXT: vote.covering_text}
    return propose(request, draft, body_id=vote.body_id, answers=kept, asks_wording=True)


def show_body(request: Request, body: Body) -> Screen:
    return access.show_card(request, body)


@routes.button(callbacks.NewElection, only_opens=True, refresh=show_body)
def propose_election(request: Request, body: Body) -> Screen:
    if not body.is_electable:
        raise Refusal("button-expired")
    answers = {
        ballot_forms.ELECTS: ballot_forms.ORGANISATIONS,
        election_form.ELECTED_BODY: str(body.id),
    }
    return propose_kind(request, ballot_forms.ELECTION, answers)


routes.job(
    services.OPEN_JOB,
    services.open_on_schedule,
    Text("failed-job-open-vote"),
    about="absentee_vote",
)
routes.job(
    services.WATCH_JOB,
    services.watch,
    Text("failed-job-close-vote"),
    about="absentee_vote",
    is_closing=True,
)
routes.job(services.CATCH_UP_JOB, services.catch_up, Text("failed-job-send-votes-to-newcomers"))
routes.job(
    ballots.RESULT_JOB, services.tell_recount, Text("failed-job-tell-result"), about="absentee_vote"
)

_HOOKS = Feature(on_members_changed=(services.schedule_catch_up,))

FEATURE = merge_features(
    [routes.feature(ABSENTEE_VOTE, hooks=_HOOKS), overview.FEATURE, guide.FEATURE]
)
