"""Parses incoming emails in a child process, which imports this module for every email."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from email.errors import HeaderParseError
from email.message import Message
from email.utils import getaddresses
from functools import partial
from hashlib import sha256
from mimetypes import guess_extension

from imap_tools import MailAttachment

from bot.channels.email import body, bounces, calendar_replies, decoding
from bot.channels.email.large_files import LargeFiles
from bot.channels.email.mime_parts import get_placeholder, parse_mime
from bot.lib import credentials
from bot.lib.address import EMAIL, Address
from bot.lib.limited_process import LimitExceededError, run_limited
from bot.lib.vocabulary.email import AUTO_REPLY_SUBJECT, REPLY_PREFIX

MAX_EMAIL_BYTES = 30 * 1024 * 1024
"""The size limit of an email, which is enough for an attachment of 20 MB in base64."""

BASE_CPU_SECONDS = 3
"""The processor time for parsing an email, which gets one more second for each megabyte."""

MAX_MESSAGE_ID_CHARS = 300
MAX_SUBJECT_CHARS = 500
MAX_TEXT_CHARS = 1_000_000

_OUR_MESSAGE_ID = r"\b([0-9]{1,15}\.[0-9a-f]{20})@"
_CALENDAR_TYPES = ("text/calendar", "application/ics")
_AUTO_REPLY_HEADERS = ("X-Autoreply", "X-Autorespond", "X-Auto-Reply")
_AUTO_REPLY_SUBJECT = re.compile(AUTO_REPLY_SUBJECT, re.IGNORECASE)
_REPLY_PREFIXES = re.compile(rf"^(?:\s*{REPLY_PREFIX}\s*:)+", re.IGNORECASE)
_QUOTED_STRING = re.compile(r'"(?:\\.|[^"\\])*"|\\.')
_INNERMOST_COMMENT = re.compile(r"\([^()]*\)")
_FAILED_CHECK = re.compile(r"\b(?:dmarc|dkim|spf)=(?:hard)?fail", re.IGNORECASE)
_PASSED_CHECK = re.compile(
    r"; ?(?:dmarc=pass\b[^;]*? header\.from|dkim=pass\b[^;]*? header\.[di]"
    r"|spf=pass\b[^;]*? smtp\.mail(?:from)?)=([^\s;]+)"
)


@dataclass(frozen=True)
class IncomingEmail:
    """An email other than a bounce, reduced to plain values that can leave the child process."""

    address: str
    """The sender's address in lower case; "" unless there is exactly one."""
    message_id: str
    """The id in angle brackets; derived from the content if the header is missing or invalid."""
    subject: str
    """The subject without "Re:" and "Fwd:" prefixes."""
    text: str
    """The whole text, including quotations."""
    referenced_ids: Sequence[str] = ()
    """Local parts of the ids of our emails in the same thread, newest first."""
    attachments: Sequence[tuple[str, str]] = ()
    """Names and contents in base64, which is decoded only if the sender is known."""
    withheld_names: Sequence[str] = ()
    """The files that are left out, because they hold a sign-in code or a secret link."""
    attachment_codes: Sequence[Sequence[str]] = ()
    """For each of `attachments`, whatever in it may be a sign-in code or a link's token."""
    is_automatic: bool = False
    """Whether a program sent it, so that replying could start a loop."""
    is_auto_reply: bool = False
    """Whether it is an absence notice, read receipt or the like, which nobody needs to read."""
    is_from_list: bool = False
    is_verified: bool = False
    """Whether our own mail server confirms that it came from the sender's domain."""
    possible_codes: Sequence[str] = ()
    """Whatever in it may be a sign-in code."""
    failed_addresses: Sequence[str] | None = None
    """In a server's report or an automatic reply: who did not get our email. Otherwise None."""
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
    failed_addresses: Sequence[str] | None = field(default=None, compare=False)
    """Who did not get the email, for whatever reason; None if the report does not say."""


async def parse_in_subprocess(content: bytes, *, authserv_id: str) -> IncomingEmail | Bounce:
    """Run `parse_email` with limited resources; raise ProcessFailedError if it cannot finish."""
    if not 0 < len(content) <= MAX_EMAIL_BYTES:
        raise LimitExceededError(len(content))
    cpu_seconds = BASE_CPU_SECONDS + len(content) // 1024**2
    parse = partial(parse_email, authserv_id=authserv_id)
    fields = await run_limited(parse, content, cpu_seconds=cpu_seconds)
    if "text" not in fields:
        return Bounce(**fields)
    put_back = LargeFiles(content).put_back
    fields["attachments"] = [(name, put_back(data)) for name, data in fields["attachments"]]
    return IncomingEmail(**fields)


def parse_email(content: bytes, *, authserv_id: str = "") -> IncomingEmail | Bounce:
    """Parse an email; raise LimitExceededError for too many parts or an overlong header or text.

    A large attachment is returned as its placeholder; see `LargeFiles`.

    Args:
        content: The email as the mailbox stores it.
        authserv_id: The name of our receiving server, or a parent domain of it; "" trusts none.
    """
    message = parse_mime(content)
    address = _read_sender_address(message)
    server = _find_verifying_server(message, _domain(address))
    report = bounces.read_failure_report(message)
    failed_addresses = _list_failed_addresses(message, report)
    if report is not None and (returned_id := _find_returned_id(message, content)):
        gone_addresses = _list_gone_addresses(message, report, server)
        return Bounce(returned_id, gone_addresses, _find_possible_codes(message), failed_addresses)

    subject = decoding.read_header(message, "Subject")[:MAX_SUBJECT_CHARS]
    text = body.read_text(message).strip()
    if len(text) > MAX_TEXT_CHARS:
        raise LimitExceededError

    calendars = [part for part in message.walk() if part.get_content_type() in _CALENDAR_TYPES]
    comment = _find_calendar_comment(calendars)
    uid, version, status = _find_calendar_reply(calendars)
    if status and _is_generated(message):  # the rest is the calendar's own wording
        text = comment
    skipped_types = _CALENDAR_TYPES if status else ()

    # A calendar labels its emails as automatic, although a person has answered or commented.
    is_personal = bool(comment or status)
    is_auto_reply = _is_auto_reply(message) and not is_personal
    is_generated = report is not None or (_is_generated(message) and not is_personal)
    is_verified = bool(server and authserv_id) and f".{server}".endswith(f".{authserv_id}")

    attachments = []
    attachment_codes = []
    withheld_names = []
    possible_codes = list(_find_possible_codes(message))
    for part, file in _read_files(message, except_types=skipped_types):
        name = _file_name(part)
        file_text = credentials.read_file_for_search(file)
        codes = credentials.list_possible_codes(file_text)
        possible_codes += codes
        if credentials.quotes_our_email(file_text):
            withheld_names.append(name)
        else:
            attachments.append((name, get_placeholder(part) or b64encode(file).decode()))
            attachment_codes.append(codes + credentials.list_possible_tokens(file_text))

    return IncomingEmail(
        address=_decode_domain(address),
        message_id=_read_message_id(message, content),
        subject=_REPLY_PREFIXES.sub("", subject).strip(),
        text=text,
        referenced_ids=_list_referenced_ids(message),
        attachments=attachments,
        withheld_names=withheld_names,
        attachment_codes=attachment_codes,
        is_automatic=is_auto_reply or is_generated,
        is_auto_reply=is_auto_reply,
        is_from_list="List-Id" in message or "Precedence" in message,
        is_verified=is_verified,
        possible_codes=tuple(dict.fromkeys(possible_codes)),
        failed_addresses=failed_addresses,
        calendar_status=status,
        calendar_uid=uid,
        calendar_version=version,
    )


def _read_sender_address(message: Message) -> str:
    """Return the address in From, in lower case; "" unless there is exactly one."""
    senders = getaddresses([str(value) for value in message.get_all("From", [])])
    addresses = {address.lower() for _, address in senders if "@" in address}
    if len(addresses) != 1:
        return ""
    return addresses.pop()


def _list_gone_addresses(message: Message, report: str, verifying_server: str | None) -> list[str]:
    """Return the addresses in a bounce that reports a missing mailbox and does not look forged."""
    has_failed_check = _FAILED_CHECK.search(str(message["Authentication-Results"]))
    is_forged = has_failed_check and not verifying_server
    if is_forged:
        return []
    gone_addresses = set()
    for address, reason in bounces.read_failures(message, report).items():
        if bounces.is_unknown_mailbox(reason):
            gone_addresses.add(_decode_domain(address))
    return sorted(gone_addresses)


def _list_failed_addresses(message: Message, report: str | None) -> list[str] | None:
    """Return who did not get our email; None if a person wrote this, or a bounce names nobody."""
    if report is not None:
        failed = sorted(map(_decode_domain, bounces.read_failures(message, report)))
        if failed or bounces.list_forwarding_addresses(report):
            return failed
        return None
    if _is_auto_reply(message) or bounces.is_server_report(message):
        return []
    return None


def _read_message_id(message: Message, content: bytes) -> str:
    message_id = decoding.read_header(message, "Message-ID")
    if re.fullmatch(r"<[!-~]+>", message_id) and len(message_id) <= MAX_MESSAGE_ID_CHARS:
        return message_id
    return f"<{sha256(content).hexdigest()}@unnamed>"


def _list_referenced_ids(message: Message) -> list[str]:
    references = f"{message['References']} {message['In-Reply-To']}"
    newest_first = reversed(re.findall(_OUR_MESSAGE_ID, references))
    return list(dict.fromkeys(newest_first))


def _find_calendar_comment(calendars: Sequence[Message]) -> str:
    for calendar in calendars:
        if comment := calendar_replies.calendar_comment(calendar):
            return comment
    return ""


def _find_calendar_reply(calendars: Sequence[Message]) -> tuple[str, int, str]:
    """Return the UID, version and status of the first reply; empty values if there is none."""
    for calendar in calendars:
        if reply := calendar_replies.calendar_reply(calendar):
            return reply
    return "", 0, ""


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
    passed_domains = [_domain(identity) for identity in _PASSED_CHECK.findall(results)]
    if "dmarc=fail" in header or domain not in passed_domains:
        return None
    return re.split(r"[ ;]", results)[0]


def _find_returned_id(message: Message, content: bytes) -> str | None:
    """Return the local part of the id of our email that a bounce returns.

    The returned email may also refer to an earlier one. Its own id is in Message-ID or, if a relay
    has replaced that, is the reference whose domain begins with "ref.".
    """
    text = "\n".join([content.decode("latin-1"), *map(decoding.decode_part, message.walk())])
    match = re.search(rf"(?i:message-id):\s*<?{_OUR_MESSAGE_ID}", text)
    match = match or re.search(rf"{_OUR_MESSAGE_ID}ref\.", text)
    match = match or re.search(_OUR_MESSAGE_ID, text)
    return match[1] if match else None


def _find_possible_codes(message: Message) -> tuple[str, ...]:
    """Return what may be sign-in codes, as written, from the subject and all text parts."""
    parts = (part for part in message.walk() if part.get_content_maintype() == "text")
    texts = [decoding.read_header(message, "Subject"), *map(decoding.decode_part, parts)]
    return tuple(credentials.list_possible_codes(" | ".join(texts)))


def _file_name(part: Message) -> str:
    name = ""
    with suppress(HeaderParseError, LookupError, ValueError):
        name = re.sub(r"[\x00-\x1f/\\]", "", MailAttachment(part).filename)[-100:]
    return name or f"file{guess_extension(part.get_content_type()) or ''}"


def _read_files(message: Message, *, except_types: Sequence[str]) -> list[tuple[Message, bytes]]:
    """Return the part and the content of each file.

    Inline images come last, so that the logos of a signature cannot displace a document.
    """
    files = []
    for part in sorted(message.walk(), key=_is_inline):
        if part.get_content_type() in except_types or body.is_text(part):
            continue
        if content := decoding.read_bytes(part):
            files.append((part, content))
    return files


def _is_inline(part: Message) -> bool:
    return part.get_content_disposition() != "attachment"


def _is_generated(message: Message) -> bool:
    precedence = decoding.read_header(message, "Precedence").lower()
    return (
        decoding.read_header(message, "Auto-Submitted").lower() not in {"", "no"}
        or (precedence in {"bulk", "junk", "auto_reply"} and "List-Id" not in message)
        or decoding.read_header(message, "Return-Path") == "<>"
        or bool(_AUTO_REPLY_SUBJECT.match(decoding.read_header(message, "Subject")))
    )


def _is_auto_reply(message: Message) -> bool:
    return (
        decoding.read_header(message, "Auto-Submitted").lower().startswith("auto-replied")
        or any(header in message for header in _AUTO_REPLY_HEADERS)
        or message.get_content_type() == "multipart/report"
    )
