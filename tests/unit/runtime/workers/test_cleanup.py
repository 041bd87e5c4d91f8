"""Periodic deletion of data that has passed its retention period."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.labels import ru
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World


async def test_refused_application_is_erased_after_thirty_days(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    await world.presses(users.ORGANISER, ru("application-refuse"))
    await world.says(users.ORGANISER, "Не по профилю кластера")
    await world.presses(users.ORGANISER, ru("form-send-application_refusal"))
    world.clock.tick(days=29)
    await world.app.cleanup.purge_expired()
    assert "Борис Заречный" in str(await world.rows("SELECT answers FROM applications"))
    world.clock.tick(days=2)
    await world.app.cleanup.purge_expired()
    assert await world.rows("SELECT answers, status FROM applications") == [("{}", "refused")]
    text = await world.says(users.APPLICANT, "/applications")
    assert ru("application-status-refused") in text
    assert "Не по профилю" not in text


async def test_pending_application_is_not_erased(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.clock.tick(days=60)
    await world.app.cleanup.purge_expired()
    assert "Борис Заречный" in str(await world.rows("SELECT answers FROM applications"))


async def test_update_ids_are_deleted_after_a_week(world: World) -> None:
    await register_organisers(world)
    assert await world.rows("SELECT COUNT(*) > 0 FROM handled_updates") == [(1,)]
    world.clock.tick(days=8)
    await world.app.cleanup.purge_expired()
    assert await world.rows("SELECT COUNT(*) FROM handled_updates") == [(0,)]


async def test_cleanup_error_is_logged_and_does_not_propagate(
    world: World, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_store: object, _now: object) -> None:
        raise LookupError("a bug")

    monkeypatch.setattr("bot.runtime.workers.cleanup.delete_expired_data", fail)
    await world.app.cleanup._run_once_logging_errors()
    assert "cleanup worker failed" in capsys.readouterr().out
