"""What must happen at a time: one row for each thing, served once."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING

from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


FARTHEST = timedelta(days=8)
"""How far ahead the next time of something can lie that goes on by itself."""


@dataclass(frozen=True)
class Work:
    """Something to do: `kind` names the function that does it, `about` what it is done to.

    `tries` counts failures.
    """

    id: int
    kind: str
    about: str
    due_at: datetime
    tries: int


class DueWork(Repository):
    """The rows that the clockwork serves."""

    def schedule(self, kind: str, about: str, due_at: datetime) -> None:
        """Let something happen at a moment; scheduling it again moves it, even when it was done."""
        self._sql.change("schedule_work", kind=kind, about=about, due_at=due_at)

    def begin(self, kind: str, now: datetime) -> None:
        """Let something begin that then sets its own next time, within a week or so.

        Once it has, this changes nothing, unless it was given up or the clock has gone back since.
        """
        self._sql.change("schedule_work_once", kind=kind, due_at=now, latest=now + FARTHEST)

    def drop(self, kind: str, about: str, now: datetime) -> bool:
        """Let something not happen; False when it was done, dropped or never scheduled."""
        return self._sql.change("drop_work", kind=kind, about=about, at=now) > 0

    def list_due(self, now: datetime, *, many: int) -> list[Work]:
        """Return what is due now, the longest due first."""
        return self._sql.list_of("list_due_work", partial(record, Work), now=now, many=many)

    def take(self, work: Work, now: datetime) -> bool:
        """Claim a row by settling it; False when somebody got there first."""
        return self._settle(work, "done", now)

    def give_up(self, work: Work, now: datetime) -> bool:
        """Settle a row that failed too often."""
        return self._settle(work, "failed", now)

    def put_off(self, work: Work, until: datetime) -> None:
        """Try a row again later."""
        self._sql.change("put_work_off", id=work.id, not_before=until)

    def _settle(self, work: Work, state: str, now: datetime) -> bool:
        return self._sql.change("settle_work", id=work.id, state=state, at=now) > 0
