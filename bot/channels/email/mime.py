"""Builds MIME messages: headers, text and HTML bodies, and attachments."""

from __future__ import annotations

import re
from base64 import b64encode
from email.header import decode_header, make_header
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, make_msgid, parseaddr
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.channels.email.rendering import Enclosure, Letter

_OCTETS_OF_A_WORD = 39


def message(letter: Letter, *, sender: str, to: str, at: datetime) -> EmailMessage:
    """Build the MIME message, with threading, Auto-Submitted and unsubscribe headers.

    `sender` is a bare address or `Name <address>`; its domain completes our message ids.
    """
    written, mailbox = parseaddr(sender)
    name = str(make_header(decode_header(written)))
    domain = mailbox.partition("@")[2]
    made = EmailMessage(policy=SMTP)
    made.set_raw("Subject", worded(letter.subject))
    made.set_raw("From", f"{worded(name)} <{mailbox}>".strip())
    made["To"], made["Date"] = to, format_datetime(at)
    made["Message-ID"] = _named(letter.name, domain) if letter.name else make_msgid(domain=domain)
    made["Auto-Submitted"] = "auto-generated"
    if letter.follows:
        for header in ("In-Reply-To", "References"):
            made.set_raw(header, _named(letter.follows, domain))
    if letter.settings:
        made.set_raw("List-Unsubscribe", f"<{letter.settings}>")
    made.set_content(letter.text, cte="base64")
    if letter.page:
        made.add_alternative(letter.page, subtype="html", cte="base64")
    for file in letter.files:
        _enclose(made, file)
    return made


def worded(text: str) -> str:
    """Encode a header value as folded RFC 2047 words; simple ASCII is returned as is.

    The standard library's encoder loses spaces between long words.
    """
    if re.fullmatch(r"[\w -]*", text, re.ASCII):
        return text
    return "\r\n ".join(
        f"=?utf-8?b?{b64encode(piece.encode()).decode()}?=" for piece in _pieces(text)
    )


def _pieces(text: str) -> Iterator[str]:
    """Split between characters so that each encoded line stays within 76 columns."""
    piece = ""
    for character in text:
        if len(f"{piece}{character}".encode()) > _OCTETS_OF_A_WORD:
            yield piece
            piece = ""
        piece += character
    yield piece


def _named(name: str, domain: str) -> str:
    return name if name.startswith("<") else f"<{name}@{domain}>"


def _enclose(made: EmailMessage, file: Enclosure) -> None:
    """Attach a file, repeating its name in Content-Type, where Outlook looks for it."""
    main, _, more = file.kind.partition("/")
    sub, *about = more.split(";")
    made.add_attachment(file.content, maintype=main, subtype=sub, filename=file.name)
    *_, part = made.iter_attachments()
    named = f'name="{worded(file.name)}"'
    kind = ";\r\n ".join([f"{main}/{sub}", *(each.strip() for each in about), named])
    del part["Content-Type"]
    part.set_raw("Content-Type", kind)
