"""Does a job in the chat and counts its actions: presses of visible buttons, and messages."""

from __future__ import annotations

from dataclasses import dataclass

from tests.support.world import World


@dataclass
class CountedChat:
    """It never looks under "More" or on other pages, even if the test is not essential."""

    world: World
    account: int
    actions: int = 0

    async def presses(self, *labels: str) -> str:
        for label in labels:
            visible = self.world.labels(self.account)
            assert any(label in each for each in visible), f"no {label!r} among {visible}"
            await self.world.presses(self.account, label)
            self.actions += 1
        return self.world.screen(self.account)

    async def says(self, *texts: str) -> str:
        self.actions += len(texts)
        return await self.world.says(self.account, *texts)
