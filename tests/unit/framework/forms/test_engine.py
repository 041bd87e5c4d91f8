"""The form engine: answering, skipping, going back and editing from the review."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms.draft import Draft
from bot.framework.forms.engine import (
    REVIEW_STEP,
    answers_to_submit,
    applicable_questions,
    apply_answer,
    current_question,
    is_complete,
    jump_to_question,
    keep_answer,
    new_draft,
    revalidate,
    skip_question,
    step_back,
)
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question
from bot.lib.refusal import Refusal

TODAY = date(2026, 11, 25)


def noon(day: date) -> datetime:
    return datetime.combine(day, time(12), tzinfo=ZoneInfo("Asia/Novosibirsk"))


NOW = noon(TODAY)


def _not_empty(text: str, _context: ParseContext) -> str:
    if not text.strip():
        raise Refusal("answers-empty")
    return text.strip()


def _not_longer_than_room(text: str, context: ParseContext) -> str:
    if len(text) > len(context.answers["room"]):
        raise Refusal("answers-too-long", limit=1, excess=1)
    return text


def _not_past(text: str, context: ParseContext) -> str:
    if date.fromisoformat(text) < context.today:
        raise Refusal("date-is-past")
    return text


FORM = Form(
    "visit",
    (
        Question("room", _not_empty),
        Question("guest", _not_longer_than_room),
        Question("remark", _not_empty, optional=True),
        Question("until", _not_past, when=lambda answers: answers.get("room") != "hall"),
    ),
)


def draft_with(**answers: str) -> Draft:
    return new_draft(FORM, answers=answers)


def enter_text(draft: Draft, text: str) -> Draft:
    return apply_answer(FORM, draft, text, now=NOW)


def test_a_form_is_answered_from_the_first_question_to_the_review():
    draft = new_draft(FORM, subject_id=7)
    steps = [draft.step]
    for text in ("Большая", "Иван", " Ждать ", "2026-12-31"):
        draft = enter_text(draft, text)
        steps.append(draft.step)

    assert steps == ["room", "guest", "remark", "until", REVIEW_STEP]
    assert (draft.form, draft.subject, draft.version) == ("visit", 7, 4)
    assert draft.answers["remark"] == "Ждать"
    assert current_question(FORM, draft) is None


def test_refused_answer_leaves_the_draft_unchanged():
    draft = new_draft(FORM)
    with pytest.raises(Refusal) as refusal:
        enter_text(draft, "  ")

    assert refusal.value.key == "answers-empty"
    assert draft == new_draft(FORM)


def test_only_an_optional_question_may_be_skipped():
    with pytest.raises(Refusal) as refusal:
        skip_question(FORM, new_draft(FORM))
    assert refusal.value.key == "form-not-optional"

    draft = skip_question(FORM, draft_with(room="Большая", guest="Иван"))
    assert draft.step == "until"
    assert draft.answers["remark"] == ""
    with pytest.raises(Refusal):
        skip_question(FORM, replace(draft, step=REVIEW_STEP))


def test_a_skipped_question_counts_as_answered():
    assert not is_complete(FORM, draft_with(room="hall", guest="Иван"))
    assert is_complete(FORM, draft_with(room="hall", guest="Иван", remark=""))


def test_going_back_reopens_the_previous_question():
    draft = draft_with(room="Большая", guest="Иван")
    assert draft.step == "remark"

    back = step_back(FORM, draft)
    assert (back.step, back.version) == ("guest", draft.version + 1)
    assert enter_text(back, "Пётр").step == "remark"


def test_going_back_from_the_first_question_is_refused():
    with pytest.raises(Refusal) as refusal:
        step_back(FORM, new_draft(FORM))
    assert refusal.value.key == "form-first-question"


def test_going_back_from_the_review_opens_the_last_applicable_question():
    assert step_back(FORM, draft_with(room="hall", guest="Иван", remark="")).step == "remark"


def test_editing_an_answer_returns_to_the_review():
    review = draft_with(room="Большая", guest="Иван", remark="", until="2026-12-31")
    assert review.step == REVIEW_STEP

    jump = jump_to_question(FORM, review, "guest")
    assert (jump.step, jump.version) == ("guest", review.version + 1)
    changed = enter_text(jump, "Пётр")
    assert changed.step == REVIEW_STEP
    assert changed.answers == {**review.answers, "guest": "Пётр"}


def test_going_back_from_an_edit_returns_to_the_review_unchanged():
    review = draft_with(room="Большая", guest="Иван", remark="", until="2026-12-31")
    back = step_back(FORM, jump_to_question(FORM, review, "guest"))

    assert back.step == REVIEW_STEP
    assert back.answers == review.answers


@pytest.mark.parametrize("key", ["until", "review", "", "nonsense"])
def test_jump_to_an_inapplicable_question_is_refused(key: str):
    with pytest.raises(Refusal) as refusal:
        jump_to_question(FORM, draft_with(room="hall", guest="Иван", remark=""), key)
    assert refusal.value.key == "form-no-such-question"


def test_answer_invalidated_by_an_edit_is_asked_again():
    review = draft_with(room="Большая", guest="Алексей", remark="", until="2026-12-31")
    changed = enter_text(jump_to_question(FORM, review, "room"), "Зал")

    assert changed.step == "guest"
    assert "guest" not in changed.answers
    assert enter_text(changed, "Ян").step == REVIEW_STEP


def test_keeping_an_answer_resumes_at_the_first_unanswered_question():
    before = enter_text(enter_text(new_draft(FORM), "hall"), "Иван")
    back = step_back(FORM, step_back(FORM, before))
    assert back.step == "room"
    resumed = keep_answer(FORM, back)
    assert (resumed.step, resumed.answers) == (before.step, before.answers)
    with pytest.raises(Refusal) as refusal:
        keep_answer(FORM, new_draft(FORM))
    assert refusal.value.key == "form-not-answered"


def test_answer_to_an_inapplicable_question_is_not_submitted():
    review = draft_with(room="Большая", guest="Иван", remark="", until="2026-12-31")
    changed = enter_text(jump_to_question(FORM, review, "room"), "hall")

    assert [q.key for q in applicable_questions(FORM, changed.state)] == [
        "room",
        "guest",
        "remark",
    ]
    assert changed.step == REVIEW_STEP
    assert answers_to_submit(FORM, changed.state) == {
        "room": "hall",
        "guest": "Иван",
        "remark": "",
    }


def test_expired_answer_is_asked_again_before_submission():
    review = draft_with(room="Большая", guest="Иван", remark="", until="2026-11-25")
    assert revalidate(FORM, review, now=NOW) == review

    late = revalidate(FORM, review, now=noon(date(2026, 11, 26)))
    assert (late.step, late.version) == ("until", review.version + 1)
    assert "until" not in late.answers


def test_review_refuses_text():
    review = draft_with(room="hall", guest="Иван", remark="")
    with pytest.raises(Refusal) as refusal:
        enter_text(review, "Отправить")
    assert refusal.value.key == "form-review-takes-buttons"


def test_every_change_increments_the_draft_version():
    draft = new_draft(FORM)
    versions = [draft.version]
    for change in (
        lambda d: enter_text(d, "hall"),
        lambda d: enter_text(d, "Иван"),
        lambda d: step_back(FORM, d),
        lambda d: enter_text(d, "Пётр"),
        lambda d: skip_question(FORM, d),
        lambda d: jump_to_question(FORM, d, "guest"),
    ):
        draft = change(draft)
        versions.append(draft.version)
    assert versions == [0, 1, 2, 3, 4, 5, 6]


def test_prefilled_form_opens_at_the_first_gap_or_the_review():
    assert draft_with(room="hall", guest="Иван", remark="").step == REVIEW_STEP
    assert draft_with(room="Большая", guest="Иван", remark="").step == "until"
    assert new_draft(FORM, answers={}).step == "room"


def test_question_with_a_default_is_asked_only_from_the_review():
    files = Question("files", _not_empty, optional=True, default="")
    form = Form("call", (Question("title", _not_empty), files))
    draft = apply_answer(form, new_draft(form, initial={"files": ""}), "Собрание", now=NOW)
    assert draft.step == REVIEW_STEP
    assert is_complete(form, draft)
    assert step_back(form, draft).step == "title"
    edited = apply_answer(form, jump_to_question(form, draft, "files"), "document:1", now=NOW)
    assert edited.step == REVIEW_STEP
    assert answers_to_submit(form, edited.state) == {"title": "Собрание", "files": "document:1"}
