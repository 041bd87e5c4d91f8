"""The screens and buttons shared by all forms: question, review and saved draft."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.framework.forms import callbacks, engine
from bot.framework.forms.engine import Draft, Form, Question, Widget
from bot.framework.forms.questions import YES
from bot.framework.phones import spell_out_extension
from bot.framework.screen import Button, Facts, Heading, Linkified, Screen, Text, screen
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal

MAX_FIELD_BUTTONS = 8
"""What a review can show. Of more, those that are rarely changed come last, under "More"."""


def question_screen(
    form: Form, draft: Draft, question: Question, *, refusal: Refusal | None = None
) -> Screen:
    """Show a question with its current answer and buttons, including what `refusal` suggests."""
    paragraphs = [Text(f"question-{prompt_name(form, question, draft.answers)}")]
    if draft.answers.get(question.key):
        paragraphs.append(current_answer_text(question, draft.answers[question.key]))
        paragraphs += filter(None, [*question.notes(draft.answers), question.correction_hint])
    elif question.optional and refusal and refusal.key == "answers-number-absent":
        paragraphs.insert(0, Text("form-may-skip"))
    suggestions = question.suggest(draft.answers)
    if suggestions.hint:
        paragraphs.append(suggestions.hint)
    return screen(*paragraphs, buttons=_question_buttons(form, draft, question, refusal))


def step_position(form: Form, draft: Draft) -> list[Text]:
    """Return "Step 3 of 5"; nothing for a form of one step, or when an answer is being corrected.

    Questions that the form opened with an answer to are not steps. An answer can add or drop some.
    """
    questions = engine.applicable_questions(form, draft.answers)
    steps = [q.key for q in questions if q.key not in draft.initial_answers]
    if draft.step not in steps or len(steps) == 1 or engine.is_complete(form, draft):
        return []
    return [Text.of("form-step", number=steps.index(draft.step) + 1, total=len(steps))]


def prompt_name(form: Form, question: Question, answers: Mapping[str, str]) -> str:
    """Return the end of the locale key `question-<name>`."""
    name = question.prompt_key(answers) if question.prompt_key else question.key
    return form.name if name == "text" else name


def leave_button(form: Form, draft: Draft) -> Button:
    """Return the button that closes the form.

    An irreversible single-question form gets "Back": "Cancel" would be ambiguous where the form
    itself cancels something.
    """
    is_back = form.is_irreversible and form.has_single_question
    label = "form-back" if is_back else "form-cancel"
    return Button(Text(label), callbacks.LeaveForm(draft.version)).as_back()


def answer_facts(questions: Sequence[Question], answers: Mapping[str, str]) -> Facts:
    """Return the labelled answers to these questions; a missing one reads "not provided"."""
    values = {q.key: q.display(answers[q.key]) for q in questions if answers.get(q.key)}
    return Facts(
        {
            f"label-{q.key}": Text.of("as-is", text=values.get(q.key, Text("form-no-answer")))
            for q in questions
        }
    )


def saved_draft_screen(form: Form, draft: Draft) -> Screen:
    """Describe a draft that the user left, with buttons to resume, restart or delete it."""
    text = Text.of("form-draft-found", form=form.title)
    last_changed = Text.of("form-draft-changed-at", at=draft.changed_at)
    restart = Button(Text("form-start-over"), callbacks.RestartForm(draft.version))
    buttons = [
        resume_draft_button(draft).as_primary(),
        restart,
        delete_draft_button(draft).as_destructive(),
    ]
    return screen(text, last_changed, buttons=buttons)


def delete_draft_button(draft: Draft) -> Button:
    return Button(Text("form-delete"), callbacks.DeleteDraft(draft.version))


def resume_draft_button(draft: Draft) -> Button:
    return Button(Text("form-resume"), callbacks.ResumeForm(draft.subject, draft.form))


def answer_line(question: Question, value: str) -> Text:
    """Return "label: value" for an answer, or "label: not given" if it is empty."""
    label = Text(f"label-{question.key}")
    if not value:
        return Text.of("form-line-empty", label=label)
    return Text.of("form-line", label=label, value=question.display(value))


def current_answer_text(question: Question, value: str) -> Text:
    """Return the "Now: …" paragraph of a question; free text is formatted for tap-to-copy."""
    if value in question.choices:
        return Text.of("form-current", value=Text(f"{question.label_prefix}-{value}"))
    if question.input_kind is engine.InputKind.FORMATTED:
        return Text.of("form-current-text", value=Linkified(html_to_text_with_urls(value)))
    if question.input_kind is engine.InputKind.FILE:
        return Text.of("form-current", value=Text("form-file-attached"))
    displayed = question.display(value)
    if not isinstance(displayed, str):
        return Text.of("form-current", value=displayed)
    is_message = question.input_kind is engine.InputKind.MESSAGE
    key = "form-current-text" if is_message else "form-current-line"
    return Text.of(key, value=Linkified(displayed))


def _question_buttons(
    form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> list[Button | None]:
    suggestions = suggestion_labels(question, draft)
    correction = refusal.suggestion if refusal else None
    if correction and len(correction.encode()) <= callbacks.MAX_ANSWER_BYTES:
        label = Text.of("form-accept-suggestion", value=spell_out_extension(correction))
        suggestions.insert(0, (correction, label))
    suggested = [_answer_button(draft, label, value) for value, label in suggestions]
    choices = _choice_buttons(draft, question)
    return [*suggested, *choices, *_navigation_buttons(form, draft, question)]


def _choice_buttons(draft: Draft, question: Question) -> list[Button]:
    prefix = question.label_prefix
    offered = (value for value in question.choices if question.offers(value, draft.answers))
    return [_answer_button(draft, Text(f"{prefix}-{value}"), value) for value in offered]


def _answer_button(draft: Draft, label: Text, value: str) -> Button:
    return Button(label, callbacks.ChooseAnswer(draft.version, value)).as_option()


def suggestion_labels(question: Question, draft: Draft) -> list[tuple[str, Text]]:
    """Return (id, label) for each of the question's suggested answers; ids are "#0", "#1", …."""
    answers = question.suggest(draft.answers).answers
    return [(f"#{index}", label) for index, (label, _) in enumerate(answers)]


def _navigation_buttons(form: Form, draft: Draft, question: Question) -> list[Button | None]:
    """An existing answer can be left or deleted, but not skipped. A file skips a message's text."""
    version, is_message = draft.version, question.input_kind is engine.InputKind.FORMATTED
    may_skip = question.optional and (_has_current_answer(draft) or not is_message)
    skip = Button(_skip_label(draft), callbacks.SkipQuestion(version)) if may_skip else None
    if _has_current_answer(draft) and form.has_single_question:
        return [Button(Text("form-keep"), callbacks.LeaveForm(version)), skip]
    is_complete, leave = engine.is_complete(form, draft), leave_button(form, draft)
    is_first = question.key == form.questions[0].key and not is_complete
    back = None if is_first else Button(Text("form-back"), callbacks.StepBack(version))
    if not _has_current_answer(draft):
        return [back, skip, leave]
    keep = Button(Text("form-keep"), callbacks.KeepAnswer(version))
    return [keep, skip, None if is_complete else back, leave]


def _has_current_answer(draft: Draft) -> bool:
    return bool(draft.answers.get(draft.step))


def _skip_label(draft: Draft) -> Text:
    return Text("form-remove" if _has_current_answer(draft) else "form-skip")


def confirmation_screen(
    form: Form, draft: Draft, in_words: Mapping[str, str], warning: Text | None
) -> Screen:
    """Show all answers as they were understood, with the button that submits them.

    `warning` replaces the default heading. A single-question form lists no answers: the warning
    should quote the answer. `in_words` are the answers with names in place of ids.
    """
    questions = engine.applicable_questions(form, draft.answers)
    listed = [q for q in questions if in_words.get(q.key) or q.default is None]
    submit = callbacks.SubmitForm(draft.version, draft.subject, form.name)
    return screen(
        warning or Heading(Text("form-review")),
        None if form.has_single_question else answer_facts(listed, in_words),
        *(note for question in questions for note in question.notes(in_words)),
        buttons=[Button(form.submit_label or Text(f"form-send-{form.name}"), submit).as_primary()],
    )


def review_screen(form: Form, draft: Draft, confirmation: Screen) -> Screen:
    """Add the ways to correct an answer in a chat to the confirmation."""
    questions = engine.applicable_questions(form, draft.answers)
    if form.has_single_question:
        hints = [] if form.questions[0].is_picker else [Text("form-write-again")]
        return confirmation.append(*hints).append_buttons(leave_button(form, draft))
    if len(questions) > MAX_FIELD_BUTTONS:
        questions = tuple(sorted(questions, key=_is_rarely_changed))
    fields = [_field_button(question, draft) for question in questions]
    return confirmation.append_buttons(*fields, leave_button(form, draft))


def _is_rarely_changed(question: Question) -> bool:
    return question.is_review_only and question.widget is not Widget.SWITCH


def _field_button(question: Question, draft: Draft) -> Button:
    is_on = question.widget is Widget.SWITCH and draft.answers[question.key] == YES
    edit = callbacks.EditAnswer(draft.version, question.key)
    return Button(Text(f"label-{question.key}"), edit).as_option(is_chosen=is_on)
