"""Output and exit codes of the command line, run in separate processes."""

from __future__ import annotations

import asyncio
import json
import os
import pkgutil
import signal
import socket
import sqlite3
import subprocess
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from multiprocessing.context import ForkServerProcess
from pathlib import Path

import httpx
import pytest

from bot.app.admin.archives import write_archive
from bot.cli.main import veche
from bot.config import data_dir
from bot.config.settings import allowed_env_names
from bot.lib.version import VERSION
from storage.migrate import migrate
from tests.support import fork_server
from tests.support.bot_process import free_port, wait_until
from tests.support.filled_demo import copy_filled_demo
from tests.support.stopped_cluster import appoint, list_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import START_TIME, make_settings

TOKEN = "1234567890:AAExampleExampleExampleExampleExamp"
NOBODY = 65534


@dataclass(frozen=True)
class RunningCommand:
    """A started command and the files that capture its output."""

    process: ForkServerProcess
    output: Path
    errors: Path

    def terminate(self) -> subprocess.CompletedProcess[str]:
        """Send SIGTERM and wait for the result."""
        self.process.terminate()
        return self.wait()

    def wait(self) -> subprocess.CompletedProcess[str]:
        self.process.join(HANG_TIMEOUT_SECONDS)
        streams = self.output.read_text(), self.errors.read_text()
        return subprocess.CompletedProcess((), self.process.exitcode, *streams)


class Console:
    """Runs `python -m bot` commands in an empty folder."""

    def __init__(self, root: Path, bot: Callable[..., object] = fork_server.run_cli) -> None:
        self.folder = root / "folder"
        self.folder.mkdir()
        self.port = free_port()
        self.bot = bot
        self.running: list[RunningCommand] = []

    def run(self, *args: str, **settings: str) -> subprocess.CompletedProcess[str]:
        return self.start(*args, **settings).wait()

    def start(self, *args: str, **settings: str) -> RunningCommand:
        inherited = {
            name: value for name, value in os.environ.items() if name not in allowed_env_names()
        }
        files = [self.folder.with_name(f"{len(self.running)}.{name}") for name in ("out", "err")]
        process = fork_server.start(
            *(self.bot, *args),
            folder=self.folder,
            environment=inherited | settings,
            output=files[0],
            errors=files[1],
        )
        self.running.append(RunningCommand(process, *files))
        return self.running[-1]

    def start_sandbox(self, *args: str) -> RunningCommand:
        """Start the sandbox and wait until it is ready."""
        program = self.start("sandbox", "--port", str(self.port), *args)
        deadline = time.monotonic() + HANG_TIMEOUT_SECONDS
        while program.process.is_alive() and time.monotonic() < deadline:
            if is_ready(self.port):
                return program
        program.process.kill()
        raise AssertionError(program.wait())

    def close(self) -> None:
        for program in self.running:
            program.process.kill()
            program.process.join()


def is_ready(port: int) -> bool:
    try:
        response = httpx.get(
            f"http://127.0.0.1:{port}/readyz",
            trust_env=False,
            verify=False,
            timeout=HANG_TIMEOUT_SECONDS,
        )
    except httpx.TransportError:
        time.sleep(0.05)
        return False
    return response.status_code == httpx.codes.OK


@pytest.fixture
def console(tmp_path):
    console = Console(tmp_path)
    yield console
    console.close()


@pytest.fixture(scope="module")
def demo_console(tmp_path_factory):
    """A console whose sandbox has run with the demo data and stopped."""
    console = Console(tmp_path_factory.mktemp("demo"), fork_server.exec_cli)
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:  # not the browser's loop
        runner.run(copy_filled_demo(console.folder, "ru"))
    console.start_sandbox().terminate()
    console.bot = fork_server.run_cli
    yield console
    console.close()


@pytest.mark.parametrize(
    "args",
    ["", *veche.commands, "journal verify", "ballot export", "ballot verify"],
)
def test_every_command_has_help(console, args):
    result = console.run(*args.split(), "--help")
    assert result.returncode == 0
    assert result.stdout.startswith("Usage: ")
    assert result.stderr == ""


def test_version_is_printed_even_with_wrong_settings(console):
    result = console.run("--version", HTTP_PORT="none")
    assert (result.returncode, result.stdout) == (0, f"veche {VERSION}\n")


@pytest.mark.parametrize(
    "args",
    ["frobnicate", "sandbox --port 0", "sandbox --fresh --keep", "organiser 7", "run 7"],
)
def test_usage_error_exits_with_2(console, args):
    result = console.run(*args.split())
    assert result.returncode == 2
    assert "Error: " in result.stderr
    assert result.stdout == ""


def test_invalid_setting_exits_with_2_without_printing_its_value(console):
    console.bot = fork_server.exec_cli
    result = console.run("run", BOT_TOKEN="hunter2", HTTP_PORT="8080")
    assert result.returncode == 2
    assert result.stderr.startswith("BOT_TOKEN: ")
    assert len(result.stderr.splitlines()) == 1
    assert "hunter2" not in result.stderr


def test_missing_token_with_real_data_does_not_start_the_sandbox(console):
    (console.folder / "data").mkdir()
    (console.folder / "data" / "veche.db").touch()
    result = console.run()
    assert result.returncode == 2
    assert "BOT_TOKEN" in result.stderr
    assert "veche sandbox" in result.stderr
    assert len(result.stderr.splitlines()) == 1


def test_public_url_without_a_sign_in_method_is_rejected(console):
    result = console.run("run", PUBLIC_URL="https://cluster.example")
    assert result.returncode == 2
    assert result.stderr.startswith("MAIL_URL: it is empty")
    assert len(result.stderr.splitlines()) == 1


def test_the_fail_points_are_listed(console):
    lines = console.run("check", "--fail-points").stdout.splitlines()
    rows = json.loads(console.run("check", "--fail-points", "--json").stdout)
    assert [line.split(":")[0] for line in lines] == [row["name"] for row in rows]
    assert rows


def test_sandbox_starts_and_exits_cleanly_on_sigterm(demo_console):
    result = demo_console.running[0].wait()
    assert result.returncode == 0
    assert f"http://127.0.0.1:{demo_console.port}" in result.stdout + result.stderr
    assert "Traceback" not in result.stdout + result.stderr
    assert (demo_console.folder / "data" / "sandbox").stat().st_mode & 0o077 == 0
    assert not (demo_console.folder / "data" / "veche.db").exists()


@pytest.mark.parametrize(
    "command",
    [
        "check",
        "check --json",
        "journal verify",
        "export participants list.csv",
        "ballot export 1 ballot.json",
        "backup",
        "organiser",
    ],
)
def test_without_settings_no_command_takes_the_sandbox_for_the_cluster(demo_console, command):
    result = demo_console.run(*command.split())
    assert (result.returncode, result.stdout) == (2, "")
    assert f"there is no {demo_console.folder / '.env'}" in result.stderr
    assert "DATA_DIR=data/sandbox" in result.stderr


def test_the_sandbox_is_checked_when_it_is_named_and_lacks_only_settings(demo_console):
    clock_file = demo_console.folder / "clock"
    clock_file.write_text(START_TIME.isoformat())
    clock = {"VECHE_ENV": "test", "TEST_CLOCK_FILE": str(clock_file)}
    result = demo_console.run("check", "--json", DATA_DIR="data/sandbox", **clock)
    assert [problem["code"] for problem in json.loads(result.stdout)] == ["settings-invalid"]
    assert demo_console.run("journal", "verify", DATA_DIR="data/sandbox").returncode == 0


@pytest.mark.parametrize("env_file", [None, "", "BOT_TOKEN=\n"])
def test_check_finds_a_problem_if_the_data_have_lost_their_settings(console, env_file):
    (console.folder / "data").mkdir(mode=0o700)
    migrate(console.folder / "data" / "veche.db")
    if env_file is not None:
        (console.folder / ".env").write_text(env_file)
    result = console.run("check")
    assert result.returncode == 1
    assert "BOT_TOKEN" in result.stdout


@pytest.mark.parametrize("options", [[], ["--fresh"]])
def test_the_empty_sandbox_neither_opens_nor_changes_the_demo(demo_console, options: list[str]):
    demo = demo_console.folder / "data" / "sandbox" / "veche.db"
    before = demo.read_bytes()

    result = demo_console.start_sandbox("--empty", *options).terminate()

    assert "data/sandbox-empty; to start over, add --fresh" in result.stdout
    with closing(sqlite3.connect(demo_console.folder / "data/sandbox-empty/veche.db")) as database:
        assert database.execute("SELECT count(*) FROM organisations").fetchone() == (0,)
    assert demo.read_bytes() == before


def test_sandbox_exits_cleanly_on_sigint(console):
    program = console.start_sandbox("--empty")
    os.kill(program.process.pid, signal.SIGINT)
    result = program.wait()
    assert result.returncode == 0
    assert "Traceback" not in result.stderr


def run_until_signal(function: str, signal_name: str, *argv: str) -> int:
    """Run a command that receives the signal when it reaches the function."""
    original = pkgutil.resolve_name(function)

    def interrupt(*arguments: object, **options: object) -> object:
        signal.raise_signal(signal.Signals[signal_name])
        return original(*arguments, **options)  # asyncio acts on SIGINT only at the next `await`

    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(function, interrupt)
        return fork_server.run_cli(*argv)


@pytest.mark.parametrize("signal_name", ["SIGINT", "SIGTERM"])
def test_an_interrupted_backup_or_restore_fails_and_keeps_the_data(console, signal_name: str):
    settings = make_settings(console.folder / "data")
    settings.data_dir.mkdir(mode=0o700)
    appoint(settings, 1)
    console.run("backup", "old.zip")
    appoint(settings, 2)
    console.bot = run_until_signal

    for function, command in [
        ("archives._pack_and_verify", ["backup", "new.zip"]),
        ("restore.open_database", ["restore", "old.zip"]),
        ("engine._merge_stored_files", ["restore", "old.zip"]),
    ]:
        result = console.run(f"bot.app.admin.{function}", signal_name, *command)
        assert result.returncode == 1
        assert result.stderr.strip() == "Interrupted: the command did not finish. Run it again."

    assert list_organisers(settings) == [1, 2]
    assert {path.name for path in console.folder.iterdir()} == {"data", "old.zip"}


@pytest.mark.parametrize("signal_name", ["SIGINT", "SIGTERM"])
@pytest.mark.parametrize("command", ["run", "sandbox"])
def test_a_server_interrupted_as_it_starts_stops_cleanly(console, command: str, signal_name: str):
    console.bot = run_until_signal
    result = console.run("bot.config.settings.read_settings", signal_name, command)
    assert (result.returncode, result.stderr) == (0, "")


def test_demo_behind_a_published_port_keeps_its_loopback_address(console):
    """127.0.0.2 stands for the container's own address."""
    port = console.port
    program = console.start("sandbox", "--empty", f"--port={port}", "--unsafe-listen=127.0.0.2")
    program.output.touch()
    asyncio.run(
        wait_until(lambda: f"is open: http://127.0.0.1:{port}" in program.output.read_text())
    )

    with httpx.Client(
        base_url=f"http://127.0.0.2:{port}", timeout=HANG_TIMEOUT_SECONDS, trust_env=False
    ) as client:
        assert client.get("/").status_code == 421
        assert client.get("/", headers={"Host": f"127.0.0.1:{port}"}).status_code == 200
        page = client.get("/login", headers={"Host": f"p0.localhost:{port}"})
    assert f'href="http://127.0.0.1:{port}/?person=' in page.text


@pytest.mark.parametrize(
    ("start_command", "advice"), [("", "`init`"), ("docker compose up -d", "compose up -d")]
)
def test_container_without_a_token_says_what_is_missing(console, start_command, advice):
    result = console.run("run", HTTP_HOST="0.0.0.0", VECHE_START_COMMAND=start_command)
    [line] = result.stderr.splitlines()
    assert result.returncode == 2
    assert "BOT_TOKEN" in line
    assert advice in line
    assert list(console.folder.iterdir()) == []


def test_a_second_bot_on_the_same_folder_is_refused_in_one_line(console):
    console.start_sandbox("--empty")
    result = console.run("sandbox", "--empty", "--port", str(console.port + 1))
    assert result.returncode == 1
    assert "stop it" in result.stderr
    assert ".env" not in result.stderr, "a change there would move the real bot's data"
    assert len(result.stderr.splitlines()) == 1


def test_port_in_use_gives_a_one_line_error_with_a_hint(console):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        result = console.run("sandbox", "--port", str(port))
    assert result.returncode == 1
    assert f'for the demo, run "veche sandbox --port {port + 1}"' in result.stderr
    assert len(result.stderr.splitlines()) == 1


def test_check_reports_that_telegram_is_down_without_showing_the_token(console):
    result = console.run("check", BOT_TOKEN=TOKEN, TELEGRAM_API_URL="http://127.0.0.1:9")
    assert result.returncode == 1
    assert "telegram-down" in result.stdout
    assert TOKEN not in result.stdout + result.stderr


def test_backup_can_be_restored_only_while_the_bot_is_stopped(console):
    settings = make_settings(console.folder / "data")
    settings.data_dir.mkdir(mode=0o700)
    appoint(settings, 7)
    settings.database_path.chmod(0o600)
    [backup] = json.loads(console.run("backup", "--json", BOT_TOKEN=TOKEN).stdout)
    assert len(backup["sha256"]) == 64
    appoint(settings, 8)
    with data_dir.exclusive_lock(console.folder / "data"):
        refused = console.run("restore", backup["path"], BOT_TOKEN=TOKEN)
    assert refused.returncode == 1
    assert "then restore again" in refused.stderr
    assert console.run("restore", backup["path"], BOT_TOKEN=TOKEN).returncode == 0
    assert list_organisers(settings) == [7]
    files = [path for path in (console.folder / "data").rglob("*") if path.is_file()]
    assert {path.name for path in files if path.stat().st_mode & 0o077} == set()


def run_without_root(*argv: str) -> int:
    """Run a command as a user whom the modes of files restrict."""
    if os.geteuid() == 0:
        os.seteuid(NOBODY)
    return fork_server.run_cli(*argv)


@pytest.mark.parametrize(
    "command", ["backup", "restore", "export participants", "ballot export 1", "ballot verify"]
)
def test_a_file_in_a_closed_folder_is_refused_with_the_reason(console, command: str):
    file = console.folder / "home" / "copy.zip"
    file.parent.mkdir()
    file.touch()
    file.parent.chmod(0)
    console.bot = run_without_root
    result = console.run(*command.split(), str(file))
    file.parent.chmod(0o700)
    assert result.returncode == 2
    assert f"cannot open {file} (Permission denied)" in result.stderr


@pytest.mark.parametrize("command", ["backup", "export participants"])
def test_a_written_file_is_named_with_its_folder(console, command: str):
    settings = make_settings(console.folder / "data")
    settings.data_dir.mkdir(mode=0o700)
    appoint(settings, 7)
    assert console.run(*command.split(), "copy").stdout.startswith(str(console.folder / "copy"))


def test_a_first_start_without_telegram_names_the_proxy_and_the_operators_contact(console):
    settings = {"TELEGRAM_API_URL": "http://127.0.0.1:9", "HTTP_PORT": str(console.port)}
    program = console.start("run", BOT_TOKEN=TOKEN, **settings)
    program.errors.touch()
    asyncio.run(wait_until(lambda: "set PROXY_URL" in program.errors.read_text()))
    result = program.terminate()
    assert "OPERATOR_CONTACT" in result.stderr
    assert "serves" not in result.stdout


def test_check_reports_a_telegram_failure_without_creating_data(console):
    result = console.run("check", BOT_TOKEN=TOKEN, TELEGRAM_API_URL="http://127.0.0.1:9")
    assert "telegram-down: Telegram cannot be used" in result.stdout
    assert not (console.folder / "data").exists()


def test_unknown_fail_point_exits_with_2(console):
    result = console.run("run", BOT_TOKEN=TOKEN, VECHE_ENV="test", FAIL_POINT="nowhere")
    assert result.returncode == 2
    assert "FAIL_POINT: no such fail point" in result.stderr


def make_development_database(folder: Path) -> Path:
    """Create a database with an unsupported schema version and no checksum."""
    folder.mkdir(parents=True)
    migrate(folder / "veche.db")
    with closing(sqlite3.connect(folder / "veche.db")) as connection:
        connection.executescript("PRAGMA user_version = 71; PRAGMA application_id = 0")
    return folder / "veche.db"


def test_sandbox_of_a_development_version_starts_afresh(console):
    database = make_development_database(console.folder / "data" / "sandbox-empty")
    database.with_name("ready").touch()
    database.with_name("telegram.db").write_text("in another format")

    assert console.start_sandbox("--empty").terminate().returncode == 0
    assert console.run("journal", "verify", DATA_DIR="data/sandbox-empty").returncode == 0


@pytest.mark.parametrize("name", ["old.zip", "old/veche.db"])
def test_a_backup_of_a_development_version_is_refused_and_replaces_nothing(console, name: str):
    old = make_development_database(console.folder / "old")
    write_archive(old, old.with_name("files"), console.folder / "old.zip", START_TIME)
    database = console.folder / "data" / "veche.db"
    database.parent.mkdir(mode=0o700)
    migrate(database)
    before = database.read_bytes()

    result = console.run("restore", name)

    [line] = result.stderr.splitlines()
    assert "the backup was made by a development version" in line
    assert result.returncode == 1
    assert database.read_bytes() == before


@pytest.mark.parametrize(("command", "token"), [("run", TOKEN), ("check", "")])
def test_a_database_of_a_development_version_is_refused_unchanged(console, command, token):
    database = make_development_database(console.folder / "data")
    before = database.read_bytes()

    result = console.run(
        command,
        BOT_TOKEN=token,
        HTTP_PORT=str(console.port),
        OPERATOR_NAME="АО «Пример»",
        OPERATOR_ADDRESS="Новосибирск",
    )

    assert "made by a development version" in result.stdout + result.stderr
    assert "Traceback" not in result.stderr
    assert result.returncode == 1
    assert database.read_bytes() == before


def test_export_prints_json(demo_console):
    command = ("export", "participants", "list.csv", "--json")
    [row] = json.loads(demo_console.run(*command, DATA_DIR="data/sandbox").stdout)
    assert row["path"] == str(demo_console.folder / "list.csv")
