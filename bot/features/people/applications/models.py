"""An application: somebody's request to admit their organisation to the cluster."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.features.people.models import Listing, Organisation
from bot.features.people.organisations.rules import AUTHORITY
from bot.features.people.organisations.sameness import Match

ORGANISATION_KEY = "applicant_organisation"
"""The answer that holds the organisation's short name."""
FULL_NAME_KEY = "applicant_full_name"
INN_KEY = "applicant_inn"
OGRN_KEY = "applicant_ogrn"
KPP_KEY = "applicant_kpp"
ADDRESS_KEY = "applicant_address"
ROLE_KEY = "applicant_role"
SPECIALISATION_KEY = "applicant_specialisation"
NAME_KEY = "applicant_name"
POSITION_KEY = "applicant_position"
PHONE_KEY = "applicant_phone"
EMAIL_KEY = "applicant_email"
"""An address that was typed beside the name or telephone. A listing keeps it as plain text."""
FORM_NAME = "application"

MAX_APPLICATIONS_PER_DAY = 3
"""The limit for one address. Corrections do not count, since nobody is notified of them."""

ANSWERS_TTL = timedelta(days=30)
"""How long the answers and the reason for a refusal are kept after the decision."""


class ApplicationStatus(StrEnum):
    PENDING = "pending"
    ACCEPTED = "accepted"
    REFUSED = "refused"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True)
class Application:
    id: int
    person_id: int
    answers: Mapping[str, str]
    """The answers to the form, by question key; empty once erased."""
    version: int
    """A counter of corrections. A decision names the version that it is about."""
    status: ApplicationStatus
    sent_at: datetime
    reason: str | None
    """Why it was refused."""
    organisation_id: int | None
    """The organisation for which the applicant was listed on acceptance."""
    closed_at: datetime | None = None

    @property
    def organisation_name(self) -> str:
        """The organisation's short name; "" once the answers are erased."""
        return self.answers.get(ORGANISATION_KEY, "")

    @property
    def is_pending(self) -> bool:
        return self.status is ApplicationStatus.PENDING

    @property
    def can_prefill_form(self) -> bool:
        """Whether a corrected or repeated application starts with this one's answers."""
        return self.status is not ApplicationStatus.ACCEPTED and bool(self.answers)


@dataclass(frozen=True)
class ApplicationReview:
    """A pending application with what only staff may know about it."""

    application: Application
    match: Organisation | None
    """The present or former participant that is, or may be, the same organisation."""
    listings: Sequence[Listing]
    """The people who are listed for `match`."""
    has_same_number: bool
    """Whether `match` has the same INN or OGRN, so that it cannot be a mere namesake."""
    likely_match: Match | None = None
    """`match` with the reasons, if it has neither the same number nor the same name."""
    namesakes: Sequence[tuple[Listing, str]] = ()
    """Listed people whose name is like the applicant's, each with their organisation's name."""

    @property
    def is_authority(self) -> bool:
        """Whether staff are asked about the vote. The chosen role decides that, never the name."""
        return self.application.answers[ROLE_KEY] == AUTHORITY

    @property
    def is_further_person(self) -> bool:
        """Whether `match` has people already, and the applicant is not one of them."""
        person_ids = [listing.person_id for listing in self.listings]
        return bool(person_ids) and self.application.person_id not in person_ids

    @property
    def match_id(self) -> int:
        """The id of `match` as a button carries it: 0 if there is none."""
        return self.match.id if self.match else 0
