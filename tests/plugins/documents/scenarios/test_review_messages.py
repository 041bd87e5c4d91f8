"""How many messages a review sends unasked."""

from __future__ import annotations

from datetime import date

from tests.plugins.documents import steps as documents
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.records import wait
from tests.support.steps.unasked_messages import Chat, live_until
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

DIRECTOR = VOTER_BASE + 2


async def test_a_review_costs_a_director_one_notice_and_the_secretary_none(world: World) -> None:
    await add_voters(world, 2, 3)
    await wait(world, hours=1)
    director = Chat(world, DIRECTOR)
    secretary = Chat(world, ORGANISER)

    with secretary.acting():
        await documents.add_document(world, strategy_file())
        await documents.open_review(world, "20.03.2026")
    await live_until(world, date(2026, 3, 13))
    with director.acting():
        await world.presses(DIRECTOR, ru("review-no-comments"))
    await live_until(world, date(2026, 4, 30))

    assert len(director.take_unasked()) == 2  # the file, and the text under it
    assert secretary.take_unasked() == []
