"""Stress test: one organisation votes in Telegram and on the web at the same time."""

from __future__ import annotations

import tempfile
from pathlib import Path

import uvloop

from tests.support.steps.ballots import open_ballot
from tests.support.steps.concurrent_votes import (
    PRESSES_PER_ROUND,
    log_in_by_email,
    open_two_channel_world,
    vote_concurrently,
)

PRESSES = 10_000


def count_votes_after_race(presses: int = PRESSES) -> int:
    """Return how many of the organisation's votes count in the end; it should be one.

    Raises LookupError unless as many votes were saved as there were rounds.
    """
    return uvloop.run(_count_votes_after_race(presses))


async def _count_votes_after_race(presses: int) -> int:
    with tempfile.TemporaryDirectory() as folder:
        world = await open_two_channel_world(Path(folder))
        try:
            client = await log_in_by_email(world)
            await open_ballot(world)
            await vote_concurrently(world, client, presses=presses)
            [(saved,)] = await world.rows("SELECT COUNT(*) FROM votes")
            if saved != presses // PRESSES_PER_ROUND:
                raise LookupError(f"{saved} votes counted in {presses // PRESSES_PER_ROUND} rounds")
            return len(await world.rows("SELECT id FROM votes WHERE superseded_at IS NULL"))
        finally:
            await world.app.close()
