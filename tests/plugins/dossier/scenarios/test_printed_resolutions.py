"""The dossier numbers and marks resolutions as the register of decisions does."""

from __future__ import annotations

import re

import pytest

from bot.features.assembly.models import (
    Meeting,
)
from tests.plugins.dossier.steps import download_dossier
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, hold_meeting, take_notes, vote_by_hands
from tests.support.snapshots import cached_step
from tests.support.steps import assembly as steps
from tests.support.steps.agenda import open_item
from tests.support.steps.minutes import (
    issue_minutes,
    sign_minutes,
)
from tests.support.steps.records import wait
from tests.support.users import ORGANISER
from tests.support.world import World

FEE = "Взнос 500 000 руб. с каждого"


@pytest.fixture
@cached_step
async def meeting(world: World) -> Meeting:
    """Seven of eight came, voted on the first item, and typed a resolution under the second."""
    await samples.add_members(world)
    held = await hold_meeting(world, "О плане работы", "О взносах")
    await vote_by_hands(world, held, "Утвердить план", "+++++++")
    await open_item(world, held, 2)
    await world.says(ORGANISER, "Решили: взнос 500 000 руб. с каждого")
    return held


async def issue_and_sign(world: World, meeting: Meeting) -> None:
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, CHAIR)
    await wait(world)


async def test_typed_resolution_is_marked_and_cited(world: World, meeting: Meeting):
    await issue_and_sign(world, meeting)

    dossier = await download_dossier(world)
    assert "протокол № 1 от 02.03.2026" in dossier.text
    number, words, votes = dossier.lines[dossier.lines.index("2.1") :][:3]
    assert (number, words.splitlines()[0], votes) == ("2.1", f"{FEE}.", "без голосования")


async def test_dossier_follows_the_clauses(world: World, meeting: Meeting):
    await take_notes(world, meeting, 1, decided="Открыть счёт")
    last = await steps.add_ballot(world, meeting, "Нанять юриста", item=2)
    await steps.enter_hands(world, last, dict.fromkeys(range(1, 8), "for"))
    await steps.close_ballot(world, last)
    await issue_and_sign(world, meeting)

    clauses = ["1.1", "1.2", "2.1", "2.2"]
    dossier = await download_dossier(world)
    assert re.findall(r"^\d\.\d$", dossier.text, re.MULTILINE) == clauses
