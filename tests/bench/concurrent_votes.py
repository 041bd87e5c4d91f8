"""Votes of one organisation that race through both doors of a person."""

from __future__ import annotations

import tempfile
from pathlib import Path

import uvloop

from tests.support.steps.ballots import call
from tests.support.steps.concurrent_votes import AT_ONCE, come_by_mail, open_both_doors, race

PRESSES = 10_000


def racing_votes(presses: int = PRESSES) -> int:
    """Return how many votes of the organisation stand in the end; one of each round may count."""
    return uvloop.run(_raced(presses))


async def _raced(presses: int) -> int:
    with tempfile.TemporaryDirectory() as folder:
        world = await open_both_doors(Path(folder))
        try:
            browser = await come_by_mail(world)
            await call(world)
            await race(world, browser, presses=presses)
            [(kept,)] = await world.rows("SELECT COUNT(*) FROM votes")
            if kept != presses // AT_ONCE:
                raise LookupError(f"{kept} votes counted in {presses // AT_ONCE} rounds")
            return len(await world.rows("SELECT id FROM votes WHERE superseded_at IS NULL"))
        finally:
            await world.app.close()
