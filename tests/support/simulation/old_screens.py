"""An organiser presses a button after a colleague has changed the entries that it affects.

The other actions make up their buttons as they would be now. These are taken from a real screen,
and are pressed with the data and the stamps that they had there.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from bot.framework.callbacks import Callback
from bot.runtime.inbound.events import ButtonPress
from tests.support.simulation.cluster import Cluster

_ENTRY_TABLES = ("ballots", "votes", "seats")


@dataclass(frozen=True)
class OldButton:
    user: int
    label: str
    data: str


class OldScreens:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._changes: list[str] = []

    def keep_buttons(
        self, user: int, page: Callback, is_wanted: Callable[[Callback], bool]
    ) -> list[OldButton]:
        """Open a screen, and return those of its buttons whose callbacks are wanted."""
        buttons = []
        for button in self._cluster.press(user, page).rendered.all_buttons:
            if button.data and is_wanted(self._cluster.codec.decode(button.data)):
                buttons.append(OldButton(user, button.label, button.data))
        return buttons

    def press(self, button: OldButton) -> None:
        """Press a button that must change nothing any more."""
        before = self._read_entries()
        self._cluster.send(button.user, ButtonPress(button.data, query_id=""))
        if changed := before ^ self._read_entries():
            self._changes.append(f"{button.user} pressed {button.label!r}, changing {changed}")

    def _read_entries(self) -> set[str]:
        rows: set[str] = set()
        for table in _ENTRY_TABLES:
            rows.update(map(repr, self._cluster.rows(f"SELECT * FROM {table}")))
        return rows

    def find_changes(self) -> Iterator[str]:
        return iter(self._changes)
