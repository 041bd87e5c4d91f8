"""The Telegram implementation of the outbox's Channel protocol."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.address import TELEGRAM

if TYPE_CHECKING:
    from bot.address import Address
    from bot.channels.telegram.sender import TelegramSender
    from bot.ui.rendering import Rendered


class TelegramChannel:
    """Adapts TelegramSender to the Channel protocol by converting addresses to chat ids."""

    name = TELEGRAM

    def __init__(self, speaker: TelegramSender) -> None:
        self._speaker = speaker

    async def send_all(
        self,
        to: Address,
        rendered: Rendered,
        *,
        repeat_mark: str = "",
        notice: int = 0,  # noqa: ARG002 - only email needs it, for threading
    ) -> tuple[int, ...]:
        return await self._speaker.send_all(int(to.value), rendered, repeat_mark=repeat_mark)

    async def replace(self, to: Address, message_id: int, rendered: Rendered) -> int:
        return await self._speaker.replace(int(to.value), message_id, rendered)

    async def take_back(self, to: Address, message_id: int, rendered: Rendered) -> int:
        return await self._speaker.take_back(int(to.value), message_id, rendered)
