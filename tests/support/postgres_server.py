"""A throw-away PostgreSQL server on a free loopback port."""

from __future__ import annotations

import os
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.timeouts import HANG_TIMEOUT_SECONDS

PG_CTL_TIMEOUT = f"--timeout={HANG_TIMEOUT_SECONDS}"
USER = "veche"
SERVER_ACCOUNT = "nobody" if os.geteuid() == 0 else None
"""PostgreSQL refuses to run as root."""
# Russian collation, so that a query which relies on the database's default order fails.
INITDB_OPTIONS = ("--encoding=UTF8", "--locale=C", "--locale-provider=icu", "--icu-locale=ru-RU")


class PostgresServer:
    """A server whose data is in `folder`; `settings` are lines of postgresql.conf."""

    def __init__(self, folder: Path, *settings: str) -> None:
        self.folder = folder
        with socket.create_server(("127.0.0.1", 0)) as listener:
            self.port = int(listener.getsockname()[1])
        self.url = f"postgresql://{USER}@127.0.0.1:{self.port}/postgres"
        self._settings = (
            f"port={self.port}",
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "max_connections=300",
            *settings,
        )

    def create(self) -> None:
        self.run("initdb", f"--username={USER}", "--auth=trust", "--no-sync", *INITDB_OPTIONS)

    def start(self) -> None:
        options = " ".join(f"-c {setting}" for setting in self._settings)
        self.run(
            "pg_ctl", "start", PG_CTL_TIMEOUT, f"--log={self.folder}/log", f"--options={options}"
        )

    def stop(self, mode: str = "immediate") -> None:
        """Stop the server if it is running. The default mode acts like a crash."""
        if (self.folder / "data" / "postmaster.pid").exists():
            self.run("pg_ctl", "stop", PG_CTL_TIMEOUT, f"--mode={mode}")

    def run(self, program: str, *arguments: str) -> None:
        """Run one of PostgreSQL's programs on this server's data folder."""
        command = [find_program(program), "--pgdata", self.folder / "data", *arguments]
        result = subprocess.run(
            command, cwd="/", user=SERVER_ACCOUNT, capture_output=True, text=True, check=False
        )
        assert result.returncode == 0, result.stdout + result.stderr


@contextmanager
def run_postgres(*settings: str) -> Iterator[PostgresServer]:
    """Create and start a server; stop it and delete its data on exit."""
    with TemporaryDirectory(prefix="postgres-") as folder:
        if SERVER_ACCOUNT:
            shutil.chown(folder, SERVER_ACCOUNT)
        server = PostgresServer(Path(folder), *settings)
        server.create()
        server.start()
        try:
            yield server
        finally:
            server.stop()


def find_program(name: str) -> str:
    """Look on PATH, then where Debian installs the server's programs."""
    debian_paths = sorted(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"), reverse=True)
    path = shutil.which(name) or next(map(str, debian_paths), None)
    assert path, f'{name} was not found: run "sudo apt install postgresql"'
    return path
