"""The operator's steps for the service and for Compose, with the guide's own commands."""

from __future__ import annotations

import re
from pathlib import Path

from tests.deploy.guide import block, quoted
from tests.deploy.machine import SERVICE_FOLDERS, Operator, as_root

LINK_CODE = re.compile(r"[?/]start[ =]([\w-]+)")
"""Finds the code of the first organiser's link, or of the /start command printed in its place."""
NO_ORGANISER = "No organiser yet"


class Service:
    """The program in /opt/veche, run by systemd."""

    def __init__(self, operator: Operator) -> None:
        self.operator = operator

    async def install(self, settings: dict[str, str]) -> str:
        """Start a new cluster, and return the code of the first organiser's link.

        The options of `init` stand in for the answers at a terminal.
        """
        await self._install_program()
        options = " ".join(f"--set {name}={value}" for name, value in settings.items())
        commands = block("veche init --set").replace("veche init", f"veche init {options}")
        return LINK_CODE.search(await self.operator.runs(commands))[1]

    async def finish_installing(self) -> None:
        """The guide has no step after the first organiser has come."""

    async def take_over_trial(self) -> None:
        await self._install_program()
        await self.operator.runs(block("mv -T data /var/lib/veche"))

    async def restart(self) -> None:
        await self.operator.runs("sudo systemctl restart veche")

    async def export_participants(self) -> Path:
        await self.operator.runs(block("veche export participants"))
        return self.operator.home / "participants.xlsx"

    async def restore(self, archive: str) -> None:
        commands = block("veche restore /var/lib/veche/backups/")
        await self.operator.runs(re.sub(r"\S+\.zip", archive, commands))

    async def remove(self) -> None:
        """Print the log, and delete whatever has been installed."""
        as_root("journalctl --unit veche --lines 100; systemctl disable --now veche || true")
        as_root(f"rm -rf /etc/systemd/system/veche.service {' '.join(SERVICE_FOLDERS)}")
        as_root("systemctl daemon-reload; userdel veche || true")

    async def _install_program(self) -> None:
        commands = block("useradd --system")
        await self.operator.runs(commands)
        self.operator.alias = re.search(r"(?m)^alias .*", commands)[0]


class Compose:
    """The image that compose.yml builds, beside Caddy."""

    def __init__(self, operator: Operator) -> None:
        self.operator = operator
        operator.alias = quoted("alias veche='docker compose")

    async def install(self, settings: dict[str, str]) -> str:
        """Start a new cluster, and return the code of the first organiser's link."""
        copy_settings, start = block("docker compose logs -f").split("\n", 1)
        await self.operator.runs(copy_settings)
        self.operator.fills_in(settings)
        async with self.operator.watches(start, until=NO_ORGANISER) as line:
            return LINK_CODE.search(line)[1]

    async def finish_installing(self) -> None:
        await self.operator.runs(block("CLUSTER_CREATED="))

    async def take_over_trial(self) -> None:
        await self.operator.runs(block("docker volume inspect"))

    async def restart(self) -> None:
        await self.operator.runs("docker compose restart veche")

    async def export_participants(self) -> Path:
        export = block("veche export participants").splitlines()[0]
        await self.operator.runs(f"{export}\n{block('docker compose cp')}")
        return self.operator.home / "participants.xlsx"

    async def restore(self, archive: str) -> None:
        await self.operator.runs(quoted("docker compose stop"))
        await self.operator.runs(f"veche restore {archive}")
        await self.operator.runs(quoted("docker compose up -d"))

    async def remove(self) -> None:
        """Print the log, and delete the containers and volumes. The images stay."""
        await self.operator.runs("docker compose logs --tail 100; docker compose down --volumes")


Installation = Service | Compose
