"""Text that is typed into a link's form is not offered to the organisers."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.steps.voters import add_voters
from tests.support.world import World

MEMBER = 502


async def test_a_name_typed_into_a_picker_stays_in_the_form(world: World) -> None:
    await add_voters(world, 2, 7)
    await world.says(MEMBER, "/cooperation")
    await world.presses(MEMBER, ru("link-new"))
    for text in ("Участники", "томограф", "когда собрание?"):
        assert ru("inbox-offer") not in await world.says(MEMBER, text)
    await world.says(MEMBER, "СтериУпак", "Обь-Имплант", "Пакеты")
    assert "ООО «СтериУпак»" in await world.presses(
        MEMBER, ru("link-kind-supply"), ru("link-has-contract-no"), ru("form-send-link")
    )
