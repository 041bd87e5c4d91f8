"""Settings of letters: what is missing or cannot be read is named, and no password is shown."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.config.errors import SettingsError
from bot.config.settings import allowed_env_names, read_settings

LETTERS = {
    "PUBLIC_URL": "https://cluster.example",
    "MAIL_URL": "smtps://a:hunter2@mail.example",
    "MAIL_FROM": "cluster@example.org",
}


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"MAIL_URL": "hunter2.example:465"}, "MAIL_URL: this is not the address of a mail server"),
        ({"MAIL_URL": "smtps://a:hunter2#7@mail.example"}, "# is written as %23"),
        ({"MAILBOX_URL": "imaps://hunter2.example"}, "imaps://user:password@host:993"),
        ({"PUBLIC_URL": ""}, "PUBLIC_URL: it is empty, and e-mail needs it"),
        (
            {"MAIL_URL": "", "MAIL_FROM": "", "MAILBOX_URL": "imaps://a:b@c"},
            "no e-mail to answer",
        ),
    ],
)
def test_what_is_wrong_is_said_without_the_value(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, given: dict[str, str], said: str
) -> None:
    monkeypatch.chdir(tmp_path)
    for name in allowed_env_names():
        monkeypatch.delenv(name, raising=False)
    for name, value in (LETTERS | given).items():
        monkeypatch.setenv(name, value)
    with pytest.raises(SettingsError) as refused:
        read_settings()
    assert said in str(refused.value)
    assert "hunter2" not in str(refused.value)
