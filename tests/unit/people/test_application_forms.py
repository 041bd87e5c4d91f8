"""Navigation through the application forms."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from itertools import pairwise

import pytest

from bot.people.application_review.forms import REFUSAL_REASON_FORM
from bot.people.applications.forms import APPLICATION_FORM, JOINING_FORM
from bot.people.applications.rules import with_entrepreneur_defaults
from bot.refusal import Refusal
from bot.ui.forms.engine import (
    REVIEW_STEP,
    Form,
    answers_to_submit,
    apply_answer,
    current_question,
    is_complete,
    jump_to_question,
    new_draft,
    revalidate,
    skip_question,
    step_back,
    step_number,
)
from tests.support.samples.applications import (
    CONTACT_STEPS,
    ENTREPRENEUR_STEPS,
    HEAD_STEPS,
    NOW,
    ONE_QUESTION_FORMS,
    ORGANISATION_STEPS,
    PROXY_STEPS,
    fill_form,
    noon_on,
)


def test_an_organisation_is_registered_by_its_head():
    draft = fill_form(APPLICATION_FORM, ORGANISATION_STEPS + HEAD_STEPS + CONTACT_STEPS)

    assert draft.step == REVIEW_STEP
    assert is_complete(APPLICATION_FORM, draft)
    submitted = answers_to_submit(APPLICATION_FORM, draft.answers)
    assert submitted["short_name"] == "АО «Обской медицинский технопарк»"
    assert (submitted["legal_form"], submitted["basis"]) == ("nao", "head")


def test_entrepreneur_skips_the_organisation_questions():
    draft = fill_form(APPLICATION_FORM, ENTREPRENEUR_STEPS + CONTACT_STEPS)

    assert draft.step == REVIEW_STEP
    submitted = with_entrepreneur_defaults(answers_to_submit(APPLICATION_FORM, draft.answers))
    assert submitted["full_name"] == "Индивидуальный предприниматель Образцов Олег Олегович"
    assert (submitted["legal_form"], submitted["basis"]) == ("ip", "head")


def test_applicant_other_than_the_head_needs_a_power_of_attorney():
    draft = fill_form(APPLICATION_FORM, ORGANISATION_STEPS + PROXY_STEPS + CONTACT_STEPS)

    assert draft.step == REVIEW_STEP
    assert answers_to_submit(APPLICATION_FORM, draft.answers)["proxy_until"] == "2026-12-31"


def test_joining_form_reuses_the_personal_questions():
    draft = fill_form(JOINING_FORM, PROXY_STEPS + CONTACT_STEPS)

    assert draft.step == REVIEW_STEP
    keys = [question.key for question in JOINING_FORM.questions]
    assert keys == [question.key for question in APPLICATION_FORM.questions[-len(keys) :]]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Иванова Анна Петровна, заместитель директора",
            {"position": "заместитель директора", "basis": "proxy"},
        ),
        ("главный врач Иванова А. П.", {"name": "Иванова А. П.", "basis": "head"}),
        ("Анна Иванова — ректор", {"name": "Анна Иванова", "basis": "head"}),
        ("John Smith, general director", {"name": "John Smith", "basis": "head"}),
    ],
)
def test_name_and_position_are_taken_from_one_message(text: str, expected: dict[str, str]):
    draft = apply_answer(JOINING_FORM, new_draft(JOINING_FORM), text, now=NOW)

    assert expected.items() <= draft.answers.items()


def test_acting_head_is_asked_for_the_basis_of_authority():
    draft = apply_answer(
        JOINING_FORM, new_draft(JOINING_FORM), "Анна Иванова, и. о. директора", now=NOW
    )

    assert draft.step == "basis"
    assert apply_answer(JOINING_FORM, draft, "head", now=NOW).step == "phone"


def test_power_of_attorney_can_be_entered_in_one_line():
    draft = fill_form(JOINING_FORM, PROXY_STEPS[:2])
    draft = apply_answer(JOINING_FORM, draft, "№ 14 от 01.02.2026 до 31 декабря 2026 г.", now=NOW)

    assert draft.step == "scan"
    assert draft.answers["proxy_number"] == "14"
    assert draft.answers["proxy_date"] == "2026-02-01"
    assert draft.answers["proxy_until"] == "2026-12-31"


def test_ogrn_and_kpp_can_be_entered_in_one_message():
    draft = fill_form(APPLICATION_FORM, ORGANISATION_STEPS[:1])
    draft = apply_answer(APPLICATION_FORM, draft, "ОГРН 1165499000017 КПП 549901001", now=NOW)

    assert draft.step == "full_name"
    assert draft.answers["kpp"] == "549901001"


def test_kpp_and_scan_may_be_skipped():
    draft = skip_question(APPLICATION_FORM, fill_form(APPLICATION_FORM, ORGANISATION_STEPS[:2]))
    assert draft.step == "full_name"
    with pytest.raises(Refusal, match="form-not-optional"):
        skip_question(APPLICATION_FORM, draft)
    assert skip_question(JOINING_FORM, fill_form(JOINING_FORM, PROXY_STEPS[:-1])).step == "phone"


def test_going_back_skips_inferred_answers():
    draft = fill_form(APPLICATION_FORM, ORGANISATION_STEPS[:4])
    back = step_back(APPLICATION_FORM, draft)

    assert back.step == "full_name"
    assert step_back(APPLICATION_FORM, back).step == "ogrn"
    changed = apply_answer(APPLICATION_FORM, back, "ПАО «Технопарк»", now=NOW)
    assert changed.answers["legal_form"] == "pao"


def test_step_counter_advances_by_at_most_one():
    draft, seen = new_draft(APPLICATION_FORM), []
    for key, text, _ in ORGANISATION_STEPS + PROXY_STEPS + CONTACT_STEPS:
        seen.append(step_number(APPLICATION_FORM, draft))
        assert draft.step == key
        with_message = replace(draft, messages={**draft.messages, key: key})
        draft = apply_answer(APPLICATION_FORM, with_message, text, now=NOW)

    assert seen[0] == 1
    assert seen[-1] == 11
    assert {after - before for before, after in pairwise(seen)} == {0, 1}


def test_editing_from_the_review_keeps_the_other_answers():
    review = fill_form(APPLICATION_FORM, ORGANISATION_STEPS + HEAD_STEPS + CONTACT_STEPS)
    jump = jump_to_question(APPLICATION_FORM, review, "name")
    changed = fill_form(APPLICATION_FORM, [("name", "Иванов Иван", None)], jump)

    assert changed.step == REVIEW_STEP
    assert changed.answers == {**review.answers, "name": "Иванов Иван"}


def test_switching_to_an_entrepreneur_inn_asks_for_the_ogrn_again():
    review = fill_form(APPLICATION_FORM, ORGANISATION_STEPS + HEAD_STEPS + CONTACT_STEPS)
    changed = fill_form(
        APPLICATION_FORM, ENTREPRENEUR_STEPS[:1], jump_to_question(APPLICATION_FORM, review, "inn")
    )

    assert changed.step == "ogrn"
    assert "ogrn" not in changed.answers
    submitted = answers_to_submit(
        APPLICATION_FORM, fill_form(APPLICATION_FORM, ENTREPRENEUR_STEPS[1:2], changed).answers
    )
    assert not {"kpp", "legal_form"} & set(submitted)


def test_switching_to_an_organisation_inn_asks_the_extra_questions():
    review = fill_form(APPLICATION_FORM, ENTREPRENEUR_STEPS + CONTACT_STEPS)
    changed = fill_form(
        APPLICATION_FORM, ORGANISATION_STEPS[:1], jump_to_question(APPLICATION_FORM, review, "inn")
    )

    changed = fill_form(APPLICATION_FORM, ORGANISATION_STEPS[1:4], changed)
    assert fill_form(APPLICATION_FORM, HEAD_STEPS[1:], changed).step == REVIEW_STEP


def test_switching_to_proxy_asks_for_the_power_of_attorney():
    review = fill_form(APPLICATION_FORM, ORGANISATION_STEPS + HEAD_STEPS + CONTACT_STEPS)
    jump = jump_to_question(APPLICATION_FORM, review, "basis")
    draft = fill_form(APPLICATION_FORM, [("basis", "proxy", "proxy"), *PROXY_STEPS[2:-1]], jump)

    assert skip_question(APPLICATION_FORM, draft).step == REVIEW_STEP


def test_answers_and_steps_back_increment_the_draft_version():
    draft = fill_form(APPLICATION_FORM, ORGANISATION_STEPS[:4])

    assert draft.version == 4
    assert step_back(APPLICATION_FORM, draft).version == 5


def test_later_issue_date_invalidates_the_expiry_date():
    review = fill_form(JOINING_FORM, PROXY_STEPS + CONTACT_STEPS)
    late = [("proxy_until", "25.11.2026", "2026-11-25")]
    review = fill_form(JOINING_FORM, late, jump_to_question(JOINING_FORM, review, "proxy_until"))
    jump = jump_to_question(JOINING_FORM, review, "proxy_date")

    assert apply_answer(JOINING_FORM, jump, "25.11.2026", now=NOW).step == REVIEW_STEP
    tomorrow = apply_answer(JOINING_FORM, jump, "26.11.2026", now=noon_on(date(2026, 11, 26)))
    assert tomorrow.step == "proxy_until"


def test_expiry_date_that_has_passed_is_asked_again():
    review = fill_form(JOINING_FORM, PROXY_STEPS + CONTACT_STEPS)

    assert revalidate(JOINING_FORM, review, now=noon_on(date(2026, 12, 31))).step == REVIEW_STEP
    assert revalidate(JOINING_FORM, review, now=noon_on(date(2027, 1, 1))).step == "proxy_until"


@pytest.mark.parametrize("form", ONE_QUESTION_FORMS, ids=lambda form: form.name)
def test_single_question_form_is_completed_by_one_message(form: Form):
    draft = apply_answer(form, new_draft(form, subject_id=12), "Уточните КПП.\n\nСпасибо", now=NOW)

    assert is_complete(form, draft)
    assert form.needs_review == (form is REFUSAL_REASON_FORM), (
        "irreversible forms have a review step"
    )
    assert draft.answers == {"text": "Уточните КПП.\nСпасибо"}
    with pytest.raises(Refusal, match="answers-too-long"):
        apply_answer(form, new_draft(form), "я" * 1001, now=NOW)
    with pytest.raises(Refusal, match="answers-empty"):
        apply_answer(form, new_draft(form), " \u200b\n", now=NOW)


def test_review_step_has_no_question():
    assert (
        current_question(
            APPLICATION_FORM,
            fill_form(APPLICATION_FORM, ORGANISATION_STEPS + HEAD_STEPS + CONTACT_STEPS),
        )
        is None
    )


def test_editing_the_position_keeps_a_declared_lack_of_authority() -> None:
    draft = new_draft(JOINING_FORM, answers={"name": "Громов Виктор", "basis": "contact"})
    draft = jump_to_question(JOINING_FORM, draft, "position")
    assert apply_answer(JOINING_FORM, draft, "ген. директор", now=NOW).answers["basis"] == "contact"
