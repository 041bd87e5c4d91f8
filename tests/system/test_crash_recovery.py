"""A real bot process is killed at each fail point of an update and restarted."""

from __future__ import annotations

import os
import re
import signal
import time
from collections.abc import AsyncIterator, Callable
from datetime import timedelta
from functools import partial
from pathlib import Path
from pkgutil import resolve_name

import httpx
import pytest
import pytest_asyncio
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.sandbox.demo.cluster import start_and_consent
from storage.sql import from_micros
from storage.sqlite import open_database
from tests.support import fork_server, users
from tests.support.bot_process import (
    ProcessHarness,
    WorldTemplate,
    free_port,
    process_harness,
    wait_for_exit,
    wait_until,
)
from tests.support.http_server import serve_asgi
from tests.support.imap_server import serve_imap
from tests.support.jobs import patch_job
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps.application_form import fill_application
from tests.support.steps.people import register_organisers
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN, World, make_settings

APPLICANT = users.APPLICANT
KILLED_EXIT_CODE = 137


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def prepared(tmp_path_factory: pytest.TempPathFactory) -> WorldTemplate:
    """A cluster in which an applicant has reached the form's review screen."""
    world = await World.open(make_settings(tmp_path_factory.mktemp("prepared")))
    users.add_accounts(world.telegram)
    await register_organisers(world)
    await fill_application(world)
    await start_and_consent(world, users.STRANGER)
    await world.app.close()
    return WorldTemplate(world)


@pytest.fixture
async def deployment(prepared: WorldTemplate, tmp_path: Path) -> AsyncIterator[ProcessHarness]:
    """A copy of that cluster with the bot stopped; teardown checks for a leaked token."""
    folder = tmp_path / "data"
    async with process_harness(prepared.copy_to(folder)) as deployment:
        yield deployment
    assert TOKEN not in deployment.read_output()
    assert TOKEN.partition(":")[2] not in deployment.read_output()
    stored_bytes = b"".join(path.read_bytes() for path in folder.iterdir() if path.is_file())
    assert TOKEN.encode() not in stored_bytes


def press_submit(deployment: ProcessHarness) -> None:
    press_label(
        deployment.telegram,
        APPLICANT,
        deployment.world.find_message_with_button(APPLICANT, ru("form-send-application")),
        ru("form-send-application"),
    )


def submission_receipts(deployment: ProcessHarness) -> list[str]:
    return [text for text in deployment.texts(APPLICANT) if "Заявка отправлена" in text]


def application_cards(deployment: ProcessHarness, organiser: int) -> list[str]:
    return [text for text in deployment.texts(organiser) if "хочет вступить" in text]


async def test_kill_before_commit_saves_nothing_and_the_update_is_redelivered(
    deployment: ProcessHarness,
) -> None:
    process = deployment.start(FAIL_POINT="before-commit")
    press_submit(deployment)
    assert await wait_for_exit(process) == KILLED_EXIT_CODE
    assert deployment.rows("SELECT * FROM applications") == []
    deployment.start()
    await wait_until(
        lambda: submission_receipts(deployment) and application_cards(deployment, users.ORGANISER)
    )
    assert deployment.rows("SELECT id, status FROM applications") == [(1, "pending")]
    assert len(submission_receipts(deployment)) == 1


async def test_kill_between_commit_and_reply_saves_the_application_once(
    deployment: ProcessHarness,
) -> None:
    process = deployment.start(FAIL_POINT="committed-not-answered")
    press_submit(deployment)
    assert await wait_for_exit(process) == KILLED_EXIT_CODE
    assert deployment.rows("SELECT id, status FROM applications") == [(1, "pending")]
    assert submission_receipts(deployment) == []
    deployment.start()
    await wait_until(lambda: "Бот перезапустился" in deployment.texts(APPLICANT)[-1])
    assert ru("menu-own-application") in deployment.world.labels(APPLICANT)
    organisers = (
        users.ORGANISER,
        users.SECOND_ORGANISER,
    )  # the kill may have interrupted a card's delivery
    await wait_until(
        lambda: (
            deployment.tick(seconds=1) or all(application_cards(deployment, o) for o in organisers)
        )
    )
    assert [
        len(application_cards(deployment, o)) for o in (users.ORGANISER, users.SECOND_ORGANISER)
    ] == [1, 1]
    assert deployment.rows("SELECT COUNT(*) FROM applications") == [(1,)]
    assert deployment.rows(
        "SELECT COUNT(*) FROM journal WHERE entry LIKE '%application sent%'"
    ) == [(1,)]


@pytest.mark.parametrize(("point", "copies"), [("attempt-recorded", 1), ("sent-not-recorded", 2)])
async def test_kill_during_a_send_delivers_the_card_and_marks_the_repeat(
    deployment: ProcessHarness, point: str, copies: int
) -> None:
    process = deployment.start(FAIL_POINT=point)
    press_submit(deployment)
    assert await wait_for_exit(process) == KILLED_EXIT_CODE
    deployment.start()
    await wait_until(
        lambda: deployment.tick(seconds=1) or _card_delivery_states(deployment) == {"sent"}
    )
    arrived = [application_cards(deployment, o) for o in (users.ORGANISER, users.SECOND_ORGANISER)]
    assert all(arrived)
    longest = max(arrived, key=len)
    assert len(longest) == copies
    assert "Повтор: возможно, вы уже получили это сообщение." in longest[-1]
    for texts in arrived:
        assert all("Повтор" in text for text in texts[1:]), "every repeat is marked"


def _card_delivery_states(deployment: ProcessHarness) -> set[object]:
    rows = deployment.rows("SELECT state FROM outbox WHERE kind = 'application sent'")
    return {state for (state,) in rows}


async def test_sigterm_under_load_exits_cleanly_and_repeats_no_answer(
    deployment: ProcessHarness,
) -> None:
    process = deployment.start()
    for number in range(12):
        deployment.telegram.say(users.STRANGER, f"/menu {number}")
        deployment.telegram.say(APPLICANT, "/help")
    deployment.telegram.say(APPLICANT, "/language")
    before = len(deployment.texts(APPLICANT))
    await wait_until(lambda: len(deployment.texts(APPLICANT)) > before)
    process.terminate()
    assert await wait_for_exit(process) == 0
    deployment.start()
    await wait_until(lambda: "Выберите язык" in deployment.texts(APPLICANT)[-1])
    assert len(deployment.texts(APPLICANT)) <= before + 13, "no answer is given twice"


async def test_a_second_process_in_the_same_folder_refuses_to_start(
    deployment: ProcessHarness,
) -> None:
    deployment.start()
    await wait_until(lambda: "Starting the cluster" in deployment.read_output())
    before = len(deployment.read_output())
    second = deployment.start(HTTP_PORT="29999")
    assert await wait_for_exit(second) == 1
    lines = deployment.read_output()[before:].strip().splitlines()
    [error_line] = [line for line in lines if "another Veche" in line]
    assert str(deployment.folder) in error_line
    assert "Traceback" not in "".join(lines)


async def test_webhook_accepts_updates_only_with_its_secret(deployment: ProcessHarness) -> None:
    hook = f"http://127.0.0.1:{deployment.port}/hook"
    deployment.start(fork_server.exec_cli, WEBHOOK_URL=hook)
    press_submit(deployment)
    await wait_until(
        lambda: submission_receipts(deployment) and application_cards(deployment, users.ORGANISER)
    )
    forged = {"update_id": 1, "message": {"text": "/forget"}}
    async with httpx.AsyncClient(timeout=HANG_TIMEOUT_SECONDS) as client:
        for headers in ({}, {"X-Telegram-Bot-Api-Secret-Token": "wrong"}):
            response = await client.post(hook, json=forged, headers=headers)
            assert response.status_code == 403
        assert (await client.get(hook)).status_code == 405
        assert (await client.get(f"http://127.0.0.1:{deployment.port}/readyz")).status_code == 200
    assert deployment.rows("SELECT COUNT(*) FROM handled_updates WHERE update_id = 1") == [(0,)]


ROUTING = "bot.runtime.inbound.router.Router.route"
DECODING = "bot.channels.telegram.updates.decode_update"
STACK_DUMP_HEADING = "Timeout (0:"


def crash() -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def hang() -> None:
    while True:  # one endless wait would miss a signal that arrives just before it
        time.sleep(0.1)


def hang_holding_the_interpreter_lock() -> None:
    re.match(r"(a+)+b", "a" * 100)


def run_poisoned(stage: str, fail: Callable[[], None], limits: dict[str, float], *argv: str) -> int:
    """Run the bot with other time limits, calling `fail` when `stage` gets the text "poison"."""
    original = resolve_name(stage)

    def is_input(value: object) -> bool:
        return isinstance(value, dict) or hasattr(value, "update_id") or hasattr(value, "subject")

    def poisoned(*args: object, **kwargs: object) -> object:
        if any("'poison'" in repr(arg) for arg in args if is_input(arg)):
            os.write(1, b"poison taken\n")
            fail()
        return original(*args, **kwargs)

    for name, value in {stage: poisoned, **limits}.items():
        pytest.MonkeyPatch().setattr(name, value)
    return fork_server.run_cli(*argv)


def start_visitors(deployment: ProcessHarness, count: int) -> list[int]:
    visitors = [deployment.telegram.add_person("Гость").id for _ in range(count)]
    for visitor in visitors:
        deployment.telegram.start(visitor)
    return visitors


@pytest.mark.parametrize(("stage", "path"), [(ROUTING, ""), (DECODING, ""), (ROUTING, "/hook")])
async def test_update_that_crashes_three_times_is_quarantined_alone(
    deployment: ProcessHarness, stage: str, path: str
) -> None:
    visitors = start_visitors(deployment, 3)
    deployment.telegram.say(users.STRANGER, "poison")
    visitors += start_visitors(deployment, 3)
    hook = path and f"http://127.0.0.1:{deployment.port}{path}"
    start = partial(deployment.start, partial(run_poisoned, stage, crash, {}), WEBHOOK_URL=hook)
    for _ in range(3):
        assert await wait_for_exit(start()) == -signal.SIGKILL
    start()
    await wait_until(lambda: all(map(deployment.texts, visitors)))
    await wait_until(lambda: "трижды вызвало сбой" in "".join(deployment.texts(users.ORGANISER)))
    await deployment.kill_all()  # a running bot could delete a file that is about to be read
    assert deployment.read_output().count("input quarantined") == 1
    files = [file for file in deployment.folder.rglob("*") if file.is_file()]
    assert not any(b"poison" in file.read_bytes() for file in files)


@pytest.mark.parametrize("stage", [ROUTING, DECODING])
async def test_sigterm_ends_a_hung_process_and_the_attempt_counts(
    deployment: ProcessHarness, stage: str
) -> None:
    deployment.telegram.say(users.STRANGER, "poison")
    limits = {"bot.runtime.workers.watchdog.SHUTDOWN_TIMEOUT_SECONDS": 0.1}
    process = deployment.start(partial(run_poisoned, stage, hang, limits))
    await wait_until(lambda: "poison taken" in deployment.read_output())
    process.terminate()
    assert await wait_for_exit(process) != 0
    assert STACK_DUMP_HEADING in deployment.read_output()
    assert [file.stat().st_size for file in deployment.folder.glob("attempts/update-*")] == [1]


@pytest.mark.parametrize("fail", [hang, hang_holding_the_interpreter_lock])
async def test_hung_process_exits_by_itself(
    deployment: ProcessHarness, fail: Callable[[], None]
) -> None:
    deployment.telegram.say(users.STRANGER, "poison")
    for seconds in (3, 30, 300):  # a slow start-up can exceed the limit before the hang begins
        limits = {
            "bot.runtime.workers.watchdog.HANG_TIMEOUT_SECONDS": seconds,
            "storage.database._STUCK_AFTER_SECONDS": 1,
        }
        process = deployment.start(partial(run_poisoned, ROUTING, fail, limits))
        assert await wait_for_exit(process) != 0
        if STACK_DUMP_HEADING in deployment.read_output().partition("poison taken")[2]:
            return
    pytest.fail("the watchdog did not end the hung process")


@pytest.mark.parametrize("stop_signal", [signal.SIGKILL, signal.SIGTERM])
async def test_everyone_whose_reply_was_waiting_is_answered_after_a_restart(
    deployment: ProcessHarness, stop_signal: int
) -> None:
    visitors = start_visitors(deployment, 40)
    limits = {"bot.channels.telegram.updates.SHUTDOWN_TIMEOUT_SECONDS": 0}
    process = deployment.start(
        partial(run_poisoned, ROUTING, crash, limits), MESSAGES_PER_SECOND="1"
    )
    await wait_until(lambda: not deployment.telegram.data.updates)  # all are acknowledged
    os.kill(process.pid, stop_signal)
    await wait_for_exit(process)
    assert not all(map(deployment.texts, visitors))
    deployment.start()
    await wait_until(lambda: not deployment.rows("SELECT * FROM pending_replies"))
    assert all("находят партнёров" in deployment.texts(visitor)[-1] for visitor in visitors)


async def test_email_that_crashes_three_times_is_quarantined_alone(
    deployment: ProcessHarness,
) -> None:
    target = partial(run_poisoned, "bot.channels.email.inbound.EmailReceiver.receive", crash, {})
    async with serve_imap() as inbox:
        for subject in ("poison", "harmless"):
            await inbox.deliver(f"From: a@example.org\r\nSubject: {subject}\r\n\r\nHello".encode())
        settings = {
            "MAILBOX_URL": inbox.url,
            "MAIL_URL": f"smtp://127.0.0.1:{free_port()}",
            "MAIL_FROM": "cluster@example.org",
            "PUBLIC_URL": "https://cluster.example",
        }
        for _ in range(3):
            assert await wait_for_exit(deployment.start(target, **settings)) == -signal.SIGKILL
        process = deployment.start(target, **settings)
        await wait_until(lambda: "email-" in "".join(deployment.texts(users.ORGANISER)))
        process.terminate()
        assert await wait_for_exit(process) == 0
        assert await inbox.count_unread() == 0
    assert deployment.read_output().count("input quarantined") == 1


async def test_reply_that_crashed_the_process_is_not_attempted_again(
    deployment: ProcessHarness,
) -> None:
    target = partial(run_poisoned, "bot.channels.telegram.replies.ReplySender.prepare", crash, {})
    deployment.telegram.say(users.STRANGER, "poison")
    assert await wait_for_exit(deployment.start(target)) == -signal.SIGKILL
    deployment.start(target)
    await wait_until(lambda: not deployment.telegram.data.updates)
    await wait_until(lambda: "Бот перезапустился" in deployment.texts(users.STRANGER)[-1])


async def test_started_process_sends_a_heartbeat_and_never_prints_its_address(
    deployment: ProcessHarness,
) -> None:
    requests: list[Request] = []

    async def refuse(request: Request) -> Response:
        requests.append(request)
        return Response(status_code=500)

    async with serve_asgi(Starlette(routes=[Route("/hunter2", refuse)])) as url:
        deployment.start(HEARTBEAT_URL=f"{url}/hunter2")
        await wait_until(lambda: "HEARTBEAT_URL cannot" in deployment.output.read_text())
    assert requests
    assert "hunter2" not in deployment.output.read_text()


def run_with_crashing_job(*argv: str) -> int:
    patch_job(pytest.MonkeyPatch(), "poison", lambda _: crash())
    pytest.MonkeyPatch().setattr("bot.runtime.workers.scheduler.RETRY_DELAY", timedelta())
    return fork_server.run_cli(*argv)


async def test_job_that_crashes_three_times_is_given_up(deployment: ProcessHarness) -> None:
    database = await open_database(deployment.world.settings.database_path)
    await database.transaction(lambda s: s.jobs.schedule("poison", "", from_micros(0)))
    await database.close()
    for _ in range(3):
        assert await wait_for_exit(deployment.start(run_with_crashing_job)) == -signal.SIGKILL
    deployment.start(run_with_crashing_job)
    failed = "SELECT kind FROM jobs WHERE state = 'failed'"
    await wait_until(lambda: deployment.rows(failed) == [("poison",)])
    [visitor] = start_visitors(deployment, 1)
    await wait_until(lambda: deployment.texts(visitor))
