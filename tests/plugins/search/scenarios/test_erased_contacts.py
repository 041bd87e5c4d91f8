"""Members no longer find an erased person's contacts."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.steps.people import add_colleague, admit_organisation, register_organisers
from tests.support.users import APPLICANT, COLLEAGUE, participant
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


async def search(world: World, words: str) -> str:
    browser = await telegram_user_browser(world, APPLICANT)
    return await browser.opens(f"/search?q={words}")


async def test_an_erased_telephone_is_not_found(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, participant(3))
    await add_colleague(world, participant(3))
    await world.execute("UPDATE organisations SET offers = 'Литьё, звоните 83830000077'")
    assert "Литьё" in await search(world, "83830000077")
    await world.says(COLLEAGUE, "/forget")
    await world.presses(COLLEAGUE, ru("erase-yes"))
    assert "Литьё" not in await search(world, "83830000077")
    assert "Литьё" in await search(world, "звоните")
