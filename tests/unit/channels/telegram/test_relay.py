"""An answer that is not Telegram's own is an outage: it closes no address and fails nothing."""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from starlette.responses import HTMLResponse, JSONResponse, Response
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.lib.address import TELEGRAM
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from bot.runtime.file_store import FileStore, FolderContents
from bot.runtime.workers.file_download import FileDownloadWorker
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import Upload
from storage.files import NewFile
from tests.support.engines import open_test_database
from tests.support.http_server import serve_asgi
from tests.support.outbox import APP_CONTEXT, OutboxHarness

PEOPLE = (101, 102, 103)
CONTENT = b"%PDF-1.7 agenda"
TWO_DAYS = 2 * 24 * 3600


def foreign_answers(status: int) -> list[Response]:
    """Return what relays and proxies answer, including near copies of Telegram's refusal."""
    reason = "Forbidden: bot was blocked by the user; chat not found; message is not modified"
    bodies = [
        [],
        {"error": reason},
        {"description": reason, "result": True},
        {"ok": False, "description": reason},
        {"ok": False, "error_code": 1020, "description": reason},
        {"parameters": {"migrate_to_chat_id": -1009, "retry_after": 5}},
    ]
    pages = [HTMLResponse(f"<html>{reason}</html>", status), Response(status_code=status)]
    return [*pages, *(JSONResponse(body, status) for body in bodies)]


STATUSES = pytest.mark.parametrize(
    "status", [200, 302, 400, 401, 403, 404, 409, 413, 429, 500, 502, 503]
)


@dataclass
class Relay:
    """Passes requests on to the fake Telegram, except that `answer` replaces those under `path`."""

    telegram: ASGIApp
    answer: Response | None = None
    path: str = "/"

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_replaced = self.answer and scope["path"].startswith(self.path)
        await (self.answer if is_replaced else self.telegram)(scope, receive, send)


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxHarness]:
    database = await open_test_database(tmp_path / "veche.db")
    yield OutboxHarness(database, tmp_path / "veche.db")
    await database.close()


@pytest.fixture
async def relay(outbox: OutboxHarness) -> AsyncIterator[Relay]:
    """A relay on a loopback port, through which the outbox now sends."""
    relay = Relay(create_bot_api_app(outbox.telegram))
    async with serve_asgi(relay) as url:
        outbox.new_worker(api_url=url)
        yield relay
        await outbox.sender.close()


async def list_reachable(outbox: OutboxHarness, people: list[int]) -> list[int]:
    return await outbox.database.read(
        lambda store: [each for each in people if store.people.is_reachable(each, [TELEGRAM])]
    )


@STATUSES
async def test_everybody_gets_the_message_after_the_outage(
    outbox: OutboxHarness, relay: Relay, status: int
) -> None:
    people = [await outbox.add_person(account) for account in PEOPLE]
    for person in people:
        await outbox.enqueue(person, "Собрание завтра")
    for relay.answer in [*foreign_answers(status), None]:
        assert outbox.telegram.accepted_messages == []
        outbox.clock.seconds += 3600
        await outbox.worker.deliver_due()
        assert "token" not in str(outbox.worker.readiness_problems())

    assert await list_reachable(outbox, people) == people
    was_refused = 400 <= status < 500
    for account in PEOPLE:
        [text] = outbox.delivered_texts(account)
        assert text.endswith("Собрание завтра")
        assert (text == "Собрание завтра") == was_refused, "only a possible repeat is marked"


async def test_telegrams_own_refusal_closes_that_address(
    outbox: OutboxHarness, relay: Relay
) -> None:
    people = [await outbox.add_person(account) for account in PEOPLE]
    for person in people:
        await outbox.enqueue(person, "Собрание завтра")
    outbox.telegram.faults.add(Fault("403", chat_id=PEOPLE[0]))
    await outbox.worker.deliver_due()
    assert await list_reachable(outbox, people) == people[1:]


@STATUSES
async def test_no_call_blames_the_token_or_passes_for_done(
    outbox: OutboxHarness, relay: Relay, status: int
) -> None:
    calls = [
        lambda client: client.get_me(),
        lambda client: client.read_updates(None, 0, ()),
        lambda client: client.delete_message(PEOPLE[0], 1),
        lambda client: client.edit_message_text("text", PEOPLE[0], 1),
    ]
    for relay.answer in foreign_answers(status):
        for call in calls:
            with pytest.raises(DeliveryError) as caught:
                await outbox.sender.call_api(call)
            failure = caught.value.failure
            assert failure.outcome in {SendOutcome.NOT_SENT, SendOutcome.MAYBE_SENT}
            assert (failure.retry_after, failure.new_chat_id) == (None, None)


@STATUSES
async def test_file_is_saved_after_a_long_outage(
    outbox: OutboxHarness, relay: Relay, status: int, tmp_path: Path
) -> None:
    upload = Upload("a.pdf", CONTENT, "application/pdf")
    file_id = outbox.telegram.save_file(upload, "document").file_id
    database, now, sender = outbox.database, outbox.clock.now, outbox.sender
    file = NewFile(f"document:{file_id}", "a.pdf", len(CONTENT), now())
    await database.transaction(lambda store: store.files.queue_download(file, sender_id=None))
    files = FileStore(FolderContents(tmp_path / "files"), database, sender.download_file, now=now)
    worker = FileDownloadWorker(files, database, APP_CONTEXT, now=now)

    for relay.path in ("/bot", "/file/"):
        for relay.answer in foreign_answers(status):
            await worker.download_pending()
            outbox.clock.seconds += TWO_DAYS
    relay.answer = None
    await worker.download_pending()

    saved = await files.read(file.reference)
    assert saved
    assert saved.content == CONTENT
