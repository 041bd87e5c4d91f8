"""The simulation with only one meeting, whose honest secretary keeps correcting herself.

Beside the model's recount, it checks the stored results themselves after every action.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial

from tests.support.simulation.actions import Proposal
from tests.support.simulation.counting import QUORUMS, Question
from tests.support.simulation.machine import OPTIONS, Simulation
from tests.support.simulation.model import ASSEMBLY, Ballot, Meeting, Papers
from tests.support.users import ORGANISER


class SpoiltRecordError(AssertionError):
    """The record is impossible, or has changed unseen."""


class HallSimulation(Simulation):
    def _list_moves(self) -> dict[Callable[[], None], int]:
        meetings = self.model.meetings
        if not meetings or (meetings[-1].list_ballots("final") and self.one_in(4)):
            return {self.begin: 1}
        meeting = meetings[-1]
        counted = meeting.list_ballots("counted")
        return {
            partial(self.hold_ballot, meeting): 8 if len(counted) < 4 else 0,
            partial(self.come_or_go, meeting): 12,
            partial(self.correct_count, counted): 10 if counted else 0,
            partial(self.correct_hall, meeting): 4 if counted else 0,
            partial(self.hold_next_round, counted): 8 if counted else 0,
            partial(self.call_off, counted): 2 if counted else 0,
            partial(self.work_on, [meeting]): 2 if self.checker.list_ways(meeting) else 0,
            partial(self.issue, meeting): 2,
            partial(self.sign, meeting): 6 if meeting.editions else 0,
        }

    def begin(self) -> None:
        self.do(self.actions.call_meeting, ORGANISER, ASSEMBLY, 1, chair=505, secretary=None)
        self.do(self.actions.check_in_everybody, ORGANISER, self.model.meetings[-1])

    def come_or_go(self, meeting: Meeting) -> None:
        organisation = self.pick(self.model.list_participants())
        presence = self.pick(["in_person", "in_person", "absent", "absent", "left", "all along"])
        if presence == "all along":
            self.do(self.actions.add_to_counts, ORGANISER, meeting, organisation)
        else:
            self.do(self.actions.set_presence, ORGANISER, meeting, organisation, presence)

    def hold_ballot(self, meeting: Meeting) -> None:
        proposal = Proposal(procedure=self.pick(["open", "open", "open", "paper"]))
        if self.one_in(2):
            proposal = self.make_election(Proposal(Question(OPTIONS, 2), proposal.procedure))
        self.do(self.actions.prepare_ballot, ORGANISER, meeting, proposal)
        self.vote_on_newest(meeting)

    def hold_next_round(self, counted: list[Ballot]) -> None:
        ballot = self.pick(counted)
        self.do(self.actions.add_next_round, ORGANISER, ballot)
        self.vote_on_newest(ballot.meeting)

    def vote_on_newest(self, meeting: Meeting) -> None:
        if not self.actions.was_accepted:
            return
        ballot = meeting.ballots[-1]
        self.do(self.actions.put_to_vote, ORGANISER, ballot)
        if ballot.procedure == "paper":
            self.correct_count([ballot])
            return
        for organisation in sorted(ballot.present):
            user = ORGANISER
            if self.one_in(8):
                user = min(ballot.roll[organisation])
            choice = self.pick_choice(ballot.question)
            self.do(self.actions.vote, user, ballot, organisation, choice, ballot.version)
        self.do(self.actions.close_ballot, ORGANISER, ballot)

    def correct_count(self, ballots: list[Ballot]) -> None:
        ballot = self.pick(ballots)
        if ballot.procedure == "paper":
            choices = tuple(self.pick_choice(ballot.question) for _ in ballot.present)
            self.do(self.actions.enter_papers, ORGANISER, ballot, Papers(len(choices), choices))
        else:
            mark = self.pick([*ballot.question.marks, "absent"])
            self.do(self.actions.enter_hand, ORGANISER, ballot, self.pick(ballot.roll), mark, True)

    def call_off(self, counted: list[Ballot]) -> None:
        self.do(self.actions.cancel_ballot, ORGANISER, self.pick(counted))

    def do(self, action: Callable[..., None], *args: object, **kwargs: object) -> None:
        before = self._read_verdicts()
        self.cluster.agreed_to.clear()
        try:
            super().do(action, *args, **kwargs)
        finally:  # a spoilt record says more than the model's disagreement
            after = self._read_verdicts()
            for ballot in self.model.ballots:
                if ballot.id not in after:
                    continue
                self._check_is_possible(ballot, after)
                if ballot not in args and before.get(ballot.id) not in {None, after[ballot.id]}:
                    self._check_was_shown(ballot)

    def _read_verdicts(self) -> dict[int, str]:
        query = "SELECT * FROM ballots WHERE verdict IS NOT NULL AND cancel_reason IS NULL"
        return {row["id"]: row["verdict"] for row in self.cluster.rows(query)}

    def _check_was_shown(self, ballot: Ballot) -> None:
        if not any(ballot.words in text and "→" in text for text in self.cluster.agreed_to):
            raise SpoiltRecordError(f"the verdict of {ballot.id} has changed unseen")

    def _check_is_possible(self, ballot: Ballot, verdicts: dict[int, str]) -> None:
        cluster = self.cluster
        [row] = cluster.rows("SELECT * FROM ballots WHERE id = ?", ballot.id)
        present = cluster.value(
            "SELECT sum(is_present) FROM ballot_rolls WHERE ballot_id = ? AND is_left_out = 0",
            ballot.id,
        )
        votes = cluster.value("SELECT count(*) FROM votes WHERE ballot_id = ?", ballot.id)
        if row["paper_count"]:
            votes = json.loads(row["paper_count"])["issued"]
        if votes > present:
            raise SpoiltRecordError(f"{ballot.id} has more votes than people")
        has_quorum = QUORUMS[ballot.rules.quorum](present, len(ballot.roll))
        if row["verdict"] == "adopted" and not has_quorum:
            raise SpoiltRecordError(f"{ballot.id} is adopted without a quorum")
        if row["previous_id"] and row["previous_id"] not in verdicts:
            raise SpoiltRecordError(f"the round before {ballot.id} is gone")
        later = ballot.next_round
        if later and later.id in verdicts:
            self.counters["later rounds"] += 1
            if cluster.count_winners(ballot.id) + later.question.seats > ballot.question.seats:
                raise SpoiltRecordError(f"the round after {ballot.id} fills a seat that is taken")
