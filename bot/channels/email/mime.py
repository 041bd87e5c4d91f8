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
    message["Message-ID"] = _full_message_id(email.message_id or make_msgid(domain=domain), domain)
    if email.is_auto_reply:
        message["Auto-Submitted"] = "auto-replied"
    else:
        message["Auto-Submitted"] = "auto-generated"
    if email.in_reply_to:
        for header in ("In-Reply-To", "References"):
            message.set_raw(header, _full_message_id(email.in_reply_to, domain))
    if email.unsubscribe_url:
        message.set_raw("List-Unsubscribe", f"<{email.unsubscribe_url}>")
        message["List-Unsubscribe-Post"] = "List-Unsubscribe=One-Click"
    message.set_content(email.text, cte="base64")
    if email.html:
        message.add_alternative(email.html, subtype="html", cte="base64")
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
