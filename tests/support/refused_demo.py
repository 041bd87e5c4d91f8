"""A sandbox whose script is refused, for `fork_server.start`."""

from __future__ import annotations

from bot.cli.main import main
from bot.framework.i18n import Language
from bot.sandbox.demo import cluster
from bot.sandbox.demo.driver import ChatDriver, StepRefusedError

REASON = "the ballot is too short"


def run_sandbox_that_fails_in_english() -> int:
    """Open the Russian demo, which is left unfilled to save time."""

    async def seed(driver: ChatDriver, *_arguments: object) -> None:
        if driver.language is Language.EN:
            raise StepRefusedError(REASON)

    cluster.seed_cluster = seed
    return main(["sandbox"])
