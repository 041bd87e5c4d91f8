"""Opens the form of an absentee vote for a ballot that is already worded.

Other domains call `propose` from their own buttons.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.absentee import forms, services
from bot.features.assembly.models import Ballot, Procedure
from bot.features.ballots import forms as ballot_forms
from bot.framework.forms.draft import Answers
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.request import Request
from bot.framework.screen import Screen


def propose(
    request: Request,
    ballot: Ballot,
    *,
    body_id: int | None = None,
    answers: Answers | None = None,
    asks_wording: bool = False,
) -> Screen:
    """Open the form with an unsaved ballot, to be sent or put under an item of a coming meeting.

    The words and options of a ballot with a subject cannot be changed there.

    Args:
        body_id: The body that votes. Without it, the form asks.
        answers: Replace those that follow from the ballot.
        asks_wording: Whether to show the question of its words, if they can be changed.

    Raises:
        Refusal: If the user is not staff, or the subject cannot be put to a vote now.
    """
    services.check_may_propose(request, ballot)
    if ballot.is_on_paper:
        ballot = replace(ballot, procedure=Procedure.SECRET)
    prefilled = forms.prefill(ballot).updated(answers or {})
    if body_id is not None:
        prefilled = prefilled.updated({forms.BODY: str(body_id)})
    step = ""
    if asks_wording and ballot_forms.QUESTION not in ballot_forms.list_fixed_keys(ballot):
        step = ballot_forms.QUESTION
    return open_form_with_defaults(request, forms.PROPOSAL_FORM, answers=prefilled, step=step)


def propose_kind(request: Request, kind: str, answers: Answers | None = None) -> Screen:
    """Open the same form with only its kind chosen, and with any other `answers`."""
    chosen = ballot_forms.start_answers(request, kind) | dict(answers or {})
    return open_form_with_defaults(request, forms.PROPOSAL_FORM, answers=chosen)
