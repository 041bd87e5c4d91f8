"""Export and erasure of personal data."""

from __future__ import annotations

import asyncio
import re

import pytest

from bot.app.admin.engine import select_engine
from bot.app.admin.restore import restore_backup
from bot.features.people.listings.services import move_listings_and_tasks
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps import assembly
from tests.support.steps.people import (
    add_colleague,
    admit_organisation,
    as_organiser,
    download_personal_data,
    list_by_email,
    register_organisers,
    submit_application,
)
from tests.support.steps.voting import open_remote_ballot
from tests.support.users import APPLICANT, COLLEAGUE, ORGANISER, STRANGER
from tests.support.world import World

MEMBER = users.participant(3)
PHONE = "+73830000003"


@pytest.fixture
async def cluster(world: World) -> World:
    await register_organisers(world)
    await admit_organisation(world, MEMBER)
    await add_colleague(world, MEMBER)
    return world


async def dump(world: World) -> str:
    tables = await world.rows("SELECT name FROM sqlite_master WHERE type = 'table'")
    return str([await world.rows(f"SELECT * FROM {table}") for (table,) in tables])


async def forget(world: World, account: int) -> str:
    await world.says(account, "/forget")
    return await world.presses(account, ru("erase-yes"))


async def find_id(world: World, name: str) -> int:
    [(person_id,)] = await world.rows(f"SELECT id FROM people WHERE name = '{name}'")
    return person_id


@pytest.mark.essential
async def test_export_has_own_data_in_words_and_nobody_elses(cluster: World) -> None:
    ballot = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, ballot, APPLICANT, "for")
    export = await download_personal_data(cluster, APPLICANT)
    for own in (MEMBER.name, str(APPLICANT), PHONE, "Основной представитель", "Выбор: За"):
        assert own in export
    [secrets] = await cluster.rows("SELECT salt, tracking_code FROM votes")
    for absent in ("Напарник", "{", "None", "&amp;", *filter(None, secrets)):
        assert absent not in export
    assert "Полевая" not in await download_personal_data(cluster, ORGANISER)


async def test_export_has_no_technical_lines(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, MEMBER)
    await world.presses(ORGANISER, ru("application-accept"))
    ballot = await open_remote_ballot(world)
    await assembly.cast_vote(world, ballot, APPLICANT, "for")
    await world.execute(
        """UPDATE ballots SET options = '[["1", "Совет"], ["2", "Правление"]]', kind = 'choice'"""
    )
    await world.execute("UPDATE votes SET choice = 'B'")
    export = await download_personal_data(world, APPLICANT)
    assert "Выбор: Правление" in export
    assert export.count(ru("data-column-version")) == 1  # that of the consent
    assert re.findall(r": 0\b|[a-z]+_[a-z]+|\d{4}-\d\d-\d\d", export) == []
    assert MEMBER.cluster_role not in export


async def test_export_in_english(world: World) -> None:
    await start_and_consent(world, STRANGER)
    await world.says(STRANGER, "/language")
    await world.presses(STRANGER, ru("language-en"))
    assert "Language: English" in await download_personal_data(world, STRANGER)


@pytest.mark.essential
async def test_erasure_leaves_the_vote_and_no_personal_data(cluster: World) -> None:
    ballot = await open_remote_ballot(cluster)
    await assembly.cast_vote(cluster, ballot, APPLICANT, "for")
    warning = await cluster.says(APPLICANT, "/forget")
    assert "В оформленных протоколах и итогах голосований имя сохраняется" in warning
    assert "ваши данные стёрты" in await cluster.presses(APPLICANT, ru("erase-yes"))

    stored = await dump(cluster)
    for personal in ("Полевая", PHONE, f"'{APPLICANT}'"):
        assert personal not in stored
    assert "Напарник" in stored
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]
    assert str(cluster.messages(COLLEAGUE)).count("Данные основного представителя стёрты") == 1
    assert ("listing_ended",) in await cluster.rows("SELECT act FROM activity")
    await start_and_consent(cluster, APPLICANT)
    assert ru("menu-newcomer") in cluster.screen(APPLICANT)


async def test_erasure_withdraws_a_pending_application(world: World) -> None:
    await register_organisers(world)
    await submit_application(world, MEMBER)
    assert MEMBER.inn in await download_personal_data(world, APPLICANT)
    await forget(world, APPLICANT)
    assert await world.rows("SELECT status FROM applications") == [("withdrawn",)]
    assert "Полевая" not in await dump(world)


async def test_last_organiser_cannot_be_erased(world: World) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/forget")
    await forget(world, users.SECOND_ORGANISER)
    await world.presses(ORGANISER, ru("erase-yes"))
    assert "Единственный организатор уйти не может" in world.alert(ORGANISER)
    assert len(await world.rows("SELECT id FROM organisers WHERE ended_at IS NULL")) == 1


async def test_staff_erase_somebody_who_never_signed_in(cluster: World) -> None:
    await list_by_email(cluster, "Алла Щукина", "alla@example.org", phone="+79130001122")
    await cluster.says(ORGANISER, "/menu")
    warning = await cluster.presses(
        ORGANISER, ru("menu-preferences"), ru("erase-everybody"), "Щукина"
    )
    assert "alla@example.org" in warning
    assert "Что остаётся" in warning
    assert "Данные стёрты" in await cluster.presses(ORGANISER, ru("erase-yes"))
    stored = await dump(cluster)
    for personal in ("Щукина", "alla@example.org", "+79130001122"):
        assert personal not in stored


@pytest.mark.parametrize("is_proved", [True, False])
async def test_only_a_record_joined_by_code_counts_as_own(cluster: World, is_proved: bool) -> None:
    await list_by_email(cluster, "Алла Щукина", "alla@example.org")
    source, target = await find_id(cluster, "Алла Щукина"), await find_id(cluster, MEMBER.name)
    await as_organiser(cluster, lambda request: move_listings_and_tasks(request, source, target))
    if is_proved:
        await cluster.execute(f"UPDATE people SET merged_into_id = {target} WHERE id = {source}")

    own_address = f"{ru('data-column-address')}: alla@example.org"
    assert (own_address in await download_personal_data(cluster, APPLICANT)) == is_proved
    await forget(cluster, APPLICANT)
    assert ("Щукина" not in await dump(cluster)) == is_proved


async def test_erasure_is_repeated_after_a_restore(cluster: World) -> None:
    settings = cluster.settings
    backup = settings.data_dir / "before.zip"
    select_engine(settings).back_up(backup, cluster.clock.now())
    await forget(cluster, APPLICANT)
    await cluster.app.close()
    await asyncio.to_thread(restore_backup, settings, backup)
    restored = await cluster.restart()
    stored = await dump(restored)
    assert "Полевая" not in stored
    assert "Напарник" in stored
