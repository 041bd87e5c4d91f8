"""A restore cancels the voting that it has interrupted, and says so."""

from __future__ import annotations

import pytest

from bot.features.assembly.operations.integrity import find_mismatches
from tests.support.labels import ru
from tests.support.steps import absentee, assembly
from tests.support.steps.backups import restart_from_backup, take_backup
from tests.support.steps.voters import add_voters
from tests.support.users import ORGANISER
from tests.support.world import World


@pytest.mark.parametrize("fields", [{}, {ru("label-absentee_opens_at"): "3 марта 09:00"}])
@pytest.mark.parametrize("days", [2, 14])
async def test_an_absentee_vote_that_ran_since_the_backup_is_cancelled_and_not_recounted(
    world: World, fields: dict[str, str], days: int
) -> None:
    await add_voters(world, 2, 3, 4)
    vote = await absentee.send_vote(world, fields=fields)
    if not fields:
        await world.all_press({502: ru("ballot-choice-for"), 503: ru("ballot-choice-for")})
    backup = take_backup(world)
    world.clock.tick(days=days)
    await world.settle()
    restored = await restart_from_backup(world, backup)

    for account in (504, ORGANISER):
        texts = [each["text"] for each in restored.messages(account) if not each["edited"]]
        assert sum("восстановлены из резервной копии" in text for text in texts) == 1
    assert "Голосования, которые тогда шли, отменены" in restored.screen(ORGANISER)
    await absentee.open_vote_card(restored, vote)
    assert ru("record-edit") not in await restored.all_labels(ORGANISER)
    assert "резервной копии" in await restored.presses(ORGANISER, ru("record-history"))
    assert await restored.rows("SELECT verdict FROM ballots") == [(None,)]
    assert await restored.app.database.read(lambda store: find_mismatches(store, 1)) == []
    await restored.close()


async def test_a_restore_cancels_only_the_open_ballots(world: World) -> None:
    await add_voters(world, 2, 3)
    await absentee.send_vote(world, fields={ru("label-absentee_opens_at"): "5 марта 09:00"})
    meeting = await assembly.add_meeting(world)
    await assembly.close_ballot(world, await assembly.add_ballot(world, meeting, "Подсчитано"))
    await assembly.add_ballot(world, meeting, "Открыто")
    await assembly.add_ballot(world, meeting, "Подготовлено", is_open=False)
    restored = await restart_from_backup(world, take_backup(world))

    cancelled = await restored.rows("SELECT question FROM ballots WHERE cancel_reason IS NOT NULL")
    assert cancelled == [("Открыто",)]
    assert "«Открыто» отменено" in restored.screen(502)
    await restored.close()
