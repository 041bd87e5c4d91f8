"""Messages to OPERATOR_CONTACT, which need nothing but the settings."""

from __future__ import annotations

from dataclasses import replace
from html import escape
from zoneinfo import ZoneInfo

from bot.channels.email.frame import Frame
from bot.channels.email.rendering import OutgoingEmail, render_email
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import create_configured_client
from bot.channels.telegram.sender import NO_LINK_PREVIEW, TelegramSender
from bot.config.settings import Settings
from bot.framework.i18n import Language, Translator, escape_user_text, restore_links
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.lib.address import EMAIL, Address
from bot.runtime.clock import make_clock
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome

MAX_CHAT_CHARS = 4000


def is_reachable(settings: Settings, to: Address) -> bool:
    """Return whether the channel of an address is set up."""
    if to.channel == EMAIL:
        return settings.has_email
    return settings.has_bot_token


async def send_to_operator(
    settings: Settings, to: Address, subject: str, body: str, *, cluster: str, language: Language
) -> None:
    """Send a plain text once, on a connection of its own. `cluster` is an email's letterhead.

    Raises:
        DeliveryError: If that fails, or the address's channel is not set up.
    """
    if not is_reachable(settings, to):
        raise DeliveryError(SendFailure(SendOutcome.NOT_SENT, detail="no such channel"))
    if to.channel == EMAIL:
        await send_email_once(settings, to, _build_email(subject, body, cluster, language))
    else:
        await _send_to_chat(settings, to, f"{subject}\n\n{body}"[:MAX_CHAT_CHARS])


def _build_email(subject: str, body: str, cluster: str, language: Language) -> OutgoingEmail:
    frame = Frame(Translator(ZoneInfo("UTC")), language, cluster, is_signed=False)
    # Escaped as user input, so that a path such as /start is not taken for a chat command.
    text = RenderedBlock("text", escape_user_text(body))
    message = RenderedScreen("", blocks=(RenderedBlock("heading", escape(subject)), text))
    email = render_email(message, frame)
    return replace(
        email, subject=subject, text=restore_links(email.text), html=restore_links(email.html)
    )


async def send_email_once(settings: Settings, to: Address, email: OutgoingEmail) -> None:
    """Send an email on a connection of its own, unless a daily limit forbids any attempt.

    Raises:
        DeliveryError: If it was not sent.
    """
    mailer = SmtpClient.from_settings(settings, make_clock(settings.test_clock_file))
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
