"""The ready-made ballot on the legal form of the cluster's specialised organisation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from bot.features.assembly.ballot_words import (
    LEGAL_FORM_QUESTION,
    LEGAL_FORM_TITLES,
    in_both_languages,
)
from bot.features.assembly.models import LEGAL_FORM_KEYS, Ballot, BallotKind, Option
from bot.features.ballots.resolutions import find_title
from bot.features.roadmap.rules import LEGAL_FORM_CODE
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, QuestionNeededError
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.lib.refusal import Refusal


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


def _list_titles(context: Context) -> dict[int, str]:
    titles = {}
    for number, key in enumerate(LEGAL_FORM_KEYS, 1):
        titles[number] = questions.in_user_language(context, LEGAL_FORM_TITLES[key])
    return titles


_QUESTION = questions.pick(OFFERED, options=_list_titles, many=True)
ABSENTEE_FORM = Form("legal_forms", (_QUESTION,))
HALL_FORM = Form("hall_legal_forms", (replace(_QUESTION, prompt=Text("guide-forms-in-hall")),))
"""Its question names the milestone, because no review follows in the hall."""


def read_keys(answers: Answers) -> list[str]:
    """Return the keys of the ticked forms; ask again if they leave nothing to choose from."""
    numbers = sorted(questions.picked_ids(answers[OFFERED]))
    if len(numbers) <= 1:
        raise QuestionNeededError(Refusal("guide-too-few-forms"), {OFFERED: None})
    return [LEGAL_FORM_KEYS[number - 1] for number in numbers]


def build_ballot(request: Request, keys: Sequence[str]) -> Ballot:
    """Return the unsaved ballot, with its question and titles in the cluster's language.

    It completes the road map's milestone only if staff prepare it: nobody else closes milestones.
    """
    milestone_id = None
    if request.actor.is_organiser:
        milestone_id = request.store.action_items.find_id_by_code(LEGAL_FORM_CODE)
    return Ballot(
        question=request.app.in_default_language(LEGAL_FORM_QUESTION),
        kind=BallotKind.CHOICE,
        options=tuple(_build_option(request, key) for key in keys),
        milestone_id=milestone_id,
    )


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
