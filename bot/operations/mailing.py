"""Whether letters can go out, and whether the answers to them can be read."""

from __future__ import annotations

import ssl
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from bot.channels.email.mailbox import FAILURES, Mailbox
from bot.channels.email.post_office import PostOffice
from bot.config.doctor import Finding
from bot.core.channel import NotDelivered

if TYPE_CHECKING:
    from bot.config.settings import Settings


async def try_mail(settings: Settings) -> list[Finding]:
    """Log in to the mail server and to the mailbox, and change nothing there."""
    found = [await _server(settings)] if settings.has_letters else []
    return [*found, await _mailbox(settings)] if settings.has_mailbox else found


async def _server(settings: Settings) -> Finding:
    url = settings.mail_url.get_secret_value()
    try:
        await PostOffice(url, settings.mail_from, now=lambda: datetime.now(UTC)).try_out()
    except NotDelivered as trouble:
        why = trouble.failure.why or f"does not answer: {trouble.failure.detail}"
        return Finding("mail", f"MAIL_URL: {why}", is_well=False)
    return Finding("mail", f"the server takes e-mail from {settings.mail_from}")


async def _mailbox(settings: Settings) -> Finding:
    try:
        unread = await Mailbox(settings.mailbox_url.get_secret_value()).try_out()
    except ssl.SSLCertVerificationError as error:
        words = f"MAILBOX_URL: the certificate is not trusted ({error.verify_message})"
        return Finding("mailbox", words, is_well=False)
    except FAILURES as trouble:
        words = f"MAILBOX_URL: no way in ({type(trouble).__name__}): check host, name and password"
        return Finding("mailbox", words, is_well=False)
    return Finding("mailbox", f"opens; {unread} unread")
