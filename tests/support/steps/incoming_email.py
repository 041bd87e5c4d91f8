"""Steps that bring email to the bot, and builders of bounces, forgeries and attachments."""

from __future__ import annotations

from email import message_from_string, policy
from email.message import EmailMessage

from bot.app.composition import build_mailbox_poller
from tests.support.imap_server import ImapInbox
from tests.support.steps.emails import ANNA_EMAIL, EmailWorld
from tests.support.users import ORGANISER

PDF = b"%PDF-1.7 power"
BOUNCE_TEMPLATE = """\
From: MAILER-DAEMON@mail.example.org
To: cluster@example.org
Subject: Undelivered Mail Returned to Sender
Content-Type: multipart/report; report-type=delivery-status; boundary="b"
MIME-Version: 1.0

--b
Content-Type: text/plain

I could not deliver your letter.
--b
Content-Type: message/delivery-status

Reporting-MTA: dns; mail.example.org

Final-Recipient: rfc822; {to}
Action: {action}
Status: {status}

--b
Content-Type: text/rfc822-headers

Subject: something
Message-ID: {name}

--b--
"""


async def poll_inbox(world: EmailWorld) -> None:
    poller = build_mailbox_poller(world.app, world.clock.now)
    assert poller
    await poller.poll_once()
    await world.settle()


async def deliver(world: EmailWorld, inbox: ImapInbox, email: EmailMessage) -> None:
    """Put an email in the inbox and let the bot read it."""
    await inbox.deliver(email)
    await poll_inbox(world)


def received_files(world: EmailWorld) -> list[bytes]:
    documents = [m["document"] for m in world.messages(ORGANISER) if m.get("document")]
    return [world.telegram.find_file(document["file_id"]).content for document in documents]


def with_file(email: EmailMessage, content: bytes) -> EmailMessage:
    email.add_attachment(content, maintype="application", subtype="pdf", filename="Скан.pdf")
    return email


def forge(email: EmailMessage) -> EmailMessage:
    results = "mx.cluster.example; spf=fail; dkim=none; dmarc=none"
    email.replace_header("Authentication-Results", results)
    return email


def make_bounce(
    email: EmailMessage, *, action: str = "failed", status: str = "5.1.1"
) -> EmailMessage:
    fields = {"to": ANNA_EMAIL, "action": action, "status": status, "name": email["Message-ID"]}
    return message_from_string(BOUNCE_TEMPLATE.format(**fields), policy=policy.default)
