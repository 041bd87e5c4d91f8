"""`restore` counts what would go, and names the archives that are newer than the chosen one."""

from __future__ import annotations

import asyncio
import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner
from pydantic import SecretStr

from bot.app.admin.archives import name_archive, write_archive
from bot.app.admin.engine import select_engine
from bot.cli import main as cli
from bot.features.assembly.operations.meetings import close_meeting
from tests.support.steps import assembly, minutes
from tests.support.steps.backups import take_backup
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.stopped_cluster import appoint
from tests.support.world import World, make_settings

NUMBERS = (2, 3, 4, 5, 6)
CHAIR = VOTER_BASE + 2


@pytest.fixture
async def cluster(world: World, monkeypatch: pytest.MonkeyPatch) -> World:
    await add_voters(world, *NUMBERS)
    monkeypatch.setattr(cli, "_cluster_settings", lambda: world.settings)
    return world


async def restore(*arguments: object) -> str:
    result = await asyncio.to_thread(
        CliRunner().invoke, cli.veche, ["restore", *map(str, arguments)]
    )
    assert result.exit_code == 0, result.output
    return result.stdout


async def vote_and_sign(world: World) -> Path:
    """Hold a meeting with five votes and signed minutes; return a backup from before the votes."""
    meeting = await assembly.add_meeting(
        world, "План работы", chair_id=await minutes.person_id(world, CHAIR)
    )
    await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting)
    backup = take_backup(world)
    world.clock.tick(minutes=5)
    for number in NUMBERS:
        await assembly.cast_vote(world, ballot, VOTER_BASE + number, "for")
    await assembly.close_ballot(world, ballot)
    await as_organiser(
        world, lambda request: close_meeting(request, request.store.meetings.get(meeting.id))
    )
    await minutes.issue_minutes(world, meeting)
    await minutes.sign_minutes(world, meeting, CHAIR)
    return backup


async def test_a_dry_run_and_a_restore_count_what_is_lost(cluster: World) -> None:
    backup = await vote_and_sign(cluster)
    newest = take_backup(cluster)
    assert "no record that this backup lacks" in await restore("--dry-run", newest)
    [report] = json.loads(await restore("--dry-run", "--json", backup))
    assert report["lost"].items() >= {"signed_minutes": 1, "votes": 5, "decisions": 1}.items()
    assert "meetings" not in report["lost"]
    assert report["newer_archives"] == [str(newest)]

    rehearsed = await restore("--dry-run", backup)
    await cluster.app.close()
    for output in (rehearsed, await restore(backup)):
        assert "  signed minutes: 1\n" in output
        assert "  votes: 5\n" in output
        assert str(newest) in output


async def test_only_the_same_clusters_later_archives_are_named(
    cluster: World, tmp_path_factory: pytest.TempPathFactory
) -> None:
    folder = tmp_path_factory.mktemp("copies")
    engine = select_engine(cluster.settings)

    def back_up(place: Path, name: str = "") -> Path:
        cluster.clock.tick(hours=1)
        now = cluster.clock.now()
        place.mkdir(exist_ok=True)
        return engine.back_up(
            place / (name or name_archive(now, engine.find_cluster_uid())), now
        ).path

    _older, chosen, beside = (back_up(folder) for _ in range(3))
    renamed = back_up(folder, "before-upgrade.zip")
    daily = back_up(cluster.settings.backups_dir)
    shutil.copy(chosen, folder / "same.zip")
    (folder / "notes.zip").write_text("not an archive")
    other = make_settings(tmp_path_factory.mktemp("other"), database_url=SecretStr(""))
    await asyncio.to_thread(appoint, other, 1)
    write_archive(other.database_path, folder / "none", folder / "other.zip", cluster.clock.now())

    [report] = json.loads(await restore("--dry-run", "--json", chosen))
    assert report["newer_archives"] == [str(daily), str(renamed), str(beside)]
