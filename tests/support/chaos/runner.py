"""A prepared outbox, a stand-in full of trouble, and a worker that is killed again and again."""

from __future__ import annotations

import json
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

import httpx

from bot.address import Address, telegram_address
from bot.ui.rendering import RenderedScreen
from storage.database import open_database
from storage.outbox import Lane
from storage.store import Store
from tests.support import fork_server
from tests.support.bot_process import free_port
from tests.support.chaos import smtp_server, telegram_server
from tests.support.chaos.telegram_server import FIRST_ACCOUNT, POISON
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN

RUNS_AHEAD = 10
CAMPAIGNS = 2
OPEN = "('ready', 'sending')"
TABLES = {
    "deliveries": "SELECT id, person_id, kind, about, state, maybe, tries, message_id,"
    " settled_at, why, lane, channel, campaign_id, not_before FROM deliveries ORDER BY id",
    "attempts": "SELECT id, delivery_id, started_at, ended_at, outcome FROM attempts ORDER BY id",
    "people": "SELECT person_id AS id, CAST(address AS BIGINT) AS telegram_id, unreachable_since"
    " FROM identities ORDER BY id",
}


@dataclass(frozen=True)
class Life:
    """One process: when it began and was killed (`time.monotonic`), and the rows it left."""

    began: float
    ended: float
    left: dict[str, list[dict[str, Any]]]


@dataclass
class Trial:
    """What happened, as the checker wants it."""

    seed: int
    folder: Path
    people: int
    lives: list[Life] = field(default_factory=list)
    taken_back: dict[int, float] = field(default_factory=dict)
    mail_port: int = field(default_factory=free_port)
    began: datetime = field(default_factory=lambda: datetime.now(UTC))

    @property
    def database(self) -> Path:
        return self.folder / "data" / "veche.db"

    @property
    def log(self) -> Path:
        return self.folder / "calls.jsonl"

    @property
    def clock(self) -> Path:
        return self.folder / "clock.txt"

    @property
    def output(self) -> Path:
        return self.folder / "output.txt"

    @property
    def kills(self) -> int:
        return len(self.lives)

    def calls(self, after: int = 0) -> list[dict[str, Any]]:
        """Return the whole lines of the stand-in's log, from a place in it."""
        with self.log.open("rb") as log:
            log.seek(after)
            written = log.read()
        return [json.loads(line) for line in written[: written.rfind(b"\n") + 1].splitlines()]

    def rows(self) -> dict[str, list[dict[str, Any]]]:
        """Return the tables as they are now."""
        with closing(sqlite3.connect(f"file:{self.database}?mode=ro", uri=True)) as connection:
            connection.row_factory = sqlite3.Row
            return {
                name: [dict(row) for row in connection.execute(sql)] for name, sql in TABLES.items()
            }

    def now(self) -> datetime:
        """Return the time of the workers, for whom a pause before another try is soon over."""
        return self.began + RUNS_AHEAD * (datetime.now(UTC) - self.began)

    def tell_the_time(self) -> None:
        unfinished = self.clock.with_suffix(".new")
        unfinished.write_text(self.now().isoformat())
        unfinished.replace(self.clock)

    def is_settled(self) -> bool:
        with closing(sqlite3.connect(f"file:{self.database}?mode=ro", uri=True)) as connection:
            sql = f"SELECT 1 FROM deliveries WHERE state IN {OPEN} LIMIT 1"
            return connection.execute(sql).fetchone() is None


async def prepare(trial: Trial, *, reminders: int, notices: int) -> None:
    """Put two campaigns, reminders, notices, an expired one and a poisonous one into the outbox."""
    trial.database.parent.mkdir(mode=0o700)
    random = Random(trial.seed)
    database = await open_database(trial.database)

    def unit(store: Store) -> None:
        now = trial.now()
        by_letter = trial.people * (1 - smtp_server.SHARE)
        accounts = [FIRST_ACCOUNT + n for n in range(trial.people)]
        addresses = [
            smtp_server.address_of(account) if n >= by_letter else telegram_address(account)
            for n, account in enumerate(accounts)
        ]
        people = [_enter(store, address, now) for address in addresses]
        _announce(store, people[0], now)
        for number in range(1, CAMPAIGNS + 1):
            for person in people:
                _plan(store, person, f"a{number}", now, lane=Lane.BROADCAST)
        for number in range(reminders):
            _plan(store, random.choice(people), f"r{number}", now)
        for number in range(notices):
            _plan(store, random.choice(people), f"n{number}", now)
        _plan(store, people[-1], "late", now, expires_at=now - timedelta(seconds=1))
        _plan(store, people[len(people) // 2], POISON, now)

    await database.transaction(unit)
    await database.close()
    _join_campaigns(trial.database)


def _enter(store: Store, address: Address, now: datetime) -> int:
    entered = store.people.add_with_identity(
        address, ref=f"r{address.value}", name="", language="ru", now=now
    )
    if entered is None:
        raise LookupError(address)
    return int(entered.id)


def _announce(store: Store, by: int, now: datetime) -> None:
    for _ in range(CAMPAIGNS):
        store.announcements.add("важно", file="", actor_id=by, now=now)


def _plan(store: Store, person: int, about: str, now: datetime, **more: Any) -> None:
    body = RenderedScreen(f"Сообщение {about} для {person};").to_json()
    known = {"kind": "announcement" if about[0] == "a" else "notice"}
    store.deliveries.enqueue(person, key=about, body=body, now=now, **(known | more))


def _join_campaigns(path: Path) -> None:
    """Make the announcements as sent as a start of a campaign makes them."""
    with closing(sqlite3.connect(path)) as connection, connection:
        connection.execute(
            "UPDATE announcements SET audience = 'everybody', state = 'sent', sent_at = 0"
        )
        connection.execute(
            "UPDATE deliveries SET campaign_id = CAST(substr(about, 2) AS INTEGER)"
            " WHERE kind = 'announcement'"
        )


@contextmanager
def troubled(trial: Trial) -> Iterator[str]:
    """Run the stand-in as a process of its own and yield its address."""
    port = free_port()
    told = (trial.seed, trial.people, trial.log, port, trial.mail_port)
    with _running(trial, {}, telegram_server.serve, *told):
        address = f"http://127.0.0.1:{port}"
        _wait(lambda: _answers(f"{address}/bot{TOKEN}/getMe"))
        yield address


@contextmanager
def _running(
    trial: Trial, settings: dict[str, str], work: Callable[..., object], *arguments: object
) -> Iterator[None]:
    """Let a process work until the block ends, and kill it then."""
    process = fork_server.start(
        work, *arguments, folder=trial.folder, environment=settings, output=trial.output
    )
    try:
        yield
    finally:
        process.kill()
        process.join()


def _answers(url: str) -> bool:
    try:
        return httpx.get(url, trust_env=False, timeout=HANG_TIMEOUT_SECONDS).is_success
    except httpx.TransportError:
        return False


def _wait(holds: Any) -> None:
    until = time.monotonic() + HANG_TIMEOUT_SECONDS
    while not holds():
        if time.monotonic() > until:
            raise TimeoutError(holds)
        time.sleep(0.005)


def torment(trial: Trial, api: str, *, kills: int, pace: int, calls_of_a_life: int) -> None:
    """Kill workers at random moments, then let one finish; what is poisonous kills at once."""
    random = Random(trial.seed)
    settings = _settings(trial, api, pace)
    while trial.kills < kills or not trial.is_settled():
        is_last = trial.kills >= kills
        _live(trial, settings, until=None if is_last else random.randrange(calls_of_a_life))
        if trial.kills == kills // 2:
            _take_some_back(trial, random)


def _settings(trial: Trial, api: str, pace: int) -> dict[str, str]:
    return {
        "VECHE_ENV": "test",
        "TEST_CLOCK_FILE": str(trial.clock),
        "BOT_TOKEN": TOKEN,
        "TELEGRAM_API_URL": api,
        "DATA_DIR": str(trial.database.parent),
        "OPERATOR_NAME": "Оператор",
        "HTTP_PORT": str(free_port()),
        "PUBLIC_URL": "https://cluster.example.org",
        "MAIL_URL": f"smtp://127.0.0.1:{trial.mail_port}",
        "MAIL_FROM": "cluster@example.org",
        "MESSAGES_PER_SECOND": str(pace),
        "LOG_LEVEL": "DEBUG",
    }


def _live(trial: Trial, settings: dict[str, str], *, until: int | None) -> None:
    """Let a worker make so many calls, or settle everything, or call with poison: then kill it."""
    before = trial.log.stat().st_size

    def is_to_die() -> bool:
        trial.tell_the_time()
        if trial.is_settled():
            return True
        made = trial.calls(before)
        return any(POISON in call["text"] for call in made) or (
            until is not None and len(made) > until
        )

    trial.tell_the_time()
    began = time.monotonic()
    with _running(trial, settings, fork_server.veche, "run"):
        _wait(is_to_die)
        time.sleep(Random(f"{trial.seed} {trial.kills}").random() * 0.05)
    # One round trip lets the fake Telegram log the calls that the killed process had already sent.
    _wait(lambda: _answers(f"{settings['TELEGRAM_API_URL']}/bot{TOKEN}/getMe"))
    trial.lives.append(Life(began, time.monotonic(), trial.rows()))


def _take_some_back(trial: Trial, random: Random) -> None:
    """Cancel what waits for a few people, as a withdrawal does."""
    with closing(sqlite3.connect(trial.database)) as connection, connection:
        waiting = connection.execute(
            "SELECT id FROM deliveries WHERE state = 'ready' AND kind = 'announcement'"
        ).fetchall()
        for (row,) in random.sample(waiting, min(5, len(waiting))):
            connection.execute(
                "UPDATE deliveries SET state = 'cancelled', settled_at = 1 WHERE id = ?", (row,)
            )
            trial.taken_back[row] = time.monotonic()
