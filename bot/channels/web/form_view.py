"""Prepares a draft for the template that shows all of its questions on one page."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from bot.framework.forms import engine, fields, pickers, services, text_keys, views
from bot.framework.forms.callbacks import EditAnswer, LeaveForm
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, Widget, always_ask
from bot.framework.forms.questions import NO
from bot.framework.forms.views import with_resolved_choices
from bot.framework.phones import spell_out_extension
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from bot.framework.request import Request
from bot.framework.screen import Look, Text, joined, screen
from bot.lib.refusal import Refusal
from bot.runtime.inbound.reply import Reply
from storage.database import suppress_write_attempt


@dataclass(frozen=True)
class Field:
    """A question as the template shows it."""

    question: Question
    label: Text
    value: str
    options: Mapping[str, Text]
    """The labels of radio buttons or checkboxes, by value."""
    option_notes: Mapping[str, str]
    """The line under the label of a picker's option, by value."""
    files: Mapping[str, str]
    """The names of saved files, by reference."""
    condition: Mapping[str, list[str]]
    """The answers on which it depends whether the field is shown; see `find_condition`."""
    option_conditions: Mapping[str, Mapping[str, list[str]]]
    """For an option that cannot be used now: the other answers, any of which would allow it."""
    excluded_when: Mapping[str, list[Answers]]
    """For each option of a picker that other answers can rule out, those sets of answers."""
    excluded: Collection[str]
    """The options that the saved answers rule out."""


@dataclass(frozen=True)
class FormView:
    """Everything that the page of a form shows."""

    form: Form
    draft: Draft
    earlier_answers: Mapping[str, Text]
    """The answers given on pages of their own, by the data of the button that changes each."""
    fixed_answers: Sequence[Text]
    """The words that the form opened with and cannot change, such as a ballot's on a document."""
    related_pages: Sequence[RenderedButton]
    fields: list[Field]
    folded_keys: Collection[str]
    """The questions that stand in the fold, below the others."""
    defaults: Text | None
    """The line on the fold."""
    submit_label: Text
    cancel_label: Text
    cancel_data: str
    subject: RenderedScreen | None
    """The card of the record that the form concerns, or the list that it adds to."""
    background: list[RenderedBlock]
    """What the record's card says, to be read beside the fields."""
    last_step: RenderedScreen | None
    """The review, or a question with a page of its own, to show instead of the fields."""


def load_form_view(
    request: Request, draft: Draft, entered: Mapping[str, str], refused_keys: Collection[str]
) -> FormView:
    """Describe the page of an authorised draft. `entered` is input that has not been saved."""
    route = services.load_route(request, draft)
    subject = None
    with suppress(Refusal), suppress_write_attempt(request.store):
        subject = request.render(route.refresh(request, draft.subject), request.language)
    background = []
    if subject and draft.subject and not route.form.is_edit:
        background = _list_background(route.form, subject)
    submit_key = request.app.renderer.translator.choose_key(
        text_keys.submit_key(route.form), "form-complete"
    )
    questions = fields.page_questions(route.form, draft.state)
    if route.needs_confirmation:
        submit_label = Text("page-next")
    else:
        submit_label = route.form.submit_label or Text(submit_key)
    retyped_keys = _list_retyped_keys(request, route.form, draft, entered)
    folded_keys = fields.list_folded_keys(route.form, draft, [*refused_keys, *retyped_keys])
    related_pages = screen(buttons=route.form.related_pages(request, draft.subject))
    return FormView(
        route.form,
        draft,
        _list_earlier_answers(request, route.form, draft),
        _list_fixed_answers(route.form, draft),
        request.render(related_pages, request.language).actions,
        [_load_field(request, route.form, draft, question, entered) for question in questions],
        folded_keys,
        _describe_defaults(request, route.form, draft, folded_keys),
        submit_label,
        cancel_label=views.leave_button(route.form, draft).label,
        cancel_data=request.app.renderer.codec.encode(LeaveForm(draft.version)),
        subject=subject,
        background=background,
        last_step=render_last_step(request, draft),
    )


def _list_earlier_answers(request: Request, form: Form, draft: Draft) -> dict[str, Text]:
    answer_lines = {}
    for question in engine.applicable_questions(form, draft.state):
        if fields.is_asked_apart(form, question):
            data = request.app.renderer.codec.encode(EditAnswer(draft.version, question.key))
            answer_lines[data] = views.answer_line(question, draft.answers.get(question.key, ""))
    return answer_lines


def _list_fixed_answers(form: Form, draft: Draft) -> list[Text]:
    answer_lines = []
    for question in form.questions:
        answer = draft.answers.get(question.key)
        if answer and question.key in draft.control.hidden and question.widget is Widget.TEXTAREA:
            answer_lines.append(views.answer_line(question, answer))
    return answer_lines


def _list_retyped_keys(
    request: Request, form: Form, draft: Draft, entered: Mapping[str, str]
) -> list[str]:
    """Return the questions with a default whose field holds something that is not saved."""
    keys = []
    for question in form.questions:
        saved_text = fields.field_text(question, draft, request.app.zone)
        if question.is_review_only and entered.get(question.key, saved_text) != saved_text:
            keys.append(question.key)
    return keys


def _describe_defaults(
    request: Request, form: Form, draft: Draft, keys: Collection[str]
) -> Text | None:
    """State the answers to these questions or, if all are empty or off, name the questions."""
    defaults = []
    labels = []
    in_words = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    for question in engine.applicable_questions(form, draft.state):
        if question.key not in keys:
            continue
        label = text_keys.label_of(question)
        labels.append(label)
        answer = draft.answers.get(question.key, "")
        if answer not in {"", NO}:
            value = question.display(in_words[question.key])
            defaults.append(Text.of("form-listed-answer", label=label, value=value))
    return joined(*(defaults or labels))


def _list_background(form: Form, subject: RenderedScreen) -> list[RenderedBlock]:
    """Return a card's summary, its texts and facts up to the first caption, and its thread."""
    blocks = []
    if subject.heading and subject.heading.text and not form.echo:  # or it is above the title
        blocks.append(RenderedBlock("text", subject.heading.text))
    is_under_caption = False
    for block in subject.body:
        is_under_caption = is_under_caption or block.kind == "heading"
        if block.look == Look.THREAD or (block.kind in {"text", "facts"} and not is_under_caption):
            blocks.append(block)
    return blocks


def _load_field(
    request: Request, form: Form, draft: Draft, question: Question, entered: Mapping[str, str]
) -> Field:
    label_key = request.app.renderer.translator.choose_key(
        text_keys.field_key(form, question, draft.state),
        text_keys.prompt_key(form, question, draft.state),
    )
    value = fields.field_text(question, draft, request.app.zone) or question.choices.preselected
    labels = pickers.list_draft_options(request, question, draft)
    options = {str(id_): Text.of("as-is", text=label) for id_, label in labels.items()}
    choice_labels, option_conditions = _list_choices(request, form, draft, question)
    options |= choice_labels
    if question.widget is Widget.PHONE and value:
        translator = request.app.renderer.translator
        value = translator.to_plain_text(spell_out_extension(value), request.language)
    files = fields.saved_content(question, draft).files if question.accepts_files else ()
    excluded_when: dict[str, list[Answers]] = {}
    excluded = set()
    for exclusion in pickers.list_exclusions(request, question):
        for option in map(str, exclusion.ids):
            excluded_when.setdefault(option, []).append(exclusion.answers)
            if exclusion.applies(draft.answers):
                excluded.add(option)
    notes = pickers.describe_options(request, question, labels)
    return Field(
        question,
        question.prompt or Text(label_key),
        entered.get(question.key, value),
        options,
        {str(id_): note for id_, note in notes.items()},
        {reference: request.store.files.get_name(reference) for reference in files},
        _find_condition(request, form, draft, question),
        option_conditions,
        excluded_when,
        excluded,
    )


def _find_condition(
    request: Request, form: Form, draft: Draft, question: Question
) -> Mapping[str, list[str]]:
    """Return the choices, and the options of pickers, under which a question applies."""
    condition = dict(fields.find_condition(form, question, draft.state))
    if question.when is always_ask:
        return condition
    state = draft.state.updated({key: choices[0] for key, choices in condition.items()})
    for other in engine.applicable_questions(form, state):
        if other.is_picker and other.widget is Widget.RADIO and not other.choices:
            values = [None, *map(str, pickers.list_draft_options(request, other, draft))]
            enabling = []
            for value in values:
                if question.when(state.updated({other.key: value})):
                    enabling.append(value or "")
            if 0 < len(enabling) < len(values):
                condition[other.key] = enabling
    return condition


def _list_choices(
    request: Request, form: Form, draft: Draft, question: Question
) -> tuple[dict[str, Text], dict[str, Mapping[str, list[str]]]]:
    """Return the labels of the choices that the page can make usable, and their conditions."""
    resolved = with_resolved_choices(request, question, draft.answers)
    labels = {}
    conditions = {}
    for choice in question.choices:
        if condition := fields.find_choice_condition(form, question, choice, draft.state):
            conditions[choice] = condition
        if condition or question.choices.offers(choice, draft.state):
            labels[choice] = text_keys.choice_label(resolved, choice)
    for key, choice in form.find_unusable_choices(request, draft):
        if key == question.key and choice in labels:
            conditions[choice] = _find_allowing_answers(request, draft, key, choice)
            if not conditions[choice]:
                del labels[choice]
    return labels, conditions


def _find_allowing_answers(
    request: Request, draft: Draft, key: str, choice: str
) -> dict[str, list[str]]:
    """Return {question key: answers} of the page's radio buttons that make a choice usable."""
    form = request.app.forms[draft.form].form
    allowing: dict[str, list[str]] = {}
    for other in fields.page_questions(form, draft.state):
        if other.widget is not Widget.RADIO or other.key == key:
            continue
        values = [*other.choices, *map(str, pickers.list_options(request, other, draft.subject))]
        if other.optional:
            values.append("")
        for value in values:
            changed = replace(draft, answers={**draft.answers, other.key: value})
            if (key, choice) not in form.find_unusable_choices(request, changed):
                allowing.setdefault(other.key, []).append(value)
    return allowing


def render_last_step(request: Request, draft: Draft) -> RenderedScreen | None:
    """Return the review or the single question that a page shows in place of the fields, if any."""
    route = services.load_route(request, draft)
    question = engine.current_question(route.form, draft)
    if question and fields.is_asked_apart(route.form, question):
        return request.render(services.show_step(request, draft), request.language)
    is_ready = draft.has_changes or not route.form.needs_changes
    if question is None and route.has_review_on_page(request, draft) and is_ready:
        return request.render(services.show_confirmation(request, draft), request.language)
    return None


def without_chat_step(request: Request, draft: Draft, reply: Reply) -> Reply:
    """Keep only what a reply adds to the draft's question or review, such as a list of matches."""
    step = request.render(services.show_step(request, draft), request.language)
    step_targets = [step.source, *(button.data for button in step.actions)]
    rendered = reply.rendered.without_actions(step_targets)
    blocks = tuple(block for block in rendered.blocks if block not in step.blocks)
    return replace(reply, rendered=replace(rendered, blocks=blocks, source=""))
