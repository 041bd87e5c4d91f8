"""Recognises bounces, and tells a missing mailbox from other reasons for a rejection."""

from __future__ import annotations

import re
from email.message import Message
from itertools import takewhile

from bot.channels.email.body import decode_part, read_header

MAX_REPORT_CHARS = 20_000

ADDRESS = re.compile(r"[\w.+'-]{1,64}@[\w.-]{1,250}\w")
_MAIL_SERVER = re.compile(r"mailer.?daemon|mdaemon@|mail.delivery|<>|^$")
_REPLY_SUBJECT = re.compile(r"(?:re|ответ|fwd?) ?:")

_NO_SUCH_MAILBOX = re.compile(
    r"(?<![\d.])5\.1\.(?:1|2|3|6|10)\b(?!\.\d)"
    r"|\b(?:no such|unknown|invalid|not a (?:valid|known)) (?:local )?(?:user|mailbox|recipient)"
    r"|\b(?:user|mail ?box|recipient|rcpt|account|address)(?: is| was)? "
    r"(?:unknown|not found|not known|not listed|does not exist|doesn't exist)"
    r"|no mail ?box (?:here|found|available)|no account by that name"
    r"|user doesn't have a|(?:пользователь|ящик|адрес) не (?:найден|существует)"
)
_NO_SUCH_DOMAIN = re.compile(
    r"\bunroute?able (?:mail )?(?:address|domain)|\bnxdomain\b|\bnull ?mx\b"
    r"|\b(?:no such|unknown|invalid|non ?existent) (?:recipient |destination )?(?:host|domain)\b"
    r"|\b(?:host|domain)(?: name)?(?: \S+\.\S+)?(?: is| was)? "
    r"(?:unknown|not found|does not exist|doesn't exist)|домен не (?:найден|существует)"
)
_TEMPORARY_FAILURE = re.compile(r"(?<![\d.])4\.\d\.\d\b(?!\.\d)|try again|temporar")
_OTHER_REASON = re.compile(
    r"\bspam (?:message|detected)|as spam|b(?:lack|lock)list|quota|(?:box|is) full"
    r"|sender (?:address|verif|rejected|unknown)"
    r"|size (?:limit|exceed)|too (?:large|big)|\b(?:spf|dmarc) (?:check|fail|policy)|suspend"
    r"|account is disabled"
    r"|\b(?:helo|ehlo) command|client host|sender(?:'s)? domain|domain of sender"
    r"|(?<![\d.])5\.1\.[78]\b(?!\.\d)"
)
_BOUNCE_SUBJECT = re.compile(r"returned mail|undeliver(?:able|ed mail)|mail delivery fail")
_FAILURE = re.compile(
    r"undeliver|fail(?:ed|ure)|rejected|(?:not|n't) (?:be )?deliver|не доставлено"
)
_DELAY = re.compile(
    r"\A.*(?:warning|delay)|warning (?:message )?only|only a (?:temporary failure|warning)"
    r"|not yet been delivered|has been delayed|will (?:be retried|retry|keep trying|continue)"
    r"|доставка (?:\w+ )?(?:задерж|отложена)|(?:пока|ещ[её]) не (?:было )?доставлено"
    r"|попытки (?:доставки )?(?:будут )?продолж"
)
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
    lines = [read_header(message, name) for name in ("Subject", "X-Failed-Recipients")]
    for part in takewhile(lambda part: "rfc822" not in part.get_content_type(), message.walk()):
        if part is not message:  # delivery status fields are parsed as headers
            lines += [f"{name}: {value}" for name, value in part.items()]
        if part.get_content_maintype() in {"text", "message", "multipart"}:
            lines.append(decode_part(part))
    report = _RETURNED_HEADERS.split("\n".join(lines)[:MAX_REPORT_CHARS].lower())[0]
    sender = read_header(message, "From").lower()
    is_from_server = (
        "X-Failed-Recipients" in message
        or "delivery-status" in read_header(message, "Content-Type")
        or _MAIL_SERVER.search(sender)
        or (re.search(r"post.?master", sender) and not _REPLY_SUBJECT.match(report))
        or _BOUNCE_SUBJECT.match(report)
        or (
            read_header(message, "Return-Path") in {"<>", "<MAILER-DAEMON>"}
            and _FAILURE.search(report)
        )
    )
    actions = re.findall(r"^action: *(\w+)", report, re.MULTILINE)
    has_failed = {*actions} - _HARMLESS_ACTIONS if actions else not _DELAY.search(report)
    return report if is_from_server and has_failed else None
