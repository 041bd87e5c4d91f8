"""A cluster in which every picker has enough options for `samples.list_samples`.

A plug-in's `tests/plugins/NAME/samples.py` may define:

* `add_options(world)`, which adds what its pickers offer.
* `PREPARATIONS`: {record type: async function of the world}, for what only that type needs.
* `DISTINCT_PICKERS`: pairs of questions whose answers must differ.
* `FIXED_FIELDS`: {question: why it cannot be edited}.
* `FILES_OF_PARENT`: {record type: how many files remain after its deletion}.
* `SENT_TO_MANY`: {record type: the answers with which it goes to many, and so needs a preview}.
* `EDITED_FIELDS`: the optional questions to answer, without which a form's page is not accepted.
* `FORM_SUBJECTS`: {form: async function of the world that creates and returns its subject}.
"""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.plugins import collect, collect_entries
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
    """Register two organisers, three organisations, groups, bodies and milestones."""
    await add_voters(world, *_ORGANISATIONS)
    for add_options in collect("samples", "add_options"):
        await add_options(world)
    await link_groups(world, "Правление", "Технологи")
    for name in ("Совет", "Рабочая группа"):
        await add_body(world, name, range(1, len(_ORGANISATIONS) + 1))
    for title in ("Устав", "Соглашение"):
        await add_item(world, title, STAFF, "01.12.2026", ru("phase-initiation"))


async def prepare_for(world: World, type_name: str) -> None:
    """Add to the cluster what only the samples of this record type need."""
    preparations = collect_entries("samples", "PREPARATIONS")
    if type_name in preparations:
        await preparations[type_name](world)


async def link_groups(world: World, *titles: str) -> None:
    for title in titles:
        await connect_group(world, title=title)
