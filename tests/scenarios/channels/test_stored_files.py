"""What people send is kept by the bot itself: it outlives a message, and any door can show it."""

from __future__ import annotations

import pytest

from bot.ui.rendering import RenderedScreen
from tests.support.steps.announcements import BOSS, gather
from tests.support.world import World

AGENDA = b"%PDF-1.7 agenda"


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


async def test_the_file_of_an_announcement_is_kept(cluster: World) -> None:
    await cluster.says(BOSS, "/announce")
    await cluster.sends_file(BOSS, "Повестка.pdf", AGENDA, mime="application/pdf")
    await cluster.app.file_fetcher.download_pending()
    [(reference, state)] = await cluster.rows("SELECT reference, state FROM files")
    kept = await cluster.app.file_store.read(str(reference))
    assert kept is not None
    assert (kept.name, kept.content, state) == ("Повестка.pdf", AGENDA, "kept")


async def test_a_file_that_came_by_a_page_is_uploaded_to_telegram_once(cluster: World) -> None:
    reference = await cluster.app.file_store.add("Отчёт.pdf", AGENDA)
    said = RenderedScreen("Отчёт", document=reference)
    for _ in range(2):
        await cluster.app.telegram_sender.send(BOSS, said)
    calls = [call for call in cluster.telegram.log if call.method == "sendDocument"]
    uploaded, named = (call.params["document"] for call in calls)
    assert uploaded == "<Отчёт.pdf>"
    assert "Отчёт" not in named


async def test_several_files_that_came_by_a_page_go_as_an_album(cluster: World) -> None:
    put = cluster.app.file_store.add
    references = [await put(f"Отчёт {number}.pdf", AGENDA) for number in range(2)]
    await cluster.app.telegram_sender.send(
        BOSS, RenderedScreen("Отчёты", document=" ".join(references))
    )
    sent = [m["document"]["file_id"] for m in cluster.messages(BOSS) if m.get("document")]
    names = [cluster.telegram.find_file(each).name for each in sent]
    assert names == ["Отчёт 0.pdf", "Отчёт 1.pdf"]


async def test_what_somebody_sent_for_themselves_goes_with_them(cluster: World) -> None:
    now = cluster.clock.now()
    await cluster.app.file_store.add("Скан.pdf", b"scan", owner_id=1)
    assert len(cluster.app.file_store.list_paths()) == 1
    await cluster.app.database.transaction(lambda store: store.people.erase(1, now))
    await cluster.app.file_fetcher.delete_unreferenced()
    assert cluster.app.file_store.list_paths() == []
