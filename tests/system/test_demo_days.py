"""The demo can be filled, and its ballot voted in, on the days whose plans are the tightest."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from bot.framework.i18n import Language
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.hints import list_hints, open_hint
from storage.sql import from_micros
from tests.support.demo import open_demo
from tests.support.samples.calendar import CALENDAR


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("local_time", "language"),
    [
        pytest.param("2027-01-04 12:00", Language.RU, id="holidays since the ballot opened"),
        pytest.param("2027-01-11 23:59", Language.EN, id="least time left to vote"),
        pytest.param("2027-01-14 00:00", Language.RU, id="oldest history"),
        pytest.param("2027-01-15 09:00", Language.EN, id="meetings closest together"),
        pytest.param("2027-12-21 20:00", Language.RU, id="second assembly in the next year"),
        pytest.param("2028-02-29 12:00", Language.EN, id="leap day"),
    ],
)
async def test_visitor_votes_in_a_new_demo(tmp_path: Path, local_time: str, language: Language):
    now = datetime.fromisoformat(local_time).replace(tzinfo=CALENDAR.zone).astimezone(UTC)
    async with open_demo(tmp_path, language, now) as world:
        [(votes_before,)] = await world.rows("SELECT count(*) FROM votes")
        visitor = open_hint(world.telegram, list_hints(is_empty=False)["vote"])
        await world.settle()
        await world.presses_keys(visitor, "guide-option-ano")
        assert await world.rows("SELECT count(*) FROM votes") == [(votes_before + 1,)]
        [(second_assembly,)] = await world.rows("SELECT max(starts_at) FROM meetings")
        milestones = await world.app.database.read(lambda s: s.action_items.list_milestones())

    assert from_micros(second_assembly) > now
    today = now.astimezone(CALENDAR.zone).date()
    overdue = [each.text for each in milestones if each.phase and each.stage(today) == "overdue"]
    assert overdue == [load_content(language).overdue_milestone[0]]
