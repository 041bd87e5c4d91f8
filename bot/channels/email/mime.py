"""A letter as it travels: its headers, its text in two forms, and its files."""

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
    """Return a letter with everything by which programs know what it is."""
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
    """Encode a text for a header (RFC 2047); the library loses spaces between long words."""
    if re.fullmatch(r"[\w -]*", text, re.ASCII):
        return text
    return "\r\n ".join(
        f"=?utf-8?b?{b64encode(piece.encode()).decode()}?=" for piece in _pieces(text)
    )


def _pieces(text: str) -> Iterator[str]:
    """Cut a text between characters so that each line stays within 76."""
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
    """Add a file; Outlook looks for its name beside its type."""
    main, _, more = file.kind.partition("/")
    sub, *about = more.split(";")
    made.add_attachment(file.content, maintype=main, subtype=sub, filename=file.name)
    *_, part = made.iter_attachments()
    named = f'name="{worded(file.name)}"'
    kind = ";\r\n ".join([f"{main}/{sub}", *(each.strip() for each in about), named])
    del part["Content-Type"]
    part.set_raw("Content-Type", kind)
