"""By what people in the hall register, and who typed wrong codes."""

from __future__ import annotations

from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.attendance.rules import FORGOTTEN_AFTER, HallCode, WrongCodes
from storage.sql import Records, record

if TYPE_CHECKING:
    from datetime import datetime

_code = partial(record, HallCode)


class HallCodes(Records):
    """The codes of meetings whose registration is open."""

    def list_open(self) -> list[HallCode]:
        return self._sql.list_of("list_hall_codes", _code)

    def keep(self, code: HallCode) -> None:
        """Let people register by a code; that of an earlier opening goes, and so do wrong ones."""
        self._sql.change("drop_wrong_codes")
        self._sql.change("drop_hall_code", meeting_id=code.meeting_id)
        self._sql.change("keep_hall_code", **asdict(code))

    def find_wrong(self, person_id: int, now: datetime) -> WrongCodes | None:
        """Return the wrong codes that somebody typed in the last hours."""
        since = now - FORGOTTEN_AFTER
        made = partial(record, WrongCodes)
        return self._sql.find("find_wrong_codes", made, person_id=person_id, since=since)

    def note_wrong(self, person_id: int, many: int, now: datetime) -> None:
        self._sql.change("note_wrong_codes", person_id=person_id, many=many, at=now)

    def forget_wrong(self, person_id: int) -> None:
        self._sql.change("erase_wrong_codes_of", person_id=person_id)
