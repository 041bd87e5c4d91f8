"""Has versions and returned files read outside the transaction."""

from __future__ import annotations

from typing import Any

from bot.framework.uploads import UploadKind
from bot.plugins.documents import reading
from bot.plugins.documents.reading import VersionReading
from bot.plugins.documents.word.rules import Readability, WordContent

KINDS: tuple[UploadKind[Any, Any], ...] = (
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
