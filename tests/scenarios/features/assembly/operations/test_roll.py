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


async def test_a_vote_is_published_under_the_name_that_its_voter_saw(world: World):
    await samples.add_members(world)
    rename = "UPDATE organisations SET short_name = :name WHERE id = :id"
    for organisation_id, name in {2: f"{name_of(3)}.", 3: f"{name_of(2)}."}.items():
        await world.execute(rename, name=name, id=organisation_id)
    ballot = await open_remote_ballot(world)
    for organisation_id in (2, 3):
        await world.execute(rename, name=name_of(organisation_id), id=organisation_id)
        await steps.cast_vote(world, ballot, 500 + organisation_id, "against")

    await steps.close_ballot(world, ballot)

    rows = await world.rows("SELECT name FROM ballot_rolls ORDER BY organisation_id LIMIT 3")
    assert rows == [(name_of(1),), (name_of(2),), (name_of(3),)]
