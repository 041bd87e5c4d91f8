"""When adopting a document completes a milestone."""

from __future__ import annotations

import pytest

from tests.plugins.documents import steps as documents
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.milestone_ballots import (
    DONE,
    close_ballot,
    hold_vote,
    list_done,
    send_ballot_and_vote,
    start_template,
)
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    """Three organisations on Monday, 2 March 2026; see `steps.roadmap.OWNER`."""
    await add_voters(world, 2, 3, 4)
    return world


@pytest.fixture
async def planned(cluster: World) -> World:
    await start_template(cluster, "02.03.2026")
    return cluster


@pytest.mark.parametrize(
    ("votes", "done"),
    [
        ((ru("ballot-choice-for"), ru("ballot-choice-for")), [("programme",)]),
        ((ru("ballot-choice-against"), ru("ballot-choice-against")), []),
        ((ru("ballot-choice-for"),), []),
    ],
)
async def test_only_adopting_a_document_completes_its_milestone(
    planned: World, votes: tuple[str, ...], done: list[tuple[str]]
) -> None:
    await documents.add_document(planned, strategy_file())
    assert "Пункт дорожной карты: Утверждение программы" not in await documents.draft_adoption(
        planned
    )
    await planned.presses(ORGANISER, ru("label-ballot_milestone"))
    await planned.says(ORGANISER, "Утверждение программы")
    await hold_vote(planned, *votes)
    assert await planned.rows(DONE) == done


async def test_title_of_an_adopted_document_completes_nothing(cluster: World) -> None:
    await documents.add_document(cluster, strategy_file())
    await documents.draft_adoption(cluster)
    await send_ballot_and_vote(cluster, ru("ballot-choice-for"))
    await close_ballot(cluster)

    await start_template(cluster, "20.01.2026")

    done = await list_done(cluster)
    assert set(done) == {"assembly"}
