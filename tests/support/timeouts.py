"""Time limits in tests. They only catch hangs: a slow machine must not fail a test."""

from __future__ import annotations

import pytest

HANG_TIMEOUT_SECONDS = 600
"""Limit for one wait. The limit for a whole test is `timeout` in pyproject.toml."""

HANG_TIMEOUT_MS = HANG_TIMEOUT_SECONDS * 1000

PRODUCT_TIMEOUTS = (
    "bot.channels.email.imap.PATIENCE",
    "bot.channels.email.smtp.PATIENCE",
    "bot.channels.telegram.replies.SOON",
    "bot.channels.telegram.transport.CONNECT_SECONDS",
    "bot.channels.telegram.transport.READ_SECONDS",
    "bot.core.workers.spreadsheet_process.SECONDS_OF_PATIENCE",
    "bot.core.http_server.SECONDS_FOR_HEADERS",
    "bot.admin.control_socket.SECONDS_TO_ANSWER",
    "bot.admin.control_socket.SECONDS_TO_ASK",
    "bot.reports.docx_process.PATIENCE",
)
"""Wall-clock limits of the product, in seconds, that a loaded machine could exceed."""

SHUTDOWN_TIMEOUTS = (
    "bot.channels.telegram.updates.SECONDS_TO_FINISH",
    "bot.channels.telegram.live_cards.PATIENCE_AT_STOP",
    "bot.core.delivery.outbox.PATIENCE_AT_STOP",
)
"""Grace periods after which unfinished sends are cancelled. Subprocesses keep the real values."""


def extend_timeouts(*constants: str) -> None:
    """Set constants, given by dotted name, to the hang time-out for the rest of the process.

    A test of one of these limits sets its own value with `monkeypatch`.
    Raises AttributeError if a constant does not exist.
    """
    for constant in constants:
        pytest.MonkeyPatch().setattr(constant, HANG_TIMEOUT_SECONDS)
