"""The questionnaires of applications, walked forwards and back as people do."""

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
    Draft,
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
    step_progress,
)
from tests.support.samples.applications import (
    CONTACTS,
    ENTREPRENEUR,
    HEAD,
    NOW,
    ONE_QUESTION_FORMS,
    ORGANISATION,
    PROXY,
    noon,
    walked,
)


def test_an_organisation_is_registered_by_its_head():
    draft = walked(APPLICATION_FORM, ORGANISATION + HEAD + CONTACTS)

    assert draft.step == REVIEW_STEP
    assert is_complete(APPLICATION_FORM, draft)
    sent = answers_to_submit(APPLICATION_FORM, draft.answers)
    assert sent["short_name"] == "АО «Обской медицинский технопарк»"
    assert (sent["legal_form"], sent["basis"]) == ("nao", "head")


def test_an_entrepreneur_is_asked_only_what_concerns_one():
    draft = walked(APPLICATION_FORM, ENTREPRENEUR + CONTACTS)

    assert draft.step == REVIEW_STEP
    sent = with_entrepreneur_defaults(answers_to_submit(APPLICATION_FORM, draft.answers))
    assert sent["full_name"] == "Индивидуальный предприниматель Образцов Олег Олегович"
    assert (sent["legal_form"], sent["basis"]) == ("ip", "head")


def test_who_is_no_head_is_asked_for_a_power_of_attorney():
    draft = walked(APPLICATION_FORM, ORGANISATION + PROXY + CONTACTS)

    assert draft.step == REVIEW_STEP
    assert answers_to_submit(APPLICATION_FORM, draft.answers)["proxy_until"] == "2026-12-31"


def test_a_colleague_joins_by_the_same_questions_about_oneself():
    draft = walked(JOINING_FORM, PROXY + CONTACTS)

    assert draft.step == REVIEW_STEP
    same = [question.key for question in JOINING_FORM.questions]
    assert same == [question.key for question in APPLICATION_FORM.questions[-len(same) :]]


@pytest.mark.parametrize(
    ("typed", "told"),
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
def test_name_and_position_are_taken_from_one_message(typed: str, told: dict[str, str]):
    draft = apply_answer(JOINING_FORM, new_draft(JOINING_FORM), typed, now=NOW)

    assert told.items() <= draft.answers.items()


def test_who_stands_in_for_the_head_is_asked_on_what_basis():
    draft = apply_answer(
        JOINING_FORM, new_draft(JOINING_FORM), "Анна Иванова, и. о. директора", now=NOW
    )

    assert draft.step == "basis"
    assert apply_answer(JOINING_FORM, draft, "head", now=NOW).step == "phone"


def test_a_power_of_attorney_is_told_in_one_line():
    draft = walked(JOINING_FORM, PROXY[:2])
    draft = apply_answer(JOINING_FORM, draft, "№ 14 от 01.02.2026 до 31 декабря 2026 г.", now=NOW)

    assert draft.step == "scan"
    assert draft.answers["proxy_number"] == "14"
    assert draft.answers["proxy_date"] == "2026-02-01"
    assert draft.answers["proxy_until"] == "2026-12-31"


def test_numbers_that_stand_together_are_taken_together():
    draft = walked(APPLICATION_FORM, ORGANISATION[:1])
    draft = apply_answer(APPLICATION_FORM, draft, "ОГРН 1165499000017 КПП 549901001", now=NOW)

    assert draft.step == "full_name"
    assert draft.answers["kpp"] == "549901001"


def test_kpp_and_scan_may_be_skipped():
    draft = skip_question(APPLICATION_FORM, walked(APPLICATION_FORM, ORGANISATION[:2]))
    assert draft.step == "full_name"
    with pytest.raises(Refusal, match="form-not-optional"):
        skip_question(APPLICATION_FORM, draft)
    assert skip_question(JOINING_FORM, walked(JOINING_FORM, PROXY[:-1])).step == "phone"


def test_one_goes_back_to_the_question_that_said_it_all():
    draft = walked(APPLICATION_FORM, ORGANISATION[:4])
    back = step_back(APPLICATION_FORM, draft)

    assert back.step == "full_name"
    assert step_back(APPLICATION_FORM, back).step == "ogrn"
    changed = apply_answer(APPLICATION_FORM, back, "ПАО «Технопарк»", now=NOW)
    assert changed.answers["legal_form"] == "pao"


def test_the_steps_are_counted_to_the_last_one_and_never_become_more():
    draft, seen = new_draft(APPLICATION_FORM), []
    for key, typed, _ in ORGANISATION + PROXY + CONTACTS:
        seen.append(step_progress(APPLICATION_FORM, draft))
        assert draft.step == key
        noted = replace(draft, messages={**draft.messages, key: key})
        draft = apply_answer(APPLICATION_FORM, noted, typed, now=NOW)

    assert seen[0] == (1, 11)
    assert seen[-1] == (11, 11)
    assert {after[0] - before[0] for before, after in pairwise(seen)} == {0, 1}


def test_a_line_is_changed_from_the_review_and_the_rest_stays():
    review = walked(APPLICATION_FORM, ORGANISATION + HEAD + CONTACTS)
    jump = jump_to_question(APPLICATION_FORM, review, "name")
    changed = walked(APPLICATION_FORM, [("name", "Иванов Иван", None)], jump)

    assert changed.step == REVIEW_STEP
    assert changed.answers == {**review.answers, "name": "Иванов Иван"}


def test_an_inn_changed_to_an_entrepreneurs_drops_the_ogrn_and_asks_it_again():
    review = walked(APPLICATION_FORM, ORGANISATION + HEAD + CONTACTS)
    changed = walked(
        APPLICATION_FORM, ENTREPRENEUR[:1], jump_to_question(APPLICATION_FORM, review, "inn")
    )

    assert changed.step == "ogrn"
    assert "ogrn" not in changed.answers
    sent = answers_to_submit(
        APPLICATION_FORM, walked(APPLICATION_FORM, ENTREPRENEUR[1:2], changed).answers
    )
    assert not {"kpp", "legal_form"} & set(sent)


def test_an_inn_changed_to_an_organisations_asks_what_organisations_are_asked():
    review = walked(APPLICATION_FORM, ENTREPRENEUR + CONTACTS)
    changed = walked(
        APPLICATION_FORM, ORGANISATION[:1], jump_to_question(APPLICATION_FORM, review, "inn")
    )

    changed = walked(APPLICATION_FORM, ORGANISATION[1:4], changed)
    assert walked(APPLICATION_FORM, HEAD[1:], changed).step == REVIEW_STEP


def test_a_head_who_turns_out_to_act_by_proxy_is_asked_for_the_paper():
    review = walked(APPLICATION_FORM, ORGANISATION + HEAD + CONTACTS)
    jump = jump_to_question(APPLICATION_FORM, review, "basis")
    draft = walked(APPLICATION_FORM, [("basis", "proxy", "proxy"), *PROXY[2:-1]], jump)

    assert skip_question(APPLICATION_FORM, draft).step == REVIEW_STEP


def test_an_answer_makes_the_buttons_of_earlier_screens_stale():
    draft = walked(APPLICATION_FORM, ORGANISATION[:4])

    assert draft.version == 4
    assert step_back(APPLICATION_FORM, draft).version == 5


def test_a_corrected_date_asks_again_for_a_term_that_no_longer_fits():
    review = walked(JOINING_FORM, PROXY + CONTACTS)
    late = [("proxy_until", "25.11.2026", "2026-11-25")]
    review = walked(JOINING_FORM, late, jump_to_question(JOINING_FORM, review, "proxy_until"))
    jump = jump_to_question(JOINING_FORM, review, "proxy_date")

    assert apply_answer(JOINING_FORM, jump, "25.11.2026", now=NOW).step == REVIEW_STEP
    tomorrow = apply_answer(JOINING_FORM, jump, "26.11.2026", now=noon(date(2026, 11, 26)))
    assert tomorrow.step == "proxy_until"


def test_a_term_that_runs_out_while_the_draft_waits_is_asked_again():
    review = walked(JOINING_FORM, PROXY + CONTACTS)

    assert revalidate(JOINING_FORM, review, now=noon(date(2026, 12, 31))).step == REVIEW_STEP
    assert revalidate(JOINING_FORM, review, now=noon(date(2027, 1, 1))).step == "proxy_until"


OF_0_4_0 = {
    "inn": "5499000018",
    "ogrn": "1165499000017",
    "kpp": "",
    "full_name": "АО «Обской медтехнопарк»",
    "short_name": "Технопарк",
    "legal_form": "nao",
    "cluster_role": "infrastructure",
    "specialisation": "Площади",
    "offers": "Чистые помещения",
}


def test_a_draft_of_an_earlier_version_goes_on_with_all_its_answers():
    draft = Draft("application", step="needs", answers=OF_0_4_0)
    draft = apply_answer(APPLICATION_FORM, draft, "Резиденты", now=NOW)

    assert draft.step == "address"
    draft = walked(APPLICATION_FORM, ORGANISATION[4:5] + HEAD + CONTACTS, draft)
    assert draft.step == REVIEW_STEP
    assert {**OF_0_4_0, "needs": "Резиденты"}.items() <= answers_to_submit(
        APPLICATION_FORM, draft.answers
    ).items()


@pytest.mark.parametrize("form", ONE_QUESTION_FORMS, ids=lambda form: form.name)
def test_a_reason_a_question_and_a_reply_are_sent_by_one_message(form: Form):
    draft = apply_answer(form, new_draft(form, subject_id=12), "Уточните КПП.\n\nСпасибо", now=NOW)

    assert is_complete(form, draft)
    assert form.needs_review == (form is REFUSAL_REASON_FORM), "what cannot be undone is read back"
    assert draft.answers == {"text": "Уточните КПП.\nСпасибо"}
    with pytest.raises(Refusal, match="answers-too-long"):
        apply_answer(form, new_draft(form), "я" * 1001, now=NOW)
    with pytest.raises(Refusal, match="answers-empty"):
        apply_answer(form, new_draft(form), " \u200b\n", now=NOW)


def test_the_step_at_the_review_is_no_question():
    assert (
        current_question(APPLICATION_FORM, walked(APPLICATION_FORM, ORGANISATION + HEAD + CONTACTS))
        is None
    )
