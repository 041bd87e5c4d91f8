"""The setting PLUGINS, tried with imaginary plug-ins."""

from __future__ import annotations

import pytest

from bot.config.errors import SettingsError
from bot.config.settings import read_settings

NEEDS = {"digest": ("notes",), "notes": (), "weather": ()}


@pytest.fixture(autouse=True)
def imaginary_plugins(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("bot.lib.plugins.list_installed", lambda: tuple(NEEDS))
    monkeypatch.setattr("bot.lib.plugins.list_needs", NEEDS.get)


@pytest.mark.parametrize(
    ("value", "loaded"),
    [
        ("", tuple(NEEDS)),
        ("all", tuple(NEEDS)),
        ("none", ()),
        ("Notes, digest,notes", ("digest", "notes")),
    ],
)
def test_the_chosen_plugins_are_loaded_in_alphabetical_order(monkeypatch, value, loaded):
    monkeypatch.setenv("PLUGINS", value)
    assert read_settings().plugins == loaded


@pytest.mark.parametrize(
    ("value", "problem"),
    [
        ("nots", r"there is no plug-in nots \(installed: digest, notes, weather\)"),
        ("none,notes", "there is no plug-in none"),
        ("digest,weather", "the plug-in digest also needs notes"),
    ],
)
def test_a_wrong_list_is_explained(monkeypatch, value, problem):
    monkeypatch.setenv("PLUGINS", value)
    with pytest.raises(SettingsError, match=f"^PLUGINS: {problem}"):
        read_settings()


def test_a_deleted_plugin_that_another_needs_is_named(monkeypatch):
    monkeypatch.setattr("bot.lib.plugins.list_installed", lambda: ("digest",))
    with pytest.raises(SettingsError, match="digest also needs notes"):
        read_settings()
