"""The commands of the operator's guide recover a cluster with the real restic, and move one."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from bot.app.admin.backups import ensure_backup
from bot.app.admin.engine import select_engine
from bot.config.data_dir import exclusive_lock
from bot.config.settings import allowed_env_names, read_settings
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.voters import add_voters
from tests.support.stopped_cluster import appoint, list_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN, World, make_settings

pytestmark = pytest.mark.sqlite_only

NIGHTLY_JOB = "exec /etc/cron.daily/veche-restic"


def read_recipe(words: str) -> str:
    """Return the one block of commands that has these words. Both guides must have the same."""
    recipes = []
    for language in ("en", "ru"):
        guide = (ROOT / "docs" / f"operators.{language}.md").read_text(encoding="utf-8")
        recipes += [each for each in re.findall(r"(?s)```sh\n(.*?)```", guide) if words in each]
    english, russian = recipes
    assert english == russian
    return english


class Server:
    """Runs commands with a folder for the server's disk, and subfolders for other machines."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.settings = make_settings(root / "var/lib/veche")
        self.now = datetime.now(UTC) - timedelta(days=40)
        for folder in ("bin", "etc/cron.daily", "var/lib/veche"):
            (root / folder).mkdir(mode=0o700, parents=True)
        restic = require_program("restic")
        programs = {
            "restic": f'[ "$1" = backup ] && set -- "$@" --time "$NOW"\nexec {restic} "$@"',
            "veche": f'exec "{sys.executable}" -m bot "$@"',
            "curl": "echo monitor pinged",
            "ssh": 'shift; echo "$@" | sed "s|$HOME|$HOME/new|" > remote; exec sh remote',
            "sudo": '[ "$1" = chown ] || exec "$@"',
            "systemctl": "",
            "docker": "",
        }
        for name, script in programs.items():
            (root / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
            (root / "bin" / name).chmod(0o700)

    def run(self, script: str, *, fails: bool = False) -> str:
        script = re.sub(r"(?<=[ =])/(?=etc/|var/| )", f"{self.root}/", script)
        script = re.sub(r"sftp:\S+", f"{self.root}/repository", script)
        environment = {k: v for k, v in os.environ.items() if k not in allowed_env_names()}
        environment |= {
            "DATA_DIR": str(self.settings.data_dir),
            "HOME": str(self.root),
            "NOW": f"{self.now:%Y-%m-%d %H:%M:%S}",
            "PATH": f"{self.root}/bin:{os.environ['PATH']}",
            "PYTHONPATH": str(ROOT),
        }
        result = subprocess.run(
            [require_program("sh"), "-ec", script],
            cwd=self.root,
            env=environment,
            capture_output=True,
            text=True,
            timeout=HANG_TIMEOUT_SECONDS,
            check=False,
        )
        assert bool(result.returncode) == fails, result.stderr
        return result.stdout + result.stderr

    def back_up_after(self, *, days: int, new_organiser: int) -> Path:
        """Let days pass, change the data, and return the bot's daily archive."""
        self.now += timedelta(days=days)
        appoint(self.settings, new_organiser)
        ensure_backup(self.settings, self.now)
        return max(self.settings.backups_dir.glob("*.zip"))

    def set_up_copies(self) -> None:
        cluster_uid = select_engine(self.settings).find_cluster_uid()
        recipe = read_recipe("restic init").replace("5f3a9c01", cluster_uid)
        self.run(recipe.replace("/var/lib/veche", f"/var/lib/{self.settings.data_dir.name}"))
        assert "monitor pinged" in self.run(read_recipe("restic backup"))


@pytest.fixture
def server(tmp_path: Path) -> Server:
    return Server(tmp_path / "server")


def test_the_real_cluster_is_recovered_after_three_nights_of_an_empty_one(server: Server):
    server.back_up_after(days=0, new_organiser=7)
    server.set_up_copies()
    server.run(read_recipe("restic init"), fails=True)  # it must not replace the password

    shutil.rmtree(server.settings.data_dir)
    server.settings.data_dir.mkdir(mode=0o700)
    for number in (1, 2, 3):
        server.back_up_after(days=1, new_organiser=number)
        output = server.run(NIGHTLY_JOB, fails=True)
        assert "no recent backup of cluster" in output
        assert "monitor pinged" not in output

    assert "Warning" not in server.run(read_recipe("restic restore"))
    assert list_organisers(server.settings) == [7]
    assert not (server.settings.data_dir / "recovered").exists()

    archive = server.back_up_after(days=1, new_organiser=8)
    (server.root / "repository").rename(server.root / "unreachable")
    assert "monitor pinged" not in server.run(NIGHTLY_JOB, fails=True)
    os.utime(archive, (0, 0))
    assert "no recent backup of cluster" in server.run(NIGHTLY_JOB, fails=True)


def test_recovery_follows_the_data_folder_that_the_operator_gave(server: Server):
    server.settings = make_settings(server.root / "var/lib/veche-north")
    server.settings.data_dir.mkdir(mode=0o700)
    server.back_up_after(days=0, new_organiser=7)
    server.set_up_copies()
    appoint(server.settings, 8)

    server.run(read_recipe("restic restore"))
    assert list_organisers(server.settings) == [7]


@pytest.mark.nightly
def test_copies_reach_three_weeks_back_and_bring_back_nobody_erased(server: Server):
    expired = server.back_up_after(days=0, new_organiser=7)
    server.set_up_copies()
    oldest = server.back_up_after(days=2, new_organiser=8)
    oldest_day = server.now.date()
    server.run(NIGHTLY_JOB)
    server.back_up_after(days=20, new_organiser=9)
    select_engine(server.settings).log_erasures(["ref8"])
    server.run(NIGHTLY_JOB)

    listing = server.run(". /etc/veche-restic; restic snapshots; restic list blobs")
    assert sha256(oldest.read_bytes()).hexdigest() in listing
    assert sha256(expired.read_bytes()).hexdigest() not in listing

    shutil.rmtree(server.settings.data_dir)
    [snapshot] = re.findall(rf"(?m)^(\w+) +{oldest_day}", listing)
    server.run(read_recipe("restic restore").replace("=latest", f"={snapshot}"))
    assert list_organisers(server.settings) == [7]


@pytest.mark.parametrize(
    ("words", "settings_dir", "data_dir"),
    [
        ("tar -C / ", "etc/veche", "var/lib/veche"),
        (
            "tar -C /var/lib/docker",
            "var/lib/docker/volumes/veche_settings/_data",
            "var/lib/docker/volumes/veche_data/_data",
        ),
    ],
)
async def test_an_open_ballot_goes_on_after_a_move(
    world: World, tmp_path_factory, words: str, settings_dir: str, data_dir: str
):
    server = Server(tmp_path_factory.mktemp("server"))
    await add_voters(world, 2, 3)
    vote = await send_vote(world)
    await world.presses(502, ru("ballot-choice-for"))
    await world.app.close()
    shutil.copytree(world.settings.data_dir, server.root / data_dir, dirs_exist_ok=True)
    server.run(f"mkdir -p {settings_dir} new/{data_dir}; touch {settings_dir}/.env")

    server.run(read_recipe(words))

    assert (server.root / "new" / settings_dir / ".env").exists()
    settings = world.settings.model_copy(update={"data_dir": server.root / "new" / data_dir})
    moved = await World.open(settings, clock=world.clock, telegram=world.telegram)
    try:
        await moved.presses(503, ru("ballot-choice-for"))
        await reach_deadline(moved, vote)
        assert await moved.rows("SELECT count(*) FROM votes") == [(2,)]
        assert await moved.rows("SELECT verdict FROM ballots") == [("adopted",)]
    finally:
        await moved.close()


def test_a_trial_is_moved_only_when_it_is_stopped_and_the_service_has_no_data(server: Server):
    trial = make_settings(server.root / "data")
    trial.data_dir.mkdir(mode=0o700)
    appoint(trial, 7)
    (server.root / ".env").write_text(f"BOT_TOKEN={TOKEN}\n")
    (server.root / "etc/veche").mkdir()
    # An alias, as the guide sets it: the command runs in the service's folder.
    recipe = "alias veche='env -C /etc/veche veche'\n" + read_recipe("mv -T data /var/lib/veche")

    with exclusive_lock(trial.data_dir):
        server.run(recipe, fails=True)
    server.settings.database_path.touch()
    server.run(recipe, fails=True)
    server.settings.database_path.unlink()
    server.run(recipe)

    assert list_organisers(server.settings) == [7]
    assert not trial.data_dir.exists()
    settings = read_settings(server.root / "etc/veche/.env")
    assert settings.data_dir == server.settings.data_dir
    assert settings.cluster_created
