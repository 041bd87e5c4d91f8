"""The job that closes and counts a ballot, and the list of recent decisions."""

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
from bot.ui.request import CLOCK, JobContext, Recipient
from bot.ui.screen import Screen, Text
from bot.working_days import days_off


def close_ballot(job: JobContext) -> None:
    """Close the ballot whose id is `job.key` if its deadline has passed, and count it.

    Saves the verdict, registers the decision or schedules a run-off, and notifies all organisers
    and representatives. A manually closed ballot is only counted. Safe to run late or twice.
    """
    ballot = job.store.ballots.find(int(job.key))
    if ballot is None or not ballot.is_opened or ballot.verdict:
        return
    if ballot.closed_at is None:
        if ballot.closes_at is None or job.now < ballot.closes_at + CLOSING_SECOND:
            return
        job.store.ballots.close(ballot.id, at=ballot.closes_at)
        ballot = replace(ballot, closed_at=ballot.closes_at)
    _count(job, ballot)


def _count(job: JobContext, ballot: Ballot) -> None:
    came = job.store.ballots.get_outcome(ballot)
    if not job.store.ballots.settle(ballot.id, came.verdict, took_part=came.took_part):
        return
    job.audit("ballot counted", ballot=ballot.id, verdict=came.verdict)
    decision = _registered(job, ballot, came)
    said = views.result(ballot, came, decision, _run_off(job, ballot, came))
    organisers = job.store.organisers.list_all()
    is_on = job.store.meetings.is_on(ballot.meeting_id)
    _tell(job, ballot, organisers, with_next(said, ballot, came.verdict, is_meeting_on=is_on))
    _tell(job, ballot, job.store.ballots.list_members(), said)


def _tell(job: JobContext, ballot: Ballot, people: Iterable[Recipient], said: Screen) -> None:
    """Send the result, with a dissent button for those who opposed an adopted decision."""
    decision = job.store.decisions.find_of(ballot.id)
    objectors = by_person(job.store.dissents.list_objectors(ballot.id)) if decision else {}
    names = {person.person_id: names_of(seats) for person, seats in objectors.items()}
    for person in people:
        shown = with_way(said, ballot, names.get(person.person_id, {}))
        job.notify(person, shown, kind="ballot result", key=str(ballot.id))


def _registered(job: JobContext, ballot: Ballot, came: Outcome) -> Decision | None:
    if came.verdict is not Verdict.ADOPTED:
        return None
    winner = next((o for o in ballot.options if o.key == came.winner), None)
    closed = (ballot.closed_at or job.now).astimezone(job.app.zone)
    decision = job.store.decisions.record(ballot, winner, on=closed.date())
    if decision:
        year, number = decision.year, decision.number
        job.audit("decision adopted", ballot=ballot.id, year=year, number=number)
    return decision


def _run_off(job: JobContext, ballot: Ballot, came: Outcome) -> Ballot | None:
    """Create and publish a run-off if the verdict requires one.

    It has no meeting, because that of the first round will be over.
    """
    if came.verdict is not Verdict.RUN_OFF:
        return None
    opens, closes = run_off_times(job.local_now, days_off)
    second = replace(
        ballot,
        title=job.app.plain(Text.of("ballot-second-round", title=ballot.title)),
        options=run_off_options(ballot, came.leaders),
        opens_at=opens,
        closes_at=closes,
        run_off_of=ballot.id,
        meeting_id=None,
        item=0,
        minutes=0,
    )
    id_ = job.store.ballots.prepare(second, by=CLOCK)
    if id_ is None or not job.store.ballots.call(id_, opens_at=opens, now=job.now):
        return None
    job.store.jobs.schedule("ballot opening", str(id_), opens)
    job.audit("ballot called", ballot=id_, run_off_of=ballot.id)
    return second
