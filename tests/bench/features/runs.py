"""Measures every script at one size. The benchmarks of one process share the results."""

from __future__ import annotations

import asyncio
import gc
import re
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import astuple, dataclass, field, replace
from tempfile import TemporaryDirectory

from structlog.testing import capture_logs

from bot.features.meetings.agenda.parser import MAX_AGENDA_ITEMS
from tests.bench.effort import Effort
from tests.bench.fallbacks import check_no_fallback
from tests.bench.features import console, letters, scenarios
from tests.bench.features.checkpoint import Checkpoint
from tests.bench.features.clusters import Size, open_cluster
from tests.bench.features.discovery import open_finder
from tests.bench.features.meter import Cost, measure_press
from tests.bench.features.players import ChatPlayer, EmailPlayer, GroupPlayer, WebPlayer
from tests.bench.features.scripts import CHAT, CONSOLE, EMAIL, GROUP, WEBSITE, Script, describe
from tests.support.crawl.chat import route_name
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.roles import Role
from tests.support.plugins import ALL_FEATURES
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.web_client import telegram_user_browser

USUAL = Size(organisations=30, items=10)
LEAST_PRESSES, LEAST_MEGABYTES = 3, 4
"""A usual cost below these counts as this much in a ratio, which would otherwise be noise."""
MAX_REPEATED_SCRIPTS = 12
PROGRESS_SCRIPTS = 50
_ROLE_NAMES = {
    Role.ORGANISER: "staff",
    Role.SECOND_ORGANISER: "staff",
    Role.APPLICANT: "stranger",
    Role.OUTSIDER: "stranger",
    Role.STRANGER: "stranger",
}
"""Everybody else is a member."""


@dataclass(frozen=True)
class Action:
    who: str
    """One of staff, member and stranger."""
    interface: str
    script: str
    step: str = ""

    def __str__(self) -> str:
        return f"{self.who}, {self.interface}: {self.script} {self.step}".strip()


@dataclass
class Run:
    size: Size
    press_seconds: float
    costs: dict[Action, Cost] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)
    """The scripts that could not be played to their end, with the reasons."""
    reached: set[str] = field(default_factory=set)
    """The names of routes, forms and commands."""

    def add(self, action: Action, cost: Cost) -> None:
        """Keep the least of an action's measurements, since a disturbance only adds to one."""
        earlier = self.costs.get(action, cost)
        self.costs[action] = Cost(*map(min, astuple(earlier), astuple(cost)))

    def get_baseline(self, action: Action) -> Cost:
        """Return what the action's cost at a larger size is divided by."""
        cost = self.costs[action]
        seconds = max(cost.seconds, LEAST_PRESSES * self.press_seconds)
        return replace(cost, seconds=seconds, megabytes=max(cost.megabytes, LEAST_MEGABYTES))


RUNS: dict[Size, Run] = {}
_scripts: list[Script] = []


async def run_size(size: Size, effort: Effort) -> Run:
    """Return the run at this size, and make it if this process has none."""
    if size not in RUNS:
        scripts = [each for each in await _list_scripts(effort) if _is_possible(each, size)]
        run = Run(size, await measure_press())
        async with open_cluster(size) as cluster:
            await play_all(cluster, scripts, run)
            await _repeat_deciding(cluster, scripts, run, effort.rounds - 1)
            if re.search(effort.pattern, CONSOLE):
                await _run_commands(cluster, run)
        RUNS[size] = run
    return RUNS[size]


def _is_possible(script: Script, size: Size) -> bool:
    """Return False for adding an item to an agenda that is already over the product's limit."""
    return size.items < MAX_AGENDA_ITEMS or "NewAgendaItem" not in script.name


async def _run_commands(cluster: Cluster, run: Run) -> None:
    with TemporaryDirectory() as folder:
        for name, arguments in console.list_arguments(cluster, folder).items():
            action = Action("staff", CONSOLE, name)
            with _noting_failure(run, action):
                run.add(action, await console.run_command(cluster, [*name.split(), *arguments]))
                run.reached.add("export" if name.startswith("export") else name)


async def _list_scripts(effort: Effort) -> list[Script]:
    """Finding them runs each once, so no later measurement includes the loading of code."""
    if not _scripts:
        share = slice(None, None, round(1 / effort.share))
        routes = [
            each for each in ALL_FEATURES.routes if re.search(effort.pattern, route_name(each))
        ]
        async with open_cluster(USUAL) as cluster:
            with open_finder(cluster) as finder:
                found = list(finder.find(routes[share]))
        written = [
            *scenarios.SCRIPTS,
            *scenarios.list_long_messages(),
            *scenarios.list_group_scripts(),
            *letters.list_scripts(),
        ]
        _scripts.extend(found)
        _scripts.extend(each for each in written[share] if re.search(effort.pattern, each.name))
        _scripts.extend(list(scenarios.list_long_answers(found))[share])
        _scripts.sort(key=lambda script: not script.is_read_only)
        _show_progress(f"found {len(_scripts)} scripts")
    return _scripts


async def _repeat_deciding(cluster: Cluster, scripts: list[Script], run: Run, times: int) -> None:
    """Play the scripts that decide a figure again, until only repeated ones decide them."""
    by_name = {
        (_name_role(each), each.name, where): each for each in scripts for where in each.interfaces
    }
    repeated = set()
    while times and len(repeated) < MAX_REPEATED_SCRIPTS:
        names = {(each.who, each.script, each.interface) for each in _list_deciding(run)} - repeated
        if not names:
            return
        repeated |= names
        again = [replace(by_name[name], interfaces=name[-1:]) for name in sorted(names)]
        await play_all(cluster, again * times, run)


def _list_deciding(run: Run) -> list[Action]:
    costs = run.costs
    of_staff = {action for action in costs if action.who == "staff"}
    rankings = [{action: costs[action].hold_seconds for action in costs.keys() - of_staff}]
    if run.size == USUAL:
        rankings.append({action: costs[action].hold_seconds for action in of_staff})
    else:
        usual = {each: RUNS[USUAL].get_baseline(each) for each in costs.keys() & RUNS[USUAL].costs}
        rankings.append({each: costs[each].seconds / usual[each].seconds for each in usual})
        rankings.append({each: costs[each].megabytes / usual[each].megabytes for each in usual})
    return [max(ranking, key=ranking.get) for ranking in rankings if ranking]


def _name_role(script: Script) -> str:
    return _ROLE_NAMES.get(script.role, "member")


async def play_all(cluster: Cluster, scripts: list[Script], run: Run) -> None:
    """Play each script in each of its interfaces, on the cluster as it is now."""
    roles = {script.role for script in scripts if WEBSITE in script.interfaces}
    browsers = {role: await telegram_user_browser(cluster, role.value) for role in roles}
    players = {
        CHAT: ChatPlayer(cluster, run.size),
        GROUP: GroupPlayer(cluster, run.size),
        EMAIL: EmailPlayer(cluster, run.size),
        WEBSITE: WebPlayer(cluster, run.size, browsers),
    }
    checkpoint = await Checkpoint.save(cluster)
    gc.collect()
    gc.freeze()  # as the bot does after its start
    for number, script in enumerate(scripts, 1):
        for interface in script.interfaces:
            if not script.is_read_only:
                await checkpoint.restore()
            await _play(players[interface], script, interface, run)
        if number % PROGRESS_SCRIPTS == 0:
            _show_progress(f"{run.size}: {number} of {len(scripts)} scripts")
    await checkpoint.restore()


async def _play(player: ChatPlayer, script: Script, interface: str, run: Run) -> None:
    action = Action(_name_role(script), interface, script.name)
    with _noting_failure(run, action):
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            async for step, cost in player.play(script):
                run.add(replace(action, step=step), cost)
        run.reached.update(map(describe, script.steps), [f"form {script.form}"])


@contextmanager
def _noting_failure(run: Run, action: Action) -> Iterator[None]:
    """Keep the block's error or fallback for the report, so that the other scripts can run."""
    try:
        with capture_logs() as entries:
            yield
        check_no_fallback("\n".join(map(str, entries)))
    except Exception as error:  # noqa: BLE001 - `list_failures` reports it
        run.failures.append(f"{action}: {error!r}")
        _show_progress(f"{run.size}: failed: {run.failures[-1]}")


def _show_progress(text: str) -> None:
    print(f"[{time.process_time() / 60:.1f} processor minutes] {text}", file=sys.stderr)


def list_failures() -> list[str]:
    return [f"{run.size}: {failure}" for run in RUNS.values() for failure in run.failures]


def list_unreached(run: Run) -> list[str]:
    names = [*map(route_name, ALL_FEATURES.routes), *console.list_commands()]
    names += [f"form {route.form.name}" for route in ALL_FEATURES.forms]
    return [name for name in names if name not in run.reached]
