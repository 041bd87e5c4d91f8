"""Classifies Bot API and network errors into delivery outcomes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import timedelta

import aiohttp
import aiohttp_socks
from telegram.error import (
    BadRequest,
    ChatMigrated,
    Conflict,
    Forbidden,
    InvalidToken,
    RetryAfter,
    TelegramError,
)

from bot.core.delivery.channel import Failure, Outcome

TROUBLES = (
    TelegramError,
    LookupError,
    AttributeError,
    TypeError,
    ValueError,
    OverflowError,
    RecursionError,
)
"""What a call can raise. The library raises built-in errors on malformed responses."""

SHORTEST_PAUSE = 1.0
LONGEST_PAUSE = 15 * 60.0

_BY_TYPE: tuple[tuple[type[BaseException], Outcome], ...] = (
    (Forbidden, Outcome.RECIPIENT_GONE),
    (InvalidToken, Outcome.TOKEN_BAD),
    (Conflict, Outcome.SECOND_INSTANCE),
)
_BY_WORDS_OF_A_400 = (
    ("message is not modified", Outcome.DONE),
    ("query is too old", Outcome.DONE),
    ("chat not found", Outcome.RECIPIENT_GONE),
    ("peer_id_invalid", Outcome.RECIPIENT_GONE),
)
_NOT_CONNECTED = (
    aiohttp.ClientConnectorError,
    aiohttp.ConnectionTimeoutError,
    aiohttp.ClientHttpProxyError,
    aiohttp_socks.ProxyError,
    aiohttp_socks.ProxyConnectionError,
    aiohttp_socks.ProxyTimeoutError,
)
_TOKEN = re.compile(r"(?<!\d)\d+(?::|%3[Aa])[A-Za-z0-9_-]{6,}")
_DETAIL_LIMIT = 200


def outcome_of(error: BaseException) -> Failure:
    """Map a client exception to a SendFailure, with the bot token masked in its detail.

    The outcome is MAYBE_SENT if it is unknown whether Telegram processed the call.
    """
    detail = _TOKEN.sub("<token>", str(error) or type(error).__name__)[:_DETAIL_LIMIT]
    if isinstance(error, RetryAfter) or _says_too_many(error):
        return Failure(Outcome.SURELY_NOT_SENT, retry_after=_pause_of(error), detail=detail)
    if isinstance(error, ChatMigrated):
        return Failure(Outcome.SURELY_NOT_SENT, moved_to=error.new_chat_id, detail=detail)
    outcome = _class_of(error)
    return Failure(outcome, detail=detail, why=_why(outcome, detail.lower()))


def is_unreadable(failure: Failure) -> bool:
    """Return whether Telegram rejected a message because it could not parse the HTML."""
    return "parse entities" in failure.detail.lower()


def stands_elsewhere(failure: Failure) -> bool:
    """Return whether a text edit failed because the message has a caption, or vice versa."""
    return re.search("no (text|caption) in the message", failure.detail.lower()) is not None


def was_deleted_before(failure: Failure) -> bool:
    """Return whether a deletion failed because the message no longer exists."""
    return "message to delete not found" in failure.detail.lower()


def clamped(seconds: object) -> float:
    """Clamp a delay to between 1 and 900 seconds; a non-numeric value gives 1."""
    try:
        wanted = float(str(seconds))
    except ValueError:
        return SHORTEST_PAUSE
    return min(max(wanted, SHORTEST_PAUSE), LONGEST_PAUSE)


def _class_of(error: BaseException) -> Outcome:
    for kind, outcome in _BY_TYPE:
        if isinstance(error, kind):
            return outcome
    if isinstance(error, BadRequest):
        words = str(error).lower()
        return next((o for said, o in _BY_WORDS_OF_A_400 if said in words), Outcome.PAYLOAD_BAD)
    return Outcome.SURELY_NOT_SENT if _never_reached(error) else Outcome.MAYBE_SENT


def _why(outcome: Outcome, detail: str) -> str:
    """Return the reason shown in delivery reports or to the operator; "" if there is none."""
    if outcome is Outcome.TOKEN_BAD:
        return "Telegram refuses the bot token"
    if outcome is not Outcome.RECIPIENT_GONE:
        return ""
    if "blocked" in detail:
        return "blocked"
    is_unknown = "initiate conversation" in detail or "not found" in detail
    return "never started" if is_unknown else "unreachable"


def _never_reached(error: BaseException) -> bool:
    return any(isinstance(cause, _NOT_CONNECTED) for cause in _causes(error))


def _causes(error: BaseException) -> Iterator[BaseException]:
    cause = error.__cause__
    while cause is not None:
        yield cause
        cause = cause.__cause__


def _says_too_many(error: BaseException) -> bool:
    words = str(error).lower()
    return isinstance(error, TelegramError) and ("too many requests" in words or "(429)" in words)


def _pause_of(error: BaseException) -> float:
    wanted = error.retry_after if isinstance(error, RetryAfter) else 0
    return clamped(wanted.total_seconds() if isinstance(wanted, timedelta) else wanted)
