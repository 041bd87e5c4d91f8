"""The bot stores received files so that any channel can deliver them."""

from __future__ import annotations

import pytest

from bot.framework.rendered import RenderedScreen
from tests.support.steps.announcements import ORGANISER, set_up_audience
from tests.support.world import World

AGENDA = b"%PDF-1.7 agenda"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def test_announcement_attachment_is_stored(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await cluster.sends_file(ORGANISER, "Повестка.pdf", AGENDA, mime="application/pdf")
    await cluster.app.file_fetcher.download_pending()
    [(reference, state)] = await cluster.rows("SELECT reference, state FROM files")
    stored = await cluster.app.file_store.read(str(reference))
    assert stored is not None
    assert (stored.name, stored.content, state) == ("Повестка.pdf", AGENDA, "stored")


async def test_web_upload_is_uploaded_to_telegram_only_once(cluster: World) -> None:
    reference = await cluster.app.file_store.add("Отчёт.pdf", AGENDA)
    rendered = RenderedScreen("Отчёт", document=reference)
    for _ in range(2):
        await cluster.app.telegram_sender.send(ORGANISER, rendered)
    calls = [call for call in cluster.telegram.log if call.method == "sendDocument"]
    uploaded, reused = (call.params["document"] for call in calls)
    assert uploaded == "<Отчёт.pdf>"
    assert "Отчёт" not in reused


async def test_several_web_uploads_are_sent_as_an_album(cluster: World) -> None:
    put = cluster.app.file_store.add
    references = [await put(f"Отчёт {number}.pdf", AGENDA) for number in range(2)]
    await cluster.app.telegram_sender.send(
        ORGANISER, RenderedScreen("Отчёты", document=" ".join(references))
    )
    file_ids = [m["document"]["file_id"] for m in cluster.messages(ORGANISER) if m.get("document")]
    names = [cluster.telegram.find_file(file_id).name for file_id in file_ids]
    assert names == ["Отчёт 0.pdf", "Отчёт 1.pdf"]


async def test_personal_files_are_deleted_when_their_owner_is_erased(cluster: World) -> None:
    now = cluster.clock.now()
    await cluster.app.file_store.add("Скан.pdf", b"scan", owner_id=1)
    assert len(cluster.app.file_store.contents.list_digests()) == 1
    await cluster.app.database.transaction(lambda store: store.privacy.erase(1, now))
    await cluster.app.file_store.delete_unreferenced()
    assert cluster.app.file_store.contents.list_digests() == []
