"""Parses incoming emails, and detects automatic replies and bounces."""

from __future__ import annotations

import re
from dataclasses import dataclass
from email.utils import parseaddr
from hashlib import sha256
from typing import TYPE_CHECKING

from bot.address import EMAIL, Address
from bot.channels.email.rendering import Enclosure
from bot.channels.email.reply_text import answer_in, words_of_page
from bot.channels.email.smtp import NO_SUCH_MAILBOX

if TYPE_CHECKING:
    from collections.abc import Iterator
    from email.message import Message

    from imap_tools import MailAttachment, MailMessage

LONGEST_NAME = 300
MAX_SUBJECT_LENGTH = 500
SMALLEST_PICTURE = 10 * 1024
"""Smaller inline images are treated as part of a signature and dropped."""

_OURS = re.compile(r"<(\d{1,15}\.[0-9a-f]{20})@[^<>\s]+>", re.ASCII)
_AUTOMATIC = ("list-id", "x-autoreply", "x-autorespond", "x-auto-reply", "x-loop")
_BULK = frozenset({"bulk", "junk", "list", "auto_reply"})
_AWAY = re.compile(
    r"\s*(?:автоответ|автоматический ответ|automatic reply|auto(?:matic)?[- ]?reply|out of office)",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Received:
    sender: Address
    name: str
    """With angle brackets. Derived from the content if the header is missing or invalid."""
    subject: str
    """Without "Re:" and "Fwd:" prefixes."""
    text: str
    """Plain text without quotations and signature."""
    answers: tuple[str, ...] = ()
    """Local parts of the ids of our emails in the same thread, newest first."""
    files: tuple[Enclosure, ...] = ()
    is_automatic: bool = False
    """Sent by an autoresponder, mailing list, calendar or mail server."""
    is_doubtful: bool = False
    """The receiving server reports that the sender may be forged."""


@dataclass(frozen=True)
class Returned:
    """A report that one of our emails could not be delivered (RFC 3464)."""

    name: str
    """Local part of the id of the undelivered email."""
    is_gone: bool
    """The mailbox does not exist, as opposed to being full or rejecting the content."""


def read(letter: MailMessage) -> Received:
    """Extract sender, thread, text and attachments, dropping quotations and the signature."""
    headers = letter.obj
    name = "".join(str(headers.get("Message-ID", "")).split())
    if not re.fullmatch(r"<[!-~]+>", name) or len(name) > LONGEST_NAME:
        name = f"<{sha256(headers.as_bytes()).hexdigest()}@unnamed>"
    named = f"{headers.get('References', '')} {headers.get('In-Reply-To', '')}"
    subject = letter.subject[:MAX_SUBJECT_LENGTH]
    return Received(
        Address(EMAIL, parseaddr(letter.from_)[1].strip().lower()),
        name,
        re.sub(r"^(?:\s*(?:re|ответ|fwd?)\s*:)+", "", subject, flags=re.IGNORECASE).strip(),
        answer_in(letter.text or words_of_page(letter.html)),
        tuple(dict.fromkeys(reversed(_OURS.findall(named)))),
        tuple(_enclosed(each) for each in letter.attachments if not _is_ornament(each)),
        is_automatic=_is_automatic(letter),
        is_doubtful="dmarc=fail" in str(headers.get_all("Authentication-Results", "")).lower(),
    )


def _enclosed(file: MailAttachment) -> Enclosure:
    name = re.sub(r"[\x00-\x1f/\\]", "", file.filename)[-100:] or "file"
    return Enclosure(name, file.payload, file.content_type)


def _is_ornament(file: MailAttachment) -> bool:
    is_picture = file.content_type.startswith("image/") and bool(file.content_id)
    return not file.payload or (is_picture and len(file.payload) < SMALLEST_PICTURE)


def _is_automatic(letter: MailMessage) -> bool:
    """Return whether a program sent the email; replying could start a loop."""
    headers = letter.obj
    by_itself = str(headers.get("Auto-Submitted", "no")).strip().lower() != "no"
    is_bulk = str(headers.get("Precedence", "")).strip().lower() in _BULK
    says_so = any(header in headers for header in _AUTOMATIC)
    is_report = headers.get_content_type() == "multipart/report"
    from_nobody = str(headers.get("Return-Path", "")).strip() == "<>"
    kinds = {part.get_content_type() for part in headers.walk()}
    takes_event = "text/calendar" in kinds and "METHOD:REPLY" in headers.as_string()
    is_away = bool(_AWAY.match(letter.subject))
    return any((by_itself, is_bulk, says_so, is_report, from_nobody, takes_event, is_away))


def returned(letter: MailMessage) -> Returned | None:
    """Return the bounce, or None unless this reports a final failure of one of our emails."""
    failures = [each for each in _reports(letter.obj) if _word(each, "Action") == "failed"]
    names = _OURS.findall(_original_of(letter.obj))
    if not failures or not names:
        return None
    statuses = (_word(each, "Status").partition(".") for each in failures)
    return Returned(names[0], any(c == "5" and s in NO_SUCH_MAILBOX for c, _, s in statuses))


def _word(report: Message, header: str) -> str:
    """Return a header's first word in lower case, ignoring any comment after it."""
    return next(iter(str(report.get(header, "")).lower().split()), "")


def _reports(letter: Message) -> Iterator[Message]:
    yield from (part for part in letter.walk() if "Action" in part)


def _original_of(letter: Message) -> str:
    """Return text containing the bounced Message-ID, from attached headers or messages."""
    for part in letter.walk():
        if part.get_content_type() == "text/rfc822-headers":
            return str(part.get_payload(decode=True))
    return " ".join(str(part.get("Message-ID", "")) for part in letter.walk() if part is not letter)
