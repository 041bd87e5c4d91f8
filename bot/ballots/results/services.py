"""The remarks that accompany a decision wherever it is shown."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.staff_entries.views import review_lines
from bot.ui.request import Context
from bot.ui.screen import Text


def list_remarks(context: Context, ballot_id: int, *, brief: bool = False) -> tuple[Text, ...]:
    """Say who entered and confirmed a result, and who disputes it; () without a ballot.

    `brief` leaves out the organisations that could not be notified, which may be all of them.
    """
    if (ballot := context.store.ballots.find(ballot_id)) is None:
        return ()
    review = context.store.reviews.get(ballot)
    return review_lines(ballot, replace(review, not_notified=()) if brief else review)
