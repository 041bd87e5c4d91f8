"""Handlers that create, edit, discard and publish ballots, including motions at a meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from bot.ballots import callbacks
from bot.ballots.counting.rules import quorum_needed
from bot.ballots.opening import rules, views
from bot.ballots.opening.forms import BALLOT, MOTION, REASON, answers_of, ballot_of
from bot.ballots.opening.rules import (
    TERMS,
    Place,
    check_is_prepared,
    check_may_put,
    item_without_reason,
    title_of,
)
from bot.ballots.opening.services import is_being_prepared, is_taking_votes, open_ballot, release
from bot.ballots.overview.handlers import list_ballots, with_acts
from bot.ballots.overview.rules import Ballot, Kind
from bot.ballots.overview.views import card
from bot.ballots.voting.rules import MAY_CHANGE
from bot.meetings.overview.rules import MEETING_IS_OVER, Item, Meeting
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, Route
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.working_days import days_off

_MAY = Permission.CALL_BALLOTS


def prepare(request: Request, _callback: callbacks.Prepare) -> Screen:
    return open_form(request, BALLOT)


def change_prepared(request: Request, callback: callbacks.ChangePrepared) -> Screen:
    """Open the prefilled form of an unpublished ballot; submitting replaces the ballot."""
    ballot = _preparing(request, callback.ballot_id)
    answers = answers_of(ballot, _meeting(request, ballot), request.app.zone)
    return open_form(request, BALLOT, subject=ballot.id, given=answers)


def choose_item(request: Request, _draft: Draft, answer: str) -> Screen | None:
    """Return a meeting or agenda item picker if the answer still lacks one, else None.

    Raises:
        Refusal: If no meeting is upcoming, or the chosen meeting or item is no longer valid.
    """
    slot = rules.slot_of(answer)
    if slot is not None:
        meeting = request.store.meetings.find(slot.meeting_id)
        items = request.store.meetings.list_agenda(slot.meeting_id)
        rules.check_slot(slot, meeting, items)
        return None
    named = rules.meeting_of(answer)
    if named is None and answer != rules.AT_MEETING:
        return None
    ahead = request.store.meetings.list_ahead()
    return _offered(request, [m for m in ahead if named in {None, m.id}])


def _offered(request: Request, meetings: list[Meeting]) -> Screen:
    draft = request.store.drafts.find_open(request.actor.id)
    if not meetings or draft is None:
        raise Refusal("ballot-no-meeting-ahead")
    if len(meetings) > 1:
        return views.which_meeting(draft, meetings)
    [meeting] = meetings
    items = request.store.meetings.list_agenda(meeting.id)
    return views.which_item(draft, meeting, items)


def submit_ballot(request: Request, draft: Draft) -> Screen:
    """Save an unpublished ballot, discarding the one being edited, and show its preview."""
    ballot = ballot_of(draft.answers, lambda key: request.app.plain(Text(key)))
    eligible = request.store.ballots.count_eligible(ballot)
    rules.check_may_open(ballot, eligible=eligible, now=request.now)
    if draft.subject:
        replaced = _preparing(request, draft.subject)
        request.store.ballots.discard(replaced.id, request.now)
    id_ = request.store.ballots.prepare(ballot, by=request.actor.ref)
    return _prepared(request, _preparing(request, id_ or 0))


def open_prepared(request: Request, callback: callbacks.OfBallot) -> Screen:
    """Show an organiser the ballot's preview, its card if published, or the list if closed."""
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None:
        raise Refusal("ballot-discarded")
    if ballot.closed_at is not None:
        return show_ballots(request, ballot.id)
    if ballot.called_at is not None:
        present = request.store.ballots.count_present(ballot)
        eligible = request.store.ballots.count_eligible(ballot)
        shown = card(ballot, [], is_over=False, present=present, eligible=eligible)
        return with_acts(request, ballot, shown)
    return _prepared(request, ballot)


def call_ballot(request: Request, callback: callbacks.CallBallot) -> Screen:
    """Schedule a ballot without a meeting to open at its opening time, or now if none is ahead."""
    ballot = _preparing(request, callback.ballot_id)
    rules.check_opens_at(ballot, meeting_id=None)
    return _called(request, ballot)


def put_to_vote(request: Request, callback: callbacks.PutToVote) -> Screen:
    """Open a ballot at its meeting.

    First asks for a reason if the agenda item was added late, and for confirmation if too few
    organisations have checked in for a quorum.
    """
    ballot = _puttable(request, callback)
    if _wants_reason(request, ballot, callback.meeting_id):
        return open_form(request, REASON, subject=ballot.id)
    present = request.store.ballots.count_registered(callback.meeting_id)
    eligible = request.store.ballots.count_eligible(ballot)
    if present < quorum_needed(ballot.terms.quorum, eligible):
        return views.sure_to_put(ballot, callback.meeting_id, present=present, eligible=eligible)
    return _called(request, ballot)


def put_without_quorum(request: Request, callback: callbacks.PutWithoutQuorum) -> Screen:
    """Open a ballot at its meeting regardless of attendance; a late item still needs a reason."""
    ballot = _puttable(request, callback)
    if _wants_reason(request, ballot, callback.meeting_id):
        return open_form(request, REASON, subject=ballot.id)
    return _called(request, ballot)


def _wants_reason(request: Request, ballot: Ballot, meeting_id: int) -> bool:
    agenda = request.store.meetings.list_agenda(meeting_id)
    return item_without_reason(ballot.item, agenda) is not None


def _puttable(
    request: Request, callback: callbacks.PutToVote | callbacks.PutWithoutQuorum
) -> Ballot:
    """Return the unpublished ballot; refuse unless it is at this meeting, now in progress."""
    ballot = _preparing(request, callback.ballot_id)
    rules.check_opens_at(ballot, meeting_id=callback.meeting_id)
    rules.check_may_put(request.store.meetings.find(ballot.meeting_id or 0))
    return ballot


def _called(request: Request, ballot: Ballot) -> Screen:
    opens_at = max(request.now, ballot.opens_at or request.now)
    called = replace(ballot, opens_at=opens_at, closes_at=rules.closing_of(ballot, opens_at))
    eligible = request.store.ballots.list_eligible(ballot.meeting_id)
    rules.check_may_open(called, eligible=len(eligible), now=request.now)
    if not request.store.ballots.call(
        ballot.id, opens_at=opens_at, closes_at=called.closes_at, now=request.now
    ):
        raise Refusal("ballot-called-already")
    request.store.jobs.schedule("ballot opening", str(ballot.id), opens_at)
    link = request.audit("ballot called", ballot=ballot.id)
    said = views.called(called, now=request.now)
    request.give_receipt(said, key=link)
    return said


def ask_to_discard(request: Request, callback: callbacks.AskToDiscard) -> Screen:
    return views.sure_to_discard(_preparing(request, callback.ballot_id))


def discard(request: Request, callback: callbacks.Discard) -> Screen:
    ballot = _preparing(request, callback.ballot_id)
    request.store.ballots.discard(ballot.id, request.now)
    return views.discarded(ballot)


def show_ballots(request: Request, _subject: int) -> Screen:
    """Show the first page of the ballot list, for example after a form is submitted twice."""
    return list_ballots(request, callbacks.OpenBallots(0))


def _prepared(request: Request, ballot: Ballot) -> Screen:
    eligible = request.store.ballots.count_eligible(ballot)
    meeting = _meeting(request, ballot)
    if meeting is None:
        return views.prepared(ballot, eligible, off=_days_off(request, ballot))
    items = request.store.meetings.list_agenda(meeting.id)
    return views.prepared_at(ballot, eligible, meeting, items)


def _days_off(request: Request, ballot: Ballot) -> tuple[date, ...]:
    if ballot.closes_at is None:
        return ()
    zone, opens = request.app.zone, ballot.opens_at or request.now
    return days_off(opens.astimezone(zone).date(), ballot.closes_at.astimezone(zone).date())


def _meeting(request: Request, ballot: Ballot) -> Meeting | None:
    return None if ballot.meeting_id is None else request.store.meetings.get(ballot.meeting_id)


def _preparing(request: Request, ballot_id: int) -> Ballot:
    return rules.check_is_prepared(request.store.ballots.find(ballot_id))


def submit_reason(request: Request, draft: Draft) -> Screen:
    """Save for the minutes why a late agenda item is voted on, then put it to the vote."""
    ballot = _preparing_additions(request, draft.subject)
    if ballot.meeting_id is None:
        raise Refusal("ballot-meeting-over")
    item = item_without_reason(ballot.item, request.store.meetings.list_agenda(ballot.meeting_id))
    if item is not None:
        request.store.preparation.record_reason(item.id, draft.answers["text"])
        request.audit("late item admitted", meeting=ballot.meeting_id, item=item.number)
    return put_to_vote(request, callbacks.PutToVote(ballot.id, ballot.meeting_id))


def show_ballot(request: Request, ballot_id: int) -> Screen:
    """Show the same screen as `manage_ballot`."""
    return open_prepared(request, callbacks.OpenPrepared(ballot_id))


def _preparing_additions(request: Request, ballot_id: int) -> Ballot:
    return check_is_prepared(request.store.ballots.find(ballot_id))


def choose_item_motions(request: Request, callback: callbacks.Move) -> Screen:
    """Ask which agenda item a motion belongs to; open the form if there is only one."""
    meeting = request.store.meetings.get(callback.meeting_id)
    check_may_put(meeting)
    items = request.store.meetings.list_agenda(meeting.id)
    if len(items) == 1:
        return _ask(request, Place(meeting.id, items[0].number))
    return views.which_item_motions(meeting, items)


def ask_for_words(request: Request, callback: callbacks.MoveAt) -> Screen:
    """Ask for the text of a motion raised under an agenda item."""
    return _ask(request, Place(callback.meeting_id, callback.item))


def _ask(request: Request, place: Place) -> Screen:
    _check_place(request, place.number)
    return open_form(request, MOTION, subject=place.number)


def _check_place(request: Request, number: int) -> Item:
    """Return the agenda item; refuse if it is gone or the meeting is not in progress."""
    place = Place.of_number(number)
    check_may_put(request.store.meetings.find(place.meeting_id))
    agenda = request.store.meetings.list_agenda(place.meeting_id)
    item = next((item for item in agenda if item.number == place.item), None)
    if item is None:
        raise Refusal("ballot-meeting-changed")
    return item


def submit_motion(request: Request, draft: Draft) -> Screen:
    """Save a motion as an unpublished simple-majority ballot and show its preview."""
    item, place = _check_place(request, draft.subject), Place.of_number(draft.subject)
    taken = {ballot.title for ballot in request.store.ballots.list_of_meeting(place.meeting_id)}
    ballot = Ballot(
        id=0,
        number=0,
        title=title_of(item.title, taken),
        question=draft.answers["text"],
        kind=Kind.FOR_AGAINST,
        options=(),
        terms=TERMS["ordinary"],
        opens_at=None,
        closes_at=None,
        may_change=MAY_CHANGE,
        meeting_id=place.meeting_id,
        item=place.item,
    )
    id_ = request.store.ballots.prepare(ballot, by=request.actor.ref)
    return open_prepared(request, callbacks.OpenPrepared(id_ or 0))


FEATURE = Feature(
    routes=(
        Route(callbacks.Prepare, prepare, _MAY, has_side_effects=True),
        Route(callbacks.OpenPrepared, open_prepared, _MAY),
        Route(callbacks.CallBallot, call_ballot, _MAY, refresh=open_prepared),
        Route(callbacks.PutToVote, put_to_vote, _MAY, refresh=open_prepared),
        Route(callbacks.PutWithoutQuorum, put_without_quorum, _MAY, refresh=open_prepared),
        Route(callbacks.ChangePrepared, change_prepared, _MAY, refresh=open_prepared),
        Route(callbacks.AskToDiscard, ask_to_discard, _MAY, refresh=open_prepared),
        Route(callbacks.Discard, discard, _MAY, refresh=open_prepared),
        Route(callbacks.Move, choose_item_motions, _MAY, has_side_effects=True),
        Route(callbacks.MoveAt, ask_for_words, _MAY, refresh=choose_item_motions),
    ),
    forms=(
        FormRoute(
            BALLOT,
            _MAY,
            submit_ballot,
            show_ballots,
            {"ballot_opens": choose_item},
            precondition=_preparing,
        ),
        FormRoute(
            REASON,
            Permission.CALL_BALLOTS,
            submit_reason,
            show_ballot,
            precondition=_preparing_additions,
        ),
        FormRoute(MOTION, _MAY, submit_motion, show_ballots, precondition=_check_place),
    ),
    jobs={"ballot opening": open_ballot, MEETING_IS_OVER: release},
    before_send={
        "ballot opened": is_taking_votes,
        "ballot not opened": is_being_prepared,
        "ballot released": is_being_prepared,
    },
)
