"""Who may do what: the roles of a person, and the one table of rights."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.address import Address

if TYPE_CHECKING:
    from bot.people.privacy.rules import Standing
    from storage.store import Store  # it arrives open


class Role(StrEnum):
    """What a person is to the cluster; one person may be several.

    The last four somebody is at one meeting, and has their rights about that meeting alone.
    """

    STRANGER = "stranger"
    PERSON = "person"
    APPLICANT = "applicant"
    REPRESENTATIVE = "representative"
    OBSERVER = "observer"
    ORGANISER = "organiser"
    SECRETARY = "secretary"
    GUEST = "guest"
    CHAIR = "chair"
    MINUTE_TAKER = "minute_taker"
    TELLER = "teller"
    INVITED = "invited"


class Permission(StrEnum):
    """What people may or may not do; `RIGHTS` says which roles may."""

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
"""Who does the paperwork; what changes who takes part and who decides is for organisers alone."""

GUESTS = frozenset({Role.PERSON, Role.APPLICANT, Role.GUEST})
"""Whoever is nothing else sees the meetings to which they are invited, and no others."""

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
    Permission.ACKNOWLEDGE: _CONSENTED,  # whoever got it, whatever they are by now
    Permission.SEE_BALLOTS: MEMBERS | _OFFICE,
    Permission.VOTE: _CONSENTED,  # the rules say in words who may not, and why
    Permission.CALL_BALLOTS: _ORGANISERS,
    Permission.READ_GUIDE: _CONSENTED,
    Permission.LIST_MEETINGS: MEMBERS | _OFFICE | {Role.GUEST},
    Permission.SEE_MEETINGS: MEMBERS | _OFFICE | AT_MEETING,
    Permission.REPLY_TO_MEETINGS: MEMBERS,
    Permission.CALL_MEETINGS: _OFFICE,
    Permission.RUN_MEETINGS: _OFFICE | {Role.CHAIR, Role.MINUTE_TAKER},
    Permission.SEE_SILENT: _CONSENTED,  # whoever asked for the answers says who may see who is silent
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
    """Who acts, with the roles of this moment; `person_id` is None before consent.

    `at_meetings` are the roles that somebody has at one meeting, by its id.
    """

    address: Address
    person_id: int | None = None
    ref: str = ""
    name: str = ""
    roles: frozenset[Role] = field(default_factory=lambda: frozenset({Role.STRANGER}))
    at_meetings: Mapping[int, frozenset[Role]] = field(default_factory=dict)

    @property
    def id(self) -> int:
        """The row of a person who has agreed; rights keep strangers away, who have none."""
        if self.person_id is None:
            raise LookupError(self.address)
        return self.person_id


def actor_of(store: Store, address: Address, standing: Standing) -> Actor:
    """Return somebody who comes by an address, with all that they are now."""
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
    """Tell whether somebody has a part of what organisers may do."""
    return Role.SECRETARY in actor.roles or bool(actor.at_meetings)


def is_allowed(actor: Actor, action: Permission, *, meeting_id: int = 0) -> bool:
    """Tell whether somebody may do it, or may do it about one meeting."""
    held = actor.roles | actor.at_meetings.get(meeting_id, frozenset())
    return bool(held & RIGHTS[action])
