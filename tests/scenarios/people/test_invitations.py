"""Joining an organisation through an invitation link."""

from __future__ import annotations

import pytest

from bot.people.invitations.rules import MAX_OPEN_INVITATIONS, NewInvitation
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.invitations import (
    CONTACT_NAME,
    ORGANISATION_NAME,
    add_imported_organisation,
    create_invitation,
    end_founding_period,
    extract_invitation_code,
)
from tests.support.steps.people import (
    admit_organisation,
    download_personal_data,
    register_organisers,
)
from tests.support.world import World

MAKER = 2


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two organisers and an imported organisation whose contact has not joined."""
    await register_organisers(world)
    await add_imported_organisation(world)
    return world


async def test_invited_contact_joins_by_confirming_their_identity(
    cluster: World,
) -> None:
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    greeting = await cluster.starts(users.STRANGER, code)
    assert greeting.startswith(
        f"Ольга Секретарёва приглашает вас представлять организацию {ORGANISATION_NAME}."
    )
    assert "мы знаем из списка, загруженного 2 марта 2026 г." in greeting
    identity_prompt = await cluster.presses(users.STRANGER, "Согласен(на)")
    assert "Вы — Анна Демидова, Директор?" in identity_prompt
    assert "anna@example.org" in identity_prompt
    receipt = await cluster.presses(users.STRANGER, "Да, это я")
    assert f"Теперь вы представляете организацию {ORGANISATION_NAME}" in receipt
    assert (
        f"{ORGANISATION_NAME}: представитель теперь на связи\n\n{CONTACT_NAME}"
        in cluster.screen(users.ORGANISER)
    )
    await cluster.presses(users.STRANGER, "Моя организация")
    people = await cluster.presses(users.STRANGER, "Представители: 1")
    assert people.count(CONTACT_NAME) == 1
    assert "anna@example.org" in people
    assert await cluster.rows("SELECT id FROM representatives WHERE verified_at IS NOT NULL") == []
    assert await cluster.rows("SELECT votes FROM organisations") == [(0,)]


async def test_another_employee_enters_their_own_details(cluster: World) -> None:
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    await cluster.starts(users.STRANGER, code)
    await cluster.presses(users.STRANGER, "Согласен(на)", "Я другой сотрудник")
    await cluster.says(users.STRANGER, "Степан Прохожий, генеральный директор")
    await cluster.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await cluster.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы представляете" in await cluster.presses(users.STRANGER, "Отправить")
    await cluster.says(users.STRANGER, "/organisation")
    people = await cluster.presses(users.STRANGER, "Представители: 2")
    assert people.index("Степан Прохожий") < people.index(CONTACT_NAME)


async def test_invited_deputy_is_asked_for_a_power_of_attorney(world: World) -> None:
    await register_organisers(world)
    await add_imported_organisation(world, position="Заместитель директора")
    await world.starts(
        users.STRANGER, await create_invitation(world, f"Пригласить: {CONTACT_NAME}")
    )
    prompt = await world.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    assert "оверенност" in prompt


async def test_existing_user_takes_over_the_contacts_mandate(cluster: World) -> None:
    await admit_organisation(cluster, users.participant(MAKER))
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    await cluster.starts(users.APPLICANT, code)
    await cluster.presses(users.APPLICANT, "Да, это я")
    reply = await cluster.says(users.APPLICANT, "/organisation")
    assert "организаци" in reply
    assert {ORGANISATION_NAME, "ООО «Обь-Имплант»"} <= set(cluster.labels(users.APPLICANT))
    assert await cluster.rows("SELECT name FROM people WHERE ref = 'ref-contact'") == [(None,)]


async def test_invited_colleague_needs_the_voting_representatives_approval(
    world: World,
) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(MAKER))
    await world.says(users.APPLICANT, "/organisation")
    await world.presses(users.APPLICANT, "Пригласить", "Новая ссылка")
    code = extract_invitation_code(world.screen(users.APPLICANT))
    await world.starts(users.COLLEAGUE, code)
    await world.presses(users.COLLEAGUE, "Согласен(на)")
    await world.says(users.COLLEAGUE, "Игорь Напарник, директор")
    await world.shares_contact(users.COLLEAGUE, "+7 383 000-00-77")
    await world.says(users.COLLEAGUE, "igor@example.org")
    assert "отправлена на проверку" in await world.presses(users.COLLEAGUE, "Отправить")
    assert "Игорь Напарник" in world.screen(users.APPLICANT)
    await world.presses(users.APPLICANT, "Принять")
    assert "теперь вы представляете организацию" in world.screen(users.COLLEAGUE)


async def test_vacant_vote_needs_second_approval(cluster: World) -> None:
    await cluster.execute("UPDATE organisations SET votes = 1 WHERE id = 1")
    await end_founding_period(cluster)
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    await cluster.starts(users.STRANGER, code)
    receipt = await cluster.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    assert "подтверждают два организатора" in receipt
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(0,)]
    prompt = cluster.screen(users.SECOND_ORGANISER)
    assert "Представлять и голосовать будет Анна Демидова, Директор" in prompt
    assert "Представлять и голосовать" not in cluster.screen(users.ORGANISER)
    await cluster.presses(users.SECOND_ORGANISER, "Дать право голоса")
    assert ORGANISATION_NAME in cluster.screen(users.STRANGER)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(1,)]


async def test_only_one_of_two_concurrent_users_claims_a_link(cluster: World) -> None:
    code = await create_invitation(cluster)
    for person in (users.STRANGER, users.COLLEAGUE):
        await start_and_consent(cluster, person)
        assert "приглашает вас" in await cluster.starts(person, code)
    for person in (users.STRANGER, users.COLLEAGUE):
        message_id = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press_label(person, message_id, "Принять приглашение")
    await cluster.settle()
    winners = [p for p in (users.STRANGER, users.COLLEAGUE) if "имя" in cluster.screen(p).lower()]
    assert len(winners) == 1
    [loser] = {users.STRANGER, users.COLLEAGUE} - {*winners}
    assert "уже пришёл другой человек" in cluster.alert(loser) + cluster.screen(loser)


async def test_inviter_cannot_use_their_own_link(cluster: World) -> None:
    reply = await cluster.starts(users.ORGANISER, await create_invitation(cluster))
    assert "Это приглашение сделали вы" in reply
    assert await cluster.rows("SELECT taken_by FROM invitations") == [(None,)]


async def test_revoked_or_expired_link_is_explained(cluster: World) -> None:
    revoked, expired = await create_invitation(cluster), await create_invitation(cluster)
    await cluster.says(users.ORGANISER, "/participants")
    await cluster.presses(users.ORGANISER, ORGANISATION_NAME, "Пригласить", "2", "Отозвать ссылку")
    assert "больше не действует" in await cluster.starts(users.STRANGER, revoked)
    cluster.clock.tick(days=7)
    reply = await cluster.starts(users.STRANGER, expired)
    assert "Срок этой ссылки истёк. Попросите новую" in reply
    assert "Согласен(на)" in cluster.labels(users.STRANGER)


async def test_revoking_a_link_stops_a_form_in_progress(
    cluster: World,
) -> None:
    await cluster.starts(users.STRANGER, await create_invitation(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)")
    await cluster.says(users.ORGANISER, "/participants")
    listing = await cluster.presses(users.ORGANISER, ORGANISATION_NAME, "Пригласить")
    assert "Степан Прохожий: ссылка открыта" in listing
    await cluster.presses(users.ORGANISER, "1", "Отозвать ссылку")
    assert "больше не действует" in await cluster.says(users.STRANGER, "Степан Прохожий, директор")
    assert await cluster.rows("SELECT COUNT(*) FROM drafts") == [(0,)]


async def test_invitation_survives_restarts(
    cluster: World,
) -> None:
    await cluster.starts(users.STRANGER, await create_invitation(cluster))
    restarted = await cluster.restart()
    await restarted.presses(users.STRANGER, "Согласен(на)")
    await restarted.says(users.STRANGER, "Степан Прохожий, директор")
    restarted_twice = await restarted.restart()
    await restarted_twice.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await restarted_twice.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы представляете" in await restarted_twice.presses(users.STRANGER, "Отправить")
    await restarted_twice.app.close()


async def test_link_can_be_pasted_as_a_message(cluster: World) -> None:
    code = await create_invitation(cluster)
    screen_text = await cluster.says(
        users.FOREIGNER, f"https://t.me/veche_sandbox_bot?start={code}"
    )
    assert "invites you to represent" in screen_text
    assert "приглашает вас" in await cluster.presses(users.FOREIGNER, "Русский")
    await cluster.presses(users.FOREIGNER, "Согласен(на)")
    assert await cluster.rows("SELECT COUNT(taken_by) FROM invitations") == [(1,)]


async def test_contact_can_erase_their_data_without_consenting(cluster: World) -> None:
    code = await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    await cluster.starts(users.STRANGER, code)
    await cluster.presses(users.STRANGER, "Удалить мои данные", "Да, стереть")
    assert "стёрты" in cluster.screen(users.STRANGER)
    assert f"{ORGANISATION_NAME}: контакт стёрт по просьбе" in cluster.screen(users.ORGANISER)
    stored = await cluster.rows("SELECT name, phone, email FROM people, representatives")
    assert CONTACT_NAME not in str(stored)
    assert "anna@example.org" not in str(stored)
    assert "больше не действует" in await cluster.starts(users.COLLEAGUE, code)


async def test_link_in_a_group_chat_is_ignored(cluster: World) -> None:
    code = await create_invitation(cluster)
    group = cluster.telegram.add_group("Кластер", [users.ORGANISER, users.COLLEAGUE])
    await cluster.settle()
    before = await cluster.rows("SELECT COUNT(*) FROM people")
    for text in (f"/start {code}", code, f"https://t.me/veche_sandbox_bot?start={code}"):
        cluster.telegram.say(users.COLLEAGUE, text, chat_id=group.id)
        await cluster.settle()
    assert await cluster.rows("SELECT taken_by FROM invitations") == [(None,)]
    assert await cluster.rows("SELECT COUNT(*) FROM people") == before


async def test_open_invitations_per_organisation_are_limited(cluster: World) -> None:
    links = [NewInvitation(f"{n:022}", 1, "telegram", 1) for n in range(MAX_OPEN_INVITATIONS)]
    now = cluster.clock.now()
    await cluster.app.database.transaction(lambda store: store.invitations.add_all(links, now))
    await cluster.says(users.ORGANISER, "/participants")
    await cluster.presses(users.ORGANISER, ORGANISATION_NAME, "Пригласить", "Новая ссылка")
    assert "20 ссылок для этой организации ещё ждут" in cluster.alert(users.ORGANISER)


async def test_data_export_includes_invitations(cluster: World) -> None:
    await cluster.starts(
        users.STRANGER, await create_invitation(cluster, f"Пригласить: {CONTACT_NAME}")
    )
    await cluster.presses(users.STRANGER, "Согласен(на)", "Да, это я")
    for person in (users.STRANGER, users.ORGANISER):
        assert "Анна Демидова: вход по ссылке" in await download_personal_data(cluster, person)


async def test_colleague_without_a_power_of_attorney_joins_as_a_contact(world: World) -> None:
    await register_organisers(world)
    await admit_organisation(world, users.participant(MAKER))
    await world.says(users.APPLICANT, "/organisation")
    await world.presses(users.APPLICANT, "Пригласить", "Новая ссылка")
    await world.starts(users.COLLEAGUE, extract_invitation_code(world.screen(users.APPLICANT)))
    await world.presses(users.COLLEAGUE, "Согласен(на)")
    prompt = await world.says(users.COLLEAGUE, "Игорь Напарник, главный инженер")
    assert "Доверенность: номер, дата и срок" in prompt
    assert "Доверенности нет" in world.labels(users.COLLEAGUE)
    assert "Рабочий телефон" in await world.says(users.COLLEAGUE, "нет доверенности")
    await world.shares_contact(users.COLLEAGUE, "+7 383 000-00-77")
    assert "Полномочия: Доверенности нет" in await world.says(users.COLLEAGUE, "igor@example.org")
    await world.presses(users.COLLEAGUE, "Отправить")
    await world.presses(users.APPLICANT, "Принять")
    assert "Теперь вы контактное лицо" in world.screen(users.COLLEAGUE)
    await world.presses(users.COLLEAGUE, "Указать полномочия", "По доверенности")
    await world.says(users.COLLEAGUE, "№ 8/26 от 02.03.2026 до 31.12.2026")
    await world.presses(users.COLLEAGUE, "Пропустить", "Отправить")
    await world.presses(users.APPLICANT, "Проверено")
    assert "Ваши полномочия проверены" in world.screen(users.COLLEAGUE)


async def test_contact_does_not_receive_a_vacant_vote(cluster: World) -> None:
    await cluster.execute("UPDATE organisations SET votes = 1 WHERE id = 1")
    await end_founding_period(cluster)
    await cluster.starts(users.STRANGER, await create_invitation(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)")
    await cluster.says(users.STRANGER, "Степан Прохожий, главный инженер")
    await cluster.presses(users.STRANGER, "Доверенности нет")
    await cluster.shares_contact(users.STRANGER, "+7 383 000-00-77")
    await cluster.says(users.STRANGER, "stepan@example.org")
    assert "Теперь вы контактное лицо" in await cluster.presses(users.STRANGER, "Отправить")
    assert "контактное лицо теперь на связи" in cluster.screen(users.ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM representatives WHERE is_voting = 1") == [(0,)]


async def test_contact_cannot_edit_the_organisations_needs(cluster: World) -> None:
    await cluster.starts(users.STRANGER, await create_invitation(cluster))
    await cluster.presses(users.STRANGER, "Согласен(на)")
    await cluster.says(users.STRANGER, "Степан Прохожий, главный инженер", "нет доверенности")
    await cluster.says(users.STRANGER, "+7 383 000-00-77", "stepan@example.org")
    await cluster.presses(users.STRANGER, "Отправить")
    assert ORGANISATION_NAME in await cluster.says(users.STRANGER, "/organisation")
    assert "Что вам нужно?" not in cluster.labels(users.STRANGER)
    message_id = cluster.messages(users.STRANGER)[-1]["message_id"]
    cluster.telegram.press(users.STRANGER, message_id, "gn:1")
    await cluster.settle()
    await cluster.says(users.STRANGER, "Титановый пруток")
    assert await cluster.rows("SELECT becomes FROM amendments") == []
