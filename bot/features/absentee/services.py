"""Scheduling, opening and closing an absentee vote, and telling its result."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from bot.features.absentee import forms, rules, views
from bot.features.assembly.counting.rules import has_every_own_vote
from bot.features.assembly.models import (
    CLOSING_GRACE,
    AbsenteeVote,
    AgendaItem,
    Ballot,
    MeetingStage,
    Outcome,
    filter_standing,
)
from bot.features.assembly.operations import absentee, ballots, meetings
from bot.features.assembly.operations.roll import build_roll
from bot.features.assembly.operations.unable_voters import find_unable_voters
from bot.features.ballots import record
from bot.features.bodies import force
from bot.features.decisions.milestones import offer_buttons
from bot.features.minutes.services import issue_automatically
from bot.features.roadmap.template import describe_following_steps, follow_moved_meeting
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.messages import MessageKind, Sound
from bot.framework.permissions import Permission
from bot.framework.records import copies
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import Button, Text
from bot.lib.address import EMAIL
from bot.lib.refusal import Refusal, require_target

OPEN_JOB = "open absentee vote"
WATCH_JOB = "watch absentee vote"
"""The job that looks for outages during a vote's last day, and closes the vote at its deadline."""
CATCH_UP_JOB = "catch up with absentee votes"


def _is_running(context: Context, _person_id: int, subject: Subject) -> bool:
    return context.store.meetings.get(subject.id).stage(context.now) is MeetingStage.RUNNING


def _is_unsent(context: Context, _person_id: int, subject: Subject) -> bool:
    return context.store.meetings.get(subject.id).stage(context.now) is MeetingStage.BEFORE


RESULT = MessageKind("absentee result", is_bulk=True, keeps_words=True)
EXTENDED = MessageKind("absentee vote extended", before_send=_is_running, is_bulk=True)
NOT_OPENED = MessageKind(
    "absentee vote not opened",
    permission=Permission.MANAGE,
    before_send=_is_unsent,
    sound=Sound.ALWAYS,
)


def find(context: Context, vote_id: int) -> AbsenteeVote | None:
    """Return an absentee vote with its ballots; None for a meeting."""
    vote = context.store.meetings.find(vote_id)
    if not isinstance(vote, AbsenteeVote):
        return None
    return replace(vote, ballots=tuple(context.store.ballots.list_for_meeting(vote_id)))


def get(context: Context, vote_id: int) -> AbsenteeVote:
    return require_target(find(context, vote_id))


def is_counted(context: Context, vote_id: int) -> bool:
    return context.store.meetings.get(vote_id).closed_at is not None


def audience(context: Context, vote: AbsenteeVote) -> Audience:
    """Return who gets the notice: the people of the organisations on the roll.

    Contacts, and the people of an organisation that is left out of every question, are only
    informed. So is a representative who can give no vote. If she was listed too late to change
    her organisation's, her notice says so.
    """
    has_vote_by_id = context.store.absentee_votes.list_roll(vote.id)
    if not has_vote_by_id:
        return Audience()
    informed_ids = context.store.absentee_votes.list_informed_ids(vote.id)
    unable = find_unable_voters(context, filter_standing(vote.ballots))
    return Audience(
        list(has_vote_by_id),
        informed_ids=informed_ids | unable.person_ids,
        invited_ids=unable.late_ids,
    )


def has_outcome_for_reader(request: Request, vote: AbsenteeVote) -> bool:
    """Return whether it is counted, or the reader's organisation has answered its only question."""
    if vote.closed_at or len(vote.ballots) > 1:
        return bool(vote.closed_at)
    acting_ids = request.list_acting_ids()
    box = request.store.votes.load_part(vote.ballots[0].id, acting_ids, request.actor.id)
    return not box.votes.keys().isdisjoint(acting_ids)


# Preparing


def apply_answers(context: Context, vote: AbsenteeVote, answers: Answers) -> AbsenteeVote:
    """Return a vote with the body, times, covering text and files of a form, not yet checked."""
    vote = replace(vote, body_id=forms.read_body_id(answers, vote.body_id))
    if opens_at := answers.get(forms.OPENS_AT):
        starts_at = forms.read_opening(context, opens_at)
        vote = replace(vote, starts_at=starts_at)
    if answers.get(forms.DEADLINE) == forms.USUAL:
        min_days = context.store.bodies.get(vote.body_id).min_ballot_days
        deadline = rules.usual_deadline(context.app.calendar, vote.starts_at, min_days)
        vote = replace(vote, ends_at=deadline)
    elif forms.DEADLINE in answers:
        vote = replace(vote, ends_at=datetime.fromisoformat(answers[forms.DEADLINE]))
    covering_text = answers.get(forms.COVERING_TEXT, vote.covering_text)
    return replace(vote, covering_text=covering_text, files=answers.get(forms.FILES, vote.files))


def draft_vote(context: Context, answers: Answers, preset: str) -> AbsenteeVote:
    """Return the unsaved vote that a form describes, with its ballots."""
    questions = tuple(forms.read_ballots(context, answers, preset))
    blank = AbsenteeVote(
        ref="",
        title=absentee.make_title(context, questions),
        starts_at=context.now,
        ends_at=context.now,
        ballots=questions,
    )
    return apply_answers(context, blank, answers)


def _earliest_deadline(context: Context, vote: AbsenteeVote) -> datetime:
    min_days = context.store.bodies.get(vote.body_id).min_ballot_days
    return rules.earliest_deadline(context.app.calendar, vote.starts_at, min_days)


def find_length_refusal(context: Context, vote: AbsenteeVote) -> Refusal | None:
    """Return the refusal of a vote that would be shorter than its body's minimum."""
    if vote.ends_at >= _earliest_deadline(context, vote):
        return None
    days = context.store.bodies.get(vote.body_id).min_ballot_days
    advised = rules.advised_deadline(context.app.calendar, vote.starts_at, days)
    return Refusal("absentee-too-short", days=days, advised=advised)


def _check_length(context: Context, vote: AbsenteeVote) -> None:
    """Ask for the deadline again if it is too soon."""
    if refusal := find_length_refusal(context, vote):
        raise QuestionNeededError(refusal, {forms.DEADLINE: None})


def add(request: Request, answers: Answers, preset: str = "") -> int:
    """Save a new vote, open it if its time has come, and return its id. The caller sends it."""
    draft = draft_vote(request, answers, preset)
    _check_length(request, draft)
    force.save_answer(request, draft.body_id, answers)
    vote = request.store.meetings.add(
        replace(draft, ref=request.app.new_ref(), secretary_id=request.actor.id, ballots=())
    )
    add_questions(request, vote, draft.ballots)
    _schedule_or_open(request, get(request, vote.id))
    return vote.id


def add_questions(request: Request, vote: AbsenteeVote, questions: Sequence[Ballot]) -> None:
    """Add ballots to a vote that has not been sent, each under an item of its own."""
    store = request.store
    if len(vote.ballots) + len(questions) > forms.MAX_QUESTIONS:
        raise Refusal("absentee-too-many-questions", most=forms.MAX_QUESTIONS)
    for number, ballot in enumerate(questions, len(vote.ballots) + 1):
        check_may_propose(request, ballot)
        if all(entry.is_left_out for entry in build_roll(request, vote, ballot)):
            raise Refusal("ballot-has-no-voters")
        item = store.agenda.add(AgendaItem(meeting_id=vote.id, number=number, title=vote.title))
        store.ballots.add(replace(ballot, meeting_id=vote.id, agenda_item_id=item.id))
        if ballot.previous_id:
            request.redraw_cards(Subject("ballot", ballot.previous_id), only_pages=True)
    absentee.sync_with_ballots(request, vote)


def check_may_propose(context: Context, ballot: Ballot) -> None:
    """Raise Refusal if an unsaved ballot's subject or previous round no longer calls for it."""
    if ballot.previous_id:
        ballots.prepare_next_round(context, context.store.ballots.get(ballot.previous_id))
        ballots.check_follows_count(context, ballot)
    subject = ballots.find_subject(context, ballot)
    if subject:
        subject.check_may_open(context, ballot)


def warn_of_edit(request: Request, old: AbsenteeVote, answers: Answers) -> list[Text]:
    """Name the milestones that move together with the deadline."""
    return describe_following_steps(request, old, apply_answers(request, old, answers))


def save_edit(request: Request, old: AbsenteeVote, answers: Answers) -> None:
    """Save the edit form of a vote. An unsent vote opens if its time has come.

    Raises:
        QuestionNeededError: If an unsent vote's deadline is too soon. The form checks a sent one's.
    """
    vote = apply_answers(request, old, answers)
    if not old.called_at:
        _check_length(request, vote)
    request.store.meetings.update(vote)
    follow_moved_meeting(request, old, vote)
    if len(old.ballots) == 1:
        record.save_answers(request, old.ballots[0], answers)
    absentee.sync_with_ballots(request, vote)
    if not old.called_at:
        _schedule_or_open(request, get(request, vote.id))
    elif vote.ends_at != old.ends_at:
        request.store.absentee_votes.save_progress(replace(vote, down_minutes=0))
        _schedule_watch(request, vote)


def is_relied_on(context: Context, vote: AbsenteeVote) -> bool:
    return any(ballots.is_relied_on(context, ballot) for ballot in vote.ballots)


def delete(request: Request, vote: AbsenteeVote) -> None:
    """Delete a vote with its ballots.

    Each ballot gets an entry in the history too, so that its old buttons say what happened.
    """
    for ballot in request.store.ballots.list_for_meeting(vote.id):
        request.store.changes.erase_values(Subject.of(ballot))
        request.store.changes.add(Subject.of(ballot), Action.DELETED, request.actor.id, request.now)
    meetings.delete_meeting(request, vote)


def cancel(request: Request, vote: AbsenteeVote, reason: str) -> Button | None:
    """Cancel a vote with its ballots, and delete its files, which nobody could delete later.

    Each ballot gets an entry in the history too, which also ends its editing.

    Returns:
        The button that sends a corrected vote; None if every question was already cancelled.
    """
    standing = views.list_standing(vote)
    for subject in map(Subject.of, standing):
        request.store.changes.add(
            subject, Action.CANCELLED, request.actor.id, request.now, new_value=reason
        )
    meetings.cancel_meeting(request, replace(vote, files=""), reason)
    request.store.outbox.expire_waiting(Subject.of(vote), RESULT.name, request.now)
    return record.corrected_button(standing[0]) if standing else None


# Opening


def _schedule_or_open(context: Context, vote: AbsenteeVote) -> None:
    if vote.starts_at > context.now:
        context.store.jobs.schedule(OPEN_JOB, str(vote.id), vote.starts_at)
    else:
        open_vote(context, vote)


def check_is_unsent(context: Context, vote: AbsenteeVote) -> None:
    if vote.stage(context.now) is not MeetingStage.BEFORE:
        raise Refusal("absentee-is-sent")


def open_vote(context: Context, vote: AbsenteeVote) -> AbsenteeVote:
    """Open every question, which gives the vote an audience. The caller sends the notice.

    If it opens later than planned, its deadline moves as far as the body's minimum needs.

    Raises:
        Refusal: If it was sent before, or one of its ballots cannot be opened.
    """
    check_is_unsent(context, vote)
    vote = replace(vote, starts_at=context.now, called_at=context.now)
    earliest = _earliest_deadline(context, vote)
    if vote.ends_at < earliest:
        vote = replace(vote, ends_at=rules.round_up_deadline(context.app.calendar, earliest))
    context.store.meetings.update(vote)
    for ballot in views.list_standing(vote):
        ballots.open_ballot(context, ballot)
    absentee.sync_with_ballots(context, vote)
    _schedule_watch(context, vote)
    return get(context, vote.id)


def open_on_schedule(job: JobContext) -> None:
    """Open a vote and send its notice. If that is refused, undo it and tell staff why."""
    vote = find(job, int(job.key))
    if vote is None or vote.stage(job.now) is not MeetingStage.BEFORE:
        return
    try:
        _check_not_missed(job, vote)
        with job.store.savepoint():
            copies.send_notice(job.on_behalf_of(vote.secretary_id), open_vote(job, vote))
    except Refusal as refusal:
        job.notify_all(
            job.store.organisers.list_all(),
            views.not_opened_notice(vote, refusal),
            kind=NOT_OPENED,
            key=job.due_at.isoformat(),
            about=vote,
        )


def _check_not_missed(job: JobContext, vote: AbsenteeVote) -> None:
    """Refuse to open a vote by a failed job that is run again after the vote's deadline."""
    if job.has_failed and vote.ends_at <= job.now:
        raise Refusal("failed-job-vote-missed")


def schedule_catch_up(context: Context) -> None:
    if context.store.absentee_votes.list_running():
        context.store.jobs.schedule(CATCH_UP_JOB, "", context.now)


def catch_up(job: JobContext) -> None:
    """Send running votes to those who were listed since, and give a new voter the buttons."""
    for running in job.store.absentee_votes.list_running():
        vote = find(job, running.id)
        if vote and vote.stage(job.now) is MeetingStage.RUNNING:
            copies.update_copies(job, vote)
            copies.catch_up(job, vote)


# Closing


def _schedule_watch(context: Context, vote: AbsenteeVote) -> None:
    next_check = max(context.now + rules.CHECK_INTERVAL, vote.ends_at - rules.LAST_DAY)
    closes_at = vote.ends_at + CLOSING_GRACE
    due_at = closes_at if vote.is_extended else min(next_check, closes_at)
    context.store.jobs.schedule(WATCH_JOB, str(vote.id), due_at, is_automatic=True)


def watch(job: JobContext) -> None:
    """Add up the downtime of the last day, and after the deadline close the vote or extend it."""
    vote = find(job, int(job.key))
    availability = job.app.availability
    if vote is None or vote.is_finished:
        return
    lost_minutes = 0
    if not job.has_failed:  # while only this job was failing, members could vote
        lost_minutes = rules.count_down_minutes(
            vote.ends_at,
            job.due_at,
            availability.up_since,
            is_channel_down=_is_needed_channel_down(job, vote),
        )
    vote = replace(vote, down_minutes=vote.down_minutes + lost_minutes)
    if lost_minutes:
        job.store.absentee_votes.save_progress(vote)
    if vote.stage(job.now) is MeetingStage.RUNNING:
        _schedule_watch(job, vote)
    elif vote.down_minutes > rules.TOLERATED_DOWNTIME_MINUTES and not vote.is_extended:
        _extend(job, vote)
    else:
        close(job, vote)


def _is_needed_channel_down(context: Context, vote: AbsenteeVote) -> bool:
    """Return whether Telegram is down, or email is and some voter has nothing else."""
    availability = context.app.availability
    if availability.is_telegram_down():
        return True
    if not availability.is_email_down():
        return False
    readers = audience(context, vote)
    listed_ids = copies.list_listed_ids(context, readers.organisation_ids)
    other_channels = set(context.app.channels) - {EMAIL}
    is_reachable = context.store.people.is_reachable
    return any(
        is_reachable(voter_id, [EMAIL]) and not is_reachable(voter_id, other_channels)
        for voter_id in listed_ids - set(readers.informed_ids)
    )


def _extend(context: Context, vote: AbsenteeVote) -> None:
    """Give a vote one more working day because of an outage, and tell everybody."""
    deadline = rules.extended_deadline(context.app.calendar, vote.ends_at, context.now)
    follow_moved_meeting(context, vote, replace(vote, ends_at=deadline))
    vote = replace(vote, ends_at=deadline, is_extended=True)
    context.store.meetings.update(vote)
    context.store.absentee_votes.save_progress(vote)
    context.audit("absentee vote extended", absentee_vote=vote.id, minutes=vote.down_minutes)
    absentee.sync_with_ballots(context, vote)
    _schedule_watch(context, vote)
    copies.update_copies(context, vote)
    copies.post_new_date(context, vote, context.now)
    context.notify_all(
        context.store.copies.list_addressees(_with_staff(context, audience(context, vote))),
        views.extension_notice(context, vote),
        kind=EXTENDED,
        about=vote,
    )


def _with_staff(context: Context, others: Audience) -> Audience:
    staff_ids = context.store.organisers.list_ids()
    return Audience(others.organisation_ids, staff_ids)


def may_close_early(context: Context, vote: AbsenteeVote) -> bool:
    """Return whether every organisation has cast its own vote on every question."""
    if vote.stage(context.now) is not MeetingStage.RUNNING:
        return False
    for ballot in views.list_standing(vote):
        if not has_every_own_vote(context.store.votes.count_roll(ballot.id)):
            return False
    return True


def close(context: Context, vote: AbsenteeVote) -> None:
    """Count every question, mark the notices as closed, and tell the result."""
    meetings.close_meeting(context, vote)
    context.store.responses.delete_all(Subject.of(vote))
    vote = get(context, vote.id)
    copies.update_copies(context, vote)
    tell_result(context, vote)


def tell_result(context: Context, vote: AbsenteeVote) -> None:
    """Issue the minutes if all is final, and tell the body and staff unless nothing has changed.

    A result that still waits for the morning has the old numbers, so the new one takes its place.
    """
    store = context.store
    issue_automatically(context, vote)
    outcomes = {ballot.id: ballots.count(context, ballot) for ballot in views.list_standing(vote)}
    summary = _summarise_result(vote, outcomes)
    untold_ids = store.outbox.expire_waiting(Subject.of(vote), RESULT.name, context.now)
    is_news = summary != vote.announced_result
    if not (is_news or untold_ids):
        return
    store.absentee_votes.save_progress(replace(vote, announced_result=summary))

    for_members = views.result_notice(context, vote, outcomes)
    for_staff = for_members.prepend_buttons(*views.next_round_buttons(context, vote, outcomes))
    for_staff = for_staff.append_buttons(*offer_buttons(context, vote.id))
    member_ids = set(store.bodies.list_member_ids(vote.body_id))
    roll_ids = store.absentee_votes.list_roll(vote.id).keys()
    everybody = _with_staff(context, Audience(member_ids | roll_ids))
    for_others = copies.for_guest(context, for_members)
    voter_ids = copies.list_addressees(context, vote).keys() - copies.list_guest_ids(context, vote)
    key = context.app.new_ref()
    notifications = []
    for addressee in store.copies.list_addressees(everybody):
        if addressee.person_id == context.actor_id:
            continue
        if not (is_news or addressee.person_id in untold_ids):
            continue
        notice = for_others
        if addressee.person_id in everybody.person_ids:
            notice = for_staff
        elif addressee.person_id in voter_ids:
            notice = for_members
        notifications.append(Notification(addressee, notice, RESULT, key, about=vote))
    context.notify_each(notifications)


def _summarise_result(vote: AbsenteeVote, outcomes: Mapping[int, Outcome]) -> str:
    """Return the value of `announced_result`, such as "7 adopted for final; 8 no_quorum"."""
    summaries = []
    for ballot in views.list_standing(vote):
        outcome = outcomes[ballot.id]
        words = [str(ballot.id), str(outcome.verdict), *outcome.winners, *outcome.leaders]
        if ballot.final_at:
            words.append("final")
        summaries.append(" ".join(words))
    return "; ".join(summaries) or "cancelled"


def tell_recount(job: JobContext) -> None:
    vote = find(job, int(job.key))
    if vote and vote.closed_at and not vote.cancel_reason:
        tell_result(job, vote)
