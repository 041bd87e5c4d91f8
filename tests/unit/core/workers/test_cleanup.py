"""Old rows go in their time, and nothing else with them."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.people import apply, seat_organisers
from tests.support.world import World


async def test_what_a_refused_applicant_wrote_goes_after_thirty_days(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    await world.presses(users.ORGANISER, "Отклонить")
    await world.says(users.ORGANISER, "Не по профилю кластера")
    await world.presses(users.ORGANISER, "Отклонить заявку")
    world.clock.tick(days=29)
    await world.app.cleanup.purge_expired()
    assert "org02@example.org" in str(await world.rows("SELECT answers FROM applications"))
    world.clock.tick(days=2)
    await world.app.cleanup.purge_expired()
    assert await world.rows("SELECT answers, status FROM applications") == [("{}", "refused")]
    shown = await world.says(users.APPLICANT, "/organisation")
    assert "отклонена" in shown
    assert "Не по профилю" in shown


async def test_an_application_that_waits_is_kept_however_long(world: World) -> None:
    await seat_organisers(world)
    await apply(world, users.participant(2))
    world.clock.tick(days=60)
    await world.app.cleanup.purge_expired()
    assert "org02@example.org" in str(await world.rows("SELECT answers FROM applications"))


async def test_update_ids_are_forgotten_after_a_week(world: World) -> None:
    await seat_organisers(world)
    assert await world.rows("SELECT COUNT(*) > 0 FROM inbox") == [(1,)]
    world.clock.tick(days=8)
    await world.app.cleanup.purge_expired()
    assert await world.rows("SELECT COUNT(*) FROM inbox") == [(0,)]


async def test_a_bug_in_the_sweeping_does_not_end_the_bot(
    world: World, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def stumble(_store: object) -> None:
        raise LookupError("a bug")

    monkeypatch.setattr(world.app.cleanup, "_delete_expired_rows", stumble)
    await world.app.cleanup._run_once_logging_errors()
    assert "the housekeeping stumbled" in capsys.readouterr().out
