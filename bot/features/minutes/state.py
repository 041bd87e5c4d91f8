"""Where a meeting's minutes stand: what keeps them from being issued or signed."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.features.assembly.models import Ballot, Meeting, MeetingStage, Verdict
from bot.features.minutes.content import collect, list_results
from bot.features.minutes.models import FORMAT, AwaitedScan, Content, Edition, Result
from bot.framework.request import Context
from bot.lib.refusal import Refusal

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
    has_other_words: bool = False
    """Whether the edition awaits a signature, and a new one would have other words or people."""
    has_next_round: bool = False
    """Whether a later round rests on a result that awaits these minutes."""

    @property
    def open_ballot(self) -> Ballot | None:
        for ballot in self.ballots:
            if ballot.is_open:
                return ballot
        return None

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
        """Whether a result or an unsigned resolution was changed or added after the issue."""
        if self.has_other_words:
            return True
        return self.content is not None and not self.content.has_same_results(self.results)

    @property
    def is_current(self) -> bool:
        """Whether the edition still holds: it is not outdated, nor is the meeting cancelled."""
        return not self.is_outdated and not self.meeting.cancel_reason

    def is_news(self, new_content: Content) -> bool:
        """Return whether an edition with this content must go to everybody.

        The first one must, and so must one with other resolutions, results or attendance. So must
        one that gives unsigned minutes another chair, who could then make them final unseen.
        """
        if self.edition is None or self.content is None:
            return True
        if self.edition.awaits_signature and new_content.chair_id != self.content.chair_id:
            return True
        return new_content.differs_in_substance(self.content)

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
        return None


def load_state(context: Context, meeting: Meeting) -> MinutesState:
    edition = context.store.minutes.find_latest(meeting.id)
    results = list_results(context, meeting)
    content = None
    has_scan = False
    awaited_scan = None
    has_other_words = False
    if edition:
        content = context.store.minutes.load_content(edition)
        awaited_scan = context.store.minutes.find_awaited_scan(edition)
        if edition.awaits_signature:
            has_same_corrections = content.has_same_corrections(results)
            has_other_words = not has_same_corrections or _has_other_typed(
                context, meeting, content
            )
            has_other_words |= _has_other_attendance(context, meeting, content)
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
        has_other_words=has_other_words,
    )


def has_true_minutes(context: Context, meeting: Meeting) -> bool:
    """Return whether its latest minutes, signed or not, have its present results and attendance."""
    if context.store.minutes.find_latest(meeting.id) is None:
        return False
    state = load_state(context, meeting)
    if state.content is None or state.is_outdated or state.open_ballot:
        return False
    return not _has_other_attendance(context, meeting, state.content)


def find_differences(context: Context, meeting: Meeting) -> set[object]:
    """Return the guests, attendees and items that only the latest edition or only the records have.

    By themselves they keep no edition from being signed: a person may just have been renamed.
    """
    edition = context.store.minutes.find_latest(meeting.id)
    if edition is None:
        return set()
    issued = context.store.minutes.load_content(edition)
    return _names_and_notes(issued) ^ _names_and_notes(collect(context, meeting, issued))


def _names_and_notes(content: Content) -> set[object]:
    attendees = [(each.name, each.attendee, each.is_online) for each in content.attendance]
    items = [section.item for section in content.sections]
    return {*content.guests, *attendees, *items}


def _has_other_attendance(context: Context, meeting: Meeting, content: Content) -> bool:
    if meeting.is_remote:
        return False
    seats = context.store.seats.list_for(meeting.id)
    minuted = {each.organisation_id: each.has_left for each in content.attending}
    return minuted != {seat.organisation_id: seat.has_left for seat in seats if seat.is_present}


def _has_other_typed(context: Context, meeting: Meeting, content: Content) -> bool:
    """Return whether an edit of the notes or the attendance has changed the typed resolutions."""
    if meeting.is_remote or content.format < FORMAT:
        return False
    items = context.store.agenda.list_for(meeting.id)
    if not (content.typed_texts or any(item.decided for item in items)):
        return False
    return collect(context, meeting, content).typed_texts != content.typed_texts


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
