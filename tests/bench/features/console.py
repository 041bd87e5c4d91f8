"""Runs the console's commands in this process, so without the time that Python needs to start."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from io import StringIO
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


def list_arguments(cluster: Cluster, folder: str) -> dict[str, list[str]]:
    """Return the arguments of each command, whose files are in `folder`."""
    commands = dict(COMMANDS)
    for name in list_exports(cluster.settings):
        extension = "xlsx" if name in cluster.app.context.features.exports else "zip"
        commands[f"export {name}"] = (f"{{folder}}/{name}.{extension}",)
    return {name: [each.format(folder=folder) for each in commands[name]] for name in commands}


async def run_command(cluster: Cluster, arguments: list[str]) -> Cost:
    """The settings name no server to connect to."""
    with (
        patch.object(cli, "_cluster_settings", lambda: cluster.settings),
        redirect_stdout(StringIO()),
        redirect_stderr(StringIO()),
        measure(cluster.app.database) as cost,
    ):
        await run_in_thread(partial(cli.veche.main, arguments, standalone_mode=False))
    return cost
