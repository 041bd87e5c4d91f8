"""The question by which a meeting or a ballot asks, once, the force of its body's decisions."""

from __future__ import annotations

import json
from dataclasses import replace

from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Body, LegalForce
from bot.features.bodies.forms import LEGAL_FORCE, picked_body_id
from bot.framework.forms import questions
from bot.framework.forms.callbacks import EditAnswer
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.question_types import Choices, Question, Suggestions, Tell
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Context
from bot.framework.screen import Button, Text

FORCE = "first_legal_force"
FORCE_LABELS = {
    LegalForce.ADVISORY: Text("body-legal-force-advisory"),
    LegalForce.FOUNDING_PREPARATORY: Text("body-legal-force-founding_preparatory"),
    LegalForce.STATUTORY: Text("body-legal-force-statutory"),
}
_QUORUMS = "quorums_of_bodies_to_ask"
"""The entry of a draft with the quorum of each body that never chose, as JSON by the body's id."""
HALL_BODY = "body_to_ask_force"
"""The entry of a draft with the body whose meeting gets a ballot, if the user may choose for it."""


def ask_force(body_key: str) -> Question:
    """Build the question for a form in which `body_key` asks who meets or votes."""

    def find_quorum(answers: Answers) -> Text | None:
        quorums = json.loads(answers.get(_QUORUMS, "{}"))
        quorum = quorums.get(str(picked_body_id(answers, body_key)))
        return Text.of("body-rule-quorum", **quorum) if quorum else None

    question = questions.choice_question(
        FORCE,
        Choices(tuple(map(str, LegalForce)), label_prefix="body-legal-force"),
        when=lambda answers: find_quorum(answers) is not None,
        tell=Tell.NEVER,
    )
    return replace(
        question,
        display=lambda force: FORCE_LABELS[LegalForce(force)],
        suggest=lambda answers: Suggestions(hint=find_quorum(answers)),
        look_up=_look_up_quorums,
    )


def ask_force_in_hall() -> Question:
    """Build the question for a ballot that is added to a meeting. It needs `HALL_BODY`."""
    question = ask_force(HALL_BODY)
    return replace(question, when=lambda answers: HALL_BODY in answers and question.when(answers))


def _look_up_quorums(context: Context) -> Answers:
    quorums = {}
    for body in context.store.bodies.list_all():
        if not body.has_chosen_force:
            rule = body.terms.quorum
            voters = context.store.bodies.count_members(body.id, only_voters=True)
            needed = quorum_needed(rule, voters) if voters else 0
            quorums[body.id] = {"rule": str(rule), "needed": needed, "voters": voters}
    return {_QUORUMS: json.dumps(quorums)}


def apply_answer(body: Body, answers: Answers) -> Body:
    """Return the body as it will be once the form is submitted."""
    if body.has_chosen_force or not answers.get(FORCE):
        return body
    terms = replace(body.terms, legal_force=LegalForce(answers[FORCE]))
    return replace(body, terms=terms, has_chosen_force=True)


def change_button(body: Body, draft: Draft) -> Button:
    """Lead from a review to the force: to the form's own question, or else to the body's rules."""
    label = Text("label-body_legal_force")
    if body.has_chosen_force or FORCE not in draft.answers:
        return Button(label, EditRecord.at(body, LEGAL_FORCE)).as_fallback()
    return Button(label, EditAnswer(draft.version, FORCE)).as_fallback().chat_only()
