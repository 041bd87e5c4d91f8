"""Everyday questions open the next meeting or its agenda."""

from __future__ import annotations

import pytest

from tests.plugins.search.steps import search_in_chat
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.meetings import (
    PLACE,
    TITLE,
    call_meeting,
)
from tests.support.steps.voters import add_voters
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

FIRST = 502
THIRD = 504
COUNCIL = "Совет"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await assembly.add_body(world, COUNCIL, [1, 2], notice_days=3)
    return world


PHRASES = {
    PLACE: (
        "когда собрание?|Where is the meeting?|пришлите ссылку|где будет|А куда приходить?"
        "|where is it?|где?|а когда начало|куда ехать|как добраться"
        "|какой адрес?|во сколько начало|когда следующее|кто придёт?|как подключиться"
        "|кто ещё придёт|можно онлайн?|who else is coming?|can I join online?"
        "|когда общее|будет ли кворум|when is it|where do I go?|how do I get there"
        "|who's coming?|what time do we start?|is there a zoom link|when's the next one?"
    ),
    "О создании кластера": (
        "что в повестке|покажи повестку|what's on the agenda?|где материалы|where are the slides?"
    ),
    "Поиск:": "Когда платить взнос?|где взять счёт|where can I park?",
}


@pytest.mark.parametrize("answer", PHRASES)
async def test_everyday_phrases_are_answered(cluster: World, answer: str) -> None:
    await call_meeting(cluster)
    for phrase in PHRASES[answer].split("|"):
        cluster.clock.tick(minutes=3)
        assert answer in await search_in_chat(cluster, FIRST, phrase), phrase
    assert not await cluster.rows("SELECT 1 FROM seats")


async def test_next_meeting_is_ones_own_and_shows_the_reply(cluster: World) -> None:
    assert "пока не назначено" in await search_in_chat(cluster, FIRST, "когда собрание?")
    assert ru("meeting-new") not in cluster.labels(FIRST)
    await call_meeting(cluster)
    await call_meeting(cluster, title="Заседание", body=COUNCIL, when="10 марта 10:00")
    assert "Заседание" in await search_in_chat(cluster, FIRST, "когда собрание?")
    assert TITLE in await search_in_chat(cluster, FIRST, "когда общее собрание?")
    assert TITLE in await search_in_chat(cluster, THIRD, "когда собрание?")
    await cluster.presses(THIRD, ru("rsvp-coming"))
    assert ru("rsvp-receipt-coming") in await search_in_chat(cluster, THIRD, "когда собрание?")
    assert TITLE in await (await telegram_user_browser(cluster, THIRD)).opens("/")
