"""Classifies Bot API and network errors into delivery outcomes."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import timedelta

from telegram.error import (
    BadRequest,
    ChatMigrated,
    Conflict,
    Forbidden,
    InvalidToken,
    NetworkError,
    RetryAfter,
    TelegramError,
)

from bot.channels.telegram.fallbacks import is_hopeless
from bot.lib.redaction import redact_tokens
from bot.runtime.delivery.channel import SendFailure, SendOutcome
from bot.runtime.delivery.retry import MAX_RETRY_AFTER_SECONDS, MIN_RETRY_AFTER_SECONDS

CLIENT_ERRORS = (
    TelegramError,
    LookupError,
    AttributeError,
    TypeError,
    ValueError,
    OverflowError,
    RecursionError,
)
"""What a call can raise. The library raises built-in errors on malformed responses."""


class NotSentError(NetworkError):
    """Telegram has certainly not received the call."""


class PollDroppedError(NetworkError):
    """The line has dropped a poll's connection, and so probably the other connections too."""


_OUTCOMES_BY_ERROR_TYPE: tuple[tuple[type[BaseException], SendOutcome], ...] = (
    (NotSentError, SendOutcome.NOT_SENT),
    (Forbidden, SendOutcome.RECIPIENT_GONE),
    (InvalidToken, SendOutcome.UNAUTHORISED),
    (Conflict, SendOutcome.CONFLICT),
)
_BAD_REQUEST_OUTCOMES = (
    ("message is not modified", SendOutcome.DONE),
    ("query is too old", SendOutcome.DONE),
    ("chat not found", SendOutcome.RECIPIENT_GONE),
    ("peer_id_invalid", SendOutcome.RECIPIENT_GONE),
)
_TOKEN_PATTERN = re.compile(r"(?<!\d)\d+(?::|%3[Aa])[A-Za-z0-9_-]{6,}")
_MAX_DETAIL_CHARS = 200


def classify_error(error: BaseException) -> SendFailure:
    """Map a client exception to a SendFailure, with all tokens masked in its detail.

    Forbidden, BadRequest, InvalidToken and Conflict are Telegram's own refusals: `BotApiRequest`
    turns other answers into network errors. The outcome is MAYBE_SENT if it is unknown whether
    Telegram processed the call.
    """
    detail = _TOKEN_PATTERN.sub("<token>", str(error) or type(error).__name__)
    detail = redact_tokens(detail)[:_MAX_DETAIL_CHARS]  # a refusal quotes the refused link
    if isinstance(error, RetryAfter):
        return SendFailure(
            SendOutcome.NOT_SENT, retry_after=_retry_after_seconds(error), detail=detail
        )
    if isinstance(error, ChatMigrated):
        return SendFailure(SendOutcome.NOT_SENT, new_chat_id=error.new_chat_id, detail=detail)
    failure = SendFailure(_outcome_for(error), detail=detail)
    return replace(failure, reason=_failure_reason(failure))


def is_text_caption_mismatch(failure: SendFailure) -> bool:
    """Return whether a text edit failed because the message has a caption, or vice versa."""
    return re.search("no (text|caption) in the message", failure.detail.lower()) is not None


def is_already_deleted(failure: SendFailure) -> bool:
    """Return whether a deletion failed because the message no longer exists."""
    return re.search("to delete not found|message_id_invalid", failure.detail.lower()) is not None


def clamp_retry_after(seconds: object) -> float:
    """Clamp a delay to between 1 and 900 seconds; a non-numeric value gives 1."""
    try:
        delay = float(str(seconds))
    except ValueError:
        return MIN_RETRY_AFTER_SECONDS
    return min(max(delay, MIN_RETRY_AFTER_SECONDS), MAX_RETRY_AFTER_SECONDS)


def _outcome_for(error: BaseException) -> SendOutcome:
    for error_type, outcome in _OUTCOMES_BY_ERROR_TYPE:
        if isinstance(error, error_type):
            return outcome
    message = str(error).lower()
    if isinstance(error, BadRequest):
        for phrase, outcome in _BAD_REQUEST_OUTCOMES:
            if phrase in message:
                return outcome
        return SendOutcome.REJECTED
    if "request entity too large" in message:  # Telegram's status 413
        return SendOutcome.REJECTED
    return SendOutcome.MAYBE_SENT


def _failure_reason(failure: SendFailure) -> str:
    """Return the reason shown in delivery reports or to the operator; "" if there is none."""
    outcome = failure.outcome
    detail = failure.detail.lower()
    if outcome is SendOutcome.REJECTED and is_hopeless(failure):
        return "not allowed"
    if outcome is SendOutcome.UNAUTHORISED:
        return "Telegram refuses the bot token"
    if outcome is not SendOutcome.RECIPIENT_GONE:
        return ""
    if "blocked" in detail:
        return "blocked"
    if "initiate conversation" in detail or "not found" in detail:
        return "never started"
    return "unreachable"


def _retry_after_seconds(error: RetryAfter) -> float:
    delay = error.retry_after
    seconds = delay.total_seconds() if isinstance(delay, timedelta) else delay
    return clamp_retry_after(seconds)
