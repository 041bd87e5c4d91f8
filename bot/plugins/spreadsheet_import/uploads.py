"""Has a file, or a long pasted list, read outside the transaction."""

from __future__ import annotations

from bot.framework.uploads import ReadFile, UploadKind
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.spreadsheet_import.models import Import, ParsedList
from bot.plugins.spreadsheet_import.process import parse_in_subprocess
from bot.plugins.spreadsheet_import.reading.sheets import UnreadableReason
from bot.plugins.spreadsheet_import.repository import ImportRepository
from bot.plugins.spreadsheet_import.services import prepare_plan, save_parse_result
from storage.database import Database


async def _read_spreadsheet(database: Database, read_file: ReadFile, queued: Import) -> ParsedList:
    source = await read_file(queued.file) if queued.file else queued.messages
    settings = await database.read(lambda store: store.cluster_settings.get())
    columns = await database.read(lambda store: store.use(RegisterColumnRepository).list_all())
    return await parse_in_subprocess(
        source, queued.layout, phone_region=settings.country, own_columns=columns
    )


KINDS = (
    UploadKind(
        list_queued=lambda store: store.use(ImportRepository).list_queued(),
        read=_read_spreadsheet,
        save=save_parse_result,
        prepare=prepare_plan,
        lost=ParsedList(fault="lost"),
        broken=ParsedList(fault=UnreadableReason.BROKEN),
    ),
)
