"""`make run` goes on with the demo that a released version left in the data folder."""

from __future__ import annotations

import asyncio
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bot.app.admin.checks import find_damage
from bot.config.settings import sandbox_settings
from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.models import BallotBox
from bot.sandbox.demo.cluster import REPRESENTATIVE_ID_BASE
from bot.sandbox.demo.driver import ChatDriver
from bot.sandbox.run import Sandbox
from storage.store import Store
from tests.support.bot_process import wait_until
from tests.support.releases.saved import every_release, unpack
from tests.support.world import make_settings

VOTER = REPRESENTATIVE_ID_BASE + 22
"""Has not voted on the legal form yet."""


@every_release
@pytest.mark.sqlite_only
async def test_visitor_votes_in_the_demo_of_a_released_version(release: Path, tmp_path: Path):
    facts = unpack(release / "demo.tar.xz", tmp_path)
    settings = sandbox_settings(make_settings(tmp_path, organisers=()))
    offset = facts.saved_at + timedelta(hours=1) - datetime.now(UTC)
    (settings.data_dir / "clock").write_text(str(offset.total_seconds()))
    sandbox = Sandbox(settings, is_empty=False)
    sandbox._seed_database = lambda: pytest.fail("The old demo was thrown away.")

    await sandbox._start_bot()
    try:
        app = sandbox._app
        telegram = sandbox._telegram
        [ballot] = await app.database.read(
            lambda store: [each for each in store.ballots.list_unfinished() if each.is_open]
        )

        def load_box(store: Store) -> BallotBox:
            return store.votes.load_box(ballot)

        before = await app.database.read(load_box)
        data = await ChatDriver(app, telegram).button_data(VOTER, CastVote(ballot.id, 0, 0, "A"))
        query_id = telegram.press(VOTER, next(telegram.newest_first(VOTER))["message_id"], data)
        await wait_until(lambda: telegram.callback_answer(query_id) is not None)

        after = await app.database.read(load_box)
        assert len(after.votes) == len(before.votes) + 1
        assert await asyncio.to_thread(find_damage, app.settings, app.context, app.now()) == []
    finally:
        await sandbox._stop_bot()
