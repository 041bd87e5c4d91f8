"""Parses incoming emails, and detects automatic replies and bounces."""

from __future__ import annotations

import re
from dataclasses import dataclass
from email.message import Message
from email.utils import parseaddr
from hashlib import sha256

from imap_tools import MailAttachment, MailMessage

from bot.address import EMAIL, Address
from bot.channels.email.rendering import Attachment
from bot.channels.email.reply_text import extract_reply, html_to_text
from bot.channels.email.smtp import BAD_ADDRESS_STATUSES

MAX_MESSAGE_ID_CHARS = 300
MAX_SUBJECT_CHARS = 500
MIN_INLINE_IMAGE_BYTES = 10 * 1024
"""Smaller inline images are treated as part of a signature and dropped."""

_OUR_MESSAGE_ID = re.compile(r"<(\d{1,15}\.[0-9a-f]{20})@[^<>\s]+>", re.ASCII)
_AUTOMATIC_HEADERS = ("list-id", "x-autoreply", "x-autorespond", "x-auto-reply", "x-loop")
_BULK_PRECEDENCES = frozenset({"bulk", "junk", "list", "auto_reply"})
_AUTO_REPLY_SUBJECT = re.compile(
    r"\s*(?:автоответ|автоматический ответ|automatic reply|auto(?:matic)?[- ]?reply|out of office)",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class IncomingEmail:
    sender: Address
    message_id: str
    """With angle brackets. Derived from the content if the header is missing or invalid."""
    subject: str
    """Without "Re:" and "Fwd:" prefixes."""
    text: str
    """Plain text without quotations and signature."""
    referenced_ids: tuple[str, ...] = ()
    """Local parts of the ids of our emails in the same thread, newest first."""
    attachments: tuple[Attachment, ...] = ()
    is_automatic: bool = False
    """Sent by an autoresponder, mailing list, calendar or mail server."""
    failed_dmarc: bool = False
    """The receiving server reports that the sender may be forged."""


@dataclass(frozen=True)
class Bounce:
    """A report that one of our emails could not be delivered (RFC 3464)."""

    message_id: str
    """Local part of the id of the undelivered email."""
    is_recipient_gone: bool
    """The mailbox does not exist, as opposed to being full or rejecting the content."""


def parse_email(message: MailMessage) -> IncomingEmail:
    """Extract sender, thread, text and attachments, dropping quotations and the signature."""
    headers = message.obj
    message_id = "".join(str(headers.get("Message-ID", "")).split())
    if not re.fullmatch(r"<[!-~]+>", message_id) or len(message_id) > MAX_MESSAGE_ID_CHARS:
        message_id = f"<{sha256(headers.as_bytes()).hexdigest()}@unnamed>"
    references = f"{headers.get('References', '')} {headers.get('In-Reply-To', '')}"
    subject = message.subject[:MAX_SUBJECT_CHARS]
    return IncomingEmail(
        Address(EMAIL, parseaddr(message.from_)[1].strip().lower()),
        message_id,
        re.sub(r"^(?:\s*(?:re|ответ|fwd?)\s*:)+", "", subject, flags=re.IGNORECASE).strip(),
        extract_reply(message.text or html_to_text(message.html)),
        tuple(dict.fromkeys(reversed(_OUR_MESSAGE_ID.findall(references)))),
        tuple(_to_attachment(file) for file in message.attachments if not _is_decorative(file)),
        is_automatic=_is_automatic(message),
        failed_dmarc="dmarc=fail" in str(headers.get_all("Authentication-Results", "")).lower(),
    )


def _to_attachment(file: MailAttachment) -> Attachment:
    name = re.sub(r"[\x00-\x1f/\\]", "", file.filename)[-100:] or "file"
    return Attachment(name, file.payload, file.content_type)


def _is_decorative(file: MailAttachment) -> bool:
    is_inline_image = file.content_type.startswith("image/") and bool(file.content_id)
    return not file.payload or (is_inline_image and len(file.payload) < MIN_INLINE_IMAGE_BYTES)


def _is_automatic(message: MailMessage) -> bool:
    """Return whether a program sent the email; replying could start a loop."""
    headers = message.obj
    has_calendar = any(part.get_content_type() == "text/calendar" for part in headers.walk())
    return (
        str(headers.get("Auto-Submitted", "no")).strip().lower() != "no"
        or str(headers.get("Precedence", "")).strip().lower() in _BULK_PRECEDENCES
        or str(headers.get("Return-Path", "")).strip() == "<>"
        or any(header in headers for header in _AUTOMATIC_HEADERS)
        or headers.get_content_type() == "multipart/report"
        or (has_calendar and "METHOD:REPLY" in headers.as_string())
        or bool(_AUTO_REPLY_SUBJECT.match(message.subject))
    )


def parse_bounce(message: MailMessage) -> Bounce | None:
    """Return the bounce, or None unless this reports a final failure of one of our emails."""
    failures = [part for part in message.obj.walk() if _first_word(part, "Action") == "failed"]
    message_ids = _OUR_MESSAGE_ID.findall(_original_headers(message.obj))
    if not failures or not message_ids:
        return None
    statuses = (_first_word(report, "Status").partition(".") for report in failures)
    permanent = {detail for severity, _, detail in statuses if severity == "5"}
    return Bounce(message_ids[0], is_recipient_gone=bool(permanent & BAD_ADDRESS_STATUSES))


def _first_word(report: Message, header: str) -> str:
    """Return a header's first word in lower case, ignoring any comment after it."""
    return next(iter(str(report.get(header, "")).lower().split()), "")


def _original_headers(message: Message) -> str:
    """Return text containing the bounced Message-ID, from attached headers or messages."""
    for part in message.walk():
        if part.get_content_type() == "text/rfc822-headers":
            return str(part.get_payload(decode=True))
    return " ".join(
        str(part.get("Message-ID", "")) for part in message.walk() if part is not message
    )
