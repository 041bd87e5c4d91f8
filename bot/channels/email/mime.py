"""Builds MIME messages: headers, text and HTML bodies, and attachments."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterator
from datetime import datetime
from email.header import decode_header, make_header
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, make_msgid, parseaddr

from bot.channels.email.rendering import Attachment, OutgoingEmail

_MAX_ENCODED_WORD_BYTES = 39
_POLICY = SMTP.clone(refold_source="none")
"""The policy that leaves raw headers alone.

The default one would fold a long header, such as a URL or a message id, into encoded words.
"""


def build_mime_message(
    email: OutgoingEmail, *, sender: str, to: str, sent_at: datetime
) -> EmailMessage:
    """Build the MIME message, with threading, Auto-Submitted and unsubscribe headers.

    `sender` is a bare address or `Name <address>`; its domain completes our message ids.
    """
    name, mailbox = split_sender(sender)
    domain = mailbox.partition("@")[2]
    message = EmailMessage(policy=_POLICY)
    message.set_raw("Subject", encode_header(email.subject))
    message.set_raw("From", f"{encode_header(name)} <{mailbox}>".strip())
    message.set_raw("To", to)
    message["Date"] = format_datetime(sent_at)
    message_id = email.message_id or make_msgid(domain=domain)
    message.set_raw("Message-ID", _full_message_id(message_id, domain))
    if email.is_auto_reply:
        message["Auto-Submitted"] = "auto-replied"
    else:
        message["Auto-Submitted"] = "auto-generated"
    references = []
    if email.in_reply_to:
        parent_id = _full_message_id(email.in_reply_to, domain)
        message.set_raw("In-Reply-To", parent_id)
        references.append(parent_id)
    if email.message_id:
        # Some relays replace Message-ID. This copy of it comes back in bounces and in replies.
        references.append(_full_message_id(email.message_id, f"ref.{domain}"))
    if references:
        message.set_raw("References", "\r\n ".join(references))
    if email.unsubscribe_url:
        message.set_raw("List-Unsubscribe", f"<{_with_ascii_host(email.unsubscribe_url)}>")
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    message.set_content(email.text, cte="base64")
    if email.html:
        message.add_alternative(email.html, subtype="html", cte="base64")
    calendars = [file for file in email.attachments if file.media_type.startswith("text/calendar")]
    if len(calendars) == 1:  # an email can be only one meeting
        _add_meeting(message, calendars[0])
    for file in email.attachments:
        _attach(message, file)
    return message


def split_sender(sender: str) -> tuple[str, str]:
    """Return the (decoded display name, address) of a From header."""
    encoded_name, mailbox = parseaddr(sender)
    return str(make_header(decode_header(encoded_name))), mailbox


def encode_header(text: str) -> str:
    """Encode a header value as folded RFC 2047 words; simple ASCII is returned as is.

    The standard library's encoder loses spaces between long words.
    """
    if re.fullmatch(r"[\w -]*", text, re.ASCII):
        return text
    words = (b64encode(chunk.encode()).decode() for chunk in _split_for_encoding(text))
    return "\r\n ".join(f"=?utf-8?b?{word}?=" for word in words)


def _split_for_encoding(text: str) -> Iterator[str]:
    """Split between characters so that each encoded line stays within 76 columns."""
    chunk = ""
    for character in text:
        if len(f"{chunk}{character}".encode()) > _MAX_ENCODED_WORD_BYTES:
            yield chunk
            chunk = ""
        chunk += character
    yield chunk


def _full_message_id(message_id: str, domain: str) -> str:
    if message_id.startswith("<"):
        return message_id
    return f"<{message_id}@{domain}>"


def _with_ascii_host(url: str) -> str:
    """Convert the host to Punycode, since a URL in a header can be neither encoded nor Unicode."""
    return re.sub(r"(?<=://)[^/:]+", lambda host: host[0].encode("idna").decode(), url, count=1)


def _add_meeting(message: EmailMessage, calendar: Attachment) -> None:
    """Add the calendar as the last version of the body. Outlook takes no attachment for a meeting.

    Source: RFC 6047, 2.4 and 4.2; MS-STANOICAL, 2.2.174.
    """
    message.add_alternative(calendar.content, maintype="text", subtype="calendar")
    *_, part = message.iter_parts()
    part.replace_header("Content-Type", calendar.media_type)


def _attach(message: EmailMessage, file: Attachment) -> None:
    """Attach a file, repeating its name in Content-Type, where Outlook looks for it."""
    maintype, _, rest = file.media_type.partition("/")
    subtype, *params = rest.split(";")
    name = re.sub(r"[\r\n]|=\?", "_", file.name)  # an encoded word could hide a line break
    message.add_attachment(file.content, maintype=maintype, subtype=subtype, filename=name)
    *_, part = message.iter_attachments()
    name_param = f'name="{encode_header(name)}"'
    content_type = ";\r\n ".join([f"{maintype}/{subtype}", *map(str.strip, params), name_param])
    del part["Content-Type"]
    part.set_raw("Content-Type", content_type)
