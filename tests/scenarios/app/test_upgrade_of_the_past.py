"""What was renamed or moved to another zone before the upgrade reads again as it was."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from bot.framework.request import Request
from bot.lib.zone_history import zone_at
from tests.scenarios.app.test_adoption import execute
from tests.support.releases.saved import (
    RELEASES_DIR,
    install_release,
    needs_saved_plugins,
    start_cluster,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import add_voters
from tests.support.world import World

pytestmark = needs_saved_plugins


@asynccontextmanager
async def upgrade(folder: Path, statement: str) -> AsyncIterator[World]:
    settings, facts = install_release(RELEASES_DIR / "1.5.0", folder)
    execute(settings, statement)
    async with start_cluster(settings, facts.saved_at + timedelta(minutes=1)) as world:
        yield world


async def test_decisions_are_cited_under_the_name_in_their_minutes(tmp_path: Path) -> None:
    async with upgrade(tmp_path, "UPDATE bodies SET name = name || ' (новое)'") as world:
        decisions = await world.app.database.read(lambda store: store.decisions.list_all())
    names = {decision.body for decision in decisions if decision.body and decision.minutes_day}
    assert names
    assert not [name for name in names if "(новое)" in name]


async def test_those_who_never_signed_in_get_the_language_that_the_cluster_has(tmp_path: Path):
    async with upgrade(tmp_path, "UPDATE cluster_settings SET language = 'en'") as world:
        waiting = await world.rows(
            "SELECT DISTINCT language FROM people WHERE signed_in_at IS NULL"
        )
        others = await world.rows("SELECT DISTINCT language FROM people WHERE signed_in_at > 0")
    assert waiting == [("en",)]
    assert ("ru",) in others


async def test_a_change_of_zone_that_an_earlier_version_journalled_counts(world: World) -> None:
    await add_voters(world, 1)
    earlier = world.clock.now()
    world.clock.tick(days=1)

    def journal(request: Request) -> None:
        request.audit("time zone changed", old="Europe/Moscow", new=request.app.zone.key)

    await as_organiser(world, journal)
    world = await world.restart()

    assert zone_at(world.app.context.zone, earlier) == ZoneInfo("Europe/Moscow")
    assert zone_at(world.app.context.zone, world.clock.now()) == ZoneInfo("Asia/Novosibirsk")
