"""The ready-made ballot on the legal form of the cluster's specialised organisation."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.features.assembly.ballot_words import (
    LEGAL_FORM_QUESTION,
    LEGAL_FORM_TITLES,
    in_both_languages,
)
from bot.features.assembly.callbacks import CompareAllLegalForms
from bot.features.assembly.models import LEGAL_FORM_KEYS, Option
from bot.features.ballots.milestones import list_open_milestones
from bot.features.ballots.named_forms import DENIAL, find_named_forms
from bot.features.ballots.resolutions import find_title
from bot.features.roadmap.rules import LEGAL_FORM_CODE
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.question_types import ParseContext, Question
from bot.framework.forms.questions import Condition
from bot.framework.request import Context
from bot.framework.screen import Button, Text
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.patterns import says
from bot.lib.parsing.sentences import Sentence


class _OptionTexts(NamedTuple):
    hint: Text
    resolution: Text


_TEXTS = {
    "association": _OptionTexts(
        Text("guide-hint-association"),
        Text("guide-resolution-association"),
    ),
    "ano": _OptionTexts(Text("guide-hint-ano"), Text("guide-resolution-ano")),
    "ooo": _OptionTexts(Text("guide-hint-ooo"), Text("guide-resolution-ooo")),
    "nao": _OptionTexts(Text("guide-hint-nao"), Text("guide-resolution-nao")),
    "fund": _OptionTexts(Text("guide-hint-fund"), Text("guide-resolution-fund")),
    "economic_partnership": _OptionTexts(
        Text("guide-hint-economic_partnership"),
        Text("guide-resolution-economic_partnership"),
    ),
    "existing_organisation": _OptionTexts(
        Text("guide-hint-existing_organisation"),
        Text("guide-resolution-existing_organisation"),
    ),
    "other": _OptionTexts(Text("guide-hint-other"), Text("guide-resolution-other")),
}
"""The words of each of `LEGAL_FORM_KEYS`. The hints follow from the guide to legal forms."""


OFFERED = "offered_legal_forms"
"""The question whose answer is positions in `LEGAL_FORM_KEYS`, counted from 1."""
OWN_LEGAL_FORMS = "own_legal_forms"
"""The question for further options, one on each line. They get the usual resolution."""
MILESTONE_ID = "legal_form_milestone"
"""The entry of a draft with the road map's milestone for this ballot, or "". It is looked up."""
_WORDS = "legal_form_words"
"""The entry with the ready-made question and then every title, one on each line. So is this."""


def _list_titles(context: Context) -> dict[int, str]:
    titles = {}
    for number, key in enumerate(LEGAL_FORM_KEYS, 1):
        titles[number] = questions.in_user_language(context, LEGAL_FORM_TITLES[key])
    return titles


def _list_hints(context: Context, numbers: Collection[int]) -> dict[int, str]:
    hints = {}
    for number in numbers:
        texts = _TEXTS[LEGAL_FORM_KEYS[number - 1]]
        hints[number] = questions.in_user_language(context, texts.hint)
    return hints


def _offer_comparison(_context: Context, draft: Draft) -> list[Button]:
    compare = CompareAllLegalForms(draft.subject, draft.form)
    return [Button(Text("guide-compare-short"), compare).as_fallback()]


def look_up_facts(context: Context) -> Answers:
    milestone_id = context.store.action_items.find_id_by_code(LEGAL_FORM_CODE)
    if milestone_id not in list_open_milestones(context):
        milestone_id = None
    words = [LEGAL_FORM_QUESTION, *map(LEGAL_FORM_TITLES.__getitem__, LEGAL_FORM_KEYS)]
    return {
        MILESTONE_ID: questions.to_picked_id(milestone_id),
        _WORDS: "\n".join(map(context.app.in_default_language, words)),
    }


def spell_out(answers: Answers) -> tuple[str, str]:
    """Return the question and the options as if they had been typed, to be reworded."""
    words = answers[_WORDS].splitlines()
    titles = [words[number] for number in questions.picked_ids(answers[OFFERED])]
    titles += answers.get(OWN_LEGAL_FORMS, "").splitlines()
    return words[0], "\n".join(titles)


def build_question(when: Condition, parse_own: Callable[[str, ParseContext], str]) -> Question:
    """Build the question on which of the forms the ballot offers.

    Its answer is always submitted: forms that were spelt out keep their hints and resolutions.

    Args:
        parse_own: The parser of the answer to OWN_LEGAL_FORMS.
    """
    picker = questions.pick(
        OFFERED, options=_list_titles, describe_options=_list_hints, many=True, when=when
    )

    def take_text(text: str, context: ParseContext) -> Answers:
        """Take a page's ticks, or a text that names no known form as an option of her own."""
        if context.is_whole_answer:
            return {OFFERED: picker.parse(text, context)}
        earlier = context.answers.get(OWN_LEGAL_FORMS, "")
        return {OWN_LEGAL_FORMS: parse_own(f"{earlier}\n{text}", context)}

    return replace(
        picker,
        parse_many=take_text,
        chat_prompt=_ask_with_own_options,
        look_up=look_up_facts,
        is_always_submitted=True,
        buttons=_offer_comparison,
    )


def _ask_with_own_options(answers: Answers) -> Text | None:
    if own := answers.get(OWN_LEGAL_FORMS):
        return Text.of("guide-ask-with-own", options="; ".join(own.splitlines()))
    return None


def read_named_forms(reading: Reading, sentences: Sequence[Sentence], answers: Answers) -> None:
    """Tick the forms that a message names, unless she has ticked her own.

    One form is no choice yet, so the question is then asked.
    """
    numbers = set()
    for sentence in sentences:
        if says(rf"(?:{DENIAL}).*:$", sentence.text):  # "We are not considering:" above a list
            break
        keys, other_pieces = find_named_forms(sentence.rest)
        if keys:
            numbers |= {LEGAL_FORM_KEYS.index(key) + 1 for key in keys}
            reading.unused += other_pieces
            sentence.take_all()
    if len(numbers) > 1 and OFFERED not in answers:
        reading.add(OFFERED, [questions.to_picked(numbers)])


def build_options(context: Context, answers: Answers) -> tuple[Option, ...]:
    """Return the ticked forms, with their titles in the cluster's language, and then her own.

    A typed title that names a known form stands for that form, and is offered once.
    """
    options = {}
    for number in questions.picked_ids(answers[OFFERED]):
        key = LEGAL_FORM_KEYS[number - 1]
        options[key] = _build_option(context, key)
    for number, title in enumerate(answers.get(OWN_LEGAL_FORMS, "").splitlines(), 1):
        option = find_option(context, title) or Option(str(number), title)
        options.setdefault(option.key, option)
    return tuple(options.values())


def find_option(context: Context, title: str) -> Option | None:
    """Return the ready-made option that a typed title names in either language, with that title."""
    keys_by_title = {}
    for key, ready_made in LEGAL_FORM_TITLES.items():
        titles = in_both_languages(ready_made.key)
        keys_by_title[titles.ru] = key
        keys_by_title[titles.en] = key
    known_title = find_title(title, keys_by_title)
    if known_title is None:
        return None
    return replace(_build_option(context, keys_by_title[known_title]), title=title)


def _build_option(context: Context, key: str) -> Option:
    texts = _TEXTS[key]
    return Option(
        key,
        context.app.in_default_language(LEGAL_FORM_TITLES[key]),
        hint=in_both_languages(texts.hint.key),
        resolution=in_both_languages(texts.resolution.key),
    )
