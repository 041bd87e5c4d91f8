"""The meetings and absentee votes with their final decisions, as the dossier reports them.

The register says which decisions there are, so a result that awaits a signature is not among them.
The minutes add their number and the turnout. `decision_table` lays the result out.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from bot.features.assembly.counting.models import VoteTotals
from bot.features.assembly.counting.rules import count_totals
from bot.features.assembly.models import Decision, Dissent, LegalForce, Outcome
from bot.features.minutes.files import IssuedMinutes
from bot.framework.request import Context


@dataclass(frozen=True)
class ReportedDecision:
    decision: Decision
    totals: VoteTotals | None
    """The sums of its ballot's box; None if it was typed."""
    dissents: Sequence[Dissent]
    """As they stand now, whether or not its minutes have them."""
    repeal: Decision | None
    """The later decision that repealed it."""

    @cached_property
    def outcome(self) -> Outcome | None:
        """The count of its ballot, made when the paper is written; None if it was typed."""
        if self.decision.ballot is None or self.totals is None:
            return None
        return count_totals(self.decision.ballot, self.totals)


@dataclass(frozen=True, kw_only=True)
class ReportedMeeting:
    """A meeting or an absentee vote."""

    body_id: int
    body: str | None
    """The name of the body; None for the general assembly."""
    day: date
    is_remote: bool
    minutes: IssuedMinutes | None
    """None for an absentee vote that has final decisions, while its minutes await a signature."""
    decisions: Sequence[ReportedDecision]
    """In the order of its minutes."""
    present_force: LegalForce = LegalForce.ADVISORY
    """The legal force that the body's rules now give to its decisions."""

    def find_earlier_force(self, decision: Decision) -> LegalForce | None:
        """Return the force with which a decision was taken, if the rules have changed since."""
        force = self.present_force
        if decision.ballot:
            force = decision.ballot.terms.legal_force
        elif self.minutes:
            force = self.minutes.content.legal_force
        return None if force is self.present_force else force

    @property
    def lacked_quorum(self) -> bool:
        if self.decisions or self.minutes is None:
            return False
        return not self.minutes.content.has_quorum

    @property
    def has_unregistered_resolutions(self) -> bool:
        """Whether minutes in format 1 print typed resolutions, which are no decisions."""
        if self.minutes is None or self.minutes.content.has_clauses:
            return False
        return any(section.item.decided for section in self.minutes.content.sections)


@dataclass(frozen=True)
class Proceedings:
    """What the bodies did. Nothing in it uses the store."""

    meetings: Sequence[ReportedMeeting]
    """The earliest first, including those that decided nothing."""
    unsigned_count: int
    """How many more were held, but are left out until their minutes are signed."""

    @property
    def meeting_count(self) -> int:
        """How many meetings were held, in a hall or online."""
        return len(self.meetings) - self.absentee_vote_count

    @property
    def absentee_vote_count(self) -> int:
        return sum(meeting.is_remote for meeting in self.meetings)

    @property
    def decision_count(self) -> int:
        """How many decisions became final, including those that have been repealed since."""
        return sum(len(meeting.decisions) for meeting in self.meetings)


def load_proceedings(
    context: Context,
    all_decisions: Sequence[Decision],
    valid_minutes: Sequence[IssuedMinutes],
) -> Proceedings:
    """Read the meetings and decisions with a fixed number of statements.

    Args:
        all_decisions: The whole register, as `store.decisions.list_all` returns it.
        valid_minutes: All that `list_valid_minutes` returns.
    """
    decisions_by_meeting = _load_decisions(context, all_decisions)
    forces = {body.id: body.terms.legal_force for body in context.store.bodies.list_all()}
    meetings = {}
    for issued in valid_minutes:
        meetings[issued.edition.meeting_id] = ReportedMeeting(
            body_id=issued.edition.body_id,
            body=issued.content.body,
            day=issued.content.day,
            is_remote=issued.content.is_remote,
            minutes=issued,
            decisions=decisions_by_meeting.get(issued.edition.meeting_id, ()),
            present_force=forces[issued.edition.body_id],
        )
    for meeting_id, decisions in decisions_by_meeting.items():
        if meeting_id not in meetings:
            first = decisions[0].decision
            meetings[meeting_id] = ReportedMeeting(
                body_id=first.body_id,
                body=first.body,
                day=first.decided_on,
                is_remote=True,  # nothing else is final without a signature
                minutes=None,
                decisions=decisions,
                present_force=forces[first.body_id],
            )

    unfinished = context.store.minutes.list_unfinished_meetings()
    unsigned_count = sum(meeting.id not in meetings for meeting in unfinished)
    earliest_first = sorted(meetings.values(), key=lambda meeting: meeting.day)
    return Proceedings(earliest_first, unsigned_count)


def _load_decisions(
    context: Context, all_decisions: Sequence[Decision]
) -> dict[int, list[ReportedDecision]]:
    """Return the register by meeting id, each meeting's decisions in the order of their clauses."""
    store = context.store
    register = {decision.id: decision for decision in all_decisions}
    totals = store.votes.load_totals([each.ballot.id for each in register.values() if each.ballot])
    dissents = store.decisions.list_dissents(list(register))

    by_meeting = defaultdict(list)
    for decision in register.values():
        ballot_totals = None
        if decision.ballot:
            ballot_totals = totals[decision.ballot.id]
        repeal = None
        repeal_id = decision.repealed_by_id
        if repeal_id in register:
            repeal = register[repeal_id]
        reported = ReportedDecision(decision, ballot_totals, dissents.get(decision.id, ()), repeal)
        by_meeting[decision.meeting_id].append(reported)
    return dict(by_meeting)
