"""Runs console commands that write: in the running bot, or locally if none is running.

Concurrent writers can corrupt the database (an SQLite bug fixed in 3.51.3), so only the process
that holds the data folder's lock writes. With PostgreSQL, only the cluster's owner does.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from contextlib import AbstractAsyncContextManager, suppress
from datetime import datetime
from functools import partial

import structlog

from bot.admin import console_http, import_export
from bot.admin.backups import BackupWorker
from bot.admin.checks import NoDatabaseError, read_database
from bot.admin.control_socket import CommandHandler, Json, send_command, serve_control_socket
from bot.admin.erasure import erase_by_ref
from bot.admin.organisers import ORGANISER_COMMANDS
from bot.admin.startup import open_configured_database
from bot.app import App
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import make_clock
from bot.core.file_store import FileStore, open_file_contents
from bot.people.spreadsheets.rules import ParsedSheet
from bot.refusal import Refusal
from bot.registry import build_app_context
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language, refusal_text
from bot.ui.request import Context
from storage.database import ClusterOwnedError, Database, DatabaseUnavailableError
from storage.store import Store

IMPORT_COMMAND = "participants load"
ERASE_COMMAND = "erase"

log = structlog.get_logger("veche.console")


def run_organiser_command(settings: Settings, name: str, address: Sequence[str] = ()) -> Json:
    """Run one of ORGANISER_COMMANDS, in the running bot if there is one; return its result.

    `address` is the person's (channel, address), if the command needs one. Raises FatalError if the
    command is refused.
    """
    return _run_command(settings, {"act": name, "who": address})


def run_import_command(
    settings: Settings, spreadsheet: ParsedSheet, *, update_existing: bool
) -> Json:
    """Import participants, in the running bot if there is one, and return the row counts.

    Raises FatalError if the import is refused.
    """
    command = {"act": IMPORT_COMMAND, "listing": spreadsheet.to_json(), "renews": update_existing}
    return _run_command(settings, command)


def run_erase_command(settings: Settings, ref: str) -> None:
    """Erase a person, in the running bot if there is one. Raises FatalError if it is refused."""
    _run_command(settings, {"act": ERASE_COMMAND, "ref": ref})


def _run_command(settings: Settings, command: Json) -> Json:
    result = None
    if settings.uses_postgres:
        result = asyncio.run(_run_on_postgres(settings, command))
    elif settings.data_dir.exists():
        result = send_command(settings.data_dir, command)
    if result is None:
        result = _run_locally(settings, command)
    if "refused" in result:
        raise FatalError(result["refused"])
    return result


def serve_console_commands(
    app: App, now: Callable[[], datetime]
) -> AbstractAsyncContextManager[None]:
    """Return a context manager that executes commands arriving on the control socket."""
    return serve_control_socket(app.settings.data_dir, command_handler(app, now))


def command_handler(app: App, now: Callable[[], datetime]) -> CommandHandler:
    """Return a function that executes a console command in the running bot."""
    return partial(execute_command, app.database, app.context, now=now)


async def _run_on_postgres(settings: Settings, command: Json) -> Json:
    """Send the command to the cluster's owner, or become the owner if there is none."""
    from bot.admin.postgres import describe_unavailable, find_owner  # noqa: PLC0415 - optional

    try:
        owner = find_owner(settings)
        if owner is None:
            return await _open_and_execute(settings, command)
        if owner.startswith("http"):
            settings.check_secret_key()
            return await console_http.send_command(settings, owner, command)
    except DatabaseUnavailableError as error:
        raise FatalError(f"DATABASE_URL: {describe_unavailable(error)}") from None
    except ClusterOwnedError:
        pass
    raise FatalError("another command or a starting worker holds the cluster: try again shortly")


def _run_locally(settings: Settings, command: Json) -> Json:
    try:
        with data_dir.exclusive_lock(settings.data_dir):
            return asyncio.run(_open_and_execute(settings, command))
    except data_dir.DataDirLockedError as error:
        raise FatalError(
            f"the bot (process {error.pid}) is starting or stopping: try again shortly"
        ) from None


async def _open_and_execute(settings: Settings, command: Json) -> Json:
    with suppress(NoDatabaseError):
        read_database(settings, lambda _: None)  # rejects an old schema: only start-up migrates
    now = make_clock(settings.test_clock_file)
    database = await open_configured_database(settings)
    try:
        result = await execute_command(database, build_app_context(settings), command, now=now)
        files = FileStore(open_file_contents(settings), database, download=None, now=now)
        await BackupWorker(settings, database, files, now=now).finish_erasures()
        return result
    finally:
        await database.close()


async def execute_command(
    database: Database, app_context: AppContext, command: Json, *, now: Callable[[], datetime]
) -> Json:
    """Execute the command named by `command["act"]` in one transaction; return its result.

    Any failure is returned as `{"refused": <English message>}` instead of being raised.
    """

    def run(store: Store) -> Json:
        context = Context(now(), store, app_context)
        if command["act"] == IMPORT_COMMAND:
            return import_export.import_participants(context, command)
        if command["act"] == ERASE_COMMAND:
            return erase_by_ref(context, command["ref"])
        return ORGANISER_COMMANDS[command["act"]](context, command["who"])

    try:
        return await database.transaction(run)
    except Refusal as refusal:
        translator = app_context.renderer.translator
        return {"refused": translator.to_plain_text(refusal_text(refusal), Language.EN)}
    except DatabaseUnavailableError as error:
        return {"refused": f"the database cannot be written to ({error}): try again later"}
    except Exception:
        log.exception("console command failed", command=command.get("act"))
        return {"refused": "internal error: see the bot's log"}
