"""The outbox worker is killed repeatedly while Telegram fails at random.

To use another seed: `CHAOS_SEED=7 make test-system`. `make bench` runs a longer version.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

from tests.support.chaos.checker import InvariantChecker
from tests.support.chaos.runner import ChaosRun, deliver_with_kills, fill_outbox, flaky_servers

KILLS = 20


async def test_twenty_kills_lose_nothing_and_mark_every_repeat(
    tmp_path: Path,
) -> None:
    seed = int(os.environ.get("CHAOS_SEED", "14"))
    sys.stdout.write(f"the seed is {seed}\n")  # pytest shows it when the test fails
    run = ChaosRun(seed, tmp_path, recipient_count=40)
    await fill_outbox(run, reminders=30, notices=30)
    with flaky_servers(run) as api:
        deliver_with_kills(run, api, kills=KILLS, messages_per_second=60, max_calls_per_process=9)
    findings = await InvariantChecker(run).check()
    assert (findings.lost, findings.unmarked_duplicates) == (0, 0)
    assert findings.kills >= KILLS
    assert findings.quarantined >= 1
