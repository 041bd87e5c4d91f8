"""A whole cluster in one process.

The product on the stand-in, a clock that tests move, people who act.
"""

from __future__ import annotations

import pickle
import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from hashlib import blake2b
from pathlib import Path
from typing import Self

from bot.address import telegram_address
from bot.admin import commands
from bot.admin.startup import appoint_first_organisers
from bot.app import build_app
from bot.channels.email.channel import Mailer
from bot.channels.telegram.client import create_client
from bot.config.settings import Settings
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.file_store import FILES_FOLDER
from bot.registry import ALL_FEATURES
from bot.sandbox.demo.driver import QuickTime, Stage
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.in_process import WithoutSockets
from storage.store import Store
from tests.support.empty_database import open_empty

TOKEN = "4200000000:AAtest-token-of-the-stand-in-opens-nothing"
OUTSIDE = ("world", "log", "acceptances", "faults", "pacing")
BEGINNING = datetime(2026, 3, 2, 3, 0, tzinfo=UTC)  # a Monday, 10:00 in Novosibirsk


class Clock:
    """Stands still until a test moves it."""

    def __init__(self, moment: datetime = BEGINNING) -> None:
        self.moment = moment

    def now(self) -> datetime:
        return self.moment

    def seconds(self) -> float:
        return self.moment.timestamp()

    def tick(self, **delta: float) -> None:
        self.moment += timedelta(**delta)


class Quick(QuickTime):
    """Waiting takes no time here; time that a test lets pass has passed here too."""

    def __init__(self, clock: Clock) -> None:
        super().__init__()
        self._of_the_test = clock
        self._looked_at = clock.now().timestamp()

    def clock(self) -> float:
        now = self._of_the_test.now().timestamp()
        self._seconds += max(0.0, now - self._looked_at)  # this clock never goes back
        self._looked_at = now
        return self._seconds


@dataclass(frozen=True)
class State:
    """All that a cluster consists of while nothing is under way: equal states go on equally."""

    database: bytes
    telegram: bytes
    moment: datetime
    files: dict[Path, bytes]
    """The file store, by path relative to the data folder."""

    def mark(self) -> tuple[bytes, bytes, datetime]:
        """Return what takes less room and tells this state from every other."""
        return _digest(self.database), _digest(self.telegram), self.moment


class World(Stage):
    """A Stage that can be shut and opened again on the same file."""

    clock: Clock
    settings: Settings

    @classmethod
    async def open(
        cls,
        settings: Settings,
        *,
        clock: Clock | None = None,
        telegram: Telegram | None = None,
        flood_clock: Callable[[], float] | None = None,
        pacing: RateLimiter | None = None,
        mail: Mailer | None = None,
    ) -> Self:
        clock = clock or Clock()
        telegram = telegram or Telegram(now=clock.now, token=TOKEN)
        client = create_client(TOKEN, api_url="http://stand-in", request=WithoutSockets(telegram))
        database = await open_empty(settings.database_path)
        await database._writer.execute("PRAGMA synchronous = OFF")  # no test cuts the power
        quick = Quick(clock)
        app = build_app(
            settings,
            client,
            database,
            now=clock.now,
            rate_limiter=pacing or RateLimiter(1000, clock=quick.clock, sleep=quick.sleep),
            throttle_clock=flood_clock or clock.seconds,
            mailer=mail,
        )
        world = cls(app, telegram)
        world.clock, world.settings = clock, settings
        await database.transaction(
            lambda store: appoint_first_organisers(store, settings.organisers, clock.now())
        )
        await app.telegram_startup.run_once()
        return world

    async def restart(self) -> World:
        """End the process and begin another on the same file, with the same Telegram outside."""
        await self.app.close()
        return await World.open(
            self.settings, clock=self.clock, telegram=self.telegram, mail=self.app.mailer
        )

    async def on_the_console(self, act: str, account: int) -> dict[str, object]:
        """Let whoever runs the bot type a command beside it."""
        asked = {"act": act, "who": telegram_address(account)}
        app = self.app
        return await commands.execute_command(app.database, app.context, asked, now=self.clock.now)

    async def state(self) -> State:
        """Return what `become` makes of another world."""
        writer = self.app.database._writer
        outside = {name: getattr(self.telegram, name) for name in OUTSIDE}
        database = await writer.call(writer.raw.serialize)
        files = _read_stored_files(self.settings.data_dir)
        return State(_as_one_file(database), pickle.dumps(outside), self.clock.moment, files)

    async def become(self, state: State) -> None:
        """Put another cluster in the place of this one, without a restart."""
        writer = self.app.database._writer

        def put() -> None:
            with closing(sqlite3.connect(":memory:")) as kept:
                kept.deserialize(state.database)
                kept.backup(writer.raw)

        await writer.call(put)
        vars(self.telegram).update(pickle.loads(state.telegram))
        self.clock.moment = state.moment
        _write_stored_files(self.settings.data_dir, state.files)

    async def rows(self, sql: str) -> list[tuple[object, ...]]:
        """Look into the database as an auditor would, to prove what is and what is not kept."""

        def unit(store: Store) -> list[tuple[object, ...]]:
            cursor = store.journal._sql._connection.execute(sql)
            return [tuple(row) for row in cursor.fetchall()]

        return await self.app.database.read(unit)

    def undeclared(self) -> set[str]:
        """Return the kinds of messages that were planned though no feature says if they hold."""
        with closing(sqlite3.connect(self.settings.database_path)) as file:
            planned = {kind for (kind,) in file.execute("SELECT DISTINCT kind FROM deliveries")}
        return planned - declared_kinds()

    def calls(self) -> list[str]:
        """Return the names of the Bot API calls so far, without asking for updates."""
        return [call.method for call in self.telegram.log if call.method != "getupdates"]


def _read_stored_files(data_dir: Path) -> dict[Path, bytes]:
    paths = (data_dir / FILES_FOLDER).rglob("*")
    return {path.relative_to(data_dir): path.read_bytes() for path in paths if path.is_file()}


def _write_stored_files(data_dir: Path, files: dict[Path, bytes]) -> None:
    for name, content in files.items():
        path = data_dir / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def _digest(content: bytes) -> bytes:
    return blake2b(content, digest_size=16).digest()


def _as_one_file(database: bytes) -> bytes:
    """Turn off WAL, which a database in memory cannot have; leave out what counts its changes."""
    header = bytearray(database[:100])
    header[18:20] = b"\1\1"
    for counter in (24, 40, 92):
        header[counter : counter + 4] = bytes(4)
    return bytes(header) + database[100:]


def declared_kinds() -> set[str]:
    """Return the kinds of messages for which somebody says whether they still hold."""
    return set(ALL_FEATURES.before_send)


def settings_for(folder: Path, **changes: object) -> Settings:
    """Return settings of a test cluster in a folder of its own."""
    known = {
        "data_dir": folder,
        "database_url": f"sqlite:///{folder}/veche.db",
        "cluster_name": "Медико-технологический кластер",
        "operator_name": "АО «Обской медтехнопарк»",
        "operator_address": "630000, г. Новосибирск, ул. Примерная, д. 1",
        "organisers": (telegram_address(101), telegram_address(102)),
    }
    return Settings.model_construct(**{**_defaults(), **known, **changes})


def _defaults() -> dict[str, object]:
    return {name: field.default for name, field in Settings.model_fields.items()}
