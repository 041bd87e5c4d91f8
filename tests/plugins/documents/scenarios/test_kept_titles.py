"""An adopted version and a finished review stay as they were when their document changes."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.features.people.models import OrganisationStatus
from bot.framework.records.editing import edit_record
from bot.framework.request import Request
from bot.plugins.documents import callbacks, forms
from bot.plugins.documents.repository import DocumentRepository
from tests.plugins.documents.scenarios.test_library import add_pdf, vote
from tests.plugins.documents.scenarios.test_upgrade_from_1_3 import upgrade
from tests.plugins.documents.steps import STRATEGY_TITLE, draft_adoption, open_review
from tests.support import users
from tests.support.labels import ru
from tests.support.releases.saved import needs_saved_plugins
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser, change_status
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

NEW_TITLE = "Устав"
MEMBER = VOTER_BASE + 1


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2)
    await add_pdf(world)
    return world


async def edit(world: World, type_name: str, answers: dict[str, str]) -> None:
    def work(request: Request) -> None:
        record = request.app.features.record_types[type_name].get(request, 1)
        edit_record(request, record, answers)

    await as_organiser(world, work)


async def list_titles_in_force(world: World) -> list[str]:
    documents = await world.app.database.read(
        lambda store: store.use(DocumentRepository).list_in_force()
    )
    return [document.title for document in documents]


async def close_review(world: World) -> str:
    await press(world, ORGANISER, callbacks.ShowReview(1))
    await world.presses(ORGANISER, ru("review-close"))
    await wait(world, minutes=1)
    return await press(world, ORGANISER, callbacks.ShowReview(1))


async def test_an_adopted_version_keeps_its_title_and_a_rejected_one_does_not(cluster: World):
    await draft_adoption(cluster)
    await vote(cluster, ru("ballot-choice-against"))
    await edit(cluster, "document", {forms.TITLE: NEW_TITLE})
    assert f"«{NEW_TITLE}»" in await draft_adoption(cluster, NEW_TITLE)
    await vote(cluster)

    await edit(cluster, "document", {forms.TITLE: "Положение"})

    assert await list_titles_in_force(cluster) == [NEW_TITLE]
    assert "Положение" in await press(cluster, MEMBER, callbacks.ShowDocument(1))


async def test_the_notice_of_a_closed_review_no_longer_asks_for_an_answer(cluster: World) -> None:
    await open_review(cluster)
    assert cluster.find_messages(MEMBER, "review-due", due=...)

    await close_review(cluster)

    assert not cluster.find_messages(MEMBER, "review-due", due=...)
    assert ru("review-status-closed") in cluster.screen(MEMBER)


async def test_a_closed_review_counts_those_whom_it_awaited_at_its_close(cluster: World) -> None:
    await add_voters(cluster, 3)
    await open_review(cluster)
    await cluster.presses(MEMBER, ru("review-no-comments"))
    await change_status(cluster, users.participant(3).short_name, OrganisationStatus.FORMER)
    card = await close_review(cluster)
    assert "1 из 2" in card

    for number in (1, 2):
        await change_status(
            cluster, users.participant(number).short_name, OrganisationStatus.FORMER
        )

    assert await press(cluster, ORGANISER, callbacks.ShowReview(1)) == card


async def test_a_closed_review_takes_a_new_title_only_if_it_is_opened_again(cluster: World):
    await open_review(cluster)
    await close_review(cluster)

    await edit(cluster, "document", {forms.TITLE: NEW_TITLE})
    assert STRATEGY_TITLE in await press(cluster, MEMBER, callbacks.ShowReview(1))

    await edit(cluster, "review", {forms.DUE: "2026-03-20"})
    assert NEW_TITLE in await press(cluster, MEMBER, callbacks.ShowReview(1))


@needs_saved_plugins
async def test_a_document_that_was_renamed_before_the_upgrade_gets_its_title_back(tmp_path: Path):
    note_renaming = """
        INSERT INTO changes (subject_type, subject_id, action, field, old_value, new_value, at)
        SELECT 'document', id, 'edited', 'document_title', title, 'Устав',
            (SELECT max(opened_at) + 1 FROM ballots)
        FROM documents
    """
    async with upgrade(tmp_path, note_renaming, "UPDATE documents SET title = 'Устав'") as world:
        assert await list_titles_in_force(world) == ["Положение о взносах"]
