"""Has the upload worker store the text of each new version, for the search."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.framework.request import Context
from bot.framework.uploads import ReadFile, UploadKind
from bot.plugins.documents.models import UnreadVersion
from bot.plugins.documents.process import extract_text
from bot.plugins.documents.repository import DocumentRepository

if TYPE_CHECKING:
    from storage.database import Database


async def _read_text(_database: Database, read_file: ReadFile, version: UnreadVersion) -> str:
    return await extract_text(await read_file(version.file))


def _save_text(context: Context, version: UnreadVersion, text: str) -> None:
    context.store.use(DocumentRepository).save_text(version, text)


KINDS = (
    UploadKind(
        list_queued=lambda store: store.use(DocumentRepository).list_unread_versions(),
        read=_read_text,
        save=_save_text,
        lost="",
        broken="",
    ),
)
