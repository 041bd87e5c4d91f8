"""Files come in and go out although Telegram is slow, fails, or no longer knows their ids."""

from __future__ import annotations

import asyncio
import random
from collections.abc import Awaitable, Callable

import pytest

from bot.framework.rendered import RenderedScreen
from bot.sandbox.telegram import api_sending
from bot.sandbox.telegram.faults import Fault, FaultKind
from bot.sandbox.telegram.models import BotApiError, StoredFile, Upload
from bot.sandbox.telegram.params import Params
from tests.support.labels import ru
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    set_up_audience,
)
from tests.support.steps.files import (
    ALWAYS,
    last_file,
    refuse_downloads,
    retry_until_given_up,
)
from tests.support.steps.records import (
    announce,
    attach,
    delete,
    file_names,
    open_card,
    pdf,
    texts,
    wait,
)
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

Sleep = Callable[[float], Awaitable[None]]


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


def move_to_new_bot(world: World) -> None:
    """File ids belong to one bot, so Telegram knows none of those that are stored."""
    world.telegram.data.files.clear()


def replace_delays(world: World, monkeypatch: pytest.MonkeyPatch, sleep: Sleep) -> None:
    """Have the fake call `sleep` to wait out a slow response."""
    monkeypatch.setattr(world.app.telegram_sender._client.request, "_sleep", sleep)


async def no_delay(_seconds: float) -> None:
    await asyncio.sleep(0)


def spoil_line(world: World, monkeypatch: pytest.MonkeyPatch, seed: int) -> None:
    """Fail 28 % of calls and downloads in any way; delay the rest by 1 s, and getFile by 90 s."""
    chance, serve_file = random.Random(seed), world.telegram.get_file
    kinds: tuple[FaultKind, ...] = ("500", "drop", "lost", "unreachable")

    def take_fault(method: str, _params: Params) -> Fault | None:
        if method == "getupdates":  # the driver's own call
            return None
        if chance.random() < 0.28:
            return Fault(chance.choice(kinds))
        return Fault("slow", seconds=90 if method == "getfile" else 1)

    def get_file(token: str, path: str) -> StoredFile:
        if chance.random() < 0.28:
            raise BotApiError(502, "Bad Gateway")
        return serve_file(token, path)

    replace_delays(world, monkeypatch, no_delay)
    monkeypatch.setattr(world.telegram.faults, "take", take_fault)
    monkeypatch.setattr(world.telegram, "get_file", get_file)


async def states(world: World) -> list[object]:
    return [state for (state,) in await world.rows("SELECT state FROM files ORDER BY id")]


# Coming in


@pytest.mark.parametrize("seed", range(3))
async def test_twenty_files_are_accepted_kept_and_delivered_on_a_bad_line(
    cluster: World, monkeypatch: pytest.MonkeyPatch, seed: int
) -> None:
    spoil_line(cluster, monkeypatch, seed)
    names = [f"{number}.pdf" for number in range(20)]
    for batch in (names[:10], names[10:]):
        await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
        for name in batch:
            content = pdf(name).content.ljust(200_000)
            assert name in await cluster.sends_file(ORGANISER, name, content, mime="")
        await cluster.presses(ORGANISER, ru("form-send-announcement"))
    for _ in range(15):
        await wait(cluster, minutes=5)

    assert await states(cluster) == ["stored"] * 20
    assert set(file_names(cluster, ANNA)) == set(file_names(cluster, BORIS)) == set(names)


async def test_slow_download_holds_no_reply_and_no_other_download(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    has_begun, fetcher, stop = asyncio.Event(), cluster.app.file_fetcher, asyncio.Event()

    async def hang(_seconds: float) -> None:
        has_begun.set()
        await asyncio.Event().wait()

    async def handle_updates() -> None:
        batch = await cluster.fetch_updates()
        await asyncio.gather(*map(cluster.app.update_receiver.accept, batch))
        await cluster.app.update_receiver.drain()
        fetcher.wake()

    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    replace_delays(cluster, monkeypatch, hang)
    cluster.telegram.faults.add(Fault("slow", "getFile"))
    worker = asyncio.create_task(fetcher.run(stop))
    cluster.telegram.send_file(ORGANISER, "slow.pdf", b"%PDF slow", mime="")
    await handle_updates()
    await has_begun.wait()

    cluster.telegram.send_file(ORGANISER, "quick.pdf", b"%PDF quick", mime="")
    cluster.telegram.say(ANNA, "/help")
    before = cluster.screen(ANNA)
    await handle_updates()
    assert "slow.pdf, quick.pdf" in cluster.screen(ORGANISER)
    assert cluster.screen(ANNA) != before
    while await states(cluster) != ["pending", "stored"]:
        fetcher.wake()

    stop.set()
    fetcher.wake()
    await worker
    restarted = await cluster.restart()
    await restarted.settle()
    assert await states(restarted) == ["stored", "stored"]


async def test_file_that_was_given_up_is_tried_again_when_forwarded(cluster: World) -> None:
    refuse_downloads(cluster)
    sent = cluster.telegram.send_file(ANNA, "a.pdf", b"%PDF", mime="")
    await cluster.settle()
    await retry_until_given_up(cluster)
    assert "«a.pdf» не удалось получить" in cluster.screen(ANNA)

    cluster.telegram.faults.clear()
    cluster.telegram._send_message(ANNA, kind="document", content=sent.content)
    await cluster.settle()
    assert await states(cluster) == ["stored"]


async def test_author_is_told_how_to_replace_a_lost_file_after_sending(cluster: World) -> None:
    refuse_downloads(cluster)
    await announce(cluster, files=("a.pdf",))
    await retry_until_given_up(cluster)
    assert f"нажмите «{ru('record-edit')}»" in cluster.screen(ORGANISER)

    cluster.telegram.faults.clear()
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-announcement_files"))
    await cluster.sends_file(ORGANISER, "b.pdf", b"%PDF-1.7", mime="application/pdf")
    assert "b.pdf" in await cluster.presses(ORGANISER, ru("record-save"))
    assert sorted(await states(cluster)) == ["lost", "stored"]


async def test_sender_is_told_that_a_file_is_too_large_to_keep(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(api_sending, "MAX_DOWNLOAD_BYTES", 1)
    cluster.telegram.send_voice(ANNA, kind="video")
    await wait(cluster)
    assert "больше 20 МБ" in cluster.screen(ANNA)
    await cluster.presses(ANNA, ru("inbox-send"))
    await wait(cluster, minutes=5)
    assert any(message.get("video") for message in cluster.messages(ORGANISER))


async def test_file_of_somebody_erased_during_its_download_is_not_kept(cluster: World) -> None:
    refuse_downloads(cluster, times=1)
    await cluster.sends_file(ANNA, "a.pdf", b"%PDF", mime="")
    [(reference, owner_id)] = await cluster.rows("SELECT reference, owner_id FROM files")
    database, now = cluster.app.database, cluster.clock.now()
    file = await database.read(lambda store: store.files.find(reference, channel=""))
    await database.transaction(lambda store: store.privacy.erase(owner_id, now))
    await cluster.app.file_store.fetch(file)
    assert await states(cluster) == []


# Files that are not what their names say


@pytest.mark.parametrize("command", ["/announce", "/menu"])
async def test_program_is_refused_at_once_by_its_name(cluster: World, command: str) -> None:
    await cluster.says(ORGANISER, command)
    assert "«Счёт.exe» не принят" in await cluster.sends_file(ORGANISER, "Счёт.exe", b"MZ", mime="")
    assert await states(cluster) == []


async def test_disguised_file_of_an_album_is_taken_out_of_the_form(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    disguised = Upload("2.pdf", b"MZ %PDF", "application/pdf")
    cluster.telegram.send_album(ORGANISER, [pdf("1.pdf"), disguised, pdf("3.pdf")])
    await wait(cluster)
    assert "«2.pdf» не принят" in cluster.screen(ORGANISER)
    assert len(cluster.app.file_store.contents.list_digests()) == 2

    assert "1.pdf, 3.pdf" in await cluster.presses(ORGANISER, ru("form-resume"))
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    assert file_names(cluster, ANNA) == ["1.pdf", "3.pdf"]


async def test_disguised_file_of_a_sent_record_is_neither_served_nor_sent_again(
    cluster: World,
) -> None:
    refuse_downloads(cluster)
    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    await cluster.sends_file(ORGANISER, "Счёт.pdf", b"MZ %PDF", mime="")
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    cluster.telegram.faults.clear()
    page = await telegram_user_browser(cluster, ANNA)
    for _state in ("pending", "rejected"):
        response = await page.client.get("/files/file:1:1:announcement")
        assert "content-disposition" not in response.headers
        await wait(cluster, minutes=5)
    assert texts(cluster, ORGANISER, "«Счёт.pdf» не принят")

    received = file_names(cluster, ANNA)
    await open_card(cluster, "Счёт.pdf", person=ANNA)
    await wait(cluster)
    assert file_names(cluster, ANNA) == received
    assert "«Счёт.pdf» не удалось отправить вам" in cluster.screen(ANNA)


# Going out


@pytest.mark.parametrize("names", [("a.pdf",), ("a.pdf", "b.pdf")])
async def test_local_copies_are_uploaded_after_a_move_to_a_new_bot(
    cluster: World, names: tuple[str, ...]
) -> None:
    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    await attach(cluster, *names)
    move_to_new_bot(cluster)
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    for person in (ANNA, BORIS):
        assert file_names(cluster, person) == list(names)
        assert last_file(cluster, person) == pdf(names[-1]).content
        assert len(texts(cluster, person, ANNOUNCEMENT_TEXT)) == 1

    known = set(cluster.telegram.data.files)
    await open_card(cluster, "a.pdf", person=ANNA)
    await wait(cluster)
    assert file_names(cluster, ANNA) == [*names, "a.pdf"]
    assert set(cluster.telegram.data.files) == known, "the new id is used"
    await delete(cluster)
    assert file_names(cluster, ANNA) == []


@pytest.mark.parametrize("kind", ["document", "voice", "audio", "video", "video_note"])
async def test_remembered_id_of_any_kind_of_file_is_replaced(cluster: World, kind: str) -> None:
    reference = await cluster.app.file_store.add("a.bin", b"content", kind)
    for _ in range(2):
        await cluster.app.telegram_sender.send(ANNA, RenderedScreen("Файл", document=reference))
        move_to_new_bot(cluster)
    assert sum(bool(message.get(kind)) for message in cluster.messages(ANNA)) == 2


async def test_picture_that_is_refused_as_a_photo_goes_as_a_document(cluster: World) -> None:
    reference = await cluster.app.file_store.add("схема.png", b"\x89PNG unreadable", "photo")
    await cluster.app.telegram_sender.send(ANNA, RenderedScreen("Схема", document=reference))
    assert file_names(cluster, ANNA) == ["схема.png"]


async def test_message_waits_for_the_copy_of_a_file_whose_id_is_refused(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("unreachable", "getFile", times=ALWAYS))
    refusal = "Bad Request: wrong file identifier/HTTP URL specified"
    cluster.telegram.faults.add(
        Fault("400", "sendDocument", ANNA, times=ALWAYS, description=refusal)
    )
    await announce(cluster, files=("a.pdf",))
    assert texts(cluster, ANNA, ANNOUNCEMENT_TEXT) == []

    cluster.telegram.faults.clear()
    await wait(cluster, minutes=5)
    assert file_names(cluster, ANNA) == ["a.pdf"]


@pytest.mark.parametrize("names", [("a.pdf",), ("a.pdf", "b.pdf")])
async def test_everybody_is_told_of_a_file_that_cannot_be_sent(
    cluster: World, names: tuple[str, ...]
) -> None:
    await cluster.says(ORGANISER, "/announce", ANNOUNCEMENT_TEXT)
    await attach(cluster, *names)
    move_to_new_bot(cluster)
    await cluster.execute("UPDATE files SET state = 'lost', sha256 = '' WHERE name = 'a.pdf'")
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    for person in (ANNA, BORIS):
        assert file_names(cluster, person) == list(names[1:])
        assert len(texts(cluster, person, ANNOUNCEMENT_TEXT)) == 1
        assert "«a.pdf» не удалось отправить вам" in cluster.screen(person)
    for person in (ORGANISER, SECOND_ORGANISER):
        assert len(texts(cluster, person, "«a.pdf» не удалось отправить в Telegram")) == 1


async def test_generated_file_that_is_refused_is_reported(cluster: World) -> None:
    fault = Fault("400", "sendDocument", times=ALWAYS, description="Bad Request: file is too big")
    cluster.telegram.faults.add(fault)
    await cluster.says(ANNA, "/mydata")
    await wait(cluster)
    assert len(texts(cluster, ANNA, "отправить не удалось")) == 1


async def test_generated_file_given_up_for_the_next_reply_is_reported(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("unreachable", "sendDocument", times=ALWAYS))
    cluster.telegram.say(ANNA, "/mydata")
    cluster.telegram.say(ANNA, "/menu")
    await wait(cluster)
    assert len(texts(cluster, ANNA, "отправить не удалось")) == 1
