"""Polling for updates: malformed input, conflicts and shutdown."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator
from typing import Any
from urllib.parse import parse_qs

import httpx
import pytest
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.channels.telegram.client import create_client
from bot.channels.telegram.decode import decode_update, parse_update, reduce_update
from bot.channels.telegram.sender import TelegramSender
from bot.channels.telegram.webhook import SECRET_HEADER, webhook_route
from bot.runtime.inbound.dispatch import Dispatcher
from bot.runtime.inbound.events import IncomingUpdate, OtherContent
from bot.runtime.inbound.quarantine import Quarantine
from bot.runtime.inbound.throttling import BUCKET_CAPACITY, FLOOD_REJECTIONS
from bot.runtime.workers.base import Worker
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from storage.database import DatabaseUnavailableError
from tests.support import users
from tests.support.bot_process import wait_until
from tests.support.http_server import serve_asgi
from tests.support.stub_http_server import TOKEN, StubHttpServer
from tests.support.world import World

Json = dict[str, Any]
SENDER = {"id": users.STRANGER, "is_bot": False, "first_name": "Анна"}
CHAT = {"id": users.STRANGER, "type": "private", "first_name": "Анна"}


def start_update(update_id: int, **extra_fields: object) -> Json:
    message = {"message_id": update_id, "date": 0, "chat": CHAT, "from": SENDER, "text": "/start"}
    return {"update_id": update_id, "message": message, **extra_fields}


async def poll_batch(world: World, server: StubHttpServer, *batch: Json) -> str:
    """Poll until the batch is acknowledged and return the offset that acknowledged it."""
    world.telegram.start(users.STRANGER)  # a bot can only write to users who started it
    server.queue_response(200, {"ok": True, "result": batch})
    server.responses.append(b"")  # the next long poll hangs
    sender, stop = TelegramSender(create_client(TOKEN, api_url=server.url)), asyncio.Event()
    polling = asyncio.create_task(world.app.update_receiver.poll(sender, stop))
    while len(server.calls) < 2:
        await asyncio.sleep(0)
    server.queue_response(200, {"ok": True, "result": []})
    stop.set()
    await polling
    await sender.close()
    return str(server.calls[1][1]["offset"])


@pytest.mark.parametrize("fails_once", [False, True])
async def test_a_slow_update_holds_up_only_its_sender_and_is_not_acknowledged(
    world: World, monkeypatch: pytest.MonkeyPatch, fails_once: bool
) -> None:
    monkeypatch.setattr("bot.channels.telegram.polled_updates.LOOK_AHEAD_SECONDS", 0.01)
    monkeypatch.setattr("bot.channels.telegram.updates.RETRY_DELAY_SECONDS", 0)
    handle, release, stop = Dispatcher.handle, asyncio.Event(), asyncio.Event()
    committed: list[str] = []

    async def handle_slowly(self: Dispatcher, incoming: IncomingUpdate, **options: bool) -> object:
        if incoming.event.name == "mydata" and not release.is_set():
            await release.wait()
            if fails_once:
                raise DatabaseUnavailableError("locked")
        reply = await handle(self, incoming, **options)
        committed.append(incoming.event.name)
        return reply

    for user in (users.STRANGER, users.ORGANISER):
        world.telegram.start(user)
    await world.settle()
    monkeypatch.setattr(Dispatcher, "handle", handle_slowly)
    receiver, waiting = world.app.update_receiver, world.telegram.data.updates
    world.telegram.say(users.ORGANISER, "/mydata")
    polling = asyncio.create_task(receiver.poll(world.app.telegram_sender, stop))
    await wait_until(lambda: receiver._latest_tasks)
    world.telegram.say(users.ORGANISER, "/menu")
    world.telegram.say(users.STRANGER, "/help")

    await wait_until(lambda: committed)
    assert (committed, len(waiting)) == (["help"], 3)

    release.set()
    await wait_until(lambda: not waiting)
    stop.set()
    await polling
    assert committed == ["help", "mydata", "menu"]


UNREADABLE_CONTENTS = {
    "missing fields": '"message": {"message_id": 1, "text": "мой телефон"}',
    "wrong type": '"callback_query": "мой телефон"',
    "date out of range": f'"message": {{"date": {10**30}, "text": "мой телефон"}}',
    "long number": f'"message": {"9" * 5000}',
    "deep nesting": f'"message": {"[" * 100_000}{"]" * 100_000}',
}


@pytest.fixture(params=UNREADABLE_CONTENTS)
def with_unreadable(
    request: pytest.FixtureRequest,
    capsys: pytest.CaptureFixture[str],
    caplog: pytest.LogCaptureFixture,
) -> Iterator[dict[int, str]]:
    """The JSON of updates 1 to 3 by id. The second must be logged as unreadable, but not quoted."""
    unreadable = f'{{"update_id": 2, {UNREADABLE_CONTENTS[request.param]}}}'
    yield {1: json.dumps(start_update(1)), 2: unreadable, 3: json.dumps(start_update(3))}
    records = caplog.get_records("call")
    logged = capsys.readouterr().out + "".join(record.getMessage() for record in records)
    assert "an update cannot be read" in logged
    assert "мой телефон" not in logged


async def test_unreadable_update_does_not_block_polling(
    world: World, with_unreadable: dict[int, str]
) -> None:
    stop = asyncio.Event()

    async def get_updates(request: Request) -> Response:
        offset = int(parse_qs((await request.body()).decode()).get("offset", ["0"])[0])
        batch = [update for number, update in with_unreadable.items() if number >= offset]
        if not batch:
            stop.set()
        return Response(f'{{"ok": true, "result": [{",".join(batch)}]}}')

    world.telegram.start(users.STRANGER)
    route = Route(f"/bot{TOKEN}/getUpdates", get_updates, methods=["POST"])
    async with serve_asgi(Starlette(routes=[route])) as url:
        sender = TelegramSender(create_client(TOKEN, api_url=url))
        await world.app.update_receiver.poll(sender, stop)
        await sender.close()
    assert await world.rows("SELECT update_id FROM handled_updates ORDER BY 1") == [(1,), (3,)]


async def test_unreadable_update_is_acknowledged_by_the_webhook(
    world: World, with_unreadable: dict[int, str]
) -> None:
    world.telegram.start(users.STRANGER)
    route = webhook_route("/hook", secret="secret", accept=world.app.update_receiver.accept_json)
    headers = {SECRET_HEADER: "secret", "Content-Type": "application/json"}
    async with httpx.AsyncClient(transport=httpx.ASGITransport(route), headers=headers) as client:
        for update in with_unreadable.values():
            assert (await client.post("http://bot/hook", content=update)).status_code == 200
    await world.app.update_receiver.drain()
    assert await world.rows("SELECT update_id FROM handled_updates ORDER BY 1") == [(1,), (3,)]


async def test_unknown_update_types_and_fields_are_ignored(
    world: World, server: StubHttpServer
) -> None:
    new_kind = {"update_id": 5, "brand_new": {"a": [1]}}
    assert await poll_batch(world, server, new_kind, start_update(6, future={"b": 2})) == "7"
    assert "находят партнёров" in world.screen(users.STRANGER)


async def test_offset_follows_the_highest_update_id(world: World, server: StubHttpServer) -> None:
    assert (
        await poll_batch(world, server, start_update(12), start_update(10), start_update(11))
        == "13"
    )


@pytest.mark.parametrize(
    ("suspect", "order"), [("", [2, 1]), ("update-1", [1, 2])], ids=["ordinary", "suspect"]
)
async def test_only_an_update_that_has_crashed_before_holds_up_the_rest_of_its_batch(
    world: World,
    server: StubHttpServer,
    monkeypatch: pytest.MonkeyPatch,
    suspect: str,
    order: list[int],
) -> None:
    finished = []

    async def handle(incoming: IncomingUpdate) -> None:
        if incoming.update_id == 1:
            for _ in range(100):  # the other one overtakes it, unless that is held back
                await asyncio.sleep(0)
        finished.append(incoming.update_id)

    monkeypatch.setattr(Quarantine, "is_suspect", lambda _self, input_id: input_id == suspect)
    monkeypatch.setattr(world.app.update_receiver, "_handle_once", handle)
    await poll_batch(world, server, start_update(1), start_update(2))
    assert finished == order


async def test_polling_conflict_backs_off_and_is_logged_once_a_minute(
    world: World,
    server: StubHttpServer,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    caplog: pytest.LogCaptureFixture,
) -> None:
    stop, pauses = asyncio.Event(), list[float]()
    reasons = list[str]()

    async def pause(_: asyncio.Event, seconds: float) -> None:
        pauses.append(seconds)
        reasons.extend(world.app.update_receiver.readiness_problems())
        if len(pauses) == 7:
            stop.set()

    monkeypatch.setattr("bot.channels.telegram.updates.wait_for_event", pause)
    for _ in range(7):
        server.queue_error(409, "Conflict: terminated by other getUpdates request")
    sender = TelegramSender(create_client(TOKEN, api_url=server.url))
    await world.app.update_receiver.poll(sender, stop)
    await sender.close()
    assert pauses == [3, 6, 12, 24, 48, 60, 60]
    assert reasons
    assert all("another program asks for them with this token" in reason for reason in reasons)
    logged = capsys.readouterr().out + caplog.text
    assert logged.count("another program asks for them") == 3  # at 0, 93 and 153 seconds


@pytest.mark.parametrize(
    ("status", "description", "problem"),
    [
        (
            409,
            "Conflict: can't use getUpdates method while webhook is active",
            "a webhook is set for this token",
        ),
        (401, "Unauthorized", "the token is refused"),
    ],
    ids=["webhook", "token"],
)
async def test_the_readiness_check_says_why_polling_fails(
    world: World,
    server: StubHttpServer,
    monkeypatch: pytest.MonkeyPatch,
    *,
    status: int,
    description: str,
    problem: str,
) -> None:
    stop = asyncio.Event()

    async def pause(stopping: asyncio.Event, _: float) -> None:
        stopping.set()

    monkeypatch.setattr("bot.channels.telegram.updates.wait_for_event", pause)
    server.queue_error(status, description)
    sender = TelegramSender(create_client(TOKEN, api_url=server.url))
    await world.app.update_receiver.poll(sender, stop)
    await sender.close()
    assert problem in str(world.app.update_receiver.readiness_problems())


async def test_hanging_reply_is_cancelled_at_shutdown(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.channels.telegram.updates.SHUTDOWN_TIMEOUT_SECONDS", 0)
    world.telegram.faults.add(Fault("slow", method="sendmessage", seconds=60))
    world.telegram.start(users.STRANGER)
    await world.app.update_receiver.accept_json(start_update(1))
    await world.app.update_receiver.shut_down()
    assert world.app.update_receiver._latest_tasks == {}


async def test_background_work_goes_on_only_after_a_reply_in_progress(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.channels.telegram.updates.GIVE_WAY_SECONDS", 600)
    world.telegram.faults.add(Fault("slow", method="sendmessage", seconds=0.05))
    world.telegram.start(users.STRANGER)
    receiver = world.app.update_receiver
    stop = asyncio.Event()
    unanswered_counts = []

    class CountingWorker(Worker):
        name = "counting"

        async def _run_once(self) -> None:
            unanswered_counts.append(len(receiver._latest_tasks))
            if len(unanswered_counts) == 1:
                await receiver.accept_json(start_update(1))
            else:
                stop.set()
            self.wake()

    await CountingWorker().run(stop, give_way=receiver.give_way)
    assert unanswered_counts == [0, 0]


async def test_hanging_reply_does_not_hold_up_background_work(world: World) -> None:
    world.telegram.faults.add(Fault("slow", method="sendmessage", seconds=60))
    world.telegram.start(users.STRANGER)
    receiver = world.app.update_receiver
    await receiver.accept_json(start_update(1))
    await receiver.give_way()
    [hanging] = receiver._latest_tasks.values()
    hanging.reply_task.cancel()
    await receiver.drain()


@pytest.mark.parametrize("number", [10**30, -(10**30)])
async def test_updates_with_out_of_range_ids_are_dropped(
    world: World, server: StubHttpServer, number: int
) -> None:
    stranger = start_update(7)
    stranger["message"]["from"] = {**SENDER, "id": number}
    stranger["message"]["chat"] = {**CHAT, "id": number}
    assert await poll_batch(world, server, stranger, start_update(8)) == "9"
    await world.app.update_receiver.accept_json(start_update(number))
    assert await world.rows("SELECT update_id FROM handled_updates") == [(8,)]


async def test_message_with_a_lone_surrogate_is_answered(
    world: World, server: StubHttpServer
) -> None:
    update = start_update(3)
    update["message"]["text"] = "\ud83d"
    await poll_batch(world, server, update)
    assert "как только вы согласитесь" in world.screen(users.STRANGER)


async def test_user_without_a_visible_name_is_shown_by_id(world: World) -> None:
    person = world.telegram.add_person("\u200b\u202e", person_id=909)
    assert person.id == 909
    await start_and_consent(world, 909)
    assert ("909",) in await world.rows("SELECT name FROM people")


async def test_expired_callback_is_answered_with_new_messages(
    world: World,
) -> None:
    await start_and_consent(world, users.STRANGER)
    before = len(world.api_calls())
    old = {"chat": CHAT, "message_id": 1, "date": 0}
    query = {"id": "1", "from": SENDER, "chat_instance": "1", "data": "mn", "message": old}
    await world.app.update_receiver.accept_json({"update_id": 99, "callback_query": query})
    await world.app.update_receiver.shut_down()
    methods = [call for call in world.api_calls()[before:] if call != "setMyCommands"]
    assert sorted(methods) == ["answerCallbackQuery", "sendMessage", "sendMessage"]


async def test_updates_over_the_limits_are_answered_without_being_obeyed(
    world: World, server: StubHttpServer
) -> None:
    extras = [json.loads("[" * 50 + "]" * 50), [0] * 20_000, "a" * 2_000_000, "harmless"]
    batch = [start_update(number, extra=extra) for number, extra in enumerate(extras)]
    assert await poll_batch(world, server, *batch) == "4"
    assert await world.rows("SELECT update_id FROM handled_updates") == [(0,), (1,), (2,), (3,)]
    reduced = [decode_update(parse_update(reduce_update(fields))) for fields in batch[:3]]
    assert {incoming.event for incoming in reduced} == {OtherContent(text="/start")}


@pytest.mark.parametrize("lengths", [range(2, 120, 2), [1]], ids=["nested", "half a character"])
async def test_message_with_hostile_formatting_is_answered(
    world: World, server: StubHttpServer, lengths: list[int]
) -> None:
    update = start_update(3)
    entities = [{"type": "bold", "offset": 0, "length": length} for length in lengths]
    update["message"] |= {"text": "😀" * 60, "entities": entities}
    await poll_batch(world, server, update)
    assert "как только вы согласитесь" in world.screen(users.STRANGER)


async def test_flood_is_dropped_unread_until_the_sender_pauses(world: World) -> None:
    receiver, limit = world.app.update_receiver, BUCKET_CAPACITY + FLOOD_REJECTIONS
    for number in range(200):
        await receiver.accept_json(start_update(number))
    assert await world.rows("SELECT COUNT(*) FROM handled_updates") == [(limit,)]
    world.clock.tick(seconds=4)
    await receiver.accept_json(start_update(200))
    await receiver.drain()
    assert await world.rows("SELECT COUNT(*) FROM handled_updates") == [(limit + 1,)]


async def test_visitors_chat_id_is_in_no_file_after_the_reply(world: World) -> None:
    visitor = world.telegram.add_person("Гость", person_id=0x1234567890AB).id
    await world.starts(visitor)
    await world.app.cleanup._run_once()
    stored = b"".join(path.read_bytes() for path in world.settings.data_dir.glob("veche.db*"))
    assert visitor.to_bytes(6) not in stored
