"""Opens the form of an absentee vote for a ballot that is already worded.

Other domains call `propose` from their own buttons.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.absentee import forms, services
from bot.features.assembly.models import ASSEMBLY_ID, Ballot, Procedure
from bot.framework.forms import engine
from bot.framework.forms.engine import Answers
from bot.framework.forms.services import open_form_with_defaults, save_and_show_step
from bot.framework.request import Request
from bot.framework.screen import Screen


def propose(
    request: Request,
    ballot: Ballot,
    *,
    body_id: int = ASSEMBLY_ID,
    answers: Answers | None = None,
    ask: str | None = None,
) -> Screen:
    """Open the form with an unsaved ballot, to be sent or put under an item of a coming meeting.

    The words and options of a ballot with a subject cannot be changed there.

    Args:
        body_id: The body that is proposed to vote.
        answers: Replace those that follow from the ballot.
        ask: The key of a question to show with its answer, instead of the review.

    Raises:
        Refusal: If the user is not staff, or the subject cannot be put to a vote now.
    """
    services.check_may_propose(request, ballot)
    if ballot.is_on_paper:
        ballot = replace(ballot, procedure=Procedure.SECRET)
    form = forms.PROPOSAL_FORM
    prefilled = forms.prefill(ballot, body_id)
    if answers:
        prefilled.update(answers)
    first_screen = open_form_with_defaults(request, form, answers=prefilled)

    draft = request.store.drafts.find_open(request.actor.id)
    if draft and ask:
        keys = {question.key for question in engine.applicable_questions(form, draft.answers)}
        if ask in keys:
            return save_and_show_step(request, engine.jump_to_question(form, draft, ask))
    return first_screen
