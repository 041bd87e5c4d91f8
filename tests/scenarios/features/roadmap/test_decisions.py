"""A final decision completes the milestone that asked for it."""

from __future__ import annotations

import pytest

from bot.features.roadmap.callbacks import (
    ApplyTemplate,
)
from tests.support.labels import ru
from tests.support.steps import assembly, minutes
from tests.support.steps.absentee import draft_legal_form_ballot
from tests.support.steps.callbacks import press
from tests.support.steps.milestone_ballots import DONE, hold_vote
from tests.support.steps.roadmap import (
    OWNER,
    list_messages_of_days,
    open_milestone,
)
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def planned(cluster: World) -> World:
    await press(cluster, ORGANISER, ApplyTemplate())
    await cluster.says(ORGANISER, "02.03.2026")
    await cluster.presses(
        ORGANISER,
        ru("pick-none"),
        ru("pick-none"),
        ru("pick-none"),
        ru("form-send-roadmap_template"),
    )
    return cluster


@pytest.mark.essential
async def test_choosing_the_legal_form_completes_its_milestone(planned: World) -> None:
    review = await draft_legal_form_ballot(planned)
    assert "пункт дорожной карты «Голосование об организационно-правовой форме»" in review
    await hold_vote(
        planned, ru("guide-option-ano"), ru("guide-option-ano"), ru("guide-option-fund")
    )

    assert await planned.rows(DONE) == [("legal_form",)]
    assert "решением (протокол № 1 от" in await open_milestone(planned, OWNER, 5)
    assert "автономной некоммерческой организации" in await planned.presses(
        OWNER, ru("action-open-decision")
    )
    [messages] = await list_messages_of_days(planned, 30, OWNER)
    [news] = [text for text in messages if "Голосование об орг" in text]
    assert "Выполнено: " in news
    assert "в форме автономной некоммерческой организации" in news
    assert "Ответственный" not in news
    assert "\nМатрица" in news.partition("Дальше, до ")[2]


async def test_result_of_a_show_of_hands_waits_for_the_signature(planned: World) -> None:
    chair_id = await minutes.person_id(planned, OWNER)
    meeting = await assembly.add_meeting(planned, "Об уставе", chair_id=chair_id)
    await assembly.check_in(planned, meeting)
    ballot = await assembly.add_ballot(planned, meeting, "Утвердить устав", milestone_id=6)
    await assembly.enter_hands(planned, ballot, dict.fromkeys((1, 2, 3), "for"))
    await assembly.close_ballot(planned, ballot)
    await minutes.issue_minutes(planned, meeting)
    assert await planned.rows(DONE) == []

    await minutes.sign_minutes(planned, meeting, OWNER)
    assert await planned.rows(DONE) == [("charter",)]
    assert "Результат: Утвердить устав." in str(await list_messages_of_days(planned, 1, OWNER))
