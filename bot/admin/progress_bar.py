"""A progress bar for long console commands."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import click

Told = Callable[[int, int], None]
"""Called with (done, total) for one stage, in any unit."""

_OF_PART = 100


@dataclass(frozen=True)
class Progress:
    """A bar divided into stages of equal length; `advance` moves it by a number of steps."""

    advance: Callable[[int], object]

    def part(self) -> Told:
        """Return a (done, total) callback that moves the bar through one more stage."""
        shown = 0

        def tell(done: int, whole: int) -> None:
            nonlocal shown
            now = _OF_PART * done // whole if whole else _OF_PART
            self.advance(now - shown)
            shown = now

        return tell


UNSEEN = Progress(lambda _steps: None)


@contextmanager
def shown(label: str, *, parts: int) -> Iterator[Progress]:
    """Show a bar on stderr during the block; show nothing if stderr is not a terminal."""
    if not sys.stderr.isatty():
        yield UNSEEN
        return
    with click.progressbar(length=parts * _OF_PART, label=label, file=sys.stderr) as bar:
        yield Progress(bar.update)
