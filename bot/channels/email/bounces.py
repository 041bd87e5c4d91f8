"""Recognises bounces, and tells a missing mailbox from other reasons for a rejection."""

from __future__ import annotations

import re
from email.message import Message

from bot.channels.email.body import decode_part, read_header
from bot.lib.vocabulary import email as vocabulary

MAX_REPORT_CHARS = 20_000

ADDRESS = re.compile(r"[\w.+'-]{1,64}@[\w.-]{1,250}\w")
_MAIL_SERVER = re.compile(r"mailer.?daemon|mdaemon@|mail.delivery|<>|^$")
_REPLY_SUBJECT = re.compile(rf"{vocabulary.REPLY_PREFIX} ?:")

_NO_SUCH_MAILBOX = re.compile(vocabulary.NO_SUCH_MAILBOX)
_NO_SUCH_DOMAIN = re.compile(vocabulary.NO_SUCH_DOMAIN)
_TEMPORARY_FAILURE = re.compile(vocabulary.TEMPORARY_FAILURE)
_OTHER_REASON = re.compile(vocabulary.OTHER_REJECTION)
_BOUNCE_SUBJECT = re.compile(vocabulary.BOUNCE_SUBJECT)
_FAILURE = re.compile(vocabulary.DELIVERY_FAILURE)
_DELAY = re.compile(vocabulary.DELIVERY_DELAY)
_HARMLESS_ACTIONS = frozenset({"delayed", "delivered", "deliverable", "relayed", "expanded"})
_RETURNED_HEADERS = re.compile(r"^(?:received|return-path|dkim-signature):", re.MULTILINE)


def is_unknown_mailbox(diagnosis: str) -> bool:
    """Return whether an SMTP reply or a bounce says that the mailbox or its domain does not exist.

    Source: RFC 3463, 3.2, and the wording of servers that give no such status or a wrong one.
    """
    words = " ".join(re.findall(r"[\w.']+", ADDRESS.sub("", diagnosis.lower())))
    if "5.1.10" in words.split():  # Microsoft 365 appends advice that names other reasons
        return True
    is_domain_gone = _NO_SUCH_DOMAIN.search(words) and not _TEMPORARY_FAILURE.search(words)
    is_gone = _NO_SUCH_MAILBOX.search(words) or is_domain_gone
    return bool(is_gone) and not _OTHER_REASON.search(words)


def read_failure_report(message: Message) -> str | None:
    """Return a bounce's own text in lower case, without the email that it returns.

    Returns None for any other email, including delay warnings, read receipts and absence notices.
    The fields of RFC 3464 decide where they are present.
    """
    report = _read_report_text(message)
    if _is_from_mail_server(message, report) and _reports_failure(report):
        return report
    return None


def _read_report_text(message: Message) -> str:
    """Return the subject and all that precedes the returned email, in lower case."""
    lines = [read_header(message, "Subject"), read_header(message, "X-Failed-Recipients")]
    for part in message.walk():
        if "rfc822" in part.get_content_type():
            break
        if part is not message:  # delivery status fields are parsed as headers
            lines += [f"{name}: {value}" for name, value in part.items()]
        if part.get_content_maintype() in {"text", "message", "multipart"}:
            lines.append(decode_part(part))
    text = "\n".join(lines)[:MAX_REPORT_CHARS].lower()
    return _RETURNED_HEADERS.split(text)[0]  # some servers paste the email into their text


def _is_from_mail_server(message: Message, report: str) -> bool:
    sender = read_header(message, "From").lower()
    if "X-Failed-Recipients" in message or "delivery-status" in read_header(
        message, "Content-Type"
    ):
        return True
    if _MAIL_SERVER.search(sender) or _BOUNCE_SUBJECT.match(report):
        return True
    if re.search(r"post.?master", sender) and not _REPLY_SUBJECT.match(report):
        return True  # with "Re:", the postmaster is a person who answers us
    has_no_return_path = read_header(message, "Return-Path") in {"<>", "<MAILER-DAEMON>"}
    return has_no_return_path and bool(_FAILURE.search(report))


def _reports_failure(report: str) -> bool:
    actions = re.findall(r"^action: *(\w+)", report, re.MULTILINE)
    if actions:
        return any(action not in _HARMLESS_ACTIONS for action in actions)
    return not _DELAY.search(report)
