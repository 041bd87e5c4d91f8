"""The vote of an organisation passes to a colleague only when both want it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from bot.refusal import Refusal


@dataclass(frozen=True)
class Handover:
    """An offer of the vote; until it is settled the giver goes on voting.

    `from_person` and `to_person` are rows of people, `giver` and `taker` their names.
    """

    id: int
    organisation_id: int
    to_id: int
    from_person: int
    giver: str
    to_person: int
    taker: str
    settled_at: datetime | None
    is_accepted: bool | None


def check_is_open(handover: Handover) -> None:
    if handover.settled_at is not None:
        raise Refusal("handover-over")


def check_may_take(handover: Handover, person_id: int) -> None:
    """Refuse whoever is not the colleague to whom the vote is offered."""
    check_is_open(handover)
    if handover.to_person != person_id:
        raise Refusal("handover-not-yours")


def check_may_take_back(handover: Handover, person_id: int) -> None:
    """Refuse whoever has not offered it."""
    check_is_open(handover)
    if handover.from_person != person_id:
        raise Refusal("handover-not-yours")
