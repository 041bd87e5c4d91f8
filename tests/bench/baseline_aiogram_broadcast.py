"""Baseline: an aiogram bot that broadcasts 20 messages a second, as its examples do."""

from __future__ import annotations

import asyncio
import os

from aiogram import Bot, Dispatcher
from aiogram.client.session.aiohttp import AiohttpSession
from aiogram.client.telegram import TelegramAPIServer
from aiogram.types import CallbackQuery, Message

dispatcher = Dispatcher()
tasks: set[asyncio.Task[None]] = set()


@dispatcher.callback_query()
async def echo(query: CallbackQuery, bot: Bot) -> None:
    """Answer a callback and edit its message. The data "broadcast" starts a broadcast."""
    await query.answer()
    if isinstance(query.message, Message):
        await query.message.edit_text(query.id)
    if query.data == "broadcast":
        tasks.add(asyncio.create_task(broadcast(bot)))


async def broadcast(bot: Bot) -> None:
    for account in range(int(os.environ["FIRST_ACCOUNT"]), int(os.environ["LAST_ACCOUNT"])):
        await bot.send_message(account, os.environ["BROADCAST_HTML"], parse_mode="HTML")
        await asyncio.sleep(0.05)


def main() -> None:
    server = TelegramAPIServer.from_base(os.environ["TELEGRAM_API_URL"])
    dispatcher.run_polling(Bot(os.environ["BOT_TOKEN"], session=AiohttpSession(api=server)))


if __name__ == "__main__":
    main()
