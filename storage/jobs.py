"""Scheduled jobs."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from storage.sql import Repository, from_optional_micros


@dataclass(frozen=True)
class Job:
    """A scheduled job."""

    id: int
    kind: str
    """Selects the handler in `Feature.jobs`."""
    key: str
    """The key given to `schedule`, usually the id of what the job works on."""
    due_at: datetime
    failed_attempts: int
    """The number of failed runs."""
    is_automatic: bool = False
    """See `JobRepository.schedule`."""


class JobRepository(Repository):
    """The scheduler's queue, with one job per kind and key."""

    def schedule(
        self, kind: str, key: str, due_at: datetime, *, is_automatic: bool = False
    ) -> None:
        """Schedule a job. One with the same kind and key is rescheduled, even if it has run.

        Args:
            is_automatic: Whether the bot starts it by itself, as it does a reminder or a count,
                rather than to finish what a person did. Its messages inherit that.
        """
        self._sql.change(
            "upsert_job", kind=kind, key=key, due_at=due_at, is_automatic=int(is_automatic)
        )

    def schedule_no_later(
        self, kind: str, key: str, due_at: datetime, *, is_automatic: bool = False
    ) -> None:
        """Do what `schedule` does, but never postpone a job that is waiting."""
        earlier = self._sql.value("find_earlier_job_time", kind=kind, key=key, at=due_at)
        due_at = from_optional_micros(earlier) or due_at
        self.schedule(kind, key, due_at, is_automatic=is_automatic)

    def cancel(self, kind: str, key: str, now: datetime) -> bool:
        """Cancel a job that is waiting or was given up; return False if there is no such job."""
        return self._sql.change("cancel_job", kind=kind, key=key, at=now) > 0

    def cancel_all(self, kind: str, now: datetime) -> None:
        """Cancel the waiting jobs of one kind, whatever their keys."""
        self._sql.change("cancel_jobs_of_kind", kind=kind, at=now)

    def list_waiting(self, kind: str) -> list[Job]:
        """Return the waiting jobs of one kind, due or not, earliest first."""
        return self._sql.list_of("list_waiting_jobs_of_kind", Job, kind=kind)

    def list_due(self, now: datetime, *, limit: int) -> list[Job]:
        """Return the waiting jobs whose time has come, earliest first."""
        return self._sql.list_of("list_due_jobs", Job, now=now, limit=limit)

    def find_next_run_time(self) -> datetime | None:
        """Return when the first waiting job may run, possibly in the past; None if none waits."""
        return from_optional_micros(self._sql.value("find_next_job_time"))

    def count_failed(self) -> tuple[int, datetime | None]:
        """Return how many jobs were given up, and when the first of them was."""
        row = self._sql.one("count_failed_jobs")
        return row["total"], from_optional_micros(row["first_at"])

    def list_failed(self) -> list[Job]:
        """Return the jobs that were given up, the latest first."""
        return self._sql.list_of("list_failed_jobs", Job)

    def list_retried(self, kinds: Collection[str]) -> list[Job]:
        """Return the jobs of these kinds that have failed and wait for their next attempt."""
        jobs = self._sql.list_of("list_retried_jobs", Job)
        return [job for job in jobs if job.kind in kinds]

    def resume(self, job: Job, now: datetime) -> None:
        """Have a job that was given up run at once. It keeps its `due_at` and its failures."""
        self._sql.change("resume_job", id=job.id, now=now)

    def claim(self, job: Job, now: datetime) -> bool:
        """Mark a job as done, in the transaction that runs it; False if it is not waiting."""
        return self._finish(job, "done", now)

    def mark_failed(self, job: Job, now: datetime) -> bool:
        """Give up a job until it is resumed; return False if it is not waiting."""
        return self._finish(job, "failed", now)

    def retry_later(self, job: Job, not_before: datetime) -> None:
        """Count a failed run and postpone the job, leaving its `due_at` unchanged."""
        self._sql.change("postpone_job", id=job.id, not_before=not_before)

    def defer(self, job: Job, not_before: datetime) -> None:
        """Postpone a job that has not failed, leaving its `due_at` unchanged."""
        self._sql.change("defer_job", id=job.id, not_before=not_before)

    def _finish(self, job: Job, state: str, now: datetime) -> bool:
        return self._sql.change("finish_job", id=job.id, state=state, at=now) > 0
