"""The screens and buttons shared by all forms: question, review and saved draft."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.framework.forms import callbacks, engine, text_keys
from bot.framework.forms.engine import Draft, Form, Question, Widget
from bot.framework.forms.questions import YES
from bot.framework.phones import spell_out_extension
from bot.framework.screen import (
    Block,
    Button,
    Capitalised,
    Facts,
    Heading,
    Linkified,
    Screen,
    Text,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal

MAX_FIELD_BUTTONS = 8
"""The most buttons for answers that a chat shows at once.

If there are more, those that are rarely changed come last, and so go under "More".
"""


def question_screen(
    form: Form, draft: Draft, question: Question, *, refusal: Refusal | None = None
) -> Screen:
    """Show a question with its current answer and buttons, including what `refusal` suggests."""
    paragraphs = [text_keys.prompt_of(form, question, draft.answers)]
    if draft.answers.get(question.key):
        paragraphs.append(current_answer_text(question, draft.answers[question.key]))
        paragraphs += question.notes(draft.answers)
        if question.correction_hint:
            paragraphs.append(question.correction_hint)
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
    steps = [question.key for question in questions if question.key not in draft.initial_answers]
    if draft.step not in steps or len(steps) == 1 or engine.is_complete(form, draft):
        return []
    return [Text.of("form-step", number=steps.index(draft.step) + 1, total=len(steps))]


def leave_button(form: Form, draft: Draft) -> Button:
    """Return the button that closes the form.

    An irreversible single-question form gets "Back": "Cancel" would be ambiguous where the form
    itself cancels something.
    """
    if form.is_irreversible and form.has_single_question:
        label = Text("form-back")
    else:
        label = Text("form-cancel")
    return Button(label, callbacks.LeaveForm(draft.version)).as_back()


def answer_facts(questions: Sequence[Question], answers: Mapping[str, str]) -> Facts:
    """Return the labelled answers to these questions; a missing one reads "not provided"."""
    pairs = []
    for question in questions:
        answer = answers.get(question.key)
        if answer:
            displayed = question.display(answer)
        else:
            displayed = Text("form-no-answer")
        pairs.append((text_keys.label_of(question), Text.of("as-is", text=displayed)))
    return Facts(pairs)


def saved_draft_screen(form: Form, draft: Draft) -> Screen:
    """Describe a draft that the user left, with buttons to resume, restart or delete it."""
    summary = Text.of("form-draft-changed-at", form=Capitalised(form.title), at=draft.changed_at)
    restart = Button(Text("form-start-over"), callbacks.RestartForm(draft.version))
    buttons = [
        resume_draft_button(draft).as_primary(),
        restart,
        delete_draft_button(draft).as_destructive(),
    ]
    return screen(Heading(Text("form-draft-found"), summary=summary), buttons=buttons)


def delete_draft_button(draft: Draft) -> Button:
    return Button(Text("form-delete"), callbacks.DeleteDraft(draft.version))


def resume_draft_button(draft: Draft) -> Button:
    return Button(Text("form-resume"), callbacks.ResumeForm(draft.subject, draft.form))


def answer_line(question: Question, value: str) -> Text:
    """Return "label: value" for an answer, or "label: not given" if it is empty."""
    label = text_keys.label_of(question)
    if not value:
        return Text.of("form-line-empty", label=label)
    return Text.of("form-line", label=label, value=question.display(value))


def current_answer_text(question: Question, value: str) -> Text:
    """Return the "Now: …" paragraph of a question; free text is formatted for tap-to-copy."""
    if value in question.choices:
        return Text.of("form-current", value=text_keys.choice_label(question, value))
    if question.input_kind is engine.InputKind.FORMATTED:
        return Text.of("form-current-text", value=Linkified(html_to_text_with_urls(value)))
    if question.input_kind is engine.InputKind.FILE:
        return Text.of("form-current", value=Text("form-file-attached"))
    displayed = question.display(value)
    if not isinstance(displayed, str):
        return Text.of("form-current", value=displayed)
    if question.input_kind is engine.InputKind.MESSAGE:
        return Text.of("form-current-text", value=Linkified(displayed))
    return Text.of("form-current-line", value=Linkified(displayed))


def _question_buttons(
    form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> list[Button]:
    buttons = []
    correction = refusal.suggestion if refusal else None
    if correction and len(correction.encode()) <= callbacks.MAX_ANSWER_BYTES:
        label = Text.of("form-accept-suggestion", value=spell_out_extension(correction))
        buttons.append(_answer_button(draft, label, correction))
    for suggestion_id, label in suggestion_labels(question, draft):
        buttons.append(_answer_button(draft, label, suggestion_id))
    for choice in question.choices:
        if question.offers(choice, draft.answers):
            label = text_keys.choice_label(question, choice)
            button = _answer_button(draft, label, choice)
            buttons.append(replace(button, hint=question.choice_hints.get(choice)))
    if draft.answers.get(draft.step):
        return buttons + _navigation_with_answer(form, draft, question)
    return buttons + _navigation_without_answer(form, draft, question)


def _answer_button(draft: Draft, label: Text, value: str) -> Button:
    return Button(label, callbacks.ChooseAnswer(draft.version, value)).as_option()


def suggestion_labels(question: Question, draft: Draft) -> list[tuple[str, Text]]:
    """Return (id, label) for each of the question's suggested answers; ids are "#0", "#1", …."""
    answers = question.suggest(draft.answers).answers
    return [(f"#{index}", label) for index, (label, _) in enumerate(answers)]


def _navigation_without_answer(form: Form, draft: Draft, question: Question) -> list[Button]:
    """Return "Back", "Skip" and "Cancel", as far as they apply."""
    buttons = []
    is_first = question.key == form.questions[0].key
    if not is_first or engine.is_complete(form, draft):  # in a complete form it leads to the review
        buttons.append(Button(Text("form-back"), callbacks.StepBack(draft.version)))
    # The text of a message is skipped by sending a file instead.
    if question.optional and question.input_kind is not engine.InputKind.FORMATTED:
        buttons.append(Button(Text("form-skip"), callbacks.SkipQuestion(draft.version)))
    buttons.append(leave_button(form, draft))
    return buttons


def _navigation_with_answer(form: Form, draft: Draft, question: Question) -> list[Button]:
    """Return the buttons that keep or remove the present answer, and those that lead away."""
    if form.has_single_question:
        buttons = [Button(Text("form-keep"), callbacks.LeaveForm(draft.version))]
    else:
        buttons = [Button(Text("form-keep"), callbacks.KeepAnswer(draft.version))]
    if question.optional:
        buttons.append(Button(Text("form-remove"), callbacks.SkipQuestion(draft.version)))
    if form.has_single_question:
        return buttons

    is_first = question.key == form.questions[0].key
    if not is_first and not engine.is_complete(form, draft):
        buttons.append(Button(Text("form-back"), callbacks.StepBack(draft.version)))
    buttons.append(leave_button(form, draft))
    return buttons


def confirmation_screen(
    form: Form, draft: Draft, in_words: Mapping[str, str], warning: Text | None
) -> Screen:
    """Show all answers as they were understood.

    `warning` replaces the default heading. A single-question form lists no answers: the warning
    should quote the answer. `in_words` are the answers with names in place of ids.
    """
    questions = engine.applicable_questions(form, draft.answers)
    blocks: list[Block] = [warning or Heading(Text("form-review"))]
    if not form.has_single_question:
        listed_questions = []
        for question in questions:
            if in_words.get(question.key) or not question.is_review_only:
                listed_questions.append(question)
        blocks.append(answer_facts(listed_questions, in_words))
    for question in questions:
        blocks += question.notes(in_words)
    return screen(*blocks)


def review_screen(form: Form, draft: Draft, confirmation: Screen) -> Screen:
    """Add the way to correct an answer in a chat to the confirmation.

    The questions are under one button, "Change". An edit lists them at once: whoever opens it has
    already asked to change something.
    """
    questions = engine.applicable_questions(form, draft.answers)
    if form.has_single_question:
        if not form.questions[0].is_picker:
            confirmation = confirmation.append(Text("form-write-again"))
        return confirmation.append_buttons(leave_button(form, draft))
    if len(questions) > MAX_FIELD_BUTTONS:
        questions = tuple(sorted(questions, key=_is_rarely_changed))
    fields = [_field_button(question, draft) for question in questions]
    if form.is_edit:
        # The preview of the email comes after the fields, so that it pushes none under "More".
        submit, *others = confirmation.buttons
        fields += [button.as_option() for button in others]
        confirmation = replace(confirmation, buttons=(submit,))
    else:
        fields = [field.as_rare() for field in fields]
        confirmation = replace(confirmation, more_label=Text("form-correct"))
        if any(question.is_file_list for question in questions):
            confirmation = confirmation.append(Text("form-may-attach"))
    return confirmation.append_buttons(*fields, leave_button(form, draft))


def _is_rarely_changed(question: Question) -> bool:
    return question.is_review_only and question.widget is not Widget.SWITCH


def _field_button(question: Question, draft: Draft) -> Button:
    is_on = question.widget is Widget.SWITCH and draft.answers[question.key] == YES
    edit = callbacks.EditAnswer(draft.version, question.key)
    return Button(text_keys.label_of(question), edit).as_option(is_chosen=is_on)
