"""The worker that runs scheduled jobs."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta

import structlog

from bot.framework.app_context import AppContext
from bot.framework.feature import ANY_RECORD, UNKNOWN_JOB, JobType
from bot.framework.request import JobContext
from bot.runtime.failpoints import FailPoints
from bot.runtime.inbound.quarantine import Quarantine
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database, DatabaseUnavailableError
from storage.jobs import Job
from storage.store import Store

RETRY_DELAY = timedelta(seconds=30)
MAX_ATTEMPTS = 3
MAX_RETRY_DELAY = timedelta(minutes=10)
"""The delay of a closing job doubles with each failure, up to this."""
RETRY_DELAY_AFTER_CRASHES = timedelta(hours=1)
"""The delay of a closing job that ends the process, which must be able to do its other work."""

log = structlog.get_logger("veche.scheduler")


class Scheduler(SleepingWorker):
    """Runs each due job once, with the handler registered for its kind.

    A job is claimed and run in one transaction, so a crash leaves it either done or waiting. A
    clock jump makes jobs early or late; their handlers must cope with that. A job that was due
    before a backup was restored may already have run: it runs again, but its messages are held
    until an organiser releases them.
    """

    name = "scheduler"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        job_types: Mapping[str, JobType],
        *,
        now: Callable[[], datetime],
        quarantine: Quarantine,
        failpoints: FailPoints,
    ) -> None:
        """Set up the worker with the `job_types`, by kind."""
        super().__init__(database, now=now)
        self._app = app_context
        self._job_types = job_types
        self._quarantine = quarantine
        self._failpoints = failpoints

    async def _run_once(self) -> datetime | None:
        try:
            await self.run_due_jobs()
        except DatabaseUnavailableError:
            self._app.availability.up_since = self._now()
            raise
        return await self._database.read(lambda store: store.jobs.find_next_run_time())

    async def run_due_jobs(self) -> None:
        """Run jobs until none is due. Each has its own transaction, so a press waits for only one.

        The outbox waits for all of them; see `Database.jobs_lock`.

        A job that raises is rolled back and retried after RETRY_DELAY. After MAX_ATTEMPTS it is
        marked as failed. So is a job that keeps crashing or hanging the process. Staff can then
        give it one more attempt at a time. A closing job is never given up.
        """
        async with self._database.jobs_lock:
            while await self._database.transaction(self._run_first_due):
                self._failpoints.reach("due-committed")

    def _run_first_due(self, store: Store) -> bool:
        """Run the job that is due first, and return whether there was one."""
        now = self._now()
        jobs = store.jobs.list_due(now, limit=1)
        if not jobs:
            return False
        [job] = jobs
        restored_at = store.held_messages.find_pending_restore_time()
        if restored_at is not None and job.due_at <= restored_at:
            with store.held_messages.hold_new_messages():
                self._run_job(store, job, now)
        else:
            self._run_job(store, job, now)
        self._failpoints.reach("due-before-commit")
        return True

    def _type_of(self, job: Job) -> JobType:
        """Return UNKNOWN_JOB if the job or its record belongs to a plug-in that is not loaded."""
        job_type = self._job_types.get(job.kind, UNKNOWN_JOB)
        record_type, _, _record_id = job.key.partition(":")
        if job_type.about == ANY_RECORD and record_type not in self._app.features.record_types:
            return UNKNOWN_JOB
        return job_type

    def _run_job(self, store: Store, job: Job, now: datetime) -> None:
        if self._type_of(job) is UNKNOWN_JOB:
            log.warning("unknown job cancelled", kind=job.kind, key=job.key)
            store.jobs.cancel(job.kind, job.key, now)
            return
        working_time = self._app.calendar.next_working_time(now)
        if job.is_automatic and self._type_of(job).is_digest and working_time > now:
            store.jobs.defer(job, working_time)
            return
        run_id = self._quarantine_id(job)
        has_failed = job.failed_attempts > 0
        context = JobContext(
            now,
            store,
            self._app,
            job.key,
            job.due_at,
            has_failed=has_failed,
            is_automatic=job.is_automatic,
        )
        try:
            with self._quarantine.guard(run_id), store.savepoint():
                if store.jobs.claim(job, now):
                    self._type_of(job).handler(context)
        except DatabaseUnavailableError:
            raise
        except BaseException as error:
            log.exception("job failed", kind=job.kind, key=job.key, exc_info=error)
            if self._type_of(job).is_closing:
                store.jobs.retry_later(job, now + self._choose_closing_delay(job))
            elif job.failed_attempts + 1 >= MAX_ATTEMPTS:
                store.jobs.mark_failed(job, now)
            else:
                store.jobs.retry_later(job, now + RETRY_DELAY)

    def _choose_closing_delay(self, job: Job) -> timedelta:
        if self._quarantine.is_quarantined(self._quarantine_id(job)):
            return RETRY_DELAY_AFTER_CRASHES
        seconds = int(RETRY_DELAY.total_seconds()) * 2**job.failed_attempts
        return timedelta(seconds=min(seconds, MAX_RETRY_DELAY.total_seconds()))

    def _quarantine_id(self, job: Job) -> str:
        """Return the name under which the job's crashes are counted.

        Each retry of a closing job has its own, and so has each attempt of another job beyond
        MAX_ATTEMPTS. Otherwise the quarantine would refuse them without running the job.
        """
        name = f"job-{job.id}-{job.due_at:%Y%m%d%H%M%S}"
        is_closing_retry = job.failed_attempts > 0 and self._type_of(job).is_closing
        if is_closing_retry or job.failed_attempts >= MAX_ATTEMPTS:
            return f"{name}-{job.failed_attempts}"
        return name
