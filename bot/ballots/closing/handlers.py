"""Handlers that close, extend, repeat or withdraw a ballot, or cancel its opening."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.ballots import callbacks
from bot.ballots.closing import rules, views
from bot.ballots.manual_votes.rules import missing
from bot.ballots.opening.handlers import open_prepared
from bot.ballots.opening.rules import may_close_by_hand
from bot.ballots.opening.services import is_taking_votes
from bot.ballots.overview.rules import CLOSING_SECOND, Ballot, check_is_open
from bot.ballots.reminders.services import set_reminders
from bot.ballots.voting.handlers import open_ballot
from bot.meetings.overview.rules import MeetingStatus, by_person, names_of
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route, always_send
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.working_days import working_days_after

_MAY = Permission.CALL_BALLOTS


def ask_until_when(request: Request, callback: callbacks.AskToExtend) -> Screen:
    """Offer later closing dates for an open ballot that lacks a quorum."""
    ballot = _extendable(request, callback)
    days = {longer: _later(request, ballot, longer).date() for longer in rules.LONGER}
    return views.sure_to_extend(ballot, days)


def _extendable(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = request.store.ballots.get(callback.ballot_id)
    rules.check_may_extend(ballot, request.now)
    return ballot


def _later(request: Request, ballot: Ballot, days: int) -> datetime:
    closes = (ballot.closes_at or request.now).astimezone(request.app.zone)
    return _at_hour_of(closes, working_days_after(closes.date(), days))


def _at_hour_of(moment: datetime, day: date) -> datetime:
    return datetime.combine(day, moment.time(), moment.tzinfo)


def extend(request: Request, callback: callbacks.Extend) -> Screen:
    """Postpone the closing, reschedule the reminders and notify all voters.

    Raises:
        Refusal: If the ballot is not open, has a quorum or was already extended.
    """
    ballot = _extendable(request, callback)
    if callback.days not in rules.LONGER:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    closes = _later(request, ballot, callback.days)
    if not request.store.ballots.extend(ballot.id, closes):
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    longer = request.store.ballots.get(ballot.id)
    request.store.jobs.schedule("ballot closing", str(ballot.id), closes + CLOSING_SECOND)
    set_reminders(request, longer)
    link = request.audit("ballot extended", ballot=ballot.id, until=closes.isoformat())
    _tell_voters(request, longer)
    return request.give_receipt(views.extension_done(longer), key=link)


def _tell_voters(request: Request, ballot: Ballot) -> None:
    store, about = request.store.ballots, f"{ballot.id}:{ballot.number}"
    silent = by_person(store.list_silent_voters(ballot.id))
    names = {person.person_id: names_of(seats) for person, seats in silent.items()}
    for person in by_person(store.list_voters(ballot.id)):
        said = views.extended(ballot, names.get(person.person_id, {}))
        request.notify(person, said, kind="ballot extended", key=about)


def repeat(request: Request, callback: callbacks.Repeat) -> Screen:
    """Create and show an unpublished copy of a ballot that ended without a decision.

    If the ballot has already been repeated, the existing copy is shown.
    """
    ballot = request.store.ballots.get(callback.ballot_id)
    rules.check_may_repeat(ballot)
    found = request.store.ballots.find_repeat(ballot.id)
    if found is not None:
        show = open_ballot if found.called_at else open_prepared
        return show(request, callbacks.OpenBallot(found.id))
    placed, title = _placed(request, ballot), _title_again(request, ballot)
    again = replace(placed, title=title, opens_at=None, run_off_of=None, repeats=ballot.id)
    id_ = request.store.ballots.prepare(again, by=request.actor.ref)
    request.audit("ballot repeated", ballot=id_ or 0, repeats=ballot.id)
    return open_prepared(request, callbacks.OpenPrepared(id_ or 0))


def _title_again(request: Request, ballot: Ballot) -> str:
    """Return the original title with a suffix that distinguishes it from earlier repeats."""
    first, times = ballot, 1
    while first.repeats is not None:
        first, times = request.store.ballots.get(first.repeats), times + 1
    return request.app.plain(Text.of("ballot-again", title=first.title, times=times))


def _placed(request: Request, ballot: Ballot) -> Ballot:
    """Return a copy of the ballot with the meeting and closing time for its repeat.

    It stays at its meeting while that is in progress. A ballot held without a meeting gets its
    original duration, ending on a working day.
    """
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    if meeting is not None and meeting.status is MeetingStatus.REGISTRATION:
        return replace(ballot, closes_at=None)
    alone = replace(ballot, meeting_id=None, item=0, minutes=0)
    first = ballot.first_closes_at or ballot.closes_at
    if ballot.meeting_id is not None or first is None or ballot.opens_at is None:
        return replace(alone, closes_at=None)
    closes = first.astimezone(request.app.zone)
    days = max(timedelta(days=1), first - ballot.opens_at)
    eve = (request.local_now + days).date() - timedelta(days=1)
    return replace(alone, closes_at=_at_hour_of(closes, working_days_after(eve, 1)))


def ask_to_close(request: Request, callback: callbacks.AskToCloseBallot) -> Screen:
    ballot = _closable(request, callback)
    present = request.store.ballots.count_present(ballot)
    hands = request.store.ballots.list_hands(ballot.id)
    return views.sure_to_close(ballot, present, missing=len(missing(hands)))


def close_ballot(request: Request, callback: callbacks.CloseBallot) -> Screen:
    """Stop accepting votes now and schedule the job that counts them and sends the result."""
    ballot = _closable(request, callback)
    if not request.store.ballots.close(ballot.id, at=request.now):
        raise Refusal("ballot-closed", at=request.now)
    request.store.jobs.schedule("ballot closing", str(ballot.id), request.now)
    link = request.audit("ballot closed", ballot=ballot.id)
    return request.give_receipt(views.closed(ballot), key=link)


def call_off(request: Request, callback: callbacks.CallOff) -> Screen:
    """Unpublish a ballot that is scheduled to open; refuse if it has already opened."""
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not request.store.ballots.call_off(ballot.id):
        raise Refusal("ballot-not-ahead")
    request.store.jobs.drop("ballot opening", str(ballot.id), request.now)
    link = request.audit("ballot called off", ballot=ballot.id)
    return request.give_receipt(views.called_off(ballot), key=link)


def ask_to_take_back(request: Request, callback: callbacks.AskToTakeBack) -> Screen:
    return views.sure_to_take_back(_without_votes(request, callback))


def take_back(request: Request, callback: callbacks.TakeBack) -> Screen:
    """Unpublish a ballot that was opened by mistake and notify its voters.

    Its number is not reused, because people have already seen it.

    Raises:
        Refusal: If the ballot is not open or has a vote.
    """
    ballot = _without_votes(request, callback)
    voters = request.store.ballots.list_voters(ballot.id)
    if not request.store.ballots.take_back(ballot, by=request.actor.ref, now=request.now):
        raise Refusal("ballot-has-votes")
    link = request.audit("ballot taken back", ballot=ballot.id, number=ballot.number)
    for person in voters:
        request.notify(person, views.taken_back(ballot), kind="ballot taken back", key=link)
    return request.give_receipt(views.take_back_done(ballot), key=link)


def _without_votes(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = _open(request, callback)
    if ballot.took_part:
        raise Refusal("ballot-has-votes")
    return ballot


def _open(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = request.store.ballots.find(callback.ballot_id)
    if ballot is None or not ballot.is_opened:
        raise Refusal("ballot-discarded")
    check_is_open(ballot, request.now)
    return ballot


def _closable(request: Request, callback: callbacks.OfBallot) -> Ballot:
    ballot = _open(request, callback)
    if not may_close_by_hand(ballot):
        raise Refusal("ballot-closes-by-itself", at=ballot.closes_at)
    return ballot


FEATURE = Feature(
    routes=(
        Route(callbacks.AskToExtend, ask_until_when, _MAY, refresh=open_prepared),
        Route(callbacks.Extend, extend, _MAY, refresh=open_prepared),
        Route(callbacks.Repeat, repeat, _MAY, refresh=open_prepared),
        Route(callbacks.AskToCloseBallot, ask_to_close, _MAY, refresh=open_prepared),
        Route(callbacks.CloseBallot, close_ballot, _MAY, refresh=open_prepared),
        Route(callbacks.CallOff, call_off, _MAY, refresh=open_prepared),
        Route(callbacks.AskToTakeBack, ask_to_take_back, _MAY, refresh=open_prepared),
        Route(callbacks.TakeBack, take_back, _MAY, refresh=open_prepared),
    ),
    before_send={"ballot extended": is_taking_votes, "ballot taken back": always_send},
)
