"""Queues a message with stored files, without going through a form."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework.records.copies import NOTICE
from bot.framework.request import Context
from bot.framework.screen import Attachments, lines, screen
from bot.lib.address import telegram_address
from storage.store import Store
from tests.support.world import World


async def queue_notice(
    world: World, accounts: Sequence[int], text: str, references: Sequence[str]
) -> None:
    """Queue a broadcast to these Telegram accounts, as an announcement does."""
    notice = screen(lines(text), Attachments(" ".join(references)))

    def queue(store: Store) -> None:
        context = Context(world.clock.now(), store, world.app.context)
        people = [store.people.find_by_address(telegram_address(each)) for each in accounts]
        context.notify_all(people, notice, kind=NOTICE, key=context.app.new_ref())

    await world.app.database.transaction(queue)
