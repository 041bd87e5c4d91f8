"""Baseline: a minimal python-telegram-bot bot that edits a pressed message and repeats a text."""

from __future__ import annotations

import os

from telegram import Update
from telegram.ext import Application, CallbackQueryHandler, ContextTypes, MessageHandler, filters


async def echo(update: Update, _context: ContextTypes.DEFAULT_TYPE) -> None:
    if update.callback_query is not None:
        await update.callback_query.answer()
        await update.callback_query.edit_message_text(f"{update.update_id}")


async def echo_text(update: Update, _context: ContextTypes.DEFAULT_TYPE) -> None:
    if update.message is not None:
        await update.message.reply_text(update.message.text or "")


def main() -> None:
    token, api_url = os.environ["BOT_TOKEN"], os.environ["TELEGRAM_API_URL"]
    builder = Application.builder().token(token).base_url(f"{api_url}/bot")
    # The option helps on a slow line, and harms against a stub that answers at once.
    application = builder.concurrent_updates("CONCURRENT_UPDATES" in os.environ).build()
    application.add_handler(CallbackQueryHandler(echo))
    application.add_handler(MessageHandler(filters.TEXT, echo_text))
    application.run_polling()


if __name__ == "__main__":
    main()
