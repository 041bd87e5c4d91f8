"""A ballot in the hall with its voters: who is there, and what can still be entered for whom."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from zlib import crc32

from bot.features.assembly.counting.majorities import apply_body_terms, quorum_needed
from bot.features.assembly.models import (
    FOR,
    Ballot,
    BallotBox,
    Meeting,
    MeetingStage,
    RollEntry,
    VotingTerms,
)
from bot.features.assembly.operations.attendance import list_barred
from bot.features.assembly.operations.ballots import get_body_terms
from bot.features.assembly.operations.roll import build_roll
from bot.features.meetings.hall import rules
from bot.features.meetings.hall.selection import Selection, load_selection
from bot.framework.request import Request


@dataclass(frozen=True)
class Hall:
    """A ballot with those who vote in it."""

    meeting: Meeting
    stage: MeetingStage
    ballot: Ballot
    box: BallotBox
    """The roll and the votes; for a prepared ballot, the roll that it would open with."""
    quorum: int
    """How many organisations must take part."""
    terms: VotingTerms
    """For a prepared ballot, those that it would open with."""
    selection: Selection
    """The user's own."""
    barred_ids: frozenset[int]
    """The former members that are not in this ballot, and for which nothing can be entered now."""

    @property
    def present(self) -> list[RollEntry]:
        return self.box.present

    @property
    def has_quorum(self) -> bool:
        return len(self.present) >= max(self.quorum, 1)

    @property
    def has_too_few_votes(self) -> bool:
        """Whether fewer than a quorum have a vote so far, so that a count would be premature."""
        return len(self.box.votes) < self.quorum

    @property
    def may_be_unanimous(self) -> bool:
        """Whether one press can enter everybody who is present as for the motion."""
        return self.ballot.is_for_or_against and self.has_table

    @property
    def may_be_amended(self) -> bool:
        """Whether it is a prepared main motion whose words can be edited."""
        ballot = self.ballot
        is_main_motion = not (ballot.options or ballot.is_procedural or ballot.subject_kind)
        return is_main_motion and ballot.is_prepared and self.stage is not MeetingStage.BEFORE

    @property
    def has_table(self) -> bool:
        """Whether hands can be entered. With a quorum, the first one opens a prepared ballot."""
        may_open = self.has_quorum and self.stage is not MeetingStage.BEFORE
        return not self.ballot.is_secret and (bool(self.ballot.opened_at) or may_open)

    @property
    def takes_totals(self) -> bool:
        """Whether totals can be entered: of papers, or of hands while nobody has pressed a vote."""
        if self.ballot.is_on_paper:
            return bool(self.ballot.opened_at)
        return self.has_table and not self.ballot.is_pressed

    @property
    def hands(self) -> list[str]:
        """The choices that were entered, rather than pressed."""
        return [vote.choice for vote in self.box.votes.values() if not vote.source.is_pressed]

    @property
    def awaits_hands_for(self) -> bool:
        """Whether it is a motion put to a show of hands, in which some are still to be entered."""
        has_only_hands = bool(self.box.votes) and not self.ballot.is_pressed
        return self.ballot.is_for_or_against and has_only_hands and bool(self.list_others(FOR))

    def list_others(self, mark: str) -> list[RollEntry]:
        """Return those present who have no vote yet, or whose raised hands leave room for it."""
        others = []
        for entry in self.present:
            has_room = rules.has_room(self.ballot, self.get_choice(entry), mark)
            if has_room and not (self.has_pressed(entry) or self.is_silent(entry)):
                others.append(entry)
        return others

    @property
    def selected_ids(self) -> frozenset[int]:
        """The selection, without those who have since voted themselves or lost their vote."""
        return (self.selection.selected & self.box.voter_ids).difference(self.box.pressed_votes)

    def is_silent(self, entry: RollEntry) -> bool:
        """Return whether the user has marked it "Did not vote", and it still has no vote."""
        return entry.organisation_id in self.selection.silent and self.get_choice(entry) is None

    def checksum_marks(self, ids: Iterable[int]) -> frozenset[int]:
        """Return a number for each of these organisations, which changes with its mark."""
        present_ids = {entry.organisation_id for entry in self.present}
        checksums = set()
        for voter in ids:
            vote = self.box.votes.get(voter)
            mark = vote and (vote.source.is_pressed or vote.choice)
            checksums.add(crc32(f"{voter} {voter in present_ids} {mark}".encode()))
        return frozenset(checksums)

    def get_choice(self, entry: RollEntry) -> str | None:
        vote = self.box.votes.get(entry.organisation_id)
        return vote.choice if vote else None

    def has_pressed(self, entry: RollEntry) -> bool:
        return self.box.has_pressed(entry.organisation_id)


def load_hall(request: Request, meeting: Meeting, ballot: Ballot) -> Hall:
    if ballot.opened_at:
        box = request.store.votes.load_box(ballot)
        terms = ballot.terms
    else:
        box = BallotBox(tuple(build_roll(request, meeting, ballot)), {})
        terms = apply_body_terms(ballot, get_body_terms(request, ballot))
    quorum = quorum_needed(terms.quorum, len(box.voters))
    selection = load_selection(request, ballot)
    absent_ids = [entry.organisation_id for entry in box.voters if not entry.is_present]
    barred_ids = frozenset(list_barred(request, meeting, absent_ids))
    stage = meeting.stage(request.now)
    return Hall(meeting, stage, ballot, box, quorum, terms, selection, barred_ids)
