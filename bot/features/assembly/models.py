"""Bodies, meetings, ballots and their results. All counts are of organisations."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from bot.lib.refusal import Refusal, refuse_if_cancelled

ASSEMBLY_ID = 1
"""The id of the general assembly, which is built in."""
CHECK_IN_LEAD = timedelta(hours=1)
"""How long before its start a meeting counts as running, so that people can check in."""
MEETING_START_KEY = "meeting_start"
"""The question about a meeting's start, under which its history has each move."""
MEETING_PLACE_KEY = "meeting_place"
"""The same for its place."""
OVERRUN = timedelta(hours=6)
"""How long after its announced end a meeting that nobody has finished counts as running."""
MAX_PAUSE = timedelta(hours=1)
"""After the announced end, a longer pause means that people have gone and she is writing up."""
CLOSING_GRACE = timedelta(seconds=1)
"""Votes cast during the second that a deadline names still count."""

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
UNDISCLOSED = "secret"
"""The placeholder that is stored with the voter of a secret ballot, instead of the choice."""

Ranking = tuple[tuple[str, ...], ...]
"""Groups of equally ranked option keys, best first."""
Pairwise = Mapping[tuple[str, str], int]
"""For each (option, rival), how many voters prefer the option to the rival."""


# Bodies


class QuorumRule(StrEnum):
    """The share of the roll that must take part."""

    GTE_HALF = "gte_half"
    """At least half: Civil Code of the Russian Federation, art. 181.2."""
    GT_HALF = "gt_half"
    """More than half: Federal Law 7-FZ, art. 29."""
    TWO_THIRDS = "two_thirds"
    """At least two thirds."""
    NONE = "none"


class Threshold(StrEnum):
    """The majority required, from the weakest to the strictest."""

    PLURALITY = "plurality"
    """More votes than any other choice."""
    MAJORITY = "majority"
    TWO_THIRDS = "two_thirds"
    THREE_QUARTERS = "three_quarters"
    UNANIMOUS = "unanimous"


class ThresholdBase(StrEnum):
    """What the threshold is a share of: those taking part (abstainers too), or the roll."""

    PARTICIPATING = "participating"
    ELIGIBLE = "eligible"


class LegalForce(StrEnum):
    ADVISORY = "advisory"
    FOUNDING_PREPARATORY = "founding_preparatory"
    STATUTORY = "statutory"


@dataclass(frozen=True)
class VotingTerms:
    """The rules by which votes become a decision.

    The defaults are those of the Civil Code of the Russian Federation, art. 181.2.
    """

    quorum: QuorumRule = QuorumRule.GTE_HALF
    threshold: Threshold = Threshold.MAJORITY
    base: ThresholdBase = ThresholdBase.PARTICIPATING
    legal_force: LegalForce = LegalForce.ADVISORY


@dataclass(frozen=True, kw_only=True)
class Body:
    """A list of organisations that meets and votes by its own rules."""

    id: int = 0
    name: str | None
    """Its name; None only for the general assembly, whose name is in the locales."""
    member_ids: tuple[int, ...] = ()
    """Its present members; empty for the general assembly, whose list is the register."""
    terms: VotingTerms = VotingTerms()
    has_chosen_force: bool = False
    """Whether staff have said what force its decisions have. Until then `terms` has the default."""
    notice_days: int = 14
    """How many calendar days ahead a meeting should be called."""
    min_ballot_days: int = 2
    """For how many working days a remote ballot must be open."""
    election_ids: Mapping[int, int] = field(default_factory=dict)
    """The ballot that seated each member, by organisation id. Staff added the other members."""
    cancel_reason: str | None = None
    """Why it was dissolved."""

    @property
    def is_assembly(self) -> bool:
        return self.id == ASSEMBLY_ID

    @property
    def is_electable(self) -> bool:
        return not (self.is_assembly or self.cancel_reason)

    def check_is_not_dissolved(self) -> None:
        if self.cancel_reason:
            raise Refusal("body-is-dissolved", name=self.name)


@dataclass(frozen=True)
class Member:
    """An organisation on a body's list."""

    organisation_id: int
    name: str
    votes: bool
    """Whether it has a vote. An observer in the general assembly has none."""


# Meetings


class MeetingFormat(StrEnum):
    """How people can attend a meeting."""

    HALL = "hall"
    ONLINE = "online"
    BOTH = "both"


class MeetingStage(StrEnum):
    """Where a meeting or an absentee vote stands at a given moment."""

    BEFORE = "before"
    RUNNING = "running"
    AFTER = "after"


@dataclass(frozen=True, kw_only=True)
class Meeting:
    """A meeting of one body, in a hall or online."""

    id: int = 0
    ref: str
    """A random reference, which is the UID of the calendar event."""
    body_id: int = ASSEMBLY_ID
    title: str
    starts_at: datetime
    ends_at: datetime
    format: MeetingFormat | None = None
    """None for an absentee vote, and for an old meeting that has neither a place nor a link."""
    place: str | None = None
    link: str | None = None
    """The URL for joining, with the words around it, such as a passcode. Only invitees need it."""
    files: str = ""
    """The references of its files, separated by spaces."""
    covering_text: str = ""
    """The words with which its notice opens; "" for the usual ones. Nobody votes on them."""
    reply_by: datetime | None = None
    """When RSVPs are due, at the start or before it; None for the usual deadline."""
    chair_id: int | None = None
    secretary_id: int | None = None
    current_item_id: int | None = None
    """The agenda item under discussion; None, or a deleted item, means the first."""
    called_at: datetime | None = None
    """When the notice was sent; None before that, and if it was recorded after the event."""
    closed_at: datetime | None = None
    """When its roll was fixed."""
    began_at: datetime | None = None
    """When it really began, if that is known. `starts_at` is the plan; see `operations.times`."""
    ended_at: datetime | None = None
    """When it really ended, if that is known."""
    last_business_at: datetime | None = None
    """When it last took a note, went on to an item, or opened or counted a ballot."""
    quorum: QuorumRule | None = None
    """The body's rule when its business began, or it was closed; None while the body's applies."""
    legal_force: LegalForce | None = None
    """The force of its decisions, which is fixed together with `quorum`."""
    roll_version: int | None = None
    """0 once its roll is fixed, and one more whenever newcomers are added; None before that."""
    minutes_body: str | None = None
    """The body's name in its minutes; None for the general assembly, and until they are issued."""
    cancel_reason: str | None = None

    @property
    def is_remote(self) -> bool:
        return False

    @property
    def lacks_place(self) -> bool:
        """Whether it has a hall, which has yet to be named."""
        return self.format in {MeetingFormat.HALL, MeetingFormat.BOTH} and not self.place

    @property
    def lacks_link(self) -> bool:
        """Whether it can be joined online, by a link that has yet to be given."""
        return self.format in {MeetingFormat.ONLINE, MeetingFormat.BOTH} and not self.link

    @property
    def held_at(self) -> datetime:
        """The moment whose day is the date of a hall meeting's minutes and decisions."""
        if self.began_at:
            return self.began_at
        return min(self.starts_at, self.closed_at or self.starts_at)

    @property
    def session_ends_at(self) -> datetime:
        """Until when people are taken to be in the hall, unless somebody finishes the meeting."""
        if self.last_business_at is None:
            return self.ends_at
        return max(self.ends_at, self.last_business_at) + MAX_PAUSE

    @property
    def is_finished(self) -> bool:
        """Whether it has been closed or cancelled."""
        return bool(self.closed_at or self.cancel_reason)

    def check_is_not_cancelled(self) -> None:
        refuse_if_cancelled(self)

    @property
    def officer_ids(self) -> list[int]:
        """The chair and the secretary, who run it together with staff.

        An absentee vote has none. Its `secretary_id` only says who sent it, and gives no rights.
        """
        if self.is_remote:
            return []
        return [person_id for person_id in (self.chair_id, self.secretary_id) if person_id]

    def stage(self, now: datetime) -> MeetingStage:
        """Return the stage at `now`.

        A meeting is RUNNING from the opening of check-in until it is closed or cancelled. If nobody
        closes it, it ends OVERRUN after its announced end.
        """
        if self.is_finished or now >= self.ends_at + OVERRUN:
            return MeetingStage.AFTER
        if now < self.starts_at - CHECK_IN_LEAD:
            return MeetingStage.BEFORE
        return MeetingStage.RUNNING

    @property
    def is_remote_or_cancelled(self) -> bool:
        return self.is_remote or bool(self.cancel_reason)


@dataclass(frozen=True, kw_only=True)
class AbsenteeVote(Meeting):
    """A meeting without a hall. Voting opens at `starts_at`, and `ends_at` is the deadline."""

    down_minutes: int = 0
    """For how long of its last day the bot, Telegram or a voter's only channel has been down."""
    is_extended: bool = False
    """Whether it has had its one more day because of that."""
    announced_result: str | None = None
    """A summary of the verdicts in the last result message.

    A recount is announced only if it changes this summary.
    """
    ballots: tuple[Ballot, ...] = ()
    """Its questions, if it was loaded as a record; `store.meetings` leaves them out."""

    @property
    def is_remote(self) -> bool:
        return True

    def stage(self, now: datetime) -> MeetingStage:
        """Return RUNNING from its notice until the deadline, even if the closing job is late."""
        if self.is_finished:
            return MeetingStage.AFTER
        if self.called_at is None:
            return MeetingStage.BEFORE
        if now < self.ends_at + CLOSING_GRACE:
            return MeetingStage.RUNNING
        return MeetingStage.AFTER


@dataclass(frozen=True)
class AgendaLine:
    """An item as it is typed, before it is saved."""

    title: str
    speaker: str | None = None
    duration_minutes: int | None = None


class Timing(StrEnum):
    """What is known of when a typed resolution was decided."""

    AS_TYPED = ""
    """Only when it was typed. The secretary may have been writing up something earlier."""
    ANSWERED = "after"
    """The secretary has said who was in the hall for it."""
    DRAFT = "draft"
    """It was typed before the meeting, and nothing shows yet when its item was taken up.

    Until then its leavers are whoever is marked as having left; see `follow_leavers`.
    """


@dataclass(frozen=True)
class Moment:
    """Who counts for a typed resolution: its roll, and who was in the hall (product rule 2)."""

    roll_version: int = 0
    """`Meeting.roll_version` when it was typed."""
    left_ids: frozenset[int] = frozenset()
    """The voters that had left. It is only used without `hall_ids`."""
    timing: Timing = Timing.AS_TYPED
    hall_ids: frozenset[int] | None = None
    """The voters that were marked as in the hall, or that the secretary says were there.

    None counts everybody who came: it is a draft, was typed before anybody was marked, or was
    stored without a hall.
    """
    added_ids: frozenset[int] = frozenset()
    """Those marked after the meeting. They count, but make no quorum until she confirms them."""

    @property
    def is_answered(self) -> bool:
        return self.timing is Timing.ANSWERED

    def select_hall(self, came_ids: Iterable[int]) -> frozenset[int]:
        """Return those of the organisations that came which were in the hall."""
        if self.hall_ids is None:
            return frozenset(came_ids) - self.left_ids
        return (self.hall_ids | self.added_ids).intersection(came_ids)

    def select_for_quorum(self, came_ids: Iterable[int]) -> frozenset[int]:
        return self.select_hall(came_ids) - self.added_ids

    def with_fixed_hall(self, came_ids: Iterable[int]) -> Moment:
        """Return it with the same hall, which later marks do not join by themselves."""
        if self.hall_ids is not None:
            return self
        return Moment(self.roll_version, hall_ids=self.select_hall(came_ids))

    def encode(self) -> str:
        """Return one word, such as "0", or "1:::=4,7:9" for 4 and 7 in the hall, and 9 added."""
        hall = "" if self.hall_ids is None else f"={_join_ids(self.hall_ids)}"
        left = _join_ids(self.left_ids)
        added = _join_ids(self.added_ids)
        return f"{self.roll_version}:{left}:{self.timing}:{hall}:{added}".rstrip(":")

    @classmethod
    def decode(cls, word: str) -> Moment:
        version, left, timing, hall, added, *_padding = f"{word}::::".split(":")
        hall_ids = _split_ids(hall.removeprefix("=")) if hall else None
        return cls(int(version), _split_ids(left), Timing(timing), hall_ids, _split_ids(added))


def _join_ids(ids: Iterable[int]) -> str:
    return ",".join(map(str, sorted(ids)))


def _split_ids(text: str) -> frozenset[int]:
    return frozenset(map(int, text.replace(",", " ").split()))


@dataclass(frozen=True, kw_only=True)
class AgendaItem:
    id: int = 0
    meeting_id: int = 0
    number: int
    """Its position on the agenda, from 1."""
    title: str
    speaker: str | None = None
    duration_minutes: int | None = None
    files: str = ""
    """The references of its files, separated by spaces."""
    is_late: bool = False
    """Whether it was added, or retitled in the agenda, after the notice was sent."""
    is_reached: bool = False
    """Whether the meeting has come to it. See also `was_considered`."""
    heard: str = ""
    spoke: str = ""
    """What the secretary has said to be speeches."""
    remarks: str = ""
    """The notes that she has put under no heading."""
    decided: str = ""
    """The resolutions that were typed without a ballot, as a rule one on each line."""
    roll_versions: str = ""
    """The encoded `Moment` of each of them, separated by spaces; "" if all are "0"."""

    @property
    def moments(self) -> list[Moment]:
        """`roll_versions`, decoded. For each resolution with its moment, see `list_typed`.

        If all are "0", there is one for each line under "Decided", which may be too many.
        """
        words = self.roll_versions.split() or ["0" for _line in self.decided.splitlines()]
        return list(map(Moment.decode, words))

    def with_moments(self, moments: Sequence[Moment]) -> AgendaItem:
        if all(moment == Moment() for moment in moments):
            return replace(self, roll_versions="")
        return replace(self, roll_versions=" ".join(moment.encode() for moment in moments))

    @property
    def has_notes(self) -> bool:
        return bool(self.heard or self.spoke or self.remarks or self.decided)

    def was_considered(self, *, has_outcome: bool) -> bool:
        """Return what the minutes and all screens say of it once the meeting is over.

        Args:
            has_outcome: Whether it has a counted ballot or an action item.
        """
        return self.is_reached or self.has_notes or has_outcome


@dataclass(frozen=True)
class Guest:
    """Somebody who is invited to one meeting."""

    person_id: int
    name: str
    email: str | None
    is_present: bool
    rsvp: Rsvp | None = None
    """Their own answer, which counts towards no quorum."""
    rsvp_at: datetime | None = None
    is_rsvp_entered: bool = False
    """Whether staff entered the answer."""


@dataclass(frozen=True)
class PossibleOfficer:
    """A person in the pickers of a meeting's chair and secretary."""

    id: int
    name: str
    organisation: str | None
    is_insider: bool
    """Whether they are listed for a participant, or are an organiser."""
    is_guest: bool
    """Whether they are a guest of any meeting."""


class Rsvp(StrEnum):
    COMING = "coming"
    ONLINE = "online"
    COLLEAGUE = "colleague"
    """Somebody else will come for the organisation."""
    NOT_COMING = "not_coming"


class Presence(StrEnum):
    IN_PERSON = "in_person"
    ONLINE = "online"
    PRESENT = "present"
    """Nobody has said in which of the two ways."""
    LEFT = "left"
    ABSENT = "absent"


@dataclass(frozen=True)
class Seat:
    """An invited organisation, with its RSVP and its attendance."""

    organisation_id: int
    name: str
    votes: bool
    rsvp: Rsvp | None = None
    rsvp_by: int | None = None
    """The id of the person who answered, or entered the answer."""
    is_present: bool = False
    """Whether it came, even if it has left since."""
    is_online: bool | None = None
    """None while it is absent, or if the meeting has both ways and nobody has said which."""
    has_left: bool = False
    is_entered: bool = False
    """Whether somebody else checked it in."""
    attendee_id: int | None = None
    attendee_name: str | None = None
    """The name of an attendee who is not a known person."""
    attendee_position: str | None = None
    """The job title of an attendee who is not a known person."""
    roll_version: int = 0
    """The first version of the meeting's roll that counts it. Only a newcomer's is above 0."""
    check_in_group: int = 0
    """The same number for the organisations that one press has checked in: their lowest id."""
    business_since_mark: int = 0
    """How many steps of business there have been since it last came or left."""

    @property
    def is_in_hall(self) -> bool:
        return self.is_present and not self.has_left


# Ballots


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
    terms: VotingTerms = VotingTerms()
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
    """What it decides outside the meeting; `Feature.ballot_subjects` applies the result."""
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


def select_voter_ids(roll: Iterable[RollEntry]) -> list[int]:
    """Return the ids of the organisations on a roll that are not left out of the ballot."""
    return [entry.organisation_id for entry in roll if not entry.is_left_out]


def select_ids_by_rsvp(seats: Iterable[Seat], answer: Rsvp) -> list[int]:
    """Return the ids of the organisations that gave this answer to the invitation."""
    return [seat.organisation_id for seat in seats if seat.rsvp is answer]


def filter_open(ballots: Iterable[Ballot]) -> list[Ballot]:
    return [ballot for ballot in ballots if ballot.is_open]


def filter_standing(ballots: Iterable[Ballot]) -> list[Ballot]:
    """Return those that have not been cancelled."""
    return [ballot for ballot in ballots if not ballot.cancel_reason]


@dataclass(frozen=True)
class RollEntry:
    """A voter of the body when a ballot opened."""

    organisation_id: int
    name: str
    is_left_out: bool
    is_present: bool
    """Whether it was in the hall during the ballot."""
    representative_ids: tuple[int, ...]
    """The people who could vote for it at the opening."""


class VoteSource(StrEnum):
    """How a vote was cast. Only OWN makes a result final, and staff change none that is pressed."""

    OWN = "own"
    ENTERED = "entered"
    """Staff entered it in a remote ballot."""
    HAND = "hand"
    """Somebody entered it from a show of hands in a hall."""
    LISTED_LATE = "listed_late"
    """Pressed by somebody whom staff listed after the opening."""
    EXPIRED_POWER = "expired_power"
    """Pressed by a representative whose power of attorney had ended."""
    ORGANISER = "organiser"
    """Pressed by an organiser who had already cast another organisation's own vote."""

    @property
    def is_pressed(self) -> bool:
        """Whether somebody who is listed for the organisation cast it."""
        return self not in {VoteSource.ENTERED, VoteSource.HAND}


@dataclass(frozen=True)
class Vote:
    organisation_id: int
    choice: str
    """A built-in choice, UNDISCLOSED, or a letter for each option: see `counting.choices`."""
    source: VoteSource
    person_id: int
    """Who pressed or entered it."""
    at: datetime
    tracking_code: str | None = None
    """The vote's code in the ballot file. It is stored with the vote only in an open ballot."""
    salt: str | None = None
    """Random text that keeps readers of the journal from guessing the choice from its hash."""

    @property
    def is_own(self) -> bool:
        return self.source is VoteSource.OWN


@dataclass(frozen=True)
class BallotBox:
    """Everything from which a ballot is counted, apart from its paper totals."""

    roll: tuple[RollEntry, ...]
    """The roll, sorted by name, including the organisations that were left out."""
    votes: Mapping[int, Vote]
    """The votes by organisation id. In a secret ballot they only say who voted."""
    secret_choices: Mapping[str, str] = field(default_factory=dict)
    """The choices of a secret ballot, by tracking code."""

    @property
    def voters(self) -> tuple[RollEntry, ...]:
        """The roll without the organisations that were left out."""
        return tuple(entry for entry in self.roll if not entry.is_left_out)

    @property
    def voter_ids(self) -> set[int]:
        return {entry.organisation_id for entry in self.voters}

    @property
    def present(self) -> list[RollEntry]:
        """The voters that were in the hall."""
        return [entry for entry in self.voters if entry.is_present]

    @property
    def awaited_in_hall(self) -> list[RollEntry]:
        """The voters that are present and have no vote yet."""
        return [entry for entry in self.present if entry.organisation_id not in self.votes]

    @property
    def pressed_votes(self) -> dict[int, Vote]:
        """The votes that representatives pressed, by organisation id."""
        return {id_: vote for id_, vote in self.votes.items() if vote.source.is_pressed}

    def has_pressed(self, organisation_id: int) -> bool:
        vote = self.votes.get(organisation_id)
        return vote is not None and vote.source.is_pressed

    def get_voter(self, organisation_id: int) -> RollEntry:
        """Return an organisation's entry; raise Refusal if it has no vote in the ballot."""
        for entry in self.voters:
            if entry.organisation_id == organisation_id:
                return entry
        raise Refusal("ballot-not-on-roll")


@dataclass(frozen=True)
class Outcome:
    """A verdict and the figures behind it."""

    verdict: Verdict
    eligible: int
    took_part: int
    quorum: int
    """How many had to take part."""
    voted: int
    """Valid votes, abstentions included."""
    invalid: int = 0
    """Invalid papers."""
    tallies: Mapping[str, int] = field(default_factory=dict)
    """The marks, or in a ranking the first preferences, for each of `Ballot.keys`.

    Empty if the outcome `is_withheld`.
    """
    base: int = 0
    """The number of which the threshold is a share."""
    needed: int = 0
    """The smallest number of votes that adopts a decision."""
    leader_votes: int = 0
    """Votes for the motion or for the leading option."""
    winners: tuple[str, ...] = ()
    """FOR, or the options that won, best first. In a tie for a seat, those certain of one."""
    leaders: tuple[str, ...] = ()
    """The options that reach the run-off; in a tie, only the one certain to."""
    tied: tuple[str, ...] = ()
    order: Ranking = ()
    """All options by place, where the ballot `has_selection`."""
    pairwise: Pairwise = field(default_factory=dict)
    """The comparison of every two options; empty unless the ballot is a ranking."""

    @property
    def is_withheld(self) -> bool:
        """Whether it is a secret ballot in which so few voted that numbers would expose them."""
        return not self.tallies

    @property
    def has_decided(self) -> bool:
        """Whether it adopted something, if only some of the seats or an order."""
        return bool(self.winners) or self.verdict is Verdict.ORDERED


@dataclass(frozen=True)
class Decision:
    """An entry of the register: a final resolution, voted on or typed without a ballot."""

    id: int
    year: int
    number: int
    """Its number within the year, across all bodies. The journal has it; people never see it."""
    meeting_id: int
    agenda_item_id: int
    body_id: int
    body: str | None
    """The name of the body, as its minutes have it; None for the general assembly."""
    decided_on: date
    ballot: Ballot | None
    """The ballot that adopted it, which has its words; None if it was typed."""
    winners: str
    """The titles of the options that won, one on each line; "" for a motion or a typed one.

    If the ballot only put its options in order, each line has those that share a place.
    """
    text: str | None
    """The words of a typed one, as they were signed."""
    correction: str | None
    """The editorial correction that stands beside it in signed minutes."""
    repealed_by_id: int | None
    minutes_number: int | None
    """The number of its minutes. Like their date and the clause, it is None before the issue."""
    minutes_day: date | None
    clause: str | None
    """Such as "2.1". Minutes in format 1 have no clauses, so it is only the item's number."""

    @property
    def position(self) -> tuple[int, ...]:
        """The key that sorts the decisions of one meeting as its minutes do."""
        return _position_in_minutes(self.id, self.clause)


class RegisterEntry(NamedTuple):
    """Enough of a `Decision` to sort and filter the register without loading its words."""

    id: int
    meeting_id: int
    body_id: int
    decided_on: date
    clause: str | None
    is_voted: bool

    @property
    def position(self) -> tuple[int, ...]:
        """As `Decision.position`."""
        return _position_in_minutes(self.id, self.clause)


def _position_in_minutes(decision_id: int, clause: str | None) -> tuple[int, ...]:
    if clause is None:
        return (decision_id,)
    return tuple(int(number) for number in clause.split("."))


@dataclass(frozen=True)
class Dissent:
    """An organisation's objection to a ballot, or to what was resolved without one."""

    ballot_id: int | None
    """None if it is to the typed resolutions of `agenda_item_id`."""
    organisation_id: int
    organisation: str
    """Its name on the roll."""
    text: str
    author_id: int
    is_entered: bool
    """Whether staff entered it for the organisation."""
    at: datetime
    agenda_item_id: int | None = None

    def is_written_by_another(self, person_id: int) -> bool:
        """Return whether the organisation wrote it itself, through somebody else."""
        return not self.is_entered and self.author_id != person_id

    def is_about(self, subject: Ballot | AgendaItem) -> bool:
        if isinstance(subject, Ballot):
            return self.ballot_id == subject.id
        return self.agenda_item_id == subject.id
