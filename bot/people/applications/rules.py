"""Applications: what is asked for, who decides, and what an organiser should look at."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, tzinfo
from enum import StrEnum

from bot.people.organisations.rules import (
    Authority,
    Basis,
    Organisation,
    Particulars,
    Representative,
)
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal

PER_DAY, LIMIT_COUNTS = 3, timedelta(hours=24)
"""How many applications one person may send in 24 hours."""

DECIDED_WITHIN = 2
"""Working days in which a decision is promised, by `application-sent` in waiting.ftl."""

DAY_ENDS, REMINDED_AT = time(18), time(10)
"""Until when a promised day counts, and when it is recalled to those who decide."""

TURNED_DOWN_KEPT = timedelta(days=30)
"""How long the answers of a returned, refused or withdrawn application are kept."""

_ENTREPRENEUR = "Индивидуальный предприниматель"
_ENTREPRENEUR_INN = 12
_UNNUMBERED = frozenset({"б/н", "бн", "без номера", "нет", "none", "no number"})


class Kind(StrEnum):
    """What is asked for: a new participant, or to act for one that is known."""

    ORGANISATION = "organisation"
    JOINING = "joining"


class ApplicationStatus(StrEnum):
    """Where an application stands; the first two wait for a decision."""

    SENT = "sent"
    ASKED = "asked"
    RETURNED = "returned"
    ACCEPTED = "accepted"
    REFUSED = "refused"
    WITHDRAWN = "withdrawn"


WAITING = frozenset({ApplicationStatus.SENT, ApplicationStatus.ASKED})


@dataclass(frozen=True)
class Application:
    """One submission; `answers` are those of its form.

    `organisation_id` is the organisation to join, or the one that was made when it was accepted.
    """

    id: int
    kind: Kind
    person_id: int
    organisation_id: int | None
    inn: str
    answers: Mapping[str, str]
    status: ApplicationStatus
    sent_at: datetime
    decided_at: datetime | None
    decided_by: int | None
    reason: str
    question: str
    reply: str


@dataclass(frozen=True)
class Unanswered:
    """An application that waits for its applicant, and whether the bot can write to them."""

    application: Application
    since: datetime
    is_lost: bool


@dataclass(frozen=True)
class Background:
    """Earlier applications with the same ИНН, and short names of organisations much like it.

    `rivals` wait for a decision beside this one and claim the same organisation.
    """

    earlier: tuple[Application, ...]
    doubles: tuple[str, ...]
    rivals: tuple[Application, ...] = ()


class Finding(StrEnum):
    """What an organiser should look at before deciding."""

    KPP_MISSING = "kpp_missing"
    AUTHORITY_OBSERVES = "authority_observes"
    SCAN_MISSING = "scan_missing"
    REFUSED_BEFORE = "refused_before"


def promised_by(
    application: Application, zone: tzinfo, working_days_after: Callable[[date, int], date]
) -> datetime:
    """Return until when the applicant was promised a decision."""
    sent_on = application.sent_at.astimezone(zone).date()
    day = working_days_after(sent_on, DECIDED_WITHIN)
    return datetime.combine(day, DAY_ENDS, tzinfo=zone)


def check_is_waiting(application: Application) -> None:
    """Refuse what is decided or was taken back by its applicant."""
    if application.status not in WAITING:
        raise Refusal(f"application-is-{application.status}")


def check_may_reply(application: Application) -> None:
    """Refuse a reply where nothing was asked; until the decision it may be added to."""
    if application.status not in WAITING or not application.question:
        raise Refusal("application-nothing-asked")


def check_may_send(sent_today: int) -> None:
    if sent_today >= PER_DAY:
        raise Refusal("application-too-many", limit=PER_DAY)


def check_may_join(organisation: Organisation | None) -> Organisation:
    """Return the organisation if it takes representatives now."""
    if organisation is None or not organisation.is_confirmed:
        raise Refusal("application-cannot-join")
    return organisation


def is_correctable(application: Application) -> bool:
    """Tell whether it came back with its answers: they can be corrected and sent again."""
    has_come_back = application.status in {ApplicationStatus.RETURNED, ApplicationStatus.WITHDRAWN}
    return has_come_back and bool(application.answers)


def check_may_correct(application: Application, person_id: int) -> None:
    """Refuse to correct somebody else's application, or one that has not come back."""
    if application.person_id != person_id or not is_correctable(application):
        raise Refusal("application-not-returned")


@dataclass(frozen=True)
class Case:
    """An application with everything that whoever decides it should know.

    `organisation` is the one that it is about, where the cluster knows it, and `team` acts for it.
    `serves` are other participants for which the applicant acts. `proposal` waits for a second
    organiser.
    """

    application: Application
    background: Background
    organisation: Organisation | None = None
    team: tuple[Representative, ...] = ()
    serves: tuple[str, ...] = ()
    proposal: Proposal | None = None
    decided_by: str = ""

    @property
    def decider(self) -> Representative | None:
        """The main representative, who alone admits colleagues; None: organisers decide."""
        joins = self.application.kind is Kind.JOINING
        return next((r for r in self.team if joins and r.is_voting), None)

    @property
    def admitted(self) -> Organisation | None:
        """The participant that the application brought, as it is now."""
        is_accepted = self.application.status is ApplicationStatus.ACCEPTED
        is_new = is_accepted and self.application.kind is Kind.ORGANISATION
        found = self.organisation if is_new else None
        return found if found and found.is_confirmed else None

    def may_be_decided_by(self, person_id: int, *, is_organiser: bool) -> bool:
        """Tell whether a person may decide: never what they sent, nor who takes their own place."""
        if self.decider is not None:
            return self.decider.person_id == person_id
        concerned = {self.application.person_id, *(r.person_id for r in self.team)}
        return is_organiser and person_id not in concerned

    def is_shown_to(self, person_id: int, *, is_organiser: bool) -> bool:
        """Tell whether a person may look: the sender, organisers, and whoever decides."""
        decides = self.decider is not None and self.decider.person_id == person_id
        return is_organiser or decides or self.application.person_id == person_id

    def check_may_be_decided_by(self, person_id: int, *, is_organiser: bool) -> None:
        if not self.is_shown_to(person_id, is_organiser=is_organiser):
            raise Refusal("application-none")
        check_is_waiting(self.application)
        if not self.may_be_decided_by(person_id, is_organiser=is_organiser):
            is_own = self.application.person_id == person_id
            raise Refusal("application-is-yours" if is_own else "application-for-others")


def particulars_of(answers: Mapping[str, str]) -> Particulars:
    """Return what the form says of the organisation; skipped questions are empty."""
    return Particulars(**{name: answers.get(name, "") for name in Particulars.__dataclass_fields__})


def is_contact(answers: Mapping[str, str]) -> bool:
    """Tell whether somebody has no right to act yet, and so neither a vote."""
    return answers.get("basis") == Basis.CONTACT


def _numbered(number: str) -> str:
    """Return the number of a power of attorney; «б/н» means that it has none."""
    return "" if number.casefold().rstrip(".") in _UNNUMBERED else number


def authority_of(answers: Mapping[str, str]) -> Authority:
    """Return the basis on which the applicant acts."""
    basis = Basis(answers["basis"])
    if basis is not Basis.PROXY:
        return Authority(basis)
    return Authority(
        Basis.PROXY,
        number=_numbered(answers.get("proxy_number", "")),
        issued=date.fromisoformat(answers["proxy_date"]),
        valid_until=date.fromisoformat(answers["proxy_until"]),
        scan=answers.get("scan", ""),
    )


_HEADS = re.compile(
    r"(?:генеральный директор|ректор|главный врач|главврач|президент|министр|губернатор"
    r"|председатель(?: (?:правления|совета|комитета))?|general director|ceo|rector|president"
    r"|chief (?:executive|physician)|minister)(?!\w)(?! (?:по|филиала|for)(?!\w))",
)
_HEADS_ALONE = re.compile(
    r"(?:директор|руководитель|глава|управляющий|director|head)"
    r"(?: (?:ооо|ао|пао|ано|фгбу|фгбну|гбуз|гау|организации|учреждения|предприятия|компании"
    r"|фонда|института|колледжа|школы|of the organi[sz]ation)(?!\w).*)?"
)
_ACTING = re.compile(r"и\. ?о\.|и\.? ?о |врио|исполняющ|временно|acting|учредитель|собственник")


def acts_as(position: str) -> Basis | None:
    """Tell by the position whether somebody needs a power of attorney; None: ask them.

    A head acts without one, a deputy, an assistant and the head of a branch or an office do not.
    """
    said = " ".join(position.casefold().replace("ё", "е").split())
    if _ACTING.match(said):
        return None
    is_head = _HEADS.match(said) or _HEADS_ALONE.fullmatch(said)
    return Basis.HEAD if is_head else Basis.PROXY


def completed(answers: Mapping[str, str]) -> dict[str, str]:
    """Return the answers of an application with what follows from them.

    An entrepreneur is the organisation, so one name says all.
    """
    if not is_entrepreneur(answers):
        return dict(answers)
    return {
        "full_name": f"{_ENTREPRENEUR} {answers['name']}",
        "short_name": f"ИП {answers['name']}",
        "legal_form": "ip",
        "position": _ENTREPRENEUR,
        "basis": Basis.HEAD,
        **answers,
    }


def is_numbered(number: str) -> bool:
    """Tell whether it can be the number of a power of attorney, «б/н» included."""
    return any(map(str.isdigit, number)) or not _numbered(number)


def is_entrepreneur(answers: Mapping[str, str]) -> bool:
    """Tell by the length of the ИНН whether the applicant is an individual entrepreneur."""
    return len(answers.get("inn", "")) == _ENTREPRENEUR_INN


def findings(application: Application, background: Background) -> tuple[Finding, ...]:
    """Return what applies, the most serious first."""
    answers, refused = application.answers, ApplicationStatus.REFUSED
    seen = {
        Finding.REFUSED_BEFORE: any(e.status is refused for e in background.earlier),
        Finding.SCAN_MISSING: answers.get("basis") == "proxy" and not answers.get("scan"),
        Finding.KPP_MISSING: application.kind is Kind.ORGANISATION
        and not is_entrepreneur(answers)
        and not answers.get("kpp"),
        Finding.AUTHORITY_OBSERVES: answers.get("cluster_role") == "authority",
    }
    return tuple(finding for finding, is_seen in seen.items() if is_seen)
