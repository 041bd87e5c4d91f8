"""Restoring a backup does not resend messages unless an organiser decides to."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.config.data_dir import WEB_SECRET_FILE
from bot.features.people.callbacks import Invite
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import ru
from tests.support.presses import press_label
from tests.support.steps import absentee
from tests.support.steps.accounts import request_code
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    schedule_announcement,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.backups import restart_from_backup, take_backup
from tests.support.steps.concurrent_votes import log_in_by_email, open_two_channel_world
from tests.support.steps.invitations import extract_invitation_code
from tests.support.steps.people import list_by_email
from tests.support.web_client import WebSite
from tests.support.world import World

REPEAT_MARK = "Повтор: возможно, вы уже получили это сообщение."


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


def first_lines(world: World, person: int) -> list[str]:
    """Return the first line of each copy of the announcement that the person received."""
    texts = [message["text"] for message in world.messages(person)]
    return [text.splitlines()[0] for text in texts if ANNOUNCEMENT_TEXT in text]


async def restore_to_before_announcement(world: World) -> World:
    """Schedule an announcement, take a backup, let it be sent, then restore the backup."""
    await schedule_announcement(world, "сегодня 12:00")
    backup = take_backup(world)
    world.clock.tick(hours=2, minutes=1)
    await world.settle()
    assert first_lines(world, ANNA) == [ANNOUNCEMENT_TEXT]
    world.clock.tick(hours=3)
    return await restart_from_backup(world, backup)


@pytest.mark.essential
async def test_overdue_announcement_is_held_for_an_organisers_decision(cluster: World) -> None:
    world = await restore_to_before_announcement(cluster)
    world = await world.restart()
    world.clock.tick(hours=1)
    await world.settle()
    assert first_lines(world, ANNA) == [ANNOUNCEMENT_TEXT], "nothing is sent without approval"
    for organiser in (ORGANISER, SECOND_ORGANISER):
        assert "База восстановлена из копии" in world.screen(organiser)
        assert "Объявление: 2" in world.screen(organiser)

    assert "Решено не отправлять" in await world.presses(ORGANISER, ru("restored-drop"))
    world.clock.tick(hours=1)
    await world.settle()
    assert first_lines(world, ANNA) == first_lines(world, BORIS) == [ANNOUNCEMENT_TEXT]
    await world.presses(SECOND_ORGANISER, ru("restored-send"))
    assert "уже решено" in world.alert(SECOND_ORGANISER)
    assert first_lines(world, ANNA) == [ANNOUNCEMENT_TEXT]
    await world.app.close()


async def test_released_messages_are_marked_as_repeats(cluster: World) -> None:
    world = await restore_to_before_announcement(cluster)
    assert "Решено отправить" in await world.presses(SECOND_ORGANISER, ru("restored-send"))
    assert first_lines(world, ANNA) == [ANNOUNCEMENT_TEXT, REPEAT_MARK]
    await world.app.close()


async def test_messages_queued_in_the_backup_are_held(cluster: World) -> None:
    rate_limit = Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60)
    cluster.telegram.faults.add(rate_limit)
    await send_announcement(cluster)
    backup = take_backup(cluster)
    cluster = await cluster.restart()
    cluster.clock.tick(minutes=2)
    await cluster.settle()
    assert first_lines(cluster, BORIS) == [ANNOUNCEMENT_TEXT]
    world = await restart_from_backup(cluster, backup)
    await world.says(ORGANISER, "/desk")
    assert "Объявление: 1" in await world.presses(ORGANISER, ru("task-restored"))
    assert first_lines(world, BORIS) == [ANNOUNCEMENT_TEXT]
    await world.presses(ORGANISER, ru("restored-send"))
    assert first_lines(world, BORIS) == [ANNOUNCEMENT_TEXT, REPEAT_MARK]
    assert first_lines(world, ANNA) == [ANNOUNCEMENT_TEXT], "delivered before the backup"
    await world.app.close()


async def test_ids_given_out_after_the_backup_are_not_used_again(cluster: World) -> None:
    backup = take_backup(cluster)
    await absentee.send_vote(cluster)
    world = await restart_from_backup(cluster, backup)
    await absentee.send_vote(world)
    assert await world.rows("SELECT id FROM ballots") == [(2,)]
    await world.app.close()


@pytest.mark.sqlite_only
async def test_button_of_a_lost_ballot_cannot_vote_in_one_reusing_its_id(
    cluster: World,
) -> None:
    backup = take_backup(cluster)
    cluster.clock.tick(minutes=5)
    await absentee.send_vote(cluster)
    stale_message_id = cluster.messages(ANNA)[-1]["message_id"]
    cluster.clock.tick(minutes=5)
    world = await restart_from_backup(cluster, backup, is_database_lost=True)
    await absentee.send_vote(world)
    assert await world.rows("SELECT max(id) FROM ballots") == [(1,)]
    press_label(world.telegram, ANNA, stale_message_id, ru("ballot-choice-for"))
    await world.settle()
    assert "устарела" in world.alert(ANNA)
    await world.presses(ANNA, ru("ballot-choice-for"))
    assert await world.rows("SELECT count(*) FROM votes") == [(1,)]
    await world.app.close()


async def test_person_erased_after_the_backup_stays_erased(cluster: World) -> None:
    [(name, phone)] = await cluster.rows(
        "SELECT p.name, r.phone FROM people p"
        " JOIN listings r ON r.person_id = p.id"
        f" JOIN identities i ON i.person_id = p.id AND i.address = '{ANNA}'"
    )
    backup = take_backup(cluster)
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, ru("erase-yes"))
    world = await restart_from_backup(cluster, backup)
    assert await world.rows(f"SELECT * FROM identities WHERE address = '{ANNA}'") == []
    assert ru("menu-button") not in world.labels(ANNA)
    assert (name,) not in await world.rows("SELECT name FROM people")
    assert (phone,) not in await world.rows("SELECT phone FROM listings")
    await world.app.close()
    if not world.settings.uses_postgres:
        assert str(name).encode() not in world.settings.database_path.read_bytes()


async def test_no_decision_is_requested_when_nothing_is_held(
    cluster: World,
) -> None:
    world = await restart_from_backup(cluster, take_backup(cluster))
    assert "Ничего не ждёт отправки" in world.screen(ORGANISER)
    assert ru("restored-send") not in world.labels(ORGANISER)
    assert "копии базы" not in await world.says(ORGANISER, "/desk")
    assert "копии" not in world.screen(ANNA)
    await world.app.close()


async def test_restore_ends_sessions_links_codes_and_invitations(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    cookies = (await log_in_by_email(world)).client.cookies
    await list_by_email(world, "Вера Орлова", None)
    [(listing_id,)] = await world.rows("SELECT MAX(id) FROM listings")
    invite = world.app.context.renderer.codec.encode(Invite(listing_id))
    world.telegram.press(ORGANISER, world.messages(ORGANISER)[-1]["message_id"], invite)
    await world.settle()
    invitation = extract_invitation_code(world.screen(ORGANISER))
    code = await request_code(world, ORGANISER, "spare@example.org")
    signing_key = world.settings.data_dir / WEB_SECRET_FILE
    signing_key.write_text("old")
    world = await restart_from_backup(world, take_backup(world))
    client = WebSite(world).new_client().client
    client.cookies = cookies
    assert (await client.get("/c/organisation")).url.path == "/login"
    assert "подтверждена" not in await world.says(ORGANISER, code)
    assert "Ссылка не подошла" in await world.starts(ANNA, invitation)
    assert signing_key.read_text().strip() != "old"
    await world.app.close()


@pytest.mark.parametrize("is_readable", [True, pytest.param(False, marks=pytest.mark.sqlite_only)])
async def test_a_replaced_mailbox_stays_removed(tmp_path: Path, *, is_readable: bool) -> None:
    world = await open_two_channel_world(tmp_path)
    query = "SELECT address FROM identities"
    others, wrong_backup = set(await world.rows(query)), take_backup(world)
    world.clock.tick(minutes=2)
    await world.says(ORGANISER, await request_code(world, ORGANISER, "old@example.org"))
    backup = take_backup(world)
    code = await request_code(world, ORGANISER, "new@example.org")
    await world.says(ORGANISER, code)
    if not is_readable:
        await world.app.close()
        world.settings.database_path.write_text("damaged")
    world = await restart_from_backup(world, wrong_backup)
    world.clock.tick(minutes=2)
    world = await restart_from_backup(world, backup)
    revived = set() if is_readable else {("old@example.org",)}
    assert set(await world.rows(query)) == others | revived
    await world.app.close()
