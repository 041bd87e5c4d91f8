"""Scheduled jobs, stored in the table `due_work`."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


FARTHEST = timedelta(days=8)
"""A recurring job scheduled further ahead than this means that the clock went back."""


@dataclass(frozen=True)
class Work:
    """A scheduled job."""

    id: int
    kind: str
    """Selects the handler in `Feature.jobs`."""
    about: str
    """The key given to `schedule`, usually the id of what the job works on."""
    due_at: datetime
    tries: int
    """The number of failed runs."""


class DueWork(Repository):
    """The scheduler's queue, with one job per kind and key."""

    def schedule(self, kind: str, about: str, due_at: datetime) -> None:
        """Schedule a job. One with the same kind and key is rescheduled, even if it has run."""
        self._sql.change("schedule_work", kind=kind, about=about, due_at=due_at)

    def begin(self, kind: str, now: datetime) -> None:
        """Schedule a self-rescheduling job for now, with an empty key, unless it is waiting.

        A job waiting more than MAX_RECURRENCE_INTERVAL ahead is reset too: the clock has gone back.
        """
        self._sql.change("schedule_work_once", kind=kind, due_at=now, latest=now + FARTHEST)

    def drop(self, kind: str, about: str, now: datetime) -> bool:
        """Cancel a waiting job; return False if none with this kind and key is waiting."""
        return self._sql.change("drop_work", kind=kind, about=about, at=now) > 0

    def list_due(self, now: datetime, *, many: int) -> list[Work]:
        """Return the waiting jobs whose time has come, earliest first."""
        return self._sql.list_of("list_due_work", partial(record, Work), now=now, many=many)

    def take(self, work: Work, now: datetime) -> bool:
        """Mark a job as done, in the transaction that runs it; False if it is not waiting."""
        return self._settle(work, "done", now)

    def give_up(self, work: Work, now: datetime) -> bool:
        """Give up a job for good; return False if it is not waiting."""
        return self._settle(work, "failed", now)

    def put_off(self, work: Work, until: datetime) -> None:
        """Count a failed run and postpone the job, leaving its `due_at` unchanged."""
        self._sql.change("put_work_off", id=work.id, not_before=until)

    def _settle(self, work: Work, state: str, now: datetime) -> bool:
        return self._sql.change("settle_work", id=work.id, state=state, at=now) > 0
