"""Finds what to send to Telegram for a stored file: its file id there, or else the local copy."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Collection, Sequence
from contextlib import asynccontextmanager
from datetime import datetime

from cachetools import FIFOCache
from telegram import Audio, Document, InputFile, Message, PhotoSize, Video, VideoNote, Voice

from bot.channels.telegram.attachments import Attachment
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.address import TELEGRAM, telegram_address
from bot.runtime import file_notices
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.file_store import LOCAL_FILE_PREFIX, MAX_FILE_BYTES, FileStore
from storage.database import Database
from storage.files import FileRecord, FileState
from storage.store import Store


class UploadCache:
    """Lets one message upload a file, and remembers its id for all the other recipients."""

    def __init__(
        self,
        file_store: FileStore,
        database: Database,
        app_context: AppContext,
        *,
        now: Callable[[], datetime],
    ) -> None:
        self._file_store = file_store
        self._database = database
        self._app = app_context
        self._now = now
        self.uploading: set[str] = set()
        """The references of the files that are being uploaded."""
        self._upload_ended = asyncio.Condition()
        self._sent_as_document: FIFOCache[str, Attachment] = FIFOCache(maxsize=1_000)
        """By reference, the files that Telegram took only as documents, such as odd pictures."""

    @asynccontextmanager
    async def open(
        self, references: Sequence[str], *, refused: Collection[Attachment] = ()
    ) -> AsyncIterator[list[Attachment]]:
        """Give each file's id or, if it has none except those in `refused`, its content.

        The block must upload the contents and call `save_file_id`. Meanwhile others wait for those
        files without reading them. If the upload fails, one of the others gets the content.

        Raises:
            DeliveryError: If a file has neither an id nor a local copy, or if several contents are
                too large to hold and upload together.
        """
        async with self._upload_ended:
            await self._upload_ended.wait_for(lambda: self.uploading.isdisjoint(references))
            known = {reference: await self._find_id(reference, refused) for reference in references}
            missing = {reference for reference in references if known[reference] is None}
            self.uploading |= missing
        try:
            await self._check_total_size(missing)
            yield [known[reference] or await self._read_copy(reference) for reference in references]
        finally:
            self.uploading -= missing
            async with self._upload_ended:
                self._upload_ended.notify_all()

    async def _find_id(self, reference: str, refused: Collection[Attachment]) -> Attachment | None:
        file = await self._find(reference)
        kind, _, file_id = reference.partition(":")
        known = None
        if file and file.channel_file_id:
            known = Attachment(kind, file.channel_file_id)
        elif not (
            file_id.startswith(LOCAL_FILE_PREFIX) or (file and file.state == FileState.REJECTED)
        ):
            known = Attachment(kind, file_id)
        for candidate in (known, self._sent_as_document.get(reference)):
            if candidate and candidate not in refused:
                return candidate
        return None

    async def _check_total_size(self, references: Collection[str]) -> None:
        files = [await self._find(reference) for reference in references]
        if len(files) > 1 and sum(file.size for file in files if file) > MAX_FILE_BYTES:
            raise DeliveryError(SendFailure(SendOutcome.REJECTED, detail="the album is too big"))

    async def _read_copy(self, reference: str) -> Attachment:
        """Return the local copy for an upload.

        Raises:
            DeliveryError: If there is none. It is temporary while a download may yet succeed.
        """
        file = await self._find(reference)
        if stored := await self._file_store.read(reference):
            kind = reference.partition(":")[0]
            return Attachment(kind, InputFile(stored.content, filename=stored.name))
        is_coming = file and file.state == FileState.PENDING and not file.refusals
        outcome = SendOutcome.NOT_SENT if is_coming else SendOutcome.REJECTED
        raise DeliveryError(SendFailure(outcome, detail="the file has no local copy"))

    async def save_file_id(self, reference: str, message: Message) -> None:
        """Save the id of a file that was uploaded with this message."""
        kind = reference.partition(":")[0]
        uploaded: PhotoSize | Document | Audio | Voice | Video | VideoNote | None
        if kind == "photo" and message.photo:
            uploaded = message.photo[-1]
        else:
            uploaded = getattr(message, kind)

        def save(store: Store) -> None:
            if file := store.files.find(reference, channel=TELEGRAM):
                store.files.save_channel_file_id(file, uploaded.file_id, channel=TELEGRAM)

        if uploaded:
            await self._database.transaction(save)
        elif message.document:
            self._sent_as_document[reference] = Attachment("document", message.document.file_id)

    async def note_for_group(self, reference: str) -> str:
        """Return the HTML that tells a group of a file that is missing from a post."""
        file = await self._find(reference)
        name = file.name if file else None
        note = Text.of("file-left-out-here", name=name)
        return self._app.renderer.translator.to_html(note, self._app.default_language)

    async def report_not_sent(self, chat_id: int, reference: str | None) -> None:
        """Queue the notices that a stored file was not sent; None means a file in a reply."""
        address = telegram_address(chat_id)

        def report(store: Store) -> None:
            context = Context(self._now(), store, self._app)
            if reference:
                file_notices.report_not_sent(context, address, reference)
            else:
                file_notices.report_reply_not_sent(context, address)

        await self._database.transaction(report)

    async def _find(self, reference: str) -> FileRecord | None:
        return await self._database.read(
            lambda store: store.files.find(reference, channel=TELEGRAM)
        )
