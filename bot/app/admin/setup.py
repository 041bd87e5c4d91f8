"""What `init` does with the operator's answers: tries them, and creates the database.

Each `try_…` function returns what it has seen, in English, or raises CheckFailedError.
"""

from __future__ import annotations

import asyncio
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import aiohttp

from bot.app.admin import startup
from bot.app.admin.checks import probe_email, read_database
from bot.app.admin.engine import select_engine
from bot.app.admin.operator_messages import is_reachable, send_to_operator
from bot.app.admin.organiser_link import describe_use
from bot.app.registry import build_app_context
from bot.channels.telegram.client import create_configured_client
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import get_updates
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.config.validators import host_name
from bot.features.people.staff import links
from bot.framework.request import Context
from bot.lib.address import TELEGRAM, Address
from bot.lib.http_client import send_request
from bot.runtime.clock import make_clock
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from storage.store import Store

HTTPS_TIMEOUT_SECONDS = 5


class CheckFailedError(FatalError):
    """A valid setting does not work. The message says why, and what to do."""


class TelegramUnreachableError(CheckFailedError):
    """Telegram did not answer, so a proxy may help."""


async def find_bot_link(settings: Settings) -> str:
    """Ask Telegram for the bot's https://t.me/… address; raise CheckFailedError on failure."""
    async with _telegram(settings) as sender:
        me = await sender.call_api(lambda client: client.get_me())
    return f"https://t.me/{me.username}"


async def try_token(settings: Settings) -> str:
    return f"The bot is {await find_bot_link(settings)}"


async def list_waiting_people(settings: Settings) -> dict[int, str]:
    """Return {user id: name} of those whose messages wait for the bot, which must not be running.

    The messages stay with Telegram. Raises CheckFailedError on failure.
    """
    async with _telegram(settings) as sender:
        updates = await get_updates(sender, None, 0)
    names = {}
    for update in updates:
        if user := update.effective_user:
            names[user.id] = user.full_name
    return names


async def try_public_url(settings: Settings) -> str:
    """Look up the host of PUBLIC_URL, and see whether a web server answers there.

    Only a name that is not in the DNS fails the check, since the reverse proxy may be started
    later, together with the bot.
    """
    host = host_name(settings.public_url)
    try:
        records = await asyncio.get_running_loop().getaddrinfo(host, None)
    except socket.gaierror:
        raise CheckFailedError(
            f"PUBLIC_URL: {host} is not in the DNS; check the spelling, or add an A record that "
            "points to this server"
        ) from None
    addresses = ", ".join(sorted({str(address[0]) for *_, address in records}))
    try:
        await send_request("HEAD", settings.public_url, HTTPS_TIMEOUT_SECONDS)
    except (aiohttp.ClientError, OSError):
        state = "It does not answer yet: that takes the reverse proxy, and open ports 80 and 443."
    else:
        state = "A web server answers there."
    return f"{host} points to {addresses}, which must be this server. {state}"


async def try_mail_servers(settings: Settings) -> str:
    if problems := await probe_email(settings):
        raise CheckFailedError(" ".join(problem.describe() for problem in problems))
    protocol = "IMAP" if settings.has_mailbox else "SMTP"
    return f"The {protocol} server accepts the bot."


async def try_contact(settings: Settings) -> str:
    """Send a test message to each address in OPERATOR_CONTACT."""
    app = build_app_context(settings)
    translate = app.renderer.translator.for_language(app.default_language)
    subject = translate("contact-test-title")
    body = translate("contact-test-text")
    for to in settings.operator_contact:
        if not is_reachable(settings, to):
            sender = "bot" if to.channel == TELEGRAM else "mail server"
            raise CheckFailedError(f"OPERATOR_CONTACT: there is no {sender} to write to {to.value}")
        try:
            await send_to_operator(
                settings, to, subject, body, cluster=app.cluster_name, language=app.default_language
            )
        except DeliveryError as error:
            raise await _explain_unsent(settings, to, error.failure) from None
    return "A test message was sent: see that it has arrived."


async def _explain_unsent(
    settings: Settings, to: Address, failure: SendFailure
) -> CheckFailedError:
    if to.channel != TELEGRAM:
        suspects = "the address"
        if not failure.is_recipient_refused:
            suspects = (
                "the user in MAIL_URL, that it may send as MAIL_FROM, and the provider's limits"
            )
        return CheckFailedError(
            f"OPERATOR_CONTACT: the mail server did not accept an email to {to.value} "
            f"({failure.detail}); check {suspects}"
        )
    if failure.outcome is not SendOutcome.RECIPIENT_GONE:
        return _explain_telegram_failure(failure)
    return CheckFailedError(
        f"OPERATOR_CONTACT: Telegram refuses to write to {to.value}; check the id, open "
        f"{await find_bot_link(settings)} and press Start"
    )


@asynccontextmanager
async def _telegram(settings: Settings) -> AsyncIterator[TelegramSender]:
    """Yield a sender; turn a DeliveryError in the block into a CheckFailedError."""
    sender = TelegramSender(create_configured_client(settings))
    try:
        yield sender
    except DeliveryError as error:
        raise _explain_telegram_failure(error.failure) from None
    finally:
        await sender.close()


def _explain_telegram_failure(failure: SendFailure) -> CheckFailedError:
    if failure.outcome is SendOutcome.UNAUTHORISED:
        return CheckFailedError(
            "BOT_TOKEN: Telegram refuses it; copy it again from @BotFather (/mybots, API Token)"
        )
    return TelegramUnreachableError(
        f"Telegram cannot be reached ({failure.detail}); check the network, or give a "
        "proxy in PROXY_URL"
    )


def create_database(settings: Settings) -> None:
    """Create the database as a first start does, whatever CLUSTER_CREATED says.

    Raises:
        FatalError: If the data folder has another database's backups or files, or is unusable.
    """
    settings = settings.model_copy(update={"cluster_created": None})
    app = build_app_context(settings)
    now = make_clock(settings.test_clock_file)()

    async def create() -> None:
        database = await startup.open_configured_database(settings)
        try:
            await startup.bootstrap_cluster(database, app, settings, now)
        finally:
            await database.close()

    data_dir.ensure_private_dir(settings.data_dir)
    if settings.uses_postgres:  # opening the schema takes its lock
        asyncio.run(create())
    else:
        with select_engine(settings).lock():
            asyncio.run(create())


def invite_first_organiser(settings: Settings, bot_link: str) -> dict[str, object] | None:
    """Return a new link's "code", "urls" and "instructions"; None if there is an organiser.

    `bot_link` is "" if the bot's name is unknown. Raises the errors of `read_database`.
    """
    app = build_app_context(settings)
    now = make_clock(settings.test_clock_file)()
    app.identity.link = bot_link

    def make_code(store: Store) -> str:
        if store.organisers.list_all():
            return ""
        return links.make_code(Context(now, store, app), links.FIRST_START)

    code = read_database(settings, make_code)
    if not code:
        return None
    urls = links.list_urls(app, code)
    return {"code": code, "urls": urls, "instructions": describe_use(app, code)}
