"""Keeps the garbage collector away from what lives as long as the process."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def loading_code() -> Iterator[None]:
    """Collect no garbage during the block, and leave all that exists then out of later collections.

    Modules never become garbage. Searching them slows the start down, and later stops every thread.
    Open the cluster after the block: a process that loses its database must be able to free it.
    """
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()
