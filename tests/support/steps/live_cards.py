"""Scenario steps for live cards, which the bot edits as their data changes."""

from __future__ import annotations

from unittest.mock import AsyncMock

from tests.support.world import World


async def advance_time(world: World, **delta: float) -> None:
    """Advance the clock by `timedelta(**delta)` and run everything that becomes due."""
    world.clock.tick(**delta)
    await world.settle()


def stop_redrawing(world: World) -> None:
    """Leave the cards as they are from now on, to press old buttons or count what was sent."""
    world.app.live_card_updater.refresh_due_cards = AsyncMock()
