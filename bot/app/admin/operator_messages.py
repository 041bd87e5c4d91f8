"""Messages to OPERATOR_CONTACT, which need nothing but the settings."""

from __future__ import annotations

from bot.channels.email.rendering import OutgoingEmail
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import create_configured_client
from bot.channels.telegram.sender import NO_LINK_PREVIEW, TelegramSender
from bot.config.settings import Settings
from bot.lib.address import EMAIL, Address
from bot.runtime.clock import make_clock
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome

MAX_CHAT_CHARS = 4000


def is_reachable(settings: Settings, to: Address) -> bool:
    """Return whether the channel of an address is set up."""
    if to.channel == EMAIL:
        return settings.has_email
    return settings.has_bot_token


async def send_to_operator(settings: Settings, to: Address, subject: str, body: str) -> None:
    """Send a plain text once, on a connection of its own.

    Raises:
        DeliveryError: If that fails, or the address's channel is not set up.
    """
    if not is_reachable(settings, to):
        raise DeliveryError(SendFailure(SendOutcome.NOT_SENT, detail="no such channel"))
    if to.channel == EMAIL:
        await _send_email(settings, to, OutgoingEmail(subject, body))
    else:
        await _send_to_chat(settings, to, f"{subject}\n\n{body}"[:MAX_CHAT_CHARS])


async def _send_email(settings: Settings, to: Address, email: OutgoingEmail) -> None:
    url = settings.mail_url.get_secret_value()
    mailer = SmtpClient(url, settings.mail_from, now=make_clock(settings.test_clock_file))
    try:
        await mailer.send(to, email)
    finally:
        await mailer.close()


async def _send_to_chat(settings: Settings, to: Address, text: str) -> None:
    sender = TelegramSender(create_configured_client(settings))
    try:
        await sender.call_api(
            lambda client: client.send_message(
                int(to.value), text, link_preview_options=NO_LINK_PREVIEW
            )
        )
    finally:
        await sender.close()
