"""No exception reaches beyond its update, job or message, and stuck work is reported."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable
from dataclasses import replace

import pytest
import structlog

from bot.app.server.health import can_serve, list_problems
from bot.framework.feature import JobType
from bot.framework.request import Context
from bot.framework.screen import Text
from tests.support import users
from tests.support.bot_process import wait_until
from tests.support.outbox import declare_kind
from tests.support.problems import by_code
from tests.support.steps.people import register_organisers
from tests.support.world import World

ERRORS = (
    StopIteration,
    RecursionError,
    MemoryError,
    SystemExit,
    KeyboardInterrupt,
    asyncio.CancelledError,
)
Failure = Callable[..., None]


@pytest.fixture(params=ERRORS)
def fail(request: pytest.FixtureRequest) -> Failure:
    def raise_error(*_: object, **__: object) -> None:
        raise request.param

    return raise_error


async def send_help(world: World, update_id: int) -> None:
    sender = {"id": users.ORGANISER, "is_bot": False, "first_name": "Ольга"}
    chat = {"id": users.ORGANISER, "type": "private"}
    message = {"message_id": update_id, "date": 0, "chat": chat, "from": sender, "text": "/help"}
    await world.app.update_receiver.accept_json({"update_id": update_id, "message": message})
    await world.app.update_receiver.drain()


async def test_handler_failure_ends_in_an_apology(world: World, fail: Failure) -> None:
    routes = world.app.context.routes
    routes["start"] = replace(routes["start"], handler=fail)
    assert "у нас ошибка" in await world.starts(users.STRANGER)


@pytest.mark.parametrize(
    "stage",
    [
        "bot.channels.telegram.updates.decode_update",
        "bot.runtime.inbound.router.Router.route",
        "bot.framework.request.Request.render",
        "bot.channels.telegram.sender.split_into_messages",
    ],
)
async def test_failure_at_any_stage_spares_the_next_update(
    world: World, fail: Failure, stage: str
) -> None:
    await register_organisers(world)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(stage, fail)
        await send_help(world, 9001)
    assert "Как здесь всё устроено" not in world.screen(users.ORGANISER)
    await send_help(world, 9002)
    assert "Как здесь всё устроено" in world.screen(users.ORGANISER)


async def test_failing_job_spares_its_batch(
    world: World, fail: Failure, monkeypatch: pytest.MonkeyPatch
) -> None:
    for kind, handler in {"bad": fail, "good": lambda _job: None}.items():
        job_type = JobType(handler, Text("failed-job-unknown"))
        monkeypatch.setitem(world.app.context.features.jobs, kind, job_type)
    await world.app.database.transaction(
        lambda store: [
            store.jobs.schedule(kind, "x", world.clock.now()) for kind in ("bad", "good")
        ]
    )
    await world.app.scheduler.run_due_jobs()
    states = await world.rows("SELECT kind, state FROM jobs WHERE key = 'x'")
    assert dict(states) == {"bad": "waiting", "good": "done"}


async def test_failing_hook_spares_the_outbox(
    world: World, fail: Failure, monkeypatch: pytest.MonkeyPatch
) -> None:
    await register_organisers(world)
    monkeypatch.setattr("bot.runtime.delivery.outbox.log", structlog.get_logger())  # see conftest
    declare_kind(monkeypatch, "error notice", fail)
    await world.app.alert_organisers(Text.of("error-quarantined", id="update-1"), "update:1")
    await world.settle()
    assert "update-1" in world.screen(users.ORGANISER)


async def test_sql_error_in_the_apology_spares_the_transaction(world: World) -> None:
    def run_bad_query(context: Context, *_: object, **__: object) -> None:
        context.store.sql.change("update_person_language", id=1, language="none")

    await register_organisers(world)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("bot.framework.request.Request.render", run_bad_query)
        await send_help(world, 9001)
    await world.settle()
    assert await world.rows("SELECT update_id FROM handled_updates WHERE error_code <> ''") == [
        (9001,)
    ]
    assert await world.rows("SELECT DISTINCT state FROM outbox WHERE kind = 'error notice'") == [
        ("sent",)
    ]


async def test_every_worker_is_named_while_it_is_failing_or_stuck(
    world: World, fail: Failure
) -> None:
    await register_organisers(world)
    stop = asyncio.Event()
    stop.set()
    await world.app.serve(stop, use_polling=False)
    world.app.update_receiver.mark_ready()
    assert world.app.scheduler in world.app.workers
    for worker in world.app.workers:
        worker._run_once = fail
        await worker._run_once_logging_errors()
        assert worker.name in by_code(list_problems(world.app))["worker-failing"]
        assert can_serve(list_problems(world.app)) is (worker is not world.app.telegram_outbox)
        release = asyncio.Event()
        worker._run_once, worker._stalls.limit_seconds = release.wait, 0
        iteration = asyncio.create_task(worker._run_once_logging_errors())
        await asyncio.sleep(0)
        assert worker.name in by_code(list_problems(world.app))["worker-stuck"]
        release.set()
        await iteration
        assert list_problems(world.app) == []


async def test_stuck_database_thread_and_update_loop_are_named(world: World) -> None:
    await register_organisers(world)
    app, release = world.app, threading.Event()
    app.update_receiver.mark_ready()
    app.database.stalls.limit_seconds = app.update_receiver._stalls.limit_seconds = 0
    work = asyncio.gather(
        app.database.transaction(lambda _: release.wait()), send_help(world, 9001)
    )
    expected = {"database-blocked", "telegram-down"}
    try:
        await wait_until(lambda: by_code(list_problems(app)).keys() == expected)
        assert "the update loop is stuck" in by_code(list_problems(app))["telegram-down"]
        assert not can_serve(list_problems(app))
    finally:
        release.set()
    await work
    assert list_problems(app) == []
