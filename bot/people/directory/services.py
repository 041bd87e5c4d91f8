"""A quarter of an hour after a request it is known whether anybody could be written to."""

from __future__ import annotations

from bot.people.directory import views
from bot.people.directory.rules import HEARD_WITHIN, Acquaintance
from bot.ui.request import Due, Occasion

UNHEARD = "acquaintance: unheard"
"""The due work of a request; the database keeps this name."""


def look_soon(occasion: Occasion, acquaintance: Acquaintance) -> None:
    when = occasion.now + HEARD_WITHIN
    occasion.store.due_work.schedule(UNHEARD, str(acquaintance.id), when)


def say_if_unheard(due: Due) -> None:
    """Tell whoever asked when the bot could write to nobody: organisers can help then."""
    acquaintance = due.store.acquaintances.get(int(due.about))
    if not acquaintance.waits:
        return
    if not due.store.acquaintances.is_within_reach(acquaintance.organisation_id):
        said = views.not_heard(acquaintance)
        due.tell(acquaintance, said, kind="contact unheard", about=due.about)
