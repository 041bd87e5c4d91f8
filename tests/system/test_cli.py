"""The command line as an operator meets it: other processes, their words and their exit codes."""

from __future__ import annotations

import json
import os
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

from bot.config import data_dir
from bot.config.settings import allowed_env_names
from tests.support import fork_server
from tests.support.bot_process import free_port
from tests.support.legacy_data import unpack_data_folder
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

TOKEN = "1234567890:AAExampleExampleExampleExampleExamp"


@dataclass(frozen=True)
class Program:
    """A command that was typed; what it says is read when it has ended."""

    process: ForkServerProcess
    output: Path
    errors: Path

    def end(self) -> subprocess.CompletedProcess[str]:
        """Ask it politely to end."""
        self.process.terminate()
        return self.answer()

    def answer(self) -> subprocess.CompletedProcess[str]:
        self.process.join(HANG_TIMEOUT_SECONDS)
        said = self.output.read_text(), self.errors.read_text()
        return subprocess.CompletedProcess((), self.process.exitcode, *said)


class Console:
    """A console in an empty folder, where `python -m bot` is typed."""

    def __init__(self, place: Path, bot: Callable[..., object] = fork_server.veche) -> None:
        self.folder = place / "folder"
        self.folder.mkdir()
        self.port = free_port()
        self.bot = bot
        self.running: list[Program] = []

    def type(self, *words: str, **settings: str) -> subprocess.CompletedProcess[str]:
        return self.start(*words, **settings).answer()

    def start(self, *words: str, **settings: str) -> Program:
        outside = {
            name: value for name, value in os.environ.items() if name not in allowed_env_names()
        }
        files = [self.folder.with_name(f"{len(self.running)}.{name}") for name in ("out", "err")]
        process = fork_server.start(
            *(self.bot, *words),
            folder=self.folder,
            environment=outside | settings,
            output=files[0],
            errors=files[1],
        )
        self.running.append(Program(process, *files))
        return self.running[-1]

    def sandbox(self, *words: str) -> Program:
        """Start the sandbox and wait until it says that it is ready."""
        program = self.start("sandbox", "--port", str(self.port), *words)
        until = time.monotonic() + HANG_TIMEOUT_SECONDS
        while program.process.is_alive() and time.monotonic() < until:
            if is_ready(self.port):
                return program
        program.process.kill()
        raise AssertionError(program.answer())

    def close(self) -> None:
        for program in self.running:
            program.process.kill()
            program.process.join()


def is_ready(port: int) -> bool:
    try:
        answer = httpx.get(
            f"http://127.0.0.1:{port}/readyz",
            trust_env=False,
            verify=False,
            timeout=HANG_TIMEOUT_SECONDS,
        )
    except httpx.TransportError:
        time.sleep(0.05)
        return False
    return answer.status_code == httpx.codes.OK


@pytest.fixture
def console(tmp_path):
    console = Console(tmp_path)
    yield console
    console.close()


@pytest.fixture(scope="module")
def played(tmp_path_factory):
    """A console where the sandbox has set its scene, which takes a while, and was ended."""
    console = Console(tmp_path_factory.mktemp("played"), fork_server.python_veche)
    console.sandbox().end()
    console.bot = fork_server.veche
    yield console
    console.close()


@pytest.mark.parametrize(
    "words",
    [
        "",
        "run",
        "sandbox",
        "check",
        "backup",
        "restore",
        "organisers",
        "organisers code",
        "journal",
        "journal verify",
    ],
)
def test_every_command_explains_itself(console, words):
    answer = console.type(*words.split(), "--help")
    assert answer.returncode == 0
    assert answer.stdout.startswith("Usage: ")
    assert answer.stderr == ""


@pytest.mark.parametrize(
    "words",
    ["frobnicate", "sandbox --port 0", "sandbox --fresh --keep", "organisers add -- -5", "run 7"],
)
def test_wrong_usage_is_said_and_ends_with_two(console, words):
    answer = console.type(*words.split())
    assert answer.returncode == 2
    assert "Error: " in answer.stderr
    assert answer.stdout == ""


def test_a_wrong_setting_is_one_line_without_its_value_and_ends_with_two(console):
    console.bot = fork_server.python_veche
    answer = console.type("run", BOT_TOKEN="hunter2", HTTP_PORT="8080")
    assert answer.returncode == 2
    assert answer.stderr.startswith("BOT_TOKEN: ")
    assert len(answer.stderr.splitlines()) == 1
    assert "hunter2" not in answer.stderr


def test_a_lost_token_never_opens_real_data_on_a_page_without_a_login(console):
    (console.folder / "data").mkdir()
    (console.folder / "data" / "veche.db").touch()
    answer = console.type()
    assert answer.returncode == 2
    assert "BOT_TOKEN" in answer.stderr
    assert "make run ARGS=sandbox" in answer.stderr
    assert len(answer.stderr.splitlines()) == 1


def test_pages_to_which_nobody_could_log_in_are_a_wrong_setting(console):
    answer = console.type("run", PUBLIC_URL="https://cluster.example")
    assert answer.returncode == 2
    assert answer.stderr.startswith("MAIL_URL: it is empty")
    assert len(answer.stderr.splitlines()) == 1


def test_an_env_file_that_lies_open_is_refused(console):
    (console.folder / ".env").write_text(f"BOT_TOKEN={TOKEN}\n")
    (console.folder / ".env").chmod(0o644)
    answer = console.type("check")
    assert answer.returncode == 2
    assert "chmod 600 .env" in answer.stderr
    assert TOKEN not in answer.stderr


def test_the_fail_points_are_listed(console):
    lines = console.type("check", "--fail-points").stdout.splitlines()
    rows = json.loads(console.type("check", "--fail-points", "--json").stdout)
    assert [line.split(":")[0] for line in lines] == [row["name"] for row in rows]
    assert rows


def test_the_sandbox_gets_ready_and_ends_politely(played):
    answer = played.running[0].answer()
    assert answer.returncode == 0
    assert f"http://127.0.0.1:{played.port}" in answer.stdout + answer.stderr
    assert "Traceback" not in answer.stdout + answer.stderr
    assert (played.folder / "data" / "sandbox").stat().st_mode & 0o077 == 0
    assert not (played.folder / "data" / "veche.db").exists()


def test_the_doctor_finds_a_played_sandbox_well_and_says_so_to_machines(played):
    answer = played.type("check", "--json")
    findings = json.loads(answer.stdout)
    assert answer.returncode == 0, findings
    assert {"settings", "folder", "room"} <= {finding["name"] for finding in findings}
    assert all(finding["is_well"] for finding in findings)
    assert played.type("journal", "verify").returncode == 0


def test_the_sandbox_ends_politely_by_a_key_too(console):
    program = console.sandbox("--empty")
    os.kill(program.process.pid, signal.SIGINT)
    answer = program.answer()
    assert answer.returncode == 0
    assert "Traceback" not in answer.stderr


def test_a_second_bot_on_the_same_folder_is_refused_in_one_line(console):
    console.sandbox("--empty")
    answer = console.type("sandbox", "--port", str(console.port + 1))
    assert answer.returncode == 1
    assert "DATA_DIR=" in answer.stderr
    assert len(answer.stderr.splitlines()) == 1


def test_a_taken_port_is_one_line_with_the_next_command(console):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        answer = console.type("sandbox", "--port", str(taken.getsockname()[1]))
    assert answer.returncode == 1
    assert "make run HTTP_PORT=" in answer.stderr
    assert len(answer.stderr.splitlines()) == 1


def test_the_doctor_says_that_nobody_can_register_without_an_operator(console):
    answer = console.type("check", BOT_TOKEN=TOKEN, TELEGRAM_API_URL="http://127.0.0.1:9")
    assert answer.returncode == 1
    assert "OPERATOR_NAME" in answer.stdout
    assert TOKEN not in answer.stdout + answer.stderr


def test_the_first_organiser_is_invited_by_a_code_and_listed(console):
    console.sandbox("--empty").end()
    first, second = (json.loads(console.type("organisers", "code", "--json").stdout) for _ in "12")
    assert first[0]["code"] != second[0]["code"]
    listed = json.loads(console.type("organisers", "list", "--json").stdout)
    assert {row["name"] for row in listed} == {"(has not logged in yet)"}


def test_an_account_that_has_not_come_is_appointed_once_and_listed(console):
    console.sandbox("--empty").end()
    assert "as soon as they come in" in console.type("organisers", "add", "999999").stdout
    console.type("organisers", "add", "Olga@cluster.example")
    listed = json.loads(console.type("organisers", "list", "--json").stdout)
    assert {"999999", "olga@cluster.example"} <= {row["who"] for row in listed}
    answer = console.type("organisers", "add", "olga@cluster.example")
    assert answer.returncode == 1
    assert len(answer.stderr.splitlines()) == 1
    assert console.type("organisers", "remove", "olga@cluster.example").returncode == 0


def test_a_copy_is_made_beside_the_bot_and_comes_back_when_it_has_stopped(console):
    console.type("organisers", "add", "7", BOT_TOKEN=TOKEN)
    [made] = json.loads(console.type("backup", "--json", BOT_TOKEN=TOKEN).stdout)
    assert len(made["sha256"]) == 64
    console.type("organisers", "add", "8", BOT_TOKEN=TOKEN)
    with data_dir.exclusive_lock(console.folder / "data"):
        refused = console.type("restore", made["path"], BOT_TOKEN=TOKEN)
    assert refused.returncode == 1
    assert f"restore {made['path']}" in refused.stderr
    assert console.type("restore", made["path"], BOT_TOKEN=TOKEN).returncode == 0
    listed = json.loads(console.type("organisers", "list", "--json", BOT_TOKEN=TOKEN).stdout)
    assert [row["telegram_id"] for row in listed] == [7]
    kept = [path for path in (console.folder / "data").rglob("*") if path.is_file()]
    assert {path.name for path in kept if path.stat().st_mode & 0o077} == set()


def test_a_token_that_was_made_up_is_found_before_the_first_start(console):
    answer = console.type("check", BOT_TOKEN=TOKEN, TELEGRAM_API_URL="http://127.0.0.1:9")
    assert "WRONG  telegram" in answer.stdout
    assert not (console.folder / "data").exists()


def test_an_unknown_fail_point_is_said_and_the_process_ends(console):
    done = console.type("run", BOT_TOKEN=TOKEN, VECHE_ENV="test", FAIL_POINT="nowhere")
    assert done.returncode == 2
    assert "FAIL_POINT: no such fail point" in done.stderr


@pytest.mark.parametrize(
    ("command", "folder", "token"),
    [("run", "data", TOKEN), ("check", "data", ""), ("sandbox", "data/sandbox", "")],
)
def test_a_database_older_than_the_baseline_is_refused_unchanged(console, command, folder, token):
    database = unpack_data_folder(console.folder / folder).database_path
    database.with_name("ready").touch()  # marks a sandbox whose demo data is complete
    with closing(sqlite3.connect(database)) as connection:
        connection.execute("PRAGMA user_version = 44")
    before = database.read_bytes()

    result = console.type(
        command,
        BOT_TOKEN=token,
        HTTP_PORT=str(console.port),
        OPERATOR_NAME="АО «Пример»",
        OPERATOR_ADDRESS="Новосибирск",
    )

    assert "0.6.0 (commit 1d91b8a0)" in result.stdout + result.stderr
    assert "Traceback" not in result.stderr
    assert result.returncode == 1
    assert database.read_bytes() == before
