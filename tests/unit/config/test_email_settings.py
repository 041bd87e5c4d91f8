"""Error messages for invalid email settings."""

from __future__ import annotations

import pytest

from bot.config.errors import SettingsError
from bot.config.settings import read_settings

EMAIL_ENV = {
    "PUBLIC_URL": "https://cluster.example",
    "MAIL_URL": "smtps://a:hunter2@mail.example",
    "MAIL_FROM": "cluster@example.org",
}


@pytest.mark.parametrize(
    ("overrides", "expected"),
    [
        ({"MAIL_URL": "hunter2.example:465"}, "MAIL_URL: this is not the address of a mail server"),
        ({"MAIL_URL": "smtps://a:hunter2#7@mail.example"}, "# is written as %23"),
        ({"MAILBOX_URL": "imaps://hunter2.example"}, "imaps://user:password@host:993"),
        ({"MAIL_FROM": "почта@кластер.рф"}, "MAIL_FROM: the name before @ must be in Latin"),
        ({"MAIL_FROM": "bot@кластер..рф"}, "a valid domain must follow it"),
        ({"PUBLIC_URL": "https://кластер..рф"}, "PUBLIC_URL: this is not an https address"),
        ({"PUBLIC_URL": ""}, "PUBLIC_URL: it is empty but required"),
        (
            {"MAIL_URL": "", "MAIL_FROM": "", "MAILBOX_URL": "imaps://a:b@c"},
            "email is not set up",
        ),
    ],
)
def test_invalid_setting_is_reported_without_its_value(
    monkeypatch: pytest.MonkeyPatch, overrides: dict[str, str], expected: str
) -> None:
    for name, value in (EMAIL_ENV | overrides).items():
        monkeypatch.setenv(name, value)
    with pytest.raises(SettingsError) as raised:
        read_settings()
    assert expected in str(raised.value)
    assert "hunter2" not in str(raised.value)
