"""Files that Telegram does not have yet: each is uploaded once and known by its id afterwards."""

from __future__ import annotations

from typing import TYPE_CHECKING

from telegram import InputFile, Message

from bot.address import TELEGRAM
from bot.core.delivery.channel import Failure, NotDelivered, Outcome
from bot.core.file_store import OURS

if TYPE_CHECKING:
    from bot.core.file_store import FileStore
    from storage.database import Database


class Uploads:
    """Turns references of our own files into what Telegram takes."""

    def __init__(self, file_store: FileStore, database: Database) -> None:
        """Upload from a shelf, and remember in the database how Telegram calls a file."""
        self._shelf = file_store
        self._database = database

    async def held(self, reference: str) -> str | InputFile:
        """Return the id by which Telegram has a file, or the file itself."""
        _, _, given = reference.partition(":")
        if not given.startswith(OURS):
            return given
        file = await self._database.read(lambda s: s.files.find(reference, by=TELEGRAM))
        if file is not None and file.ref:
            return file.ref
        content = await self._shelf.read(reference)
        if content is None:
            raise NotDelivered(Failure(Outcome.PAYLOAD_BAD, detail="the file is not there"))
        return InputFile(content.content, filename=content.name)

    async def learn(self, reference: str, message: Message) -> None:
        """Remember the id that Telegram gave to a file."""
        sent = message.photo[-1] if message.photo else message.document
        if not reference.partition(":")[2].startswith(OURS) or sent is None:
            return
        given = sent.file_id
        file = await self._database.read(lambda s: s.files.find(reference, by=TELEGRAM))
        if file is not None and not file.ref:
            await self._database.transaction(lambda s: s.files.know(file, given, by=TELEGRAM))
