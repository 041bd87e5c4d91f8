"""Fault injection (API errors, network failures) and simulated rate limits."""

from __future__ import annotations

import math
from collections import defaultdict, deque
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Literal

from bot.sandbox.telegram.models import ApiResponse, BotApiError
from bot.sandbox.telegram.params import Params

FaultKind = Literal["429", "403", "400", "500", "slow", "drop", "lost", "unreachable"]

_DEFAULT_DESCRIPTIONS = {
    "403": "Forbidden: bot was blocked by the user",
    "400": "Bad Request: chat not found",
    "500": "Internal Server Error",
}


@dataclass
class Fault:
    """A failure injected into the next `times` matching Bot API calls.

    Field names are JSON keys of the control API.
    """

    kind: FaultKind
    """An HTTP status or a network failure.

    With "slow" and "lost" the call is executed; with "drop" and "unreachable" it is not.
    """
    method: str = ""
    """If empty, every method matches except getUpdates and getMe, which an idle bot calls too."""
    chat_id: int | None = None
    text: str = ""
    """A substring that the text or caption must contain."""
    times: int = 1
    retry_after: int = 5
    """Seconds reported by a "429" fault."""
    seconds: float = 5.0
    """Delay of a "slow" fault."""
    description: str | None = None

    def matches(self, method: str, params: Params) -> bool:
        """Return whether the fault applies to a call. `method` must be lower case."""
        if self.method:
            method_matches = method == self.method.lower()
        else:
            method_matches = method not in {"getupdates", "getme"}
        chat_matches = self.chat_id is None or params.text("chat_id") == str(self.chat_id)
        text_matches = self.text in params.text("text") + params.text("caption")
        return method_matches and chat_matches and text_matches

    def api_error(self) -> BotApiError | None:
        """Return the error that replaces the call's result, or None for a network fault."""
        if self.kind == "429":
            return too_many_requests(self.retry_after)
        if self.kind in _DEFAULT_DESCRIPTIONS:
            return BotApiError(int(self.kind), self.description or _DEFAULT_DESCRIPTIONS[self.kind])
        return None

    @property
    def drops_request(self) -> bool:
        return self.kind in {"drop", "unreachable"}

    def apply_to(self, response: ApiResponse) -> ApiResponse:
        """Return a copy of the response marked as delayed, lost or unreachable by this fault."""
        delay = self.seconds if self.kind == "slow" else 0.0
        return replace(
            response,
            delay=delay,
            lost=self.drops_request or self.kind == "lost",
            unreachable=self.kind == "unreachable",
        )


@dataclass
class FaultQueue:
    """Injected faults that are not used up yet, oldest first."""

    pending: list[Fault] = field(default_factory=list)

    def add(self, fault: Fault) -> None:
        self.pending.append(fault)

    def clear(self) -> None:
        self.pending.clear()

    def take(self, method: str, params: Params) -> Fault | None:
        """Return the oldest matching fault, if any, and use up one of its `times`."""
        for fault in self.pending:
            if fault.matches(method, params):
                fault.times -= 1
                self.pending = [other for other in self.pending if other.times > 0]
                return fault
        return None


class RateLimits:
    """Telegram's sending limits, disabled by default.

    30 messages a second overall, 3 in 3 seconds per private chat, 20 a minute per group.
    In a group, edits count as messages.
    """

    def __init__(self) -> None:
        self.enabled = False
        self._sent_overall: deque[datetime] = deque()
        self._sent_by_chat: dict[int, deque[datetime]] = defaultdict(deque)

    def consume(self, chat_id: int, now: datetime, *, messages: int = 1) -> None:
        """Count a batch of messages, or raise a 429 BotApiError if a limit is reached."""
        if not self.enabled:
            return
        _check_window(self._sent_overall, limit=30, now=now, seconds=1)
        sent_to_chat = self._sent_by_chat[chat_id]
        is_group = chat_id < 0
        if is_group:
            _check_window(sent_to_chat, limit=20, now=now, seconds=60)
        else:
            _check_window(sent_to_chat, limit=3, now=now, seconds=3)
        for sent in (self._sent_overall, sent_to_chat):
            sent.extend([now] * messages)


def _check_window(sent: deque[datetime], limit: int, *, now: datetime, seconds: int) -> None:
    """Forget the times that have left the window, and raise a 429 error if it is still full."""
    window = timedelta(seconds=seconds)
    while sent and now - sent[0] >= window:
        sent.popleft()
    if len(sent) >= limit:
        wait = window - (now - sent[0])
        raise too_many_requests(max(1, math.ceil(wait.total_seconds())))


def too_many_requests(seconds: int) -> BotApiError:
    """Build a 429 error that asks the bot to retry after `seconds`."""
    description = f"Too Many Requests: retry after {seconds}"
    return BotApiError(429, description, retry_after=seconds)
