"""What the tests of every record type and form cannot guess about this plug-in."""

from __future__ import annotations

from tests.support.steps.voters import add_voters
from tests.support.world import World


async def _add_fourth_organisation(world: World) -> None:
    """Give each of a link's two sides two samples."""
    await add_voters(world, 5)


PREPARATIONS = {"link": _add_fourth_organisation}
DISTINCT_PICKERS = [("link_supplier", "link_customer")]
EDITED_FIELDS = {"project_goal", "link_subject"}
