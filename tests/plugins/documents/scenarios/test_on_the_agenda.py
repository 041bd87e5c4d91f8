"""A document among a meeting's papers."""

from __future__ import annotations

import pytest

from tests.plugins.documents import steps as documents
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.meeting_papers import GET_ARCHIVE, download_archive
from tests.support.steps.meetings import (
    MANUFACTURER,
    REPRESENTATIVES,
    call_meeting,
    set_up_members,
)
from tests.support.users import ORGANISER
from tests.support.word_text import text_lines
from tests.support.world import World

MEMBER = REPRESENTATIVES[MANUFACTURER]


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_members(world)
    return world


async def test_a_document_on_the_agenda_is_there_for_those_who_may_read_it(cluster: World):
    await documents.add_document(cluster, strategy_file())
    await call_meeting(cluster, agenda="О стратегии")
    await documents.draft_adoption(cluster)
    await cluster.presses(
        ORGANISER, ru("label-absentee_item"), "О стратегии", ru("form-send-ballot")
    )

    assert f"1. О стратегии — {documents.STRATEGY_TITLE}.docx" in await download_archive(cluster)
    await press(cluster, MEMBER, GET_ARCHIVE)  # members see the draft once its ballot opens
    assert "Приложени" not in " ".join(text_lines(last_file(cluster, MEMBER)))
