"""Parses incoming emails in a child process, which imports this module for every email."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from email import message_from_bytes
from email.errors import HeaderParseError
from email.message import Message
from email.utils import getaddresses
from functools import partial
from hashlib import sha256
from itertools import count
from mimetypes import guess_extension

from imap_tools import MailAttachment

from bot.channels.email import body, bounces
from bot.lib.address import EMAIL, Address
from bot.lib.limited_process import LimitExceededError, run_limited

MAX_EMAIL_BYTES = 30 * 1024 * 1024
"""Enough for an attachment of 20 MB in base64."""

MAX_PARTS = 200
"""Also the limit of nesting, since every level is a part."""

MAX_HEADER_CHARS = 4000
BASE_CPU_SECONDS = 3
"""An email gets one more second for each megabyte."""

MAX_MESSAGE_ID_CHARS = 300
MAX_SUBJECT_CHARS = 500
MAX_TEXT_CHARS = 1_000_000
MAX_POSSIBLE_CODES = 100

_SIGN_IN_CODE = re.compile(r"(?<![0-9])(?=([0-9](?:[\s-]?[0-9]){7})(?![0-9]))")
"""Eight digits, which somebody may have typed in groups. Matches may overlap."""
_OUR_MESSAGE_ID = r"\b([0-9]{1,15}\.[0-9a-f]{20})@"
_CALENDAR_TYPES = ("text/calendar", "application/ics")
_AUTO_REPLY_HEADERS = ("X-Autoreply", "X-Autorespond", "X-Auto-Reply")
_AUTO_REPLY_SUBJECT = re.compile(
    r"(?:автоответ|автоматический ответ|auto(?:matic)?[- ]?reply|out of office)\b", re.IGNORECASE
)
_QUOTED_STRING = re.compile(r'"(?:\\.|[^"\\])*"|\\.')
_INNERMOST_COMMENT = re.compile(r"\([^()]*\)")
_FAILED_CHECK = re.compile(r"\b(?:dmarc|dkim|spf)=(?:hard)?fail", re.IGNORECASE)
_PASSED_CHECK = re.compile(
    r"; ?(?:dmarc=pass\b[^;]*? header\.from|dkim=pass\b[^;]*? header\.[di]"
    r"|spf=pass\b[^;]*? smtp\.mail(?:from)?)=([^\s;]+)"
)


@dataclass(frozen=True)
class IncomingEmail:
    address: str
    """The sender's, in lower case; "" unless there is exactly one."""
    message_id: str
    """With angle brackets. Derived from the content if the header is missing or invalid."""
    subject: str
    """Without "Re:" and "Fwd:" prefixes."""
    text: str
    """All of it, including quotations."""
    referenced_ids: Sequence[str] = ()
    """Local parts of the ids of our emails in the same thread, newest first."""
    attachments: Sequence[tuple[str, str]] = ()
    """Names and contents in base64, which is decoded only if the sender is known."""
    is_automatic: bool = False
    """Sent by a program; replying could start a loop."""
    is_auto_reply: bool = False
    """An absence notice, read receipt or the like, which nobody needs to read."""
    is_from_list: bool = False
    is_verified: bool = False
    """Our own mail server confirms that it came from the sender's domain."""
    possible_codes: Sequence[str] = ()
    """Whatever in it may be a sign-in code."""
    calendar_status: str = ""
    """In a calendar's reply to an invitation: "accepted", "declined" or "tentative"."""
    calendar_uid: str = ""
    """The event that such a reply is about."""
    calendar_version: int = 0
    """The SEQUENCE of the invitation that it answers."""

    @property
    def sender(self) -> Address:
        return Address(EMAIL, self.address)


@dataclass(frozen=True)
class Bounce:
    """A report that one of our emails could not be delivered."""

    message_id: str
    """Local part of the id of the undelivered email."""
    gone_addresses: Sequence[str]
    """The addresses in a credible report of a missing mailbox; otherwise empty."""
    possible_codes: Sequence[str] = ()


async def parse_in_subprocess(content: bytes, *, authserv_id: str) -> IncomingEmail | Bounce:
    """Run `parse_email` with limited resources; raise ProcessFailedError if it cannot finish."""
    if not 0 < len(content) <= MAX_EMAIL_BYTES:
        raise LimitExceededError(len(content))
    cpu_seconds = BASE_CPU_SECONDS + len(content) // 1024**2
    parse = partial(parse_email, authserv_id=authserv_id)
    fields = await run_limited(parse, content, cpu_seconds=cpu_seconds)
    return IncomingEmail(**fields) if "text" in fields else Bounce(**fields)


def parse_email(content: bytes, *, authserv_id: str = "") -> IncomingEmail | Bounce:
    """Parse an email; raise LimitExceededError for too many parts or an overlong header or text.

    Args:
        content: The email as the mailbox stores it.
        authserv_id: The name of our receiving server, or a parent domain of it; "" trusts none.
    """
    message = _parse_mime(content)
    senders = getaddresses([str(value) for value in message.get_all("From", [])])
    addresses = {address.lower() for _, address in senders if "@" in address}
    address = addresses.pop() if len(addresses) == 1 else ""
    server = _find_verifying_server(message, _domain(address))
    report = bounces.read_failure_report(message)
    if report is not None and (returned_id := _find_returned_id(message, content)):
        is_forged = not server and _FAILED_CHECK.search(str(message["Authentication-Results"]))
        is_gone = bounces.is_unknown_mailbox(report) and not is_forged
        gone = map(_decode_domain, bounces.ADDRESS.findall(report) if is_gone else [])
        return Bounce(returned_id, sorted(set(gone)), _find_possible_codes(message))
    message_id = body.read_header(message, "Message-ID")
    if not re.fullmatch(r"<[!-~]+>", message_id) or len(message_id) > MAX_MESSAGE_ID_CHARS:
        message_id = f"<{sha256(content).hexdigest()}@unnamed>"
    references = f"{message['References']} {message['In-Reply-To']}"
    subject = body.read_header(message, "Subject")[:MAX_SUBJECT_CHARS]
    text = body.read_text(message).strip()
    if len(text) > MAX_TEXT_CHARS:
        raise LimitExceededError
    calendars = [part for part in message.walk() if part.get_content_type() in _CALENDAR_TYPES]
    comment = next(filter(None, map(body.calendar_comment, calendars)), "")
    uid, version, status = next(filter(None, map(body.calendar_reply, calendars)), ("", 0, ""))
    if status and _is_generated(message):  # the rest is the calendar's own wording
        text = comment
    is_personal = bool(comment or status)
    is_auto_reply = _is_auto_reply(message) and not is_personal
    is_generated = report is not None or (_is_generated(message) and not is_personal)
    return IncomingEmail(
        _decode_domain(address),
        message_id,
        re.sub(r"^(?:\s*(?:re|ответ|fwd?)\s*:)+", "", subject, flags=re.IGNORECASE).strip(),
        text,
        [*dict.fromkeys(reversed(re.findall(_OUR_MESSAGE_ID, references)))],
        _read_files(message, except_types=_CALENDAR_TYPES if status else ()),
        is_automatic=is_auto_reply or is_generated,
        is_auto_reply=is_auto_reply,
        is_from_list="List-Id" in message or "Precedence" in message,
        is_verified=bool(server and authserv_id) and f".{server}".endswith(f".{authserv_id}"),
        possible_codes=_find_possible_codes(message),
        calendar_status=status,
        calendar_uid=uid,
        calendar_version=version,
    )


def _parse_mime(content: bytes) -> Message:
    """Apply the limits while the email is split, before any header is interpreted."""
    part_numbers = count(1)

    class LimitedMessage(Message):
        def attach(self, payload: Message | str) -> None:
            if next(part_numbers) > MAX_PARTS:
                raise LimitExceededError
            super().attach(payload)

        def set_raw(self, name: str, value: str) -> None:
            # Other headers are only shortened: long lists of recipients or references are normal.
            is_decisive = name.lower().startswith(("content-", "from", "authentication-"))
            if is_decisive and len(value) > MAX_HEADER_CHARS:
                raise LimitExceededError
            super().set_raw(name, value[:MAX_HEADER_CHARS])

    return message_from_bytes(content, LimitedMessage)


def _domain(address: str) -> str:
    return address.rpartition("@")[2]


def _decode_domain(address: str) -> str:
    """Convert a Punycode domain to Unicode, the form in which addresses are stored."""
    name, at, domain = address.rpartition("@")
    with suppress(UnicodeError):
        domain = domain.encode().decode("idna")
    return name + at + domain


def _find_verifying_server(message: Message, domain: str) -> str | None:
    """Return the server that reports a DMARC, DKIM or SPF pass for exactly this domain.

    Only the topmost header counts, without its quoted strings and comments: the sender can write
    the rest. Source: RFC 8601, 2.2 and 5; RFC 7489, 3.1.
    """
    header = " ".join(str(message.get("Authentication-Results", "")).lower().split())
    results = _QUOTED_STRING.sub('""', header)
    while _INNERMOST_COMMENT.search(results):
        results = _INNERMOST_COMMENT.sub("", results)
    if "dmarc=fail" in header or domain not in map(_domain, _PASSED_CHECK.findall(results)):
        return None
    return re.split(r"[ ;]", results)[0]


def _find_returned_id(message: Message, content: bytes) -> str | None:
    """Prefer a Message-ID header: the returned email may also refer to an earlier one."""
    text = "\n".join([content.decode("latin-1"), *map(body.decode_part, message.walk())])
    match = re.search(rf"(?i:message-id):\s*<?{_OUR_MESSAGE_ID}", text)
    match = match or re.search(_OUR_MESSAGE_ID, text)
    return match[1] if match else None


def _find_possible_codes(message: Message) -> tuple[str, ...]:
    """Return what may be sign-in codes, as written, from the subject and all text parts."""
    parts = (part for part in message.walk() if part.get_content_maintype() == "text")
    texts = [body.read_header(message, "Subject"), *map(body.decode_part, parts)]
    return tuple(dict.fromkeys(_SIGN_IN_CODE.findall(" | ".join(texts))))[:MAX_POSSIBLE_CODES]


def _file_name(part: Message) -> str:
    name = ""
    with suppress(HeaderParseError, LookupError, ValueError):
        name = re.sub(r"[\x00-\x1f/\\]", "", MailAttachment(part).filename)[-100:]
    return name or f"file{guess_extension(part.get_content_type()) or ''}"


def _read_files(message: Message, *, except_types: Sequence[str]) -> list[tuple[str, str]]:
    """Put inline images last, so that the logos of a signature cannot displace a document."""
    parts = sorted(message.walk(), key=lambda part: part.get_content_disposition() != "attachment")
    return [
        (_file_name(part), b64encode(content).decode())
        for part in parts
        if part.get_content_type() not in except_types
        and not body.is_text(part)
        and (content := body.read_bytes(part))
    ]


def _is_generated(message: Message) -> bool:
    precedence = body.read_header(message, "Precedence").lower()
    return (
        body.read_header(message, "Auto-Submitted").lower() not in {"", "no"}
        or (precedence in {"bulk", "junk", "auto_reply"} and "List-Id" not in message)
        or body.read_header(message, "Return-Path") == "<>"
        or bool(_AUTO_REPLY_SUBJECT.match(body.read_header(message, "Subject")))
    )


def _is_auto_reply(message: Message) -> bool:
    return (
        body.read_header(message, "Auto-Submitted").lower().startswith("auto-replied")
        or any(header in message for header in _AUTO_REPLY_HEADERS)
        or message.get_content_type() == "multipart/report"
    )
