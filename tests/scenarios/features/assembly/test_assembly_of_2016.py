"""End-to-end replay of 2016, from the notice of the July assembly to the road map in September."""

from __future__ import annotations

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.app.admin.checks import verify_journal
from tests.support import users
from tests.support.labels import ru
from tests.support.samples.assembly_of_2016 import (
    TIED_BALLOT,
)
from tests.support.steps.meetings import open_meeting
from tests.support.steps.replay_of_2016 import (
    SHORT_TITLE,
    check_in_attendees,
    check_numbers,
    check_september_roadmap,
    create_cluster,
    download_minutes,
    play_until_august,
    prepare_item_ballot,
    send_notice,
    vote_on_item,
)
from tests.support.word_text import text_lines
from tests.support.world import World


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[World]:
    """Twenty voters and three observers, admitted before the meeting notice."""
    world = await create_cluster(tmp_path)
    yield world
    await world.app.close()


@pytest.mark.nightly
async def test_2016_from_the_notice_to_the_road_map(cluster: World) -> None:
    """The dossier's replay of the whole year has all these steps, but needs the plug-ins."""
    minutes = await play_until_august(cluster)
    await check_september_roadmap(cluster)

    assert text_lines(await download_minutes(cluster)) == minutes
    assert verify_journal(cluster.settings) == []


async def test_equal_votes_in_the_hall_adopt_nothing(cluster: World) -> None:
    await send_notice(cluster)
    await prepare_item_ballot(cluster, TIED_BALLOT)
    await check_in_attendees(cluster)
    await open_meeting(cluster, users.ORGANISER, ru("item-run"), title=SHORT_TITLE)
    result = await vote_on_item(cluster, TIED_BALLOT)
    assert "Рекомендация не принята" in result
    check_numbers(result, TIED_BALLOT)
