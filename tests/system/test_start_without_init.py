"""A real process that was set up by a copy of `.env.example`, or by the environment alone."""

from __future__ import annotations

import re
import shutil

import pytest

from tests.support import users
from tests.support.bot_process import kill_and_wait, process_harness, wait_for_exit, wait_until
from tests.support.labels import ru
from tests.support.paths import ROOT
from tests.support.presses import press_label
from tests.support.world import TOKEN, World, make_settings

pytestmark = pytest.mark.sqlite_only

OPERATOR = users.STRANGER


@pytest.fixture
async def harness(tmp_path):
    """There are no data yet, and the operator has opened the chat."""
    (tmp_path / "data").mkdir()
    world = await World.open(make_settings(tmp_path / "data"))
    world.telegram.add_person("Ольга", person_id=OPERATOR)
    await world.says(OPERATOR, "/start")
    await world.close()
    shutil.rmtree(tmp_path / "data")
    async with process_harness(world) as harness:
        yield harness


async def test_copied_example_gives_an_organiser_and_notices_lost_data(harness, tmp_path):
    env = tmp_path / ".env"
    mistyped = f"{TOKEN[:-3]}xyz"
    example = (ROOT / ".env.example").read_text()
    env.write_text(example.replace("\nBOT_TOKEN=", f"\nBOT_TOKEN={mistyped}"))
    env.chmod(0o644)
    assert await wait_for_exit(harness.start(BOT_TOKEN="", ORGANISERS="")) != 0
    assert "BOT_TOKEN: Telegram refuses" in harness.read_output()
    assert env.stat().st_mode & 0o777 == 0o600

    env.write_text(example.replace("\nBOT_TOKEN=", f"\nBOT_TOKEN={TOKEN}"))  # the marker goes too
    process = harness.start(BOT_TOKEN="", ORGANISERS="")
    await wait_until(lambda: "?start=" in harness.read_output())
    count = len(harness.texts(OPERATOR))
    harness.telegram.start(OPERATOR, re.findall(r"\?start=([\w-]+)", harness.read_output())[0])
    await wait_until(lambda: len(harness.texts(OPERATOR)) > count)
    consent = harness.telegram.history(OPERATOR)[-1]
    press_label(harness.telegram, OPERATOR, consent["message_id"], ru("consent-agree"))
    await wait_until(lambda: "Вы организатор" in harness.texts(OPERATOR)[-1])
    await kill_and_wait(process)
    assert harness.read_output().count("empty cluster was created") == 1

    shutil.rmtree(harness.folder)
    assert await wait_for_exit(harness.start(BOT_TOKEN="")) == 1
    assert "remove CLUSTER_CREATED" in harness.read_output()
    assert not harness.world.settings.database_path.exists()


async def test_operator_hears_of_an_empty_cluster_where_no_marker_is_kept(harness, tmp_path):
    process = harness.start(OPERATOR_CONTACT=str(OPERATOR))
    await wait_until(lambda: ru("alert-new-cluster") in harness.texts(OPERATOR)[-1])
    await kill_and_wait(process)
    assert "empty cluster was created" in harness.read_output()
    assert not (tmp_path / ".env").exists()

    [advised_day] = re.findall(r"CLUSTER_CREATED=([\d-]+)", harness.read_output())
    shutil.rmtree(harness.folder)
    assert await wait_for_exit(harness.start(CLUSTER_CREATED=advised_day)) == 1
