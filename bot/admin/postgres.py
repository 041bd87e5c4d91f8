"""Opens the cluster's schema in PostgreSQL. Import this module only if the settings ask for it."""

from __future__ import annotations

import psycopg

from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import Database
from storage.migrate import NewerSchemaError
from storage.postgresql.adapter import Location
from storage.postgresql.database import open_postgres


def locate(settings: Settings) -> Location:
    return Location(settings.database_url.get_secret_value(), settings.postgres_schema)


async def open_database(settings: Settings, *, worker_url: str) -> Database:
    """See `open_configured_database`."""
    schema = f"DATABASE_URL: the schema {settings.postgres_schema}"
    try:
        return await open_postgres(locate(settings), owner_name=worker_url or "veche console")
    except NewerSchemaError:
        raise FatalError(f"{schema} was written by a newer version: install it") from None
    except psycopg.Error as error:
        raise FatalError(f"{schema} cannot be set up ({error})") from None
