"""Who may submit, see and decide applications, and the warnings for reviewers."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from types import MappingProxyType
from zoneinfo import ZoneInfo

import pytest

from bot.people.application_review.rules import (
    ApplicationReview,
    Finding,
    RelatedRecords,
    list_findings,
)
from bot.people.application_review.services import decision_deadline
from bot.people.applications.forms import COLLEAGUE_QUESTIONS, FORMS_BY_KIND
from bot.people.applications.rules import (
    MAX_APPLICATIONS_PER_DAY,
    PENDING_STATUSES,
    Application,
    ApplicationKind,
    ApplicationStatus,
    authority_from_answers,
    check_application_pending,
    check_can_correct,
    check_daily_limit,
    details_from_answers,
    is_entrepreneur,
)
from bot.people.organisations.rules import Authority, Basis, OrganisationDetails, Representative
from bot.refusal import Refusal
from bot.ui.forms.engine import ParseContext
from tests.support.samples.calendar import CALENDAR

MORNING = datetime(2026, 11, 25, 3, 0, tzinfo=UTC)
ANSWERS = {
    "inn": "5499000018",
    "ogrn": "1165499000017",
    "kpp": "549901001",
    "short_name": "АО «Обской медтехнопарк»",
    "cluster_role": "infrastructure",
    "basis": "head",
}
SENT = Application(
    id=1,
    kind=ApplicationKind.ORGANISATION,
    person_id=10,
    organisation_id=None,
    inn="5499000018",
    answers=MappingProxyType(ANSWERS),
    status=ApplicationStatus.SENT,
    sent_at=MORNING,
    decided_at=None,
    decided_by=None,
    reason="",
    question="",
    reply="",
)
JOINING = replace(
    SENT,
    kind=ApplicationKind.JOINING,
    organisation_id=5,
    answers=MappingProxyType({"basis": "head"}),
)
VOTING = Representative(
    id=1,
    organisation_id=5,
    person_id=20,
    ref="p-voting",
    name="Образцова Ольга",
    language="ru",
    position="Директор",
    phone="+73830000001",
    email="org01@example.org",
    authority=Authority(Basis.HEAD),
    is_voting=True,
)
COLLEAGUE = replace(VOTING, id=2, person_id=21, ref="p-colleague", is_voting=False)
TEAM = (VOTING, COLLEAGUE)
APPLICANT, STRANGER = 10, 99
EMPTY_BACKGROUND = RelatedRecords(was_refused=False, duplicate_names=())


def application_with(**answers: str) -> Application:
    return replace(SENT, answers={**ANSWERS, **answers})


@pytest.mark.parametrize("status", sorted(PENDING_STATUSES))
def test_pending_application_can_be_decided(status: ApplicationStatus):
    check_application_pending(replace(SENT, status=status))


@pytest.mark.parametrize("status", sorted(set(ApplicationStatus) - PENDING_STATUSES))
def test_second_decision_is_refused_with_the_current_status(status: ApplicationStatus):
    with pytest.raises(Refusal, match=f"^application-is-{status}$"):
        check_application_pending(replace(SENT, status=status))


def test_the_fourth_application_of_a_day_is_refused():
    check_daily_limit(MAX_APPLICATIONS_PER_DAY - 1)
    with pytest.raises(Refusal, match="application-too-many") as refusal:
        check_daily_limit(MAX_APPLICATIONS_PER_DAY)
    assert refusal.value.details == {"limit": 3}


def test_applicant_can_correct_a_returned_application():
    check_can_correct(replace(SENT, status=ApplicationStatus.RETURNED))


@pytest.mark.parametrize(
    "status", [s for s in ApplicationStatus if s not in {"returned", "withdrawn"}]
)
def test_correction_is_refused_for_other_statuses(status: ApplicationStatus):
    with pytest.raises(Refusal, match="application-not-returned"):
        check_can_correct(replace(SENT, status=status))


def make_case(application: Application, *team: Representative) -> ApplicationReview:
    return ApplicationReview(application, EMPTY_BACKGROUND, representatives=team)


@pytest.mark.parametrize(
    ("case", "person_id", "is_organiser"),
    [
        (make_case(SENT), STRANGER, True),
        (make_case(SENT, *TEAM), STRANGER, True),
        (make_case(JOINING), STRANGER, True),  # nobody is left to admit a colleague
        (make_case(JOINING, *TEAM), VOTING.person_id, False),
        (make_case(JOINING, *TEAM), VOTING.person_id, True),
    ],
)
def test_organiser_or_voting_representative_can_decide(
    case: ApplicationReview, person_id: int, *, is_organiser: bool
):
    case.check_can_be_decided_by(person_id, is_organiser=is_organiser)


@pytest.mark.parametrize("case", [make_case(SENT), make_case(JOINING), make_case(JOINING, *TEAM)])
def test_nobody_decides_on_their_own_application(case: ApplicationReview):
    for is_organiser in (True, False):
        with pytest.raises(Refusal, match=r"^application-is-yours$"):
            case.check_can_be_decided_by(APPLICANT, is_organiser=is_organiser)


@pytest.mark.parametrize(
    ("case", "person_id"),
    [
        (make_case(JOINING, *TEAM), STRANGER),  # the voting representative decides
        (make_case(SENT, *TEAM), VOTING.person_id),  # the application is for their own organisation
        (make_case(SENT, *TEAM), COLLEAGUE.person_id),
    ],
)
def test_organiser_cannot_decide_for_a_team_or_their_own_organisation(
    case: ApplicationReview, person_id: int
):
    with pytest.raises(Refusal, match=r"^application-for-others$"):
        case.check_can_be_decided_by(person_id, is_organiser=True)


@pytest.mark.parametrize(
    ("case", "person_id"),
    [
        (make_case(SENT, *TEAM), VOTING.person_id),
        (make_case(SENT), STRANGER),
        (make_case(JOINING, *TEAM), COLLEAGUE.person_id),
        (make_case(JOINING, *TEAM), STRANGER),
    ],
)
def test_unauthorised_decision_is_refused(case: ApplicationReview, person_id: int):
    with pytest.raises(Refusal, match=r"^application-for-others$"):
        case.check_can_be_decided_by(person_id, is_organiser=False)


@pytest.mark.parametrize("status", sorted(set(ApplicationStatus) - PENDING_STATUSES))
def test_decided_application_cannot_be_decided_again(status: ApplicationStatus):
    settled = make_case(replace(SENT, status=status))
    with pytest.raises(Refusal, match=f"^application-is-{status}$"):
        settled.check_can_be_decided_by(STRANGER, is_organiser=True)


def test_decision_is_due_on_the_evening_of_the_second_working_day():
    zone = ZoneInfo("Asia/Novosibirsk")
    thursday = replace(SENT, sent_at=datetime(2026, 11, 26, 18, 0, tzinfo=UTC))  # Friday locally
    promised = decision_deadline(thursday, CALENDAR)
    assert promised == datetime(2026, 12, 1, 18, 0, tzinfo=zone)


def test_decision_deadline_skips_holidays():
    zone = ZoneInfo("Asia/Novosibirsk")
    sent = replace(SENT, sent_at=datetime(2026, 4, 30, 5, 0, tzinfo=UTC))  # Thursday; 1 May is off
    promised = decision_deadline(sent, CALENDAR)
    assert promised == datetime(2026, 5, 5, 18, 0, tzinfo=zone)


def test_each_application_kind_has_its_own_form():
    assert [FORMS_BY_KIND[kind].name for kind in ApplicationKind] == ["application", "joining"]


def test_entrepreneur_is_recognised_by_a_twelve_digit_inn():
    assert is_entrepreneur({"inn": "549900001242"})
    assert not is_entrepreneur({"inn": "5499000018"})
    assert not is_entrepreneur({})


def test_complete_application_has_no_findings():
    assert list_findings(SENT, EMPTY_BACKGROUND) == ()


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({"kpp": ""}, (Finding.KPP_MISSING,)),
        ({"kpp": "", "inn": "549900001242"}, ()),
        ({"basis": "proxy"}, (Finding.SCAN_MISSING,)),
        ({"basis": "proxy", "scan": ""}, (Finding.SCAN_MISSING,)),
        ({"basis": "proxy", "scan": "photo:A"}, ()),
        ({"cluster_role": "authority"}, (Finding.AUTHORITY_OBSERVES,)),
    ],
)
def test_findings_depend_on_the_answers(answers: dict[str, str], expected: tuple[Finding, ...]):
    assert list_findings(application_with(**answers), EMPTY_BACKGROUND) == expected


def test_missing_kpp_is_not_a_finding_when_joining():
    joining = replace(JOINING, answers={"basis": "proxy"})
    assert list_findings(joining, EMPTY_BACKGROUND) == (Finding.SCAN_MISSING,)


def test_earlier_refusal_is_the_first_finding():
    result = list_findings(
        application_with(kpp="", basis="proxy"), replace(EMPTY_BACKGROUND, was_refused=True)
    )
    assert result == (Finding.REFUSED_BEFORE, Finding.SCAN_MISSING, Finding.KPP_MISSING)


def test_own_refusal_is_not_reported_as_an_earlier_one():
    assert list_findings(replace(SENT, status=ApplicationStatus.REFUSED), EMPTY_BACKGROUND) == ()


def test_possible_duplicate_is_not_a_finding():
    assert (
        list_findings(SENT, replace(EMPTY_BACKGROUND, duplicate_names=("ООО «Обь-Имплант»",))) == ()
    )


def test_organisation_details_default_to_none_and_omit_personal_data():
    answers = {"full_name": "АО «Ёж»", "short_name": "Ёж", "kpp": "", "phone": "+73830000001"}

    expected = OrganisationDetails(full_name="АО «Ёж»", short_name="Ёж")
    assert details_from_answers(answers) == expected


def test_authority_of_a_head_ignores_power_of_attorney_answers():
    answers = {"basis": "head", "proxy_number": "14", "proxy_date": "2026-06-20", "scan": "photo:A"}
    assert authority_from_answers(answers) == Authority(Basis.HEAD)


def test_power_of_attorney_number_and_scan_are_optional():
    dates = {"basis": "proxy", "proxy_date": "2026-06-20", "proxy_until": "2026-12-31"}
    issued, until = date(2026, 6, 20), date(2026, 12, 31)

    assert authority_from_answers(dates) == Authority(
        Basis.POWER_OF_ATTORNEY, None, issued, until, None
    )
    more = {"proxy_number": "14/ё", "scan": "photo:A"}
    assert authority_from_answers(dates | more) == Authority(
        Basis.POWER_OF_ATTORNEY, "14/ё", issued, until, "photo:A"
    )


@pytest.mark.parametrize("text", ["б/н", "Б/Н.", "без номера", "none"])
def test_no_number_placeholder_becomes_none(text):
    answers = {"basis": "proxy", "proxy_date": "2026-01-01", "proxy_until": "2026-12-31"}
    assert authority_from_answers(answers | {"proxy_number": text}).number is None


def test_none_means_no_number_and_not_no_power_of_attorney():
    question = next(each for each in COLLEAGUE_QUESTIONS if each.key == "proxy_number")
    context = ParseContext({}, MORNING)
    assert question.parse_many("none", context) == {"proxy_number": "none"}
    assert question.parse_many("no number of 05.07.2026", context)["proxy_number"] == "no number"
    _, no_power_of_attorney = question.suggest({}).answers[-1]
    assert question.parse_many(no_power_of_attorney, context) == {"basis": Basis.CONTACT}
