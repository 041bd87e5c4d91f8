"""Advice names the command by which the program was started."""

from __future__ import annotations

import pytest

from bot.config.errors import program_name


@pytest.mark.parametrize(
    ("variable", "value", "command"),
    [
        ("UV", "/usr/bin/uv", "uv run veche"),
        ("VECHE_START_COMMAND", "docker compose up -d", "docker compose run --rm veche"),
    ],
)
def test_advice_works_where_veche_is_not_on_the_path(monkeypatch, variable, value, command):
    monkeypatch.setenv(variable, value)
    assert program_name() == command
