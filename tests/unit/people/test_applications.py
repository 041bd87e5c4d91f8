"""Rules of applications: who may send, correct, see and decide, and what looks wrong."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from types import MappingProxyType
from zoneinfo import ZoneInfo

import pytest

from bot.people.applications.forms import FORMS_BY_KIND
from bot.people.applications.rules import (
    MAX_APPLICATIONS_PER_DAY,
    PENDING_STATUSES,
    Application,
    ApplicationKind,
    ApplicationReview,
    ApplicationStatus,
    Finding,
    RelatedRecords,
    authority_from_answers,
    check_application_pending,
    check_can_correct,
    check_daily_limit,
    decision_deadline,
    details_from_answers,
    is_entrepreneur,
    list_findings,
)
from bot.people.organisations.rules import Authority, Basis, OrganisationDetails, Representative
from bot.refusal import Refusal
from bot.working_days import add_working_days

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
NOTHING_KNOWN = RelatedRecords(earlier=(), duplicate_names=())


def answering(**answers: str) -> Application:
    return replace(SENT, answers={**ANSWERS, **answers})


@pytest.mark.parametrize("status", sorted(PENDING_STATUSES))
def test_an_application_that_waits_may_be_decided(status: ApplicationStatus):
    check_application_pending(replace(SENT, status=status))


@pytest.mark.parametrize("status", sorted(set(ApplicationStatus) - PENDING_STATUSES))
def test_a_second_decision_is_refused_by_what_the_first_one_was(status: ApplicationStatus):
    with pytest.raises(Refusal, match=f"^application-is-{status}$"):
        check_application_pending(replace(SENT, status=status))


def test_the_fourth_application_of_a_day_is_refused():
    check_daily_limit(MAX_APPLICATIONS_PER_DAY - 1)
    with pytest.raises(Refusal, match="application-too-many") as refusal:
        check_daily_limit(MAX_APPLICATIONS_PER_DAY)
    assert refusal.value.details == {"limit": 3}


def test_the_applicant_may_correct_what_has_come_back():
    check_can_correct(replace(SENT, status=ApplicationStatus.RETURNED), 10)


@pytest.mark.parametrize(
    ("status", "person_id"),
    [(ApplicationStatus.RETURNED, 11)]
    + [(s, 10) for s in ApplicationStatus if s not in {"returned", "withdrawn"}],
)
def test_nobody_else_may_correct_and_nothing_that_has_not_come_back(
    status: ApplicationStatus, person_id: int
):
    with pytest.raises(Refusal, match="application-not-returned"):
        check_can_correct(replace(SENT, status=status), person_id)


def case(application: Application, *team: Representative) -> ApplicationReview:
    return ApplicationReview(application, NOTHING_KNOWN, representatives=team)


@pytest.mark.parametrize("application", [SENT, JOINING])
def test_an_application_is_shown_to_its_sender_and_to_organisers(application: Application):
    assert case(application).is_visible_to(APPLICANT, is_organiser=False)
    assert case(application, *TEAM).is_visible_to(STRANGER, is_organiser=True)


@pytest.mark.parametrize("application", [SENT, JOINING])
def test_a_stranger_learns_nothing_of_an_application(application: Application):
    assert not case(application).is_visible_to(STRANGER, is_organiser=False)
    assert not case(application, *TEAM).is_visible_to(STRANGER, is_organiser=False)


def test_who_joins_is_shown_to_the_voting_colleague_alone():
    assert case(JOINING, *TEAM).is_visible_to(VOTING.person_id, is_organiser=False)
    assert not case(JOINING, *TEAM).is_visible_to(COLLEAGUE.person_id, is_organiser=False)


def test_whoever_represents_a_claimed_organisation_is_not_shown_who_claims_it():
    assert not case(SENT, *TEAM).is_visible_to(VOTING.person_id, is_organiser=False)


@pytest.mark.parametrize(
    ("considered", "person_id", "is_organiser"),
    [
        (case(SENT), STRANGER, True),
        (case(SENT, *TEAM), STRANGER, True),
        (case(JOINING), STRANGER, True),  # nobody is left to admit a colleague
        (case(JOINING, *TEAM), VOTING.person_id, False),
        (case(JOINING, *TEAM), VOTING.person_id, True),
    ],
)
def test_organisers_decide_and_the_voting_representative_on_who_joins(
    considered: ApplicationReview, person_id: int, *, is_organiser: bool
):
    considered.check_can_be_decided_by(person_id, is_organiser=is_organiser)


@pytest.mark.parametrize("considered", [case(SENT), case(JOINING), case(JOINING, *TEAM)])
def test_nobody_decides_on_their_own_application(considered: ApplicationReview):
    for is_organiser in (True, False):
        with pytest.raises(Refusal, match=r"^application-is-yours$"):
            considered.check_can_be_decided_by(APPLICANT, is_organiser=is_organiser)


@pytest.mark.parametrize(
    ("considered", "person_id"),
    [
        (case(JOINING, *TEAM), STRANGER),  # the main representative decides
        (case(SENT, *TEAM), VOTING.person_id),  # their own place is claimed
        (case(SENT, *TEAM), COLLEAGUE.person_id),
    ],
)
def test_an_organiser_does_not_decide_for_others_nor_about_their_own_place(
    considered: ApplicationReview, person_id: int
):
    with pytest.raises(Refusal, match=r"^application-for-others$"):
        considered.check_can_be_decided_by(person_id, is_organiser=True)


@pytest.mark.parametrize(
    ("considered", "person_id"),
    [
        (case(SENT, *TEAM), VOTING.person_id),
        (case(SENT), STRANGER),
        (case(JOINING, *TEAM), COLLEAGUE.person_id),
        (case(JOINING, *TEAM), STRANGER),
    ],
)
def test_nobody_else_decides_and_nobody_learns_that_there_is_something_to_decide(
    considered: ApplicationReview, person_id: int
):
    with pytest.raises(Refusal, match=r"^application-none$"):
        considered.check_can_be_decided_by(person_id, is_organiser=False)


@pytest.mark.parametrize("status", sorted(set(ApplicationStatus) - PENDING_STATUSES))
def test_what_is_settled_is_not_decided_again(status: ApplicationStatus):
    settled = case(replace(SENT, status=status))
    with pytest.raises(Refusal, match=f"^application-is-{status}$"):
        settled.check_can_be_decided_by(STRANGER, is_organiser=True)
    with pytest.raises(Refusal, match=r"^application-none$"):
        settled.check_can_be_decided_by(STRANGER, is_organiser=False)


def test_an_answer_is_promised_until_the_evening_of_the_second_working_day():
    zone = ZoneInfo("Asia/Novosibirsk")
    thursday = replace(SENT, sent_at=datetime(2026, 11, 26, 18, 0, tzinfo=UTC))  # Friday there
    promised = decision_deadline(thursday, zone, add_working_days)
    assert promised == datetime(2026, 12, 1, 18, 0, tzinfo=zone)


def test_nobody_is_promised_an_answer_in_the_holidays():
    zone = ZoneInfo("Asia/Novosibirsk")
    sent = replace(SENT, sent_at=datetime(2026, 4, 30, 5, 0, tzinfo=UTC))  # Thursday; 1 May is off
    promised = decision_deadline(sent, zone, add_working_days)
    assert promised == datetime(2026, 5, 5, 18, 0, tzinfo=zone)


def test_each_kind_has_a_questionnaire_of_its_own():
    assert [FORMS_BY_KIND[kind].name for kind in ApplicationKind] == ["application", "joining"]


def test_an_entrepreneur_is_known_by_twelve_digits():
    assert is_entrepreneur({"inn": "549900001242"})
    assert not is_entrepreneur({"inn": "5499000018"})
    assert not is_entrepreneur({})


def test_an_application_in_order_gives_nothing_to_look_at():
    assert list_findings(SENT, NOTHING_KNOWN) == ()


@pytest.mark.parametrize(
    ("answers", "found"),
    [
        ({"kpp": ""}, (Finding.KPP_MISSING,)),
        ({"kpp": "", "inn": "549900001242"}, ()),
        ({"basis": "proxy"}, (Finding.SCAN_MISSING,)),
        ({"basis": "proxy", "scan": ""}, (Finding.SCAN_MISSING,)),
        ({"basis": "proxy", "scan": "photo:A"}, ()),
        ({"cluster_role": "authority"}, (Finding.AUTHORITY_OBSERVES,)),
    ],
)
def test_an_organiser_is_shown_what_looks_wrong(
    answers: dict[str, str], found: tuple[Finding, ...]
):
    assert list_findings(answering(**answers), NOTHING_KNOWN) == found


def test_a_colleague_who_joins_is_not_asked_for_the_kpp():
    joining = replace(JOINING, answers={"basis": "proxy"})
    assert list_findings(joining, NOTHING_KNOWN) == (Finding.SCAN_MISSING,)


def test_an_earlier_refusal_stands_first_and_an_earlier_return_is_nothing():
    refused = replace(SENT, id=2, status=ApplicationStatus.REFUSED)
    returned = replace(SENT, id=3, status=ApplicationStatus.RETURNED)

    assert list_findings(SENT, RelatedRecords((returned,), ())) == ()
    found = list_findings(answering(kpp="", basis="proxy"), RelatedRecords((returned, refused), ()))
    assert found == (Finding.REFUSED_BEFORE, Finding.SCAN_MISSING, Finding.KPP_MISSING)


def test_its_own_refusal_is_no_earlier_one():
    assert list_findings(replace(SENT, status=ApplicationStatus.REFUSED), NOTHING_KNOWN) == ()


def test_a_possible_double_is_named_on_the_card_and_is_no_finding():
    assert list_findings(SENT, RelatedRecords((), ("ООО «Обь-Имплант»",))) == ()


def test_what_was_skipped_is_empty_and_what_is_said_of_a_person_stays_out():
    answers = {"inn": "5499000018", "short_name": "АО «Ёж»", "phone": "+73830000001"}
    nothing = dict.fromkeys(OrganisationDetails.__dataclass_fields__, "")

    said = OrganisationDetails(**(nothing | {"inn": "5499000018", "short_name": "АО «Ёж»"}))
    assert details_from_answers(answers) == said


def test_a_head_acts_by_the_charter_whatever_was_answered_of_a_proxy_before():
    answers = {"basis": "head", "proxy_number": "14", "proxy_date": "2026-06-20", "scan": "photo:A"}
    assert authority_from_answers(answers) == Authority(Basis.HEAD)


def test_a_proxy_acts_between_two_days_with_or_without_a_number_and_a_scan():
    dates = {"basis": "proxy", "proxy_date": "2026-06-20", "proxy_until": "2026-12-31"}
    issued, until = date(2026, 6, 20), date(2026, 12, 31)

    assert authority_from_answers(dates) == Authority(Basis.PROXY, "", issued, until, "")
    more = {"proxy_number": "14/ё", "scan": "photo:A"}
    assert authority_from_answers(dates | more) == Authority(
        Basis.PROXY, "14/ё", issued, until, "photo:A"
    )


@pytest.mark.parametrize("said", ["б/н", "Б/Н.", "без номера", "none"])
def test_a_power_of_attorney_said_to_have_no_number_has_none(said):
    answers = {"basis": "proxy", "proxy_date": "2026-01-01", "proxy_until": "2026-12-31"}
    assert authority_from_answers(answers | {"proxy_number": said}).number == ""
