"""Applications: statuses, limits, deadlines, who may decide, and warnings for reviewers."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from enum import StrEnum

from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    OrganisationDetails,
    Representative,
)
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal

MAX_APPLICATIONS_PER_DAY = 3
RATE_LIMIT_WINDOW = timedelta(hours=24)

DECISION_WORKING_DAYS = 2
"""Promised to applicants by the locale message `application-sent`."""

DEADLINE_TIME = time(18)
REMINDER_TIME = time(10)

UNSUCCESSFUL_ANSWERS_TTL = timedelta(days=30)
"""How long the answers of a returned, refused or withdrawn application are stored."""

_ENTREPRENEUR_TITLE = "Индивидуальный предприниматель"
_ENTREPRENEUR_INN_DIGITS = 12
_NO_NUMBER_ANSWERS = frozenset({"б/н", "бн", "без номера", "нет", "none", "no number"})


_HEAD_TITLE_PATTERN = re.compile(
    r"(?:генеральный директор|ректор|главный врач|главврач|президент|министр|губернатор"
    r"|председатель(?: (?:правления|совета|комитета))?|general director|ceo|rector|president"
    r"|chief (?:executive|physician)|minister)(?!\w)(?! (?:по|филиала|for)(?!\w))"
)
_GENERIC_HEAD_TITLE_PATTERN = re.compile(
    r"(?:директор|руководитель|глава|управляющий|director|head)"
    r"(?: (?:ооо|ао|пао|ано|фгбу|фгбну|гбуз|гау|организации|учреждения|предприятия|компании"
    r"|фонда|института|колледжа|школы|of the organi[sz]ation)(?!\w).*)?"
)
_AMBIGUOUS_TITLE_PATTERN = re.compile(
    r"и\. ?о\.|и\.? ?о |врио|исполняющ|временно|acting|учредитель|собственник"
)


class ApplicationKind(StrEnum):
    ORGANISATION = "organisation"
    """Register a new organisation, or claim a registered one."""
    JOINING = "joining"
    """Join a registered organisation as a representative or contact."""


class ApplicationStatus(StrEnum):
    SENT = "sent"
    ASKED = "asked"
    """Still pending; the applicant has a reviewer's question to answer."""
    RETURNED = "returned"
    """Closed; the applicant may correct the answers and submit a new application."""
    ACCEPTED = "accepted"
    REFUSED = "refused"
    WITHDRAWN = "withdrawn"


PENDING_STATUSES = frozenset({ApplicationStatus.SENT, ApplicationStatus.ASKED})


@dataclass(frozen=True)
class Application:
    """One submission of an application form."""

    id: int
    kind: ApplicationKind
    person_id: int
    organisation_id: int | None
    """The organisation to join or claim, or the one created on acceptance."""
    inn: str
    answers: Mapping[str, str]
    """Form answers by question key; empty once erased."""
    status: ApplicationStatus
    sent_at: datetime
    decided_at: datetime | None
    decided_by: int | None
    reason: str
    """Why it was returned or refused."""
    question: str
    """The reviewer's latest question, or ""."""
    reply: str


@dataclass(frozen=True)
class UnansweredApplication:
    """An application that awaits a reply or a correction from its applicant."""

    application: Application
    since: datetime
    is_unreachable: bool


@dataclass(frozen=True)
class RelatedRecords:
    """Other applications and organisations that a reviewer should know about."""

    earlier: tuple[Application, ...]
    """Earlier applications with the same INN."""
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
    decided_by_name: str = ""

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

    def is_visible_to(self, person_id: int, *, is_organiser: bool) -> bool:
        """Return whether the person is an organiser, the applicant or the colleague reviewer."""
        reviewer = self.colleague_reviewer
        is_reviewer = reviewer is not None and reviewer.person_id == person_id
        return is_organiser or is_reviewer or self.application.person_id == person_id

    def check_can_be_decided_by(self, person_id: int, *, is_organiser: bool) -> None:
        """Raise Refusal unless the application is pending and the person may decide it."""
        if not self.is_visible_to(person_id, is_organiser=is_organiser):
            raise Refusal("application-none")
        check_application_pending(self.application)
        if not self.can_be_decided_by(person_id, is_organiser=is_organiser):
            is_own = self.application.person_id == person_id
            raise Refusal("application-is-yours" if is_own else "application-for-others")


def check_application_pending(application: Application) -> None:
    """Raise Refusal if the application was decided or withdrawn."""
    if application.status not in PENDING_STATUSES:
        raise Refusal(f"application-is-{application.status}")


def check_can_reply(application: Application) -> None:
    """Raise Refusal unless the application is pending and a reviewer has asked a question."""
    if application.status not in PENDING_STATUSES or not application.question:
        raise Refusal("application-nothing-asked")


def check_daily_limit(recent_count: int) -> None:
    """Raise Refusal if the applications of the last 24 hours have reached the limit."""
    if recent_count >= MAX_APPLICATIONS_PER_DAY:
        raise Refusal("application-too-many", limit=MAX_APPLICATIONS_PER_DAY)


def check_joinable(organisation: Organisation | None) -> Organisation:
    """Return the organisation, or raise Refusal if it is missing or inactive."""
    if organisation is None or not organisation.is_confirmed:
        raise Refusal("application-cannot-join")
    return organisation


def is_correctable(application: Application) -> bool:
    """Return whether the application was returned or withdrawn and still has its answers."""
    can_resubmit = application.status in {ApplicationStatus.RETURNED, ApplicationStatus.WITHDRAWN}
    return can_resubmit and bool(application.answers)


def check_can_correct(application: Application, person_id: int) -> None:
    """Raise Refusal unless the application is the person's own and can be resubmitted."""
    if application.person_id != person_id or not is_correctable(application):
        raise Refusal("application-not-returned")


def details_from_answers(answers: Mapping[str, str]) -> OrganisationDetails:
    """Build organisation details from form answers; skipped questions become ""."""
    return OrganisationDetails(
        **{name: answers.get(name, "") for name in OrganisationDetails.__dataclass_fields__}
    )


def is_contact(answers: Mapping[str, str]) -> bool:
    """Return whether the applicant joins only as a contact, with no right to act or vote."""
    return answers.get("basis") == Basis.CONTACT


def _normalise_proxy_number(number: str) -> str:
    """Return "" for answers such as «б/н», which mean that there is no number."""
    return "" if number.casefold().rstrip(".") in _NO_NUMBER_ANSWERS else number


def authority_from_answers(answers: Mapping[str, str]) -> Authority:
    """Build the applicant's authority to act (head, power of attorney or contact)."""
    basis = Basis(answers["basis"])
    if basis is not Basis.PROXY:
        return Authority(basis)
    return Authority(
        Basis.PROXY,
        number=_normalise_proxy_number(answers.get("proxy_number", "")),
        issued=date.fromisoformat(answers["proxy_date"]),
        valid_until=date.fromisoformat(answers["proxy_until"]),
        scan=answers.get("scan", ""),
    )


def infer_basis(position: str) -> Basis | None:
    """Infer from a job title whether its holder needs a power of attorney.

    Returns HEAD for the head of an organisation, None if the person must be asked (acting heads,
    founders, owners), and PROXY for everyone else, including deputies and heads of branches.
    """
    title = " ".join(position.casefold().replace("ё", "е").split())
    if _AMBIGUOUS_TITLE_PATTERN.match(title):
        return None
    is_head = _HEAD_TITLE_PATTERN.match(title) or _GENERIC_HEAD_TITLE_PATTERN.fullmatch(title)
    return Basis.HEAD if is_head else Basis.PROXY


def with_entrepreneur_defaults(answers: Mapping[str, str]) -> dict[str, str]:
    """Copy the answers, filling in names, legal form, position and basis for an entrepreneur."""
    if not is_entrepreneur(answers):
        return dict(answers)
    return {
        "full_name": f"{_ENTREPRENEUR_TITLE} {answers['name']}",
        "short_name": f"ИП {answers['name']}",
        "legal_form": "ip",
        "position": _ENTREPRENEUR_TITLE,
        "basis": Basis.HEAD,
        **answers,
    }


def is_valid_proxy_number(number: str) -> bool:
    """Return whether a power of attorney number has a digit or says "no number" («б/н»)."""
    return any(map(str.isdigit, number)) or not _normalise_proxy_number(number)


def is_entrepreneur(answers: Mapping[str, str]) -> bool:
    """Return whether the INN has 12 digits, as an individual entrepreneur's does."""
    return len(answers.get("inn", "")) == _ENTREPRENEUR_INN_DIGITS


def list_findings(application: Application, related: RelatedRecords) -> tuple[Finding, ...]:
    """Return the reviewer warnings that apply to an application, most serious first."""
    answers, refused = application.answers, ApplicationStatus.REFUSED
    conditions = {
        Finding.REFUSED_BEFORE: any(earlier.status is refused for earlier in related.earlier),
        Finding.SCAN_MISSING: answers.get("basis") == "proxy" and not answers.get("scan"),
        Finding.KPP_MISSING: application.kind is ApplicationKind.ORGANISATION
        and not is_entrepreneur(answers)
        and not answers.get("kpp"),
        Finding.AUTHORITY_OBSERVES: answers.get("cluster_role") == "authority",
    }
    return tuple(finding for finding, applies in conditions.items() if applies)
