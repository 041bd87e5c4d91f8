"""The date of the sandboxes that tests start, so that the calendar cannot decide a test.

Only tests/system/test_first_start.py and a benchmark open the demo on the real date.
"""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial

from bot.sandbox import run
from bot.sandbox.clock import SandboxClock, real_now

SANDBOX_START = datetime(2027, 3, 15, 2, 30, tzinfo=UTC)
"""A Monday, 09:30 in Novosibirsk. The weeks after it have no public holidays."""


def install() -> None:
    """Make it SANDBOX_START now for the sandboxes of this process. Their time runs on from it."""
    shift = SANDBOX_START - real_now()
    run.SandboxClock = partial(SandboxClock, real=lambda: real_now() + shift)
