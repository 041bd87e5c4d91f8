"""Keeps the command menu of each private chat in step with the person's roles and language."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

import structlog
from cachetools import FIFOCache
from telegram import BotCommandScopeChat

from bot.channels.telegram.sender import TelegramSender
from bot.framework.i18n import Language
from bot.framework.permissions import Role
from bot.lib.address import Address, telegram_address
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError
from storage.database import Database

MENU_TIMEOUT_SECONDS = 3.0
"""Short, because the person's next reply waits for this call."""
_MAX_TRACKED_CHATS = 10_000

log = structlog.get_logger("veche.command_menus")


@dataclass
class CommandMenus:
    """Sets a chat's commands only if they differ from those that it was last given.

    Telegram keeps a menu until it is replaced, so the database remembers a hash of each.
    """

    sender: TelegramSender
    database: Database
    bot_id: int
    """Part of the hash, because another bot has none of the menus that this one has set."""
    list_commands: Callable[[frozenset[Role], Language], Sequence[tuple[str, str]]]
    """A function that lists the (name, description) of each command for these roles."""
    save_hash: Callable[[Address, str], None]
    """A function that stores the hash of a chat's menu with a later commit."""
    _known_menus: FIFOCache[int, tuple[frozenset[Role], Language]] = field(
        default_factory=lambda: FIFOCache(_MAX_TRACKED_CHATS)
    )
    """The roles and language that each recent chat's menu is for. It saves a query per reply."""

    async def update(self, chat_id: int, roles: frozenset[Role], language: Language) -> None:
        """Give a chat the menu for these roles, unless it has it or they are not known.

        After a failure the next reply tries again, so only a refusal is logged as a warning.
        """
        if not roles or Role.STRANGER in roles:
            return
        known_menu = self._known_menus.get(chat_id)
        if known_menu == (roles, language):
            return
        address = telegram_address(chat_id)
        if known_menu:  # newer than the stored hash, which may still be waiting for its commit
            old_hash: str | None = self._hash(self.list_commands(*known_menu))
        else:
            old_hash = await self.database.read(
                lambda store: store.people.find_command_menu_hash(address)
            )
        commands = self.list_commands(roles, language)
        new_hash = self._hash(commands)
        if new_hash != old_hash:
            scope = BotCommandScopeChat(chat_id)
            try:
                await self.sender.call_api(
                    lambda client: client.set_my_commands(
                        commands, scope, read_timeout=MENU_TIMEOUT_SECONDS
                    )
                )
            except DeliveryError as error:
                write = log.warning if error.failure.outcome in PERMANENT_OUTCOMES else log.info
                write("command menu not set", reason=error.failure.detail)
                return
            self.save_hash(address, new_hash)
        self._known_menus[chat_id] = (roles, language)

    def _hash(self, commands: Sequence[tuple[str, str]]) -> str:
        return hashlib.sha256(json.dumps([self.bot_id, commands]).encode()).hexdigest()
