"""Closing a ballot whose card is in every chat: the edits, and the result that goes before them."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from pathlib import Path

from bot.features.absentee.callbacks import CloseEarly
from bot.framework.callbacks import CallbackCodec, make_stamp
from tests.bench.actions import cast_vote
from tests.bench.broadcasts import BURST, CROWD_SIZE, LIMIT_PER_SECOND
from tests.bench.cluster import BALLOT_WORDING, ORGANISER, count_rows, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import run_bot
from tests.bench.results import Pair, Result, compare
from tests.bench.stub_api import RateLimitedApi
from tests.support.labels import ru

CLOSE = CallbackCodec([CloseEarly]).encode(CloseEarly(1)) + make_stamp([[BALLOT_WORDING]])


async def measure_closing(effort: Effort) -> list[Result]:
    durations, edit_counts = zip(*await effort.repeat(_close), strict=True)
    return [
        compare("cards.close", durations, "s", against="the minimum", goal=1.1),
        Result("cards.close_edits", max(edit_counts), goal=1),
    ]


async def _close(folder: Path, effort: Effort) -> tuple[Pair, int]:
    """Return the seconds to the last result with their minimum, and the most edits of one card."""
    organisations = effort.scale(CROWD_SIZE)
    members = organisations - 1  # the organiser represents one of them
    await create_cluster(folder, organisations)
    api = RateLimitedApi(LIMIT_PER_SECOND, burst=BURST)
    async with run_bot(folder, api=api, MESSAGES_PER_SECOND=str(LIMIT_PER_SECOND)):
        await asyncio.gather(*(cast_vote(api, id_) for id_ in range(1, organisations + 1)))
        await api.press(ORGANISER, CLOSE, message_id=10**10)
        await _wait_for_redrawing(folder)
        api.sent.clear()
        api.edited.clear()

        await api.press_label(ORGANISER, ru("absentee-close-yes"))
        started_at = time.perf_counter()
        await api.wait_until(
            lambda: len({chat for _, chat, _ in api.sent} - {ORGANISER}) == members
        )
        seconds = time.perf_counter() - started_at
        await _wait_for_redrawing(folder)
    edits = Counter(card for card in api.edited if card[0] != ORGANISER)
    assert len(edits) == members, f"{len(edits)} of {members} cards were redrawn"
    return (seconds, members / LIMIT_PER_SECOND), max(edits.values())


async def _wait_for_redrawing(folder: Path) -> None:
    while count_rows(folder, "cards WHERE due_at IS NOT NULL"):
        await asyncio.sleep(0.5)
