"""The console's link for an organiser."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

from pydantic import SecretStr

from bot.app.admin.backups import create_backup
from bot.app.admin.checks import read_database
from bot.app.admin.organiser_link import make_organiser_link
from bot.app.admin.restore import restore_backup
from bot.app.registry import build_app_context
from bot.config.settings import Settings
from bot.features.people.staff import links
from bot.framework.request import Context
from tests.support.stopped_cluster import appoint
from tests.support.world import make_settings


def start_cluster(folder: Path) -> Settings:
    """Return the settings of a new cluster, whose Telegram cannot be reached."""
    folder.mkdir(mode=0o700)
    telegram = {"bot_token": SecretStr("1:a"), "telegram_api_url": "http://127.0.0.1:9"}
    settings = make_settings(folder).model_copy(update=telegram)
    appoint(settings, 7)
    return settings


def is_valid(settings: Settings, code: object) -> bool:
    app, now = build_app_context(settings), datetime.now(UTC)
    return read_database(settings, lambda s: links.is_valid(Context(now, s, app), str(code)))


def test_link_is_made_without_writing_and_without_telegram(tmp_path: Path) -> None:
    settings = start_cluster(tmp_path / "data")
    before = settings.database_path.read_bytes()
    link = make_organiser_link(settings)
    assert f"/start {link['code']}" in str(link["instructions"])
    assert is_valid(settings, link["code"])
    assert settings.database_path.read_bytes() == before


def test_link_is_void_in_another_cluster_with_the_same_token_and_after_a_restore(
    tmp_path: Path,
) -> None:
    north, south = (start_cluster(tmp_path / name) for name in ("north", "south"))
    code = make_organiser_link(north)["code"]
    assert not is_valid(south, code)
    restore_backup(north, create_backup(north, None).path)
    assert not is_valid(north, code)
