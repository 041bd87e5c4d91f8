"""The throw-away machine: whether it may be used, its operator, and its processes."""

from __future__ import annotations

import asyncio
import grp
import os
import pwd
import shutil
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from pathlib import Path

from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

OPERATOR = "veche-operator"
SERVICE_FOLDERS = ("/etc/veche", "/var/lib/veche", "/opt/veche")
_INHERITED_PREFIXES = ("DOCKER_", "PIP_")


def find_obstacles() -> list[str]:
    """Return why the tests must not run here. They delete what this looks for, when they end."""
    obstacles = []
    if os.geteuid() != 0:
        obstacles.append("they need root")
    for folder in SERVICE_FOLDERS:
        if os.path.lexists(folder):
            obstacles.append(f"{folder} exists")
    for user in ("veche", OPERATOR):
        if _run_quietly(f"id {user}").returncode == 0:
            obstacles.append(f"the user {user} exists")

    if not Path("/run/systemd/system").is_dir():
        obstacles.append("systemd is not running")
    elif _run_quietly("systemctl cat veche.service").returncode == 0:
        obstacles.append("veche.service is installed")
    return obstacles + _find_obstacles_of_compose()


def _find_obstacles_of_compose() -> list[str]:
    if _run_quietly("docker compose version && docker info && getent group docker").returncode:
        return ["they need Docker Compose, a running engine and the group docker"]
    names = _run_quietly("docker volume ls --quiet; docker ps --all --format '{{.Names}}'").stdout
    ours = [name for name in names.split() if name.startswith(("veche_", "veche-"))]
    return [f"the volume or container {name} exists" for name in ours]


def _run_quietly(command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, shell=True, capture_output=True, text=True, check=False)


def as_root(command: str) -> None:
    """Run a shell command that is no step of the guide. Raises CalledProcessError if it fails."""
    subprocess.run(command, shell=True, check=True)


def find_bot() -> int:
    """Return the id of the bot's process, which is visible here also if it is in a container."""
    [pid] = _run_quietly("pgrep --full '^/opt/veche/bin/python.* run$'").stdout.split()
    return int(pid)


def list_children(pid: int) -> set[int]:
    return set(map(int, _run_quietly(f"pgrep --parent {pid}").stdout.split()))


class Operator:
    """An ordinary user who may use sudo and Docker, and works in a clone of the project."""

    def __init__(self) -> None:
        self._account = pwd.getpwnam(OPERATOR)
        self.home = Path(self._account.pw_dir)
        self.clone = self.home / "veche"
        self.alias = ""
        """The line of `~/.bashrc` that defines `veche`."""

    async def runs(self, commands: str) -> str:
        """Run lines of shell commands and return their output. Fail at the first that fails."""
        process = await self._start_shell(commands)
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            output = (await process.communicate())[0].decode()
        sys.stdout.write(output)
        assert process.returncode == 0, f"{commands}\n{output}"
        return output

    @asynccontextmanager
    async def watches(self, commands: str, *, until: str) -> AsyncIterator[str]:
        """Run commands that do not end, and yield the first line of output that contains `until`.

        Ctrl-C is pressed on leaving.
        """
        process = await self._start_shell(commands)
        try:
            line = ""
            async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
                while until not in line:
                    line = (await process.stdout.readline()).decode()
                    assert line, f"{commands}\nended without printing {until!r}"
                    sys.stdout.write(line)
            yield line
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGINT)
            sys.stdout.write((await process.communicate())[0].decode())

    def fills_in(self, settings: dict[str, str]) -> None:
        """Set values in the clone's `.env`, as with an editor."""
        path = self.clone / ".env"
        lines = path.read_text(encoding="utf-8").splitlines()
        lines = [line for line in lines if line.partition("=")[0] not in settings]
        lines += [f"{name}={value}" for name, value in settings.items()]
        path.write_text("\n".join(lines) + "\n", encoding="utf-8")

    async def _start_shell(self, commands: str) -> asyncio.subprocess.Process:
        sys.stdout.write(f"$ {commands.strip()}\n")
        environment = {"HOME": str(self.home), "USER": OPERATOR, "PATH": "/usr/local/bin:/usr/bin"}
        for name, value in os.environ.items():
            if name.startswith(_INHERITED_PREFIXES):
                environment[name] = value
        return await asyncio.create_subprocess_exec(
            *("bash", "-e", "-O", "expand_aliases", "-c", f"{self.alias}\n{commands}"),
            cwd=self.clone,
            env=environment,
            user=self._account.pw_uid,
            group=self._account.pw_gid,
            extra_groups=[grp.getgrnam("docker").gr_gid],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )


@contextmanager
def create_operator() -> Iterator[Operator]:
    """Add the user, with a copy of the files that git tracks; delete both on leaving."""
    sudoers = Path("/etc/sudoers.d") / OPERATOR
    as_root(f"useradd --create-home --skel /dev/null --groups docker {OPERATOR}")
    try:
        sudoers.write_text(f"{OPERATOR} ALL=(ALL) NOPASSWD: ALL\n", encoding="utf-8")
        operator = Operator()
        tracked = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True)
        for name in tracked.rstrip("\0").split("\0"):
            (operator.clone / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, operator.clone / name)
        as_root(f"chown --recursive {OPERATOR}: {operator.clone}")
        yield operator
    finally:
        sudoers.unlink(missing_ok=True)
        as_root(f"userdel --force --remove {OPERATOR}")
