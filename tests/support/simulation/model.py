"""What the rules of a cluster say must happen, written without any of the product's code.

A method named after an action returns whether it must be accepted, and changes the model only then.
People are Telegram account ids. All other ids are the product's, so that buttons can carry them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import wraps
from zoneinfo import ZoneInfo

from tests.support.simulation.counting import QUORUMS, Question, Result, Rules, count

ASSEMBLY = 1
ZONE = ZoneInfo("Asia/Novosibirsk")
ROLES = ("main", "representative", "contact")
"""From the highest to the lowest."""
CHECK_IN_LEAD = timedelta(hours=1)
OVERRUN = timedelta(hours=6)
MAX_PAUSE = timedelta(hours=1)


@dataclass
class Listing:
    role: str
    listed_by: int
    has_expired_power: bool = False
    was_staff: bool = False
    """Whether its holder has been an organiser since they were listed."""


@dataclass
class Organisation:
    name: str
    people: dict[int, Listing] = field(default_factory=dict)
    has_vote: bool = True
    merged_into: int | None = None
    is_struck_off: bool = False
    """Only the lists of members follow it, so it is taken back within the same step."""


@dataclass
class Body:
    rules: Rules = field(default_factory=Rules)
    members: set[int] = field(default_factory=set)
    """Not used by the general assembly, whose list is the register."""
    filled_by: Election | None = None
    """The last to be voted of the final elections of the whole body."""
    seated_by: dict[int, Election] = field(default_factory=dict)
    """For each elected member, the last to be voted of the elections that it won."""

    def seat(self, organisation: int, election: Election) -> None:
        self.members.add(organisation)
        earlier = self.seated_by.get(organisation)
        if earlier is None or election.is_after(earlier):
            self.seated_by[organisation] = election

    def keep_only(self, members: set[int]) -> None:
        for organisation in self.members - members:
            self.seated_by.pop(organisation, None)
        self.members &= members


@dataclass(eq=False)
class Election:
    """What all the rounds of one election share."""

    body: int
    candidates: dict[str, int]
    """The organisation that each option's title stands for."""
    is_by_election: bool = False
    """Whether its winners join the members, and do not replace them."""
    order: tuple[date, datetime, int] | tuple[()] = ()
    """The meeting's day, the time of the count and the id of its first round, once counted."""

    def is_after(self, other: Election) -> bool:
        return self.order > other.order


@dataclass(eq=False)
class Resolution:
    """One that was typed without a ballot. It stays the same one when it is reworded."""

    subject: str
    """What all its wordings begin with."""
    words: str
    """As the notes have it now."""
    final_words: str | None = None
    correction: str | None = None
    """Other words than the final ones, once they have been signed too."""
    voters: set[int] | None = None
    """Those who had a vote when it was typed; None for those of the meeting's first roll."""
    hall: set[int] | None = None
    """Who was there for it; None if it was typed before anybody was marked, and counts all."""
    added: set[int] = field(default_factory=set)
    """Those who were marked after the meeting. A quorum that hangs on them must be confirmed."""
    is_draft: bool = False
    """Whether it was typed before the meeting. Nobody in the simulation takes its item up."""
    left: set[int] = field(default_factory=set)
    """The leavers, whom a draft does not count while it has no `hall`."""
    is_corrected: bool = False
    """Whether staff have corrected its hall."""
    roll: dict[int, bool] = field(default_factory=dict)
    """`Meeting.roll` when it was typed."""


@dataclass(eq=False)
class Vote:
    """A vote that is cast again is another vote, since it has another tracking code."""

    choice: str
    person: int
    is_pressed: bool
    is_own: bool


@dataclass(eq=False)
class Edition:
    results: object
    """`Meeting.list_results` at the issue."""
    took_part: set[int]
    chair: int | None
    notes: str
    """`Meeting.notes` at the issue."""
    typed: dict[Resolution, str]
    """`Meeting.list_typed` at the issue."""
    corrections: dict[int, str | None] = field(default_factory=dict)
    """`Meeting.list_corrections` at the issue."""
    voted: dict[int, tuple[str, list[tuple[str, str]]]] = field(default_factory=dict)
    """The words of each counted ballot, and the name and the choice of each open vote."""
    resolved: list[str] = field(default_factory=list)
    """The words of all its resolutions, voted or typed, which a signer must be shown."""
    signers: set[int] = field(default_factory=set)
    """Those who could sign at the issue."""
    attendance: tuple[Collection[object], ...] = ()
    """Who had come and who had left, and `Meeting.attendees`, at the issue."""
    halls: dict[Resolution, object] = field(default_factory=dict)
    """`Meeting.list_halls` at the issue."""
    roll: dict[int, bool] = field(default_factory=dict)
    """The meeting's roll at the issue. Undoing a decision may release a newcomer afterwards."""
    has_other_credentials: bool = False
    """Whether a printed organisation or power of attorney has changed: read, not predicted."""
    place: str = ""
    was_considered: bool = False
    needs_signature: bool = True
    is_signed: bool = False
    has_scan: bool = False
    is_pressed: bool = False


@dataclass(eq=False)
class Meeting:
    id: int
    body: int
    starts_at: datetime
    ends_at: datetime
    secretary: int | None
    chair: int | None = None
    place: str = "Технопарк"
    is_remote: bool = False
    is_called: bool = True
    """False if it was recorded after the event."""
    ballots: list[Ballot] = field(default_factory=list, repr=False)
    resolutions: list[Resolution] = field(default_factory=list, repr=False)
    """Those that its notes have under "Decided"."""
    was_considered: bool = False
    """Whether its item has had a note or an opened ballot, even one that is gone since."""
    began_at: datetime | None = None
    """When its first business was done, if that was within its time."""
    last_business_at: datetime | None = None
    roll: dict[int, bool] | None = None
    """{organisation: whether it votes} from its first business on. See `_release_newcomers`."""
    earlier_rolls: list[dict[int, bool]] = field(default_factory=list, repr=False)
    """Each value that `roll` has had, from the first."""
    first_voters: set[int] = field(default_factory=set)
    came: set[int] = field(default_factory=set)
    left: set[int] = field(default_factory=set)
    business_count: int = 0
    marked_at: dict[int, int] = field(default_factory=dict)
    """`business_count` when each organisation last came or left."""
    attendees: dict[int, int] = field(default_factory=dict)
    """The id of the person who is named for an organisation. It is read, and not predicted."""
    closed_roll: dict[int, bool] | None = None
    """As `Model.list_invited` when it was closed."""
    closed_at: datetime | None = None
    closed_names: dict[int, str] = field(default_factory=dict, repr=False)
    """The organisations' names when it was closed."""
    quorum: str | None = None
    """Its body's rule when its business began, or it was closed."""
    is_cancelled: bool = False
    """Or deleted."""
    is_owed_a_day: bool = False
    """Whether the bot was off for over an hour of its last day."""
    is_extended: bool = False
    editions: list[Edition] = field(default_factory=list)

    @property
    def is_over(self) -> bool:
        return self.closed_roll is not None or self.is_cancelled

    @property
    def is_outdated(self) -> bool:
        """What is typed or corrected after a signature waits for the next edition."""
        if not self.editions:
            return False
        edition = self.editions[-1]
        has_other_words = (
            edition.notes != self.notes or edition.corrections != self.list_corrections()
        )
        has_other_words |= edition.was_considered != self.was_considered
        has_other_words |= edition.typed != self.list_typed() or edition.halls != self.list_halls()
        has_other_words |= bool(self.list_ballots("open"))
        has_other_words |= edition.attendance != (self.came, self.left, self.attendees)
        has_other_words |= edition.has_other_credentials
        has_other_words |= (edition.place, edition.chair) != (self.place, self.chair)
        if has_other_words and edition.needs_signature and not edition.is_signed:
            return True
        return edition.results != self.list_results()

    @property
    def needs_signature(self) -> bool:
        """Whether a new edition would: all do, but those that repeat what was final at once."""
        is_all_final = self.list_ballots("final") and not self.list_ballots("counted")
        if not (self.is_remote and is_all_final) or any(e.is_signed for e in self.editions):
            return True
        return bool(self.editions) and self.editions[0].corrections != self.list_corrections()

    @property
    def notes(self) -> str:
        return "\n".join(resolution.words for resolution in self.resolutions)

    @property
    def session_ends_at(self) -> datetime:
        if self.last_business_at is None:
            return self.ends_at
        return max(self.ends_at, self.last_business_at) + MAX_PAUSE

    def has_quorum(self, resolution: Resolution) -> bool:
        """An empty hall has none, whatever the rule."""
        hall = self.list_hall(resolution) - resolution.added
        return bool(hall) and QUORUMS[self.quorum](len(hall), len(self.list_roll(resolution)))

    def list_roll(self, resolution: Resolution) -> set[int]:
        return self.first_voters if resolution.voters is None else resolution.voters

    def list_hall(self, resolution: Resolution) -> set[int]:
        came = self.list_roll(resolution) & self.came
        if resolution.hall is None:
            return came - resolution.left
        return came & (resolution.hall | resolution.added)

    def follow_leavers(self) -> None:
        """A draft may have been decided after anybody who left during the meeting."""
        for resolution in self.resolutions:
            if resolution.is_draft and not self.is_over:
                resolution.left = set(self.left)

    def list_ticked(self, resolution: Resolution) -> set[int]:
        """Without a quorum, the marks that were added afterwards still await the answer."""
        hall = self.list_hall(resolution)
        if resolution.added and not self.has_quorum(resolution):
            return hall - resolution.added
        return hall

    def list_halls(self) -> dict[Resolution, object]:
        """Return what minutes would state of who was there for each line."""
        return {
            each: (self.list_hall(each), self.has_quorum(each), self.list_roll(each))
            for each in self.resolutions
        }

    def list_following_marks(self) -> list[Resolution]:
        """Once one is final, no mark changes any resolution of its item that has a quorum."""
        has_final = any(each.final_words for each in self.resolutions)
        return [each for each in self.resolutions if not (has_final and self.has_quorum(each))]

    def list_typed(self) -> dict[Resolution, str]:
        """Return the typed resolutions that minutes would have now, with their words."""
        return {each: each.words for each in self.resolutions if self.has_quorum(each)}

    def list_corrections(self) -> dict[int, str | None]:
        return {ballot.id: ballot.correction for ballot in self.ballots if ballot.is_counted}

    def list_ballots(self, *states: str) -> list[Ballot]:
        return [ballot for ballot in self.ballots if ballot.state in states]

    def list_results(self) -> object:
        """Return everything about its counted ballots that the minutes vouch for."""
        return [
            (b.id, b.words, b.state == "cancelled", dict(b.votes), set(b.present), b.papers)
            for b in self.ballots
            if b.is_counted
        ]


@dataclass(frozen=True)
class Papers:
    issued: int
    choices: tuple[str, ...]
    """Of the valid papers; the others are invalid."""


@dataclass(eq=False)
class Ballot:
    id: int
    meeting: Meeting = field(repr=False)
    words: str
    question: Question
    procedure: str
    """One of "open", "secret" and "paper"."""
    rules: Rules
    """Until it opens, only what it asks for."""
    left_out: set[int]
    state: str = "prepared"
    """Then "open", "counted" and "final", or "cancelled", which includes deleted."""
    is_counted: bool = False
    version: int = 0
    """How many times its words have changed since it opened."""
    correction: str | None = None
    final_correction: str | None = None
    """The one that was signed."""
    roll: dict[int, set[int]] = field(default_factory=dict)
    """Each voter with its representatives at the opening."""
    names: dict[int, str] = field(default_factory=dict, repr=False)
    """The organisations' names at the opening."""
    present: set[int] = field(default_factory=set)
    votes: dict[int, Vote] = field(default_factory=dict)
    papers: Papers | None = None
    was_pressed: bool = False
    next_round: Ballot | None = None
    made_final_by: str = ""
    staff: set[int] = field(default_factory=set)
    """Those who have been organisers at any moment since it opened."""
    compared_with: Ballot | None = field(default=None, repr=False)
    """Its body's last ballot that everybody knew to be counted when it opened."""
    election: Election | None = None

    @property
    def takes_entries(self) -> bool:
        return self.procedure == "open" and self.state in {"open", "counted"}

    @property
    def took_part(self) -> int:
        return self.papers.issued if self.papers else len(self.present | self.votes.keys())

    @property
    def winning_titles(self) -> set[str]:
        """None for a motion."""
        titles = zip(self.question.letters, self.question.options, strict=True)
        winners = self.count().winners
        return {title for letter, title in titles if letter in winners}

    def list_named_votes(self) -> list[tuple[str, str]]:
        if self.procedure != "open":
            return []
        return sorted((self.names[id_], vote.choice) for id_, vote in self.votes.items())

    def count(self) -> Result:
        choices = list(self.papers.choices) if self.papers else []
        choices += [vote.choice for vote in self.votes.values()]
        voted = self.papers.issued if self.papers else len(choices)
        if self.procedure != "open" and not QUORUMS[self.rules.quorum](voted, len(self.roll)):
            return Result("no_quorum")
        return count(
            self.question, self.rules, choices, took_part=self.took_part, roll=len(self.roll)
        )

    def is_decided_by_own_votes(self) -> bool:
        """Secret choices cannot be told apart, so a vote that is not own rules this out."""
        own = {id_: vote for id_, vote in self.votes.items() if vote.is_own}
        if len({vote.person for vote in own.values()}) < 2:
            return False
        if self.procedure == "secret":
            return own == self.votes
        pressed = {id_: vote for id_, vote in self.votes.items() if vote.is_pressed}
        return all(replace(self, votes=votes).count() == self.count() for votes in (own, pressed))


def _if_possible(action: Callable[..., bool]) -> Callable[..., bool]:
    """Undo and refuse a change that leaves too many papers, or a round that does not follow."""

    @wraps(action)
    def checked(
        model: Model, user: int, subject: Meeting | Ballot, *args: object, **kwargs: object
    ) -> bool:
        meeting = subject.meeting if isinstance(subject, Ballot) else subject
        saved = []
        for record in (meeting, *meeting.ballots, *meeting.resolutions):
            for name, value in vars(record).items():
                saved.append(
                    (record, name, copy(value) if isinstance(value, set | dict) else value)
                )
        is_accepted = action(model, user, subject, *args, **kwargs)
        if all(map(model.is_possible, meeting.ballots)):
            return is_accepted
        for record, name, value in saved:
            setattr(record, name, value)
        return False

    return checked


@dataclass
class Model:
    now: datetime
    staff: set[int]
    organisations: dict[int, Organisation] = field(default_factory=dict)
    bodies: dict[int, Body] = field(default_factory=lambda: {ASSEMBLY: Body()})
    meetings: list[Meeting] = field(default_factory=list)
    opened: list[Ballot] = field(default_factory=list)
    """In the order of opening."""
    past_members: list[tuple[datetime, dict[int, dict[int, bool]]]] = field(default_factory=list)
    """What `list_members` gave for each body after each change. One minute can have several."""
    late_elections: int = 0
    """How many became final after one that was voted later."""
    addresses: dict[int, str] = field(default_factory=dict)
    """The email address of each person who has one."""

    @property
    def ballots(self) -> list[Ballot]:
        return [ballot for meeting in self.meetings for ballot in meeting.ballots]

    # Staff

    def appoint(self, user: int, person: int) -> bool:
        if user not in self.staff:
            return False
        self.staff.add(person)
        for ballot in self.opened:
            ballot.staff.add(person)
        for organisation in self.list_places(person):
            self.organisations[organisation].people[person].was_staff = True
        return True

    def dismiss(self, user: int, person: int) -> bool:
        if not {user, person} <= self.staff or len(self.staff) == 1:
            return False
        self.staff.remove(person)
        for meeting in self.meetings:
            is_coming = meeting.starts_at > self.now and not (meeting.began_at or meeting.is_over)
            if is_coming and meeting.secretary == person and not meeting.is_remote:
                meeting.secretary = None
        return True

    # Organisations and their people

    def list_participants(self) -> list[int]:
        return [id_ for id_, each in self.organisations.items() if not each.merged_into]

    def list_names(self) -> dict[int, str]:
        return {id_: each.name for id_, each in self.organisations.items()}

    def follow_merges(self, organisation: int) -> int:
        survivor = self.organisations[organisation].merged_into
        return self.follow_merges(survivor) if survivor else organisation

    def list_representatives(self, organisation: int) -> set[int]:
        people = self.organisations[organisation].people
        return {person for person, listing in people.items() if listing.role != "contact"}

    def list_places(self, person: int) -> list[int]:
        return [id_ for id_, each in self.organisations.items() if person in each.people]

    def manages_people(self, user: int, organisation: int) -> bool:
        listing = self.organisations[organisation].people.get(user)
        is_allowed = user in self.staff or (listing is not None and listing.role == "main")
        return is_allowed and organisation in self.list_participants()

    def add_listing(self, organisation: int, person: int, new: Listing) -> None:
        """Somebody who is already listed keeps the listing; a contact is listed anew."""
        people = self.organisations[organisation].people
        for colleague in people.values():
            if new.role == colleague.role == "main":
                colleague.role = "representative"
        new.was_staff = person in self.staff
        old = people.setdefault(person, new)
        if old.role == "contact" != new.role:
            old.listed_by = new.listed_by
            old.was_staff = new.was_staff
        old.role = min(old.role, new.role, key=ROLES.index)
        old.has_expired_power |= new.has_expired_power

    def list_person(
        self,
        organisation: int,
        person: int,
        listing: Listing,
        *,
        replaced: int | None = None,
        passes_address: bool = False,
    ) -> bool:
        if not self.manages_people(listing.listed_by, organisation):
            return False
        if passes_address and (listing.listed_by not in self.staff or replaced in self.staff):
            return False
        people = self.organisations[organisation].people
        people.pop(replaced, None)
        self.add_listing(organisation, person, replace(listing))
        people[person].listed_by = listing.listed_by
        return True

    def edit_listing(
        self, user: int, organisation: int, person: int, role: str, *, has_expired_power: bool
    ) -> bool:
        """A contact who gets the vote is listed anew."""
        people = self.organisations[organisation].people
        if person not in people or not self.manages_people(user, organisation):
            return False
        self.add_listing(organisation, person, Listing(role, user))
        people[person].role = role
        people[person].has_expired_power = has_expired_power
        return True

    def remove_person(self, user: int, organisation: int, person: int) -> bool:
        """Anybody may remove themselves."""
        if not (user == person or self.manages_people(user, organisation)):
            return False
        del self.organisations[organisation].people[person]
        return True

    def merge_people(self, user: int, duplicate: int, survivor: int) -> bool:
        if user not in self.staff or duplicate == survivor or not self.list_places(survivor):
            return False
        for organisation in self.list_places(duplicate):
            moved = self.organisations[organisation].people.pop(duplicate)
            self.add_listing(organisation, survivor, replace(moved, listed_by=user))
        for meeting in (each for each in self.meetings if not each.is_over):
            meeting.chair = survivor if meeting.chair == duplicate else meeting.chair
            meeting.secretary = survivor if meeting.secretary == duplicate else meeting.secretary
        return True

    def is_busy(self, organisation: int) -> bool:
        """Return whether it has an open ballot or a running meeting."""
        return any(
            b.state == "open" and organisation in b.roll.keys() | b.left_out for b in self.ballots
        ) or any(
            organisation in m.came
            or (m.starts_at <= self.now and organisation in self.list_members(m.body))
            or (m.began_at and organisation in self.list_members(m.body))
            or organisation in (m.roll or ())
            for m in self.meetings
            if not (m.is_remote or m.is_over)
        )

    def merge_organisations(self, user: int, duplicate: int, survivor: int) -> bool:
        pair = {duplicate, survivor}.intersection(self.list_participants())
        if user not in self.staff or len(pair) < 2 or any(map(self.is_busy, pair)):
            return False
        old, new = self.organisations[duplicate], self.organisations[survivor]
        has_main = any(listing.role == "main" for listing in new.people.values())
        for person, listing in old.people.items():
            role = "representative" if has_main and listing.role == "main" else listing.role
            self.add_listing(survivor, person, replace(listing, role=role, listed_by=user))
        old.people, old.merged_into = {}, survivor
        for body in self.bodies.values():
            election = body.seated_by.pop(duplicate, None)
            if election and survivor not in body.members:
                body.seat(survivor, election)
            body.members = set(map(self.follow_merges, body.members))
        return True

    def save_body(self, body_id: int, rules: Rules, members: set[int]) -> None:
        body = self.bodies.setdefault(body_id, Body())
        body.rules = rules
        body.keep_only(members)
        body.members |= members

    def is_filled(self, body: int) -> bool:
        """Return whether it has members, or winners who await a signature."""
        for ballot in self.ballots:
            is_awaited = ballot.state == "counted" and ballot.election
            if is_awaited and ballot.election.body == body and ballot.winning_titles:
                return True
        return bool(self.bodies[body].members)

    def set_has_vote(self, user: int, organisation: int, *, has_vote: bool) -> bool:
        if user not in self.staff or organisation not in self.list_participants():
            return False
        self.organisations[organisation].has_vote = has_vote
        self.organisations[organisation].is_struck_off = False
        return True

    # Meetings

    def list_members(self, body: int) -> dict[int, bool]:
        """Return {organisation: whether it votes}."""
        if body == ASSEMBLY:
            members = {id_: self.organisations[id_].has_vote for id_ in self.list_participants()}
        else:
            members = dict.fromkeys(sorted(self.bodies[body].members), True)
        return {id_: each for id_, each in members.items() if not self.is_struck_off(id_)}

    def is_struck_off(self, organisation: int) -> bool:
        return self.organisations[organisation].is_struck_off

    def move_clock(self, now: datetime) -> None:
        self._record_members()
        self.now = now

    def _record_members(self) -> None:
        lists = {body: self.list_members(body) for body in self.bodies}
        if not self.past_members or self.past_members[-1][1] != lists:
            self.past_members.append((self.now, lists))

    def list_members_at(self, body: int, at: datetime) -> dict[int, bool]:
        """Before a body had any members, those of its first day count as its members."""
        self._record_members()
        history = [(time, lists) for time, lists in self.past_members if body in lists]
        filled_at = next((time for time, lists in history if lists[body]), None)
        if filled_at is None:
            return {}
        if filled_at <= at:
            return next(lists[body] for time, lists in reversed(history) if time <= at)
        first_list: dict[int, bool] = {}
        for time, lists in history:
            if filled_at <= time < filled_at + timedelta(days=1):
                for gone in first_list.keys() - lists[ASSEMBLY].keys():
                    if self.organisations[gone].merged_into:  # one that was struck off stays
                        del first_list[gone]
                first_list |= lists[body]
        return first_list

    def list_invited(self, meeting: Meeting) -> dict[int, bool]:
        """Return the roll with its newcomers, and those who came before they left the body."""
        if meeting.closed_roll is not None:
            return meeting.closed_roll
        members = self.list_members(meeting.body)
        if self._is_written_up(meeting):
            members = self.list_members_at(meeting.body, meeting.session_ends_at)
        invited = dict.fromkeys(sorted(meeting.came), False) | members
        for id_, has_vote in self._find_fixed_roll(meeting).items():
            invited[id_] = has_vote or invited.get(id_, False)
        return invited

    def _is_written_up(self, meeting: Meeting) -> bool:
        return not meeting.is_remote and meeting.session_ends_at < self.now

    def _find_fixed_roll(self, meeting: Meeting) -> dict[int, bool]:
        """Return those who count for everything from now on, whether or not they come."""
        if meeting.roll is not None:
            return meeting.roll
        members = self.list_members(meeting.body)
        if meeting.began_at or self._is_written_up(meeting):
            members = self.list_members_at(meeting.body, meeting.began_at or meeting.starts_at)
        return dict.fromkeys(sorted(meeting.came), False) | members

    def _list_minuted(self, meeting: Meeting) -> dict[int, bool]:
        """A newcomer that has neither come nor been counted for a decision is left out."""
        kept = self._find_fixed_roll(meeting).items()
        invited = self.list_invited(meeting).items()
        return {id_: votes for id_, votes in invited if id_ in meeting.came or (id_, votes) in kept}

    def list_counted(self, meeting: Meeting) -> dict[int, bool]:
        """Return the roll for a decision that is recorded now."""
        if meeting.closed_roll is None and self._is_written_up(meeting):
            return self._list_minuted(meeting)
        return self.list_invited(meeting)

    def _fix_roll(self, meeting: Meeting) -> None:
        if self.is_running(meeting) and not meeting.is_remote:
            self._save_roll(meeting, self.list_counted(meeting))

    def _save_roll(self, meeting: Meeting, roll: dict[int, bool]) -> None:
        if meeting.roll is None:
            meeting.first_voters = set(self.list_voters(self._find_fixed_roll(meeting), ()))
            meeting.earlier_rolls = [self._find_fixed_roll(meeting)]
        meeting.roll = roll
        meeting.earlier_rolls.append(roll)
        meeting.quorum = self.quorum_of(meeting)

    def _release_newcomers(self, meeting: Meeting) -> None:
        """Go back to the first roll that has everybody who was counted for a standing decision."""
        if meeting.roll is None or meeting.is_remote:
            return
        counted: set[tuple[int, bool]] = set()
        for resolution in meeting.resolutions:
            counted.update(resolution.roll.items())
        for ballot in meeting.ballots:
            if ballot.roll and (ballot.is_counted or ballot.state == "open"):
                counted.update((id_, True) for id_ in {*ballot.roll, *ballot.left_out})
        while len(meeting.earlier_rolls) > 1:
            earlier = meeting.earlier_rolls[-2]
            if any(id_ not in earlier or votes > earlier[id_] for id_, votes in counted):
                break
            meeting.earlier_rolls.pop()
        meeting.roll = meeting.earlier_rolls[-1]
        if meeting.closed_roll is not None:
            self._save_roll(meeting, self._list_minuted(meeting))
            meeting.closed_roll = meeting.roll

    def has_begun(self, meeting: Meeting) -> bool:
        is_due = meeting.is_over or self.now >= meeting.starts_at - CHECK_IN_LEAD
        return is_due and not meeting.is_cancelled

    def is_running(self, meeting: Meeting) -> bool:
        return self.has_begun(meeting) and not meeting.is_over

    def runs(self, user: int, meeting: Meeting) -> bool:
        """A chair or a secretary who is no longer listed anywhere is an outsider.

        An absentee vote has neither: whoever sent it has no rights from that.
        Once any edition of the minutes is signed, only staff are left.
        """
        is_officer = user in {meeting.chair, meeting.secretary} and bool(self.list_places(user))
        if any(edition.is_signed for edition in meeting.editions):
            is_officer = False
        return (user in self.staff or is_officer) and not meeting.is_cancelled

    def add_meeting(self, meeting: Meeting) -> None:
        """One that is recorded after the event is closed at once."""
        self.meetings.append(meeting)
        if meeting.ends_at <= self.now:
            meeting.is_called = False
            self._close(meeting)

    def _close(self, meeting: Meeting) -> None:
        if meeting.is_over:
            return
        self._save_roll(meeting, self._list_minuted(meeting))
        meeting.closed_roll = meeting.roll
        meeting.closed_at = self.now
        meeting.closed_names = self.list_names()
        for ballot in meeting.list_ballots("open"):
            if ballot.procedure != "paper":
                self._count(ballot)

    def quorum_of(self, meeting: Meeting) -> str:
        return meeting.quorum or self.bodies[meeting.body].rules.quorum

    def _record_business(self, meeting: Meeting) -> None:
        if meeting.roll is None:
            self._fix_roll(meeting)
        meeting.business_count += 1
        if self.is_running(meeting) and not (meeting.is_remote or self._is_written_up(meeting)):
            meeting.began_at = meeting.began_at or self.now
            meeting.last_business_at = self.now

    def edit_meeting(self, user: int, meeting: Meeting, place: str, chair: int | None) -> bool:
        if user not in self.staff or meeting.is_cancelled:
            return False
        meeting.place = place
        meeting.chair = chair
        return True

    def postpone(self, user: int, meeting: Meeting, delay: timedelta) -> bool:
        """Move a meeting that is not over. One that nobody has come to begins afresh."""
        starts_at = meeting.starts_at + delay
        day = starts_at.astimezone(ZONE).date()
        is_new_day = day != meeting.starts_at.astimezone(ZONE).date()
        is_on_record = any(ballot.roll for ballot in meeting.ballots)
        closes_check_in = self.now < starts_at - CHECK_IN_LEAD
        clears_check_ins = closes_check_in and not (meeting.began_at or is_on_record)
        is_held = is_on_record or (meeting.came and not clears_check_ins)
        is_future_day = is_new_day and day > self.now.astimezone(ZONE).date()
        if user not in self.staff or (is_held and is_future_day):
            return False
        meeting.starts_at = starts_at
        meeting.ends_at += delay
        if is_new_day or closes_check_in:
            meeting.began_at = None
        if not is_held:
            meeting.came, meeting.left = set(), set()
            meeting.follow_leavers()
            meeting.roll = meeting.quorum = None
            for resolution in meeting.resolutions:
                resolution.voters = resolution.hall = None
                resolution.added = set()
                resolution.roll = {}
        return True

    def finish_meeting(self, user: int, meeting: Meeting) -> bool:
        if meeting.is_remote:
            is_complete = all(
                sum(vote.is_own for vote in ballot.votes.values()) == len(ballot.roll)
                for ballot in meeting.list_ballots("open")
            )
            is_allowed = user in self.staff and is_complete
        else:
            is_allowed = self.runs(user, meeting)
        if not (is_allowed and self.is_running(meeting)):
            return False
        self._close(meeting)
        return True

    def cancel_meeting(self, user: int, meeting: Meeting) -> bool:
        """After the count of an absentee vote, each of its results is cancelled by itself."""
        is_signed = any(edition.is_signed for edition in meeting.editions)
        is_fixed = is_signed or meeting.list_ballots("final") or meeting.is_cancelled
        if user not in self.staff or is_fixed or (meeting.is_remote and meeting.is_over):
            return False
        meeting.is_cancelled = True
        for ballot in meeting.ballots:
            ballot.state = "cancelled"
        return True

    def settle(self) -> None:
        """Do what happens by itself: deadlines, results that are final at once, their minutes."""
        for meeting in self.meetings:
            if self.now > meeting.ends_at + (timedelta() if meeting.is_remote else OVERRUN):
                self._close(meeting)
            if not meeting.is_remote:
                if meeting.resolutions and meeting.roll is None and self.now >= meeting.starts_at:
                    self._fix_roll(meeting)
                continue
            for ballot in meeting.list_ballots("counted"):
                if ballot.is_decided_by_own_votes():
                    self._make_final(ballot, "own votes")
            is_all_final = meeting.list_ballots("final") and not meeting.list_ballots("counted")
            if is_all_final and not meeting.editions:
                self._add_edition(meeting, issuer=None)
        self._record_members()

    # What a count and a final result do outside their ballot

    def _count(self, ballot: Ballot) -> None:
        if ballot.state == "open":
            self._record_business(ballot.meeting)
        ballot.state = "counted"
        ballot.is_counted = True
        if ballot.election and not ballot.election.order:
            ballot.election.order = self._find_order(ballot)

    def _find_order(self, ballot: Ballot) -> tuple[date, datetime, int]:
        """A ballot that is entered afterwards was voted on the day of its meeting."""
        meeting = ballot.meeting
        if meeting.is_remote:
            counted_at = min(self.now, meeting.ends_at)
            held_at = counted_at
        else:
            counted_at = self.now
            held_at = meeting.began_at or min(meeting.starts_at, meeting.closed_at or self.now)
        return held_at.astimezone(ZONE).date(), counted_at, ballot.id

    def _make_final(self, ballot: Ballot, reason: str) -> None:
        ballot.state = "final"
        ballot.made_final_by = reason
        if ballot.election:
            self._seat_winners(ballot, ballot.election)

    def _seat_winners(self, ballot: Ballot, election: Election) -> None:
        """Leave the list as the order of voting gives it, whatever the order of signing.

        So an election of the whole body undoes all earlier ones, and no later by-election.
        """
        body = self.bodies[election.body]
        if not ballot.winning_titles:
            return
        self.late_elections += any(won.is_after(election) for won in body.seated_by.values())
        if body.filled_by and body.filled_by.is_after(election):
            return
        if not election.is_by_election and body.filled_by is not election:
            body.filled_by = election
            body.keep_only({id_ for id_, won in body.seated_by.items() if won.is_after(election)})
        for title in ballot.winning_titles:
            body.seat(self.follow_merges(election.candidates[title]), election)

    # Attendance

    def _arrive(self, meeting: Meeting, organisations: Iterable[int]) -> None:
        """A latecomer joins no counted vote and no typed resolution."""
        in_hall = meeting.came - meeting.left
        arrived = set(organisations).intersection(self.list_invited(meeting)) - in_hall
        if arrived - meeting.came and (meeting.is_over or self._is_written_up(meeting)):
            self._add_afterwards(meeting, arrived - meeting.came)
        meeting.marked_at |= dict.fromkeys(arrived, meeting.business_count)
        meeting.came |= arrived
        if meeting.left & arrived:
            meeting.left -= arrived
            meeting.follow_leavers()
        for ballot in meeting.list_ballots("open"):
            ballot.present |= arrived & ballot.roll.keys()

    def _add_afterwards(self, meeting: Meeting, organisations: set[int]) -> None:
        following = meeting.list_following_marks()
        for resolution in meeting.resolutions:
            if resolution not in following:
                if resolution.hall is None:
                    resolution.hall = meeting.list_hall(resolution)
            elif resolution.hall is not None:
                resolution.added = resolution.added | organisations

    def check_in(self, user: int, meeting: Meeting, organisation: int) -> bool:
        is_invited = organisation in self.list_invited(meeting)
        is_theirs = user in self.list_representatives(organisation)
        if not (is_invited and is_theirs and self.is_running(meeting)):
            return False
        self._arrive(meeting, [organisation])
        return True

    def check_in_everybody(self, user: int, meeting: Meeting) -> bool:
        if not (self.runs(user, meeting) and self.has_begun(meeting)):
            return False
        self._arrive(meeting, self.list_invited(meeting).keys() - meeting.came)
        return True

    @_if_possible
    def set_presence(self, user: int, meeting: Meeting, organisation: int, presence: str) -> bool:
        """`presence` is "in_person", "left" or "absent"."""
        is_invited = organisation in self.list_invited(meeting)
        if not (self.runs(user, meeting) and self.has_begun(meeting) and is_invited):
            return False
        if presence == "in_person":
            self._arrive(meeting, [organisation])
        elif organisation not in meeting.came:
            return presence == "absent"
        elif presence == "absent":
            return self._remove_attendance(meeting, organisation)
        elif organisation not in meeting.left:
            meeting.left.add(organisation)
            meeting.follow_leavers()
            meeting.marked_at[organisation] = meeting.business_count
            for ballot in meeting.list_ballots("open"):
                if ballot.procedure != "paper":
                    ballot.present -= {organisation} - ballot.votes.keys()
        return True

    @_if_possible
    def add_to_counts(self, user: int, meeting: Meeting, organisation: int) -> bool:
        counted = meeting.list_ballots("counted")
        missed = [each for each in counted if organisation in each.roll.keys() - each.present]
        is_in_hall = organisation in meeting.came - meeting.left
        resolutions = meeting.list_following_marks()
        is_late = missed or any(
            organisation in meeting.list_roll(each) - meeting.list_ticked(each)
            for each in resolutions
        )
        if not (is_late and is_in_hall and self.runs(user, meeting)):
            return False
        for ballot in missed:
            ballot.present.add(organisation)
        for resolution in resolutions:
            resolution.left = resolution.left - {organisation}
            if resolution.hall is not None:
                resolution.hall = resolution.hall | {organisation}
                resolution.added = resolution.added - {organisation}
        return True

    @_if_possible
    def correct_ballot_hall(
        self, user: int, ballot: Ballot, organisation: int, *, was_there: bool
    ) -> bool:
        """Whoever pressed a vote stays."""
        meeting = ballot.meeting
        is_due = ballot.state in {"open", "counted"} and self.runs(user, meeting)
        if not (is_due and organisation in meeting.came & ballot.roll.keys()):
            return False
        if was_there:
            ballot.present.add(organisation)
        elif _has_pressed(ballot, organisation):
            return False
        else:
            _leave_out(ballot, organisation)
        return True

    def is_possible(self, ballot: Ballot) -> bool:
        if ballot.papers and ballot.papers.issued > len(ballot.present):
            return False
        later = ballot.next_round
        if later is None or later.state in {"prepared", "cancelled"}:
            return True
        return self._find_next_question(ballot) == later.question

    def _remove_attendance(self, meeting: Meeting, organisation: int) -> bool:
        following = meeting.list_following_marks()
        for resolution in meeting.resolutions:
            if resolution not in following and organisation in meeting.list_hall(resolution):
                return False
        standing = meeting.list_ballots("open", "counted", "final")
        attended = [ballot for ballot in standing if organisation in ballot.present]
        if any(b.state == "final" or _has_pressed(b, organisation) for b in attended):
            return False
        for ballot in attended:
            _leave_out(ballot, organisation)
        meeting.came.discard(organisation)
        meeting.left.discard(organisation)
        meeting.follow_leavers()
        for resolution in following:
            resolution.added = resolution.added - {organisation}
            if not meeting.came and resolution.hall is not None:
                resolution.hall, resolution.left, resolution.is_draft = None, set(), False
            elif resolution.hall is not None:
                resolution.hall = resolution.hall - {organisation}
        return True

    # Ballots

    def list_voters(self, members: dict[int, bool], left_out: Collection[int]) -> list[int]:
        excluded = set(map(self.follow_merges, left_out)) | set(left_out)
        return [id_ for id_, has_vote in members.items() if has_vote and id_ not in excluded]

    def open_ballot(self, ballot: Ballot) -> bool:
        meeting = ballot.meeting
        invited = self.list_counted(meeting)
        voters = self.list_voters(invited, ballot.left_out)
        if not voters:
            return False
        for earlier in meeting.ballots:
            if (
                earlier.next_round is ballot
                and self._find_next_question(earlier) != ballot.question
            ):
                return False
        self._fix_roll(meeting)
        self._record_business(meeting)
        ballot.state = "open"
        ballot.meeting.was_considered = True
        ballot.roll = {id_: self.list_representatives(id_) for id_ in voters}
        ballot.left_out = {id_ for id_, votes in invited.items() if votes and id_ not in voters}
        ballot.present = ballot.roll.keys() & meeting.came - meeting.left
        ballot.rules = self.bodies[meeting.body].rules.tightened_by(ballot.rules)
        ballot.rules = replace(ballot.rules, quorum=self.quorum_of(meeting))
        ballot.names = meeting.closed_names or self.list_names()
        ballot.staff = set(self.staff)
        for earlier in self.opened:
            held_at = earlier.meeting
            is_known = earlier.is_counted if held_at.is_remote else earlier.state == "final"
            if held_at.body == meeting.body and held_at.is_called and is_known:
                ballot.compared_with = earlier
        self.opened.append(ballot)
        return True

    def put_to_vote(self, user: int, ballot: Ballot) -> bool:
        """Nobody can press a vote once the meeting is over, so a secret ballot is then too late."""
        meeting = ballot.meeting
        is_too_late = meeting.is_over and ballot.procedure == "secret"
        is_due = ballot.state == "prepared" and self.has_begun(meeting) and not is_too_late
        return self.runs(user, meeting) and is_due and self.open_ballot(ballot)

    def _is_own(self, user: int, ballot: Ballot, organisation: int) -> bool:
        """An organiser lists people as staff, even where she is their colleague."""
        listing = self.organisations[organisation].people[user]
        at_opening = ballot.roll[organisation]
        is_listed_in_time = user in at_opening or listing.listed_by in at_opening - ballot.staff
        has_another = (listing.was_staff or user in ballot.staff) and any(
            vote.is_own and vote.person == user and id_ != organisation
            for id_, vote in ballot.votes.items()
        )
        return is_listed_in_time and not (listing.has_expired_power or has_another)

    def _may_press(self, user: int, ballot: Ballot, organisation: int) -> bool:
        previous = ballot.votes.get(organisation)
        is_own = self._is_own(user, ballot, organisation)
        if ballot.procedure == "paper":
            return False
        if ballot.procedure == "secret":
            return previous is None and (is_own or user not in ballot.staff)
        if previous and previous.is_pressed and previous.person != user:
            return is_own and user not in ballot.staff
        return True

    @_if_possible
    def vote(self, user: int, ballot: Ballot, organisation: int, choice: str) -> bool:
        """A representative presses it. Staff enter it for an organisation that is not theirs."""
        if organisation not in ballot.roll or not ballot.question.allows(choice):
            return False
        if user not in self.list_representatives(organisation):
            return user in self.staff and self._enter(user, ballot, {organisation: choice})
        if not (ballot.state == "open" and self.is_running(ballot.meeting)):
            return False
        if not self._may_press(user, ballot, organisation):
            return False
        previous = ballot.votes.get(organisation)
        is_own = self._is_own(user, ballot, organisation)
        is_organisers = previous and previous.person != user and previous.person in ballot.staff
        is_same = previous and previous.choice == choice and not is_organisers
        is_repeated = is_same and previous.is_pressed and (previous.is_own or not is_own)
        if not is_repeated:
            ballot.votes[organisation] = Vote(choice, user, is_pressed=True, is_own=is_own)
            ballot.was_pressed = True
            if not ballot.meeting.is_remote:
                ballot.present.add(organisation)
                self._arrive(ballot.meeting, [organisation])
        return True

    def _enter(self, user: int, ballot: Ballot, choices: dict[int, str | None]) -> bool:
        """None takes an entry back. A hand shows that the organisation was there."""
        pressed_ids = {id_ for id_, vote in ballot.votes.items() if vote.is_pressed}
        if not ballot.takes_entries or not choices.keys() <= ballot.roll.keys() - pressed_ids:
            return False
        for organisation, choice in choices.items():
            previous = ballot.votes.get(organisation)
            if choice is None:
                ballot.votes.pop(organisation, None)
            elif not previous or previous.choice != choice:
                ballot.votes[organisation] = Vote(choice, user, is_pressed=False, is_own=False)
                if not ballot.meeting.is_remote:
                    ballot.present.add(organisation)
                    self._arrive(ballot.meeting, {organisation} - ballot.meeting.came)
        return True

    @_if_possible
    def take_back(self, user: int, ballot: Ballot, organisation: int) -> bool:
        return user in self.staff and self._enter(user, ballot, {organisation: None})

    @_if_possible
    def enter_hand(
        self, user: int, ballot: Ballot, organisation: int, mark: str, *, is_ticked: bool
    ) -> bool:
        """Tick or untick a mark, or "absent". The first hand opens a prepared ballot."""
        meeting, is_prepared = ballot.meeting, ballot.state == "prepared"
        if is_prepared:
            voters = self.list_voters(self.list_counted(meeting), ballot.left_out)
            is_possible = ballot.procedure == "open" and organisation in voters
        else:
            is_possible = ballot.takes_entries and organisation in ballot.roll
        if not (is_possible and self.runs(user, meeting)) or _has_pressed(ballot, organisation):
            return False
        if is_prepared and not self.put_to_vote(user, ballot):
            return False
        if mark == "absent":
            _leave_out(ballot, organisation)
            return True
        previous = ballot.votes.get(organisation)
        choice = _tick(ballot.question, previous.choice if previous else "", mark, is_ticked)
        is_valid = not choice or ballot.question.allows(choice)
        return is_valid and self._enter(user, ballot, {organisation: choice or None})

    def list_present(self, ballot: Ballot) -> set[int]:
        """For a prepared ballot, those who would be present at its opening."""
        meeting = ballot.meeting
        if ballot.roll:
            return set(ballot.present)
        voters = self.list_voters(self.list_counted(meeting), ballot.left_out)
        return (meeting.came - meeting.left).intersection(voters)

    @_if_possible
    def enter_other_hands(self, user: int, ballot: Ballot, mark: str) -> bool:
        """Enter a mark for all present who can still give it, and count.

        Hands for several seats are asked option by option, so that is not counted yet.
        """
        meeting = ballot.meeting
        if not self.runs(user, meeting):
            return False
        present = self.list_present(ballot)
        may_open = mark in ballot.question.marks if ballot.question.options else mark == "for"
        if ballot.state == "prepared" and ballot.procedure == "open" and may_open:
            roll = len(self.list_voters(self.list_counted(meeting), ballot.left_out))
            if present and QUORUMS[self.quorum_of(meeting)](len(present), roll):
                self.put_to_vote(user, ballot)
        question, choices = ballot.question, dict.fromkeys(present - ballot.votes.keys(), mark)
        adds_up = question.seats > 1 and mark.isupper()
        for organisation, vote in ballot.votes.items():
            has_room = adds_up and vote.choice.isupper() and len(vote.choice) < question.seats
            if has_room and not vote.is_pressed:
                choices[organisation] = _tick(question, vote.choice, mark, is_ticked=True)
        if not self._enter(user, ballot, choices):
            return False
        if not adds_up:
            self._count(ballot)
        return True

    def close_ballot(self, user: int, ballot: Ballot) -> bool:
        """A question of an absentee vote cannot be closed by itself."""
        if ballot.meeting.is_remote or not self.runs(user, ballot.meeting):
            return False
        if ballot.state != "open" or ballot.procedure == "paper":
            return False
        self._count(ballot)
        return True

    @_if_possible
    def enter_papers(self, user: int, ballot: Ballot, papers: Papers) -> bool:
        is_due = ballot.procedure == "paper" and ballot.state in {"open", "counted"}
        if not (is_due and self.runs(user, ballot.meeting)) or papers.issued > len(ballot.present):
            return False
        ballot.papers = papers
        self._count(ballot)
        return True

    def _find_next_question(self, ballot: Ballot) -> Question | None:
        """It is among the options that are still in the running, for the seats that are left."""
        result, question = ballot.count(), ballot.question
        is_adopted = result.verdict == "adopted"
        has_vacancy = is_adopted and len(result.winners) < question.seats
        running = set(question.letters) - result.winners if has_vacancy else set()
        if ballot.state == "cancelled" or (is_adopted and not running):
            return None
        if running := running or result.leaders | result.tied:
            titles = dict(zip(question.letters, question.options, strict=True))
            options = tuple(titles[letter] for letter in sorted(running))
            return Question(options, question.seats - len(result.winners))
        return question

    def add_next_round(self, user: int, ballot: Ballot, new_id: int) -> bool:
        has_next = ballot.next_round and ballot.next_round.state != "cancelled"
        if ballot.state not in {"counted", "final"} or not self.runs(user, ballot.meeting):
            return False
        question = self._find_next_question(ballot)
        if has_next or question is None or any(e.is_signed for e in ballot.meeting.editions):
            return False
        words, meeting = ballot.correction or ballot.words, ballot.meeting
        ballot.next_round = Ballot(
            new_id, meeting, words, question, ballot.procedure, ballot.rules, set(ballot.left_out)
        )
        ballot.next_round.election = ballot.election
        meeting.ballots.append(ballot.next_round)
        return True

    def reword(self, user: int, ballot: Ballot, words: str) -> bool:
        """Words that can no longer change get a correction beside them."""
        if ballot.state == "cancelled" or not self.runs(user, ballot.meeting):
            return False
        if ballot.was_pressed and ballot.correction:  # people may have voted because of it
            ballot.correction += f" → {words}"
        elif ballot.was_pressed or ballot.state == "final":
            ballot.correction = words
        else:
            ballot.words = words
            ballot.version += ballot.state != "prepared"
        if ballot.state == "prepared" and ballot.election and not ballot.election.order:
            candidates = self.list_successors(ballot.election)
            ballot.election.candidates = candidates
            ballot.question = replace(ballot.question, options=tuple(candidates))
        return True

    def list_successors(self, election: Election) -> dict[str, int]:
        """Return the candidates by name, with its successor for each that has been merged."""
        ids = set(map(self.follow_merges, election.candidates.values()))
        return {self.organisations[id_].name: id_ for id_ in sorted(ids)}

    @_if_possible
    def cancel_ballot(self, user: int, ballot: Ballot) -> bool:
        """An absentee vote goes with its last open question."""
        meeting = ballot.meeting
        if ballot.state in {"final", "cancelled"} or not self.runs(user, meeting):
            return False
        ballot.state = "cancelled"
        self._release_newcomers(meeting)
        if meeting.is_remote and not (meeting.is_over or meeting.list_ballots("open")):
            meeting.is_cancelled = True
        return True

    # Typed resolutions

    def type_resolution(self, user: int, meeting: Meeting, resolution: Resolution) -> bool:
        if not self.runs(user, meeting):
            return False
        self._fix_roll(meeting)
        resolution.is_draft = not self.has_begun(meeting)
        if meeting.roll is not None:
            resolution.voters = set(self.list_voters(meeting.roll, ()))
            resolution.roll = meeting.roll
            if meeting.came:
                resolution.hall = (meeting.came - meeting.left) & resolution.voters
        if not meeting.resolutions and self.now >= meeting.starts_at:
            self._record_business(meeting)
        meeting.resolutions.append(resolution)
        meeting.was_considered = True
        return True

    def reword_resolution(
        self, user: int, meeting: Meeting, resolution: Resolution, words: str
    ) -> bool:
        """The notes can always be mended. Words that are final stay so."""
        if not self.runs(user, meeting):
            return False
        resolution.words = words
        return True

    def remove_resolution(self, user: int, meeting: Meeting, resolution: Resolution) -> bool:
        if resolution.final_words or not self.runs(user, meeting):
            return False
        meeting.resolutions.remove(resolution)
        self._release_newcomers(meeting)
        return True

    def say_decided_before(self, user: int, meeting: Meeting, resolution: Resolution) -> bool:
        """It can be said only of one that lacks a quorum because of who was away or joined."""
        if not self.runs(user, meeting) or meeting.has_quorum(resolution):
            return False
        for roll in reversed(meeting.earlier_rolls):
            voters = set(self.list_voters(roll, ()))
            if not voters <= meeting.list_roll(resolution):
                continue
            for hall in _list_fuller_halls(meeting, resolution):
                if meeting.has_quorum(replace(resolution, voters=voters, hall=hall, added=set())):
                    resolution.roll, resolution.voters = roll, voters
                    resolution.hall, resolution.added = hall, set()
                    self._release_newcomers(meeting)
                    return True
        return False

    def correct_typed_hall(
        self,
        user: int,
        meeting: Meeting,
        resolution: Resolution,
        organisation: int,
        *,
        was_there: bool,
    ) -> bool:
        has_come = organisation in meeting.came & meeting.list_roll(resolution)
        is_due = self.runs(user, meeting) and self.has_begun(meeting)
        if resolution.final_words or not (has_come and is_due):
            return False
        hall = meeting.list_ticked(resolution)
        resolution.hall = hall | {organisation} if was_there else hall - {organisation}
        resolution.added = set()
        resolution.is_corrected = True
        return True

    # Minutes

    def issue(self, user: int, meeting: Meeting) -> bool:
        issuers = {*self.staff, meeting.secretary}
        is_issuer = self.runs(user, meeting) and user in issuers
        is_due = self.has_begun(meeting) and (meeting.is_over or not meeting.is_remote)
        if not (is_issuer and is_due) or meeting.list_ballots("open"):
            return False
        self._close(meeting)
        self._add_edition(meeting, issuer=user)
        return True

    def _add_edition(self, meeting: Meeting, *, issuer: int | None) -> None:
        took_part = {id_ for id_ in meeting.came if self.list_invited(meeting)[id_]}
        if meeting.is_remote:
            took_part = {id_ for b in meeting.list_ballots("counted", "final") for id_ in b.votes}
        edition = Edition(
            meeting.list_results(), took_part, meeting.chair, meeting.notes, meeting.list_typed()
        )
        for resolution, words in edition.typed.items():
            edition.resolved += {words, resolution.final_words or words}
        for ballot in meeting.list_ballots("counted", "final"):
            if ballot.count().winners:
                edition.resolved += ballot.winning_titles or [ballot.words]
        for ballot in meeting.ballots:
            if ballot.is_counted:
                edition.voted[ballot.id] = (ballot.words, ballot.list_named_votes())
        edition.signers = self._list_witnesses(edition) - {issuer}
        edition.attendance = (set(meeting.came), set(meeting.left), meeting.attendees)
        edition.halls = meeting.list_halls()
        edition.roll = dict(self.list_counted(meeting))
        edition.place = meeting.place
        edition.was_considered = meeting.was_considered
        edition.corrections = meeting.list_corrections()
        edition.needs_signature = meeting.needs_signature
        meeting.editions.append(edition)

    def _list_witnesses(self, edition: Edition) -> set[int]:
        organisations = map(self.follow_merges, edition.took_part)
        people = {person for id_ in organisations for person in self.list_representatives(id_)}
        return people | {edition.chair} - {None}

    def list_signers(self, edition: Edition) -> set[int]:
        people = edition.signers & self._list_witnesses(edition)
        return {person for person in people if person in self.staff or self.list_places(person)}

    def sign(self, user: int, meeting: Meeting, number: int, *, on_paper: bool = False) -> bool:
        """Sign the edition with this number, counted from 1, or upload its signed scan."""
        is_latest = 0 < number == len(meeting.editions)
        if not is_latest or meeting.is_cancelled or meeting.is_outdated:
            return False
        edition = meeting.editions[-1]
        if on_paper:
            is_allowed = self.runs(user, meeting) and not edition.has_scan
        else:
            is_allowed = user in self.list_signers(edition) and not edition.is_pressed
        if not is_allowed:
            return False
        edition.has_scan |= on_paper
        edition.is_pressed |= not on_paper
        if not edition.is_signed:  # a second signature changes nothing
            self._take_effect(meeting, edition, on_paper=on_paper)
        return True

    def _take_effect(self, meeting: Meeting, edition: Edition, *, on_paper: bool) -> None:
        edition.is_signed = True
        for ballot in meeting.list_ballots("counted"):
            self._make_final(ballot, "a scan" if on_paper else "a signature")
        for ballot in meeting.ballots:
            if ballot.next_round and ballot.next_round.state == "prepared":
                ballot.next_round.state = "cancelled"
        for ballot in meeting.list_ballots("final"):
            ballot.final_correction = edition.corrections[ballot.id]
        for resolution, words in edition.typed.items():
            resolution.final_words = resolution.final_words or words
            if words != resolution.final_words:
                resolution.correction = words


def _list_fuller_halls(meeting: Meeting, resolution: Resolution) -> list[set[int]]:
    """Add those who left last; or else those who came first; or else everybody."""
    hall = meeting.list_hall(resolution)
    came = meeting.list_roll(resolution) & meeting.came
    times = meeting.marked_at
    leavers = (came - hall) & meeting.left
    latecomers = came - hall - meeting.left
    halls = [hall]
    for time in sorted({times[id_] for id_ in leavers}, reverse=True):
        halls.append(hall | {id_ for id_ in leavers if times[id_] >= time})
    for time in sorted({times[id_] for id_ in latecomers}):
        halls.append(hall | {id_ for id_ in latecomers if times[id_] <= time})
    return [*halls, came]


def _has_pressed(ballot: Ballot, organisation: int) -> bool:
    return organisation in ballot.votes and ballot.votes[organisation].is_pressed


def _leave_out(ballot: Ballot, organisation: int) -> None:
    ballot.present.discard(organisation)
    ballot.votes.pop(organisation, None)


def _tick(question: Question, choice: str, mark: str, is_ticked: bool) -> str:
    """Return a hand with a mark added or taken out; "" for none. Marks for seats add up."""
    marks = set(choice) if choice.isupper() else {choice} - {""}
    if not is_ticked:
        return "".join(sorted(marks - {mark}))
    adds_up = question.seats > 1 and mark.isupper() and choice.isupper()
    return "".join(sorted(marks | {mark})) if adds_up else mark
