"""The test clock, which reads the current time from a file."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.config.errors import SettingsError
from bot.runtime.clock import make_clock

NOON = datetime(2026, 3, 2, 12, 0, tzinfo=UTC)


@pytest.fixture
def clock_file(tmp_path: Path) -> Path:
    file = tmp_path / "clock"
    file.write_text("2026-03-02T19:00:00+07:00\n")
    return file


def test_file_is_read_on_every_call(clock_file: Path) -> None:
    now = make_clock(clock_file)
    assert now() == NOON
    clock_file.write_text("2025-01-01T00:00:00")
    assert now() == datetime(2025, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize("partial_content", ["", "2026-0", "\udcff"])
def test_unreadable_file_returns_the_previous_time(clock_file: Path, partial_content: str) -> None:
    now = make_clock(clock_file)
    now()
    clock_file.write_text(partial_content, errors="surrogateescape")
    assert now() == NOON
    clock_file.unlink()
    assert now() == NOON


def test_file_missing_from_the_start_is_a_settings_error(tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match=r"TEST_CLOCK_FILE.*allowed"):
        make_clock(tmp_path / "nowhere")()
