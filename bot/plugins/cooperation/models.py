"""Links between participants, joint projects, and the needs of both."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum


class LinkKind(StrEnum):
    SUPPLY = "supply"
    SERVICE = "service"
    RND = "rnd"
    """Research and development."""
    CLINICAL = "clinical"
    TRAINING = "training"
    SALES = "sales"
    INFRASTRUCTURE = "infrastructure"
    FINANCE = "finance"


class LinkState(StrEnum):
    PROPOSED = "proposed"
    """One side has stated it, and the other has yet to answer."""
    CONFIRMED = "confirmed"
    """It counts, and other participants see it. No other state does either."""
    DISPUTED = "disputed"
    """A side has said that it is wrong."""
    ENDED = "ended"


@dataclass(frozen=True, kw_only=True)
class Link:
    """One organisation supplies something to another, or plans to."""

    id: int = 0
    supplier_id: int
    customer_id: int
    supplier_name: str = ""
    customer_name: str = ""
    kind: LinkKind
    subject: str
    """What is supplied."""
    is_active: bool
    """Whether it already works; False for a planned link."""
    has_contract: bool | None = None
    """The answer to "Is there a signed contract?"; None if it is not stated."""
    contract: str | None = None
    """The contract's number and date, as typed. Members other than the sides never see it."""
    state: LinkState = LinkState.PROPOSED
    asked_id: int | None = None
    """The side that is to answer or has answered; None if staff stated it and nobody objects."""
    is_entered: bool = False
    """Whether staff stated the link, or entered the answer."""
    is_changed: bool = False
    """Whether its terms have changed since it was last confirmed."""
    has_supplier_confirmed: bool = False
    """Whether the supplier has confirmed a link that staff stated. Both sides can still object."""
    has_customer_confirmed: bool = False
    """The same for the customer."""

    @property
    def side_ids(self) -> tuple[int, int]:
        return self.supplier_id, self.customer_id

    @property
    def answering_ids(self) -> tuple[int, ...]:
        """The sides that may say whether it is right."""
        if self.asked_id is None:
            return self.side_ids
        return (self.asked_id,)

    @property
    def asked_name(self) -> str:
        return self.supplier_name if self.asked_id == self.supplier_id else self.customer_name

    @property
    def is_confirmed(self) -> bool:
        return self.state is LinkState.CONFIRMED

    @property
    def is_agreed(self) -> bool:
        """Whether a side has itself confirmed its present terms. A link may count without that."""
        is_own_answer = not (self.is_entered or self.is_changed)
        return self.is_confirmed and (is_own_answer or self.is_confirmed_entry)

    @property
    def is_confirmed_entry(self) -> bool:
        """Whether staff stated it, and a side has confirmed it since."""
        return self.has_supplier_confirmed or self.has_customer_confirmed


class ProjectStage(StrEnum):
    """How far a joint project has got."""

    IDEA = "idea"
    DEVELOPMENT = "development"
    PILOT = "pilot"
    PRODUCTION = "production"
    CLOSED = "closed"


@dataclass(frozen=True, kw_only=True)
class Project:
    """A joint project, which its lead and staff edit."""

    id: int = 0
    title: str
    goal: str
    lead_id: int
    lead_name: str = ""
    ticked: Mapping[int, str] = field(default_factory=dict)
    """The present participants that were ticked in the form: id -> name, ordered by name.

    The lead may be one of them.
    """
    former: Mapping[int, str] = field(default_factory=dict)
    """Those that were ticked and have since left the cluster: id -> name. Read only."""
    roles: str | None = None
    """Who does what, as free text."""
    stage: ProjectStage = ProjectStage.IDEA
    budget: str | None = None
    """The budget as typed, with its currency. It is free text, and so is never added up."""
    starts_on: date | None = None
    ends_on: date | None = None
    result: str | None = None
    """The expected result."""
    needs: str | None = None
    """What the project still needs, one thing on each line."""
    priority: int | None = None
    """Its rank, which staff set. 1 is the highest, and projects may share one."""

    @property
    def participants(self) -> dict[int, str]:
        """The organisations that take part beside the lead: id -> name."""
        participants = dict(self.ticked)
        participants.pop(self.lead_id, None)
        return participants

    @property
    def partners_on_record(self) -> dict[int, str]:
        """Its `participants` and, once it is closed, those that have left the cluster too."""
        if self.is_open:
            return self.participants
        partners = {**self.ticked, **self.former}
        partners.pop(self.lead_id, None)
        return partners

    @property
    def member_ids(self) -> set[int]:
        """The lead and the participants."""
        return {self.lead_id, *self.ticked}

    @property
    def is_open(self) -> bool:
        return self.stage is not ProjectStage.CLOSED


@dataclass(frozen=True)
class Need:
    """One line of the needs on an organisation's card or of a project. It is not stored."""

    text: str
    owner_id: int
    """The organisation that has the need, or leads the project that has it."""
    owner_name: str
    project: Project | None = None
