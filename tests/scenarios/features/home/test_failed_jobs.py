"""Staff run failed jobs again from the status page, and closing a ballot is never given up."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.features.absentee.services import OPEN_JOB, WATCH_JOB
from bot.features.home.callbacks import RunJobAgain, ShowStatus
from bot.features.meetings.services import CLOSE_JOB, REMIND_JOB
from bot.features.polls.services import CLOSING_JOB
from bot.framework.feature import ANY_RECORD
from bot.framework.request import JobContext
from bot.lib.refusal import Refusal
from bot.runtime.workers.monitor import find_current_problems
from bot.runtime.workers.scheduler import (
    MAX_ATTEMPTS,
    MAX_RETRY_DELAY,
    RETRY_DELAY,
    RETRY_DELAY_AFTER_CRASHES,
)
from storage.store import Store
from tests.support.jobs import patch_job
from tests.support.labels import ru
from tests.support.plugins import ALL_FEATURES
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import QUESTION, latest_vote, reach_deadline, send_vote
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

MEMBER = VOTER_BASE + 2


@cached_step
async def set_up(world: World) -> None:
    await add_voters(world, 2, 3)


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up(world)
    return world


def fail(job: JobContext) -> None:
    raise KeyError(job.key)


async def give_up(world: World, kind: str, key: object) -> None:
    """Leave a job as any version does after its third failure. One that waits keeps its time."""
    now = world.clock.now()

    def work(store: Store) -> None:
        if not store.jobs.list_waiting(kind):
            store.jobs.schedule(kind, str(key), now)
        [job] = store.jobs.list_waiting(kind)
        for _ in range(MAX_ATTEMPTS - 1):
            store.jobs.retry_later(job, now)
        store.jobs.mark_failed(job, now)

    await world.app.database.transaction(work)


async def list_job_problems(world: World) -> set[str]:
    problems = await as_organiser(world, find_current_problems)
    return {problem.code for problem in problems} & {"jobs-failed", "closing-failed"}


async def count_journal_entries(world: World) -> int:
    return len(await world.rows("SELECT id FROM journal WHERE entry LIKE '%job run again%'"))


def test_every_kind_of_job_is_described() -> None:
    types = {job_type.about for job_type in ALL_FEATURES.jobs.values()}
    assert types <= {"", ANY_RECORD, *ALL_FEATURES.record_types}
    assert set(ALL_FEATURES.closing_jobs) == {WATCH_JOB, CLOSING_JOB, CLOSE_JOB}


async def test_one_press_by_staff_runs_a_job_again_and_a_second_does_nothing(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    meeting = await assembly.add_meeting(cluster, "Разное")
    await give_up(cluster, REMIND_JOB, meeting.id)
    [(job_id,)] = await cluster.rows("SELECT id FROM jobs WHERE state = 'failed'")
    runs: list[JobContext] = []
    patch_job(monkeypatch, REMIND_JOB, runs.append)

    await press(cluster, MEMBER, RunJobAgain(job_id))
    assert runs == []
    page = await press(cluster, ORGANISER, ShowStatus())
    assert f"{ru('failed-job-remind-of-meeting')}: {meeting.title}" in page
    assert ru("status-well") not in page

    assert ru("status-jobs-resumed") in await cluster.presses(ORGANISER, ru("status-run-again"))
    await press(cluster, ORGANISER, RunJobAgain(job_id))
    assert len(runs) == 1
    assert await count_journal_entries(cluster) == 1
    assert await list_job_problems(cluster) == set()


async def test_the_chat_shows_a_few_of_many_jobs_at_a_time_and_the_website_all(
    cluster: World,
) -> None:
    later = cluster.clock.now() + timedelta(hours=1)

    def fail_many(store: Store) -> None:
        for key in range(1, 32):
            store.jobs.schedule(CLOSING_JOB, str(key), later)
        for job in store.jobs.list_waiting(CLOSING_JOB):
            store.jobs.retry_later(job, later)

    await cluster.app.database.transaction(fail_many)
    for key in range(1, 11):
        await give_up(cluster, REMIND_JOB, key)

    pages = [await press(cluster, ORGANISER, ShowStatus())]
    while "→" in cluster.labels(ORGANISER):
        pages.append(await cluster.presses(ORGANISER, "→"))
    assert len(pages) == 2
    assert ru("failed-job-close-poll") in pages[0]
    assert "".join(pages).count(ru("failed-job-remind-of-meeting")) == 10
    browser = await telegram_user_browser(cluster, ORGANISER)
    assert (await browser.opens("/status")).count(ru("failed-job-close-poll")) == 31


async def test_job_that_fails_again_is_back_at_once(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    patch_job(monkeypatch, REMIND_JOB, fail)
    await give_up(cluster, REMIND_JOB, 1)
    await press(cluster, ORGANISER, RunJobAgain(0))
    assert await list_job_problems(cluster) == {"jobs-failed"}


async def test_job_that_crashed_the_process_can_be_run_again(cluster: World) -> None:
    await give_up(cluster, REMIND_JOB, 999)
    [job] = await cluster.app.database.read(lambda store: store.jobs.list_failed())
    cluster.app.quarantine._failures[f"job-{job.id}-{job.due_at:%Y%m%d%H%M%S}"] = MAX_ATTEMPTS
    await press(cluster, ORGANISER, RunJobAgain(job.id))
    assert await list_job_problems(cluster) == set()


@pytest.mark.parametrize("record_type", ["announcement", "meeting", "poll", "absentee_vote"])
async def test_jobs_whose_records_are_gone_end_without_a_message(
    cluster: World, record_type: str
) -> None:
    await give_up(cluster, "of another version", "")
    for kind, job_type in ALL_FEATURES.jobs.items():
        if job_type.about == ANY_RECORD:
            await give_up(cluster, kind, f"{record_type}:999")
        elif kind == "notify of entered votes":
            await give_up(cluster, kind, "999:999")
        elif job_type.about:
            await give_up(cluster, kind, 999)
    message_count = len(cluster.messages(MEMBER))

    await press(cluster, ORGANISER, ShowStatus())
    await cluster.presses(ORGANISER, ru("status-run-all-again"))
    assert await cluster.rows("SELECT kind FROM jobs WHERE state = 'failed'") == []
    assert await list_job_problems(cluster) == set()
    assert len(cluster.messages(MEMBER)) == message_count


async def test_vote_whose_deadline_has_passed_is_not_opened(cluster: World) -> None:
    vote = await assembly.add_meeting(cluster, is_remote=True, called_at=None)
    await give_up(cluster, OPEN_JOB, vote.id)
    cluster.clock.current_time = vote.ends_at + timedelta(days=1)
    await press(cluster, ORGANISER, RunJobAgain(0))
    assert (await latest_vote(cluster)).called_at is None
    assert ru("failed-job-vote-missed") in str(cluster.messages(ORGANISER))


async def test_closing_is_retried_until_it_works_and_late_votes_are_refused(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    vote = await send_vote(cluster)
    with monkeypatch.context() as patch:
        patch_job(patch, WATCH_JOB, fail)
        await reach_deadline(cluster, vote)
        delays = []
        for _ in range(12):
            [job] = await cluster.rows(f"SELECT not_before FROM jobs WHERE kind = '{WATCH_JOB}'")
            delay = timedelta(microseconds=job[0]) - timedelta(
                seconds=cluster.clock.now().timestamp()
            )
            delays.append(delay)
            cluster.clock.tick(seconds=delay.total_seconds())
            await cluster.app.scheduler.run_due_jobs()
        assert delays == sorted(delays)
        assert (delays[0], delays[-1]) == (RETRY_DELAY, MAX_RETRY_DELAY)

        assert await list_job_problems(cluster) == {"closing-failed"}
        page = await press(cluster, ORGANISER, ShowStatus())
        assert QUESTION in page
        assert ru("status-job-retried") in page
        with pytest.raises(Refusal):
            await assembly.cast_vote(cluster, vote.ballots[0], MEMBER, "for")

    cluster.clock.tick(seconds=MAX_RETRY_DELAY.total_seconds())
    await cluster.settle()
    assert (await latest_vote(cluster)).closed_at
    assert await list_job_problems(cluster) == set()


async def test_closing_that_crashed_the_process_is_tried_again_after_an_hour(
    cluster: World,
) -> None:
    vote = await send_vote(cluster)
    await cluster.app.database.transaction(
        lambda store: store.jobs.schedule(WATCH_JOB, str(vote.id), vote.ends_at)
    )
    [job] = await cluster.app.database.read(lambda store: store.jobs.list_waiting(WATCH_JOB))
    cluster.app.quarantine._failures[f"job-{job.id}-{job.due_at:%Y%m%d%H%M%S}"] = MAX_ATTEMPTS
    await reach_deadline(cluster, vote)
    assert await list_job_problems(cluster) == {"closing-failed"}

    cluster.clock.tick(seconds=RETRY_DELAY_AFTER_CRASHES.total_seconds())
    await cluster.settle()
    assert (await latest_vote(cluster)).closed_at
    assert await list_job_problems(cluster) == set()


async def test_hall_ballot_takes_no_vote_while_its_meeting_cannot_be_closed(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster, "Разное")
    await assembly.check_in(cluster, meeting)
    ballot = await assembly.add_ballot(cluster, meeting)
    await assembly.cast_vote(cluster, ballot, MEMBER, "for")
    cluster.clock.tick(hours=72)
    with pytest.raises(Refusal):
        await assembly.cast_vote(cluster, ballot, MEMBER + 1, "for")
