"""How a plug-in takes part in the demo.

Its `demo.py` has `STEPS`, which maps a `Moment` to an async function that takes the `Scene`.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, auto

from bot.lib.plugins import import_from_each
from bot.sandbox.clock import SandboxClock
from bot.sandbox.demo.dates import DemoDates
from bot.sandbox.demo.driver import ChatDriver


class Moment(Enum):
    """The points of the demo's story at which plug-ins act, in their order."""

    PARTICIPANTS_LISTED = auto()
    FIRST_MEETINGS_HELD = auto()
    ROADMAP_DRAWN = auto()
    BALLOT_OPENED = auto()
    TODAY = auto()


@dataclass(frozen=True)
class Scene:
    """The demo cluster while it is being filled."""

    driver: ChatDriver
    clock: SandboxClock
    dates: DemoDates
    organisers: tuple[int, int]
    """Their Telegram ids."""
    short_names: Mapping[str, str]
    """The names of all participants, by their ids in participants.json."""
    members: Mapping[str, tuple[int, str]]
    """The Telegram id and the name of those that use Telegram, by the same ids."""

    async def let_plugins_act(self, moment: Moment) -> None:
        for demo in import_from_each(self.driver.app.context.plugins, "demo"):
            if moment in demo.STEPS:
                await demo.STEPS[moment](self)
