"""How often realistic texts, typed into the demo's chat, are taken for what they were meant as."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bot.framework.i18n import Language
from bot.sandbox.demo.hints import UNDECIDED_VOTER
from tests.support.demo import open_demo
from tests.support.labels import en, ru
from tests.support.world import World

TEXTS = json.loads((Path(__file__).parents[3] / "fixtures" / "typed_texts.json").read_text())
SEND_LABELS = (ru("inbox-send", count=1), en("inbox-send", count=1))
SEARCH_HEADINGS = (ru("search"), en("search"))
MEMBER_WHO_VOTED = UNDECIDED_VOTER - 19
AWAITED_TYPES = {"nothing": "", "invitation": "meeting", "poll": "poll", "ballot": "absentee_vote"}
KNOWN_MISTAKES = {
    # A bare greeting opens the menu, and a question about a section opens that section.
    "здрасте",
    "hiya",
    "how do i add a colleague",
    # A phrase that matches badly is taken for an answer while one is awaited.
    "протокол от 12.09",
    "minutes 14 september",
    "patent attorney",
    "ветеринарные вакцины",
    # A noun that ends like a verb, and is found nowhere.
    "3д печать",
}


async def await_only(world: World, subject_type: str) -> None:
    """Leave one of the demo's three open questions unanswered."""
    await world.execute("DELETE FROM responses WHERE subject_type <> :type", type=subject_type)
    await world.execute("UPDATE responses SET answered_at = NULL, answered_by = NULL")


async def find_meaning(world: World, person: int, text: str) -> str:
    await world.says(person, text)
    is_search = world.screen(person).startswith(SEARCH_HEADINGS)
    if not is_search and world.labels(person)[0].startswith(SEND_LABELS):
        return "message"
    return "query"


@pytest.mark.parametrize("language", Language)
async def test_texts_are_taken_as_they_were_meant(tmp_path: Path, language: Language) -> None:
    mistaken = []
    for asked, subject_type in AWAITED_TYPES.items():
        person = UNDECIDED_VOTER if asked == "ballot" else MEMBER_WHO_VOTED
        (tmp_path / asked).mkdir()
        async with open_demo(tmp_path / asked, language) as world:
            await await_only(world, subject_type)
            for case in TEXTS:
                if case["language"] != language or case["asked"] != asked:
                    continue
                if await find_meaning(world, person, case["text"]) != case["expected"]:
                    mistaken.append(case["text"])
    assert set(mistaken) <= KNOWN_MISTAKES
