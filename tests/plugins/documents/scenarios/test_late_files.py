"""Versions and comments whose files arrive late, never or in disguise."""

from __future__ import annotations

import pytest

from tests.plugins.documents.steps import (
    add_document,
    add_version,
    open_review,
    open_version,
    return_file,
)
from tests.support.labels import ru
from tests.support.samples.word import strategy_file
from tests.support.steps.announcements import (
    ANNA,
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


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_version_and_comment_are_read_once_they_have_arrived(cluster: World) -> None:
    await add_document(cluster, strategy_file())
    refuse_downloads(cluster)
    await add_version(cluster, strategy_file(75))
    await open_review(cluster)
    await wait(cluster)
    assert "Ищем в файле" in await return_file(cluster, ANNA, strategy_file(50))
    assert "Сравниваем" in await open_version(cluster, ORGANISER, 2)

    cluster.telegram.faults.clear()
    await wait(cluster, minutes=5)
    assert "выписано 1 замечание" in await cluster.presses(ANNA, ru("comment-refresh"))
    await open_version(cluster, ORGANISER, 2)
    assert ru("version-all-changes") in " ".join(await cluster.all_labels(ORGANISER))


async def test_card_of_a_version_shows_the_changes_by_itself(cluster: World) -> None:
    await add_document(cluster, strategy_file())
    refuse_downloads(cluster, times=1)
    assert "Сравниваем" in await add_version(cluster, strategy_file(75))
    await wait(cluster, seconds=5)
    assert "100 75" in cluster.screen(ORGANISER)


async def test_version_that_never_arrives_says_so_and_spoils_no_later_one(cluster: World) -> None:
    refuse_downloads(cluster)
    await add_document(cluster, strategy_file())
    await retry_until_given_up(cluster)
    assert len(texts(cluster, ORGANISER, "не удалось получить из Telegram")) == 1
    assert "Файл не дошёл" in await open_version(cluster, ORGANISER, 1)

    cluster.telegram.faults.clear()
    await add_version(cluster, strategy_file(75))
    assert "Файл не дошёл" not in await open_version(cluster, ORGANISER, 2)


async def test_form_asks_again_for_its_only_file(cluster: World) -> None:
    await cluster.says(ORGANISER, "/documents")
    await cluster.presses(ORGANISER, ru("document-new"))
    question = await cluster.says(ORGANISER, "Устав")
    await cluster.sends_file(ORGANISER, "Устав.docx", b"<html>", mime="")
    await wait(cluster)
    assert await cluster.presses(ORGANISER, ru("form-resume")) == question
