"""A bounce closes only the address that failed, and none that passed the email on."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bot.channels.email.mime import build_mime_message
from bot.channels.email.parser import Bounce, parse_email
from bot.channels.email.rendering import OutgoingEmail

VERA = "vera@lad.example"
GONE = "gone@lad.example"
HEADERS = "From: MAILER-DAEMON@lad.example\nTo: cluster@example.org\nSubject: Undeliverable\n"
RETURNED = f"From: cluster@example.org\nTo: {VERA}\nMessage-ID: <7.{'a' * 20}@example.org>\n"


def entry(final: str, status: str, *, action: str = "failed", diagnosis: str = "") -> str:
    fields = f"Original-Recipient: rfc822;{VERA}\nFinal-Recipient: rfc822; {final}\n"
    fields += f"Action: {action}\nStatus: {status}\n"
    if diagnosis:
        fields += f"Diagnostic-Code: smtp; {diagnosis}\n"
    return fields


def list_gone(source: str) -> list[str]:
    bounce = parse_email(source.encode())
    assert isinstance(bounce, Bounce)
    return list(bounce.gone_addresses)


@pytest.mark.parametrize(
    ("entries", "gone"),
    [
        ([entry(GONE, "5.1.1")], [GONE]),
        ([entry(VERA, "5.1.1")], [VERA]),
        ([entry(VERA, "5.1.1", diagnosis=f"550 <{GONE}>:\n user unknown")], [GONE]),
        ([entry(VERA, "5.1.1", diagnosis="550 no such user, ask help@provider.example")], [VERA]),
        ([entry(VERA, "5.0.0", diagnosis=f"550 <{VERA}> user unknown")], [VERA]),
        ([entry(VERA, "2.0.0", action="delivered"), entry(GONE, "5.1.1")], [GONE]),
        ([entry(GONE, "5.1.1"), entry(VERA, "4.4.1", action="delayed")], [GONE]),
        ([entry(GONE, "5.1.1"), entry(VERA, "5.2.2", diagnosis="mailbox is full")], [GONE]),
        ([entry(GONE, "5.7.1", diagnosis="spam message"), entry(VERA, "5.1.1")], [VERA]),
        ([entry(GONE, "5.1.1"), entry("left@lad.example", "5.1.1")], [GONE, "left@lad.example"]),
    ],
)
def test_standard_report(entries: list[str], gone: list[str]) -> None:
    status = "\n".join(["Reporting-MTA: dns; lad.example\n", *entries])
    source = (
        f"{HEADERS}Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n"
        f"--b\n\nYour message to {VERA} could not be delivered.\n"
        f"--b\nContent-Type: message/delivery-status\n\n{status}\n"
        f"--b\nContent-Type: text/rfc822-headers\n\n{RETURNED}\n--b--\n"
    )
    assert list_gone(source) == gone


@pytest.mark.parametrize(
    ("text", "gone"),
    [
        (f"  {GONE}\n    (generated from {VERA})\n    550 5.1.1 User unknown", [GONE]),
        (f"  {GONE}\n    (ultimately generated from {VERA})\n    Unrouteable address", [GONE]),
        (f"<{GONE}> (expanded from\n    <{VERA}>): unknown user", [GONE]),
        (f"<{GONE}>:\nSorry, no mailbox here by that name. (#5.1.1)", [GONE]),
        (f"Your message to {VERA} was not delivered to {GONE}: user unknown", [GONE]),
        (f"Your message to {VERA} failed.\n\n{GONE}\n550 no such user", [GONE]),
        (f"{GONE}: 550 user unknown\n{VERA}: 552 mailbox is full", [GONE]),
        (f"{GONE}: 550 user unknown\n{VERA}: delivered", [GONE]),
        (f"Ящик не найден: {GONE} (переслано с адреса {VERA})", [GONE]),
        (f"550 5.1.1 <{GONE}> user unknown\n\nSubject: Meeting\nTo: {VERA}", [GONE]),
        (f"{VERA}: user unknown. Write to postmaster@lad.example", [VERA]),
        (f"{VERA}\n550 user unknown\nFor help, write to support@provider.example", [VERA]),
        (f"No such user. Your message from cluster@example.org to\n{VERA}\nfailed.", [VERA]),
    ],
)
def test_report_in_words(text: str, gone: list[str]) -> None:
    rule = "--- Below this line is a copy of the message."
    assert list_gone(f"{HEADERS}\n{text}\n\n{rule}\n\n{RETURNED}") == gone


@pytest.mark.parametrize(
    ("words", "diagnosis", "actual", "gone"),
    [
        (f"{GONE}\n (expanded from: <{VERA}>)", "550 User unknown", GONE, [GONE]),
        ("", "550 User unknown", GONE, [GONE]),
        ("", "550 User unknown", "vera@mx.lad.example", [VERA]),
        (f"{GONE}\n (generated from {VERA})", "550 User unknown", "", []),
        (f"an undisclosed address\n (ultimately generated from {VERA})", "", "", []),
        ("", f"550 <{VERA}> User unknown. Questions: support@lad.example", "", [VERA]),
        ("", f"550 <{VERA}> User unknown. Our desk is it@lad.example", "", [VERA]),
        ("", "550 User unknown, support: it@lad.example", "", [VERA]),
    ],
)
def test_final_recipient_is_gone_unless_it_only_forwards(
    words: str, diagnosis: str, actual: str, gone: list[str]
) -> None:
    fields = entry(VERA, "5.1.1", diagnosis=diagnosis)
    if actual:
        fields += f"X-Actual-Recipient: rfc822; {actual}\n"
    source = (
        f"{HEADERS}Content-Type: multipart/report; report-type=delivery-status; boundary=b\n\n"
        f"--b\n\n{words}\n"
        f"--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; mx\n\n{fields}\n"
        f"--b\nContent-Type: text/rfc822-headers\n\n{RETURNED}\n--b--\n"
    )
    assert list_gone(source) == gone


def test_an_email_in_a_thread_is_recognised_after_a_relay_has_replaced_its_id() -> None:
    earlier_id = f"6.{'b' * 20}"
    own_id = f"7.{'a' * 20}"
    email = OutgoingEmail("Meeting", "Moved", message_id=own_id, in_reply_to=earlier_id)
    sent_at = datetime(2026, 3, 2, tzinfo=UTC)
    sent = build_mime_message(email, sender="cluster@example.org", to=VERA, sent_at=sent_at)
    sent.replace_header("Message-ID", "<0100018f@relay.example>")

    report = f"{HEADERS}\n{VERA}: 550 5.1.1 user unknown\n\nReceived: by relay.example\n"
    bounce = parse_email(report.encode() + bytes(sent))
    assert bounce == Bounce(own_id, [VERA])

    reply = f"From: {VERA}\nReferences: {sent['References']} {sent['Message-ID']}\n\nYes"
    assert parse_email(reply.encode()).referenced_ids == [own_id, earlier_id]
