"""Creates the body of a first election, when the election's form is submitted."""

from __future__ import annotations

from bot.features.assembly.models import Body
from bot.features.ballots.election_form import (
    EFFECT,
    ELECTED_BODY,
    NEW_BODY_NAME,
    REPLACE,
    list_electable_bodies,
)
from bot.features.bodies import services
from bot.framework.forms.draft import Answers
from bot.framework.forms.engine import QuestionNeededError
from bot.framework.records import editing
from bot.framework.records.declaration import type_of
from bot.framework.request import Request
from bot.lib.parsing.text_folding import fold_words
from bot.lib.refusal import Refusal


def add_new_body(request: Request, answers: Answers) -> Answers:
    """Create the body that a submitted election names, if it is new; return the answers with it.

    The body has the usual rules and no members. Until the submission nothing is created, so an
    abandoned draft leaves no body behind.

    Raises:
        QuestionNeededError: If there is a body of that name, which is probably the one meant.
    """
    name = answers.get(NEW_BODY_NAME)
    if not name:
        return answers
    for body in list_electable_bodies(request):
        if fold_words(body.name or "") == fold_words(name):
            reason = Refusal("ballot-body-exists", name=body.name)
            raise QuestionNeededError(reason, {ELECTED_BODY: None, NEW_BODY_NAME: None})
    body = Body(name=name)
    body_id = services.add(request, body)
    editing.created(request, type_of(request, body), body_id)
    return {**answers, ELECTED_BODY: str(body_id), NEW_BODY_NAME: "", EFFECT: REPLACE}
