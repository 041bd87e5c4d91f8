"""Baseline: a minimal python-telegram-bot bot that answers callbacks with an edit."""

from __future__ import annotations

import os

from telegram import Update
from telegram.ext import Application, CallbackQueryHandler, ContextTypes


async def echo(update: Update, _context: ContextTypes.DEFAULT_TYPE) -> None:
    if update.callback_query is not None:
        await update.callback_query.answer()
        await update.callback_query.edit_message_text(f"{update.update_id}")


def main() -> None:
    token, api_url = os.environ["BOT_TOKEN"], os.environ["TELEGRAM_API_URL"]
    # Without `concurrent_updates`, which makes it slower against a stub that answers at once.
    application = Application.builder().token(token).base_url(f"{api_url}/bot").build()
    application.add_handler(CallbackQueryHandler(echo))
    application.run_polling()


if __name__ == "__main__":
    main()
