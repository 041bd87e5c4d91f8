"""Bot API calls at start-up: token check, webhook, command menu, profile and warm connections."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from textwrap import shorten

import structlog
from telegram import BotCommandScopeAllPrivateChats, MenuButtonCommands, WebhookInfo
from telegram.constants import BotDescriptionLimit

from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.connections import KEEPALIVE_SECONDS
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import ALLOWED_UPDATES, UpdateReceiver
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.framework.app_context import AppContext
from bot.framework.i18n import Language
from bot.framework.permissions import Role
from bot.lib.threads import wait_for_event
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome

CONNECT_RETRY_SECONDS = 5.0
PROFILE_RETRY_SECONDS = 60.0
WEBHOOK_CHECK_SECONDS = 30.0
RENAME_CHECK_SECONDS = 10.0
WARM_INTERVAL_SECONDS = KEEPALIVE_SECONDS - 5
DEFAULT_MENU_SCOPE = BotCommandScopeAllPrivateChats()
UNAUTHORISED_HINT = (
    "BOT_TOKEN: Telegram refuses it; take the right one from BotFather (/mybots, API Token). "
    "If you have set TELEGRAM_API_URL, check that too"
)
CONNECT_FAILED_WARNING = (
    "cannot connect to Telegram, and will keep trying: check BOT_TOKEN and the network; "
    "if Telegram is blocked here, set PROXY_URL"
)
WEBHOOK_FAILED_WARNING = "cannot tell Telegram where to send updates, and will keep trying"
WEBHOOK_ADVICE = (
    "WEBHOOK_URL must be an https address whose DNS record gives this server's public IP address"
)
NO_WEBHOOK_FAULT = (
    "no webhook is set, so no updates arrive; start or restart the bot, and if Telegram refuses "
    f"the webhook, the log says why: {WEBHOOK_ADVICE}"
)
PROFILE_FAILED_WARNING = "Telegram start-up call failed"

log = structlog.get_logger("veche.startup")


@dataclass(frozen=True)
class _Description:
    """One of the two texts in the bot's profile."""

    field: str
    """Its name in the Bot API."""
    text_key: str
    max_chars: int
    get: Callable[..., Awaitable[object]]
    set: Callable[..., Awaitable[object]]


_DESCRIPTIONS = (
    _Description(
        "description",
        "start-description",
        BotDescriptionLimit.MAX_DESCRIPTION_LENGTH,
        BotApiClient.get_my_description,
        BotApiClient.set_my_description,
    ),
    _Description(
        "short_description",
        "start-short-description",
        BotDescriptionLimit.MAX_SHORT_DESCRIPTION_LENGTH,
        BotApiClient.get_my_short_description,
        BotApiClient.set_my_short_description,
    ),
)


@dataclass(frozen=True)
class TelegramStartup:
    """Connects the bot to Telegram, and then watches its webhook and keeps its profile current."""

    sender: TelegramSender
    update_receiver: UpdateReceiver
    app_context: AppContext
    list_commands: Callable[[frozenset[Role], Language], Sequence[tuple[str, str]]]
    settings: Settings

    async def connect_with_retries(self, stop: asyncio.Event) -> None:
        """Fetch the bot's username and set or delete the webhook, retrying until `stop`.

        Raises:
            FatalError: If Telegram rejects the token, and there is no website to keep serving.
        """
        await _retry_until_done(
            self._connect, stop, CONNECT_FAILED_WARNING, interval_seconds=CONNECT_RETRY_SECONDS
        )
        await _retry_until_done(
            self._configure_webhook,
            stop,
            WEBHOOK_FAILED_WARNING,
            interval_seconds=CONNECT_RETRY_SECONDS,
        )

    async def publish_profile_with_retries(self, stop: asyncio.Event) -> None:
        """Set the default commands and the profile, retrying until done or `stop`.

        This is separate from connecting because Telegram can rate-limit these calls for hours.
        For the same reason, only what differs is set.
        """
        await _retry_until_done(
            self._publish_profile,
            stop,
            PROFILE_FAILED_WARNING,
            interval_seconds=PROFILE_RETRY_SECONDS,
        )

    async def keep_profile_current(self, stop: asyncio.Event) -> None:
        """Publish the profile, and again after each change of the cluster's name or language."""
        published = None
        while not stop.is_set():
            current = (self.app_context.cluster_name, self.app_context.default_language)
            if current != published:
                await self.publish_profile_with_retries(stop)
                published = current
            await wait_for_event(stop, RENAME_CHECK_SECONDS)

    async def watch_webhook(self, stop: asyncio.Event) -> None:
        """Ask Telegram regularly, until `stop`, whether its updates get through to the webhook.

        A broken webhook causes no error on our side: updates just stop coming.
        """
        past_error_at = None  # Telegram keeps reporting its last error after it has recovered
        while self.settings.webhook_url and not stop.is_set():
            await wait_for_event(stop, WEBHOOK_CHECK_SECONDS)
            try:
                info = await self.sender.call_api(lambda client: client.get_webhook_info())
            except DeliveryError as error:
                self.update_receiver.record_failure(error.failure)
                continue
            if not info.pending_update_count:
                past_error_at = info.last_error_date
            is_our_url = info.url == self.settings.webhook_url
            has_new_error = info.last_error_date != past_error_at
            fault = ""
            if has_new_error or not is_our_url:
                fault = find_webhook_fault(info, self.settings.webhook_url)
            if fault:
                self.update_receiver.record_failure(SendFailure(SendOutcome.NOT_SENT, detail=fault))
            else:
                self.update_receiver.mark_ready()

    async def run_once(self) -> None:
        """Check the token and set webhook, commands and description, without retries.

        Raises FatalError for a rejected token and DeliveryError for other failures.
        """
        await self._connect()
        await self._configure_webhook()
        await self._publish_profile()

    async def _connect(self) -> None:
        try:
            me = await self.sender.call_api(lambda client: client.get_me())
        except DeliveryError as error:
            if error.failure.outcome is SendOutcome.UNAUTHORISED and not self.settings.public_url:
                raise FatalError(UNAUTHORISED_HINT) from None
            self.update_receiver.record_failure(error.failure)
            raise
        self.app_context.identity.username = me.username or ""
        self.app_context.identity.link = f"https://t.me/{me.username}"

    async def _configure_webhook(self) -> None:
        """Set the webhook, or delete it for polling. A failure is a problem of the cluster."""
        try:
            if self.settings.webhook_url:
                await self._set_webhook()
            else:
                await self.sender.call_api(lambda client: client.delete_webhook())
        except DeliveryError as error:
            failure = error.failure
            if failure.outcome is SendOutcome.REJECTED:
                detail = f"Telegram refuses the webhook: {failure.detail}; {WEBHOOK_ADVICE}"
                failure = replace(failure, detail=detail)
            self.update_receiver.record_failure(failure)
            raise

    async def _set_webhook(self) -> None:
        await self.sender.call_api(
            lambda client: client.set_webhook(
                self.settings.webhook_url,
                secret_token=self.settings.webhook_secret.get_secret_value(),
                allowed_updates=ALLOWED_UPDATES,
            )
        )
        self.update_receiver.mark_ready()

    async def _publish_profile(self) -> None:
        await BotProfile(self.sender, self.app_context, self.list_commands).publish()


@dataclass(frozen=True)
class BotProfile:
    """The bot's default commands, descriptions and menu button in Telegram."""

    sender: TelegramSender
    app_context: AppContext
    list_commands: Callable[[frozenset[Role], Language], Sequence[tuple[str, str]]]

    async def publish(self) -> None:
        """Publish in every supported language, and in the default one for all other users."""
        await self._publish_commands(self.app_context.default_language, None)
        for language in Language:
            await self._publish_commands(language, language)
        for description in _DESCRIPTIONS:
            await self._publish_description(description)
        call = self.sender.call_api
        button = await call(lambda client: client.get_chat_menu_button())
        if not isinstance(button, MenuButtonCommands):
            await call(lambda client: client.set_chat_menu_button(menu_button=MenuButtonCommands()))

    async def _publish_commands(self, language: Language, code: str | None) -> None:
        """Set the default commands for this Telegram language code."""
        call = self.sender.call_api
        commands = list(self.list_commands(frozenset({Role.PERSON}), language))
        menu = await call(lambda client: client.get_my_commands(DEFAULT_MENU_SCOPE, code))
        if [(entry.command, entry.description) for entry in menu] != commands:
            await call(lambda client: client.set_my_commands(commands, DEFAULT_MENU_SCOPE, code))

    async def _publish_description(self, description: _Description) -> None:
        """Set our texts, unless the bot's owner has written one in BotFather.

        BotFather sets the text that has no language. Ours is always a copy of one translation, so
        any other is the owner's. Our translations would hide it, and are then removed.
        """
        call = self.sender.call_api
        current: dict[str | None, str] = {}
        wanted: dict[str | None, str] = {}
        for code in (None, *Language):
            answer = await call(partial(description.get, language_code=code))
            current[code] = getattr(answer, description.field)
            language = code or self.app_context.default_language
            translate = self.app_context.renderer.translator.for_language(language)
            text = translate(description.text_key, cluster=self.app_context.cluster_name)
            wanted[code] = shorten(text, description.max_chars, placeholder="…")

        translations = [current[language] for language in Language]
        is_ours = translations.count(current[None]) == 1 or current[None] in wanted.values()
        if current[None] and not is_ours:
            wanted = dict.fromkeys(Language, "")
        for language_code, text in wanted.items():
            if current[language_code] != text:
                await call(
                    partial(
                        description.set, language_code=language_code, **{description.field: text}
                    )
                )


async def keep_connections_warm(sender: TelegramSender, stop: asyncio.Event) -> None:
    """Keep connections open until `stop`, since a new one costs a reply two more round trips."""
    while not stop.is_set():
        await sender.call_api(BotApiClient.warm_connections)
        await wait_for_event(stop, WARM_INTERVAL_SECONDS)


def find_webhook_fault(info: WebhookInfo, webhook_url: str) -> str:
    """Return why Telegram's updates do not arrive, with the remedy; "" if they do."""
    if not info.url:
        return NO_WEBHOOK_FAULT
    if info.url != webhook_url:
        return (
            "Telegram sends updates to an address that is not WEBHOOK_URL; restart the bot, "
            "and stop any other program that uses this token"
        )
    if info.last_error_message and info.pending_update_count:
        return (
            f"Telegram cannot deliver updates ({info.last_error_message}); check that the bot "
            "is running, the certificate is valid and the reverse proxy forwards this path"
        )
    return ""


async def _retry_until_done(
    call: Callable[[], Awaitable[None]],
    stop: asyncio.Event,
    warning: str,
    *,
    interval_seconds: float,
) -> None:
    """Retry until success or `stop`, logging `warning` whenever the error differs from the last."""
    last_error = ""
    while not stop.is_set():
        try:
            await call()
        except DeliveryError as error:
            if last_error != str(error):
                log.warning(warning, reason=str(error))
            last_error = str(error)
            await wait_for_event(stop, max(interval_seconds, error.failure.retry_after or 0))
        else:
            return
