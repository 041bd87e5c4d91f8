"""The steps of pickers and file lists in a chat, and their answers in words."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from math import ceil

from bot.framework.forms import callbacks
from bot.framework.forms.engine import (
    Answers,
    Draft,
    Form,
    InputKind,
    Question,
    Widget,
    applicable_questions,
)
from bot.framework.forms.questions import picked_ids
from bot.framework.request import Context
from bot.framework.screen import Button, Screen, Text, screen
from bot.lib.parsing.text_folding import contains_words, fold_case
from bot.lib.refusal import Refusal

OPTIONS_PER_PAGE = 4
MAX_NAMES_SHOWN = 30


def list_options(context: Context, question: Question, subject: int) -> Mapping[int, str]:
    """Return {id: label} of what can be picked; {} for any other kind of question."""
    if question.subject_options:
        return question.subject_options(context, subject)
    return question.options(context) if question.options else {}


def in_words(context: Context, question: Question, value: str, subject: int = 0) -> str:
    """Replace the ids of a picker or the references of files with names; keep other answers."""
    if question.is_picker:
        labels = question.labels
        options = labels(context) if labels else list_options(context, question, subject)
        names = [options.get(id_, f"#{id_}") for id_ in picked_ids(value)]
    elif question.input_kind is InputKind.FILE:
        names = [file.name for file in context.store.files.list_by_reference(value.split())]
    else:
        return value
    hidden = len(names) - MAX_NAMES_SHOWN
    return ", ".join(names[:MAX_NAMES_SHOWN]) + (f", … (+{hidden})" if hidden > 0 else "")


def answers_in_words(
    context: Context, form: Form, answers: Answers, subject: int = 0
) -> dict[str, str]:
    """Apply `in_words` to all answers, for showing them."""
    answered = [question for question in form.questions if question.key in answers]
    return {
        **answers,
        **{q.key: in_words(context, q, answers[q.key], subject) for q in answered},
    }


def find_stale_answer(context: Context, form: Form, draft: Draft) -> tuple[Question, str] | None:
    """Return a picker whose answer has an id that is no longer offered, and the rest of it.

    What an edited record already had is not checked.
    """
    for question in applicable_questions(form, draft.answers):
        if question.is_picker:
            kept = picked_ids(draft.initial_answers.get(question.key, "")) if form.is_edit else []
            allowed = {*list_options(context, question, draft.subject), *kept}
            ids = picked_ids(draft.answers.get(question.key, ""))
            if not allowed.issuperset(ids):
                return question, " ".join(str(id_) for id_ in ids if id_ in allowed)
    return None


def with_unlisted(context: Context, question: Question, draft: Draft, posted: str) -> str:
    """Add to a page's answer what the edited record has, but the picker no longer offers."""
    if posted and question.widget is not Widget.CHECKBOXES:
        return posted
    options = list_options(context, question, draft.subject)
    had = picked_ids(draft.initial_answers.get(question.key, ""))
    return " ".join([*posted.split(), *(str(id_) for id_ in had if id_ not in options)])


def with_ticks(question: Question, draft: Draft, ids: Sequence[int], *, is_ticked: bool) -> Draft:
    """Return the draft with these options ticked or not.

    Its version stays, so that quick presses on one message all count.
    """
    ticked = set(picked_ids(draft.answers.get(question.key, "")))
    ticked = ticked | set(ids) if is_ticked else ticked - set(ids)
    answers = {**draft.answers, question.key: " ".join(map(str, sorted(ticked)))}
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
    options = list_options(context, question, draft.subject)
    is_list = question.widget is Widget.CHECKBOXES and text not in options.values()
    named: list[int] = []
    fitting: list[int] = []
    for words in filter(str.strip, re.split(r"[,;\n]", text) if is_list else [text]):
        ids = [id_ for id_, label in options.items() if contains_words(label, words)]
        exact = [id_ for id_ in ids if fold_case(options[id_]) == fold_case(words.strip())]
        if not ids:
            raise Refusal("pick-not-found", words=words.strip())
        (named if len(exact or ids) == 1 else fitting).extend(exact or ids)
    return named, fitting


def picker_screen(
    context: Context,
    draft: Draft,
    question: Question,
    *,
    page: int = 0,
    only_ids: Sequence[int] = (),
) -> Screen:
    """Show a page of a picker's options, counted from 0, or only those that fit a typed text."""
    options = list_options(context, question, draft.subject)
    answer = draft.answers.get(question.key, "")
    page_count = ceil(len(options) / OPTIONS_PER_PAGE) or 1
    page %= page_count
    shown_ids = (only_ids or list(options)[page * OPTIONS_PER_PAGE :])[:OPTIONS_PER_PAGE]
    is_many, ticked = question.widget is Widget.CHECKBOXES, picked_ids(answer)
    buttons = [
        Button(
            Text.of("as-is", text=options[id_]),
            callbacks.PickOption(draft.version, id_, int(not (is_many and id_ in ticked))),
        ).as_option(is_chosen=id_ in ticked)
        for id_ in shown_ids
    ]
    if page_count > 1:
        turns = {"page-earlier": (page - 1) % page_count, "page-later": page + 1}
        buttons += [
            Button(Text(label), callbacks.ShowOptions(draft.version, number))
            for label, number in turns.items()
        ]
    if ticked and is_many:
        buttons.append(Button(Text("form-complete"), callbacks.KeepAnswer(draft.version)))
    elif question.optional:
        buttons.append(Button(Text("pick-none"), callbacks.SkipQuestion(draft.version)))
    is_first = context.app.forms[draft.form].form.questions[0].key == question.key
    if is_first or ticked:
        buttons.append(Button(Text("form-cancel"), callbacks.LeaveForm(draft.version)))
    else:
        buttons.append(Button(Text("form-back"), callbacks.StepBack(draft.version)))
    names = in_words(context, question, answer, draft.subject) if ticked else ""
    return screen(
        Text(f"question-{question.key}"),
        Text.of("pick-chosen", names=names) if ticked else None,
        Text.of("pick-fitting", count=len(only_ids)) if only_ids else None,
        Text.of("pick-hint", count=len(options)) if page_count > 1 and not only_ids else None,
        buttons=buttons,
    )


def find_page(context: Context, question: Question, draft: Draft, option_id: int) -> int:
    ids = list(list_options(context, question, draft.subject))
    return ids.index(option_id) // OPTIONS_PER_PAGE if option_id in ids else 0


def file_list_screen(context: Context, draft: Draft, question: Question) -> Screen:
    """Ask for more files, with a button to take out each of those that are attached."""
    files = context.store.files.list_by_reference(draft.answers.get(question.key, "").split())
    has_namesakes = len({file.name for file in files}) < len(files)  # as photos are
    remove_buttons = [
        Button(
            Text.of(
                "files-remove",
                name=f"{number}. {file.name}" if has_namesakes else file.name,
            ),
            callbacks.PickOption(draft.version, file.id, 0),
        ).as_option()
        for number, file in enumerate(files, 1)
    ]
    return screen(
        Text(f"question-{question.key}"),
        None if files else Text("files-none"),
        buttons=[
            *remove_buttons,
            Button(Text("form-complete"), callbacks.KeepAnswer(draft.version)).as_primary(),
        ],
    )


def without_file(context: Context, question: Question, draft: Draft, file_id: int) -> Draft:
    """Return the draft without one of its files. As in `with_ticks`, the version stays."""
    files = context.store.files.list_by_reference(draft.answers.get(question.key, "").split())
    remaining = " ".join(file.reference for file in files if file.id != file_id)
    return replace(draft, answers={**draft.answers, question.key: remaining})
