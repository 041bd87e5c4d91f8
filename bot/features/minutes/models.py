"""The editions of minutes, and the content that an issue freezes.

`Content` is stored as JSON and has no words of the interface, so it prints in any language. A
field that is added to it, or to a record inside it, needs a default, and no field can be renamed:
see docs/contributing/released-data.md.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from enum import StrEnum
from functools import cached_property

from bot.features.assembly.models import (
    AgendaItem,
    Ballot,
    Dissent,
    LegalForce,
    Moment,
    Outcome,
    Verdict,
    VoteSource,
)
from bot.features.people.models import PowerOfAttorney
from bot.lib.parsing.text import join_filled

FORMAT = 2
"""The `Content.format` of new editions.

A database may also hold editions in format 1. They are read as they are, and never converted,
because they were signed.
"""


class Topic(StrEnum):
    """A part of what minutes state, by which a difference between two editions is named."""

    TITLE = "title"
    TIME = "time"
    PLACE = "place"
    CHAIR = "chair"
    SECRETARY = "secretary"
    ATTENDANCE = "attendance"
    CREDENTIALS = "credentials"
    """The positions, organisations and powers of attorney that stand beside people's names."""
    AGENDA = "agenda"
    RESOLUTIONS = "resolutions"
    RESULTS = "results"
    WORDING = "wording"
    """The words of a ballot whose votes and result are the same."""
    COUNTERS = "counters"
    ACTION_ITEMS = "action_items"
    NAMES = "names"
    DISSENTS = "dissents"


@dataclass(frozen=True)
class Participant:
    """A person as the minutes name them."""

    person_id: int | None
    """None for an attendee whose name was only typed."""
    name: str | None
    position: str | None = None
    organisation: str | None = None
    power: PowerOfAttorney | None = None
    """Without its scan."""
    organisation_id: int | None = field(default=None, compare=False)
    """The id of `organisation`; None if the edition stores only the name."""


@dataclass(frozen=True)
class Attendance:
    """An invited organisation."""

    organisation_id: int
    name: str
    votes: bool
    took_part: bool
    """Whether it came or, in an absentee vote, voted on any question."""
    attendee: Participant | None = None
    is_online: bool | None = False
    """None if it came, and nobody has said how."""
    has_left: bool = False
    is_entered: bool = False
    """Whether somebody else checked it in."""
    roll_version: int = 0
    """As `Seat.roll_version`: above 0 if it joined during the meeting."""


@dataclass(frozen=True)
class NamedVote:
    """What an organisation that took part in an open ballot did."""

    organisation_id: int
    name: str
    choice: str | None
    """As in `Vote.choice`; None if it was in the hall and did not vote."""
    source: VoteSource | None
    at: datetime | None = field(default=None, compare=False)
    """When it was cast or entered; None without a vote, and in format 1."""

    @property
    def is_entered(self) -> bool:
        return self.source is not None and not self.source.is_pressed


@dataclass(frozen=True)
class EarlierRound:
    """Where to find a round that was held at another meeting or absentee vote."""

    day: date
    minutes_number: int | None
    """None if its minutes have not been issued."""


@dataclass(frozen=True)
class Result:
    """A counted ballot, which may have been cancelled since."""

    ballot: Ballot
    """Without `final_at`, and always with `file_sha256`: signing must not change a result."""
    outcome: Outcome
    """Without `pairwise`."""
    votes: tuple[NamedVote, ...] = field(default=(), compare=False)
    """Empty for a secret ballot, and for totals. The file's hash covers them."""
    left_out: tuple[str, ...] = ()
    """The names of the members that had no vote in it."""
    own_count: int = 0
    """How many of the votes are the organisations' own."""
    present_ids: tuple[int, ...] = field(default=(), compare=False)
    """The organisations that were in the hall during it. The file's hash covers the voters."""
    roll_ids: tuple[int, ...] | None = field(default=None, compare=False)
    """The organisations on its roll; None if the edition does not store them."""
    round_number: int = 1
    earlier_winners: tuple[str, ...] = field(default=(), compare=False)
    """The titles of the options that won in its earlier rounds, which are results of their own."""
    earlier_round: EarlierRound | None = field(default=None, compare=False)
    """The round before it, unless that is in the same minutes."""
    elected_body: str | None = field(default=None, compare=False)
    """The name of the body that it fills or adds to; None unless it is an election."""

    @property
    def entered_count(self) -> int:
        """How many of the votes were entered for others, one by one or as totals."""
        if self.ballot.paper_count:
            return self.outcome.voted
        return sum(vote.is_entered for vote in self.votes)


@dataclass(frozen=True)
class Assignment:
    """An action item."""

    text: str
    assignee: str | None
    """None if it is for every organisation."""
    due: date
    action_item_id: int | None = field(default=None, compare=False)
    """None if the edition stores no ids, either of the item or of its assignee."""
    organisation_id: int | None = field(default=None, compare=False)
    person_id: int | None = field(default=None, compare=False)

    @property
    def assignee_ids(self) -> tuple[bool, int | None, int | None]:
        """Whether it is for everybody, and else its organisation and person."""
        return self.assignee is None, self.organisation_id, self.person_id


@dataclass(frozen=True)
class Resolution:
    """A numbered clause of the minutes: what a ballot adopted, or what was typed without one."""

    clause: str
    """Its number, such as "2.1", which is the same in all editions."""
    ballot_id: int | None = None
    """The ballot that adopted it, among the results of its section; None if it was typed."""
    text: str = ""
    """The words of a typed one. Once it is final, they are those that were signed."""
    correction: str | None = None
    """An editorial correction, which stands beside a typed one that is final."""
    next_ballot_id: int | None = None
    """The ballot before which a typed one was recorded; None if it follows them all."""
    away_ids: tuple[int, ...] = ()
    """The voters that attended the meeting, but were not in the hall for a typed one."""

    @property
    def is_typed(self) -> bool:
        return self.ballot_id is None


@dataclass(frozen=True)
class MinutedItem:
    """An agenda item with what came of it."""

    item: AgendaItem
    results: tuple[Result, ...] = ()
    assignments: tuple[Assignment, ...] = ()
    resolutions: tuple[Resolution, ...] = ()
    """The voted and the typed ones, in the order in which they were taken. Format 1 has none."""
    last_clause: int = 0
    """The highest number that any edition has given under this item, so that none is used again."""

    @property
    def typed_resolutions(self) -> list[Resolution]:
        return [resolution for resolution in self.resolutions if resolution.is_typed]

    @property
    def typed_texts(self) -> dict[str, str]:
        """The typed resolutions by clause, as the notes had them: with any correction made."""
        texts = {}
        for resolution in self.typed_resolutions:
            texts[resolution.clause] = resolution.correction or resolution.text
        return texts

    def get_result(self, ballot_id: int) -> Result:
        [result] = [result for result in self.results if result.ballot.id == ballot_id]
        return result

    @property
    def was_considered(self) -> bool:
        return self.item.was_considered(has_outcome=bool(self.results or self.assignments))


@dataclass(frozen=True, kw_only=True)
class Content:
    """Everything that minutes print."""

    format: int = 1
    """FORMAT, or 1 in a stored edition whose resolutions are not numbered."""
    cluster: str
    time_zone: str
    """A key of the tz database, so that a later change of the cluster's moves no time."""
    body: str | None
    """None for the general assembly."""
    title: str
    is_remote: bool
    starts_at: datetime
    """When an absentee vote opened. For a meeting it is the plan, which is not printed."""
    ends_at: datetime
    """When an absentee vote closed. For a meeting it is not printed."""
    day: date
    """The date of the minutes: the day on which the meeting began, or an absentee vote closed."""
    notified_at: datetime | None = None
    """When the notice went out; None if the meeting was recorded afterwards, and in format 1."""
    move_notified_at: datetime | None = None
    """When the last notice of a new start went out; None if the edition records none."""
    place_notified_at: datetime | None = None
    """The same for a new place."""
    began_at: datetime | None = None
    """When a meeting really began; None if that is not known."""
    ended_at: datetime | None = None
    """When a meeting really ended; None if that is not known."""
    country: str | None = None
    """The cluster's country, such as "RU", whose law the minutes may cite."""
    legal_force: LegalForce = LegalForce.ADVISORY
    """That of the body, for typed resolutions. A ballot has its own."""
    place: str | None = None
    chair: Participant | None = None
    secretary: Participant | None = None
    signer_name: str | None = None
    """Who was asked to sign, if neither the chair nor the secretary."""
    counters: str | None = None
    """Who counted the votes, as typed; None for the secretary or the system."""
    is_counted_by_system: bool = False
    """Whether the first edition was issued automatically, so that no person answers for the count.

    An edition that is stored without this field names the secretary, as its stored file does.
    """
    quorum: int
    """How many of the voters had to take part."""
    earlier_quorums: tuple[int, ...] = ()
    """The same for each earlier version of the roll, if somebody joined during the meeting."""
    attendance: tuple[Attendance, ...] = ()
    guests: tuple[Participant, ...] = ()
    """Those who came."""
    sections: tuple[MinutedItem, ...] = ()
    dissents: tuple[Dissent, ...] = ()
    changes: tuple[Topic, ...] = field(default=(), compare=False)
    """What has changed since the edition before it, or since `compared_edition`."""
    compared_edition: int | None = field(default=None, compare=False)
    """The number of the last settled edition, if unsigned ones stand between that and this."""
    is_based_on_settled: bool = field(default=False, compare=False)
    """Whether it differs from a settled edition only by corrections; see `printed`."""

    @property
    def has_clauses(self) -> bool:
        """Whether its resolutions are numbered, as they are in every format but the first."""
        return self.format > 1

    @property
    def people(self) -> dict[int, Participant]:
        """The attendees, officers and guests by id, without those whose name was only typed."""
        attendees = [attendance.attendee for attendance in self.attendance]
        everybody = [*attendees, self.chair, self.secretary, *self.guests]
        return {person.person_id: person for person in everybody if person and person.person_id}

    @property
    def results(self) -> list[Result]:
        return [result for section in self.sections for result in section.results]

    @property
    def assignments(self) -> list[Assignment]:
        return [assignment for section in self.sections for assignment in section.assignments]

    @property
    def resolutions(self) -> list[Resolution]:
        return [resolution for section in self.sections for resolution in section.resolutions]

    @property
    def typed_texts(self) -> dict[str, str]:
        """`MinutedItem.typed_texts` of all sections."""
        texts = {}
        for section in self.sections:
            texts.update(section.typed_texts)
        return texts

    @property
    def chair_id(self) -> int | None:
        return self.chair.person_id if self.chair else None

    @property
    def officer_ids(self) -> set[int | None]:
        return {officer.person_id for officer in (self.chair, self.secretary) if officer}

    @property
    def has_quorum(self) -> bool:
        """Whether enough voters took part. Even a body without a quorum rule needs one voter."""
        return self.voter_count >= max(self.quorum, 1)

    @property
    def plain_text(self) -> str:
        """The title, the agenda and the notes, in lines."""
        lines = [self.title]
        for section in self.sections:
            item = section.item
            texts = (item.title, item.speaker, item.heard, item.spoke, item.remarks, item.decided)
            lines.append(join_filled("\n", texts))
        return "\n".join(lines)

    @cached_property
    def voters(self) -> list[Attendance]:
        return [each for each in self.attendance if each.votes]

    @property
    def attending(self) -> list[Attendance]:
        """Those that took part, with a vote or without."""
        return [each for each in self.attendance if each.took_part]

    @cached_property
    def attending_voters(self) -> list[Attendance]:
        return [each for each in self.attending if each.votes]

    @property
    def voter_count(self) -> int:
        """How many of the voters took part."""
        return len(self.attending_voters)

    @property
    def is_turnout_withheld(self) -> bool:
        """Whether its only turnout is that of secret ballots which publish no numbers."""
        if not self.is_remote or not self.results:
            return False
        return all(result.outcome.is_withheld for result in self.results)

    def as_of(self, roll_version: int) -> Content:
        """Return the content with the attendance and the quorum of that version of the roll."""
        if roll_version >= len(self.earlier_quorums):
            return self
        attendance = tuple(each for each in self.attendance if each.roll_version <= roll_version)
        return replace(self, attendance=attendance, quorum=self.earlier_quorums[roll_version])

    def list_earlier_rolls(self) -> list[tuple[Content, list[Attendance]]]:
        """Return the content before each time that voters joined, with all the voters it lacks."""
        rolls = []
        for version in sorted({voter.roll_version for voter in self.voters} - {0}):
            newcomers = [voter for voter in self.voters if voter.roll_version >= version]
            rolls.append((self.as_of(version - 1), newcomers))
        return rolls

    def has_quorum_at(self, moment: Moment) -> bool:
        """Return whether enough of a moment's voters were in the hall for it."""
        quorum = self.as_of(moment.roll_version).quorum
        return len(moment.select_for_quorum(self.list_came_ids(moment))) >= max(quorum, 1)

    def list_came_ids(self, moment: Moment) -> set[int]:
        """Return those of a moment's voters that came to the meeting, at whatever time."""
        return {voter.organisation_id for voter in self.as_of(moment.roll_version).attending_voters}

    def list_away_ids(self, moment: Moment) -> tuple[int, ...]:
        """Return those that came but missed a typed resolution; none if it has no stored hall."""
        if moment.hall_ids is None:
            return ()
        came_ids = self.list_came_ids(moment)
        return tuple(sorted(came_ids - moment.select_hall(came_ids)))

    def filter_quorate(self, typed: Sequence[tuple[str, Moment]]) -> dict[int, str]:
        """Return the typed resolutions that had a quorum, as {index in `typed`: words}."""
        return {
            place: text for place, (text, moment) in enumerate(typed) if self.has_quorum_at(moment)
        }

    def was_away(self, attendance: Attendance, result: Result) -> bool:
        """Return whether it came to the meeting, had a vote in this ballot, and missed it."""
        if self.is_remote or attendance.organisation_id in result.present_ids:
            return False
        if result.roll_ids and attendance.organisation_id not in result.roll_ids:
            return False
        return attendance.votes and attendance.took_part and attendance.name not in result.left_out

    def list_missed_for_quorum(self) -> list[Attendance]:
        """Return the voters that came, but were away when some business lacked a quorum."""
        away_ids: set[int] = set()
        for section in self.sections:
            for moment in section.item.moments:
                if not self.has_quorum_at(moment):
                    came_ids = self.list_came_ids(moment)
                    away_ids |= came_ids - moment.select_for_quorum(came_ids)
        inquorate = [each for each in self.results if each.outcome.verdict is Verdict.NO_QUORUM]
        missed = []
        for voter in self.attending_voters:
            has_missed_vote = any(self.was_away(voter, result) for result in inquorate)
            if has_missed_vote or voter.organisation_id in away_ids:
                missed.append(voter)
        return missed

    def has_same_results(self, results: list[Result]) -> bool:
        """Return whether the results are equal, apart from editorial corrections."""
        return _without_corrections(self.results) == _without_corrections(results)

    def differs_in_substance(self, other: Content) -> bool:
        """Return whether the resolutions or results differ, or the organisations that took part."""
        if _participant_ids(self) != _participant_ids(other):
            return True
        return not self.has_same_resolutions(other)

    def has_same_resolutions(self, other: Content) -> bool:
        """Return whether no result or resolution is added, dropped, reworded or corrected."""
        if not self.has_same_results(other.results) or self.typed_texts != other.typed_texts:
            return False
        return _list_corrections(self.results) == _list_corrections(other.results)


def _list_corrections(results: list[Result]) -> dict[int, str | None]:
    return {result.ballot.id: result.ballot.correction for result in results}


def _participant_ids(content: Content) -> set[int]:
    return {each.organisation_id for each in content.attending}


def _without_corrections(results: list[Result]) -> dict[int, Result]:
    """Return the results by ballot id."""
    by_ballot_id = {}
    for result in results:
        ballot = replace(result.ballot, correction=None)
        by_ballot_id[ballot.id] = replace(result, ballot=ballot)
    return by_ballot_id


@dataclass(frozen=True)
class AwaitedScan:
    """A scan of the signed paper that is no signature yet, as its files are still downloading."""

    references: str
    """The references of its files, separated by spaces."""
    sender_id: int
    reason: str | None = None
    """Why it replaces the edition's scan; None if the edition has none."""


@dataclass(frozen=True, kw_only=True)
class ReplacedScan:
    """A scan that staff have replaced or withdrawn."""

    meeting_id: int
    edition: int
    scan: str
    """The references of its files, separated by spaces."""
    scanner_name: str | None
    scanned_at: datetime | None
    replacer_name: str
    """Who replaced or withdrew it, with their place."""
    replaced_at: datetime
    reason: str
    is_withdrawn: bool
    """Whether no other scan took its place."""


@dataclass(frozen=True, kw_only=True)
class Edition:
    """One issue of a meeting's minutes, without its content."""

    meeting_id: int
    edition: int
    """From 1."""
    body_id: int
    year: int
    number: int
    """Within the body and year; the same in all editions."""
    issued_at: datetime
    issued_by: int | None
    """None if it was issued automatically."""
    needs_signature: bool
    """False for results that were final at once, as long as nobody is asked to sign."""
    signer_ids: tuple[int, ...]
    """The people who could sign when it was issued."""
    asked_id: int | None
    """Who was asked to sign; None if it is to be signed on paper."""
    typo: str | None = None
    """The correction that it was issued for, as "wrong → right"."""
    signed_at: datetime | None = None
    """When it was first signed, by a press or on paper. Its results are final since then."""
    signed_by: int | None = None
    """Who pressed "Sign"; None if only the paper was signed."""
    signer_name: str | None = None
    """With their organisation or place, like `scanner_name`. Some rows have only the name."""
    pressed_at: datetime | None = None
    """When "Sign" was pressed. Some signed rows have only `signed_at`."""
    scan: str = ""
    """The references of the signed paper's files, separated by spaces; "" once it is withdrawn."""
    scanned_by: int | None = None
    scanner_name: str | None = None
    scanned_at: datetime | None = None
    """When the present scan came. Some rows with a scan have only `signed_at`."""

    @property
    def signature_at(self) -> datetime | None:
        """When "Sign" was pressed or, if it was not, when the present scan came."""
        own_time = self.pressed_at if self.signed_by else self.scanned_at
        return own_time or self.signed_at

    def is_confirmed_by_press(self, editions: Sequence[Edition]) -> bool:
        """Return whether somebody pressed "Sign" under this or a later one of these editions."""
        return any(each.signed_by and each.edition >= self.edition for each in editions)

    @property
    def is_signed(self) -> bool:
        return self.signed_at is not None

    @property
    def awaits_signature(self) -> bool:
        return self.needs_signature and not self.is_signed
