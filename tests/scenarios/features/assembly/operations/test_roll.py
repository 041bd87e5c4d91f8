"""The names under which organisations stand on a ballot's roll."""

from __future__ import annotations

from tests.support.samples import minutes as samples
from tests.support.samples.minutes import name_of
from tests.support.steps import assembly as steps
from tests.support.steps.voting import open_remote_ballot
from tests.support.world import World


async def test_a_mended_name_reaches_the_roll_and_swapped_names_do_not(world: World):
    await samples.add_members(world)
    ballot = await open_remote_ballot(world)
    mended = name_of(1).replace("«", "«Ново")
    for organisation_id, name in {1: mended, 2: f"{name_of(3)}.", 3: f"{name_of(2)}."}.items():
        sql = "UPDATE organisations SET short_name = :name WHERE id = :id"
        await world.execute(sql, name=name, id=organisation_id)

    await steps.close_ballot(world, ballot)

    rows = await world.rows("SELECT name FROM ballot_rolls ORDER BY organisation_id LIMIT 3")
    assert rows == [(mended,), (name_of(2),), (name_of(3),)]
