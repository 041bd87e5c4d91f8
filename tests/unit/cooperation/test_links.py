"""The life of a link: statement, answer, activation and end."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.cooperation.links import rules
from bot.cooperation.links.forms import parse_percent
from bot.cooperation.links.rules import Link, LinkKind, LinkState, LinkSurvey, Relation
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, tzinfo=UTC)
SUPPLIER, CUSTOMER, AUTHOR, ADDRESSEE = 1, 2, 10, 20
PROPOSED = Link(
    supplier_id=SUPPLIER,
    customer_id=CUSTOMER,
    kind=LinkKind.SUPPLY,
    subject="Стерильная упаковка",
    is_active=False,
    awaited_id=CUSTOMER,
    stated_by=AUTHOR,
    stated_at=NOW,
)


def answer(link: Link, *, agrees: bool = True, person_id: int = ADDRESSEE) -> Link:
    own_ids = [link.awaited_id]
    return rules.answer(
        link, version=link.version, own_ids=own_ids, person_id=person_id, agrees=agrees
    )


def activate(link: Link) -> Link:
    return rules.propose_activation(link, own_id=SUPPLIER, person_id=AUTHOR, now=NOW)


def test_relations_cover_both_directions_and_both_stages() -> None:
    assert [(relation.is_supplier, relation.is_active) for relation in Relation] == [
        (True, True),
        (False, True),
        (True, False),
        (False, False),
    ]


@pytest.mark.parametrize("is_active", [True, False])
def test_confirmation_keeps_the_stated_stage(*, is_active: bool) -> None:
    link = answer(replace(PROPOSED, is_active=is_active))
    assert (link.is_confirmed, link.is_active, link.awaited_id) == (True, is_active, None)
    assert not link.is_confirmed_on_behalf


def test_declined_link_is_closed() -> None:
    declined = answer(PROPOSED, agrees=False)
    assert declined.state is LinkState.DECLINED
    for change in (rules.end, activate):
        with pytest.raises(Refusal):
            change(declined)


@pytest.mark.parametrize("agrees", [True, False])
def test_planned_link_becomes_active_only_if_the_other_side_agrees(*, agrees: bool) -> None:
    asked = activate(answer(PROPOSED))
    assert (asked.is_active, asked.awaited_id) == (False, CUSTOMER)
    answered = answer(asked, agrees=agrees)
    assert (answered.is_confirmed, answered.is_active) == (True, agrees)


@pytest.mark.parametrize(("version", "own_id"), [(PROPOSED.version, CUSTOMER), (3, SUPPLIER)])
def test_old_button_or_the_asking_side_cannot_answer(version: int, own_id: int) -> None:
    asked = activate(answer(PROPOSED))
    assert asked.version == 3
    with pytest.raises(Refusal):
        rules.answer(asked, version=version, own_ids=[own_id], person_id=ADDRESSEE, agrees=True)


def test_confirming_ones_own_statement_is_marked() -> None:
    assert answer(PROPOSED, person_id=AUTHOR).is_confirmed_on_behalf


def test_recorded_answer_is_marked() -> None:
    assert rules.record_answer(PROPOSED, agrees=True).is_confirmed_on_behalf


def test_ending_withdraws_the_open_question() -> None:
    ended = rules.end(PROPOSED)
    assert (ended.state, ended.awaited_id) == (LinkState.ENDED, None)


def test_duplicate_ignores_case_but_not_direction_or_kind() -> None:
    same = replace(PROPOSED, subject="стерильная  упаковка.")
    reverse = replace(PROPOSED, supplier_id=CUSTOMER, customer_id=SUPPLIER)
    service = replace(PROPOSED, kind=LinkKind.SERVICE)
    assert rules.find_duplicate(PROPOSED, [reverse, service, same]) is same


def test_sides_are_recognised() -> None:
    assert [PROPOSED.has_side_in([id_]) for id_ in (1, 2, 3)] == [True, True, False]


def test_survey_takes_late_answers_for_two_weeks() -> None:
    survey = LinkSurvey(1, date(2026, 3, 10), NOW)
    assert survey.is_open(date(2026, 3, 24))
    assert not survey.is_open(date(2026, 3, 25))


def test_percent_is_a_whole_number_up_to_a_hundred() -> None:
    assert [parse_percent(text) for text in ("0", " 35 %", "100%")] == ["0", "35", "100"]
    for text in ("101", "-1", "2,5", "треть", "²"):
        with pytest.raises(Refusal):
            parse_percent(text)
