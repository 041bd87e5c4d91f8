"""The ballot model, and when it accepts votes."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.ballots.quorum_and_counting.majorities import VotingTerms
from bot.refusal import Refusal

CLOSING_GRACE = timedelta(seconds=1)
"""Votes cast during the second named by `closes_at` still count."""


OPENING_JOB = "ballot opening"
CLOSING_JOB = "ballot closing"


class BallotKind(StrEnum):
    """What voters are asked to do."""

    FOR_AGAINST = "for_against"
    SINGLE_CHOICE = "single_choice"
    MULTIPLE_CHOICE = "multiple_choice"
    """Mark up to `max_marks` options."""
    ELECTION = "election"
    """The same, where the options are candidates."""
    RANKED = "ranked"
    """Put any number of the options in order of preference."""


class Procedure(StrEnum):
    """How votes are cast and published."""

    OPEN = "open"
    """Published by name with the result."""
    SECRET = "secret"  # noqa: S105 - not a password
    """Cast in the bot and stored apart from the voters."""
    PAPER = "paper"
    """Secret, at a meeting; a teller enters only the totals."""
    POLL = "poll"
    """Informal, with live results by name. A poll has no number and adopts no decision."""


class Choice(StrEnum):
    """Votes on a motion. ABSTAIN is offered in every formal ballot."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


@dataclass(frozen=True)
class Option:
    """An option or a candidate."""

    key: str
    """The value of a single-choice vote: a number, or the id of a legal form in the guide."""
    title: str


@dataclass(frozen=True, kw_only=True)
class Ballot:
    """A question put to the organisations on a roll.

    A ballot starts unpublished, visible only to organisers. It is then published (`called_at`),
    opened (`roll_hash`), closed (`closed_at`), counted (`verdict`) and made final (`final_at`).
    """

    id: int = 0
    number: int = 0
    """The public number, assigned at the opening; 0 before."""
    title: str
    question: str
    kind: BallotKind = BallotKind.FOR_AGAINST
    options: tuple[Option, ...] = ()
    """Without the abstention; empty for a motion."""
    terms: VotingTerms
    opens_at: datetime | None = None
    """None until publication if no opening time was set."""
    closes_at: datetime | None = None
    """The deadline; None if the ballot closes manually or `minutes` is yet to be applied."""
    may_change: bool = True
    """Whether an organisation may change its vote."""
    closed_at: datetime | None = None
    meeting_id: int | None = None
    item: int = 0
    """The agenda item number; 0 without a meeting."""
    minutes: int = 0
    """How many minutes a ballot at a meeting stays open; 0 for no limit."""
    run_off_of: int | None = None
    """Id of the first round, if this is a run-off."""
    called_at: datetime | None = None
    """When the ballot was published; None while it is unpublished."""
    roll_hash: str = ""
    """The `definition_hash` taken at the opening; "" before."""
    eligible: int = 0
    """Size of the roll; 0 before the opening."""
    took_part: int = 0
    """How many organisations have voted; once counted, also those present without voting."""
    verdict: str = ""
    """A `Verdict` value; "" until the votes are counted."""
    first_closes_at: datetime | None = None
    """The original deadline, if the ballot was extended."""
    repeats: int | None = None
    """Id of the undecided ballot that this one repeats."""
    seats: int = 1
    """How many options win; 0 if they are only put in order."""
    max_marks: int = 1
    """How many options a voter may mark or rank."""
    procedure: Procedure = Procedure.OPEN
    may_close_early: bool = False
    """Whether its notice allows closing before the deadline once everyone has voted."""
    final_at: datetime | None = None
    """When the result took effect; None before the count and while it is provisional."""
    has_weaker_terms: bool = False
    """Whether it was published under weaker terms than the cluster's."""
    file_sha256: str | None = None
    """The hash of the file published with the final result."""
    stopped_at: datetime | None = None
    """When a mismatch with the journal was found; None again once the ballot is voided."""
    void_reason: str | None = None
    """A `VoidReason` value if the verdict is VOID."""
    subject_kind: str | None = None
    """The key in `Feature.ballot_subjects` of what the ballot decides in another domain."""
    subject_id: int | None = None
    is_recorded_alone: bool = False
    """Whether the result became final on staff entries that nobody confirmed."""

    @property
    def is_stopped(self) -> bool:
        return self.stopped_at is not None and not self.verdict

    @property
    def is_secret(self) -> bool:
        return self.procedure in {Procedure.SECRET, Procedure.PAPER}

    @property
    def remote_procedure(self) -> Procedure:
        """The procedure if the vote is held away from its meeting, where there is no ballot box."""
        return Procedure.SECRET if self.is_secret else self.procedure

    @property
    def is_on_paper(self) -> bool:
        return self.procedure is Procedure.PAPER

    @property
    def is_poll(self) -> bool:
        return self.procedure is Procedure.POLL

    @property
    def has_selection(self) -> bool:
        """Whether a vote lists several options; see `selected_keys` in `voting/rules.py`."""
        return self.kind not in {BallotKind.FOR_AGAINST, BallotKind.SINGLE_CHOICE}

    @property
    def needs_deadline(self) -> bool:
        """Whether it is formal and remote, so that nobody may choose the moment to close it."""
        return self.meeting_id is None and not self.is_poll

    @property
    def has_opened(self) -> bool:
        """Whether the roll is frozen and the number assigned; stays True after closing."""
        return self.roll_hash != ""

    @property
    def is_under_way(self) -> bool:
        """Whether the ballot is published and not yet counted."""
        return self.called_at is not None and not self.verdict

    @property
    def awaits_final_result(self) -> bool:
        """Whether the ballot is published and neither final nor void."""
        return self.called_at is not None and self.final_at is None

    @property
    def is_provisional(self) -> bool:
        """Whether the result is counted but waits for staff entries to be confirmed."""
        return self.verdict != "" and self.final_at is None and not self.is_poll

    @property
    def is_derived(self) -> bool:
        """Whether its question and options come from a subject or from an earlier round.

        A repeated motion is not derived: it has no options that lost, and may be reworded.
        """
        return bool(self.subject_kind or self.run_off_of or (self.repeats and self.options))

    @property
    def is_on_legal_form(self) -> bool:
        """Whether the options are the predefined legal forms, whose keys are not numbers."""
        return any(not option.key.isdigit() for option in self.options)

    @property
    def choices(self) -> tuple[str, ...]:
        """The keys of everything that can be voted for, including abstention, in button order."""
        if self.kind is BallotKind.FOR_AGAINST:
            return tuple(choice.value for choice in Choice)
        return (*(option.key for option in self.options), Choice.ABSTAIN.value)


def is_open_at(ballot: Ballot, now: datetime) -> bool:
    """Return whether `now` is within the voting period and the ballot is not closed.

    The period is `opens_at <= now < closes_at + CLOSING_GRACE`, even if the jobs run late.
    """
    return not (_is_before_opening(ballot, now) or _is_over(ballot, now))


def _is_before_opening(ballot: Ballot, now: datetime) -> bool:
    return ballot.opens_at is None or now < ballot.opens_at


def _is_over(ballot: Ballot, now: datetime) -> bool:
    is_late = ballot.closes_at is not None and now >= ballot.closes_at + CLOSING_GRACE
    return ballot.closed_at is not None or is_late


def check_is_open(ballot: Ballot, now: datetime) -> None:
    """Raise Refusal before the ballot's opening time and after its closing."""
    if _is_over(ballot, now):
        raise Refusal("ballot-closed", at=voting_end_time(ballot))
    if ballot.opens_at is None:
        raise Refusal("ballot-awaits-item")
    if _is_before_opening(ballot, now):
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)


def voting_end_time(ballot: Ballot) -> datetime | None:
    """Return the earlier of the deadline and the actual closing; None if it has neither."""
    return min((at for at in (ballot.closes_at, ballot.closed_at) if at), default=None)
