"""Queues a message with stored files, and reads the files that the bot has sent."""

from __future__ import annotations

import re
from collections.abc import Sequence
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from python_calamine import CalamineWorkbook

from bot.framework.records.copies import NOTICE
from bot.framework.request import Context
from bot.framework.screen import Attachments, lines, screen
from bot.lib.address import telegram_address
from bot.runtime.workers.file_download import MAX_REFUSALS
from bot.sandbox.telegram.faults import Fault
from storage.store import Store
from tests.support.steps.records import (
    wait,
)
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


def last_file(world: World, person: int) -> bytes:
    """Return the content of the newest file that the bot sent to a person."""
    document = next(m["document"] for m in reversed(world.messages(person)) if m.get("document"))
    return world.telegram.find_file(document["file_id"]).content


def docx_text(content: bytes) -> str:
    """Return the body of a DOCX file without markup, with plain spaces."""
    with ZipFile(BytesIO(content)) as archive:
        return " ".join(re.sub("<[^>]+>", "", archive.read("word/document.xml").decode()).split())


def read_xlsx(content: bytes) -> list[list[Any]]:
    """Return the rows of the first sheet."""
    return CalamineWorkbook.from_filelike(BytesIO(content)).get_sheet_by_index(0).to_python()


UNAVAILABLE = "Bad Request: wrong file_id or the file is temporarily unavailable"


ALWAYS = 10**6


def refuse_downloads(world: World, times: int = ALWAYS) -> None:
    world.telegram.faults.add(Fault("400", "getFile", times=times, description=UNAVAILABLE))


async def retry_until_given_up(world: World) -> None:
    for _ in range(MAX_REFUSALS):
        world.clock.tick(minutes=5)
        await world.app.file_fetcher.download_pending()
    await wait(world)
