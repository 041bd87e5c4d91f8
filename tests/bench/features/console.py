"""Runs the console's commands in this process, so without the time that Python needs to start."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from io import StringIO
from tempfile import TemporaryDirectory
from unittest.mock import patch

import click

from bot.app.admin.exports import list_exports
from bot.cli import main as cli
from bot.lib.threads import run_in_thread
from tests.bench.features.clusters import SIGNED
from tests.bench.features.meter import Cost, measure
from tests.support.crawl.cluster import Cluster

COMMANDS = {
    "check": (),
    "organiser": (),
    "journal verify": (),
    "backup": ("{folder}/backup.tar.gz",),
    "restore": ("--dry-run", "{folder}/backup.tar.gz"),
    "ballot export": (str(SIGNED), "{folder}/ballot.json"),
    "ballot verify": ("{folder}/ballot.json",),
}
"""Command -> its arguments. Every table of `export` is added."""


def list_commands(group: click.Group = cli.veche) -> Iterator[str]:
    for name, command in group.commands.items():
        if isinstance(command, click.Group):
            yield from (f"{name} {each}" for each in list_commands(command))
        else:
            yield name


async def run_commands(cluster: Cluster) -> AsyncIterator[tuple[str, Cost]]:
    """Yield the name and the cost of each command. The settings name no server to connect to."""
    settings = cluster.settings
    exports = {}
    for name in list_exports(settings):
        extension = "xlsx" if name in cluster.app.context.features.exports else "zip"
        exports[f"export {name}"] = (f"{{folder}}/{name}.{extension}",)
    with TemporaryDirectory() as folder, patch.object(cli, "_cluster_settings", lambda: settings):
        for name, patterns in (COMMANDS | exports).items():
            arguments = [*name.split(), *(each.format(folder=folder) for each in patterns)]
            run = partial(cli.veche.main, arguments, standalone_mode=False)
            with (
                redirect_stdout(StringIO()),
                redirect_stderr(StringIO()),
                measure(cluster.app.database) as cost,
            ):
                await run_in_thread(run)
            yield name, cost
