"""Collects the attachments of an outgoing email."""

from __future__ import annotations

import mimetypes
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from bot.address import Address
from bot.channels.email.rendering import Attachment
from bot.core.delivery.channel import DeliveryError
from bot.core.file_store import FileStore
from bot.core.inbound.dispatch import Dispatcher
from bot.core.inbound.events import ButtonPress, IncomingUpdate
from bot.core.inbound.reply import render_files
from bot.meetings.callbacks import DownloadCalendarFile, DownloadMaterials
from bot.reports import chart_cache
from bot.ui.callbacks import CallbackCodec
from bot.ui.rendered import RenderedScreen
from bot.ui.request import Sender
from storage.database import Database

MAX_TOTAL_BYTES = 10 * 1024 * 1024
"""Nearly every mail server accepts this, even after base64 adds a third."""

DEFAULT_FILE_NAME = "photo.jpg"
CALENDAR_MEDIA_TYPE = "text/calendar; method={}; charset=utf-8"
"""Outlook adds or removes the event only if the media type names the method."""


@dataclass
class AttachmentCollector:
    """Collects a message's own files and those that its download buttons would return."""

    database: Database
    file_store: FileStore
    codec: CallbackCodec
    dispatcher: Dispatcher

    async def collect(
        self, rendered: RenderedScreen, to: Address, *, is_first_in_thread: bool
    ) -> tuple[list[Attachment], list[str]]:
        """Return (attachments, names of files omitted as too large or unavailable).

        Meeting materials are attached only to the first email of a thread, the calendar event to
        every one.
        """
        callback_types: tuple[type, ...] = (DownloadCalendarFile,)
        if is_first_in_thread:
            callback_types += (DownloadMaterials,)
        generated: list[Attachment] = []
        if rendered.chart and (png := await chart_cache.charts.png_for_message(rendered.chart)):
            generated.append(Attachment("chart.png", png, "image/png"))
        references = list(rendered.files)
        for data in (button.data for button in rendered.all_buttons):
            if not isinstance(self.codec.find(data), callback_types):
                continue
            press = IncomingUpdate(0, 0, Sender(to, ""), ButtonPress(data, ""))
            if (reply := await self.dispatcher.handle_read_only(press)) is None:
                continue
            references += reply.rendered.files
            for name, content in await render_files(reply.file) if reply.file else []:
                generated.append(Attachment(name, content, _guess_media_type(name, content)))
        files, omitted_names = await self._load_files(references)
        return [*generated, *files], omitted_names

    async def _load_files(self, references: Sequence[str]) -> tuple[list[Attachment], list[str]]:
        files, omitted_names, bytes_left = [], [], MAX_TOTAL_BYTES
        unique = [*dict.fromkeys(references)]
        records = await self.database.read(
            lambda store: [store.files.find(ref, channel="") for ref in unique]
        )
        for reference, record in zip(unique, records, strict=True):
            name = (record.name if record else "") or DEFAULT_FILE_NAME
            content = b""
            if not record or record.size <= bytes_left:
                with suppress(DeliveryError):  # do not delay the email: the file is on the web too
                    content = await self.file_store.read_or_download(reference)
            if content and len(content) <= bytes_left:
                files.append(Attachment(name, content, _guess_media_type(name, content)))
                bytes_left -= len(content)
            else:
                omitted_names.append(name)
        return files, omitted_names


def _guess_media_type(name: str, content: bytes) -> str:
    if name.endswith(".ics") and (method := re.search(rb"\nMETHOD:([A-Z]{1,20})", content)):
        return CALENDAR_MEDIA_TYPE.format(method[1].decode())
    return mimetypes.guess_type(name)[0] or "application/octet-stream"
