"""A ballot: its question, options, procedure and stage."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from bot.features.assembly.models.agenda import Moment
from bot.features.assembly.models.bodies import VotingTerms

FOR = "for"
AGAINST = "against"
ABSTAIN = "abstain"
AGAINST_ALL = "against_all"
BUILT_IN_CHOICES = (FOR, AGAINST, ABSTAIN, AGAINST_ALL)
LEGAL_FORM_KEYS = (
    "association",
    "ano",
    "ooo",
    "nao",
    "fund",
    "economic_partnership",
    "existing_organisation",
    "other",
)
"""The option keys of the ready-made ballot on the legal form."""
WINNER_PLACE = "___"
"""Stands for the options that win, in the resolution of a choice."""


class BallotKind(StrEnum):
    MOTION = "motion"
    CHOICE = "choice"
    """Mark up to `max_marks` options."""
    RANKING = "ranking"
    """Put up to `max_marks` options in order of preference."""


class Procedure(StrEnum):
    """How the votes of a ballot are cast and published."""

    OPEN = "open"
    """Published by name with the result, unless only the totals of a show of hands are entered."""
    SECRET = "secret"  # noqa: S105 - not a password
    """Cast in the bot and stored apart from the voters."""
    PAPER = "paper"
    """Secret, in a hall; only the totals are entered."""


class Verdict(StrEnum):
    """What the count of a ballot has decided."""

    ADOPTED = "adopted"
    NOT_ADOPTED = "not_adopted"
    NO_QUORUM = "no_quorum"
    RUN_OFF = "run_off"
    """No option won, and two lead."""
    TIE = "tie"
    """Options are tied for a seat or for a place in the run-off."""
    ORDERED = "ordered"
    """The ballot has no seats and only puts its options in order."""


class BallotSubjectKind(StrEnum):
    """The core's values of `Ballot.subject_kind`. With both, `subject_id` is that of a body."""

    BODY = "body"
    """An election of the whole body, whose winners replace its members."""
    BY_ELECTION = "by_election"
    """An election whose winners are added to the members of the body."""


@dataclass(frozen=True)
class Bilingual:
    """Ready-made words that are stored with a ballot. Each reader sees their own language."""

    ru: str
    en: str

    @property
    def is_typed(self) -> bool:
        """Whether somebody has reworded them. Everybody then reads the same typed words."""
        return self.ru == self.en


@dataclass(frozen=True)
class Option:
    key: str
    """A number, or the id of what it stands for, such as an organisation or a legal form."""
    title: str
    hint: Bilingual | None = None
    """One line that stands beside the option and helps to choose."""
    resolution: Bilingual | None = None
    """What is resolved if this option wins."""

    @property
    def typed_resolution(self) -> str | None:
        """Its resolution, unless that is a ready-made one."""
        if self.resolution and self.resolution.is_typed:
            return self.resolution.ru
        return None


@dataclass(frozen=True)
class PaperCount:
    """Totals without names: what was found in the ballot box, or counted in a show of hands."""

    issued: int
    """How many papers were handed out. Whoever got one took part, even without casting it.

    In a show of hands it is the fewest voters who can give the totals, and all present took part.
    """
    invalid: int
    totals: Mapping[str, int]
    """Valid papers by choice. Marks are counted for each option separately."""


@dataclass(frozen=True, kw_only=True)
class Ballot:
    """A question under an agenda item: prepared, opened, closed and counted, and then final."""

    id: int = 0
    """Its id, which is also its public number."""
    meeting_id: int = 0
    agenda_item_id: int = 0
    question: str
    correction: str | None = None
    """An editorial correction, which stands beside words that can no longer change."""
    kind: BallotKind = BallotKind.MOTION
    options: tuple[Option, ...] = ()
    """Its options, without the built-in choices; empty for a motion."""
    elects_people: bool = False
    """Whether its options are people who stand for a post. It is counted as any other choice."""
    resolution: str | None = None
    """What a choice resolves, with WINNER_PLACE for the winners. An option's own comes first."""
    subject_resolution: Bilingual | None = None
    """The same for an election, in the product's own words. It is set when the ballot opens."""
    seats: int = 1
    """How many options win; 0 if they are only put in order."""
    max_marks: int = 1
    """How many options one vote may name."""
    procedure: Procedure = Procedure.OPEN
    terms: VotingTerms = VotingTerms()  # noqa: RUF009 - it is frozen
    """The rules by which it is counted.

    Until it opens, they hold only the majority that was asked for; see `apply_body_terms`.
    """
    is_procedural: bool = False
    """Whether it is an amendment or a point of procedure: minuted, but never registered."""
    left_out_ids: tuple[int, ...] = ()
    """Members that have no vote in this ballot."""
    left_out_reason: str | None = None
    previous_id: int | None = None
    """The round before this one."""
    subject_kind: str | None = None
    """What it decides outside the meeting; its `BallotSubject` applies the result."""
    subject_id: int | None = None
    milestone_id: int | None = None
    """The action item that its decision completes."""
    opened_at: datetime | None = None
    wording_version: int = 0
    """How many times its words or `is_procedural` have changed since it opened."""
    is_pressed: bool = False
    """Whether a representative has ever pressed a vote in it."""
    paper_count: PaperCount | None = None
    closed_at: datetime | None = None
    verdict: Verdict | None = None
    """The result of its count, set with `closed_at`. A recount can change it until it is final."""
    final_at: datetime | None = None
    file_sha256: str | None = None
    """The SHA-256 of its ballot file, once it is final."""
    cancel_reason: str | None = None
    decided_line_count: int = 0
    """How many lines its item had under "Decided" when it opened. Minutes print those first."""
    typed_moment: str | None = None
    """The encoded `Moment` of the typed resolution of which it was made, if any."""
    mismatches: str | None = field(default=None, compare=False)
    """The parts that differed from the journal at its last check, such as "result, votes".

    It is only for showing. Whatever makes a result final or corrects it checks afresh.
    """

    @property
    def words_and_stage(self) -> tuple[object, ...]:
        """What a press on it relies on. Its opening is left out: the first hand opens it."""
        options = [(option.title, option.typed_resolution) for option in self.options]
        rules = (str(self.kind), str(self.procedure), self.seats)
        return self.question, self.correction, options, self.resolution, rules, self.verdict is None

    @property
    def words_to_reuse(self) -> str:
        """What a new ballot or a further correction starts from. To show it, see `show_wording`."""
        return self.correction or self.question

    @property
    def is_open(self) -> bool:
        """Whether it is neither counted nor cancelled yet. Its deadline may have passed."""
        return bool(self.opened_at and not self.closed_at and not self.cancel_reason)

    @property
    def is_open_electronically(self) -> bool:
        """Whether it is open for pressed votes or entered hands, rather than for papers."""
        return self.is_open and not self.is_on_paper

    @property
    def has_earlier_hall(self) -> bool:
        """Whether it records the votes on a typed resolution, and keeps who was there for that."""
        return Moment.decode(self.typed_moment or "0").hall_ids is not None

    @property
    def is_prepared(self) -> bool:
        """Whether it is neither opened nor cancelled yet."""
        return not (self.opened_at or self.cancel_reason)

    @property
    def is_final_or_cancelled(self) -> bool:
        return bool(self.final_at or self.cancel_reason)

    @property
    def has_public_votes(self) -> bool:
        """Whether it is counted by name, so that each vote may be shown."""
        return bool(self.verdict) and self.names_voters

    @property
    def names_voters(self) -> bool:
        """Whether its count says who voted how."""
        return not (self.is_secret or self.paper_count)

    @property
    def has_hand_totals(self) -> bool:
        """Whether it is a show of hands of which only the totals were entered."""
        return bool(self.paper_count) and not self.is_on_paper

    @property
    def awaits_signature(self) -> bool:
        """Whether it is counted, but neither final nor cancelled."""
        return bool(self.verdict) and not self.is_final_or_cancelled

    @property
    def holds_up_next_round(self) -> bool:
        """Whether a later round awaits its signature. A repeat for lack of a quorum does not."""
        return self.awaits_signature and self.verdict is not Verdict.NO_QUORUM

    @property
    def is_secret(self) -> bool:
        return self.procedure is not Procedure.OPEN

    @property
    def is_on_paper(self) -> bool:
        return self.procedure is Procedure.PAPER

    @property
    def is_for_or_against(self) -> bool:
        """Whether it is a motion, or has a single candidate."""
        return len(self.options) <= 1

    @property
    def has_candidates(self) -> bool:
        """Whether it is worded as an election, of organisations or of people."""
        return self.is_election or self.elects_people

    @property
    def is_election(self) -> bool:
        """Whether it fills a body or adds to one. Its options are then organisations."""
        return self.subject_kind == BallotSubjectKind.BODY or self.is_by_election

    @property
    def is_by_election(self) -> bool:
        return self.subject_kind == BallotSubjectKind.BY_ELECTION

    @property
    def is_on_legal_form(self) -> bool:
        return any(option.key in LEGAL_FORM_KEYS for option in self.options)

    @property
    def has_option_resolutions(self) -> bool:
        return any(option.resolution for option in self.options)

    @property
    def has_selection(self) -> bool:
        """Whether the count puts the options in order, rather than looking for one winner."""
        if self.is_for_or_against:
            return False
        is_single_choice = self.kind is BallotKind.CHOICE and self.seats == self.max_marks == 1
        return not is_single_choice

    @property
    def has_several_marks(self) -> bool:
        """Whether one vote can add to several totals."""
        return self.has_selection and not self.is_ranked and self.max_marks > 1

    @property
    def is_ranked(self) -> bool:
        """Whether it is a ranking with more than one option."""
        return self.kind is BallotKind.RANKING and not self.is_for_or_against

    @property
    def option_keys(self) -> list[str]:
        return [option.key for option in self.options]

    def get_option(self, key: str) -> Option:
        return self.options[self.option_keys.index(key)]

    @property
    def built_in_choices(self) -> tuple[str, ...]:
        """The choices that it offers besides its options."""
        if self.is_for_or_against:
            return (FOR, AGAINST, ABSTAIN)
        if self.seats:
            return (AGAINST_ALL, ABSTAIN)
        return (ABSTAIN,)

    @property
    def keys(self) -> tuple[str, ...]:
        """The keys of everything that can be voted for, in the order of the buttons."""
        if self.is_for_or_against:
            return self.built_in_choices
        return (*self.option_keys, *self.built_in_choices)

    @property
    def option_titles(self) -> list[str]:
        return [option.title for option in self.options]


def filter_open(ballots: Iterable[Ballot]) -> list[Ballot]:
    return [ballot for ballot in ballots if ballot.is_open]


def filter_standing(ballots: Iterable[Ballot]) -> list[Ballot]:
    """Return those that have not been cancelled."""
    return [ballot for ballot in ballots if not ballot.cancel_reason]
