"""A record's stored and generated files, for those who may and may not read it."""

from __future__ import annotations

from hashlib import sha256

import httpx
import pytest

from bot.runtime.file_store import open_file_contents
from bot.sandbox.demo.cluster import start_and_consent
from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    set_up_audience,
)
from tests.support.steps.callbacks import dispatch_callbacks
from tests.support.steps.polls import send_poll
from tests.support.steps.records import (
    ONLY_ANNA,
    announce,
    delete,
    edit,
    file_names,
    open_card,
    pdf,
    wait,
)
from tests.support.users import STRANGER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


STORED, AS_TEXT = "file:1:1:announcement", "text:1:announcement"
CONTENT = pdf("payroll.pdf").content


async def download(world: World, person: int, data: str) -> bytes | None:
    """Return the file behind a button on the page, or None if it is refused."""
    page = await telegram_user_browser(world, person)
    response = await page.client.get(f"/files/{data}")
    if "content-disposition" in response.headers:
        return response.content
    assert response.status_code in {httpx.codes.FORBIDDEN, httpx.codes.NOT_FOUND}
    return None


async def is_stored(world: World) -> bool:
    await world.app.file_fetcher.download_pending()
    await world.app.file_store.delete_unreferenced()
    return sha256(CONTENT).hexdigest() in open_file_contents(world.settings).list_digests()


async def test_whoever_may_read_the_record_gets_its_files(cluster: World) -> None:
    await announce(cluster, *ONLY_ANNA, files=("payroll.pdf",))
    for person in (ANNA, SECOND_ORGANISER):
        assert await download(cluster, person, STORED) == CONTENT
    await open_card(cluster, "payroll.pdf", person=SECOND_ORGANISER)
    assert file_names(cluster, SECOND_ORGANISER) == ["payroll.pdf"]


@pytest.mark.parametrize("is_awaited", [False, True])
async def test_staff_copy_a_notice_as_text(cluster: World, is_awaited: bool) -> None:
    await (
        announce(cluster, ru("label-announcement_confirm"))
        if is_awaited
        else announce(cluster, *ONLY_ANNA)
    )
    await open_card(cluster, ru("record-as-text"), person=SECOND_ORGANISER)
    assert ANNOUNCEMENT_TEXT in cluster.screen(SECOND_ORGANISER)
    [(alert, _)] = await dispatch_callbacks(cluster, ANNA, [AS_TEXT])
    assert alert


async def test_copied_text_has_no_invisible_characters_in_its_links(cluster: World) -> None:
    await send_poll(cluster)
    await cluster.execute("UPDATE polls SET question = 'Читали https://example.org/a?'")
    await cluster.presses(ORGANISER, ru("record-as-text"))
    assert "https://example.org/a" in cluster.telegram.history(ORGANISER)[-1]["text"]


async def test_copied_poll_lists_its_options(cluster: World) -> None:
    await send_poll(cluster)
    assert "• В парке" in await cluster.presses(ORGANISER, ru("record-as-text"))


async def test_nobody_else_gets_them(cluster: World) -> None:
    await start_and_consent(cluster, STRANGER)
    await announce(cluster, *ONLY_ANNA, files=("payroll.pdf",))
    for person in (BORIS, STRANGER):
        replies = await dispatch_callbacks(cluster, person, [STORED, AS_TEXT])
        assert all(alert for alert, _ in replies)
        assert file_names(cluster, person) == []
        assert await download(cluster, person, STORED) is None


async def test_a_readable_record_opens_no_file_that_it_does_not_list(cluster: World) -> None:
    await announce(cluster, *ONLY_ANNA, files=("payroll.pdf",))
    await announce(cluster)
    for data in ("file:2:1:announcement", "file:2:1:meeting", "gen:2:announcement.x", "no:2"):
        assert await download(cluster, BORIS, data) is None


async def test_a_removed_file_leaves_the_chats_the_site_and_the_store(cluster: World) -> None:
    await announce(cluster, files=("payroll.pdf", "agenda.pdf"))
    assert await download(cluster, ANNA, STORED) == CONTENT
    await open_card(cluster, "payroll.pdf", "agenda.pdf", person=SECOND_ORGANISER)
    assert await is_stored(cluster)

    await edit(
        cluster,
        ru("label-announcement_files"),
        ru("files-remove", name="payroll.pdf"),
        ru("form-complete"),
    )
    assert file_names(cluster, ANNA) == file_names(cluster, SECOND_ORGANISER) == ["agenda.pdf"]
    assert await download(cluster, ANNA, STORED) is None
    [(alert, _)] = await dispatch_callbacks(cluster, ANNA, [STORED])
    assert alert == "Этот файл удалён."
    assert not await is_stored(cluster)


async def test_the_files_of_a_deleted_record_go_too(cluster: World) -> None:
    await announce(cluster, files=("payroll.pdf",))
    await open_card(cluster, "payroll.pdf", person=ANNA)
    assert await is_stored(cluster)
    assert "удалятся файлы: payroll.pdf" in await open_card(cluster, ru("record-delete"))
    await cluster.presses(ORGANISER, ru("record-delete-yes"))
    await wait(cluster)
    assert file_names(cluster, ANNA) == []
    assert not await is_stored(cluster)


async def test_the_same_content_in_another_record_stays(cluster: World) -> None:
    for _ in range(2):
        await announce(cluster, files=("payroll.pdf",))
    assert await is_stored(cluster)
    await delete(cluster)
    assert await is_stored(cluster)
    assert await download(cluster, ANNA, "file:2:2:announcement") == CONTENT
