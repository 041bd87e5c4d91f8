"""A document is found by its text."""

from __future__ import annotations

from tests.plugins.documents.steps import add_document
from tests.support.plugins import needs_plugins
from tests.support.samples.word import word_file
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World


@needs_plugins("search")
async def test_a_long_document_is_quoted_at_the_rarest_word(world: World) -> None:
    await add_voters(world, 2)
    filler = ["Томограф стоит в общем центре."] * 400
    await add_document(world, word_file(*filler, "Гелий для томографа покупает центр."))
    await add_document(world, word_file("Купить томограф."), name="План.docx")
    await world.says(ORGANISER, "томограф гелий")
    assert "Гелий для томографа покупает центр." in await world.presses(ORGANISER, "Найти это")
