"""By which doors people come, as an operator writes it."""

from __future__ import annotations

import pytest

from bot.config.errors import SettingsError
from bot.config.settings import allowed_env_names, read_settings


@pytest.fixture(autouse=True)
def no_settings_from_outside(monkeypatch, tmp_path):
    for name in allowed_env_names():
        monkeypatch.delenv(name, raising=False)
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("written", "addresses"),
    [
        ("1", ["telegram:1"]),
        (" 1, 2 ,1,", ["telegram:1", "telegram:2"]),
        ("5000000000; Olga@Cluster.example", ["telegram:5000000000", "email:olga@cluster.example"]),
    ],
)
def test_organisers_are_numbers_and_addresses_with_commas(monkeypatch, written, addresses):
    monkeypatch.setenv("ORGANISERS", written)
    assert [":".join(each) for each in read_settings().organisers] == addresses


LETTERS = {
    "MAIL_URL": "smtps://cluster:hunter2@mail.example:465",
    "MAIL_FROM": "Кластер <cluster@cluster.example>",
    "PUBLIC_URL": "https://cluster.example",
}


@pytest.mark.parametrize("missing", LETTERS)
def test_letters_need_all_three_settings(monkeypatch, missing):
    for name, value in LETTERS.items():
        monkeypatch.setenv(name, "" if name == missing else value)
    with pytest.raises(SettingsError) as refused:
        read_settings()
    said = str(refused.value)
    assert said.startswith(f"{missing}: it is empty, and e-mail needs it")
    assert "hunter2" not in said
    monkeypatch.setenv(missing, LETTERS[missing])
    assert read_settings().channels == ("email",)
