"""The lasting numbers of a meeting's organisations, for the lists that have no guests."""

from __future__ import annotations

from bot.features.assembly.models import Meeting
from bot.features.assembly.operations.hall_numbers import number_invitees
from bot.framework.request import Context


def number_seats(context: Context, meeting: Meeting) -> dict[int, int]:
    """Return the numbers by organisation id, also of those that have lost their seat since."""
    numbers = number_invitees(context, meeting)
    return {key // 2: number for key, number in numbers.items() if key % 2 == 0}
