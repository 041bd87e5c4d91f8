"""Runs console commands that write: in the running bot, or locally if none is running.

Concurrent writers can corrupt the database (an SQLite bug fixed in 3.51.3), so only the process
that holds the data folder's lock writes.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from datetime import datetime
from typing import TYPE_CHECKING

import structlog

from bot.admin import import_export
from bot.admin.checks import looked
from bot.admin.control_socket import Json, hand_over, listening
from bot.admin.organisers import ACTS
from bot.admin.startup import opened
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import clock
from bot.people.spreadsheets.rules import Listing
from bot.refusal import Refusal
from bot.registry import build_app_context
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language, refused
from bot.ui.request import Context
from storage.database import Busy, Database
from storage.store import Store

if TYPE_CHECKING:
    from bot.app import App

LOAD = "participants load"

log = structlog.get_logger("veche.console")


def change(settings: Settings, act: str, who: Sequence[str] = ()) -> Json:
    """Run one of ORGANISER_COMMANDS, in the running bot if there is one; return its result.

    `address` is the person's (channel, address), if the command needs one. Raises FatalError if the
    command is refused.
    """
    return _done(settings, {"act": act, "who": who})


def load_list(settings: Settings, listing: Listing, *, renews: bool) -> Json:
    """Import participants, in the running bot if there is one, and return the row counts.

    Raises FatalError if the import is refused.
    """
    return _done(settings, {"act": LOAD, "listing": listing.kept(), "renews": renews})


def _done(settings: Settings, asked: Json) -> Json:
    answer = None
    if settings.data_dir.exists():
        answer = hand_over(settings.data_dir, asked)
    if answer is None:
        answer = _changed_here(settings, asked)
    if "refused" in answer:
        raise FatalError(answer["refused"])
    return answer


def served(app: App, now: Callable[[], datetime]) -> AbstractAsyncContextManager[None]:
    """Return a context manager that executes commands arriving on the control socket."""

    async def answer(asked: Json) -> Json:
        done = await perform(app.database, app.context, asked, now=now)
        app.postman.wake()
        return done

    return listening(app.settings.data_dir, answer)


def _changed_here(settings: Settings, asked: Json) -> Json:
    try:
        with data_dir.opened(settings.data_dir):
            if settings.database_path.exists():
                looked(settings, lambda _: None)  # rejects an old schema: only start-up migrates
            return asyncio.run(_changed(settings, asked))
    except data_dir.Taken as taken:
        raise FatalError(
            f"the bot (process {taken.holder}) is starting or ending: type this again in a moment"
        ) from None


async def _changed(settings: Settings, asked: Json) -> Json:
    async with _open(settings) as database:
        now = clock(settings.test_clock_file)
        return await perform(database, build_app_context(settings), asked, now=now)


@asynccontextmanager
async def _open(settings: Settings) -> AsyncIterator[Database]:
    database = await opened(settings)
    try:
        yield database
    finally:
        await database.close()


async def perform(
    database: Database, app_context: AppContext, asked: Json, *, now: Callable[[], datetime]
) -> Json:
    """Execute the command named by `command["act"]` in one transaction; return its result.

    Any failure is returned as `{"refused": <English message>}` instead of being raised.
    """

    def unit(store: Store) -> Json:
        context = Context(now(), store, app_context)
        if asked["act"] == LOAD:
            return import_export.load(context, asked)
        return ACTS[asked["act"]](context, asked["who"])

    try:
        return await database.transaction(unit)
    except Refusal as refusal:
        return {"refused": app_context.renderer.texts.plain(refused(refusal), Language.EN)}
    except Busy as busy:
        return {"refused": f"the database cannot be written to ({busy}): type this again later"}
    except Exception:
        log.exception("a command of the console failed", act=asked.get("act"))
        return {"refused": "the bot stumbled over this: its log says why"}
