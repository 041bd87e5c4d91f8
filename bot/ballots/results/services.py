"""When a ballot is over: it is counted once, everybody is told, and a run-off is called."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.ballots.closing.views import with_next
from bot.ballots.counting.rules import Outcome, Verdict
from bot.ballots.dissents.views import with_way
from bot.ballots.overview.rules import CLOSING_SECOND, Ballot
from bot.ballots.results import views
from bot.ballots.results.rules import Decision, run_off_options, run_off_times
from bot.meetings.overview.rules import by_person, names_of
from bot.ui.request import CLOCK, Addressee, Due
from bot.ui.screen import Screen, Text
from bot.working_days import days_off


def close_ballot(due: Due) -> None:
    """Close a ballot at its time and tell the result; one closed by hand is only counted.

    Served late or twice this changes nothing: votes are judged by their time, and the verdict is
    kept once.
    """
    ballot = due.store.ballots.find(int(due.about))
    if ballot is None or not ballot.is_opened or ballot.verdict:
        return
    if ballot.closed_at is None:
        if ballot.closes_at is None or due.now < ballot.closes_at + CLOSING_SECOND:
            return
        due.store.ballots.close(ballot.id, at=ballot.closes_at)
        ballot = replace(ballot, closed_at=ballot.closes_at)
    _count(due, ballot)


def _count(due: Due, ballot: Ballot) -> None:
    """Keep the result with what follows from it, and tell everybody."""
    came = due.store.ballots.get_outcome(ballot)
    if not due.store.ballots.settle(ballot.id, came.verdict, took_part=came.took_part):
        return
    due.enter("ballot counted", ballot=ballot.id, verdict=came.verdict)
    decision = _registered(due, ballot, came)
    said = views.result(ballot, came, decision, _run_off(due, ballot, came))
    organisers = due.store.organisers.list_all()
    is_on = due.store.meetings.is_on(ballot.meeting_id)
    _tell(due, ballot, organisers, with_next(said, ballot, came.verdict, is_meeting_on=is_on))
    _tell(due, ballot, due.store.ballots.list_members(), said)


def _tell(due: Due, ballot: Ballot, people: Iterable[Addressee], said: Screen) -> None:
    """Tell a result; whoever voted against what was adopted may have an opinion recorded."""
    decision = due.store.decisions.find_of(ballot.id)
    objectors = by_person(due.store.dissents.list_objectors(ballot.id)) if decision else {}
    names = {person.person_id: names_of(seats) for person, seats in objectors.items()}
    for person in people:
        shown = with_way(said, ballot, names.get(person.person_id, {}))
        due.tell(person, shown, kind="ballot result", about=str(ballot.id))


def _registered(due: Due, ballot: Ballot, came: Outcome) -> Decision | None:
    if came.verdict is not Verdict.ADOPTED:
        return None
    winner = next((o for o in ballot.options if o.key == came.winner), None)
    closed = (ballot.closed_at or due.now).astimezone(due.house.zone)
    decision = due.store.decisions.record(ballot, winner, on=closed.date())
    if decision:
        year, number = decision.year, decision.number
        due.enter("decision adopted", ballot=ballot.id, year=year, number=number)
    return decision


def _run_off(due: Due, ballot: Ballot, came: Outcome) -> Ballot | None:
    """Call the run-off between the two leaders; it opens by itself.

    It belongs to no meeting: that of the first round will be over.
    """
    if came.verdict is not Verdict.RUN_OFF:
        return None
    opens, closes = run_off_times(due.local_now, days_off)
    second = replace(
        ballot,
        title=due.house.plain(Text.of("ballot-second-round", title=ballot.title)),
        options=run_off_options(ballot, came.leaders),
        opens_at=opens,
        closes_at=closes,
        run_off_of=ballot.id,
        meeting_id=None,
        item=0,
        minutes=0,
    )
    id_ = due.store.ballots.prepare(second, by=CLOCK)
    if id_ is None or not due.store.ballots.call(id_, opens_at=opens, now=due.now):
        return None
    due.store.due_work.schedule("ballot opening", str(id_), opens)
    due.enter("ballot called", ballot=id_, run_off_of=ballot.id)
    return second
