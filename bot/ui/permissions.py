"""Roles, permissions and the table of which role has which permission."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.address import Address

if TYPE_CHECKING:
    from bot.people.accounts.rules import RoleFacts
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
    """What a route requires of the user.

    ROLES_BY_PERMISSION says who holds it; policies say on which objects they may use it.
    """

    PUBLIC = "public"
    USE_OWN_DATA = "use_own_data"
    APPLY = "apply"
    SEE_TASKS = "see_tasks"
    SEE_OWN_ORGANISATION = "see_own_organisation"
    SEE_MANDATES = "see_mandates"
    INVITE = "invite"
    ADMIT_REPRESENTATIVES = "admit_representatives"
    EDIT_PROFILES = "edit_profiles"
    HAND_OVER = "hand_over"
    DECIDE_APPLICATIONS = "decide_applications"
    SEE_PARTICIPANTS = "see_participants"
    FIND_PARTNERS = "find_partners"
    REQUEST_CONTACTS = "request_contacts"
    REVIEW_AMENDMENTS = "review_amendments"
    CHANGE_MEMBERSHIP = "change_membership"
    """Suspend, exclude or readmit an organisation, or grant it a voting right."""
    MANAGE_PARTICIPANTS = "manage_participants"
    SEE_ROADMAP = "see_roadmap"
    REPORT_PROGRESS = "report_progress"
    MANAGE_ROADMAP = "manage_roadmap"
    MANAGE_ORGANISERS = "manage_organisers"
    ANNOUNCE = "announce"
    SEE_ANNOUNCEMENTS = "see_announcements"
    SEE_BALLOTS = "see_ballots"
    VOTE = "vote"
    DISSENT = "dissent"
    MANAGE_BALLOTS = "manage_ballots"
    RUN_POLLS = "run_polls"
    READ_GUIDE = "read_guide"
    LIST_MEETINGS = "list_meetings"
    SEE_MEETINGS = "see_meetings"
    READ_MINUTES = "read_minutes"
    RSVP = "rsvp"
    SCHEDULE_MEETINGS = "schedule_meetings"
    RUN_MEETINGS = "run_meetings"
    RUN_AGENDA = "run_agenda"
    """Act on the items and ballots of a meeting at which the user has RUN_MEETINGS."""
    SEE_NON_RESPONDERS = "see_non_responders"
    SEE_TURNOUT = "see_turnout"
    RECORD_RESPONSES = "record_responses"
    RECORD_MANUAL_VOTES = "record_manual_votes"
    CONFIRM_RESULTS = "confirm_results"
    COUNT_PAPERS = "count_papers"
    ASSIGN_ROLES = "assign_roles"
    ASK_ORGANISERS = "ask_organisers"
    ANSWER_INQUIRIES = "answer_inquiries"
    REVIEW_RESTORE = "review_restore"
    EDIT_PROJECTS = "edit_projects"
    """Change a joint project or a role in it; policies narrow it to the parties."""
    CHANGE_SETTINGS = "change_settings"
    MANAGE_DOSSIER = "manage_dossier"
    SEE_DOCUMENTS = "see_documents"
    SEE_DRAFT_DOCUMENTS = "see_draft_documents"
    EDIT_DOCUMENTS = "edit_documents"
    COMMENT_ON_DOCUMENTS = "comment_on_documents"
    WITHDRAW_COMMENTS = "withdraw_comments"
    SEE_COOPERATION = "see_cooperation"
    COOPERATE = "cooperate"
    """State, answer and end links, and declare the share, of an organisation that one acts for."""
    MANAGE_COOPERATION = "manage_cooperation"


_EVERYBODY = frozenset(Role)
_CONSENTED = _EVERYBODY - {Role.STRANGER}
MEMBER_ROLES = frozenset({Role.REPRESENTATIVE, Role.OBSERVER})
_ORGANISERS = frozenset({Role.ORGANISER})
_STAFF = _ORGANISERS | {Role.SECRETARY}
"""Staff do the paperwork; only organisers change who takes part and who decides."""


MEETING_ROLES = frozenset({Role.CHAIR, Role.MINUTE_TAKER, Role.TELLER, Role.INVITED})

ROLES_BY_PERMISSION: dict[Permission, frozenset[Role]] = {
    Permission.PUBLIC: _EVERYBODY,
    Permission.USE_OWN_DATA: _CONSENTED,
    Permission.APPLY: _CONSENTED,
    Permission.SEE_TASKS: frozenset({Role.APPLICANT}) | MEMBER_ROLES | _STAFF,
    Permission.SEE_OWN_ORGANISATION: frozenset({Role.APPLICANT}) | MEMBER_ROLES,
    Permission.SEE_MANDATES: MEMBER_ROLES | _ORGANISERS,
    Permission.INVITE: MEMBER_ROLES | _ORGANISERS,
    Permission.ADMIT_REPRESENTATIVES: MEMBER_ROLES | _ORGANISERS,
    Permission.EDIT_PROFILES: MEMBER_ROLES | _ORGANISERS,
    Permission.HAND_OVER: MEMBER_ROLES,
    Permission.DECIDE_APPLICATIONS: _ORGANISERS,
    Permission.SEE_PARTICIPANTS: MEMBER_ROLES | _STAFF,
    Permission.FIND_PARTNERS: MEMBER_ROLES,
    Permission.REQUEST_CONTACTS: MEMBER_ROLES,
    Permission.REVIEW_AMENDMENTS: _ORGANISERS,
    Permission.CHANGE_MEMBERSHIP: _ORGANISERS,
    Permission.MANAGE_PARTICIPANTS: _ORGANISERS,
    Permission.SEE_ROADMAP: MEMBER_ROLES | _STAFF,
    Permission.REPORT_PROGRESS: MEMBER_ROLES | _STAFF,
    Permission.MANAGE_ROADMAP: _ORGANISERS,
    Permission.MANAGE_ORGANISERS: _ORGANISERS,
    Permission.ANNOUNCE: _STAFF,
    Permission.SEE_ANNOUNCEMENTS: MEMBER_ROLES | _STAFF,
    Permission.SEE_BALLOTS: MEMBER_ROLES | _STAFF,
    Permission.VOTE: _CONSENTED,  # the ballot policy tells non-members why they cannot
    Permission.DISSENT: MEMBER_ROLES | _STAFF,
    Permission.MANAGE_BALLOTS: _ORGANISERS,
    Permission.RUN_POLLS: _STAFF,
    Permission.READ_GUIDE: _CONSENTED,
    Permission.LIST_MEETINGS: MEMBER_ROLES | _STAFF | {Role.GUEST},
    Permission.SEE_MEETINGS: MEMBER_ROLES | _STAFF | MEETING_ROLES,
    Permission.READ_MINUTES: MEMBER_ROLES | _STAFF | MEETING_ROLES,
    Permission.RSVP: MEMBER_ROLES,
    Permission.SCHEDULE_MEETINGS: _STAFF,
    Permission.RUN_MEETINGS: _STAFF | {Role.CHAIR, Role.MINUTE_TAKER},
    Permission.RUN_AGENDA: _STAFF | {Role.GUEST},  # holders of meeting roles count as guests
    Permission.SEE_NON_RESPONDERS: _CONSENTED,  # narrowed by the subject's policy
    Permission.SEE_TURNOUT: _STAFF | {Role.CHAIR, Role.TELLER},
    Permission.COUNT_PAPERS: _STAFF | {Role.GUEST},  # narrowed by the ballot policy
    Permission.RECORD_RESPONSES: _STAFF,
    Permission.RECORD_MANUAL_VOTES: _STAFF | {Role.GUEST},  # narrowed by the ballot policy
    Permission.CONFIRM_RESULTS: _STAFF | {Role.GUEST},  # narrowed by the ballot policy
    Permission.ASSIGN_ROLES: _ORGANISERS,
    Permission.ASK_ORGANISERS: _CONSENTED,
    Permission.ANSWER_INQUIRIES: _STAFF,
    Permission.REVIEW_RESTORE: _ORGANISERS,
    Permission.EDIT_PROJECTS: MEMBER_ROLES | _ORGANISERS,
    Permission.CHANGE_SETTINGS: _ORGANISERS,
    Permission.MANAGE_DOSSIER: _ORGANISERS,
    Permission.SEE_DOCUMENTS: MEMBER_ROLES | _STAFF,
    Permission.SEE_DRAFT_DOCUMENTS: _STAFF,
    Permission.EDIT_DOCUMENTS: MEMBER_ROLES | _STAFF,  # narrowed to the owner by the policies
    Permission.COMMENT_ON_DOCUMENTS: MEMBER_ROLES,
    Permission.WITHDRAW_COMMENTS: MEMBER_ROLES | _ORGANISERS,
    Permission.SEE_COOPERATION: MEMBER_ROLES | _STAFF,
    Permission.COOPERATE: MEMBER_ROLES,
    Permission.MANAGE_COOPERATION: _ORGANISERS,
}


@dataclass(frozen=True)
class Actor:
    """The user behind a request, with their current roles."""

    address: Address
    person_id: int | None = None
    """None until the user has consented to the processing of personal data."""
    ref: str = ""
    """The opaque reference that identifies the person in the journal."""
    name: str | None = None
    roles: frozenset[Role] = field(default_factory=lambda: frozenset({Role.STRANGER}))
    meeting_roles: Mapping[int, frozenset[Role]] = field(default_factory=dict)
    """Roles held at individual meetings, by meeting id."""
    was_unreachable: bool = False
    """Whether delivery to the address had been failing before this request."""

    @property
    def id(self) -> int:
        """The person's id; raises LookupError before consent, which permissions should rule out."""
        if self.person_id is None:
            raise LookupError(self.address)
        return self.person_id

    @property
    def is_organiser(self) -> bool:
        return Role.ORGANISER in self.roles

    @property
    def is_staff(self) -> bool:
        return bool(self.roles & _STAFF)


def load_actor(store: Store, address: Address, facts: RoleFacts) -> Actor:
    """Build the actor for a known person, loading their meeting roles from the store."""
    person = facts.person
    role_names = store.meeting_roles.list_for_person(person.id) if facts.may_serve_meetings else {}
    role_flags = {
        Role.PERSON: True,
        Role.ORGANISER: facts.is_organiser,
        Role.REPRESENTATIVE: facts.votes is True,
        Role.OBSERVER: facts.votes is False,
        Role.APPLICANT: facts.has_applied,
        Role.SECRETARY: facts.is_secretary,
        Role.GUEST: facts.is_guest or bool(role_names),
    }
    roles = frozenset(role for role, has_role in role_flags.items() if has_role)
    meeting_roles = {
        meeting_id: frozenset(map(Role, names)) for meeting_id, names in role_names.items()
    }
    return Actor(
        address, person.id, person.ref, person.name, roles, meeting_roles, facts.is_unreachable
    )


def is_outsider(store: Store, address: Address) -> bool:
    """Return whether the address has only roles that anybody can give themselves."""
    facts = store.people.find_role_facts(address)
    return not facts or load_actor(store, address, facts).roles <= {Role.PERSON, Role.APPLICANT}


def has_delegated_role(actor: Actor) -> bool:
    """Return whether the actor is a secretary or has a role at any meeting."""
    return Role.SECRETARY in actor.roles or bool(actor.meeting_roles)


def is_allowed(actor: Actor, permission: Permission, *, meeting_id: int = 0) -> bool:
    """Return whether any of the actor's roles, including those at `meeting_id`, grants it."""
    roles = actor.roles | actor.meeting_roles.get(meeting_id, frozenset())
    return bool(roles & ROLES_BY_PERMISSION[permission])
