"""Roles, permissions and the table of which role has which permission."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING, Protocol

from bot.lib.address import Address

if TYPE_CHECKING:
    from bot.framework.records.models import Subject
    from storage.store import Store


class Role(StrEnum):
    """A person's relation to the cluster; one person can have several."""

    STRANGER = "stranger"
    """Has not consented to the processing of personal data."""
    PERSON = "person"
    """Anybody who has consented."""
    APPLICANT = "applicant"
    REPRESENTATIVE = "representative"
    """Is listed for at least one participant that has a vote."""
    OBSERVER = "observer"
    """Is listed only for participants that have no vote."""
    ORGANISER = "organiser"
    GUEST = "guest"
    """Is listed as a guest of some meeting."""


class Permission(StrEnum):
    """What a route requires of the user.

    ROLES_BY_PERMISSION says who holds it; policies say on which objects they may use it.
    """

    PUBLIC = "public"
    USE_OWN_DATA = "use_own_data"
    READ = "read"
    """See what the cluster shares among its members."""
    REPRESENT = "represent"
    """Change what belongs to an organisation: for those who act for it, and for staff."""
    MANAGE_PEOPLE = "manage_people"
    """List and remove an organisation's people: for its main representative, and for staff."""
    MANAGE = "manage"
    """Do what only staff do."""
    VOTE = "vote"
    """Vote for one's organisation or, as staff, enter another's vote."""
    SEE_MEETINGS = "see_meetings"
    """Read meetings, their ballots and minutes; policies narrow a guest to their own."""
    READ_MINUTES = "read_minutes"
    """Read minutes. Their policy narrows it to those who see the meeting, and to its voters."""
    RUN_MEETING = "run_meeting"
    """Conduct a meeting. Policies narrow it to staff, and to that meeting's chair and secretary."""


MEMBER_ROLES = frozenset({Role.REPRESENTATIVE, Role.OBSERVER})
_EVERYBODY = frozenset(Role)
_CONSENTED = _EVERYBODY - {Role.STRANGER}
_STAFF = frozenset({Role.ORGANISER})
_INSIDERS = MEMBER_ROLES | _STAFF

ROLES_BY_PERMISSION: dict[Permission, frozenset[Role]] = {
    Permission.PUBLIC: _EVERYBODY,
    Permission.USE_OWN_DATA: _CONSENTED,
    Permission.READ: _INSIDERS,
    Permission.REPRESENT: _INSIDERS,
    Permission.MANAGE_PEOPLE: _INSIDERS,
    Permission.MANAGE: _STAFF,
    Permission.VOTE: _INSIDERS,
    Permission.SEE_MEETINGS: _INSIDERS | {Role.GUEST},
    Permission.READ_MINUTES: _CONSENTED,
    Permission.RUN_MEETING: _INSIDERS | {Role.GUEST},
}


@dataclass(frozen=True)
class Actor:
    """The user behind a request, with their current roles."""

    address: Address
    person_id: int | None = None
    """The person's id; None until they have consented to the processing of personal data."""
    ref: str = ""
    """The opaque reference that identifies the person in the journal."""
    name: str | None = None
    roles: frozenset[Role] = field(default_factory=lambda: frozenset({Role.STRANGER}))
    was_unreachable: bool = False
    """Whether delivery to the address had been failing before this request."""
    link_subject: Subject | None = None
    """The only subject that the user may reach, if they have just an emailed link."""

    @property
    def id(self) -> int:
        """The person's id; raises LookupError before consent, which permissions should rule out."""
        if self.person_id is None:
            raise LookupError(self.address)
        return self.person_id

    @property
    def is_organiser(self) -> bool:
        return Role.ORGANISER in self.roles


class KnownPerson(Protocol):
    """What an `Actor` takes from the record of a person."""

    @property
    def id(self) -> int: ...
    @property
    def ref(self) -> str: ...
    @property
    def name(self) -> str | None: ...


class RoleSource(Protocol):
    """What roles are derived from. `store.people.find_role_facts` returns one."""

    @property
    def person(self) -> KnownPerson: ...
    @property
    def is_organiser(self) -> bool: ...
    @property
    def votes(self) -> bool | None: ...
    @property
    def has_applied(self) -> bool: ...
    @property
    def is_guest(self) -> bool: ...
    @property
    def is_unreachable(self) -> bool: ...


def load_actor(address: Address, facts: RoleSource) -> Actor:
    """Build the actor for a known person."""
    person = facts.person
    role_flags = {
        Role.PERSON: True,
        Role.ORGANISER: facts.is_organiser,
        Role.REPRESENTATIVE: facts.votes is True,
        Role.OBSERVER: facts.votes is False,
        Role.APPLICANT: facts.has_applied,
        Role.GUEST: facts.is_guest,
    }
    roles = frozenset(role for role, has_role in role_flags.items() if has_role)
    return Actor(address, person.id, person.ref, person.name, roles, facts.is_unreachable)


def is_outsider(store: Store, address: Address) -> bool:
    """Return whether the address has only roles that anybody can give themselves."""
    facts = store.people.find_role_facts(address)
    if facts is None:
        return True
    return load_actor(address, facts).roles <= {Role.PERSON, Role.APPLICANT}


def is_allowed(actor: Actor, permission: Permission) -> bool:
    """Return whether any of the actor's roles grants the permission."""
    return bool(actor.roles & ROLES_BY_PERMISSION[permission])
