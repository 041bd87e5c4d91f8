"""Baseline: a python-telegram-bot bot that broadcasts through AIORateLimiter."""

from __future__ import annotations

import os

from telegram import Update
from telegram.ext import AIORateLimiter, Application, CallbackQueryHandler, ContextTypes


async def echo(update: Update, context: ContextTypes.DEFAULT_TYPE) -> None:
    """Answer a callback and edit its message. The data "broadcast" starts a broadcast."""
    query = update.callback_query
    if query is None:
        return
    await query.answer()
    await query.edit_message_text(f"{update.update_id}")
    if query.data == "broadcast":
        context.application.create_task(broadcast(context))


async def broadcast(context: ContextTypes.DEFAULT_TYPE) -> None:
    for account in range(int(os.environ["FIRST_ACCOUNT"]), int(os.environ["LAST_ACCOUNT"])):
        await context.bot.send_message(account, os.environ["BROADCAST_HTML"], parse_mode="HTML")


def main() -> None:
    token, api_url = os.environ["BOT_TOKEN"], os.environ["TELEGRAM_API_URL"]
    builder = Application.builder().token(token).rate_limiter(AIORateLimiter())
    application = builder.base_url(f"{api_url}/bot").base_file_url(f"{api_url}/file/bot").build()
    application.add_handler(CallbackQueryHandler(echo))
    application.run_polling()


if __name__ == "__main__":
    main()
