"""A cluster in which every picker has enough options for `samples.list_samples`."""

from __future__ import annotations

from tests.plugins.figures.steps import add_yearly_columns
from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.assembly import add_body
from tests.support.steps.groups import connect_group
from tests.support.steps.roadmap import STAFF, add_item
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

_ORGANISATIONS = (2, 3, 4)
MEMBERS = tuple(VOTER_BASE + number for number in _ORGANISATIONS)
"""The Telegram accounts of the representatives."""


@cached_step
async def set_up_cluster(world: World) -> None:
    """Register two organisers, three organisations, columns, groups, bodies and milestones."""
    await add_voters(world, *_ORGANISATIONS)
    await add_yearly_columns(world)
    await link_groups(world, "Правление", "Технологи")
    for name in ("Совет", "Рабочая группа"):
        await add_body(world, name, range(1, len(_ORGANISATIONS) + 1))
    for title in ("Устав", "Соглашение"):
        await add_item(world, title, STAFF, "01.12.2026", ru("phase-initiation"))


async def link_groups(world: World, *titles: str) -> None:
    for title in titles:
        await connect_group(world, title=title)
