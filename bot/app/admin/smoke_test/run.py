"""Runs the smoke test. It changes nothing in the cluster's database."""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import Callable
from contextlib import AsyncExitStack
from dataclasses import replace
from string import ascii_lowercase

from bot.app.admin.checks import load_app_context, probe_email
from bot.app.admin.engine import select_unchecked_engine
from bot.app.admin.operator_messages import send_email_once
from bot.app.admin.smoke_test.findings import Finding, anonymise
from bot.app.admin.smoke_test.telegram_steps import TelegramTest
from bot.channels.email.frame import Frame
from bot.channels.email.imap import IMAP_ERRORS, ImapClient
from bot.channels.email.mime import split_sender
from bot.channels.email.rendering import Attachment, render_email
from bot.channels.telegram.client import create_configured_client
from bot.config.data_dir import DataDirLockedError
from bot.config.errors import FatalError
from bot.config.logs import Redactor, list_secret_values
from bot.config.settings import Settings
from bot.framework.screen import Heading, Text, screen
from bot.lib.address import EMAIL, Address
from bot.lib.vocabulary.alphabet import SAMPLE_WORD
from bot.runtime.delivery.channel import DeliveryError
from storage.database import ClusterOwnedError

MAIL_POLL_SECONDS = 2
MAIL_POLLS = 15
FILE_NAME = f"{SAMPLE_WORD} test.txt"
FILE_CONTENT = f"{SAMPLE_WORD}. Test.\n".encode() * 3000


async def run_smoke_test(
    settings: Settings, chat_id: int | None, *, prompt: Callable[[str], None], is_anonymous: bool
) -> list[Finding]:
    """Test Telegram, if there is a bot token, and write to MAIL_FROM, if email is set up.

    The words of a failed finding end with a remedy, and contain no secret.

    Args:
        settings: Those of the cluster.
        chat_id: The chat to write to, which is safe beside a running bot. With None the test also
            receives updates and sets the profile, and the bot cannot start meanwhile.
        prompt: Tells the operator what to do now.
        is_anonymous: Whether to hide ids, names and addresses too.

    Raises:
        FatalError: If there is no `chat_id`, and the bot is running.
    """
    findings = []
    names: list[str | None] = []
    if settings.has_bot_token:
        async with AsyncExitStack() as resources:
            if chat_id is None:
                _keep_bot_stopped(settings, resources)
            client = create_configured_client(settings)
            resources.push_async_callback(client.close_connections)
            test = TelegramTest(settings, chat_id, client, prompt)
            findings += await test.run()
            names = test.names
    if settings.has_email:
        problems = await probe_email(settings)
        for problem in problems:
            findings.append(Finding(problem.code, problem.describe(), is_well=False))
        if not problems:
            findings.append(await _send_and_find_email(settings))
    redact = Redactor(list_secret_values(settings))
    safe_findings = []
    for finding in findings:
        words = redact(finding.words)
        if is_anonymous:
            words = anonymise(words, names)
        safe_findings.append(replace(finding, words=words))
    return safe_findings


def _keep_bot_stopped(settings: Settings, resources: AsyncExitStack) -> None:
    """Take the bot's own lock: asking Telegram whether it runs would interrupt its poll."""
    try:
        resources.enter_context(select_unchecked_engine(settings).lock())
    except (DataDirLockedError, ClusterOwnedError):
        raise FatalError(
            "the bot is running: stop it for the whole test, or give your Telegram user id as "
            "CHAT_ID to test only sending"
        ) from None


async def _send_and_find_email(settings: Settings) -> Finding:
    """Write to the cluster's own address and, if there is a mailbox, wait for the email there."""
    name = "mail round trip"
    app = load_app_context(settings)
    _, address = split_sender(settings.mail_from)
    content = screen(Heading(Text("smoke-test-title")), Text("smoke-test-email"))
    mark = "".join(secrets.choice(ascii_lowercase) for _ in range(12))  # digits could form a code
    rendered = app.renderer.render_message(content, app.default_language)
    email = replace(
        render_email(rendered, Frame.of_cluster(app, app.default_language)),
        subject=f"Veche smoke test {mark}",
        attachments=(Attachment(FILE_NAME, FILE_CONTENT, "text/plain; charset=utf-8"),),
        is_auto_reply=True,
    )
    try:
        await send_email_once(settings, Address(EMAIL, address), email)
    except DeliveryError as error:
        problem = f"the server did not accept an email to {address} ({error.failure.detail})"
        remedy = "check that MAIL_FROM exists, and ask the mail provider why"
        return Finding(name, f"{problem}; {remedy}", is_well=False)
    if not settings.has_mailbox:
        return Finding(name, f"sent to {address}; without MAILBOX_URL, look for it there yourself")
    mailbox = ImapClient(settings.mailbox_url.get_secret_value())
    try:
        for _ in range(MAIL_POLLS):
            await asyncio.sleep(MAIL_POLL_SECONDS)
            if await mailbox.fetch_by_subject(email.subject):
                return Finding(name, f"an email to {address} arrived in the mailbox")
        problem = f"an email to {address} did not arrive in {MAIL_POLLS * MAIL_POLL_SECONDS} s"
    except IMAP_ERRORS as error:
        problem = f"the mailbox cannot be read ({type(error).__name__})"
    remedy = "check that MAILBOX_URL is the mailbox of MAIL_FROM, and look in its spam folder"
    return Finding(name, f"{problem}; {remedy}", is_well=False)
