"""Versions whose files arrive late, never or in disguise."""

from __future__ import annotations

import pytest

from bot.plugins.documents.models import UnreadVersion
from bot.plugins.documents.repository import DocumentRepository
from tests.plugins.documents.steps import (
    add_document,
    add_version,
)
from tests.support.labels import ru
from tests.support.samples.word import word_file
from tests.support.steps.announcements import (
    ORGANISER,
    set_up_audience,
)
from tests.support.steps.files import (
    refuse_downloads,
    retry_until_given_up,
)
from tests.support.steps.records import (
    texts,
    wait,
)
from tests.support.world import World

TEXTS = "SELECT is_read, text FROM document_versions ORDER BY id"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_version_is_read_once_it_has_arrived(cluster: World) -> None:
    refuse_downloads(cluster)
    await add_document(cluster, word_file("Взносы"))
    assert await cluster.rows(TEXTS) == [(0, "")]

    cluster.telegram.faults.clear()
    await wait(cluster, minutes=5)
    assert await cluster.rows(TEXTS) == [(1, "Взносы")]


async def test_version_that_never_arrives_is_reported_and_spoils_no_later_one(
    cluster: World,
) -> None:
    refuse_downloads(cluster)
    await add_document(cluster, word_file("Цели"))
    await retry_until_given_up(cluster)
    assert len(texts(cluster, ORGANISER, "не удалось получить из Telegram")) == 1

    cluster.telegram.faults.clear()
    await add_version(cluster, word_file("Взносы"))
    assert await cluster.rows(TEXTS) == [(1, ""), (1, "Взносы")]


async def test_text_of_a_file_that_was_replaced_while_being_read_is_dropped(cluster: World) -> None:
    await add_document(cluster, word_file("Взносы"))
    replaced = UnreadVersion(1, "document:replaced")
    await cluster.app.database.transaction(
        lambda store: store.use(DocumentRepository).save_text(replaced, "Зарплаты")
    )
    assert await cluster.rows(TEXTS) == [(1, "Взносы")]


async def test_form_asks_again_for_its_only_file(cluster: World) -> None:
    await cluster.says(ORGANISER, "/documents")
    await cluster.presses(ORGANISER, ru("document-new"))
    question = await cluster.says(ORGANISER, "Устав")
    await cluster.sends_file(ORGANISER, "Устав.docx", b"<html>", mime="")
    await wait(cluster)
    assert await cluster.presses(ORGANISER, ru("form-resume")) == question
