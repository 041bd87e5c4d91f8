"""The worker that reads spreadsheets and Word files, once downloaded, outside any transaction."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Generic, TypeVar

import structlog

from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.reports.spreadsheet_reader import UnreadableReason
from bot.plugins.documents import reading
from bot.plugins.documents.reading import ReadFile, VersionReading
from bot.plugins.documents.word.rules import Readability, WordContent
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.spreadsheet_import.models import Import, ParsedList
from bot.plugins.spreadsheet_import.process import parse_in_subprocess
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.services import save_parse_result
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

Upload = TypeVar("Upload")
Result = TypeVar("Result")

log = structlog.get_logger("veche.uploads")


@dataclass(frozen=True)
class UploadKind(Generic[Upload, Result]):
    """How to turn the queued uploads of one kind into results."""

    list_queued: Callable[[Store], Sequence[Upload]]
    read: Callable[[Database, ReadFile, Upload], Awaitable[Result]]
    save: Callable[[Context, Upload, Result], None]
    """Stores the result, which takes the upload off the queue."""
    lost: Result
    """The result for a file that can never be downloaded."""
    broken: Result
    """The result that is saved if saving the real one raises."""


async def _read_spreadsheet(database: Database, read_file: ReadFile, queued: Import) -> ParsedList:
    content = await read_file(queued.file)
    settings = await database.read(lambda store: store.cluster_settings.get())
    columns = await database.read(lambda store: store.use(RegisterColumnRepository).list_all())
    return await parse_in_subprocess(
        content, queued.layout, phone_region=settings.country, own_columns=columns
    )


_KINDS: tuple[UploadKind[Any, Any], ...] = (
    UploadKind(
        list_queued=lambda store: store.use(ImportRepository).list_queued(),
        read=_read_spreadsheet,
        save=save_parse_result,
        lost=ParsedList(fault="lost"),
        broken=ParsedList(fault=UnreadableReason.BROKEN),
    ),
    UploadKind(
        list_queued=reading.list_unread_versions,
        read=lambda _database, read_file, version: reading.read_version(read_file, version),
        save=reading.save_version_reading,
        lost=VersionReading(WordContent(Readability.MISSING)),
        broken=VersionReading(WordContent(Readability.DAMAGED)),
    ),
    UploadKind(
        list_queued=reading.list_unread_comments,
        read=lambda _database, read_file, comment: reading.read_comment(read_file, comment),
        save=reading.save_remarks,
        lost=(),
        broken=(),
    ),
)


def _list_pending(store: Store) -> list[tuple[UploadKind[Any, Any], Any]]:
    """Return every queued upload, together with its kind."""
    pending = []
    for kind in _KINDS:
        for upload in kind.list_queued(store):
            pending.append((kind, upload))
    return pending


class UploadReadingWorker(SleepingWorker):
    """Reads pending uploads one at a time; one interrupted by a crash is read again."""

    name = "upload reading"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        read_file: ReadFile,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._app = app_context
        self._read_file = read_file

    async def read_pending(self) -> None:
        """Read all pending uploads and save the results.

        An upload stays pending while its file waits for the download, whose commit wakes us.
        """
        pending = await self._database.read(_list_pending)
        for kind, upload in pending:
            self._stalls.record_progress()
            result = await self._read(kind, upload)
            if result is not None:
                await self._commit_result(kind, upload, result)

    async def _run_once(self) -> None:
        await self.read_pending()

    async def _read(self, kind: UploadKind[Upload, Result], upload: Upload) -> Result | None:
        """Return the result, or None if a file is not there yet."""
        try:
            return await kind.read(self._database, self._read_file, upload)
        except DeliveryError as error:
            if error.failure.outcome in PERMANENT_OUTCOMES:
                return kind.lost
            return None

    async def _commit_result(
        self, kind: UploadKind[Upload, Result], upload: Upload, result: Result
    ) -> None:
        """Save the result; if that raises, report the file as broken to avoid retries."""

        async def commit(value: Result) -> None:
            await self._database.transaction(
                lambda store: kind.save(Context(self._now(), store, self._app), upload, value)
            )

        try:
            await commit(result)
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception("saving an upload failed", exc_info=error)
            await commit(kind.broken)
