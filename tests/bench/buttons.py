"""Every button of a voter's card and of a result, from the dispatcher to the rendered reply."""

from __future__ import annotations

import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from itertools import product
from pathlib import Path

from bot.features.assembly.models import Ballot, Procedure
from bot.runtime.inbound.events import InboundEvent, TextMessage
from tests.bench.cluster import (
    ORGANISATIONS,
    account_of,
    add_voted_ballot,
    code_of,
    count_ballot,
    create_cluster,
)
from tests.bench.effort import Effort
from tests.bench.results import Pair, Result, compare, medians
from tests.support.ballot_buttons import KINDS, find_presses, rehearse
from tests.support.steps.people import as_organiser
from tests.support.world import World, make_settings

SMALL_CLUSTER_SIZE = 30
SILENT_ID = 2
"""The organisation that presses the buttons of the open ballots. All after it have voted."""
VOTER_ID = 3
"""The one that presses those of the results."""
REPEATS = 5
"""For each button, to find the worst."""
REPEATS_OF_WORST = 25


async def measure(effort: Effort) -> list[Result]:
    [costs] = await replace(effort, rounds=1).repeat(_time_all_ballots)
    button = _find_worst(costs)
    print(f"buttons.growth: the worst of {len(costs)} is {button}", file=sys.stderr)
    against = f"{SMALL_CLUSTER_SIZE} organisations"
    return [compare("buttons.growth", [costs[button]], "ms", against=against, goal=3)]


def _find_worst(costs: dict[str, Pair]) -> str:
    return max(costs, key=lambda name: costs[name][0] / costs[name][1])


async def _time_all_ballots(folder: Path, effort: Effort) -> dict[str, Pair]:
    """Return each button's milliseconds in the large cluster and in the small one.

    The worst of each stage is measured again for longer, until it stays the worst.
    """
    costs = {}
    async with (
        _open_cluster(folder / "large", effort.scale(ORGANISATIONS)) as large,
        _open_cluster(folder / "small", SMALL_CLUSTER_SIZE) as small,
    ):

        async def time_buttons(stage: str, ballot: Ballot, organisation_id: int) -> None:
            account = account_of(organisation_id)
            in_large = await find_presses(large, account, ballot)
            in_small = await find_presses(small, account, ballot)
            assert in_large.keys() == in_small.keys()
            typed = code_of(ballot, VOTER_ID)
            code = TextMessage(typed, html=typed)
            events = {repr(each): (in_large[each], in_small[each]) for each in in_large}
            events["a typed code"] = code, code

            async def time_in_turns(name: str, repeats: int) -> list[Pair]:
                for_large, for_small = events[name]
                return [
                    (await _time(large, account, for_large), await _time(small, account, for_small))
                    for _ in range(effort.scale(repeats))
                ]

            by_name = {name: medians(await time_in_turns(name, REPEATS)) for name in events}
            confirmed = set()
            while (worst := _find_worst(by_name)) not in confirmed:
                by_name[worst] = medians(await time_in_turns(worst, REPEATS_OF_WORST))
                confirmed.add(worst)
            costs.update({f"{stage}: {name}": pair for name, pair in by_name.items()})

        for kind, procedure in product(KINDS, (Procedure.OPEN, Procedure.SECRET)):
            fields, choices = KINDS[kind]
            add = partial(
                add_voted_ballot, first_id=VOTER_ID, choices=choices, procedure=procedure, **fields
            )
            for world in (large, small):
                ballot = await as_organiser(world, add)
            await time_buttons(f"{procedure} {kind}, voting", ballot, SILENT_ID)
            for world in (large, small):
                await as_organiser(world, partial(count_ballot, ballot=ballot))
            await time_buttons(f"{procedure} {kind}, result", ballot, VOTER_ID)
    return costs


@asynccontextmanager
async def _open_cluster(folder: Path, size: int) -> AsyncIterator[World]:
    path = await create_cluster(folder, size)
    world = await World.open(make_settings(path.parent))
    try:
        yield world
    finally:
        await world.close()


async def _time(world: World, account: int, event: InboundEvent) -> float:
    """Return the milliseconds of processor time that an event takes."""
    started_at = time.process_time()
    await rehearse(world, account, event)
    return 1000 * (time.process_time() - started_at)
