"""Loading and validating settings without revealing their values in errors."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest
from dotenv import dotenv_values

from bot.config.draft import SettingsDraft
from bot.config.errors import SettingsError
from bot.config.settings import Settings, read_settings, sandbox_settings
from tests.support.paths import ROOT

TOKEN = "1234567890:AAExampleExampleExampleExampleExamp"
ENV_EXAMPLE = ROOT / ".env.example"


@pytest.fixture(autouse=True)
def private_files():
    previous_umask = os.umask(0o077)
    yield
    os.umask(previous_umask)


def settings_error() -> str:
    """Load the settings, expect a failure and return its message."""
    with pytest.raises(SettingsError) as raised:
        read_settings()
    assert raised.value.exit_code == 2
    return str(raised.value)


def write_env(text: str, *, mode: int = 0o600) -> Path:
    path = Path(".env")
    path.write_text(text, encoding="utf-8")
    path.chmod(mode)
    return path


@pytest.mark.parametrize("name", ["CLUSTER_NAME", "OPERATOR_NAME", "OPERATOR_ADDRESS"])
def test_unquoted_hash_in_a_name_or_address_is_refused(name):
    write_env(f"HTTP_PORT=9000 # the page\n{name}=ул. Примерная, 1 # 5\n")
    message = settings_error()
    assert message.startswith(f".env, line 2: {name} would end before the #")
    write_env(f'HTTP_PORT=9000 # the page\n{name}="ул. Примерная, 1 # 5"\n')
    assert getattr(read_settings(), name.lower()) == "ул. Примерная, 1 # 5"


def test_pipe_as_a_secret_file_is_refused_without_waiting_for_a_writer(monkeypatch):
    os.mkfifo("token")
    monkeypatch.setenv("BOT_TOKEN_FILE", "token")
    assert settings_error() == "BOT_TOKEN_FILE: cannot read the file; allowed: a regular file"


def test_world_readable_secret_file_is_refused(monkeypatch):
    path = Path("token")
    path.write_text(TOKEN)
    path.chmod(0o644)
    monkeypatch.setenv("BOT_TOKEN_FILE", "token")
    message = settings_error()
    assert message.startswith("BOT_TOKEN_FILE: everybody can read the file; type chmod 600")
    path.chmod(0o440)
    assert read_settings().has_bot_token


def test_defaults_select_the_sandbox():
    settings = read_settings()
    assert not settings.has_bot_token
    assert settings.database_path == Path("data/veche.db")
    assert (settings.http_host, settings.http_port) == ("127.0.0.1", 8080)
    assert settings.time_zone.key == "Asia/Novosibirsk"


def test_environment_overrides_the_env_file(monkeypatch):
    write_env(f"BOT_TOKEN={TOKEN}\nHTTP_PORT=9000\nCLUSTER_NAME=Кластер Сибири\n")
    monkeypatch.setenv("HTTP_PORT", "9001")
    settings = read_settings()
    assert settings.has_bot_token
    assert settings.http_port == 9001
    assert settings.cluster_name == "Кластер Сибири"


def test_empty_value_counts_as_absent(monkeypatch):
    write_env(f"BOT_TOKEN={TOKEN}\nHTTP_PORT=\nORGANISERS=\nTIME_ZONE=\n")
    monkeypatch.setenv("BOT_TOKEN", "")
    settings = read_settings()
    assert settings.has_bot_token
    assert settings.http_port == 8080
    assert settings.organisers == ()


@pytest.mark.parametrize(
    ("name", "value", "allowed"),
    [
        ("BOT_TOKEN", "hunter2secret", "digits, a colon and letters"),
        ("TELEGRAM_API_URL", "ftp://hunter2", "https:// or http://"),
        ("TELEGRAM_API_URL", "http://[hunter2", "https:// or http://"),
        ("PROXY_URL", "hunter2:1080", "socks5://"),
        ("PROXY_URL", "socks5://hunter2", "host and port"),
        ("PROXY_URL", "http://hunter2:99999", "host and port"),
        ("DATABASE_URL", "mysql://hunter2", "sqlite:///"),
        ("DATABASE_URL", "sqlite:///:memory:", "sqlite:///"),
        ("ORGANISERS", "@hunter2", "user ids"),
        ("ORGANISERS", "12, -5", "user ids"),
        ("TIME_ZONE", "Mars/hunter2", "Europe/Moscow"),
        ("TIME_ZONE", "../hunter2", "Europe/Moscow"),
        ("COUNTRY", "hunter2", "ISO 3166"),
        ("COUNTRY", "XX", "ISO 3166"),
        ("COUNTRY", "NYSE", "ISO 3166"),
        ("DEFAULT_LANGUAGE", "hunter2", "ru or en"),
        ("CLUSTER_NAME", "hunter2" * 15, "up to 100 characters"),
        ("WEBHOOK_URL", "http://hunter2.example/hook", "https://"),
        ("WEBHOOK_URL", "https://hunter2.example:8080/hook", "443, 80, 88 or 8443"),
        ("WEBHOOK_URL", "https://hunter2.example/healthz", "https://"),
        ("WEBHOOK_SECRET", "hunter2", "16 to 256"),
        ("HTTP_PORT", "hunter2", "from 1 to 65535"),
        ("HTTP_PORT", "65536", "from 1 to 65535"),
        ("HTTP_PORT", "-7", "from 1 to 65535"),
        ("MESSAGES_PER_SECOND", "-7", "from 1 to 10000"),
        ("LOG_LEVEL", "hunter2", "DEBUG, INFO, WARNING or ERROR"),
        ("LOG_FORMAT", "hunter2", "console or json"),
        ("VECHE_ENV", "hunter2", "production or test"),
        ("FAIL_POINT", "hunter2", "VECHE_ENV=test"),
        ("TEST_CLOCK_FILE", "hunter2", "VECHE_ENV=test"),
    ],
)
def test_invalid_value_error_names_the_setting_and_allowed_values(
    monkeypatch, name, value, allowed
):
    monkeypatch.setenv(name, value)
    message = settings_error()
    assert message.startswith(f"{name}: ")
    assert allowed in message
    assert "\n" not in message
    assert value not in message
    assert "hunter2" not in message


def test_each_invalid_value_gets_its_own_error_line(monkeypatch):
    monkeypatch.setenv("HTTP_PORT", "x")
    monkeypatch.setenv("LOG_FORMAT", "y")
    assert [line.split(":")[0] for line in settings_error().splitlines()] == [
        "HTTP_PORT",
        "LOG_FORMAT",
    ]


@pytest.mark.parametrize("password", ["a@hunter2", "hunter2/", "a#hunter2", "hunter2?"])
def test_unescaped_database_password_is_refused_without_being_shown(monkeypatch, password):
    monkeypatch.setenv("DATABASE_URL", f"postgresql://veche:{password}@db/veche")
    message = settings_error()
    assert "%40" in message
    assert "hunter2" not in message


@pytest.mark.parametrize(
    ("url", "path"),
    [
        ("", "data/veche.db"),
        ("sqlite:///elsewhere/v.db", "elsewhere/v.db"),
        ("sqlite:////srv/v.db", "/srv/v.db"),
    ],
)
def test_database_path_is_derived_from_the_url(monkeypatch, url, path):
    monkeypatch.setenv("DATABASE_URL", url)
    assert read_settings().database_path == Path(path)


@pytest.mark.parametrize(
    ("url", "path"),
    [
        ("https://bot.example/hook/7", "/hook/7"),
        ("https://bot.example", "/"),
        ("http://127.0.0.1:9000/hook", "/hook"),
    ],
)
def test_webhook_path_is_derived_from_the_url(monkeypatch, url, path):
    monkeypatch.setenv("WEBHOOK_URL", url)
    assert read_settings().webhook_path == path


def test_misspelt_name_gets_a_suggestion_without_its_value():
    write_env("BOT_TOKKEN=hunter2\n")
    message = settings_error()
    assert message.startswith(".env, line 1: BOT_TOKKEN is not a setting; did you mean BOT_TOKEN?")
    assert "hunter2" not in message


@pytest.mark.parametrize("line", ["CLUSTERS_DIR=", "WORKER_URL=", "CLUSTERS_DIR=clusters"])
def test_a_removed_setting_is_refused_like_any_unknown_name(line):
    write_env(f"COUNTRY=KZ\n{line}\n")
    message = settings_error()
    assert ".env, line 2" in message
    assert "CHANGELOG.md says which lines to delete" in message


def test_unknown_name_error_points_to_the_example_file():
    write_env("HTTP_PORT=1\nPASSWORD=hunter2\n")
    message = settings_error()
    assert ".env, line 2" in message
    assert ".env.example" in message
    assert "hunter2" not in message


@pytest.mark.parametrize("line", [TOKEN, "BOT_TOKEN", f"BOT_TOKEN: {TOKEN}", f"'{TOKEN}"])
def test_malformed_line_is_reported_only_by_number(line, caplog):
    write_env(f"# a comment\n\n{line}\n")
    message = settings_error()
    assert ".env, line 3" in message
    assert "AAExample" not in message + caplog.text


def test_env_file_with_bom_and_crlf_is_read():
    Path(".env").write_bytes(b"\xef\xbb\xbfHTTP_PORT=9000\r\nLOG_FORMAT=json\r\n")
    settings = read_settings()
    assert (settings.http_port, settings.log_format) == (9000, "json")


def test_non_utf8_env_file_is_refused():
    Path(".env").write_bytes("CLUSTER_NAME=Кластер".encode("cp1251"))
    assert "UTF-8" in settings_error()


@pytest.mark.parametrize("mode", [0o644, 0o640, 0o604])
def test_env_file_with_a_token_is_made_private(mode):
    path = write_env(f"BOT_TOKEN={TOKEN}\n", mode=mode)
    assert read_settings().has_bot_token
    assert path.stat().st_mode & 0o777 == 0o600


def test_port_of_the_host_is_used_unless_http_port_is_set(monkeypatch):
    monkeypatch.setenv("PORT", "5000")
    assert read_settings().http_port == 5000
    assert read_settings(ENV_EXAMPLE).http_port == 5000
    write_env("HTTP_PORT=9000\n")
    assert read_settings().http_port == 9000


def test_env_file_without_a_token_may_be_world_readable():
    write_env("BOT_TOKEN=\nHTTP_PORT=9000\n", mode=0o644)
    assert read_settings().http_port == 9000


@pytest.mark.parametrize("name", ["BOT_TOKEN", "WEBHOOK_SECRET"])
def test_secret_can_be_read_from_a_file(monkeypatch, name):
    Path("secret").write_text(f"{TOKEN.replace(':', '0') if 'HOOK' in name else TOKEN}\n")
    monkeypatch.setenv(f"{name}_FILE", "secret")
    secret = getattr(read_settings(), name.lower()).get_secret_value()
    assert secret == Path("secret").read_text().strip()


def test_env_file_can_point_to_a_secret_file():
    Path("token").write_text(TOKEN)
    write_env("BOT_TOKEN_FILE=token\n", mode=0o644)
    assert read_settings().bot_token.get_secret_value() == TOKEN


@pytest.mark.parametrize("path", ["nowhere", ".", TOKEN])
def test_unreadable_secret_file_is_refused_without_its_path(monkeypatch, path):
    monkeypatch.setenv("BOT_TOKEN_FILE", path)
    message = settings_error()
    assert message.startswith("BOT_TOKEN_FILE: ")
    assert TOKEN not in message


def test_empty_secret_file_is_refused(monkeypatch):
    Path("token").touch()
    monkeypatch.setenv("BOT_TOKEN_FILE", "token")
    assert "empty" in settings_error()


def test_secret_set_both_directly_and_by_file_is_refused(monkeypatch):
    Path("token").write_text(TOKEN)
    monkeypatch.setenv("BOT_TOKEN_FILE", "token")
    monkeypatch.setenv("BOT_TOKEN", TOKEN)
    assert "one of the two" in settings_error()


def test_file_suffix_is_accepted_only_for_secrets():
    write_env("HTTP_PORT_FILE=port\n")
    assert "did you mean HTTP_PORT?" in settings_error()


def test_settings_hide_secrets_and_are_immutable(monkeypatch):
    monkeypatch.setenv("BOT_TOKEN", TOKEN)
    settings = read_settings()
    assert TOKEN not in repr(settings) + str(settings.model_dump())
    with pytest.raises(ValueError, match="frozen"):
        settings.http_port = 1


def test_sandbox_ignores_the_real_token_database_and_webhook(monkeypatch):
    monkeypatch.setenv("BOT_TOKEN", TOKEN)
    monkeypatch.setenv("DATABASE_URL", "sqlite:////srv/real.db")
    monkeypatch.setenv("WEBHOOK_URL", "https://bot.example/hook")
    settings = sandbox_settings(read_settings(), port=8081)
    assert settings.database_path == Path("data/sandbox/veche.db")
    assert not settings.has_bot_token
    assert not settings.webhook_url
    assert settings.http_port == 8081


def test_sandbox_refuses_a_non_loopback_host(monkeypatch):
    monkeypatch.setenv("HTTP_HOST", "0.0.0.0")
    with pytest.raises(SettingsError, match=r"HTTP_HOST.*127\.0\.0\.1"):
        sandbox_settings(read_settings())


def test_example_file_lists_every_setting_with_its_default_as_a_comment():
    assert not any(dotenv_values(ENV_EXAMPLE).values())
    uncommented = write_env(re.sub(r"(?m)^#(?=[A-Z])", "", ENV_EXAMPLE.read_text()))
    assert set(dotenv_values(uncommented)) == {name.upper() for name in Settings.model_fields}
    assert read_settings().model_dump() == Settings().model_dump()


@pytest.mark.parametrize("name", ["MAIL_URL", "MAILBOX_URL", "PROXY_URL", "WEBHOOK_SECRET"])
def test_env_file_with_any_secret_is_made_private_even_if_that_is_invalid(name):
    path = write_env(f"{name}=swordfish\n", mode=0o644)
    assert "swordfish" not in settings_error()
    assert path.stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("quote", ["", "'", '"'])
@pytest.mark.parametrize(
    "value",
    ["ab${cd}e", "${HOME}", "${cd:-x}", "a$HOME$$b", "$(id)`id`", "a#b", r"a\tb\new", "a  b=c"],
)
def test_values_that_are_written_by_hand_are_literal(value, quote):
    write_env(f"OPERATOR_NAME={quote}{value}{quote}\r\n")
    assert read_settings().operator_name == value
    assert SettingsDraft({})["operator_name"] == value


def test_a_password_with_a_dollar_sign_reaches_the_mail_client():
    url = "smtps://veche:ab${cd}e@mail.example.org:465"
    write_env(f"MAIL_URL={url}\nMAIL_FROM=a@example.org\nPUBLIC_URL=https://example.org\n")
    assert read_settings().mail_url.get_secret_value() == url


@pytest.mark.parametrize(
    "value", ["ab${cd}e", "it's", '"Луч" #1', "ends with \\", r"a\\b\n\'", "'both\"", "#first"]
)
def test_what_init_writes_is_read_back_unchanged(value):
    SettingsDraft({"OPERATOR_NAME": value, "OPERATOR_ADDRESS": "next"}).save()
    settings = read_settings()
    assert (settings.operator_name, settings.operator_address) == (value, "next")


@pytest.mark.parametrize(
    ("line", "message"),
    [
        (f"SECRET_KEY={'k' * 40} #rest", "would end before the #"),
        ("DATA_DIR=/srv/cluster #2", "would end before the #"),
        ("DATA_DIR=${HOME}/veche", "variables are not expanded"),
        ('OPERATOR_NAME="АО "Луч""', "the quotes do not enclose the whole value"),
        ("OPERATOR_NAME='O'Neil'", "the quotes do not enclose the whole value"),
    ],
)
def test_a_value_that_would_be_misread_is_refused(line, message):
    write_env(f"{line}\n")
    assert message in settings_error()


def test_a_comment_may_follow_a_path():
    write_env("DATA_DIR=/srv/veche # moved in #2\n")
    assert read_settings().data_dir == Path("/srv/veche")
