"""What the search finds in the demo, including every example that the product gives."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from bot.framework.i18n import Language
from bot.sandbox.demo.cluster import ORGANISERS, load_participants
from tests.plugins.search.queries import DEMO_EN, DEMO_FRAGMENTS, DEMO_RU
from tests.plugins.search.steps import search_in_chat
from tests.support.demo import open_demo
from tests.support.labels import en, ru
from tests.support.paths import ROOT
from tests.support.web_client import telegram_user_browser

LABELS = {Language.RU: ru, Language.EN: en}
QUERIES = {Language.RU: DEMO_RU, Language.EN: DEMO_EN}
MEMBER = load_participants()[1].person


def list_quoted(text: str) -> list[str]:
    """Return the examples in the first line of a message."""
    examples = re.findall("[«“](.+?)[»”]", text.splitlines()[0])
    assert examples
    return examples


def list_guide_examples(name: str, language: Language) -> list[str]:
    """Return the examples in the paragraphs or table rows of a guide that tell how to search."""
    guide = (ROOT / "docs" / f"{name}.{language}.md").read_text()
    examples = []
    for passage in re.split(r"\n[\n|]", guide):
        if re.search("find anything|find a person|что-(то|нибудь) найти|найти человека", passage):
            examples += re.findall("`([^/].*?)`", passage)
    assert examples
    return examples


@pytest.mark.parametrize("language", Language)
async def test_every_example_finds_something(tmp_path: Path, language: Language) -> None:
    label = LABELS[language]
    in_product = list_quoted(label("search-help")) + list_quoted(label("search-hint"))
    examples = {
        MEMBER: in_product + list_guide_examples("members", language),
        ORGANISERS[0]: in_product + list_guide_examples("organisers/rules", language),
    }
    async with open_demo(tmp_path, language) as world:
        for person, texts in examples.items():
            browser = await telegram_user_browser(world, person)
            await browser.opens("/")
            for text in texts:
                world.clock.tick(minutes=3)
                for answer in (
                    await search_in_chat(world, person, text, label),
                    await browser.searches(text),
                ):
                    assert label("search-none") not in answer, text
                    assert label("search-partial") not in answer, text


@pytest.mark.parametrize("language", Language)
async def test_a_part_of_a_name_finds_the_participant(tmp_path: Path, language: Language) -> None:
    async with open_demo(tmp_path, language) as world:
        browser = await telegram_user_browser(world, MEMBER)
        await browser.opens("/")
        for text, name in QUERIES[language]:
            world.clock.tick(minutes=3)
            assert name in await search_in_chat(world, MEMBER, text, LABELS[language]), text
            page = await browser.searches(text)
            assert any(name in link.label for link in browser.links), text
            assert LABELS[language]("search-partial") not in page, text
        for text in DEMO_FRAGMENTS:
            assert LABELS[language]("search-none") in await browser.searches(text), text
