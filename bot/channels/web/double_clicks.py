"""Gives both submissions of a double click on a sign-in form the same response.

On the second click a browser abandons the first request, and with it the cookie that its response
sets. By then the code or link is spent, so the second request must get that very response.
"""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import Awaitable, Callable
from copy import copy
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from cachetools import FIFOCache
from starlette.requests import Request
from starlette.responses import Response

from bot.channels.web.sessions import SessionGuard, read_form, read_form_field
from bot.features.people.accounts.rules import hash_text

REPEAT_WINDOW = timedelta(minutes=1)


def new_form_nonce() -> str:
    """Return the hidden field `nonce`, which only the browser that was shown the page knows."""
    return secrets.token_urlsafe(16)


@dataclass
class _Submission:
    received_at: datetime
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    response: Response | None = None


class DoubleClickGuard:
    """Remembers recent responses in memory. Those who are signed in need only their page token."""

    def __init__(self, sessions: SessionGuard) -> None:
        self._sessions = sessions
        self._submissions: FIFOCache[str, _Submission] = FIFOCache(maxsize=1_000)

    async def respond_once(
        self, request: Request, respond: Callable[[], Awaitable[Response]]
    ) -> Response:
        """Call `respond`, unless this browser has just posted the same form."""
        key = await self._identify(request)
        if key is None:
            return await respond()
        now = self._sessions.now()
        submission = self._submissions.get(key)
        if submission is None or abs(now - submission.received_at) >= REPEAT_WINDOW:
            submission = _Submission(now)
            self._submissions[key] = submission
        async with submission.lock:
            if submission.response is None:
                submission.response = await respond()
                return submission.response
            repeated = copy(submission.response)
            repeated.background = None  # or its email would be sent twice
            return repeated

    async def _identify(self, request: Request) -> str | None:
        """Hash the form and the browser; return None if the request has no secret of a browser."""
        nonce = await read_form_field(request, "nonce")
        code_request = self._sessions.auth.read_code_request(request)
        if not nonce and code_request is None:
            return None
        form = await read_form(request)
        parts = [
            request.url.path,
            form.multi_items(),
            request.headers.getlist("cookie"),
            request.headers.get("user-agent"),
        ]
        return hash_text(ascii(parts))
