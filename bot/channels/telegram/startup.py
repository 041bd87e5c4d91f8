"""Bot API calls at start-up: token check, webhook, command menu and description."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass

import structlog
from telegram import BotCommand, BotCommandScopeAllPrivateChats

from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.updates import ALLOWED_UPDATES, Intake
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.worker import pause
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.permissions import Role
from bot.ui.screen import Text

SECONDS_BETWEEN_TRIES = 5.0
SECONDS_BETWEEN_DESCRIPTIONS = 60.0
REFUSED = "BOT_TOKEN: Telegram refuses it; take the right one from BotFather (/mybots, API Token)"

log = structlog.get_logger("veche.introduction")


@dataclass(frozen=True)
class Introduction:
    speaker: TelegramSender
    intake: Intake
    house: AppContext
    commands: Callable[[frozenset[Role], Language], Sequence[tuple[str, str]]]
    settings: Settings

    async def keep_trying(self, stop: asyncio.Event) -> None:
        """Fetch the bot's username and set or delete the webhook, retrying until `stop`.

        Raises:
            FatalError: If Telegram rejects the token.
        """
        await _until_done(self._enter, stop, every=SECONDS_BETWEEN_TRIES)

    async def keep_describing(self, stop: asyncio.Event) -> None:
        """Set the default commands and the description, retrying until done or `stop`.

        This is separate from connecting because Telegram can rate-limit these calls for hours.
        """
        await _until_done(self._show_commands, stop, every=SECONDS_BETWEEN_DESCRIPTIONS)

    async def make(self) -> None:
        """Check the token and set webhook, commands and description, without retries.

        Raises FatalError for a rejected token and DeliveryError for other failures.
        """
        await self._enter()
        await self._show_commands()

    async def _enter(self) -> None:
        try:
            me = await self.speaker.ask(lambda client: client.get_me())
        except NotDelivered as trouble:
            if trouble.failure.outcome is Outcome.TOKEN_BAD:
                raise FatalError(REFUSED) from None
            raise
        self.house.identity.username = me.username or ""
        self.house.identity.link = f"https://t.me/{me.username}"
        await self._say_how_updates_come()

    async def _show_commands(self) -> None:
        """Publish in every supported language, and in the default one for all other users."""
        default = self.house.default_language
        for code, language in [("", default), *((each, each) for each in Language)]:
            commands = self.commands(frozenset({Role.PERSON}), language)
            await self._show([BotCommand(name, words) for name, words in commands], code)
            await self._describe(language, code)

    async def _describe(self, language: Language, code: str) -> None:
        """Set the text that users see before they press Start."""
        said = Text.of("entrance-description", cluster=self.house.cluster_name)
        words = self.house.renderer.texts.plain(said, language)
        await self.speaker.ask(
            lambda client: client.set_my_description(words, language_code=code or None)
        )

    async def _say_how_updates_come(self) -> None:
        if not self.settings.webhook_url:
            await self.speaker.ask(lambda client: client.delete_webhook())
            return
        await self.speaker.ask(
            lambda client: client.set_webhook(
                self.settings.webhook_url,
                secret_token=self.settings.webhook_secret.get_secret_value(),
                allowed_updates=ALLOWED_UPDATES,
            )
        )
        self.intake.is_open()

    async def _show(self, menu: Sequence[BotCommand], code: str) -> None:
        scope = BotCommandScopeAllPrivateChats()
        await self.speaker.ask(
            lambda client: client.set_my_commands(menu, scope=scope, language_code=code or None)
        )


async def _until_done(
    call: Callable[[], Awaitable[None]], stop: asyncio.Event, *, every: float
) -> None:
    """Retry until success or `stop`, logging an error only if it differs from the last."""
    said = ""
    while not stop.is_set():
        try:
            await call()
        except NotDelivered as trouble:
            if said != str(trouble):
                log.warning("the bot is not wholly introduced to Telegram", why=str(trouble))
            said = str(trouble)
            await pause(stop, max(every, trouble.failure.retry_after or 0))
        else:
            return
