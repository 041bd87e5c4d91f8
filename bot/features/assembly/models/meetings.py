"""A meeting in a hall or online, and the absentee vote, which is a meeting without one."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.features.assembly.models.ballots import Ballot
from bot.features.assembly.models.bodies import ASSEMBLY_ID, LegalForce, QuorumRule
from bot.lib.refusal import refuse_if_cancelled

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
class PossibleOfficer:
    """A person in the pickers of a meeting's chair and secretary."""

    id: int
    name: str
    organisation: str | None
    is_insider: bool
    """Whether they are listed for a participant, or are an organiser."""
    is_guest: bool
    """Whether they are a guest of any meeting."""
