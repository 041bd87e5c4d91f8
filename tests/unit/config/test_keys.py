"""What the signing key depends on."""

from __future__ import annotations

import hmac
from pathlib import Path

import pytest

from bot.config.keys import web_signing_key
from bot.config.logs import list_secret_values
from bot.config.settings import Settings


@pytest.mark.parametrize(
    ("salt", "last_restore", "message"),
    [("", "", b"default/page_secret/"), ("north", "ab12", b"north/page_secret/ab12")],
)
def test_key_is_derived_as_for_the_links_already_sent(salt: str, last_restore: str, message: bytes):
    settings = Settings.from_values({"secret_key": "k" * 32, "secret_key_salt": salt})
    assert (
        web_signing_key(settings, last_restore) == hmac.digest(b"k" * 32, message, "sha256").hex()
    )


def test_without_the_setting_the_key_in_the_data_folder_is_used(tmp_path: Path):
    (tmp_path / "page_secret").write_text("stored\n")
    assert web_signing_key(Settings.from_values({"data_dir": tmp_path}), "restored") == "stored"


def test_password_with_brackets_is_redacted():
    settings = Settings.from_values({"database_url": "postgresql://veche:a[hunter22]b@db/veche"})
    assert "a[hunter22]b" in list_secret_values(settings)
