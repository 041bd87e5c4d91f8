"""The worker that reads queues and problems, so that `/readyz` and `/metrics` need no database."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

from bot.framework import email_pace
from bot.framework.app_context import AppContext
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.address import TELEGRAM
from bot.runtime.metrics import ClusterMetrics
from bot.runtime.workers.base import SleepingWorker, earliest
from storage.database import Database
from storage.outbox import OutboxBacklog
from storage.store import Store

MAX_MESSAGE_DELAY = timedelta(minutes=15)
"""How late a message may be before that is a problem.

A broadcast to 3,000 email addresses takes ten minutes.
"""
MAX_JOB_DELAY = timedelta(minutes=1)
MAX_DOWNLOAD_DELAY = timedelta(minutes=5)
FAILURE_REPORT_PERIOD = timedelta(hours=24)
"""How long a failed message is a problem. The texts in problems.ftl repeat this."""
CALENDAR_LOOKAHEAD = timedelta(days=31)
"""Makes next year's days off needed from 1 December, when deadlines begin to reach January."""


def find_current_problems(context: Context) -> list[Problem]:
    """Return late or failed messages, jobs and downloads, an old calendar and `Feature.problems`.

    Uses only quick queries.
    """
    return _find_problems(context, context.store.outbox.measure_backlog(context.now))


def _find_problems(context: Context, outbox: OutboxBacklog) -> list[Problem]:
    store = context.store
    now = context.now
    problems = []
    message_due_at = outbox.first_due_at
    is_late = message_due_at and now - message_due_at >= MAX_MESSAGE_DELAY
    if is_late and not email_pace.is_queue_at_full_pace(context):
        text = Text.of("problem-messages-late", minutes=MAX_MESSAGE_DELAY // timedelta(minutes=1))
        problems.append(Problem(text, since=message_due_at))
    job_due_at = store.jobs.find_next_run_time()
    if job_due_at and now - job_due_at >= MAX_JOB_DELAY:
        problems.append(Problem(Text("problem-jobs-late"), since=job_due_at))
    count, first_at = store.outbox.count_given_up(since=now - FAILURE_REPORT_PERIOD)
    if count:
        problems.append(Problem(Text.of("problem-messages-failed", count=count), since=first_at))
    count, first_at = store.files.count_late_downloads(before=now - MAX_DOWNLOAD_DELAY)
    if count and TELEGRAM in context.app.channels:
        problems.append(Problem(Text.of("problem-downloads-late", count=count), since=first_at))
    count, first_at = store.jobs.count_failed()
    if count:
        problems.append(Problem(Text.of("problem-jobs-failed", count=count), since=first_at))
    closing_jobs = store.jobs.list_retried(context.app.features.closing_jobs)
    if closing_jobs:
        text = Text.of("problem-closing-failed", count=len(closing_jobs))
        problems.append(Problem(text, since=min(job.due_at for job in closing_jobs)))
    year = (context.today + CALENDAR_LOOKAHEAD).year
    if context.app.calendar.lacks_transfers(year):
        problems.append(Problem(Text.of("problem-calendar-outdated", year=str(year))))
    for find_problems in context.app.features.problems:
        problems += find_problems(context)
    return problems


class Monitor(SleepingWorker):
    """Measures the queues and finds the current problems.

    It reads the queues itself, because the workers that empty them may be stuck.
    """

    name = "monitor"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        metrics: ClusterMetrics,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._app = app_context
        self._metrics = metrics

    async def _run_once(self) -> datetime | None:
        now = self._now()

        def read(store: Store) -> tuple[OutboxBacklog, datetime | None, list[Problem]]:
            outbox = store.outbox.measure_backlog(now)
            problems = _find_problems(Context(now, store, self._app), outbox)
            return outbox, store.jobs.find_next_run_time(), problems

        outbox, next_job_at, self._found_problems = await self._database.read(read)
        self._metrics.outbox = outbox
        self._metrics.next_job_at = next_job_at

        # Look again when the next message is due, or when a waiting message or job becomes late.
        late_times = []
        if outbox.first_due_at is not None:
            late_times.append(outbox.first_due_at + MAX_MESSAGE_DELAY)
        if next_job_at is not None:
            late_times.append(next_job_at + MAX_JOB_DELAY)
        future_late_times = [time for time in late_times if time > now]
        return earliest(outbox.next_due_at, *future_late_times)
