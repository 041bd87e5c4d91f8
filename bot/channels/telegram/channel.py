"""The Telegram implementation of the outbox's Channel protocol."""

from __future__ import annotations

from bot.channels.telegram.sender import TelegramSender
from bot.framework.rendered import RenderedScreen
from bot.lib.address import TELEGRAM, Address


class TelegramChannel:
    """Adapts TelegramSender to the Channel protocol by converting addresses to chat ids."""

    name = TELEGRAM

    def __init__(self, sender: TelegramSender) -> None:
        self._sender = sender

    async def deliver(
        self,
        to: Address,
        rendered: RenderedScreen,
        *,
        repeat_mark: str = "",
        delivery_id: int = 0,  # noqa: ARG002 - only email needs it, for threading
    ) -> tuple[int, ...]:
        return await self._sender.send_all(int(to.value), rendered, preface=repeat_mark)

    async def edit(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        return await self._sender.edit_text_or_caption(int(to.value), message_id, rendered)

    async def withdraw(self, to: Address, message_id: int, rendered: RenderedScreen) -> int:
        return await self._sender.delete_or_replace(int(to.value), message_id, rendered)
