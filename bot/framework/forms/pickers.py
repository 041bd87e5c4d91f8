"""The steps of pickers and file lists in a chat, and their answers in words."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.framework.chat_layout.keyboard import MAX_OPTION_ROWS
from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.forms import callbacks, views
from bot.framework.forms.draft import Answers, Draft, also_offered_key
from bot.framework.forms.engine import applicable_questions
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Exclusion, InputKind, Picker, Question, Widget
from bot.framework.forms.questions import picked_ids, to_picked
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Closing, Row, Screen, Table, Text, screen
from bot.lib.parsing.text import shorten_line
from bot.lib.parsing.text_folding import contains_words, fold_case
from bot.lib.refusal import Refusal

MAX_FITTING_SHOWN = 4
MAX_NAMES_SHOWN = 30
_MAX_QUOTED_CHARS = 200
_NO_PICKER = Picker()


def list_options(context: Context, question: Question, subject: int) -> Mapping[int, str]:
    """Return {id: label} of what can be picked; {} for any other kind of question."""
    picker = _picker_of(question)
    if picker.subject_options:
        return picker.subject_options(context, subject)
    if picker.options:
        return picker.options(context)
    return {}


def list_exclusions(context: Context, question: Question) -> Sequence[Exclusion]:
    return _picker_of(question).exclusions(context)


def describe_options(
    context: Context, question: Question, ids: Collection[int]
) -> Mapping[int, str]:
    return _picker_of(question).describe_options(context, ids)


def _picker_of(question: Question) -> Picker:
    """Return its picker, or one without options for any other kind of question."""
    return question.picker or _NO_PICKER


def list_draft_options(context: Context, question: Question, draft: Draft) -> dict[int, str]:
    """Return the options, and after them the former ones that the form has opened with."""
    options = dict(list_options(context, question, draft.subject))
    former_ids = picked_ids(draft.answers.get(also_offered_key(question.key), ""))
    list_labels = _picker_of(question).labels
    if former_ids and list_labels:
        for option_id, label in list_labels(context).items():
            if option_id in former_ids:
                options[option_id] = label
    return options


def list_offered(context: Context, question: Question, draft: Draft) -> Mapping[int, str]:
    """Return the options without those that the draft's other answers rule out."""
    options = list_draft_options(context, question, draft)
    for exclusion in list_exclusions(context, question):
        if exclusion.applies(draft.answers):
            for option_id in exclusion.ids:
                options.pop(option_id, None)
    return options


def in_words(context: Context, question: Question, value: str, subject: int = 0) -> str:
    """Replace the ids of a picker or the references of files with names; keep other answers."""
    if question.picker:
        if question.picker.labels:
            labels = question.picker.labels(context)
        else:
            labels = list_options(context, question, subject)
        names = [labels.get(option_id, f"#{option_id}") for option_id in picked_ids(value)]
    elif question.input_kind is InputKind.FILE:
        names = [file.name for file in context.store.files.list_by_reference(value.split())]
    else:
        return value
    separator = "; " if "," in "".join(names) else ", "
    text = separator.join(names[:MAX_NAMES_SHOWN])
    omitted_count = len(names) - MAX_NAMES_SHOWN
    if omitted_count > 0:
        text += f"{separator}… (+{omitted_count})"
    return text


def answers_in_words(
    context: Context, form: Form, answers: Answers, subject: int = 0
) -> dict[str, str]:
    """Apply `in_words` to all answers, for showing them."""
    readable = dict(answers)
    for question in form.questions:
        if new_label := _picker_of(question).find_new_label(answers):
            readable[question.key] = new_label
        elif question.resolve and question.key in answers:
            readable[question.key] = question.resolve(context, answers)
        elif question.key in answers:
            readable[question.key] = in_words(context, question, answers[question.key], subject)
    return readable


@dataclass(frozen=True)
class StaleAnswer:
    """The answer of a picker that has ids which are no longer offered."""

    question: Question
    remaining: str
    """The answer without those ids."""
    refusal: Refusal


def find_stale_answer(context: Context, form: Form, draft: Draft) -> StaleAnswer | None:
    """Find a picker whose answer has an id that is no longer offered, or is ruled out.

    What an edited record already had is not checked again, unless the edit itself rules it out.
    """
    for question in applicable_questions(form, draft.state):
        if not question.is_picker:
            continue
        ids = set(picked_ids(draft.answers.get(question.key, "")))
        for exclusion in list_exclusions(context, question):
            excluded_ids = ids.intersection(exclusion.ids)
            if form.is_edit and exclusion.applies(draft.initial_answers):
                excluded_ids -= set(picked_ids(draft.initial_answers.get(question.key, "")))
            if excluded_ids and exclusion.applies(draft.answers):
                names = in_words(context, question, to_picked(excluded_ids), draft.subject)
                refusal = Refusal(exclusion.refusal_key, names=names)
                return StaleAnswer(question, to_picked(ids - excluded_ids), refusal)

        allowed_ids = set(list_draft_options(context, question, draft))
        if form.is_edit:
            allowed_ids.update(picked_ids(draft.initial_answers.get(question.key, "")))
        if not allowed_ids.issuperset(ids):
            return StaleAnswer(question, to_picked(ids & allowed_ids), Refusal("pick-gone"))
    return None


def with_unlisted(context: Context, question: Question, draft: Draft, posted: str) -> str:
    """Add to a page's answer what the edited record has, but the picker no longer offers."""
    if posted and question.widget is not Widget.CHECKBOXES:
        return posted
    options = list_options(context, question, draft.subject)
    initial_ids = picked_ids(draft.initial_answers.get(question.key, ""))
    unlisted = [str(option_id) for option_id in initial_ids if option_id not in options]
    return " ".join(posted.split() + unlisted)


def with_ticks(question: Question, draft: Draft, ids: Sequence[int], *, is_ticked: bool) -> Draft:
    """Return the draft with these options ticked or not.

    Its version stays, so that quick presses on one message all count.
    """
    ticked = set(picked_ids(draft.answers.get(question.key, "")))
    if is_ticked:
        ticked.update(ids)
    else:
        ticked.difference_update(ids)
    answers = {**draft.answers, question.key: to_picked(ticked)}
    if not (ticked or question.optional):
        del answers[question.key]
    return replace(draft, answers=answers)


def match_typed(
    context: Context, question: Question, draft: Draft, text: str
) -> tuple[list[int], list[int]]:
    """Return the ids that a text names clearly, and those that only fit it.

    A picker of several takes one name per line, or names separated by commas.

    Raises:
        Refusal: If a name fits no option.
    """
    options = list_offered(context, question, draft)
    names = [text]
    if question.widget is Widget.CHECKBOXES and text not in options.values():
        names = re.split(r"[,;\n]", text)

    named_ids: list[int] = []
    fitting_ids: list[int] = []
    for name in dict.fromkeys(filter(None, map(str.strip, names))):
        ids = find_options(options, name)
        if not ids:
            raise Refusal("pick-not-found", words=shorten_line(name, _MAX_QUOTED_CHARS))
        if len(ids) == 1:
            named_ids += ids
        else:
            fitting_ids += ids
    return named_ids, fitting_ids


def find_options(options: Mapping[int, str], name: str) -> list[int]:
    """Return the options with exactly this name or, if there are none, those with its words."""
    fitting_ids = []
    exact_ids = []
    for option_id, label in options.items():
        if contains_words(label, name):
            fitting_ids.append(option_id)
            if fold_case(label) == fold_case(name.strip()):
                exact_ids.append(option_id)
    return exact_ids or fitting_ids


def picker_screen(
    request: Request, form: Form, draft: Draft, question: Question, only_ids: Sequence[int]
) -> Screen:
    """List a picker's options, or only those that fit a typed text. Name the chosen ones."""
    options = list_offered(request, question, draft)
    answer = draft.answers.get(question.key, "")
    ticked_ids = picked_ids(answer)
    takes_many = question.widget is Widget.CHECKBOXES

    def to_row(option_id: int) -> Row:
        is_ticked = option_id in ticked_ids
        press_unticks = is_ticked and takes_many
        pick = callbacks.PickOption(draft.version, option_id, is_ticked=int(not press_unticks))
        return Row(options[option_id], link=pick, is_chosen=is_ticked)

    buttons = _navigation_buttons(form, draft, question, tick_count=len(ticked_ids))
    notes = []
    if ticked_ids:
        names = in_words(request, question, answer, draft.subject)
        notes.append(Text.of("pick-chosen", names=names))
    if only_ids:
        notes.append(Text.of("pick-fitting", count=len(only_ids)))
        buttons.append(Button(Text("pick-all"), callbacks.ShowOptions(draft.version)))
    elif len(options) > MAX_ITEMS_PER_PAGE:
        notes.append(Text("pick-several-hint") if takes_many else Text("pick-one-hint"))
    prompt = views.prompt_block(request, form, draft, question)
    listing = Table(only_ids[:MAX_FITTING_SHOWN] or list(options), to_row)
    if len(options) > MAX_OPTION_ROWS:
        return screen(prompt, listing, Closing(*notes), buttons=buttons)
    answers = [_as_button(to_row(option_id)) for option_id in listing.items]
    return screen(prompt, Closing(*notes), buttons=answers + buttons)


def _as_button(row: Row) -> Button:
    """Return an option with its name on the button. If one is too long, all become numbers."""
    button = Button(Text.of("as-is", text=row.title), row.link)
    return button.as_option(is_chosen=bool(row.is_chosen))


def _navigation_buttons(
    form: Form, draft: Draft, question: Question, *, tick_count: int
) -> list[Button]:
    takes_many = question.widget is Widget.CHECKBOXES
    buttons = []
    if takes_many and (tick_count or not question.optional):
        buttons.append(replace(_done_button(draft), count=tick_count))
    elif question.optional:
        buttons.append(Button(Text("pick-none"), callbacks.SkipQuestion(draft.version)))
    return buttons + views.list_exits(form, draft)


def _done_button(draft: Draft) -> Button:
    return Button(Text("form-complete"), callbacks.KeepAnswer(draft.version)).as_primary()


def file_list_screen(request: Request, form: Form, draft: Draft, question: Question) -> Screen:
    """Ask for more files, with a button to take out each of those that are attached."""
    rows = []
    for file in request.store.files.list_by_reference(draft.answers.get(question.key, "").split()):
        remove = callbacks.PickOption(draft.version, file.id, is_ticked=0)
        rows.append(Row(file.name, buttons=[Button(Text("files-remove"), remove)]))
    listing = Table(rows, lambda row: row) if rows else Text("files-none")
    return screen(
        views.prompt_block(request, form, draft, question), listing, buttons=[_done_button(draft)]
    )


def without_file(context: Context, question: Question, draft: Draft, file_id: int) -> Draft:
    """Return the draft without one of its files. As in `with_ticks`, the version stays."""
    files = context.store.files.list_by_reference(draft.answers.get(question.key, "").split())
    remaining = " ".join(file.reference for file in files if file.id != file_id)
    return replace(draft, answers={**draft.answers, question.key: remaining})
