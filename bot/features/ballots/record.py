"""Editing, deleting and cancelling one ballot."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import (
    show_wording,
)
from bot.features.assembly.models import Ballot, Meeting, filter_standing, select_voter_ids
from bot.features.assembly.operations import absentee, ballots
from bot.features.assembly.operations.corrections import changing_facts
from bot.features.assembly.operations.roll import release_newcomers
from bot.features.assembly.policies import PART_POLICY, limiting_guest_id
from bot.features.ballots import downloads, forms, withdrawal
from bot.features.ballots.hall_form import BALLOT_FORM
from bot.features.ballots.new_body import add_new_body
from bot.framework.forms.draft import Answers
from bot.framework.permissions import Permission
from bot.framework.records import copies, editing
from bot.framework.records.declaration import (
    Editing,
    Messages,
    RecordType,
    Removal,
    Searching,
)
from bot.framework.records.models import SearchEntry
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Icon, Text


def list_editable(request: Request, ballot: Ballot) -> Collection[str]:
    """Return the keys of the form's questions that the user may change in this ballot."""
    keys = set(forms.to_answers(ballot))
    if request.store.meetings.get(ballot.meeting_id).is_remote:
        keys.discard(forms.IS_PROCEDURAL)
    return keys


def save_answers(request: Request, ballot: Ballot, answers: Answers) -> None:
    """Store an edit: anything before the opening, and after it only words."""
    answers = add_new_body(request, answers)
    edited = forms.from_answers(request, answers, ballot)
    if ballot.opened_at:
        ballots.save_wording(request, edited)
        request.redraw_cards(ballot, keeps_marks=True)
    else:
        request.store.ballots.update(edited)


def _save(request: Request, ballot: Ballot, answers: Answers) -> None:
    with changing_facts(request, ballot):
        save_answers(request, ballot, answers)
    _update_absentee_vote(request, request.store.meetings.get(ballot.meeting_id))


def _update_absentee_vote(context: Context, meeting: Meeting) -> None:
    if meeting.is_remote:
        absentee.sync_with_ballots(context, meeting)
        copies.update_copies(context, meeting)


def _delete(request: Request, ballot: Ballot) -> None:
    """Delete a ballot. If it is an absentee vote's only question, delete the whole vote."""
    meeting = request.store.meetings.get(ballot.meeting_id)
    if not meeting.is_remote:
        request.store.ballots.delete(ballot.id)
        release_newcomers(request, meeting.id)
    elif len(request.store.ballots.list_for_meeting(meeting.id)) == 1:
        editing.delete_record(request, meeting)
    else:
        request.store.ballots.delete(ballot.id)
        request.store.agenda.delete(ballot.agenda_item_id)
        _update_or_cancel(request, meeting, ballot, None)


def _cancel(request: Request, ballot: Ballot, reason: str) -> Button | None:
    with changing_facts(request, ballot):
        ballots.cancel_ballot(request, ballot, reason)
    meeting = request.store.meetings.get(ballot.meeting_id)
    if not meeting.is_remote:
        if ballot.previous_id:
            return Button(Text("ballot-to-earlier-round"), callbacks.ShowHands(ballot.previous_id))
        return None
    _update_or_cancel(request, meeting, ballot, reason)
    return corrected_button(ballot)


def _update_or_cancel(request: Request, meeting: Meeting, lost: Ballot, reason: str | None) -> None:
    """Update an absentee vote that has lost a question, or cancel it if none is left.

    A vote that has been counted is never cancelled here, so that it keeps its minutes.
    """
    questions = request.store.ballots.list_for_meeting(meeting.id)
    if not filter_standing(questions) and not meeting.closed_at:
        editing.cancel_record(request, meeting, reason or str(questions[-1].cancel_reason))
    else:
        _update_absentee_vote(request, meeting)
        withdrawal.tell(request, meeting, lost, reason)


def _describe_loss(context: Context, ballot: Ballot) -> Text | None:
    if withdrawal.list_told_ids(context, context.store.meetings.get(ballot.meeting_id)):
        return Text("absentee-withdrawal-is-told")
    return None


def _list_remote_voter_ids(context: Context, ballot: Ballot) -> list[int]:
    if not context.store.meetings.get(ballot.meeting_id).is_remote:
        return []
    roll = context.store.votes.list_roll(ballot.id)
    return select_voter_ids(roll)


def corrected_button(ballot: Ballot) -> Button:
    return Button(Text("ballot-send-corrected"), callbacks.SendCorrected(ballot.id))


def _list_search_entries(request: Request) -> Iterator[SearchEntry]:
    guest_id = limiting_guest_id(request)
    return request.store.ballots.list_search_entries(guest_id, is_staff=request.actor.is_organiser)


def _name_ballot(ballot: Ballot) -> str | Text:
    words = show_wording(ballot, absentee.shorten)
    return Text.of("ballot-later-round", question=words) if ballot.previous_id else words


BALLOT = RecordType[Ballot](
    model=Ballot,
    wording=lambda ballot: ballot.words_and_stage,
    load=lambda context, ballot_id: context.store.ballots.find(ballot_id),
    policy=PART_POLICY,
    title=_name_ballot,
    show=callbacks.ShowBallot,
    show_list=callbacks.ShowBallots(),
    editing=Editing(
        permission=Permission.RUN_MEETING,
        form=BALLOT_FORM,
        to_answers=forms.to_answers,
        related_answers=forms.current_candidates,
        editable=list_editable,
        save=_save,
    ),
    removal=Removal(
        delete=_delete,
        describe_loss=_describe_loss,
        is_relied_on=ballots.is_relied_on,
        cancel=_cancel,
        cancel_wording="ballot",
        is_permanent=lambda _context, ballot: ballot.is_final_or_cancelled,
    ),
    messages=Messages(concerned_ids=_list_remote_voter_ids),
    downloads=downloads.DOWNLOADS,
    searching=Searching(
        list_entries=_list_search_entries,
        label="search-kind-ballot",
        position=90,
        icon=Icon.VOTE,
        permission=Permission.SEE_MEETINGS,
    ),
)

FEATURE = Routes(BALLOT.editing.permission).feature(BALLOT)
