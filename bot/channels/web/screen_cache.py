"""Keeps in memory what a redirect cannot carry: status messages and replies without an address."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field

from cachetools import FIFOCache

from bot.runtime.inbound.reply import Reply

_MAX_SESSIONS = 2_000
_REPLIES_PER_SESSION = 8


@dataclass(frozen=True)
class SavedReply:
    """A reply that waits for the GET request which follows a redirect."""

    reply: Reply
    access: str
    """The `Viewer.access` for which it was rendered. It is not shown once that has changed."""
    origin: str = ""
    """The local URL to return to after it; for a status message, where it is shown."""
    entered: Mapping[str, str] = field(default_factory=dict)
    """Refused input to put back, by the name of its field or the target of its `TextInput`."""
    draft_version: int = 0
    """The version of the form's draft. The reply is shown on its page until that changes."""
    download_path: str = ""
    """The file that the browser saves when the status is shown."""
    is_on_edit_form: bool = False
    """Whether its page is a form that changes something, as opposed to creating it."""


class ScreenCache:
    """Holds each session's pending status message and its last few confirmations."""

    def __init__(self) -> None:
        self._statuses: FIFOCache[str, SavedReply] = FIFOCache(_MAX_SESSIONS)
        self._replies: FIFOCache[str, FIFOCache[str, SavedReply]] = FIFOCache(_MAX_SESSIONS)

    def set_status(self, session_key: str, status: SavedReply) -> None:
        self._statuses[session_key] = status

    def pop_status(self, session_key: str, access: str) -> SavedReply | None:
        status = self._statuses.pop(session_key, None)
        if status is None or status.access != access:
            return None
        return status

    def add(self, session_key: str, saved: SavedReply, path: str = "") -> str:
        """Save a reply and return the path of its page, which works only in this session."""
        path = path or f"/now/{secrets.token_hex(4)}"
        replies = self._replies.get(session_key) or FIFOCache(_REPLIES_PER_SESSION)
        replies[path] = saved
        self._replies[session_key] = replies
        return path

    def find(self, session_key: str, access: str, path: str) -> SavedReply | None:
        saved = self._replies.get(session_key, FIFOCache(0)).get(path)
        if saved is None or saved.access != access:
            return None
        return saved

    def discard(self, session_key: str) -> None:
        self._statuses.pop(session_key, None)
        self._replies.pop(session_key, None)
