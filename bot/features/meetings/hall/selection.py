"""What a secretary has picked in the chat during one show of hands.

It is kept on the server, so that presses apply in their order even before the message is redrawn.
Its row is a closed draft without a form, which the clean-up deletes like any unchanged draft.
"""

from __future__ import annotations

from dataclasses import asdict, dataclass

from bot.features.assembly.models import Ballot
from bot.framework.forms.draft import Draft
from bot.framework.request import Request

_DRAFT_NAME = "hands"


@dataclass(frozen=True)
class Selection:
    """Ids of organisations, and what their marks were."""

    selected: frozenset[int] = frozenset()
    """Those for which the next option will be entered."""
    silent: frozenset[int] = frozenset()
    """Those marked "Did not vote". The ballot box cannot tell them from the unmarked."""
    seen: frozenset[int] = frozenset()
    """The `Hall.checksum_marks` of the selected, each from the moment when it was selected."""


def load_selection(request: Request, ballot: Ballot) -> Selection:
    draft = request.store.drafts.find(request.actor.id, _DRAFT_NAME, ballot.id)
    if draft is None:
        return Selection()
    fields = {name: frozenset(map(int, ids.split())) for name, ids in draft.answers.items()}
    return Selection(**fields)


def save_selection(request: Request, ballot: Ballot, selection: Selection) -> None:
    answers = {name: " ".join(map(str, sorted(ids))) for name, ids in asdict(selection).items()}
    draft = Draft(_DRAFT_NAME, ballot.id, answers=answers, initial_answers=answers)
    request.store.drafts.save(request.actor.id, draft, request.now, is_open=False)
