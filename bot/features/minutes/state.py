"""Where a meeting's minutes stand: what keeps them from being issued or signed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime

from bot.features.assembly.models import Ballot, Meeting, MeetingStage, Seat, Verdict, filter_open
from bot.features.assembly.operations.ballots import list_counted
from bot.features.assembly.operations.roll import list_roll
from bot.features.minutes.content import compose, list_results
from bot.features.minutes.differences import list_differences
from bot.features.minutes.models import AwaitedScan, Content, Edition, Result, Topic
from bot.features.minutes.printed import find_basis, keep_printed
from bot.framework.request import Context
from bot.lib.refusal import Refusal, require_target

_UNDECIDED = {Verdict.NO_QUORUM, Verdict.RUN_OFF, Verdict.TIE}


@dataclass(frozen=True)
class MinutesState:
    """A meeting's latest minutes, beside its ballots as they now stand."""

    meeting: Meeting
    edition: Edition | None
    """The latest edition; None before the issue."""
    content: Content | None
    """What that edition says; None before the issue."""
    ballots: list[Ballot]
    """All the meeting's ballots, as they stand."""
    results: list[Result]
    """The results of the counted ballots, as they stand, without their voters."""
    has_scan: bool
    """Whether the edition has a scan. One whose download failed does not count."""
    awaited_scan: AwaitedScan | None = None
    differences: tuple[Topic, ...] = ()
    """What outdates the edition. Once it awaits no signature, only other results do."""
    has_next_round: bool = False
    """Whether a later round rests on a result that awaits these minutes."""

    @property
    def issued_content(self) -> Content:
        """`content`, for a caller that knows there is an `edition`."""
        return require_target(self.content)

    @property
    def open_ballot(self) -> Ballot | None:
        return next(iter(filter_open(self.ballots)), None)

    @property
    def is_all_final(self) -> bool:
        """Whether it has a final result, and none that awaits a signature."""
        is_waiting = any(ballot.awaits_signature for ballot in self.ballots)
        return not is_waiting and any(ballot.final_at for ballot in self.ballots)

    @property
    def has_decided_nothing(self) -> bool:
        """Whether it is an absentee vote that neither adopted nor rejected anything.

        Such a vote needs no minutes, and can still be cancelled: nothing in it is final.
        """
        meeting = self.meeting
        is_over = meeting.is_remote and meeting.closed_at and not meeting.cancel_reason
        is_signed = self.edition and self.edition.is_signed
        if not is_over or is_signed or any(ballot.final_at for ballot in self.ballots):
            return False
        if self.has_next_round:
            return False
        outcomes = [result.outcome for result in self.results if not result.ballot.cancel_reason]
        return all(outcome.verdict in _UNDECIDED and not outcome.winners for outcome in outcomes)

    @property
    def is_outdated(self) -> bool:
        return bool(self.differences)

    @property
    def is_current(self) -> bool:
        """Whether the edition still holds: it is not outdated, nor is the meeting cancelled."""
        return not self.is_outdated and not self.meeting.cancel_reason

    def is_news(self, new_content: Content) -> bool:
        """Return whether an edition with this content must go to everybody.

        The first one must, and so must one with other resolutions, results or attendance. So must
        one that gives unsigned minutes another chair, who could then make them final unseen.
        """
        if self.edition is None:
            return True
        if self.edition.awaits_signature and new_content.chair_id != self.issued_content.chair_id:
            return True
        return new_content.differs_in_substance(self.issued_content)

    def find_obstacle(self, now: datetime) -> Refusal | None:
        """Return why nobody can issue the minutes now, or None."""
        meeting = self.meeting
        if meeting.cancel_reason:
            return Refusal("record-is-cancelled")
        if meeting.is_remote and not meeting.closed_at:
            return Refusal("minutes-voting-runs")
        if meeting.stage(now) is MeetingStage.BEFORE:
            return Refusal("minutes-too-early")
        if ballot := self.open_ballot:
            return Refusal("minutes-ballot-is-open", question=ballot.question)
        for counted in list_counted(self.ballots):
            if counted.mismatches:
                return Refusal("ballot-differs-from-journal", number=str(counted.id))
        return None


def load_state(context: Context, meeting: Meeting) -> MinutesState:
    edition = context.store.minutes.find_latest(meeting.id)
    results = list_results(context, meeting)
    content = None
    has_scan = False
    awaited_scan = None
    differences: tuple[Topic, ...] = ()
    if edition:
        content = context.store.minutes.load_content(edition)
        awaited_scan = context.store.minutes.find_awaited_scan(edition)
        if edition.awaits_signature:
            differences = _compare(context, meeting, content, results)
        elif not content.has_same_results(results):
            differences = (Topic.RESULTS,)
        if edition.scan:
            has_scan = not context.store.files.has_any_failed(edition.scan.split())
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    waiting_ids = [
        ballot.id for ballot in ballots if meeting.is_remote and ballot.holds_up_next_round
    ]
    return MinutesState(
        meeting=meeting,
        edition=edition,
        content=content,
        ballots=ballots,
        has_next_round=any(map(context.store.ballots.find_next_round, waiting_ids)),
        results=results,
        has_scan=has_scan,
        awaited_scan=awaited_scan,
        differences=differences,
    )


def find_differences(context: Context, meeting: Meeting) -> tuple[Topic, ...]:
    """Return the topics on which the records differ from the latest edition, signed or not."""
    content = context.store.minutes.load_content(context.store.minutes.get_latest(meeting.id))
    return _compare(context, meeting, content, list_results(context, meeting))


def _compare(
    context: Context, meeting: Meeting, issued: Content, results: list[Result]
) -> tuple[Topic, ...]:
    seats = list_roll(context, meeting)
    if meeting.is_remote:  # the results cover who voted, so only their credentials are read anew
        seats = _list_issued_seats(issued)
    current = compose(context, meeting, issued, results=results, seats=seats)
    if find_basis(context, meeting.id, issued):
        current = keep_printed(context, meeting.id, current, issued)
    topics = list_differences(context, issued, current)
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    if filter_open(ballots) and Topic.RESULTS not in topics:
        topics += (Topic.RESULTS,)  # no edition is issued while a ballot is open
    return topics


def _list_issued_seats(issued: Content) -> list[Seat]:
    seats = []
    for each in issued.attendance:
        seat = Seat(each.organisation_id, each.name, each.votes, is_present=each.took_part)
        if each.attendee:
            seat = replace(seat, attendee_id=each.attendee.person_id)
        seats.append(seat)
    return seats


def needs_signature(context: Context, state: MinutesState, content: Content) -> bool:
    """Return whether an edition with this content would have to be signed.

    Only that of an absentee vote need not, while all its results were final at once, no edition
    has been signed, and the resolutions read as they did in the first edition.
    """
    if not (state.meeting.is_remote and state.is_all_final):
        return True
    editions = context.store.minutes.list_editions(state.meeting.id)
    if any(edition.is_signed for edition in editions):
        return True
    if not editions:
        return False
    first = context.store.minutes.load_content(editions[-1])
    return not content.has_same_resolutions(first)
