"""Runs a handler to see what it would do, and undoes it.

That is safe because a handler acts only on the database: workers send its messages after the
commit.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from bot.framework.request import Context


class _RollBackError(Exception):
    """Leaves a savepoint whose work has gone well, but is not to be kept."""


@contextmanager
def rolled_back(context: Context) -> Iterator[None]:
    """Undo all that the block writes, whether or not it raises."""
    with suppress(_RollBackError), context.savepoint():
        yield
        raise _RollBackError
