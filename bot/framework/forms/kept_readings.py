"""Keeps what the texts of one update have been read as, and has long ones read on another thread.

A reader is a function of its arguments alone, so a kept result cannot be stale. A transaction that
needs a long reading ends with `ReadingNeededError`. The dispatcher then awaits `read_aside`, while
the writing thread serves others, and runs the transaction again. Only a reader that looks something
up (`Form.read_uses_store`), such as the road map's, stays in the transaction.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Callable, Hashable, Sequence
from concurrent.futures import ThreadPoolExecutor
from copy import deepcopy
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING

from bot.lib.refusal import Refusal
from bot.lib.threads import call_for_future

if TYPE_CHECKING:
    from bot.lib.parsing.form_reading import Reading

MAX_CHARS_IN_TRANSACTION = 500
"""Reading so few costs about as much as repeating the transaction."""
_SWITCH_SECONDS = 0.0001
"""How long another thread waits for the GIL during a reading.

A vote has to win it back some thirty times, so with the usual 5 ms it would outlast the reading.
"""
_THREAD = ThreadPoolExecutor(1, "text-reader")


@dataclass(frozen=True)
class ReaderCall:
    """A call of a form's reader. Those with the same text and arguments are equal."""

    text: str
    arguments: Hashable
    """All else on which its result depends."""
    run: Callable[[], Reading] = field(compare=False)


class ReadingNeededError(Exception):
    """Rolls back a transaction that would have to read too much."""

    def __init__(self, calls: Sequence[ReaderCall]) -> None:
        super().__init__()
        self.calls = calls


@dataclass
class KeptReadings:
    """The results of the calls that one update has needed so far."""

    may_interrupt: bool = False
    """Whether somebody will catch `ReadingNeededError`, and repeat the transaction."""
    _results: dict[ReaderCall, Reading | Refusal] = field(default_factory=dict)

    def get_all(self, calls: Sequence[ReaderCall]) -> list[Reading]:
        """Return a copy of each call's result, or raise the Refusal that it has raised.

        Raises:
            ReadingNeededError: If the missing results are better read aside.
        """
        missing = [call for call in calls if call not in self._results]
        chars = sum(len(call.text) for call in missing)
        if self.may_interrupt and chars > MAX_CHARS_IN_TRANSACTION:
            raise ReadingNeededError(missing)
        self._read(missing)
        readings = []
        for call in calls:
            result = self._results[call]
            if isinstance(result, Refusal):
                raise result
            readings.append(deepcopy(result))
        return readings

    async def read_aside(self, calls: Sequence[ReaderCall]) -> None:
        """Make the calls on the readers' own thread, and keep their results."""
        read = partial(self._read_yielding, calls)
        await asyncio.wrap_future(_THREAD.submit(call_for_future, read))

    def _read_yielding(self, calls: Sequence[ReaderCall]) -> None:
        usual_seconds = sys.getswitchinterval()
        sys.setswitchinterval(_SWITCH_SECONDS)
        try:
            self._read(calls)
        finally:
            sys.setswitchinterval(usual_seconds)

    def _read(self, calls: Sequence[ReaderCall]) -> None:
        for call in calls:
            try:
                self._results[call] = call.run()
            except Refusal as refusal:
                self._results[call] = refusal
