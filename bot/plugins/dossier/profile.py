"""The one form of the secretary's texts for the dossier. Every answer is optional.

It behaves like the edit of a record: only changed answers are saved, and one that somebody else has
changed meanwhile is asked again.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.framework.feature import AnswerCheck
from bot.framework.forms import engine, text_keys
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, Widget
from bot.framework.forms.questions import choice_question, optional_text
from bot.framework.forms.services import save_and_show_step
from bot.framework.records.history import display
from bot.framework.request import Request
from bot.framework.screen import Screen, Text
from bot.lib.parsing.tax_numbers import parse_ogrn
from bot.lib.parsing.text import line_parser, paragraph_parser
from bot.lib.refusal import Refusal
from bot.plugins.dossier.models import ClusterProfile, ClusterType
from bot.plugins.dossier.repository import DossierRepository

ONE_PAGE_CHARS = 1000
"""How long the two paragraphs may be together for the summary to stay on one page."""
MAX_PARAGRAPH_CHARS = 4000
"""About as much as one chat message holds."""

ADDRESSEE = "dossier_addressee"
ABOUT = "dossier_about"
PROPOSALS = "dossier_proposals"
SIGNER_POST = "dossier_signer_post"
SIGNER_NAME = "dossier_signer_name"
CLUSTER_TYPE = "cluster_type"
SPECIALISATION = "cluster_specialisation"
LEGAL_FORM = "cluster_legal_form"
SPECIALISED_ORGANISATION = "specialised_organisation"
REGISTRATION_NUMBER = "registration_number"

_TEXT_FIELDS = {
    ADDRESSEE: "addressee",
    ABOUT: "about",
    PROPOSALS: "proposals",
    SIGNER_POST: "signer_post",
    SIGNER_NAME: "signer_name",
    SPECIALISATION: "specialisation",
    LEGAL_FORM: "legal_form",
    SPECIALISED_ORGANISATION: "specialised_organisation",
    REGISTRATION_NUMBER: "registration_number",
}
"""The field of `ClusterProfile` that holds each typed answer."""


def note_length(answers: Answers) -> list[Text]:
    """Return a warning if the paragraphs will push the summary onto a second page."""
    length = len(answers.get(ABOUT, "")) + len(answers.get(PROPOSALS, ""))
    if length <= ONE_PAGE_CHARS:
        return []
    return [Text.of("dossier-texts-long", excess=length - ONE_PAGE_CHARS)]


def _has_specialisation(answers: Answers) -> bool:
    """Ask only if there is one: the text about the cluster has taken its place."""
    return bool(answers.get(SPECIALISATION))


_parse_paragraphs = paragraph_parser(MAX_PARAGRAPH_CHARS)

FORM = Form(
    "cluster_profile",
    (
        optional_text(ADDRESSEE, paragraph_parser(300), Widget.TEXTAREA),
        optional_text(ABOUT, _parse_paragraphs, Widget.TEXTAREA),
        replace(optional_text(PROPOSALS, _parse_paragraphs, Widget.TEXTAREA), notes=note_length),
        optional_text(SIGNER_POST, line_parser(200)),
        optional_text(SIGNER_NAME, line_parser(100)),
        replace(choice_question(CLUSTER_TYPE, tuple(ClusterType), default=""), optional=True),
        replace(optional_text(SPECIALISATION, line_parser(200)), when=_has_specialisation),
        replace(
            optional_text(SPECIALISED_ORGANISATION, line_parser(200)),
            label=Text("dossier-texts-organisation"),  # short enough to share a row of buttons
        ),
        optional_text(REGISTRATION_NUMBER, line_parser(40)),
        optional_text(LEGAL_FORM, line_parser(100)),
    ),
    is_edit=True,
    summary=Text("dossier-texts-summary"),
)


def to_answers(profile: ClusterProfile) -> dict[str, str]:
    answers = {CLUSTER_TYPE: str(profile.cluster_type or "")}
    for key, field in _TEXT_FIELDS.items():
        answers[key] = getattr(profile, field) or ""
    return answers


def _from_answers(answers: Answers) -> ClusterProfile:
    cluster_type = None
    if answers[CLUSTER_TYPE]:
        cluster_type = ClusterType(answers[CLUSTER_TYPE])
    texts = {field: answers[key] or None for key, field in _TEXT_FIELDS.items()}
    return ClusterProfile(cluster_type=cluster_type, **texts)


def load_answers(request: Request) -> dict[str, str]:
    return to_answers(request.store.use(DossierRepository).get_profile())


def save_changes(request: Request, answers: Answers, initial_answers: Answers) -> bool:
    """Save the answers that the user has changed, and return whether there were any."""
    stored = load_answers(request)
    changed = {}
    for key, stored_answer in stored.items():
        answer = answers.get(key, "")
        if answer not in {initial_answers.get(key, ""), stored_answer}:
            changed[key] = answer
    if not changed:
        return False
    request.store.use(DossierRepository).save_profile(_from_answers(stored | changed))
    request.audit("cluster profile changed", fields=" ".join(changed))
    return True


def _requires_identifiers(request: Request) -> bool:
    return request.store.cluster_settings.get().requires_identifiers


def _check_answer(question: Question, request: Request, draft: Draft, answer: str) -> Screen | None:
    """Ask again for an answer that somebody else has changed too, and quote the user's own.

    Raises:
        Refusal: For an invalid OGRN, unless the cluster does without Russian identifiers.
    """
    key = question.key
    initial_answer = draft.initial_answers.get(key, "")
    if answer == initial_answer:
        return None
    if key == REGISTRATION_NUMBER and answer and _requires_identifiers(request):
        parse_ogrn(answer)
    stored_answer = load_answers(request)[key]
    if stored_answer in {initial_answer, answer}:
        return None

    draft = replace(
        draft,
        answers={**draft.answers, key: stored_answer},
        initial_answers={**draft.initial_answers, key: stored_answer},
    )
    if question.applies(draft.state):
        draft = engine.jump_to_question(FORM, draft, key)
    label = text_keys.label_of(question)
    refusal = Refusal("record-changed-meanwhile", label=label, yours=display(question, answer))
    return save_and_show_step(request, draft, refusal=refusal)


CHECKS: Mapping[str, AnswerCheck] = {
    question.key: partial(_check_answer, question) for question in FORM.questions
}
