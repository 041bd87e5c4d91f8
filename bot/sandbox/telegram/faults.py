"""Faults made on purpose: refusals, slow, dropped and lost answers, and Telegram's rate limits."""

from __future__ import annotations

from collections import defaultdict, deque
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Literal

from bot.sandbox.telegram.models import Answer, RefusedError
from bot.sandbox.telegram.params import Params

Kind = Literal["429", "403", "400", "500", "slow", "drop", "lost", "unreachable"]

_WORDS = {
    "403": "Forbidden: bot was blocked by the user",
    "400": "Bad Request: chat not found",
    "500": "Internal Server Error",
}


@dataclass
class Fault:
    """Strikes the next `times` calls that fit; without conditions all do, except getUpdates."""

    kind: Kind
    method: str = ""
    chat_id: int | None = None
    text: str = ""
    times: int = 1
    retry_after: int = 5
    seconds: float = 5.0
    description: str | None = None

    def fits(self, method: str, params: Params) -> bool:
        wanted = method == self.method.lower() if self.method else method != "getupdates"
        chat = self.chat_id is None or params.text("chat_id") == str(self.chat_id)
        return wanted and chat and self.text in params.text("text") + params.text("caption")

    def refusal(self) -> RefusedError | None:
        """Return what the server answers instead of doing anything, None for a network fault."""
        if self.kind == "429":
            return too_many(self.retry_after)
        if self.kind in _WORDS:
            return RefusedError(int(self.kind), self.description or _WORDS[self.kind])
        return None

    @property
    def never_arrives(self) -> bool:
        return self.kind in {"drop", "unreachable"}

    def spoil(self, answer: Answer) -> Answer:
        """Return the answer marked with what happens to it on the way back."""
        return replace(
            answer,
            delay=self.seconds if self.kind == "slow" else 0.0,
            lost=self.never_arrives or self.kind == "lost",
            unreachable=self.kind == "unreachable",
        )


@dataclass
class Faults:
    """The faults that are still to strike; of those that fit a call, the oldest goes first."""

    waiting: list[Fault] = field(default_factory=list)

    def add(self, fault: Fault) -> None:
        self.waiting.append(fault)

    def clear(self) -> None:
        self.waiting.clear()

    def take(self, method: str, params: Params) -> Fault | None:
        """Return the first fault that fits, and count this time."""
        fault = next((f for f in self.waiting if f.fits(method, params)), None)
        if fault is not None:
            fault.times -= 1
            self.waiting = [f for f in self.waiting if f.times > 0]
        return fault


class Pacing:
    """Telegram's limits: 30 messages a second, 1 a second and chat, 20 a minute and group.

    A chat takes three messages at once if it was quiet before.
    """

    def __init__(self) -> None:
        self.on = False
        self._sent: dict[int, deque[datetime]] = defaultdict(deque)

    def check(self, chat_id: int, now: datetime, *, messages: int = 1) -> None:
        """Count messages that go together, or refuse them all with the seconds to wait."""
        if not self.on:
            return
        everywhere, here = self._sent[0], self._sent[chat_id]
        limit, seconds = (20, 60) if chat_id < 0 else (3, 3)
        _check(everywhere, 30, now=now, seconds=1)
        _check(here, limit, now=now, seconds=seconds)
        for sent in (everywhere, here):
            sent.extend([now] * messages)


def _check(sent: deque[datetime], limit: int, *, now: datetime, seconds: int) -> None:
    window = timedelta(seconds=seconds)
    while sent and now - sent[0] >= window:
        sent.popleft()
    if len(sent) >= limit:
        wait = window - (now - sent[0])
        raise too_many(max(1, -(-wait // timedelta(seconds=1))))


def too_many(seconds: int) -> RefusedError:
    """Return the 429 that says how long to wait."""
    words = f"Too Many Requests: retry after {seconds}"
    return RefusedError(429, words, retry_after=seconds)
