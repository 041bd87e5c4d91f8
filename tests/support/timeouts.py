"""Time limits in tests. They only catch hangs: a slow machine must not fail a test."""

from __future__ import annotations

from importlib.util import find_spec

import pytest

HANG_TIMEOUT_SECONDS = 600
"""Limit for one wait. The limit for a whole test is `timeout` in pyproject.toml."""

HANG_TIMEOUT_MS = HANG_TIMEOUT_SECONDS * 1000

PRODUCT_TIMEOUTS = (
    "bot.channels.email.imap.IMAP_TIMEOUT_SECONDS",
    "bot.channels.email.smtp.IDLE_TIMEOUT_SECONDS",
    "bot.channels.email.smtp.SMTP_TIMEOUT_SECONDS",
    "bot.channels.telegram.command_menus.MENU_TIMEOUT_SECONDS",
    "bot.channels.telegram.dropped_connections.SILENCE_TIMEOUT_SECONDS",
    "bot.channels.telegram.edit_locks.REFRESH_WAIT_SECONDS",
    "bot.channels.telegram.live_cards.SHUTDOWN_TIMEOUT_SECONDS",
    "bot.channels.telegram.replies.UPLOAD_STATUS_DELAY_SECONDS",
    "bot.channels.telegram.client.DOWNLOAD_TIMEOUT_SECONDS",
    "bot.channels.telegram.client.POLL_GRACE_SECONDS",
    "bot.channels.telegram.request.CONNECT_TIMEOUT_SECONDS",
    "bot.channels.telegram.request.READ_TIMEOUT_SECONDS",
    "bot.channels.telegram.request.UPLOAD_TIMEOUT_SECONDS",
    "bot.channels.telegram.updates.SHUTDOWN_TIMEOUT_SECONDS",
    "bot.runtime.delivery.outbox.SHUTDOWN_TIMEOUT_SECONDS",
    "bot.app.server.supervisor.START_WAIT_SECONDS",
    "bot.app.admin.smoke_test.operator_updates.WAIT_SECONDS",
    "bot.channels.telegram.chart_photos.PAUSE_AFTER_FAILURE_SECONDS",
    "bot.channels.telegram.chart_photos.PHOTO_TIMEOUT_SECONDS",
    "bot.lib.reports.chart_cache.MESSAGE_WAIT_SECONDS",
    "bot.lib.reports.chart_cache.RETRY_AFTER_SECONDS",
    "bot.sandbox.telegram.webhook.RESPONSE_TIMEOUT_SECONDS",
    "bot.channels.telegram.updates.STUCK_AFTER_SECONDS",
    "bot.runtime.workers.base.STUCK_AFTER_SECONDS",
    "bot.runtime.workers.watchdog.HANG_TIMEOUT_SECONDS",
    "bot.runtime.workers.watchdog.SHUTDOWN_TIMEOUT_SECONDS",
    "storage.database._STUCK_AFTER_SECONDS",
    "storage.migrate._LOCK_TIMEOUT_SECONDS",
    "storage.sqlite._BUSY_TIMEOUT_SECONDS",
    "storage.sqlite._LOCK_ALERT_SECONDS",
)
"""Wall-clock limits of the product, in seconds, that a loaded machine could exceed."""

if find_spec("psycopg"):  # `make test` does not install the driver
    PRODUCT_TIMEOUTS += (
        "storage.postgresql.database.MAX_TRANSACTION_SECONDS",
        "storage.postgresql.ownership.RELEASE_TIMEOUT_SECONDS",
    )


def extend_timeouts(*constants: str) -> None:
    """Set constants, given by dotted name, to the hang time-out for the rest of the process.

    A test of one of these limits sets its own value with `monkeypatch`.
    Raises AttributeError if a constant does not exist.
    """
    for constant in constants:
        pytest.MonkeyPatch().setattr(constant, HANG_TIMEOUT_SECONDS)
