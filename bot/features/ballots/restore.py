"""Cancels the voting that a restored backup has interrupted."""

from __future__ import annotations

from bot.features.assembly.models import Ballot, Meeting, filter_open
from bot.features.assembly.operations import ballots, meetings
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.views import show_meeting
from bot.features.ballots.voting import VOTING_CANCELLED
from bot.framework.records import copies, responses
from bot.framework.records.models import Action, Audience, Subject
from bot.framework.request import Context
from bot.framework.screen import Button, Marker, Text, screen


def cancel_open_ballots(context: Context) -> None:
    """Cancel open ballots, and absentee votes that were due to open, and tell the voters and staff.

    Votes cast since the backup are lost, so a count could contradict a result that members have.
    """
    store = context.store
    reason = context.app.in_default_language(Text("ballot-restore-reason"))
    for vote in store.meetings.list_all(is_remote=True):
        if vote.starts_at <= context.now and not vote.is_finished:
            meetings.cancel_meeting(context, vote, reason)
            responses.stop_asking(context, vote)
            _announce(context, vote, vote, vote.title, reason)
    for ballot in filter_open(store.ballots.list_unfinished()):
        ballots.cancel_ballot(context, ballot, reason)
        meeting = store.meetings.get(ballot.meeting_id)
        _announce(context, meeting, ballot, shorten(ballot.question), reason)


def _announce(
    context: Context, meeting: Meeting, record: Meeting | Ballot, title: str, reason: str
) -> None:
    """Note a cancellation in the record's history, and tell the body's members and staff.

    Whoever has the record's notice learns of it when that is recalled, and gets no second message.
    """
    store = context.store
    store.changes.add(Subject.of(record), Action.CANCELLED, None, context.now, new_value=reason)
    notices = copies.list_notices(context, record)
    notified_ids = {copy.person_id for copy in notices if copy.may_have_arrived}
    copies.update_copies(context, record)

    audience = Audience(
        store.bodies.list_member_ids(meeting.body_id),
        store.organisers.list_ids(),
    )
    addressees = store.copies.list_addressees(audience)
    recipients = [person for person in addressees if person.person_id not in notified_ids]
    text = Text.of("ballot-cancelled-by-restore", title=title, reason=Text("ballot-restore-reason"))
    notice = screen(text, buttons=[Button(Text("ballot-details"), show_meeting(meeting))]).marked(
        Marker.BALLOT
    )
    context.notify_all(recipients, notice, kind=VOTING_CANCELLED, about=record)
