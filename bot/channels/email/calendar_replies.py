"""Reads a calendar's reply to an invitation: the attendee's status and comment."""

from __future__ import annotations

import re
from email.message import Message

from bot.channels.email.decoding import decode_bytes, read_bytes

_CALENDAR_COMMENT = re.compile(
    r'^COMMENT\b[^:\n]*:(.*)|RESPONSE-COMMENT=(?:"(.*?)"|([^;:]*))', re.MULTILINE
)
_CALENDAR_UID = re.compile(r"(?im)^UID:([!-~]{1,200})")
_CALENDAR_STATUS = re.compile(r'(?im)^ATTENDEE\b.*?;PARTSTAT="?(ACCEPTED|DECLINED|TENTATIVE)\b')


def calendar_comment(part: Message) -> str:
    """Return what an attendee wrote in a calendar part (RFC 5545, 3.8.1.4, or Google's form)."""
    text = "\n".join("".join(groups) for groups in _CALENDAR_COMMENT.findall(_unfold(part)))
    return re.sub(r"\\(.)", r"\1", text.replace("\\n", "\n")).strip()


def calendar_reply(part: Message) -> tuple[str, int, str] | None:
    """Return the event's UID and version and the attendee's status, if the part is a reply.

    The status is "accepted", "declined" or "tentative". Source: RFC 5546, 3.2.3.
    """
    content = _unfold(part)
    status_match = _CALENDAR_STATUS.search(content)
    is_reply = re.search(r"(?im)^METHOD:REPLY", content)
    if not (status_match and is_reply):
        return None
    uid_match = _CALENDAR_UID.search(content)
    uid = uid_match[1] if uid_match else ""
    version_match = re.search(r"(?im)^SEQUENCE:(\d{1,9})", content)
    version = int(version_match[1]) if version_match else 0
    return uid, version, status_match[1].lower()


def _unfold(part: Message) -> str:
    """Return a calendar's text with its continued lines joined (RFC 5545, 3.1)."""
    content = re.sub(rb"\r?\n[ \t]", b"", read_bytes(part))
    return decode_bytes(content, part.get_content_charset())
