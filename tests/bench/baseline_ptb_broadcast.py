"""Baseline: a minimal python-telegram-bot bot that sends any text on to a range of chats.

It is the plain loop that the library's users write: one message at a time, with the default
settings, and with no record of who has got it.
"""

from __future__ import annotations

import os

from telegram import Update
from telegram.ext import Application, ContextTypes, MessageHandler, filters


async def broadcast(update: Update, context: ContextTypes.DEFAULT_TYPE) -> None:
    first_chat = int(os.environ["FIRST_CHAT"])
    last_chat = int(os.environ["LAST_CHAT"])
    for chat_id in range(first_chat, last_chat + 1):
        await context.bot.send_message(chat_id, update.message.text)


def main() -> None:
    token = os.environ["BOT_TOKEN"]
    api_url = os.environ["TELEGRAM_API_URL"]
    application = Application.builder().token(token).base_url(f"{api_url}/bot").build()
    application.add_handler(MessageHandler(filters.TEXT, broadcast))
    application.run_polling()


if __name__ == "__main__":
    main()
