"""How far long work has come: a bar on a terminal, and nothing anywhere else."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import click

Told = Callable[[int, int], None]
"""Is told how much of one part is done, and how much it is."""

_OF_PART = 100


@dataclass(frozen=True)
class Progress:
    """Work in parts of the same length on the bar; `advance` moves it."""

    advance: Callable[[int], object]

    def part(self) -> Told:
        """Begin the next part."""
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
    """Show a bar while the block works."""
    if not sys.stderr.isatty():
        yield UNSEEN
        return
    with click.progressbar(length=parts * _OF_PART, label=label, file=sys.stderr) as bar:
        yield Progress(bar.update)
