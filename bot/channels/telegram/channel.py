"""Telegram as a door of the outbox."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.address import TELEGRAM

if TYPE_CHECKING:
    from bot.address import Address
    from bot.channels.telegram.sender import TelegramSender
    from bot.ui.rendering import Rendered


class TelegramChannel:
    """Sends and changes messages in the chats of Telegram."""

    name = TELEGRAM

    def __init__(self, speaker: TelegramSender) -> None:
        """Speak through a speaker."""
        self._speaker = speaker

    async def send_all(
        self,
        to: Address,
        rendered: Rendered,
        *,
        repeat_mark: str = "",
        notice: int = 0,  # noqa: ARG002 - a chat needs no names for what it holds
    ) -> tuple[int, ...]:
        return await self._speaker.send_all(int(to.value), rendered, repeat_mark=repeat_mark)

    async def replace(self, to: Address, message_id: int, rendered: Rendered) -> int:
        return await self._speaker.replace(int(to.value), message_id, rendered)

    async def take_back(self, to: Address, message_id: int, rendered: Rendered) -> int:
        return await self._speaker.take_back(int(to.value), message_id, rendered)
