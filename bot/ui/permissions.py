"""Roles, permissions and the table of which role has which permission."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.address import Address

if TYPE_CHECKING:
    from bot.people.privacy.rules import Standing
    from storage.store import Store


class Role(StrEnum):
    """A person's relation to the cluster; one person can have several.

    The roles in MEETING_ROLES apply to a single meeting.
    """

    STRANGER = "stranger"
    """Has not consented to the processing of personal data."""
    PERSON = "person"
    """Anybody who has consented."""
    APPLICANT = "applicant"
    REPRESENTATIVE = "representative"
    """Represents at least one confirmed organisation that has a vote."""
    OBSERVER = "observer"
    """Represents only confirmed organisations that have no vote."""
    ORGANISER = "organiser"
    SECRETARY = "secretary"
    GUEST = "guest"
    CHAIR = "chair"
    MINUTE_TAKER = "minute_taker"
    TELLER = "teller"
    INVITED = "invited"


class Permission(StrEnum):
    """What a route requires of the user; see ROLES_BY_PERMISSION."""

    ENTER = "enter"
    USE_OWN_DATA = "use_own_data"
    APPLY = "apply"
    SEE_DESK = "see_desk"
    SEE_OWN_ORGANISATION = "see_own_organisation"
    ADMIT_REPRESENTATIVES = "admit_representatives"
    CORRECT_CARDS = "correct_cards"
    HAND_OVER = "hand_over"
    DECIDE_APPLICATIONS = "decide_applications"
    SEE_PARTICIPANTS = "see_participants"
    GET_ACQUAINTED = "get_acquainted"
    EXCLUDE = "exclude"
    KEEP_REGISTER = "keep_register"
    SEE_ROADMAP = "see_roadmap"
    KEEP_ROADMAP = "keep_roadmap"
    MANAGE_ORGANISERS = "manage_organisers"
    ANNOUNCE = "announce"
    ACKNOWLEDGE = "acknowledge"
    SEE_BALLOTS = "see_ballots"
    VOTE = "vote"
    CALL_BALLOTS = "call_ballots"
    READ_GUIDE = "read_guide"
    LIST_MEETINGS = "list_meetings"
    SEE_MEETINGS = "see_meetings"
    REPLY_TO_MEETINGS = "reply_to_meetings"
    CALL_MEETINGS = "call_meetings"
    RUN_MEETINGS = "run_meetings"
    SEE_SILENT = "see_silent"
    SEE_TURNOUT = "see_turnout"
    ENTER_ANSWERS = "enter_answers"
    ENTER_HANDS = "enter_hands"
    GIVE_ROLES = "give_roles"
    ASK_ORGANISERS = "ask_organisers"
    ANSWER_INQUIRIES = "answer_inquiries"
    SET_NOTIFICATIONS = "set_notifications"
    SETTLE_RESTORATION = "settle_restoration"


_EVERYBODY = frozenset(Role)
_CONSENTED = _EVERYBODY - {Role.STRANGER}
MEMBERS = frozenset({Role.REPRESENTATIVE, Role.OBSERVER})
_ORGANISERS = frozenset({Role.ORGANISER})
_OFFICE = _ORGANISERS | {Role.SECRETARY}
"""Staff do the paperwork; only organisers change who takes part and who decides."""

GUESTS = frozenset({Role.PERSON, Role.APPLICANT, Role.GUEST})
"""A person with no other role sees only the meetings that they are invited to."""

AT_MEETING = frozenset({Role.CHAIR, Role.MINUTE_TAKER, Role.TELLER, Role.INVITED})

RIGHTS: dict[Permission, frozenset[Role]] = {
    Permission.ENTER: _EVERYBODY,
    Permission.USE_OWN_DATA: _CONSENTED,
    Permission.APPLY: _CONSENTED,
    Permission.SEE_DESK: frozenset({Role.APPLICANT}) | MEMBERS | _OFFICE,
    Permission.SEE_OWN_ORGANISATION: frozenset({Role.APPLICANT}) | MEMBERS,
    Permission.ADMIT_REPRESENTATIVES: MEMBERS | _ORGANISERS,
    Permission.CORRECT_CARDS: MEMBERS | _ORGANISERS,
    Permission.HAND_OVER: MEMBERS,
    Permission.DECIDE_APPLICATIONS: _ORGANISERS,
    Permission.SEE_PARTICIPANTS: MEMBERS | _OFFICE,
    Permission.GET_ACQUAINTED: MEMBERS,
    Permission.EXCLUDE: _ORGANISERS,
    Permission.KEEP_REGISTER: _ORGANISERS,
    Permission.SEE_ROADMAP: MEMBERS | _OFFICE,
    Permission.KEEP_ROADMAP: _ORGANISERS,
    Permission.MANAGE_ORGANISERS: _ORGANISERS,
    Permission.ANNOUNCE: _OFFICE,
    Permission.ACKNOWLEDGE: _CONSENTED,  # any recipient, whatever their role is now
    Permission.SEE_BALLOTS: MEMBERS | _OFFICE,
    Permission.VOTE: _CONSENTED,  # the voting rules refuse with a specific reason
    Permission.CALL_BALLOTS: _ORGANISERS,
    Permission.READ_GUIDE: _CONSENTED,
    Permission.LIST_MEETINGS: MEMBERS | _OFFICE | {Role.GUEST},
    Permission.SEE_MEETINGS: MEMBERS | _OFFICE | AT_MEETING,
    Permission.REPLY_TO_MEETINGS: MEMBERS,
    Permission.CALL_MEETINGS: _OFFICE,
    Permission.RUN_MEETINGS: _OFFICE | {Role.CHAIR, Role.MINUTE_TAKER},
    Permission.SEE_SILENT: _CONSENTED,  # narrowed by PendingResponseHooks.can_view
    Permission.SEE_TURNOUT: _OFFICE | {Role.CHAIR, Role.TELLER},
    Permission.ENTER_ANSWERS: _OFFICE,
    Permission.ENTER_HANDS: _OFFICE,
    Permission.GIVE_ROLES: _ORGANISERS,
    Permission.ASK_ORGANISERS: _CONSENTED,
    Permission.ANSWER_INQUIRIES: _OFFICE,
    Permission.SET_NOTIFICATIONS: MEMBERS,
    Permission.SETTLE_RESTORATION: _ORGANISERS,
}


@dataclass(frozen=True)
class Actor:
    """The user behind a request, with their current roles."""

    address: Address
    person_id: int | None = None
    """None until the user has consented to the processing of personal data."""
    ref: str = ""
    """The opaque reference that identifies the person in the journal."""
    name: str = ""
    roles: frozenset[Role] = field(default_factory=lambda: frozenset({Role.STRANGER}))
    at_meetings: Mapping[int, frozenset[Role]] = field(default_factory=dict)
    """Roles held at individual meetings, by meeting id."""

    @property
    def id(self) -> int:
        """The person's id; raises LookupError before consent, which permissions should rule out."""
        if self.person_id is None:
            raise LookupError(self.address)
        return self.person_id


def actor_of(store: Store, address: Address, standing: Standing) -> Actor:
    """Build the actor for a known person, loading their meeting roles from the store."""
    person = standing.person
    held = {
        Role.PERSON: True,
        Role.ORGANISER: standing.is_organiser,
        Role.REPRESENTATIVE: standing.votes is True,
        Role.OBSERVER: standing.votes is False,
        Role.APPLICANT: standing.has_applied,
        Role.SECRETARY: standing.is_secretary,
        Role.GUEST: standing.is_guest or standing.serves_meetings,
    }
    roles = frozenset(role for role, holds in held.items() if holds)
    serves = store.meeting_roles.held_by(person.id) if standing.serves_meetings else {}
    at_meetings = {meeting: frozenset(map(Role, parts)) for meeting, parts in serves.items()}
    return Actor(address, person.id, person.ref, person.name, roles, at_meetings)


def has_part(actor: Actor) -> bool:
    """Return whether the actor is a secretary or has a role at any meeting."""
    return Role.SECRETARY in actor.roles or bool(actor.at_meetings)


def is_allowed(actor: Actor, action: Permission, *, meeting_id: int = 0) -> bool:
    """Return whether any of the actor's roles, including those at `meeting_id`, grants it."""
    held = actor.roles | actor.at_meetings.get(meeting_id, frozenset())
    return bool(held & RIGHTS[action])
