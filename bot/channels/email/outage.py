"""Remembers that the mail server refuses all email, and decides when to try it again."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import structlog

from bot.channels.email.refusals import Cause, Verdict
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.runtime.delivery.channel import SendFailure, SendOutcome
from bot.runtime.delivery.retry import DAILY_LIMIT_RETRY_DELAY

STATE_FILE = "mail_pause.json"

MIN_PAUSE = timedelta(seconds=10)
MAX_PAUSE = timedelta(minutes=3)
"""Short enough for a sign-in code to outlive a limit that is counted over 15 minutes."""
DAILY_LIMIT_SILENCE = timedelta(hours=25)
"""Yandex blocks a mailbox for a day, and begins that day again at each attempt."""
DOUBT_LIFETIME = 2 * DAILY_LIMIT_RETRY_DELAY
"""For how long an unexplained failure makes the next one the second in a row."""

log = structlog.get_logger("veche.smtp")


@dataclass(frozen=True)
class Outage:
    """A time during which no email can be sent. The field names are stored in STATE_FILE."""

    cause: Cause
    detail: str
    """The server's latest reply, or the network's error."""
    since: datetime
    retry_at: datetime
    """Until when the server is left alone."""
    limited_since: datetime | None = None
    """When the daily limit was first met, if it was."""
    is_seen_at_login: bool = False
    """Whether it shows before any recipient is named, so that a login can prove it over."""

    @property
    def problem(self) -> Problem:
        until = f"{self.retry_at.astimezone(UTC):%Y-%m-%d %H:%M} UTC"
        text = Text.of(
            "problem-email-down", cause=self.cause.value, detail=self.detail, until=until
        )
        return Problem(text, since=self.since)

    @property
    def failure(self) -> SendFailure:
        """The failure of an email that has to wait for the pause to end."""
        return SendFailure(SendOutcome.NOT_SENT, detail=self.detail, is_outage=True)


class OutageRecord:
    """The present outage of one mailbox.

    A daily limit is also kept in the data folder, so that a restart or a console command does not
    break the silence. Any other outage is forgotten by a restart, which is often its remedy.
    """

    def __init__(self, account: str, folder: Path | None, now: Callable[[], datetime]) -> None:
        """Load the daily limit of `account`, which names the user and the server."""
        self._account = account
        self._path = folder / STATE_FILE if folder else None
        self._now = now
        self._doubted_at: datetime | None = None
        self.current = self._load()

    def is_paused(self) -> bool:
        return self.current is not None and self._now() < self.current.retry_at

    def record_failure(self, verdict: Verdict, *, is_seen_at_login: bool) -> SendFailure:
        """Begin or prolong an outage if the failure shows one; return what becomes of the email."""
        if verdict.cause is None:
            return verdict.failure
        now = self._now()
        since = self._find_start(now)
        if since is None and not verdict.is_certain:
            self._doubted_at = now
            return verdict.failure
        outage = self._plan(verdict.cause, verdict.failure.detail, since or now)
        if self.current is None or outage.retry_at > self.current.retry_at:
            self.current = replace(outage, is_seen_at_login=is_seen_at_login)
            log.warning("email is paused", cause=outage.cause.value, reason=outage.detail)
            self._save()
        if since is None:  # the email that begins an outage may itself be the cause
            return replace(verdict.failure, is_outage=True)
        return replace(verdict.failure, is_outage=True, reason="")

    def record_success(self, outage_at_start: Outage | None) -> None:
        """End the outage, unless it began or was prolonged while the attempt was under way."""
        self._doubted_at = None
        if self.current and self.current is outage_at_start:
            self.current = None
            self._save()

    def _find_start(self, now: datetime) -> datetime | None:
        """Return when the failures began that no success has followed; None if there are none."""
        if self.current:
            return self.current.since
        if self._doubted_at and now - self._doubted_at < DOUBT_LIFETIME:
            return self._doubted_at
        return None

    def _plan(self, cause: Cause, detail: str, since: datetime) -> Outage:
        """Pause for about as long as the outage has lasted, unless it is a daily limit."""
        now = self._now()
        limited_since = self.current.limited_since if self.current else None
        if cause is not Cause.DAILY_LIMIT:
            pause = min(max(now - since, MIN_PAUSE), MAX_PAUSE)
            return Outage(cause, detail, since, now + pause, limited_since)
        if limited_since is None:
            limited_since = now if self.current else since
        pause = DAILY_LIMIT_RETRY_DELAY
        if now - limited_since >= DAILY_LIMIT_RETRY_DELAY:
            pause = DAILY_LIMIT_SILENCE
        return Outage(cause, detail, since, now + pause, limited_since)

    def _load(self) -> Outage | None:
        if self._path is None:
            return None
        with suppress(OSError, ValueError, LookupError, TypeError):
            fields = json.loads(self._path.read_bytes())[self._account]
            for name in ("since", "retry_at", "limited_since"):
                fields[name] = datetime.fromisoformat(fields[name])
            return Outage(**fields | {"cause": Cause.DAILY_LIMIT})
        return None

    def _save(self) -> None:
        if self._path is None:
            return
        with suppress(OSError):  # the pause then lasts only as long as the process
            if self.current is None:
                self._path.unlink(missing_ok=True)
            elif self.current.cause is Cause.DAILY_LIMIT:
                state = {self._account: asdict(self.current)}
                self._path.write_text(json.dumps(state, default=str), encoding="ascii")
