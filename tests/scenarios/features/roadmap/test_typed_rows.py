"""Typed lines become the milestones that she meant, or she is told why not (product rule 6)."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from bot.features.roadmap import assignees, handlers
from tests.support.labels import ru
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

ROAD_MAP = ru("typed-to-roadmap")
ADD = ru("form-send-action_item")
UNCLEAR = "Сайт и каталог до 1 апреля и буклет до 5 мая"


async def test_each_row_is_saved_in_her_words_and_the_rest_is_shown(world: World):
    await add_voters(world, 2, 3)
    [(name,)] = await world.rows("SELECT name FROM people WHERE id = 2")
    lines = [
        "Устав — до 15 мая — рабочая группа — 250 000",
        "Представить совету до 20 мая отчёт",
        f"{name} — до 25 мая — смета",
        "Сайт до 1 июня и буклет до 5 июля",
        UNCLEAR,
    ]
    await world.says(ORGANISER, "\n".join(lines))
    review = await world.presses(ORGANISER, ROAD_MAP)
    assert "рабочая группа; 250 000" in review
    assert f"25 мая · {name}" in review
    assert UNCLEAR in review.partition("Не вошло")[2]
    assert "один пункт и один срок" in review
    await world.presses(ORGANISER, ADD)
    assert await world.rows("SELECT text, due FROM action_items ORDER BY id") == [
        ("Устав", "2026-05-15"),
        ("Представить совету до 20 мая отчёт", "2026-05-20"),
        ("Смета", "2026-05-25"),
        ("Сайт", "2026-06-01"),
        ("Буклет", "2026-07-05"),
    ]


async def test_a_lone_line_with_several_dates_is_asked_again_with_the_reason(world: World):
    await add_voters(world, 2, 3)
    await world.says(ORGANISER, UNCLEAR)
    assert "несколько дат" in await world.presses(ORGANISER, ROAD_MAP)
    await world.says(ORGANISER, "Сайт и каталог — 1 апреля\nБуклет — 5 мая")
    await world.presses(ORGANISER, ADD)
    saved = await world.rows("SELECT text FROM action_items ORDER BY id")
    assert saved == [("Сайт и каталог",), ("Буклет",)]


async def test_rows_are_compared_with_no_unlike_name_and_get_no_cards(
    world: World, monkeypatch: pytest.MonkeyPatch
):
    await add_voters(world, 2, 3)
    monkeypatch.setattr(assignees, "matches_name", compare := Mock(wraps=assignees.matches_name))
    monkeypatch.setattr(handlers, "item_card", draw := Mock(wraps=handlers.item_card))

    await world.says(ORGANISER, "Выставка цехов — 2 июня — Щит\nЭкскурсия — 5 июля — Щит")
    await world.presses(ORGANISER, ROAD_MAP)
    await world.presses(ORGANISER, ADD)

    assert await world.rows("SELECT count(*) FROM action_items") == [(2,)]
    assert (compare.call_count, draw.call_count) == (0, 0)
