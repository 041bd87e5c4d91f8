"""The routes of absentee votes and their record type."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from bot.features.absentee import cards, forms, guide, overview, services, views
from bot.features.absentee.callbacks import AddQuestion, CloseEarly, SendNow
from bot.features.absentee.proposals import propose
from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_question,
    show_title,
)
from bot.features.assembly.counting.majorities import fit_to_body
from bot.features.assembly.models import AbsenteeVote, Ballot, Body, LegalForce
from bot.features.assembly.operations import ballots
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.policies import MEETING_POLICY
from bot.features.assembly.views import body_as_object
from bot.features.ballots import election_form, record, status_and_terms
from bot.features.ballots import forms as ballot_forms
from bot.features.ballots.election_form import CANDIDATES
from bot.features.ballots.links import entry_button
from bot.features.ballots.new_body import add_new_body
from bot.features.decisions.wording import voted_resolution
from bot.features.people.reachability import (
    list_unable_to_vote,
    names_after_count,
    unreachable_names_lines,
)
from bot.framework import dates, sending_time
from bot.framework.confirmation import Confirmation
from bot.framework.email_preview import EmailPreview
from bot.framework.feature import Feature, merge_features
from bot.framework.forms.engine import Answers, Draft, answers_to_submit
from bot.framework.forms.reviews import Review
from bot.framework.i18n import refusal_text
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
    Heading,
    Marker,
    Screen,
    Text,
    Unfolded,
    by_channel,
    screen,
)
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
    load=services.find,
    policy=MEETING_POLICY,
    title=lambda vote: show_question(vote.title),
    show=callbacks.ShowAbsenteeVote,
    show_list=callbacks.ShowBallots(),
    editing=Editing(
        permission=Permission.MANAGE,
        form=forms.ABSENTEE_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.current_candidates,
        editable=_list_editable,
        save=services.save_edit,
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
        is_stated_in_full=True,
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
routes.shortcut(callbacks.NewAbsenteeVote(), "shortcut-ballot", 4)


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


def describe_sending(request: Request, answers: Answers) -> Review:
    """Say what will be asked, of how many and until when, and name those it will not reach."""
    vote = services.draft_vote(request, answers_to_submit(forms.PROPOSAL_FORM, answers))
    first = vote.ballots[0]
    lines = [by_channel(elsewhere=line) for line in _describe_fixed_content(first)]
    lines += _describe_round_and_resolution(request, first)
    subject = ballots.find_subject(request, first)
    if subject:
        lines += subject.list_preview_notes(request, first)
    review = _quote_questions(vote.ballots)
    if answers.get(forms.ITEM):
        return replace(review, summary=Text("absentee-preview-at-meeting"), warnings=lines)

    roll = build_roll(request, vote, first)
    voter_ids = [entry.organisation_id for entry in roll if not entry.is_left_out]
    preview = Text.of(
        "absentee-preview", count=len(voter_ids), until=dates.until_time(request, vote.ends_at)
    )
    if len(vote.ballots) > 1:
        lines.append(Text.of("absentee-preview-questions", count=len(vote.ballots)))
    if request.store.bodies.get(vote.body_id).terms.legal_force is LegalForce.STATUTORY:
        lines.append(Text("absentee-preview-charter"))
    summary = Text.of("lines", lines=(preview, sending_time.describe(request, vote.starts_at)))
    unable_names = list_unable_to_vote(request, voter_ids)
    if unable_names and first.is_secret:
        names = names_after_count(unable_names)
        lines.append(
            Text.of("absentee-preview-no-secret-vote", count=len(unable_names), names=names)
        )
    else:
        lines += unreachable_names_lines(unable_names)
    if refusal := services.find_length_refusal(request, vote):
        lines.append(refusal_text(refusal))
        review = replace(review, refused_key=forms.DEADLINE)
    elif forms.is_plain_motion(first) and not first.is_secret:
        review = replace(review, hint=Text("absentee-review-hint"))
    return replace(review, summary=summary, warnings=lines)


def _quote_questions(questions: Sequence[Ballot]) -> Review:
    """Return a review that quotes the words to be voted on, and the options."""
    first = questions[0]
    wording = forms.join_questions(questions) if questions[1:] else show_question(first.question)
    options = Text.of("lines", lines=tuple(_list_options(first)))
    return Review(
        Text("absentee-review"),
        quotation=[Unfolded(Heading(wording), options)],
        quoted_keys=(
            ballot_forms.QUESTION,
            ballot_forms.OPTIONS,
            CANDIDATES,
            forms.DEADLINE,
            forms.OPENS_AT,
        ),
    )


def _list_options(ballot: Ballot) -> list[Text]:
    return [Text.of("ballot-listed-option", option=show_title(option)) for option in ballot.options]


def _submit_label(usual_label: Text, request: Request, answers: Answers) -> Text:
    vote = services.draft_vote(request, answers_to_submit(forms.PROPOSAL_FORM, answers))
    return sending_time.label_button(request, vote.starts_at, usual_label)


def _describe_round_and_resolution(context: Context, ballot: Ballot) -> list[Text]:
    """Say that it is a next round, and give an example of the options' own resolutions."""
    lines = []
    if round_note := status_and_terms.round_note(context, ballot):
        lines.append(round_note)
    if ballot.has_option_resolutions:
        example = voted_resolution(ballot, ballot.options[:1])
        lines.append(Text.of("absentee-preview-resolutions", example=example))
    return lines


def _describe_fixed_content(ballot: Ballot) -> list[Text]:
    """Return the question and options that the form does not ask for, and a page would not list."""
    fixed_keys = ballot_forms.list_fixed_keys(ballot)
    lines = []
    if ballot_forms.QUESTION in fixed_keys:
        lines.append(show_question(ballot.question))
    if ballot_forms.OPTIONS in fixed_keys:
        lines += _list_options(ballot)
    return lines


@routes.form(
    callbacks.NewAbsenteeVote,
    forms.ABSENTEE_FORM,
    refresh=overview.show_ballots,
    initial=ballot_forms.initial_answers,
    preview=describe_sending,
    submit_label=partial(_submit_label, Text("form-send-absentee_vote")),
    email_preview=EmailPreview(job=services.OPEN_JOB),
)
def submit_vote(request: Request, answers: Answers) -> Screen:
    answers = add_new_body(request, answers)
    return created(request, ABSENTEE_VOTE, services.add(request, answers))


def _is_remote(_request: Request, draft: Draft) -> bool:
    return not draft.answers.get(forms.ITEM)


@routes.form(
    None,
    forms.PROPOSAL_FORM,
    refresh=overview.show_ballots,
    initial=ballot_forms.initial_answers,
    preview=describe_sending,
    submit_label=partial(_submit_label, Text("form-send-proposal")),
    email_preview=EmailPreview(job=services.OPEN_JOB, when=_is_remote),
)
def submit_proposal(request: Request, answers: Answers) -> Screen:
    """Send a prefilled ballot, or prepare it under an item of a coming meeting."""
    if not answers.get(forms.ITEM):
        return submit_vote(request, answers)
    item = request.store.agenda.get(int(answers[forms.ITEM]))
    answers = add_new_body(request, answers)
    last_card = screen()
    for ballot in forms.read_ballots(request, answers):
        services.check_may_propose(request, ballot)
        placed = replace(ballot, meeting_id=item.meeting_id, agenda_item_id=item.id)
        last_card = created(request, record.BALLOT, request.store.ballots.add(placed).id)
    return last_card


def _initial_question(request: Request, absentee_vote: AbsenteeVote) -> Answers:
    services.check_is_unsent(request, absentee_vote)
    return ballot_forms.initial_answers(request)


@routes.form(AddQuestion, forms.QUESTION_FORM, refresh=show_vote, initial=_initial_question)
def submit_question(request: Request, absentee_vote: AbsenteeVote, answers: Answers) -> Screen:
    services.check_is_unsent(request, absentee_vote)
    answers = add_new_body(request, answers)
    services.add_questions(request, absentee_vote, forms.read_ballots(request, answers))
    request.audit("absentee question added", absentee_vote=absentee_vote.id)
    return access.show_card(request, absentee_vote)


@routes.button(SendNow, refresh=show_vote, email_preview=EmailPreview())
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


@routes.button(callbacks.NextRound, refresh=show_ballot)
def propose_next_round(request: Request, ballot: Ballot) -> Screen:
    body_id = request.store.meetings.get(ballot.meeting_id).body_id
    next_round = replace(ballots.prepare_next_round(request, ballot), is_procedural=False)
    return propose(request, next_round, body_id=body_id)


@routes.button(callbacks.SendCorrected, refresh=show_ballot)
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
    return propose(request, draft, body_id=vote.body_id, answers=kept, ask=ballot_forms.QUESTION)


def show_body(request: Request, body: Body) -> Screen:
    return access.show_card(request, body)


@routes.button(callbacks.NewElection, refresh=show_body)
def propose_election(request: Request, body: Body) -> Screen:
    if not body.is_electable:
        raise Refusal("button-expired")
    title = Text.of("absentee-election", body=body_as_object(body.name or ""))
    question = request.app.in_default_language(title)
    answers = {ballot_forms.KIND: ballot_forms.ELECTION, election_form.ELECTED_BODY: str(body.id)}
    return propose(request, Ballot(question=question), answers=answers)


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
