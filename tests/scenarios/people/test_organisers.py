"""Appointing the first organiser, listing organisers and stepping down."""

from __future__ import annotations

from pathlib import Path

from bot.admin.startup import ensure_organisers_and_digest
from bot.people.callbacks import StepDown
from bot.people.staff.rules import CODE_BYTES
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.steps.people import register_organisers
from tests.support.world import World, make_settings


async def _open_with_setup_code(tmp_path: Path) -> tuple[World, str]:
    world = await World.open(make_settings(tmp_path, organisers=()))
    for account in (users.STRANGER, users.COLLEAGUE):
        world.telegram.add_person(*users.NAMES[account][:1], person_id=account)
    code = await world.app.database.transaction(
        lambda store: ensure_organisers_and_digest(store, (), world.clock.now())
    )
    assert len(code) > CODE_BYTES
    return world, code


async def test_wrong_expired_or_used_setup_code_is_rejected(tmp_path: Path) -> None:
    world, code = await _open_with_setup_code(tmp_path)
    await start_and_consent(world, users.COLLEAGUE)
    error_reply = await world.starts(users.COLLEAGUE, "A" * 22)
    assert "Код не подошёл" in error_reply
    world.clock.tick(minutes=30)
    assert "Код не подошёл" in await world.starts(users.COLLEAGUE, code)
    new_code = await world.app.database.transaction(
        lambda store: ensure_organisers_and_digest(store, (), world.clock.now())
    )
    await start_and_consent(world, users.STRANGER)
    assert "Вы — организатор" in await world.starts(users.STRANGER, new_code)
    assert "Код не подошёл" in await world.starts(users.COLLEAGUE, new_code)
    await world.app.close()


async def test_organiser_list_includes_pending_appointments(world: World) -> None:
    await start_and_consent(world, users.ORGANISER)
    listing = await world.says(users.ORGANISER, "/organisers")
    assert "Ольга Секретарёва" in listing
    assert "Ещё 1 человек назначен" in listing
    await start_and_consent(world, users.SECOND_ORGANISER)
    assert "Пётр Кластеров" in await world.says(users.ORGANISER, "/organisers")


async def test_any_organiser_but_the_last_can_step_down(world: World) -> None:
    await register_organisers(world)
    await world.says(users.ORGANISER, "/organisers")
    await world.presses(users.ORGANISER, "Уйти из организаторов", "Да, уйти")
    assert "Ольга Секретарёва больше не организатор" in world.screen(users.SECOND_ORGANISER)
    assert "недоступна" in await world.says(users.ORGANISER, "/applications")
    await world.says(users.SECOND_ORGANISER, "/organisers")
    assert "Уйти из организаторов" not in await world.all_labels(users.SECOND_ORGANISER)
    message_id = world.messages(users.SECOND_ORGANISER)[-1]["message_id"]
    world.telegram.press(users.SECOND_ORGANISER, message_id, StepDown.TAG)
    await world.settle()
    assert "Единственный организатор уйти не может" in world.alert(users.SECOND_ORGANISER)


async def test_former_organisers_buttons_are_refused(world: World) -> None:
    await register_organisers(world)
    await world.says(users.ORGANISER, "/applications")
    await world.says(users.ORGANISER, "/organisers")
    await world.presses(users.ORGANISER, "Уйти из организаторов", "Да, уйти")
    message_id = world.messages(users.ORGANISER)[-1]["message_id"]
    for data in ("dq:0", "da:1", "od", "oq", "ol"):
        world.telegram.press(users.ORGANISER, message_id, data)
        await world.settle()
        assert "устарела" in world.alert(users.ORGANISER)
    assert await world.rows("SELECT COUNT(*) FROM organisers WHERE ended_at IS NULL") == [(1,)]
