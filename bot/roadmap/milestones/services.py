"""When an organisation is excluded, its unfinished milestones need another one at once."""

from __future__ import annotations

from bot.roadmap.milestones.rules import UNFINISHED
from bot.roadmap.milestones.views import left_alone
from bot.roadmap.overview.rules import MOST
from bot.ui.feature import subject_of
from bot.ui.request import Due, Occasion
from bot.ui.screen import Screen


def find_responsible(due: Due) -> None:
    """Ask the organisers who is responsible now; nothing if the organisation is back."""
    if asked := _ask(due, int(due.about)):
        about = f"{due.about}:{due.due_at.isoformat()}"
        due.tell_organisers(asked, kind="milestones left", about=about)


def ask_still(occasion: Occasion, _person_id: int, about: str) -> Screen | bool:
    """Ask about those milestones for which nobody has been found meanwhile."""
    return _ask(occasion, subject_of(about)) or False


def _ask(occasion: Occasion, organisation_id: int) -> Screen | None:
    organisation = occasion.store.organisations.get(organisation_id)
    theirs = [
        milestone
        for milestone in occasion.store.roadmap.list_all(many=MOST)
        if milestone.organisation_id == organisation.id and milestone.status in UNFINISHED
    ]
    return left_alone(organisation, theirs) if theirs and not organisation.is_confirmed else None
