"""How much a benchmark measures."""

from __future__ import annotations

import tempfile
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class Effort:
    rounds: int
    share: float
    """The part of the usual number of samples to take."""
    pattern: str = ""
    """A regular expression that selects the scripts of the benchmark of every feature."""

    def scale(self, amount: int) -> int:
        return max(1, round(amount * self.share))

    async def repeat(self, measure: Callable[[Path, Effort], Awaitable[T]]) -> list[T]:
        """Return the results of all rounds, each of which gets a new temporary folder."""
        results = []
        for _ in range(self.rounds):
            with tempfile.TemporaryDirectory() as folder:
                results.append(await measure(Path(folder), self))
        return results


FULL = Effort(rounds=3, share=1)
QUICK = Effort(rounds=1, share=0.1)
"""Shows that a benchmark runs; its figures mean nothing."""
