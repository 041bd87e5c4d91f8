"""Whether the chat and web drivers may look for a control that is not on the screen.

They may not in the body of a test marked `essential`; tests/conftest.py sees to that. Other tests,
fixtures and cached steps may let them search.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

is_strict = False


@contextmanager
def set_to(*, strict: bool) -> Iterator[None]:
    global is_strict  # noqa: PLW0603 - it must reach every world and client that a test makes
    before = is_strict
    is_strict = strict
    try:
        yield
    finally:
        is_strict = before
