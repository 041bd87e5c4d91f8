"""Messages that tell the operator why the database is unusable and what to do."""

from __future__ import annotations

from pathlib import Path

from bot.admin.backups import copies_of
from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import is_unavailable
from storage.migrations.migrate import (
    BASELINE_RELEASE,
    NewerSchema,
    OlderSchema,
    UnsupportedSchemaError,
)
from storage.readonly import find_damage


def in_words(error: Exception, settings: Settings) -> str:
    """Return an English explanation of a schema, write or corruption error, with the remedy."""
    path = settings.database_path
    if isinstance(error, NewerSchema):
        return f"{path} was written by a newer version: install that version or newer"
    if isinstance(error, OlderSchema):
        return f"{path} was written by an older version: start the bot, which brings it up to date"
    if isinstance(error, UnsupportedSchemaError):
        return f"{path} is too old for this version: start {BASELINE_RELEASE} once to upgrade it"
    if is_unavailable(error):
        return no_place(path, error)
    return _damaged(str(error), settings)


def no_place(path: Path, error: Exception) -> str:
    return f"{path} cannot be written ({error}): make room on its disk, or end what holds it"


def check_is_whole(settings: Settings) -> None:
    """Raise FatalError if the database file is corrupt or empty. A missing file passes.

    An empty file would otherwise be initialised as a new database, hiding the loss of data.
    """
    path = settings.database_path
    if not path.exists():
        return
    if not path.stat().st_size:
        raise FatalError(
            f"{path} is empty: {_way_back(settings)}; or delete it to begin from nothing"
        )
    if damage := find_damage(path):
        raise FatalError(_damaged(damage, settings))


def _damaged(words: str, settings: Settings) -> str:
    return f"{settings.database_path} is damaged ({words}): {_way_back(settings)}"


def _way_back(settings: Settings) -> str:
    newest = next(iter(copies_of(settings)), None)
    named = f" (the newest is {newest})" if newest else ""
    return f"stop the bot and bring a copy back by `restore FILE`{named}"
