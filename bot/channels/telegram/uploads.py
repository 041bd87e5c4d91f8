"""Caches the Telegram file ids of locally stored files, so each is uploaded only once."""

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
    def __init__(self, file_store: FileStore, database: Database) -> None:
        self._shelf = file_store
        self._database = database

    async def held(self, reference: str) -> str | InputFile:
        """Return the Telegram file id for a "kind:id" reference, or the content to upload.

        Raises:
            DeliveryError: If the local file is missing.
        """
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
        """Save the file id in a sent message for reuse, if the local file has none yet."""
        sent = message.photo[-1] if message.photo else message.document
        if not reference.partition(":")[2].startswith(OURS) or sent is None:
            return
        given = sent.file_id
        file = await self._database.read(lambda s: s.files.find(reference, by=TELEGRAM))
        if file is not None and not file.ref:
            await self._database.transaction(lambda s: s.files.know(file, given, by=TELEGRAM))
