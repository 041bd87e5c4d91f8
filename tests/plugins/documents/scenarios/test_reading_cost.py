"""Saving what was read from a file holds up everybody's presses, so it must be short."""

from __future__ import annotations

from bot.framework.request import Request
from bot.plugins.documents import reading
from bot.plugins.documents.repository import DocumentRepository
from bot.plugins.documents.word.rules import Readability, WordContent
from tests.support.statements import count_statements
from tests.support.steps.people import as_organiser, register_organisers
from tests.support.world import World

NOTHING_READ = reading.VersionReading(WordContent(Readability.OTHER_FORMAT))


async def test_saving_a_version_costs_the_same_however_many_others_wait(world: World) -> None:
    await register_organisers(world)
    file = await world.app.file_store.add("strategy.pdf", b"%PDF")

    def save_each(request: Request) -> set[int]:
        documents = request.store.use(DocumentRepository)
        for _ in range(5):
            document_id = documents.add("Strategy", None)
            documents.add_version(document_id, file, "", request.now, is_sent=False)
        statement_counts = set()
        for version in reading.list_unread_versions(request.store):
            with count_statements() as statements:
                reading.save_version_reading(request, version, NOTHING_READ)
            statement_counts.add(statements.total())
        assert not reading.list_unread_versions(request.store)
        return statement_counts

    assert len(await as_organiser(world, save_each)) == 1
