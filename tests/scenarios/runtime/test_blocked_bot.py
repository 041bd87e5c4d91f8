"""Users who block the bot, unblock it or delete their Telegram account."""

from __future__ import annotations

from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.announcements import (
    BORIS,
    ORGANISER,
    SUPPLIER,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.people import register_organisers, submit_application
from tests.support.world import World

APPLICANT = users.APPLICANT


async def unreachable_accounts(world: World) -> list[object]:
    rows = await world.rows("SELECT address FROM identities WHERE unreachable_since IS NOT NULL")
    return [int(address) for (address,) in rows]


async def test_blocking_and_unblocking_update_reachability(
    world: World,
) -> None:
    await start_and_consent(world, APPLICANT)
    world.telegram.block(APPLICANT)
    await world.settle()
    assert await unreachable_accounts(world) == [APPLICANT]
    world.telegram.unblock(APPLICANT)
    await world.settle()
    assert await unreachable_accounts(world) == []
    world.telegram.block(APPLICANT)
    await world.settle()
    assert ru("menu-newcomer") in await world.says(APPLICANT, "/menu")
    assert await unreachable_accounts(world) == []


async def test_unknown_user_who_blocks_the_bot_is_not_stored(world: World) -> None:
    before = await world.rows("SELECT * FROM people")
    await world.starts(users.STRANGER)
    world.telegram.block(users.STRANGER)
    await world.settle()
    assert await world.rows("SELECT * FROM people") == before


async def test_unreachable_applicant_sees_the_decision_on_return(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.block(APPLICANT)
    await world.settle()
    assert ru("application-toast") in await world.presses(users.ORGANISER, ru("application-accept"))
    assert await world.rows("SELECT COUNT(*) FROM organisations") == [(1,)]
    assert "Заявка принята" not in world.screen(APPLICANT)
    await world.says(APPLICANT, "/menu")
    assert "Обь-Имплант" in await world.presses(APPLICANT, ru("menu-organisation"))


async def test_403_marks_the_recipient_unreachable(
    world: World,
) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.faults.add(Fault("403", method="sendMessage", chat_id=APPLICANT))
    await world.presses(users.ORGANISER, ru("application-accept"))
    assert await unreachable_accounts(world) == [APPLICANT]
    assert await world.rows("SELECT state FROM outbox WHERE state <> 'sent'") == [("failed",)]


async def test_form_answer_is_saved_although_the_reply_is_blocked(world: World) -> None:
    await fill_application_until(world, "role")
    world.telegram.faults.add(Fault("403", chat_id=APPLICANT, times=3))
    await world.says(APPLICANT, ru("cluster-role-supplier"))
    assert "Какая у неё роль" in world.screen(APPLICANT), "the answer did not arrive"
    world.telegram.faults.clear()
    assert "телефон" in await world.says(APPLICANT, "Иванова Анна, директор"), "it was saved"


async def test_reply_is_retried_after_a_server_error(
    world: World,
) -> None:
    await fill_application_until(world, "role")
    world.telegram.faults.add(Fault("500", method="sendMessage", chat_id=APPLICANT))
    assert "Как вас зовут" in await world.says(APPLICANT, ru("cluster-role-supplier"))


async def test_deleted_account_is_marked_unreachable(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, users.participant(2))
    world.telegram.deactivate(APPLICANT)
    assert ru("application-toast") in await world.presses(users.ORGANISER, ru("application-accept"))
    assert await unreachable_accounts(world) == [APPLICANT]


async def test_expired_callback_query_still_shows_its_screen(world: World) -> None:
    await start_and_consent(world, APPLICANT)
    description = (
        "Bad Request: query is too old and response timeout expired or query ID is invalid"
    )
    world.telegram.faults.add(Fault("400", method="answerCallbackQuery", description=description))
    assert "Как здесь всё устроено" in await world.presses(APPLICANT, ru("menu-help"))


async def test_recall_lists_recipients_who_blocked_the_bot(world: World) -> None:
    await set_up_audience(world)
    await send_announcement(world)
    world.telegram.block(BORIS)
    await world.settle()
    await world.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    world.clock.tick(seconds=10)
    await world.settle()
    assert "Убрано из чатов: 1 из 2" in world.screen(ORGANISER)
    holders = world.screen(ORGANISER).partition("У кого могло остаться")[2]
    assert users.participant(SUPPLIER).short_name in holders
