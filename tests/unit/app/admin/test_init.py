"""The `init` command, over HTTP to the fake Telegram and with local mail servers."""

from __future__ import annotations

import asyncio
import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from dotenv import dotenv_values

from bot.app.admin import checks
from bot.app.admin.backups import create_backup
from bot.app.admin.restore import restore_backup
from bot.app.registry import build_app_context
from bot.cli import init as init_module
from bot.cli.main import veche
from bot.config.data_dir import exclusive_lock
from bot.config.errors import FatalError
from bot.config.settings import allowed_env_names, read_settings
from bot.features.people.staff import links
from bot.framework.request import Context
from bot.runtime.clock import make_clock
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support.bot_process import free_port
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.http_server import serve_asgi
from tests.support.imap_server import PASSWORD, USER, serve_imap
from tests.support.paths import ROOT
from tests.support.smtp_server import serve_smtp

pytestmark = pytest.mark.sqlite_only

OPERATOR, STRANGER = 77, 78
ENTER = ""
SITE = "http://localhost:1"


@pytest.fixture(autouse=True)
async def telegram(tmp_path, monkeypatch):
    """A fake in which the operator has pressed Start; `.env` names it and holds nothing else."""
    for name in allowed_env_names():
        monkeypatch.delenv(name, raising=False)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(init_module, "configure_logging", lambda _settings: None)
    fake = FakeTelegram(now=Clock(), token=TOKEN)
    fake.add_person("Olga", person_id=OPERATOR)
    fake.add_person("Ivan", person_id=STRANGER)
    fake.start(OPERATOR)
    async with serve_asgi(create_bot_api_app(fake)) as url:
        Path(".env").write_text(f"# my note\nTELEGRAM_API_URL={url}\n")
        yield fake


@pytest.fixture
def answer(monkeypatch):
    """Run `init` as on a terminal, with exactly these lines typed."""

    async def run(*lines: object, args: tuple[str, ...] = ()) -> Result:
        with monkeypatch.context() as patch:
            patch.setattr(init_module, "_has_terminal", lambda: True)
            return await init(*args, typed="".join(f"{line}\n" for line in lines))

    return run


async def init(*args: str, typed: str = "", **environment: str) -> Result:
    """Run the command; raise the FatalError that it ends with."""
    return await asyncio.to_thread(
        CliRunner().invoke, veche, ["init", *args], typed, environment, catch_exceptions=False
    )


def saved(path: str = ".env") -> dict[str, str | None]:
    return dotenv_values(path)


def add_lines(*lines: str) -> None:
    Path(".env").write_text(Path(".env").read_text() + "".join(f"{line}\n" for line in lines))


def is_valid_link(code: str) -> bool:
    settings = read_settings()
    app, now = build_app_context(settings), make_clock(None)()
    return checks.read_database(
        settings, lambda store: links.is_valid(Context(now, store, app), code)
    )


async def test_answers_are_tried_and_saved_and_a_link_is_printed(answer, telegram):
    async with serve_smtp() as smtp, serve_imap() as imap:
        imap_server = imap.url.rpartition("@")[2]
        result = await answer(
            *(TOKEN, SITE),
            *(USER, f"127.0.0.1:{smtp.port}", "-", "50", "50 in 15 minutes"),
            *(imap_server, USER, PASSWORD),
            *("?", f"{OPERATOR}, olga@example.org"),
        )
    assert (saved()["MAIL_URL"], saved()["MAILBOX_URL"]) == (smtp.url, imap.url)
    assert "MAIL_PACE: this is not a number and a period" in result.output
    assert str(read_settings().mail_pace) == "50/15min"
    assert f"{OPERATOR}: 'Olga'" in result.output
    assert len(telegram.data.updates) == 1  # the bot will still answer that Start
    assert "неполадка" in telegram.history(OPERATOR, OPERATOR)[-1]["text"]
    assert len(smtp.emails_to("olga@example.org")) == 1
    assert TOKEN not in result.output
    assert PASSWORD not in result.output
    assert Path(".env").read_text().startswith("# my note\n")
    assert Path(".env").stat().st_mode & 0o777 == 0o600
    assert is_valid_link(result.output.partition("?start=")[2].split()[0])


async def test_failures_are_explained_and_asked_again(answer):
    result = await answer(
        *("nonsense", "1:wrong", "n", TOKEN),
        *("no-such-host.invalid", "n", "-"),
        *(STRANGER, "n", "olga@example.org", "n", OPERATOR),
    )
    for explanation in ("look like a token", "refuses it", "DNS", "press Start", "no mail server"):
        assert explanation in result.output
    assert (saved()["BOT_TOKEN"], saved()["OPERATOR_CONTACT"]) == (TOKEN, str(OPERATOR))
    assert not saved().get("PUBLIC_URL")


async def test_unreachable_telegram_brings_the_offer_of_a_proxy(answer):
    add_lines(f"TELEGRAM_API_URL=http://127.0.0.1:{free_port()}")
    proxy = f"socks5://me:secret@127.0.0.1:{free_port()}"
    result = await answer(TOKEN, "nonsense", proxy, ENTER, "y", ENTER, ENTER)
    assert (saved()["BOT_TOKEN"], saved()["PROXY_URL"]) == (TOKEN, proxy)
    assert 'send the bot "/start ' in result.output


@pytest.mark.parametrize(
    ("server", "expected"),
    [
        (ENTER, "smtps://{login}@smtp.example.org"),
        ("mx.example.org:465", "smtps://{login}@mx.example.org:465"),
        ("mx.example.org:587", "smtp://{login}@mx.example.org:587"),
        ("smtps://mx.example.org:2465", "smtps://{login}@mx.example.org:2465"),
    ],
)
async def test_mail_url_is_composed_and_survives_a_second_run(answer, server, expected):
    sender = "Кластер «Д'Обь» #1 <cluster@example.org>"
    lines = (ENTER, "example.org", sender, server, ENTER, "p@ss/${X}#%", ENTER, ENTER, ENTER)
    await answer(*lines, args=("--no-check",))
    login = "cluster%40example.org:p%40ss%2F%24%7BX%7D%23%25"
    assert (saved()["MAIL_URL"], saved()["MAIL_FROM"]) == (expected.format(login=login), sender)
    before = Path(".env").read_text()
    await answer(*[ENTER] * len(lines), args=("--no-check",))
    assert Path(".env").read_text() == before


async def test_interruption_keeps_the_earlier_answers(answer):
    with pytest.raises(FatalError, match="Stopped"):
        await answer(TOKEN)
    assert saved()["BOT_TOKEN"] == TOKEN


async def test_wrong_values_in_the_file_are_repaired(answer):
    add_lines("HTTP_PORT=eighty", "BOT_TOKEN=nonsense", "OPERATOR_CONTACT=@olga")
    Path(".env").chmod(0o644)
    await answer(8081, ENTER, TOKEN, ENTER, ENTER, "-")
    assert (read_settings().http_port, read_settings().operator_contact) == (8081, ())


async def test_second_run_beside_the_bot_gives_no_link_once_there_is_an_organiser():
    await init("--set", f"ORGANISERS={OPERATOR}", BOT_TOKEN=TOKEN)
    with exclusive_lock(Path("data")):
        [row] = json.loads((await init("--json", "--set", "LOG_FORMAT=json")).stdout)
    assert (row["created"], row["organiser_link"]) == (False, None)
    assert (saved()["BOT_TOKEN"], saved()["LOG_FORMAT"]) == (TOKEN, "json")


@pytest.mark.parametrize(("token", "exit_code"), [("", 2), ("nonsense", 2), ("1:wrong", 1)])
async def test_without_a_terminal_a_failure_saves_nothing(token, exit_code):
    with pytest.raises(FatalError, match="BOT_TOKEN") as failure:
        await init(BOT_TOKEN=token, typed=f"{TOKEN}\n")
    assert failure.value.exit_code == exit_code
    assert list(saved()) == ["TELEGRAM_API_URL"]
    assert not Path("data").exists()


async def test_secret_file_is_named_and_not_copied():
    Path("token").touch(mode=0o600)
    Path("token").write_text(TOKEN)
    await init(BOT_TOKEN_FILE="token", HTTP_HOST="0.0.0.0")
    assert set(saved()) == {"TELEGRAM_API_URL", "BOT_TOKEN_FILE", "CLUSTER_CREATED"}
    await init(BOT_TOKEN=TOKEN)
    assert read_settings().bot_token.get_secret_value() == TOKEN


@pytest.mark.parametrize("start", ["", "\ufeff", "\ufeffBOT_TOKEN=\n"])
async def test_copy_of_the_example_is_completed(answer, start):
    text = start + (ROOT / ".env.example").read_text() + Path(".env").read_text()
    Path(".env").write_text(text, newline="\r\n")
    Path(".env").chmod(0o644)
    result = await answer(TOKEN, ENTER, ENTER)
    assert "?start=" in result.output
    assert read_settings().has_bot_token
    assert read_settings().cluster_created


async def test_lost_data_folder_is_not_silently_replaced(answer):
    await init(BOT_TOKEN=TOKEN)
    settings = read_settings()
    archive = await asyncio.to_thread(create_backup, settings, Path("copy.zip"))
    shutil.rmtree("data")
    problems = await asyncio.to_thread(checks.check_cluster, settings)
    assert any("init --start-anew" in problem.describe() for problem in problems)
    for attempt in (init, lambda: answer(ENTER, ENTER, ENTER, ENTER)):
        with pytest.raises(FatalError, match="--start-anew"):
            await attempt()
    assert not settings.database_path.exists()

    await asyncio.to_thread(restore_backup, settings, archive.path)
    assert settings.database_path.exists()
    for attempt in (lambda: init("--start-anew"), lambda: answer(ENTER, ENTER, ENTER, "y")):
        shutil.rmtree("data")
        await attempt()
        assert settings.database_path.exists()
