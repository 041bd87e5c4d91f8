"""The pure functions that move a draft between steps."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime

from bot.framework.forms.draft import (
    Answers,
    Control,
    Draft,
    FormState,
    known_day_key,
    merge,
)
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question, Widget
from bot.lib.refusal import Refusal

REVIEW_STEP = "review"
"""The step after the last question, where the user checks the answers before submitting."""


class QuestionNeededError(Exception):
    """Raised by a submit handler that needs another answer. What it has done is rolled back.

    Attributes:
        reason: Shown above the question.
        updates: Changes to the answers that leave the question unanswered; None clears one.
    """

    def __init__(self, reason: Refusal, updates: Mapping[str, str | None]) -> None:
        super().__init__(reason.key)
        self.reason = reason
        self.updates = updates


def to_state(answers: Answers) -> FormState:
    """Return a `FormState` as it is, and bare answers as one without any control."""
    return answers if isinstance(answers, FormState) else FormState(answers)


def new_draft(
    form: Form,
    *,
    subject_id: int = 0,
    answers: Mapping[str, str] = {},
    initial: Mapping[str, str] = {},
) -> Draft:
    """Return an unsaved draft at its first unanswered question, or at the review if complete.

    `answers` count as the user's input. `initial` values come from existing data and do not count
    as changes; they prefill the questions that `answers` leave open. Either may be a `FormState`.
    """
    given, opening = to_state(answers), to_state(initial)
    draft = Draft(
        form=form.name,
        subject=subject_id,
        step=form.questions[0].key,
        answers={**opening, **given},
        initial_answers=dict(opening),
        control=opening.control.overlaid(given.control),
        initial_control=opening.control,
    )
    if draft.state == FormState():
        return draft
    return advance(form, draft)


def lacks_initial_answers(form: Form, draft: Draft) -> bool:
    """Return whether the form seems to have gained a question since the draft was begun.

    A form opens with all its defaults, an edit also with the record's values, and a draft reaches
    the review only when it is complete.
    """
    for question in _list_untouched_questions(form, draft):
        if question.default is not None:
            return True
        if form.is_edit and question.applies(draft.initial_state):
            return True
        if draft.step == REVIEW_STEP and question.applies(draft.state):
            return True
    return False


def add_initial_answers(form: Form, draft: Draft, initial: FormState) -> Draft:
    """Return the draft as if the questions that it knows nothing of had been there from the start.

    Args:
        initial: The answers with which the form would open now.
    """
    additions = {}
    newly_hidden = []
    for question in _list_untouched_questions(form, draft):
        if question.key in initial:
            additions[question.key] = initial[question.key]
        if initial.is_hidden(question.key):
            newly_hidden.append(question.key)
    return replace(
        draft,
        answers={**draft.answers, **additions},
        initial_answers={**draft.initial_answers, **additions},
        control=draft.control.hiding(*newly_hidden),
        initial_control=draft.initial_control.hiding(*newly_hidden),
    )


def _list_untouched_questions(form: Form, draft: Draft) -> list[Question]:
    """Return the questions that the draft has neither answered, nor prefilled, nor hidden."""
    known_keys = {*draft.answers, *draft.initial_answers, *draft.control.hidden}
    return [question for question in form.questions if question.key not in known_keys]


def repair_step(form: Form, draft: Draft) -> Draft:
    """Return the draft at a step that it can be at, after its form has gained or lost questions."""
    if draft.step == REVIEW_STEP:
        # The version stays: the review's buttons still mean the same, and "Send" asks for the rest.
        return replace(draft, step=advance(form, draft).step)
    if current_question(form, draft) is None:
        # A new version, so that the buttons of the vanished question do not answer another one.
        return advance(form, draft)
    return draft


def applicable_questions(form: Form, state: FormState) -> tuple[Question, ...]:
    """Return the questions whose `when` condition holds for these answers, in order."""
    return tuple(question for question in form.questions if question.applies(state))


def current_question(form: Form, draft: Draft) -> Question | None:
    """Return the question of the draft's step, or None at the review."""
    return form.questions_by_key.get(draft.step)


def apply_answer(form: Form, draft: Draft, text: str, *, now: datetime) -> Draft:
    """Parse an answer and return the draft advanced to its first unanswered question.

    Other answers that the new one makes invalid are dropped. At the review, the text goes to the
    form's only question.

    Raises:
        Refusal: If the text is invalid or no question accepts it.
    """
    question = form.questions[0] if form.has_single_question else current_question(form, draft)
    if question is None:
        raise Refusal("form-review-takes-buttons")
    parsed = parse_answers(question, text, ParseContext(draft.answers, now, draft.control))
    merged = merge(draft.answers, parsed)
    valid_answers = _drop_invalid_answers(form, draft, merged, now)
    return advance(form, replace(draft, answers=valid_answers))


class PartlyReadError(Refusal):
    """Refuses one value of a text that answers several questions. The chat keeps the others.

    Attributes:
        updates: What was read, as `Question.parse_many` would have returned it.
    """

    def __init__(self, key: str, updates: Mapping[str, str | None], **details: object) -> None:
        super().__init__(key, suggestion=None, **details)
        self.updates = updates


def parse_answers(question: Question, text: str, context: ParseContext) -> Mapping[str, str | None]:
    """Return the answers that new input sets, or clears with None; raise Refusal if invalid."""
    if question.parse_many is not None:
        return question.parse_many(text, context)
    return {question.key: question.parse(text, context)}


def keep_day(draft: Draft, day: date) -> Draft:
    """Return the draft still at its question, which now waits for the hour of this day."""
    control = replace(draft.control, typed_day=day)
    return replace(draft, control=control, version=draft.version + 1)


def skip_question(form: Form, draft: Draft) -> Draft:
    """Set the current answer to "" and advance; raise Refusal unless the question is optional."""
    question = current_question(form, draft)
    if question is None or not question.optional:
        raise Refusal("form-not-optional")
    return advance(form, replace(draft, answers={**draft.answers, question.key: ""}))


def keep_answer(form: Form, draft: Draft) -> Draft:
    """Advance without changing the current answer; raise Refusal if there is none."""
    question = current_question(form, draft)
    if question is None or question.key not in draft.answers:
        raise Refusal("form-not-answered")
    return advance(form, draft)


def is_reopened(form: Form, draft: Draft) -> bool:
    """Return whether the draft is at a question, although it is ready for the review.

    A step with checkboxes does not count: its first tick may complete the form.
    """
    question = current_question(form, draft)
    if question is None or not is_complete(form, draft):
        return False
    return question.widget is not Widget.CHECKBOXES or question.key in draft.initial_answers


def step_back(form: Form, draft: Draft) -> Draft:
    """Return the draft at the previous question; raise Refusal at the first.

    From a question that was reopened in a complete form, go back to the review instead. From
    "At what time?", go back to the day.
    """
    if draft.control.typed_day:
        return _move_to(draft, draft.step)
    if is_reopened(form, draft):
        return advance(form, draft)
    earlier_questions = []
    for question in applicable_questions(form, draft.state):
        if question.key == draft.step:
            break
        earlier_questions.append(question)
    if earlier_questions and _depends_on(form, draft, earlier_questions[-1]):
        return _move_to(draft, earlier_questions[-1].key)
    for question in reversed(earlier_questions):
        if not question.is_review_only:
            return _move_to(draft, question.key)
    raise Refusal("form-first-question")


def _depends_on(form: Form, draft: Draft, earlier: Question) -> bool:
    """Return whether the current question is asked only because a default was changed."""
    question = current_question(form, draft)
    if question is None or earlier.default is None:
        return False
    return not question.when(draft.state.updated({earlier.key: earlier.default}))


def jump_to_question(form: Form, draft: Draft, key: str) -> Draft:
    """Return the draft at the given question; raise Refusal if that question does not apply."""
    if key not in _applicable_keys(form, draft.state):
        raise Refusal("form-no-such-question")
    return _move_to(draft, key)


def revalidate(form: Form, draft: Draft, *, now: datetime) -> Draft:
    """Drop answers that are no longer valid, such as a past date, and move to the first gap.

    Returns the same draft if all answers are still valid.
    """
    answers = _drop_invalid_answers(form, draft, dict(draft.answers), now)
    if answers == draft.answers:
        return draft
    return advance(form, replace(draft, answers=answers))


def find_validation_error(form: Form, draft: Draft, *, now: datetime) -> Refusal | None:
    """Return the refusal for the first answer that is no longer valid, or None if all are."""
    context = ParseContext(draft.answers, now, draft.control)
    for question in applicable_questions(form, draft.state):
        refusal = _find_refusal(form, draft, question, context)
        if refusal is not None:
            return refusal
    return None


def answers_to_submit(form: Form, state: FormState) -> dict[str, str]:
    """Return the answers without those to inapplicable questions."""
    keys = _applicable_keys(form, state)
    keys += [question.key for question in form.questions if question.is_always_submitted]
    return {key: state[key] for key in keys if key in state}


def to_submission(form: Form, draft: Draft, *, is_silent: bool = False) -> Draft:
    """Return the draft as the form's submit handler gets it: of its control, only the preset."""
    control = Control(preset=draft.control.preset, is_silent=is_silent)
    return replace(draft, answers=answers_to_submit(form, draft.state), control=control)


def is_complete(form: Form, draft: Draft) -> bool:
    """Return whether every applicable question is answered or skipped."""
    return advance(form, draft).step == REVIEW_STEP


def advance(form: Form, draft: Draft) -> Draft:
    """Return the next version of the draft, at its first unanswered question or the review."""
    answers = draft.answers
    asked_keys = draft.control.asked - {draft.step}
    draft = replace(draft, control=replace(draft.control, asked=asked_keys))
    for key in _applicable_keys(form, draft.state):
        is_offered = key in asked_keys and answers.get(key) == draft.initial_answers.get(key)
        if key not in answers or is_offered:
            day = answers.get(known_day_key(key))
            return _move_to(draft, key, typed_day=date.fromisoformat(day) if day else None)
    return _move_to(draft, REVIEW_STEP)


def needs_check(form: Form, draft: Draft, key: str, value: str) -> bool:
    """Return whether an answer must be validated.

    What an edited record already has, such as a date that has passed, is accepted as it is.
    """
    return not form.is_edit or value != draft.initial_answers.get(key)


def _applicable_keys(form: Form, state: FormState) -> list[str]:
    return [question.key for question in applicable_questions(form, state)]


def _move_to(draft: Draft, step: str, typed_day: date | None = None) -> Draft:
    control = replace(draft.control, typed_day=typed_day, correction="", warned=0)
    return replace(draft, step=step, control=control, version=draft.version + 1)


def _drop_invalid_answers(
    form: Form, draft: Draft, answers: dict[str, str], now: datetime
) -> dict[str, str]:
    valid_answers = dict(answers)
    for question in applicable_questions(form, FormState(answers, draft.control)):
        context = ParseContext(valid_answers, now, draft.control)
        if _find_refusal(form, draft, question, context) is not None:
            del valid_answers[question.key]
    return valid_answers


def _find_refusal(
    form: Form, draft: Draft, question: Question, context: ParseContext
) -> Refusal | None:
    """Return why the context's answer to a question is invalid; None if it is valid or absent."""
    value = context.answers.get(question.key)
    if not value or not needs_check(form, draft, question.key, value):
        return None
    try:
        question.parse(value, context)
    except Refusal as refusal:
        return refusal
    return None


def format_answers(values: Mapping[str, object]) -> dict[str, str]:
    """Return a record's values as a form's answers. A missing value gives an empty answer."""
    return {key: str(value or "") for key, value in values.items()}
