"""Compares a meeting's roll with the model: on its screen, as stored, and in its minutes."""

from __future__ import annotations

import json
from collections.abc import Iterator

from bot.features.assembly.callbacks import ShowAttendance
from tests.support.simulation.actions import Actions
from tests.support.simulation.model import Meeting
from tests.support.users import ORGANISER


class Rolls:
    def __init__(self, actions: Actions) -> None:
        self._cluster = actions.cluster
        self._model = actions.model
        self._seen: dict[Meeting, object] = {}

    def find_wrong_rolls(self) -> Iterator[str]:
        """Look again whenever the roll, the body's members or the minutes have changed."""
        model = self._model
        for meeting in model.meetings:
            if meeting.is_remote or not model.has_begun(meeting):
                continue
            roll = model.list_counted(meeting)
            members = None if meeting.is_over else model.list_members(meeting.body)
            state = (dict(roll), members, len(meeting.editions))
            if self._seen.get(meeting) == state:
                continue
            self._seen[meeting] = state
            if meeting.is_over:
                yield from self._find_wrong_records(meeting, roll)
            else:
                yield from self._find_wrong_screen(meeting, roll)

    def _find_wrong_screen(self, meeting: Meeting, roll: dict[int, bool]) -> Iterator[str]:
        voters = set(self._model.list_voters(roll, ()))
        turnout = f" из {len(voters)}"
        screen = self._cluster.press(ORGANISER, ShowAttendance(meeting.id)).rendered
        if voters and turnout not in " ".join(screen.html.split()):
            yield f"expected {turnout!r} on {screen.html}"

    def _find_wrong_records(self, meeting: Meeting, roll: dict[int, bool]) -> Iterator[str]:
        seats = self._cluster.rows("SELECT * FROM seats WHERE meeting_id = ?", meeting.id)
        records = [("seats", seats, roll)]
        for row in self._cluster.rows("SELECT * FROM minutes WHERE meeting_id = ?", meeting.id):
            number, attendance = row["edition"], json.loads(row["content"])["attendance"]
            records.append((f"edition {number}", attendance, meeting.editions[number - 1].roll))
        for name, rows, expected in records:
            stored = {row["organisation_id"]: bool(row["votes"]) for row in rows}
            if stored != expected:
                yield f"meeting {meeting.id} has the roll {stored} in its {name}, not {expected}"
