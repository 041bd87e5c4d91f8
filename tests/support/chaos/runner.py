"""Fills an outbox, then repeatedly kills the bot as it delivers to unreliable servers."""

from __future__ import annotations

import json
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

import httpx

from bot.features.announcements import forms
from bot.features.people.models import (
    ListingDetails,
    ListingRole,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.framework.forms.questions import NO
from bot.framework.records.copies import NOTICE
from bot.framework.rendered import RenderedBlock, RenderedScreen
from bot.lib.address import Address, telegram_address
from storage.outbox import Priority
from storage.sqlite import open_database
from storage.store import Store
from tests.support import fork_server
from tests.support.bot_process import free_port
from tests.support.chaos import smtp_server, telegram_server
from tests.support.chaos.telegram_server import FIRST_ACCOUNT, POISON
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import START_TIME, TOKEN

CLOCK_SPEEDUP = 10
ANNOUNCEMENT_COUNT = 2
PENDING_STATES_SQL = "('ready', 'sending')"
TABLE_QUERIES = {
    "outbox": "SELECT id, person_id, kind, key, state, uncertain_attempts, failed_attempts,"
    " message_id, finished_at, reason, priority, channel, subject_id, not_before"
    " FROM outbox ORDER BY id",
    "outbox_attempts": "SELECT id, outbox_id, started_at, ended_at, outcome"
    " FROM outbox_attempts ORDER BY id",
    "people": "SELECT person_id AS id, CAST(address AS BIGINT) AS telegram_id, unreachable_since"
    " FROM identities ORDER BY id",
}


@dataclass(frozen=True)
class ProcessRecord:
    """One killed bot process. Times come from `time.monotonic`."""

    started_at: float
    ended_at: float
    tables: dict[str, list[dict[str, Any]]]
    """The results of `TABLE_QUERIES` just after the kill."""


@dataclass
class ChaosRun:
    """The parameters, files and history of one chaos test."""

    seed: int
    folder: Path
    recipient_count: int
    processes: list[ProcessRecord] = field(default_factory=list)
    cancelled_at: dict[int, float] = field(default_factory=dict)
    """Delivery id -> the monotonic time at which the test cancelled it."""
    mail_port: int = field(default_factory=free_port)
    started_at: datetime = field(default_factory=lambda: datetime.now(UTC))

    @property
    def database_path(self) -> Path:
        return self.folder / "data" / "veche.db"

    @property
    def call_log(self) -> Path:
        return self.folder / "calls.jsonl"

    @property
    def clock_file(self) -> Path:
        return self.folder / "clock.txt"

    @property
    def output(self) -> Path:
        return self.folder / "output.txt"

    @property
    def kills(self) -> int:
        return len(self.processes)

    def read_calls(self, offset: int = 0) -> list[dict[str, Any]]:
        """Return the complete records of the call log, starting at a byte offset."""
        with self.call_log.open("rb") as log:
            log.seek(offset)
            content = log.read()
        return [json.loads(line) for line in content[: content.rfind(b"\n") + 1].splitlines()]

    def _connect_read_only(self) -> closing[sqlite3.Connection]:
        uri = f"file:{self.database_path}?mode=ro"
        return closing(sqlite3.connect(uri, uri=True, timeout=HANG_TIMEOUT_SECONDS))

    def read_tables(self) -> dict[str, list[dict[str, Any]]]:
        with self._connect_read_only() as connection:
            connection.row_factory = sqlite3.Row
            return {
                name: [dict(row) for row in connection.execute(sql)]
                for name, sql in TABLE_QUERIES.items()
            }

    def now(self) -> datetime:
        """Return the bot's time, which is accelerated to shorten retry delays."""
        return START_TIME + CLOCK_SPEEDUP * (datetime.now(UTC) - self.started_at)

    def write_clock_file(self) -> None:
        temporary_file = self.clock_file.with_suffix(".new")
        temporary_file.write_text(self.now().isoformat())
        temporary_file.replace(self.clock_file)

    def is_settled(self) -> bool:
        with self._connect_read_only() as connection:
            sql = f"SELECT 1 FROM outbox WHERE state IN {PENDING_STATES_SQL} LIMIT 1"
            return connection.execute(sql).fetchone() is None


async def fill_outbox(run: ChaosRun, *, reminders: int, notices: int) -> None:
    """Create the recipients and queue their announcements, reminders and notices.

    Also queues one expired message and one poison message.
    """
    run.database_path.parent.mkdir(mode=0o700)
    random = Random(run.seed)
    database = await open_database(run.database_path)

    def work(store: Store) -> None:
        now = run.now()
        first_email_index = run.recipient_count * (1 - smtp_server.EMAIL_ONLY_SHARE)
        accounts = [FIRST_ACCOUNT + n for n in range(run.recipient_count)]
        addresses = [
            smtp_server.email_address(account)
            if n >= first_email_index
            else telegram_address(account)
            for n, account in enumerate(accounts)
        ]
        people = [_add_person(store, address, now) for address in addresses]
        _add_announcements(store, now)
        for number in range(1, ANNOUNCEMENT_COUNT + 1):
            for person in people:
                _enqueue(store, person, f"a{number}", now, priority=Priority.BROADCAST)
        for number in range(reminders):
            _enqueue(store, random.choice(people), f"r{number}", now)
        for number in range(notices):
            _enqueue(store, random.choice(people), f"n{number}", now)
        _enqueue(store, people[-1], "late", now, expires_at=now - timedelta(seconds=1))
        _enqueue(store, people[len(people) // 2], POISON, now)

    await database.transaction(work)
    await database.close()
    _link_announcements(run.database_path)


def _add_person(store: Store, address: Address, now: datetime) -> int:
    """Add the only representative of a new organisation, which gets the same id."""
    person = store.people.add_with_identity(
        address, ref=f"r{address.value}", name="", language="ru", now=now
    )
    if person is None:
        raise LookupError(address)
    name = f"Организация {person.id}"
    details = OrganisationDetails(full_name=name, short_name=name)
    organisation_id = store.organisations.add(details, OrganisationStatus.VOTES)
    store.listings.add(
        organisation_id, person.id, ListingRole.MAIN, ListingDetails(), listed_by=None, now=now
    )
    return int(person.id)


def _add_announcements(store: Store, now: datetime) -> None:
    answers = {
        forms.TEXT: "важно",
        forms.FILES: "",
        forms.AUDIENCE: forms.EVERYBODY,
        forms.ACKNOWLEDGE: NO,
    }
    announcement = replace(forms.from_answers(answers, now), is_sent=True)
    for _ in range(ANNOUNCEMENT_COUNT):
        store.announcements.add(announcement)


def _enqueue(store: Store, person_id: int, key: str, now: datetime, **overrides: Any) -> None:
    text = f"Сообщение {key} для {person_id};"
    body = RenderedScreen(text, blocks=(RenderedBlock("text", text),)).to_json()
    store.outbox.enqueue(person_id, kind=NOTICE.name, key=key, body=body, now=now, **overrides)


def _link_announcements(path: Path) -> None:
    """Make the deliveries with the keys "a<id>" copies of those announcements."""
    with closing(sqlite3.connect(path)) as connection, connection:
        connection.execute(
            "UPDATE outbox SET subject_type = 'announcement',"
            " subject_id = CAST(substr(key, 2) AS INTEGER) WHERE key LIKE 'a%'"
        )


@contextmanager
def flaky_servers(run: ChaosRun) -> Iterator[str]:
    """Run the unreliable Telegram and SMTP servers in a subprocess; yield the API URL."""
    port = free_port()
    arguments = (run.seed, run.recipient_count, run.call_log, port, run.mail_port)
    with _run_process(run, {}, telegram_server.serve, *arguments):
        api_url = f"http://127.0.0.1:{port}"
        _wait_until(lambda: _is_responding(f"{api_url}/bot{TOKEN}/getMe"))
        yield api_url


@contextmanager
def _run_process(
    run: ChaosRun, settings: dict[str, str], target: Callable[..., object], *arguments: object
) -> Iterator[None]:
    process = fork_server.start(
        target, *arguments, folder=run.folder, environment=settings, output=run.output
    )
    try:
        yield
    finally:
        process.kill()
        process.join()


def _is_responding(url: str) -> bool:
    try:
        return httpx.get(url, trust_env=False, timeout=HANG_TIMEOUT_SECONDS).is_success
    except httpx.TransportError:
        return False


def _wait_until(condition: Any) -> None:
    deadline = time.monotonic() + HANG_TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(condition)
        time.sleep(0.005)


def deliver_with_kills(
    run: ChaosRun, api_url: str, *, kills: int, messages_per_second: int, max_calls_per_process: int
) -> None:
    """Kill the bot `kills` times at random points, then let it empty the outbox.

    Sending the poison message always causes a kill. Halfway through, a few pending deliveries are
    cancelled.
    """
    random = Random(run.seed)
    settings = _bot_environment(run, api_url, messages_per_second)
    while run.kills < kills or not run.is_settled():
        is_last = run.kills >= kills
        _run_and_kill_bot(
            run, settings, max_calls=None if is_last else random.randrange(max_calls_per_process)
        )
        if run.kills == kills // 2:
            _cancel_some_deliveries(run, random)


def _bot_environment(run: ChaosRun, api_url: str, messages_per_second: int) -> dict[str, str]:
    return {
        "VECHE_ENV": "test",
        "TEST_CLOCK_FILE": str(run.clock_file),
        "BOT_TOKEN": TOKEN,
        "TELEGRAM_API_URL": api_url,
        "DATA_DIR": str(run.database_path.parent),
        "OPERATOR_NAME": "Оператор",
        "HTTP_PORT": str(free_port()),
        "PUBLIC_URL": "https://cluster.example.org",
        "MAIL_URL": f"smtp://127.0.0.1:{run.mail_port}",
        "MAIL_FROM": "cluster@example.org",
        "MAIL_PACE": "100000/day",
        "MESSAGES_PER_SECOND": str(messages_per_second),
        "LOG_LEVEL": "DEBUG",
    }


def _run_and_kill_bot(run: ChaosRun, settings: dict[str, str], *, max_calls: int | None) -> None:
    """Kill a new bot once it exceeds `max_calls`, sends the poison or empties the outbox."""
    log_offset = run.call_log.stat().st_size

    def should_kill() -> bool:
        run.write_clock_file()
        if run.is_settled():
            return True
        calls = run.read_calls(log_offset)
        return any(POISON in call["text"] for call in calls) or (
            max_calls is not None and len(calls) > max_calls
        )

    run.write_clock_file()
    started_at = time.monotonic()
    with _run_process(run, settings, fork_server.run_cli, "run"):
        _wait_until(should_kill)
        time.sleep(Random(f"{run.seed} {run.kills}").random() * 0.05)
    # One round trip lets the fake Telegram log the calls that the killed process had already sent.
    _wait_until(lambda: _is_responding(f"{settings['TELEGRAM_API_URL']}/bot{TOKEN}/getMe"))
    run.processes.append(ProcessRecord(started_at, time.monotonic(), run.read_tables()))


def _cancel_some_deliveries(run: ChaosRun, random: Random) -> None:
    with closing(sqlite3.connect(run.database_path)) as connection, connection:
        waiting = connection.execute(
            "SELECT id FROM outbox WHERE state = 'ready' AND subject_id IS NOT NULL"
        ).fetchall()
        for (delivery_id,) in random.sample(waiting, min(5, len(waiting))):
            connection.execute(
                "UPDATE outbox SET state = 'cancelled', finished_at = 1 WHERE id = ?",
                (delivery_id,),
            )
            run.cancelled_at[delivery_id] = time.monotonic()
