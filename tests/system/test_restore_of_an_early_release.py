"""A real process restores a backup of 1.1.0, and tells the operator what it has saved to a file."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support import fork_server, users
from tests.support.bot_process import kill_and_wait, process_harness, wait_for_exit, wait_until
from tests.support.labels import ru
from tests.support.releases.saved import RELEASES_DIR, needs_saved_plugins
from tests.support.world import World, make_settings

pytestmark = [pytest.mark.sqlite_only, needs_saved_plugins]

OPERATOR = users.STRANGER


async def test_operator_gets_one_message_and_a_note_on_each_start(tmp_path: Path):
    folder = tmp_path / "data"
    folder.mkdir()
    world = await World.open(make_settings(folder))
    world.telegram.add_person("Ольга", person_id=OPERATOR)
    await world.says(OPERATOR, "/start")
    await world.close()
    shutil.rmtree(folder)
    backup = shutil.copy(RELEASES_DIR / "1.1.0" / "backup.zip", tmp_path)

    async with process_harness(world) as harness:
        assert await wait_for_exit(harness.start(fork_server.run_cli, "restore", backup)) == 0
        [saved] = folder.glob("saved-by-upgrade-*.txt")
        assert harness.read_output().count(str(saved)) == 1

        process = harness.start(OPERATOR_CONTACT=str(OPERATOR))
        await wait_until(lambda: list(folder.glob(".*.told")))
        await kill_and_wait(process)
        harness.start(OPERATOR_CONTACT=str(OPERATOR))
        await wait_until(lambda: harness.read_output().count(str(saved)) == 3)
        count = len(harness.texts(OPERATOR))
        harness.telegram.start(OPERATOR, "")
        await wait_until(lambda: len(harness.texts(OPERATOR)) > count)

        [alert] = [text for text in harness.texts(OPERATOR) if ru("alert-retired-texts") in text]
        assert str(saved) in alert
