"""Settings for organisers' addresses and for enabling the email channel."""

from __future__ import annotations

import pytest

from bot.config.errors import SettingsError
from bot.config.settings import read_settings


@pytest.mark.parametrize(
    ("value", "addresses"),
    [
        ("1", ["telegram:1"]),
        (" 1, 2 ,1,", ["telegram:1", "telegram:2"]),
        ("5000000000; Olga@Cluster.example", ["telegram:5000000000", "email:olga@cluster.example"]),
    ],
)
def test_organisers_are_parsed_as_telegram_ids_and_emails(monkeypatch, value, addresses):
    monkeypatch.setenv("ORGANISERS", value)
    assert [":".join(address) for address in read_settings().organisers] == addresses


EMAIL_ENV = {
    "MAIL_URL": "smtps://cluster:hunter2@mail.example:465",
    "MAIL_FROM": "Кластер <cluster@cluster.example>",
    "PUBLIC_URL": "https://cluster.example",
}


@pytest.mark.parametrize("missing", EMAIL_ENV)
def test_email_requires_all_three_settings(monkeypatch, missing):
    for name, value in EMAIL_ENV.items():
        monkeypatch.setenv(name, "" if name == missing else value)
    with pytest.raises(SettingsError) as raised:
        read_settings()
    message = str(raised.value)
    assert message.startswith(f"{missing}: it is empty but required")
    assert "hunter2" not in message
    monkeypatch.setenv(missing, EMAIL_ENV[missing])
    assert read_settings().channels == ("email",)
