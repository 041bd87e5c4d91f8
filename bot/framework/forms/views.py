"""The screens and buttons shared by all forms: a question and a saved draft."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.framework.callbacks import Callback
from bot.framework.forms import callbacks, engine, text_keys
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import InputKind, Question
from bot.framework.i18n import refusal_text
from bot.framework.phones import spell_out_extension
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Capitalised,
    Closing,
    Facts,
    Heading,
    Linkified,
    Screen,
    Text,
    lines,
    screen,
)
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.refusal import Refusal


def question_screen(
    request: Request,
    form: Form,
    draft: Draft,
    question: Question,
    *,
    refusal: Refusal | None = None,
) -> Screen:
    """Show a question with its current answer and buttons, including what `refusal` suggests."""
    question = with_resolved_choices(request, question, draft.answers)
    paragraphs: list[Block] = [prompt_block(request, form, draft, question)]
    if draft.answers.get(question.key):
        paragraphs.append(current_answer_text(question, draft.answers[question.key]))
        paragraphs += question.notes(draft.answers)
        paragraphs.append(Closing(question.text.correction_hint))
    paragraphs.append(Closing(question.suggest(draft.state).hint))
    return screen(*paragraphs, buttons=_question_buttons(form, draft, question, refusal))


def with_resolved_choices(request: Request, question: Question, answers: Answers) -> Question:
    """Label each choice with what it stands for now, such as the date of the usual deadline."""
    if question.resolve is None:
        return question
    labels = {}
    for choice in question.choices:
        answer = question.resolve(request, {**answers, question.key: choice})
        labels[choice] = Text.of("as-is", text=question.display(answer))
    return replace(question, choices=replace(question.choices, labels=labels))


def prompt_block(request: Request, form: Form, draft: Draft, question: Question) -> Block:
    """Return the form's echo, or its name and the step, above the question and its hint."""
    prompt = text_keys.prompt_of(form, question, draft.state)
    if form.echo:
        return lines(form.echo(request, draft), prompt)
    return lines(_step_position(form, draft), prompt)


def _step_position(form: Form, draft: Draft) -> Text | None:
    """Return "Meeting · step 2 of 4"; None for a single step, or when an answer is being corrected.

    Questions that the form opened with an answer to are not steps. An answer can add or drop some.
    """
    questions = engine.applicable_questions(form, draft.state)
    steps = [question.key for question in questions if question.key not in draft.initial_answers]
    if draft.step not in steps or len(steps) == 1 or engine.is_reopened(form, draft):
        return None
    if draft.step in draft.answers:
        steps_done = len(draft.answers.keys() & steps[: steps.index(draft.step)])
    else:  # the last text may have answered a later question in place of this one
        steps_done = len(draft.answers.keys() & steps)
    name = Capitalised(form.title)
    return Text.of("form-step", form=name, number=steps_done + 1, total=len(steps))


def refused_answer_screen(step: Screen, question: Question, refusal: Refusal) -> Screen:
    """Say what is wrong above the step's own buttons. The question is in the message before."""
    if question.is_file_list:  # its buttons are those of the listed files
        return step
    return replace(step, blocks=(refusal_text(refusal),))


def back_button(draft: Draft) -> Button:
    return Button(Text("form-back"), callbacks.StepBack(draft.version)).as_back()


def can_step_back(form: Form, draft: Draft) -> bool:
    """Return whether there is an earlier question or, in a complete form, a review to return to."""
    try:
        engine.step_back(form, draft)
    except Refusal:
        return False
    return not form.has_single_question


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
    return Facts([(text_keys.label_of(each), display_answer(each, answers)) for each in questions])


def display_answer(question: Question, answers: Mapping[str, str]) -> Text:
    answer = answers.get(question.key)
    if not answer:
        return Text(question.empty_text_key)
    return Text.of("as-is", text=question.display(answer))


def saved_draft_screen(form: Form, draft: Draft) -> Screen:
    """Describe a draft that the user left, with buttons to resume, restart or delete it."""
    summary = Text.of("form-draft-changed-at", form=Capitalised(form.title), at=draft.changed_at)
    restart_key = "form-use-new-text" if draft.control.waiting else "form-start-over"
    restart = Button(Text(restart_key), callbacks.RestartForm(draft.version))
    buttons = [
        resume_draft_button(draft).as_primary(),
        restart,
        delete_draft_button(draft).as_destructive(),
    ]
    return screen(Heading(Text("form-draft-found"), summary=summary), buttons=buttons)


def discarded_screen(form: Form, draft: Draft, subject: Callback | None) -> Screen:
    """Answer "Cancel". `subject` is the page from which the form was opened."""
    title = Text("form-left-as-it-was") if form.is_edit else Text("form-discarded")
    summary = Text.of("form-nothing-sent", form=Capitalised(form.title))
    buttons = [Button(Text("form-restore"), callbacks.RestoreDraft(draft.version))]
    if subject:
        buttons.append(Button(Text("form-close"), subject).as_back())
    return screen(Heading(title, summary=summary), buttons=buttons)


def delete_draft_button(draft: Draft) -> Button:
    return Button(Text("form-delete"), callbacks.LeaveForm(draft.version))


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
    if question.input_kind is InputKind.FORMATTED:
        return Text.of("form-current-text", value=Linkified(html_to_text_with_urls(value)))
    if question.input_kind is InputKind.FILE:
        return Text.of("form-current", value=Text("form-file-attached"))
    displayed = question.display(value)
    if not isinstance(displayed, str):
        return Text.of("form-current", value=displayed)
    if question.input_kind is InputKind.MESSAGE:
        return Text.of("form-current-text", value=Linkified(displayed))
    return Text.of("form-current-line", value=Linkified(displayed))


def list_suggestion(draft: Draft, refusal: Refusal | None) -> list[Button]:
    """Return the button that accepts the correction which a refusal suggests, if it does."""
    correction = refusal.suggestion if refusal else None
    if correction and len(correction.encode()) <= callbacks.MAX_ANSWER_BYTES:
        label = Text.of("form-accept-suggestion", value=spell_out_extension(correction))
        return [_answer_button(draft, label, correction)]
    return []


def _question_buttons(
    form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> list[Button]:
    buttons = list_suggestion(draft, refusal)
    for suggestion_id, (label, _answer) in index_suggestions(question, draft).items():
        buttons.append(_answer_button(draft, label, suggestion_id))
    for choice in question.choices:
        if question.choices.offers(choice, draft.state):
            label = text_keys.choice_label(question, choice)
            button = _answer_button(draft, label, choice)
            buttons.append(replace(button, hint=question.choices.hints.get(choice)))
    return buttons + _list_navigation(form, draft, question)


def _answer_button(draft: Draft, label: Text, value: str) -> Button:
    return Button(label, callbacks.ChooseAnswer(draft.version, value)).as_option()


def index_suggestions(question: Question, draft: Draft) -> dict[str, tuple[Text, str]]:
    """Return the (label, answer) of each suggestion by its id in a button: "#0", "#1", …."""
    suggestions = question.suggest(draft.state).answers
    return {f"#{index}": suggestion for index, suggestion in enumerate(suggestions)}


def _list_navigation(form: Form, draft: Draft, question: Question) -> list[Button]:
    """Return the buttons that keep, remove or skip the answer, and those that lead away."""
    has_answer = bool(draft.answers.get(draft.step))
    buttons = []
    # Where she has reopened a question herself, "Back" keeps its answer.
    is_raised_by_message = form.is_edit and draft.step in draft.control.asked
    if has_answer and (is_raised_by_message or not engine.is_reopened(form, draft)):
        buttons.append(Button(Text("form-keep"), callbacks.KeepAnswer(draft.version)))
    skip = callbacks.SkipQuestion(draft.version)
    if question.optional and has_answer:
        buttons.append(Button(Text("form-remove"), skip))
    elif question.optional and question.input_kind is not InputKind.FORMATTED:
        # The text of a message is skipped by sending a file instead.
        buttons.append(Button(Text(question.skip_key), skip))
    return buttons + list_exits(form, draft)


def list_exits(form: Form, draft: Draft) -> list[Button]:
    """Return "Back" and "Cancel", as far as they apply.

    A question that was reopened from the review has only "Back": there, "Cancel" would be read as
    cancelling the correction, and would discard everything.
    """
    if not can_step_back(form, draft):
        return [leave_button(form, draft)]
    if engine.is_reopened(form, draft):
        return [back_button(draft)]
    return [back_button(draft), leave_button(form, draft)]
