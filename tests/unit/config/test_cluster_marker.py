"""Where the marker is written, and when `check` asks for it."""

from __future__ import annotations

import errno
from datetime import date
from pathlib import Path

import pytest

from bot.app.admin.checks import list_advice
from bot.config.cluster_marker import write_marker
from bot.config.settings import read_settings
from tests.support.fake_telegram import TOKEN

DAY = date(2027, 1, 31)
ENV = Path(".env")


def advice() -> str:
    return "\n".join(list_advice(read_settings()))


@pytest.mark.parametrize(
    "text",
    ["BOT_TOKEN={}", "\ufeffBOT_TOKEN={}\r\n", "BOT_TOKEN={}\nCLUSTER_CREATED=\nDATA_DIR=data\n"],
    ids=["no last newline", "Notepad", "example of 1.2.0"],
)
def test_marker_is_added_once_through_a_link(text):
    content = text.format(TOKEN).encode()
    Path("settings").write_bytes(content)
    ENV.symlink_to("settings")
    write_marker(DAY)
    write_marker(date(2028, 1, 1))
    assert read_settings().cluster_created == DAY
    assert read_settings().bot_token.get_secret_value() == TOKEN
    assert ENV.is_symlink()
    assert ENV.read_bytes().startswith(content)
    assert "CLUSTER_CREATED" not in advice()


def test_read_only_file_is_used_with_two_warnings(monkeypatch):
    def refuse(*_arguments: object) -> None:
        raise OSError(errno.EROFS, "Read-only file system")

    def open_for_reading(path: Path, mode: str = "r", *arguments: object, **options: object):
        if "+" in mode:
            refuse()
        return real_open(path, mode, *arguments, **options)

    ENV.write_text(f"BOT_TOKEN={TOKEN}\n")
    ENV.chmod(0o644)
    real_open = Path.open
    monkeypatch.setattr(Path, "open", open_for_reading)
    monkeypatch.setattr(Path, "chmod", refuse)
    write_marker(DAY)
    assert "chmod 600 .env" in advice()
    assert "CLUSTER_CREATED=" in advice()


def test_token_in_the_environment_needs_its_marker_there(monkeypatch):
    monkeypatch.setenv("BOT_TOKEN", TOKEN)
    ENV.touch()
    write_marker(DAY)
    assert f"CLUSTER_CREATED={DAY}" in advice()
    monkeypatch.setenv("CLUSTER_CREATED", str(DAY))
    assert "CLUSTER_CREATED" not in advice()
