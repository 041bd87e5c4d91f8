"""The chat first offers to import on the website."""

from __future__ import annotations

from pathlib import Path

from bot.framework.callbacks import LongJob, StartLongJob
from bot.plugins.spreadsheet_import.callbacks import ImportList
from tests.support.steps.accounts import open_world_with_mail
from tests.support.steps.people import register_organisers
from tests.support.users import ORGANISER


async def test_the_offer_is_worded_for_an_import(tmp_path: Path):
    async with open_world_with_mail(tmp_path) as world:
        await register_organisers(world)
        action = world.app.context.renderer.codec.encode(ImportList())
        await world.all_trigger({ORGANISER: StartLongJob(LongJob.FORM, action)})
        assert "Загрузить реестр удобнее на сайте" in world.screen(ORGANISER)
