"""Recognises bounces, and tells a missing mailbox from other reasons for a rejection."""

from __future__ import annotations

import re
from collections.abc import Collection
from email.message import Message

from bot.channels.email.decoding import decode_part, read_header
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
_RETURNED_HEADERS = re.compile(
    rf"^(?:received|return-path|dkim-signature):|^-+ ?(?:{vocabulary.RETURNED_EMAIL})", re.MULTILINE
)
_FORWARDING_ADDRESS = re.compile(rf"(?:{vocabulary.FORWARDED_FROM})\W{{1,20}}{ADDRESS.pattern}")
_OTHER_ADDRESS_LINE = re.compile(
    r"^(?:from|sender|reply-to|cc|message-id|references|in-reply-to|content-id|x-[\w-]*sender"
    r"|(?:x-)?original-[\w-]+|delivered-to):.*",
    re.MULTILINE,
)
_HELP_ADDRESS = re.compile(rf"\b(?:{vocabulary.ASK_FOR_HELP})[^\w.+-]{{1,5}}{ADDRESS.pattern}")
_SERVICE_ADDRESS = re.compile(r"postmaster@|mailer-daemon@|abuse@")
_FINAL_RECIPIENT = re.compile(r"^final-recipient:.*", re.MULTILINE)
_ACTUAL_RECIPIENT = re.compile(r"^x-actual-recipient:.*", re.MULTILINE)
_EXPANDED_ADDRESS = re.compile(rf"(?:generated|expanded)\s+from\W{{1,20}}({ADDRESS.pattern})")
_DIAGNOSTIC_CODE = re.compile(r"^diagnostic-code:.*(?:\n[ \t].*)*", re.MULTILINE)
_SMTP_FAILURE = re.compile(r"\b5[0-9]{2}\b|\b5\.[0-9]\.[0-9]")
_ACTION = re.compile(r"^action: *(\w+)", re.MULTILINE)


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


def is_server_report(message: Message) -> bool:
    """Return whether a mail server wrote this about a delivery: failed, delayed or done."""
    return _is_from_mail_server(message, _read_report_text(message))


def read_failures(message: Message, report: str) -> dict[str, str]:
    """Return each address to which delivery failed, with what the report says about it.

    An address that only passed the email on, such as a forward, an alias or a list, has not failed.

    Args:
        report: The result of `read_failure_report`.
    """
    own_addresses = ADDRESS.findall(read_header(message, "To").lower())
    entries = _split_recipient_entries(report)
    if not entries:
        return _read_failures_in_words(report, own_addresses)
    failures = {}
    for entry in entries:
        action = _ACTION.search(entry)
        if action and action[1] in _HARMLESS_ACTIONS:
            continue
        if address := _find_failed_address(entry, report, own_addresses):
            failures[address] = report if len(entries) == 1 else entry
    return failures


def list_forwarding_addresses(report: str) -> list[str]:
    """Return the addresses that passed the email on, as Exim, Postfix and Sendmail name them."""
    return _EXPANDED_ADDRESS.findall(report)


def _find_failed_address(entry: str, report: str, own_addresses: Collection[str]) -> str | None:
    """Return the address that one recipient's fields are about; None if the server hides it.

    Exim and Sendmail call a forwarding address final, and name the one that failed elsewhere.
    """
    final = ADDRESS.findall("".join(_FINAL_RECIPIENT.findall(entry)))
    actual = ADDRESS.findall("".join(_ACTUAL_RECIPIENT.findall(entry)))
    if final and actual and _is_same_user(final[0], actual[0]):
        actual = []
    diagnosis = "".join(_DIAGNOSTIC_CODE.findall(entry))
    named = _list_addresses(diagnosis, own_addresses)
    forwarding = list_forwarding_addresses(report)
    for address in [*actual, *reversed(named), *final]:
        if address not in forwarding:
            return str(address)
    return None


def _is_same_user(address: str, on_host: str) -> bool:
    """Return whether the second address only adds a server's name: vera@mx.example.org."""
    user, _, domain = address.partition("@")
    return on_host.startswith(f"{user}@") and on_host.endswith(f".{domain}")


def _split_recipient_entries(report: str) -> list[str]:
    """Return the groups of fields that describe one recipient each (RFC 3464, 2.3)."""
    entries = []
    for paragraph in re.split(r"\n[ \t]*\n", report):
        if not _FINAL_RECIPIENT.search(paragraph):
            continue
        first, *others = re.split(r"\n(?=final-recipient:)", paragraph)
        if not _FINAL_RECIPIENT.search(first):  # these fields precede the first recipient's name
            first += "\n" + others.pop(0)
        entries += [first, *others]
    return entries


def _read_failures_in_words(report: str, own_addresses: Collection[str]) -> dict[str, str]:
    """Read a report without the standard fields. A line is about the last address named so far."""
    text = _OTHER_ADDRESS_LINE.sub("", report)
    not_failed = [*own_addresses]
    for forward in _FORWARDING_ADDRESS.findall(text):
        not_failed += ADDRESS.findall(forward)
    failures: dict[str, str] = {}
    current = None
    for line in text.splitlines():
        if addresses := _list_addresses(line, not_failed):
            current = addresses[-1]
        if current:
            failures[current] = f"{failures.get(current, '')}\n{line}"
    if len(failures) == 1:
        return dict.fromkeys(failures, report)
    explained = {}
    for address, reason in failures.items():
        if _SMTP_FAILURE.search(reason) or is_unknown_mailbox(reason):
            explained[address] = reason
    return explained


def _list_addresses(text: str, excluded: Collection[str]) -> list[str]:
    """Return the possible recipients in the first sentence that names any. The rest is advice."""
    text = _HELP_ADDRESS.sub("", _FORWARDING_ADDRESS.sub("", text))
    addresses = []
    for sentence in re.split(r"[.!]\s", text):
        for address in ADDRESS.findall(sentence):
            is_message_id = re.match(r"[0-9]+\.[0-9a-f]{20}@", address)
            if not (address in excluded or _SERVICE_ADDRESS.match(address) or is_message_id):
                addresses.append(address.strip("'"))
        if addresses:
            break
    return addresses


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
    actions = _ACTION.findall(report)
    if actions:
        return any(action not in _HARMLESS_ACTIONS for action in actions)
    return not _DELAY.search(report)
