"""An organiser gives a ballot without a quorum more time once, or puts one again as it was."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, timedelta

from bot.ballots.calling.due_work import is_taking_votes
from bot.ballots.calling.handlers import open_prepared
from bot.ballots.card.rules import CLOSING_SECOND, Ballot
from bot.ballots.card.views import AskToExtend, OpenPrepared
from bot.ballots.extending import rules, views
from bot.ballots.reminders.due_work import set_reminders
from bot.ballots.voting.handlers import open_ballot
from bot.ballots.voting.views import OfBallot, OpenBallot
from bot.meetings.card.rules import MeetingStatus, by_person, names_of
from bot.refusal import Refusal
from bot.ui.access import Action
from bot.ui.feature import Feature, Route
from bot.ui.request import Request
from bot.ui.screen import Screen, Text
from bot.working_days import working_days_after


def ask_until_when(request: Request, press: AskToExtend) -> Screen:
    ballot = _extendable(request, press)
    days = {longer: _later(request, ballot, longer).date() for longer in rules.LONGER}
    return views.sure_to_extend(ballot, days)


def _extendable(request: Request, press: OfBallot) -> Ballot:
    ballot = request.store.ballots.get(press.ballot_id)
    rules.check_may_extend(ballot, request.now)
    return ballot


def _later(request: Request, ballot: Ballot, days: int) -> datetime:
    """Return the same hour so many working days after the closing."""
    closes = (ballot.closes_at or request.now).astimezone(request.house.zone)
    return _at_hour_of(closes, working_days_after(closes.date(), days))


def _at_hour_of(moment: datetime, day: date) -> datetime:
    return datetime.combine(day, moment.time(), moment.tzinfo)


def extend(request: Request, press: views.Extend) -> Screen:
    """Let the ballot close later, and tell its voters; those without a vote can vote there."""
    ballot = _extendable(request, press)
    if press.days not in rules.LONGER:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    closes = _later(request, ballot, press.days)
    if not request.store.ballots.extend(ballot.id, closes):
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    longer = request.store.ballots.get(ballot.id)
    request.store.due_work.schedule("ballot closing", str(ballot.id), closes + CLOSING_SECOND)
    set_reminders(request, longer)
    link = request.enter("ballot extended", ballot=ballot.id, until=closes.isoformat())
    _tell_voters(request, longer)
    return request.give_receipt(views.extension_done(longer), about=link)


def _tell_voters(request: Request, ballot: Ballot) -> None:
    store, about = request.store.ballots, f"{ballot.id}:{ballot.number}"
    silent = by_person(store.list_silent_voters(ballot.id))
    names = {person.person_id: names_of(seats) for person, seats in silent.items()}
    for person in by_person(store.list_voters(ballot.id)):
        said = views.extended(ballot, names.get(person.person_id, {}))
        request.tell(person, said, kind="ballot extended", about=about)


def repeat(request: Request, press: views.Repeat) -> Screen:
    """Prepare the ballot once more; a second press finds the one that the first prepared."""
    ballot = request.store.ballots.get(press.ballot_id)
    rules.check_may_repeat(ballot)
    found = request.store.ballots.find_repeat(ballot.id)
    if found is not None:
        show = open_ballot if found.called_at else open_prepared
        return show(request, OpenBallot(found.id))
    placed, title = _placed(request, ballot), _title_again(request, ballot)
    again = replace(placed, title=title, opens_at=None, run_off_of=None, repeats=ballot.id)
    id_ = request.store.ballots.prepare(again, by=request.actor.ref)
    request.enter("ballot repeated", ballot=id_ or 0, repeats=ballot.id)
    return open_prepared(request, OpenPrepared(id_ or 0))


def _title_again(request: Request, ballot: Ballot) -> str:
    """Return a title that tells the repeated ballot from all earlier ones, wherever it stands."""
    first, times = ballot, 1
    while first.repeats is not None:
        first, times = request.store.ballots.get(first.repeats), times + 1
    return request.house.plain(Text.of("ballot-again", title=first.title, times=times))


def _placed(request: Request, ballot: Ballot) -> Ballot:
    """Return it at its meeting as long as that goes on, else with as many days as it had."""
    meeting = request.store.meetings.find(ballot.meeting_id or 0)
    if meeting is not None and meeting.status is MeetingStatus.REGISTRATION:
        return replace(ballot, closes_at=None)
    alone = replace(ballot, meeting_id=None, item=0, minutes=0)
    first = ballot.first_closes_at or ballot.closes_at
    if ballot.meeting_id is not None or first is None or ballot.opens_at is None:
        return replace(alone, closes_at=None)
    closes = first.astimezone(request.house.zone)
    days = max(timedelta(days=1), first - ballot.opens_at)
    eve = (request.local_now + days).date() - timedelta(days=1)
    return replace(alone, closes_at=_at_hour_of(closes, working_days_after(eve, 1)))


_MAY = Action.CALL_BALLOTS
FEATURE = Feature(
    routes=(
        Route(AskToExtend, ask_until_when, _MAY, fresh=open_prepared),
        Route(views.Extend, extend, _MAY, fresh=open_prepared),
        Route(views.Repeat, repeat, _MAY, fresh=open_prepared),
    ),
    before_send={"ballot extended": is_taking_votes},
)
