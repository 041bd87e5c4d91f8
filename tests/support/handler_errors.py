"""Names a handler's exception in the failure of the test that met it.

The product answers an unexpected error with an apology. A scenario then fails on that apology's
words, and the cause would be only in the captured log.
"""

from __future__ import annotations

from traceback import format_exception

from bot.runtime.inbound.dispatch import Dispatcher

tracebacks: list[str] = []
"""The last frames of each error that a handler has raised since the current test began."""


def install() -> None:
    """Make the dispatcher report to `tracebacks` for the rest of the process."""
    handle_error = Dispatcher._handle_error

    def record_and_handle(self, incoming, error, store):
        tracebacks.append("".join(format_exception(error, limit=-3)))
        return handle_error(self, incoming, error, store)

    Dispatcher._handle_error = record_and_handle
