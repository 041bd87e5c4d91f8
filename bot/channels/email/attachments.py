"""Collects the attachments of an outgoing email."""

from __future__ import annotations

import mimetypes
from contextlib import suppress
from typing import TYPE_CHECKING

from bot.channels.email.rendering import Enclosure
from bot.core.delivery.channel import NotDelivered
from bot.core.inbound.events import Incoming, Pressed
from bot.core.inbound.reply import files_of
from bot.meetings.callbacks import TakeCalendar, TakeMaterials
from bot.ui.callbacks import UnknownCallbackError
from bot.ui.request import Sender

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Awaitable, Callable, Sequence

    from bot.address import Address
    from bot.core.file_store import FileStore
    from bot.core.inbound.reply import Reply
    from bot.ui.callbacks import CallbackCodec
    from bot.ui.rendering import Rendered
    from storage.database import Database

    Look = Callable[[Incoming], Awaitable[Reply | None]]

ALL_TOGETHER = 10 * 1024 * 1024
"""Nearly every mail server accepts this, even after base64 adds a third."""

PHOTO = "photo.jpg"
CALENDAR = "text/calendar; method={}; charset=utf-8"
"""Outlook adds or removes the event only if the media type names the method."""


class Enclosures:
    """Collects a message's own files and those that its download buttons would return."""

    def __init__(
        self, database: Database, file_store: FileStore, codec: CallbackCodec, look: Look
    ) -> None:
        """`preview` runs a button's handler read-only and returns its reply."""
        self._database = database
        self._shelf = file_store
        self._codec = codec
        self._look = look

    async def of(
        self, rendered: Rendered, to: Address, *, is_first: bool
    ) -> tuple[list[Enclosure], list[str]]:
        """Return (attachments, names of files omitted as too large or unavailable).

        Meeting materials are attached only to the first email of a thread, the calendar event to
        every one.
        """
        given = (TakeCalendar, TakeMaterials) if is_first else (TakeCalendar,)
        enclosed: list[Enclosure] = []
        references = list(rendered.files)
        async for reply in self._behind(rendered, to, given):
            references += reply.rendered.files
            for name, content in await files_of(reply.paper) if reply.paper else []:
                enclosed.append(Enclosure(name, content, _kind_of(name, content)))
        files, left = await self._fetched(references)
        return [*enclosed, *files], left

    async def _behind(
        self, rendered: Rendered, to: Address, given: tuple[type, ...]
    ) -> AsyncIterator[Reply]:
        """Yield the reply that the recipient would get from each button of the given types."""
        for _, data, _ in (button for row in rendered.buttons for button in row):
            with suppress(UnknownCallbackError):
                if data and isinstance(self._codec.decode(data), given):
                    pressed = Incoming(0, 0, Sender(to, ""), Pressed(data, ""))
                    if reply := await self._look(pressed):
                        yield reply

    async def _fetched(self, references: Sequence[str]) -> tuple[list[Enclosure], list[str]]:
        files, left, room = [], [], ALL_TOGETHER
        wanted = [*dict.fromkeys(references)]
        found = await self._database.read(lambda s: [s.files.find(each, by="") for each in wanted])
        for reference, known in zip(wanted, found, strict=True):
            name = (known.name if known else "") or PHOTO
            content = await self._bytes(reference) if not known or known.size <= room else b""
            if content and len(content) <= room:
                files.append(Enclosure(name, content, _kind_of(name, content)))
                room -= len(content)
            else:
                left.append(name)
        return files, left

    async def _bytes(self, reference: str) -> bytes:
        """Return b"" on failure rather than delay the email: the file is on the web too."""
        with suppress(NotDelivered):
            return await self._shelf.bring(reference)
        return b""


def _kind_of(name: str, content: bytes) -> str:
    if name.endswith(".ics"):
        return CALENDAR.format("CANCEL" if b"METHOD:CANCEL" in content else "PUBLISH")
    return mimetypes.guess_type(name)[0] or "application/octet-stream"
