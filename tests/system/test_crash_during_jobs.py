"""The process is killed while ballots close and reminders and an announcement are due."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path
from random import Random

import pytest
import pytest_asyncio

from bot.sandbox.telegram.faults import Fault
from storage.sql import to_micros
from tests.support.bot_process import (
    ProcessHarness,
    WorldTemplate,
    kill_and_wait,
    wait_for_exit,
    wait_until,
)
from tests.support.simultaneous_jobs import (
    ADOPTED_NOTICE,
    are_all_notices_settled,
    count_journal_entries,
    delivered_copies,
    expected_notices,
    harness_at_noon,
    notice_states,
    prepare_noon_jobs,
)
from tests.support.world import START_TIME

KILLED_EXIT_CODE = 137
TWO_VOTERS = (2, 3)
SIX_VOTERS = (2, 3, 4, 5, 6, 7)
NOON = to_micros(START_TIME + timedelta(days=2, hours=2, seconds=1))
WAITING_NOON_JOBS = f"SELECT 1 FROM jobs WHERE state = 'waiting' AND not_before <= {NOON}"


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def prepared(tmp_path_factory: pytest.TempPathFactory) -> WorldTemplate:
    return await prepare_noon_jobs(tmp_path_factory.mktemp("prepared"), *TWO_VOTERS)


@pytest.fixture
async def deployment(prepared: WorldTemplate, tmp_path: Path) -> AsyncIterator[ProcessHarness]:
    """A cluster of two organisations at noon, when the jobs are due; the bot is stopped."""
    async with harness_at_noon(prepared, tmp_path / "data") as deployment:
        yield deployment


def assert_jobs_ran_once(deployment: ProcessHarness) -> None:
    verdicts = deployment.rows("SELECT verdict FROM ballots ORDER BY id")
    assert verdicts == [("adopted",), ("run_off",)]
    assert deployment.rows("SELECT number, ballot_id FROM decisions") == [(1, 1)]
    assert count_journal_entries(deployment, "ballot counted", "decision registered") == [2, 1]
    assert deployment.rows("SELECT count(*) FROM minutes") == [(2,)]
    sendings = "SELECT count(DISTINCT key) FROM outbox WHERE subject_type = 'announcement'"
    assert deployment.rows(sendings) == [(1,)]


def assert_everyone_notified(deployment: ProcessHarness, numbers: tuple[int, ...]) -> None:
    """Assert that each notice arrived and that any further copy is marked as a repeat."""
    for person, notice in expected_notices(numbers):
        received = delivered_copies(deployment, person, notice)
        assert all(text.startswith("Повтор") for text in received[1:]), "every repeat is marked"
        assert received, f"{person} never learnt: {notice}"


@pytest.mark.parametrize("point", ["due-before-commit", "due-committed"])
async def test_kill_around_the_commit_loses_and_repeats_nothing(
    deployment: ProcessHarness, point: str
) -> None:
    process = deployment.start(FAIL_POINT=point)
    assert await wait_for_exit(process) == KILLED_EXIT_CODE
    finished = deployment.rows(f"SELECT 1 FROM jobs WHERE finished_at >= {NOON}")
    assert len(finished) == (1 if point == "due-committed" else 0)
    deployment.start()
    await wait_until(lambda: are_all_notices_settled(deployment, TWO_VOTERS))
    assert_jobs_ran_once(deployment)
    for person, notice in expected_notices(TWO_VOTERS):
        assert len(delivered_copies(deployment, person, notice)) == 1


async def test_kill_during_a_send_loses_nothing_and_marks_the_repeat(
    deployment: ProcessHarness,
) -> None:
    assert await wait_for_exit(deployment.start(FAIL_POINT="sent-not-recorded")) == KILLED_EXIT_CODE
    deployment.start()
    await wait_until(
        lambda: deployment.tick(seconds=1) or are_all_notices_settled(deployment, TWO_VOTERS)
    )
    assert_jobs_ran_once(deployment)
    assert_everyone_notified(deployment, TWO_VOTERS)


async def test_kill_between_two_result_notices_still_notifies_everyone(
    deployment: ProcessHarness,
) -> None:
    deployment.telegram.faults.add(Fault("429", method="sendmessage", chat_id=503, retry_after=600))
    process = deployment.start()
    await wait_until(lambda: delivered_copies(deployment, 502, ADOPTED_NOTICE))
    await wait_until(lambda: not deployment.telegram.faults.pending)
    await kill_and_wait(process)
    assert delivered_copies(deployment, 503, ADOPTED_NOTICE) == []
    deployment.start()
    deployment.tick(minutes=11)  # past the pause that Telegram asked for
    await wait_until(
        lambda: deployment.tick(seconds=1) or are_all_notices_settled(deployment, TWO_VOTERS)
    )
    assert_jobs_ran_once(deployment)
    assert_everyone_notified(deployment, TWO_VOTERS)
    assert len(delivered_copies(deployment, 503, ADOPTED_NOTICE)) == 1


async def test_random_kills_lose_nothing_and_mark_every_repeat(tmp_path: Path) -> None:
    random = Random(13)
    async with harness_at_noon(
        await prepare_noon_jobs(tmp_path, *SIX_VOTERS), tmp_path / "data"
    ) as deployment:
        for number in range(5):
            process = deployment.start()
            call_count = len(deployment.telegram.log) + random.randrange(1, 12)
            if number:  # a job that is killed twice is quarantined
                await wait_until(lambda: not deployment.rows(WAITING_NOON_JOBS))
            await wait_until(lambda at=call_count: len(deployment.telegram.log) >= at)
            await kill_and_wait(process)
            deployment.tick(seconds=3)  # past the retry delay and the per-chat rate limit
        deployment.start()
        await wait_until(
            lambda: deployment.tick(seconds=1) or are_all_notices_settled(deployment, SIX_VOTERS)
        )
        assert_jobs_ran_once(deployment)
        assert_everyone_notified(deployment, SIX_VOTERS)
        assert {*notice_states(deployment)} == {"sent"}
