"""Reads a mail server's refusal: is it about the recipient, the email, or our own mailbox?

Providers share no codes for their limits, and may refuse a sender as late as after the text. So
the words count for more than the code or the stage.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from enum import Enum, StrEnum, auto

from bot.channels.email.bounces import ADDRESS, is_unknown_mailbox
from bot.framework.records.models import EmailFault
from bot.lib.vocabulary import email as vocabulary
from bot.runtime.delivery.channel import SendFailure, SendOutcome

MAX_REPLY_CHARS = 1000
MAX_DETAIL_CHARS = 200

_CLOSING_CODE = 421
_MIN_PERMANENT_CODE = 500


class Stage(Enum):
    """How far the conversation with the server had come."""

    CONNECTION = auto()
    LOGIN = auto()
    SENDER = auto()
    RECIPIENT = auto()
    DATA = auto()


class Cause(StrEnum):
    """Why no email can be sent. The values select the text of `problem-email-down`."""

    NO_ANSWER = "no-answer"
    BUSY = "busy"
    NO_PASSWORDS = "no-passwords"
    LOGIN = "login"
    SENDER = "sender"
    RATE_LIMIT = "rate-limit"
    DAILY_LIMIT = "daily-limit"


_CAUSES_IN_WORDS = (
    (vocabulary.NO_PASSWORDS, Cause.NO_PASSWORDS),
    (vocabulary.DAILY_LIMIT, Cause.DAILY_LIMIT),
    (vocabulary.SUSPECTED_OF_SPAM, Cause.DAILY_LIMIT),
    (vocabulary.RATE_LIMIT, Cause.RATE_LIMIT),
    (vocabulary.LOGIN_REFUSED, Cause.LOGIN),
    (vocabulary.SENDER_REFUSED, Cause.SENDER),
)


@dataclass(frozen=True)
class SmtpFailure:
    """A step of the conversation that did not succeed."""

    stage: Stage
    code: int
    """The code of the server's reply; 0 if there was none."""
    text: str
    """The reply or the network's error on one line, without addresses."""
    is_timeout: bool

    @classmethod
    def of(cls, error: Exception, stage: Stage) -> SmtpFailure:
        code = max(getattr(error, "code", 0), 0)
        text = str(getattr(error, "message", "")) or type(error).__name__
        text = ADDRESS.sub("…", text[:MAX_REPLY_CHARS])
        return cls(stage, code, " ".join(text.split()), isinstance(error, TimeoutError))

    @property
    def detail(self) -> str:
        """The code and the start of the text, for staff and the log."""
        return f"{self.code or ''} {self.text}".strip()[:MAX_DETAIL_CHARS]

    @property
    def is_permanent(self) -> bool:
        return self.code >= _MIN_PERMANENT_CODE

    def says(self, pattern: str) -> bool:
        return re.search(pattern, self.text.lower()) is not None


@dataclass(frozen=True)
class Verdict:
    """What a failure means for its email, and for all others."""

    failure: SendFailure
    """What becomes of the email unless the failure is part of an outage."""
    cause: Cause | None = None
    """The outage that it may be a sign of; None if the server has shown that it works."""
    is_certain: bool = False
    """Whether this one failure proves the outage. Otherwise it takes two in a row."""


def judge_recipient(failure: SmtpFailure) -> Verdict | None:
    """Return the meaning of a failure at RCPT; None if it takes `compare_with_own_address`."""
    if failure.is_timeout:  # the server may be looking up a dead domain
        return Verdict(_as_own_failure(failure))
    if not failure.code:
        return Verdict(SendFailure(SendOutcome.NOT_SENT, detail=failure.detail), Cause.NO_ANSWER)
    verdict = _judge_by_words(failure)
    if verdict and verdict.cause in {Cause.LOGIN, Cause.SENDER}:
        return None  # it may be only this recipient who wants no mail from us
    return verdict


def compare_with_own_address(failure: SmtpFailure, own_failure: SmtpFailure | None) -> Verdict:
    """Blame a recipient, unless the server refuses an email to ourselves in the same way.

    A server that wants a login still takes mail for its own domain, so that proves nothing.
    """
    if own_failure and own_failure.code == failure.code and not _blames_email(own_failure):
        return as_outage(failure)
    cause = _find_cause_in_words(failure)
    if cause and failure.is_permanent:
        return Verdict(_as_doubtful(failure), cause)
    return Verdict(_as_own_failure(failure), cause)


def judge_own_address(failure: SmtpFailure) -> Verdict | None:
    """Return the outage that a failure at RCPT for our own address shows, if any.

    An address that only sends, such as noreply@, may have no mailbox.
    """
    if _blames_email(failure):
        return None
    return as_outage(failure)


def judge_data(failure: SmtpFailure) -> Verdict:
    """Return the meaning of a failure at DATA. Without a reply, the email may have arrived."""
    if not failure.code:
        return Verdict(SendFailure(SendOutcome.MAYBE_SENT, detail=failure.detail), Cause.NO_ANSWER)
    if failure.says(vocabulary.SUSPECTED_OF_SPAM):
        return Verdict(_as_doubtful(failure), Cause.DAILY_LIMIT, is_certain=True)
    if verdict := _judge_by_words(failure):
        return verdict
    if failure.is_permanent:
        return Verdict(_as_doubtful(failure), Cause.DAILY_LIMIT)
    return Verdict(SendFailure(SendOutcome.NOT_SENT, detail=failure.detail), Cause.BUSY)


def _judge_by_words(failure: SmtpFailure) -> Verdict | None:
    if failure.code == _CLOSING_CODE:
        return as_outage(failure)
    if _blames_email(failure):
        return Verdict(_as_own_failure(failure))
    if _find_cause_in_words(failure):
        return as_outage(failure)
    return None


def as_outage(failure: SmtpFailure) -> Verdict:
    """Return the verdict on a failure that every email would meet."""
    cause = _find_cause_in_words(failure) or _guess_cause(failure)
    return Verdict(SendFailure(SendOutcome.NOT_SENT, detail=failure.detail), cause, is_certain=True)


def _as_own_failure(failure: SmtpFailure) -> SendFailure:
    """Return what becomes of an email that a working server has refused."""
    if failure.says(vocabulary.MAILBOX_FULL):
        outcome, fault = SendOutcome.NOT_SENT, EmailFault.MAILBOX_FULL
    elif not failure.is_permanent:
        outcome, fault = SendOutcome.NOT_SENT, EmailFault.DEFERRED
    elif is_unknown_mailbox(failure.text):
        outcome, fault = SendOutcome.RECIPIENT_GONE, EmailFault.NO_SUCH_ADDRESS
    else:
        outcome, fault = SendOutcome.REJECTED, EmailFault.REFUSED
    return SendFailure(outcome, detail=failure.detail, reason=fault, is_recipient_refused=True)


def _as_doubtful(failure: SmtpFailure) -> SendFailure:
    return SendFailure(SendOutcome.NOT_SENT, detail=failure.detail, reason=EmailFault.DOUBTFUL)


def _blames_email(failure: SmtpFailure) -> bool:
    """Return whether the server names a fault of this recipient or this text."""
    if failure.says(vocabulary.MAILBOX_FULL) or failure.says(vocabulary.RECIPIENT_REFUSES):
        return True
    if failure.is_permanent and failure.says(vocabulary.CONTENT_REFUSED):
        return True
    return is_unknown_mailbox(failure.text) and not _find_cause_in_words(failure)


def _find_cause_in_words(failure: SmtpFailure) -> Cause | None:
    for pattern, cause in _CAUSES_IN_WORDS:
        if failure.says(pattern):
            return cause
    return None


def _guess_cause(failure: SmtpFailure) -> Cause:
    if not failure.code:
        return Cause.NO_ANSWER
    if not failure.is_permanent:
        return Cause.BUSY
    if failure.stage is Stage.LOGIN:
        return Cause.LOGIN
    return Cause.SENDER
