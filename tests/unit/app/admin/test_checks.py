"""Checks of the database and the webhook only read, and report each problem with its remedy."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest
from pydantic import SecretStr

from bot.app.admin.checks import check_cluster, verify_journal
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.threads import run_in_thread
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from storage.migrate import FIRST_VERSION, list_migrations, migrate
from storage.sqlite import open_database
from tests.support.bot_process import wait_until
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.http_server import serve_asgi
from tests.support.problems import by_code
from tests.support.stopped_cluster import add_numbered_organiser, list_organisers
from tests.support.world import make_settings


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with a migrated database."""
    settings = make_settings(tmp_path)
    migrate(settings.database_path)
    return settings


def file_contents(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def change_schema_checksum(path: Path) -> None:
    with closing(sqlite3.connect(path)) as connection:
        connection.execute("PRAGMA application_id = 1")


def set_future_version(path: Path) -> None:
    with closing(sqlite3.connect(path)) as connection:
        connection.execute(f"PRAGMA user_version = {list_migrations()[-1][0] + 1}")


def truncate(path: Path) -> None:
    path.write_bytes(b"")


def zero_out_pages(path: Path) -> None:
    content = path.read_bytes()
    path.write_bytes(content[:4096] + bytes(16384) + content[20480:])


def overwrite_with_text(path: Path) -> None:
    path.write_bytes(b"nothing that SQLite knows" * 400)


@pytest.mark.parametrize(
    ("break_database", "remedy"),
    [
        (change_schema_checksum, "made by a development version"),
        (set_future_version, "install that version"),
        (truncate, "restore FILE"),
        (zero_out_pages, "restore FILE"),
        (overwrite_with_text, "restore FILE"),
    ],
)
def test_unusable_database_is_reported_with_a_remedy_and_unchanged(
    settings: Settings, break_database: Callable[[Path], None], remedy: str
) -> None:
    break_database(settings.database_path)
    assert_reported_and_unchanged(settings, remedy)


def test_a_pending_migration_is_reported_and_not_applied(settings: Settings) -> None:
    with closing(sqlite3.connect(settings.database_path)) as connection:
        connection.execute(f"PRAGMA user_version = {FIRST_VERSION}")
    assert_reported_and_unchanged(settings, "start the bot")


def assert_reported_and_unchanged(settings: Settings, remedy: str) -> None:
    before = file_contents(settings.data_dir)

    assert remedy in by_code(check_cluster(settings))["database-unusable"]
    for command in (verify_journal, list_organisers):
        with pytest.raises(FatalError, match=remedy):
            command(settings)
    assert file_contents(settings.data_dir) == before


def test_checking_a_healthy_database_changes_no_files(settings: Settings) -> None:
    before = file_contents(settings.data_dir)
    problems = by_code(check_cluster(settings))
    assert problems.keys() - {"calendar-outdated"} == {"no-organiser"}  # on the real date
    assert problems["no-organiser"].endswith("consent, or run “veche organiser”.")
    assert list_organisers(settings) == []
    assert file_contents(settings.data_dir) == before


def test_check_before_the_first_start_creates_nothing(tmp_path: Path) -> None:
    settings = make_settings(tmp_path / "new")
    assert check_cluster(settings) == []
    with pytest.raises(FatalError, match="first start creates it"):
        list_organisers(settings)
    assert not settings.data_dir.exists()


async def test_check_sees_the_latest_writes_of_a_running_bot(settings: Settings) -> None:
    database = await open_database(settings.database_path)
    await database.transaction(lambda store: add_numbered_organiser(store, 42))
    assert list_organisers(settings) == [42]
    await database.close()


async def test_check_reports_a_webhook_that_telegram_cannot_deliver_to(tmp_path: Path) -> None:
    telegram, webhook_url = FakeTelegram(now=Clock(), token=TOKEN), "http://127.0.0.1:9/hook"
    telegram.call("setWebhook", {"url": webhook_url})
    async with serve_asgi(create_bot_api_app(telegram)) as api_url:
        settings = make_settings(
            tmp_path / "data",
            bot_token=SecretStr(TOKEN),
            telegram_api_url=api_url,
            webhook_url=webhook_url,
        )
        assert await run_in_thread(check_cluster, settings) == []
        telegram.start(telegram.add_person("Анна").id)
        await wait_until(lambda: telegram.data.webhook.last_error_message)
        problems = by_code(await run_in_thread(check_cluster, settings))
        assert "cannot deliver updates (Connection refused)" in problems["telegram-down"]
        assert (telegram.data.webhook.url, len(telegram.data.updates)) == (webhook_url, 1)
        telegram.data.updates.clear()  # Telegram keeps its last error after a delivery
        assert await run_in_thread(check_cluster, settings) == []


async def test_check_reports_a_missing_webhook_once_the_bot_has_been_started(
    tmp_path: Path, settings: Settings
) -> None:
    telegram = FakeTelegram(now=Clock(), token=TOKEN)
    async with serve_asgi(create_bot_api_app(telegram)) as api_url:
        with_webhook = {
            "bot_token": SecretStr(TOKEN),
            "telegram_api_url": api_url,
            "webhook_url": "https://cluster.example/hook",
        }
        never_started = make_settings(tmp_path / "new", **with_webhook)
        assert await run_in_thread(check_cluster, never_started) == []
        started = settings.model_copy(update=with_webhook)
        problem = by_code(await run_in_thread(check_cluster, started))["telegram-down"]
    assert "no updates arrive" in problem
    assert "DNS record" in problem
