"""Finds what to send to Telegram for a stored file: its file id there, or else the local copy."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from telegram import Audio, Document, InputFile, Message, PhotoSize, Video, VideoNote, Voice

from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import TELEGRAM, telegram_address
from bot.runtime import file_notices
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.file_store import LOCAL_FILE_PREFIX, FileStore
from storage.database import Database
from storage.files import FileRecord, FileState
from storage.store import Store


class UploadCache:
    """Remembers the file id of each upload, so that the next recipient needs none."""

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

    async def resolve(self, reference: str) -> str | InputFile:
        """Return the Telegram file id for a "kind:id" reference, or the content to upload.

        Raises:
            DeliveryError: If the file was rejected, or has neither an id nor a local copy.
        """
        file = await self._find(reference)
        if file and file.channel_file_id:
            return file.channel_file_id
        file_id = reference.partition(":")[2]
        if file_id.startswith(LOCAL_FILE_PREFIX) or (file and file.state == FileState.REJECTED):
            return await self.read_copy(reference)
        return file_id

    async def read_copy(self, reference: str) -> InputFile:
        """Return the local copy for an upload.

        Raises:
            DeliveryError: If there is none. It is temporary while a download may yet succeed.
        """
        file = await self._find(reference)
        if stored := await self._file_store.read(reference):
            return InputFile(stored.content, filename=stored.name)
        is_coming = file and file.state == FileState.PENDING and not file.refusals
        outcome = SendOutcome.NOT_SENT if is_coming else SendOutcome.REJECTED
        raise DeliveryError(SendFailure(outcome, detail="the file has no local copy"))

    async def save_file_id(self, reference: str, message: Message) -> None:
        """Save the id of a file just uploaded, unless it went as another kind of attachment."""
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

    async def report_not_sent(self, chat_id: int, reference: str | None) -> None:
        """Queue the notices that a stored file was not sent; None means a file in a reply."""
        address = telegram_address(chat_id)
        private_address = address if chat_id > 0 else None  # the id of a group is negative

        def report(store: Store) -> None:
            context = Context(self._now(), store, self._app)
            if reference:
                file_notices.report_not_sent(context, private_address, reference)
            else:
                file_notices.report_reply_not_sent(context, address)

        await self._database.transaction(report)

    async def _find(self, reference: str) -> FileRecord | None:
        return await self._database.read(
            lambda store: store.files.find(reference, channel=TELEGRAM)
        )
