"""A progress bar for long console commands."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import click

ProgressCallback = Callable[[int, int], None]
"""Called with (done, total) for one stage, in any unit."""

_STEPS_PER_STAGE = 100


@dataclass(frozen=True)
class ProgressBar:
    """A bar divided into stages of equal length; `advance` moves it by a number of steps."""

    advance: Callable[[int], object]

    def next_stage(self) -> ProgressCallback:
        """Return a (done, total) callback that moves the bar through one more stage."""
        previous_steps = 0

        def on_progress(done: int, total: int) -> None:
            nonlocal previous_steps
            steps = _STEPS_PER_STAGE * done // total if total else _STEPS_PER_STAGE
            self.advance(steps - previous_steps)
            previous_steps = steps

        return on_progress


NO_PROGRESS_BAR = ProgressBar(lambda _steps: None)


@contextmanager
def show_progress_bar(label: str, *, stages: int) -> Iterator[ProgressBar]:
    """Show a bar on stderr during the block; show nothing if stderr is not a terminal."""
    if not sys.stderr.isatty():
        yield NO_PROGRESS_BAR
        return
    with click.progressbar(length=stages * _STEPS_PER_STAGE, label=label, file=sys.stderr) as bar:
        yield ProgressBar(bar.update)
