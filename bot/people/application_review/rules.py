"""Reviewing applications: the deadline, who may decide, and warnings for reviewers."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import time
from enum import StrEnum

from bot.people.applications.rules import (
    Application,
    ApplicationKind,
    ApplicationStatus,
    check_application_pending,
    is_entrepreneur,
)
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal

DECISION_WORKING_DAYS = 2
"""Promised to applicants by the locale message `application-sent`."""

DEADLINE_TIME = time(18)
REVIEW_REMINDER_TIME = time(10)


@dataclass(frozen=True)
class RelatedRecords:
    """Other applications and organisations that a reviewer should know about."""

    was_refused: bool
    """Whether an earlier application with the same INN was refused."""
    duplicate_names: tuple[str, ...]
    """Short names of organisations with another INN but the same OGRN or name."""
    competing: tuple[Application, ...] = ()
    """Other pending applications for the same organisation."""


class Finding(StrEnum):
    """A warning shown to the reviewer."""

    KPP_MISSING = "kpp_missing"
    AUTHORITY_OBSERVES = "authority_observes"
    """The applicant is a public authority, which is an observer by default."""
    SCAN_MISSING = "scan_missing"
    REFUSED_BEFORE = "refused_before"


@dataclass(frozen=True)
class ApplicationReview:
    """An application with everything that its reviewer needs to know."""

    application: Application
    related: RelatedRecords
    organisation: Organisation | None = None
    """The registered organisation with the application's INN, if any."""
    representatives: tuple[Representative, ...] = ()
    other_organisation_names: tuple[str, ...] = ()
    """Other participants that the applicant represents."""
    proposal: Proposal | None = None
    """The open proposal to accept the application, or to grant the vote after acceptance."""
    decided_by_name: str | None = None
    sign_in: str | None = None
    """The email address with which the applicant signs in, or else "Telegram"."""

    @property
    def other_sign_in(self) -> str | None:
        """`sign_in` if the application states another address. Only organisers may see it."""
        if self.colleague_reviewer:
            return None
        stated = self.application.answers.get("email", "").casefold()
        return self.sign_in if stated != (self.sign_in or "").casefold() else None

    @property
    def colleague_reviewer(self) -> Representative | None:
        """The voting representative, who alone decides a request to join.

        None if organisers decide.
        """
        is_joining = self.application.kind is ApplicationKind.JOINING
        return next((r for r in self.representatives if is_joining and r.is_voting), None)

    @property
    def admitted_organisation(self) -> Organisation | None:
        """The organisation that this application brought in, if it is still active."""
        is_accepted = self.application.status is ApplicationStatus.ACCEPTED
        is_new = is_accepted and self.application.kind is ApplicationKind.ORGANISATION
        organisation = self.organisation if is_new else None
        return organisation if organisation and organisation.is_confirmed else None

    def can_be_decided_by(self, person_id: int, *, is_organiser: bool) -> bool:
        """Return whether the person may decide the application, whatever its status.

        If there is a colleague reviewer, only they may. Otherwise any organiser may who is neither
        the applicant nor one of the organisation's representatives.
        """
        if self.colleague_reviewer is not None:
            return self.colleague_reviewer.person_id == person_id
        conflicted_ids = {self.application.person_id, *(r.person_id for r in self.representatives)}
        return is_organiser and person_id not in conflicted_ids

    def awaits(self, person_id: int, *, is_organiser: bool) -> bool:
        """Return whether the person may decide and has not already proposed to accept."""
        is_proposer = self.proposal is not None and self.proposal.proposed_by == person_id
        return not is_proposer and self.can_be_decided_by(person_id, is_organiser=is_organiser)

    def check_can_be_decided_by(self, person_id: int, *, is_organiser: bool) -> None:
        """Raise Refusal unless the application is pending and the person may decide it."""
        check_application_pending(self.application)
        if not self.can_be_decided_by(person_id, is_organiser=is_organiser):
            is_own = self.application.person_id == person_id
            raise Refusal("application-is-yours" if is_own else "application-for-others")


def list_findings(application: Application, related: RelatedRecords) -> tuple[Finding, ...]:
    """Return the reviewer warnings that apply to an application, most serious first."""
    answers = application.answers
    conditions = {
        Finding.REFUSED_BEFORE: related.was_refused,
        Finding.SCAN_MISSING: answers.get("basis") == Basis.POWER_OF_ATTORNEY
        and not answers.get("scan"),
        Finding.KPP_MISSING: "ogrn" in answers
        and not is_entrepreneur(answers)
        and not answers.get("kpp"),
        Finding.AUTHORITY_OBSERVES: answers.get("cluster_role") == "authority",
    }
    return tuple(finding for finding, applies in conditions.items() if applies)
