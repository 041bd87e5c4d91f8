"""Reading the files of CLUSTERS_DIR, and the keys of each cluster."""

from __future__ import annotations

import os
import sys
import time
from pathlib import Path
from types import ModuleType

import pytest

from bot.channels.web.sessions import Authenticator, Visitor
from bot.config import keys
from bot.config.clusters import (
    INHERITED_SETTINGS,
    PROCESS_SETTINGS,
    find_cluster,
    read_clusters,
    reread_clusters,
)
from bot.config.errors import SettingsError
from bot.config.logs import list_secret_values
from bot.config.settings import Settings, read_settings
from bot.lib.address import telegram_address

MAIL = "MAIL_URL=smtp://mail.example\nMAIL_FROM=a@mail.example\n"


@pytest.fixture(autouse=True)
def clusters_dir(isolated_environment: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CLUSTERS_DIR", "clusters")
    monkeypatch.setitem(sys.modules, "psycopg", ModuleType("psycopg"))  # it may not be installed
    Path("clusters").mkdir()


def write(name: str, text: str) -> None:
    path = Path("clusters", f"{name}.env")
    path.write_text(text, encoding="utf-8")
    path.chmod(0o600)


def list_problems() -> dict[str, str]:
    return {cluster.name: cluster.problem for cluster in read_clusters(read_settings())}


def test_cluster_inherits_only_the_listed_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    private = {
        "BOT_TOKEN": "9:process",
        "ORGANISERS": "101",
        "CLUSTER_NAME": "Centre",
        "PUBLIC_URL": "https://centre.example",
        "MAIL_URL": "smtp://mail.example",
        "MAIL_FROM": "centre@mail.example",
        "MAILBOX_URL": "imap://centre@mail.example",
        "HEARTBEAT_URL": "https://monitor.example/centre",
        "MAILBOX_AUTHSERV_ID": "mail.example",
        "WEBHOOK_URL": "https://centre.example/hook",
        "WEBHOOK_SECRET": "w" * 16,
        "CLUSTER_CREATED": "2027-01-31",
    }
    shared = {*PROCESS_SETTINGS, *INHERITED_SETTINGS}
    assert {name.lower() for name in private} == Settings.model_fields.keys() - shared
    for name, value in (private | {"OPERATOR_NAME": "Centre", "TIME_ZONE": "UTC"}).items():
        monkeypatch.setenv(name, value)
    write("north", "BOT_TOKEN=1:a\nTIME_ZONE=Asia/Omsk\nCOUNTRY=kz\nOPERATOR_NAME=\n")
    north = find_cluster(read_settings(), "north")
    for name in map(str.lower, private.keys() - {"BOT_TOKEN"}):
        assert getattr(north, name) == Settings.model_fields[name].default
    assert north.bot_token.get_secret_value() == "1:a"
    assert (north.operator_name, north.time_zone.key) == ("Centre", "Asia/Omsk")
    assert north.country == "KZ"
    assert north.database_path == Path("data/clusters/north/veche.db")


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("North", "BOT_TOKEN=1:a", "the file's name is invalid"),
        ("n" * 41, "BOT_TOKEN=1:a", "the file's name is invalid"),
        ('a"b', "BOT_TOKEN=1:a", "the file's name is invalid"),
        ("north", "", "BOT_TOKEN: it is empty"),
        ("north", "BOT_TOKEN=hunter22", "BOT_TOKEN: this does not look like a token"),
        ("north", "BOT_TOKEN_FILE=~no-such-user/a", "BOT_TOKEN_FILE: cannot read"),
        ("north", "BOT_TOKEN=1:a\nDATABASE_URL=sqlite:///a\0b", "DATABASE_URL: this is not"),
        ("north", "BOT_TOKEN_FILE=missing", "BOT_TOKEN_FILE: cannot read"),
        ("north", "BOT_TOKN=1:a", "did you mean BOT_TOKEN?"),
        ("north", "BOT_TOKEN=1:a\nDATA_DIR=data", "DATA_DIR: it applies to the whole process"),
        ("north", "BOT_TOKEN=1:a\nSECRET_KEY_FILE=k", "SECRET_KEY_FILE: it applies to the whole"),
        ("north", "BOT_TOKEN=1:a\nDATABASE_URL=postgresql://h/d", "SECRET_KEY: it is required"),
        ("north", "BOT_TOKEN=1:a\nWEBHOOK_URL=https://[", "WEBHOOK_URL: this is not an address"),
    ],
)
def test_bad_file_affects_only_its_cluster(name: str, text: str, expected: str) -> None:
    write(name, text)
    write("south", "BOT_TOKEN=2:b")
    problems = list_problems()
    assert expected in problems[name]
    assert "hunter22" not in problems[name]
    assert problems["south"] == ""


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("BOT_TOKEN=7:old", "BOT_TOKEN=7:new"),
        ("PUBLIC_URL=https://a.example", "PUBLIC_URL=https://A.example:8443"),
        ("WEBHOOK_URL=https://a.example/hook", "WEBHOOK_URL=https://a.example:443/hook"),
        ("MAILBOX_URL=imap://box:1@mail.example", "MAILBOX_URL=imaps://Box:2@mail.example:993"),
        ("DATABASE_URL=sqlite:///data/clusters/../one.db", "DATABASE_URL=sqlite:///data/one.db"),
    ],
)
def test_clusters_that_share_something_are_both_refused(first: str, second: str) -> None:
    for name, line in {"a": first, "b": second, "c": ""}.items():
        write(name, f"{MAIL}PUBLIC_URL=https://{name}.test\n{line}")
    problem = f"{first.partition('=')[0]}: it is the same in a and b; allowed: one for each cluster"
    assert list_problems() == {"a": problem, "b": problem, "c": ""}


def test_empty_folder_and_a_shared_sqlite_file_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(SettingsError, match="CLUSTERS_DIR: no clusters"):
        list_problems()
    monkeypatch.setenv("DATABASE_URL", "sqlite:///all.db")
    with pytest.raises(SettingsError, match="cannot share an SQLite file"):
        list_problems()


def test_links_end_at_another_cluster_and_at_a_restore(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SECRET_KEY", "k" * 32)
    write("north", "BOT_TOKEN=1:a")
    write("south", "BOT_TOKEN=2:b")

    def signer(name: str, last_restore: str = "") -> Authenticator:
        key = keys.web_signing_key(find_cluster(read_settings(), name), last_restore)
        return Authenticator(key, is_secure=True)

    visitor = Visitor.new(telegram_address(101))
    file_token = signer("north").create_file_token(visitor, "", "file:1")
    signers = (signer("north"), signer("south"), signer("north", "restored"))
    for verifier, is_valid in zip(signers, (True, False, False), strict=True):
        assert bool(verifier.verify_file_token(visitor, "", file_token)) is is_valid


def test_key_in_the_data_folder_is_used(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delenv("CLUSTERS_DIR")
    Path("data").mkdir()
    Path("data/page_secret").write_text("stored\n")
    assert keys.web_signing_key(read_settings(), "restored") == "stored"


def test_signed_request_expires_and_needs_a_key(monkeypatch: pytest.MonkeyPatch) -> None:
    keyless = read_settings()
    assert keys.verify_request(keyless, "test", keys.sign_request(keyless, "test", ["a"])) is None
    monkeypatch.setenv("SECRET_KEY", "k" * 32)
    header = keys.sign_request(read_settings(), "test", ["a"])
    assert keys.verify_request(read_settings(), "test", header) == ["a"]
    later = time.time() + keys.SIGNATURE_SECONDS + 1
    monkeypatch.setattr(time, "time", lambda: later)
    assert keys.verify_request(read_settings(), "test", header) is None


def test_webhook_on_the_host_of_another_cluster_stops_only_its_own_cluster() -> None:
    write("north", "BOT_TOKEN=1:a\nPUBLIC_URL=https://north.example\n")
    write("south", "BOT_TOKEN=2:b\nWEBHOOK_URL=https://north.example/login\n")
    problems = list_problems()
    assert problems["north"] == ""
    assert problems["south"].startswith("WEBHOOK_URL: its host serves the pages of north")


def test_odd_name_and_password_can_be_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SECRET_KEY", "k" * 32)
    write(os.fsdecode("юг".encode("cp1251")), "BOT_TOKEN=2:b")
    write("north", "BOT_TOKEN=1:a\nDATABASE_URL=postgresql://veche:a[hunter22]b@db/veche")
    assert list(list_problems()) == ["north", r"\xfe\xe3"]
    assert "a[hunter22]b" in list_secret_values(find_cluster(read_settings(), "north"))


def test_a_running_cluster_that_keeps_its_old_file_also_keeps_its_token() -> None:
    """O5."""
    write("north", "BOT_TOKEN=1:a\n")
    write("south", "BOT_TOKEN=2:b\n")
    running = read_clusters(read_settings())
    write("north", "BOT_TOKEN=2:b\n")
    write("west", "BOT_TOKEN=1:a\n")
    (*kept, west), refused = reread_clusters(read_settings(), running)
    assert kept == running
    assert west.settings is None
    assert {"north", "west"} <= refused.keys()
